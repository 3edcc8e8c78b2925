"""Regenerate the manual's light and dark screenshots: `python scripts/draw_manual.py`."""

from __future__ import annotations

import struct
import sys
import zlib
from base64 import b64decode, b64encode
from dataclasses import dataclass
from itertools import product
from pathlib import Path
from typing import Literal

from find_browser import FLAGS, find_browser
from playwright.sync_api import Page, ViewportSize, sync_playwright

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))
from bench.page import wait_until
from bench.server import ROOT, running_server


@dataclass(frozen=True, kw_only=True)
class Picture:
    """A screenshot of a lesson step. `area` and `awaited` are CSS selectors."""

    path: str
    area: str = "body"
    key: str = ""
    """A shortcut to press first."""
    awaited: str = "#stage .message"


PICTURES = {
    "partition": Picture(path="/lesson/partition?step=9"),
    "cards": Picture(path="/lesson/leader-crash?step=6", area="#stage"),
    "rows": Picture(path="/lesson/log-repair?step=1", area="#stage", awaited="#stage .node"),
    "why": Picture(
        path="/lesson/partition?step=12",
        area="[role=tabpanel]:visible",
        key="w",
        awaited="[role=tabpanel] li:visible",
    ),
}
THEMES: tuple[Literal["light", "dark"], ...] = ("light", "dark")
SIZE: ViewportSize = {"width": 1366, "height": 768}

# Decodes a PNG and returns its RGBA pixels. Both are in Base64.
DECODE = """async (png) => {
  const image = new Image();
  image.src = `data:image/png;base64,${png}`;
  await image.decode();
  const context = new OffscreenCanvas(image.width, image.height).getContext('2d');
  context.drawImage(image, 0, 0);
  const { data } = context.getImageData(0, 0, image.width, image.height);
  return btoa(Array.from(data, (byte) => String.fromCharCode(byte)).join(''));
}"""


def recompress(png: bytes, blank_page: Page) -> bytes:
    """Re-encode a screenshot losslessly without row filters, which compress flat colors poorly."""
    pixels = bytearray(b64decode(blank_page.evaluate(DECODE, b64encode(png).decode())))
    del pixels[3::4]  # Drop the alpha channel.
    width, height = struct.unpack_from(">II", png, 16)  # The start of the IHDR chunk's data.
    stride = 3 * width
    rows = b"".join(b"\0" + pixels[at : at + stride] for at in range(0, len(pixels), stride))
    header = struct.pack(">IIBBBBB", width, height, 8, 2, 0, 0, 0)  # 8-bit RGB
    chunks = (b"IHDR" + header, b"IDAT" + zlib.compress(rows, 9), b"IEND")
    return png[:8] + b"".join(
        struct.pack(">I", len(chunk) - 4) + chunk + struct.pack(">I", zlib.crc32(chunk))
        for chunk in chunks
    )


def capture(page: Page, url: str, picture: Picture) -> bytes:
    """Open a picture's lesson step on the server at `url`, and return its screenshot."""
    page.goto(url + picture.path)
    wait_until(page, "globalThis.raftviz !== undefined")
    wait_until(page, "raftviz.model().connection === 'open' && !raftviz.model().playing")
    if picture.key:
        page.keyboard.press(picture.key)
    page.locator(picture.awaited).first.wait_for()
    page.wait_for_load_state("networkidle")
    return page.locator(picture.area).screenshot(animations="disabled")


def main() -> None:
    """Start a server and a browser, and save each picture in both themes in `docs/`."""
    with running_server() as url, sync_playwright() as playwright:
        # Grayscale antialiasing leaves no color fringes when the image is scaled.
        flags = [*FLAGS, "--disable-lcd-text"]
        browser = playwright.chromium.launch(executable_path=find_browser(), args=flags)
        for (name, picture), theme in product(PICTURES.items(), THEMES):
            page = browser.new_page(viewport=SIZE, color_scheme=theme, locale="en-US")
            png = capture(page, url, picture)
            page.goto("about:blank")
            (ROOT / "docs" / f"{name}-{theme}.png").write_bytes(recompress(png, page))
            page.close()
        browser.close()


if __name__ == "__main__":
    main()

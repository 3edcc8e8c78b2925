"""Regenerate the README's light and dark screenshots: `python scripts/draw_manual.py`."""

from __future__ import annotations

import struct
import sys
import zlib
from base64 import b64decode, b64encode
from pathlib import Path

from find_browser import FLAGS, find_browser
from playwright.sync_api import Page, ViewportSize, sync_playwright

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))
from bench.page import wait_until
from bench.server import ROOT, running_server

STEP = "/lesson/partition?step=9"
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
    stride = 3 * SIZE["width"]
    rows = b"".join(b"\0" + pixels[at : at + stride] for at in range(0, len(pixels), stride))
    header = struct.pack(">IIBBBBB", SIZE["width"], SIZE["height"], 8, 2, 0, 0, 0)  # 8-bit RGB
    chunks = (b"IHDR" + header, b"IDAT" + zlib.compress(rows, 9), b"IEND")
    return png[:8] + b"".join(
        struct.pack(">I", len(chunk) - 4) + chunk + struct.pack(">I", zlib.crc32(chunk))
        for chunk in chunks
    )


def main() -> None:
    """Start a server and a browser, and save one screenshot per theme in `docs/`."""
    with running_server() as url, sync_playwright() as playwright:
        # Grayscale antialiasing leaves no color fringes when the image is scaled.
        flags = [*FLAGS, "--disable-lcd-text"]
        browser = playwright.chromium.launch(executable_path=find_browser(), args=flags)
        for theme in ("light", "dark"):
            page = browser.new_page(viewport=SIZE, color_scheme=theme, locale="en-US")
            page.goto(url + STEP)
            page.get_by_role("heading", name="A client writes").wait_for()
            page.locator("#stage .message").first.wait_for()
            wait_until(page, "raftviz.model().connection === 'open' && !raftviz.model().playing")
            page.wait_for_load_state("networkidle")
            png = page.screenshot(animations="disabled")
            page.goto("about:blank")
            (ROOT / "docs" / f"partition-{theme}.png").write_bytes(recompress(png, page))
        browser.close()


if __name__ == "__main__":
    main()

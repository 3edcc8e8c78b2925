"""Regenerate the manual's screenshots and the README's animation: `python scripts/draw_manual.py`."""

from __future__ import annotations

import re
import struct
import sys
import zlib
from base64 import b64decode, b64encode
from pathlib import Path
from typing import Literal

from find_browser import FLAGS, find_browser
from playwright.sync_api import Browser, Page, ViewportSize, sync_playwright
from readme_animation import DEMO_SIZE, encode_gif, play_split_brain

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))
from bench.page import wait_until
from bench.server import ROOT, running_server

LESSON_PICTURES = {
    "cards": ("/lesson/leader-crash?step=6", "#stage .message"),
    "trail": ("/lesson/partition?step=7", "#stage .trail-label"),
    "rows": ("/lesson/log-repair?step=1", "#stage .node"),
    "lanes": ("/lesson/partition?step=3", "#stage .lane-label.ask"),
}
"""Each picture's lesson step, and a CSS selector to wait for."""

DOCS = ROOT / "docs"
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


def recompress(png: bytes, page: Page) -> bytes:
    """Re-encode a screenshot losslessly without row filters, which compress flat colors poorly."""
    pixels = bytearray(b64decode(page.evaluate(DECODE, b64encode(png).decode())))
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


def open_page(browser: Browser, url: str, size: ViewportSize) -> Page:
    """Open a lesson or a sandbox, and wait until it is connected."""
    page = browser.new_page(viewport=size, locale="en-US")
    page.goto(url)
    wait_until(page, "globalThis.raftviz?.model().connection === 'open'")
    return page


def save_picture(page: Page, name: str, area: str) -> None:
    """Save a screenshot of the CSS selector `area` in both themes."""
    wait_until(page, "!raftviz.model().playing")
    page.mouse.move(0, 0)
    page.wait_for_load_state("networkidle")
    for theme in THEMES:
        page.emulate_media(color_scheme=theme)
        png = page.locator(area).screenshot(animations="disabled")
        (DOCS / f"{name}-{theme}.png").write_bytes(recompress(png, page))


def follow_tutorial(page: Page) -> None:
    """Perform the steps of `docs/tutorial.md` in a new sandbox, and save their pictures."""

    def press(name: str) -> None:
        page.get_by_role("button", name=name, exact=True).click()

    def wait_for_nodes(count: int, condition: str) -> None:
        nodes = "Object.values(raftviz.model().view?.nodes ?? {})"
        wait_until(page, f"{nodes}.filter((node) => {condition}).length === {count}")

    def pause_for_picture(name: str) -> None:
        press("Pause")
        save_picture(page, name, "body")
        press("Play")

    wait_for_nodes(1, "node.state === 'leader'")
    press("Write x=1")
    wait_for_nodes(5, "node.commitIndex === 1")
    pause_for_picture("write")
    press("Partition")
    wait_for_nodes(2, "node.state === 'leader'")
    press("Write y=2")
    wait_for_nodes(3, "node.commitIndex === 2")
    pause_for_picture("partition")
    press("Heal")
    wait_for_nodes(5, "node.commitIndex === 2")
    wait_until(page, "raftviz.model().flights.length === 0")
    press("Pause")
    page.get_by_role("button", name=re.compile(r"^node\d leader")).get_by_text(
        "commitIndex"
    ).click()
    page.locator("[role=tabpanel] li:visible").first.wait_for()
    save_picture(page, "why", "body")


def main() -> None:
    """Start a server and a browser, and save every picture in `docs/`."""
    with running_server() as url, sync_playwright() as playwright:
        # Grayscale antialiasing leaves no color fringes when the image is scaled.
        flags = [*FLAGS, "--disable-lcd-text"]
        browser = playwright.chromium.launch(executable_path=find_browser(), args=flags)
        for name, (path, awaited) in LESSON_PICTURES.items():
            with open_page(browser, url + path, SIZE) as page:
                if name == "lanes":
                    page.evaluate("raftviz.dispatch({type: 'arrange', arrangement: 'rows'})")
                page.locator(awaited).first.wait_for()
                save_picture(page, name, "#stage")
        with open_page(browser, f"{url}/sandbox?seed=1", DEMO_SIZE) as page:
            frames = play_split_brain(page)
        with browser.new_page() as page:
            (DOCS / "partition.gif").write_bytes(encode_gif(frames, page))
        with open_page(browser, f"{url}/sandbox?seed=1", DEMO_SIZE) as page:
            follow_tutorial(page)
        browser.close()


if __name__ == "__main__":
    main()

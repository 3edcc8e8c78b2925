"""Regenerate the README's light and dark images: `python scripts/draw_manual.py`.

The images are a lesson step saved with the page's own export dialog.
"""

from __future__ import annotations

import sys
from pathlib import Path

from find_browser import FLAGS, find_browser
from playwright.sync_api import sync_playwright

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))
from bench.server import ROOT, running_server

STEP = "/lesson/partition?step=9"
THEMES = {"light": "Light (for printing)", "dark": "Dark"}


def main() -> None:
    """Start a server and a browser, and export one SVG per theme to `docs/`."""
    with running_server() as address, sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=find_browser(), args=list(FLAGS))
        page = browser.new_page(viewport={"width": 1440, "height": 900})
        page.goto(address + STEP)
        page.get_by_role("heading", name="A client writes").wait_for()
        page.keyboard.press("s")
        sheet = page.get_by_role("dialog", name="Export")
        sheet.get_by_role("radio", name="Cluster", exact=True).check()
        for theme, name in THEMES.items():
            sheet.get_by_role("radio", name=name, exact=True).check()
            with page.expect_download() as download:
                sheet.get_by_role("button", name="Save SVG").click()
            download.value.save_as(ROOT / "docs" / f"partition-{theme}.svg")
        browser.close()


if __name__ == "__main__":
    main()

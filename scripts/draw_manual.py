"""Regenerate the manual's screenshots and the README's animation: `python scripts/draw_manual.py`.

To regenerate only some, name them: `python scripts/draw_manual.py steps tutorial`.
"""

import argparse
import re
import sys
from pathlib import Path

from find_browser import FLAGS, find_browser
from playwright.sync_api import Browser, Page, ViewportSize, sync_playwright
from readme_animation import DEMO_SIZE, encode_gif, play_split_brain

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))
from manual_classroom import draw_class
from manual_deck import draw_deck
from manual_regions import label_regions
from manual_screenshots import DOCS, open_page, save_picture

from bench.page import wait_until
from bench.server import running_server

LESSON_PICTURES = {
    "cards": ("/lesson/leader-crash?step=6", "#stage .message"),
    "trail": ("/lesson/partition?step=7", "#stage .trail-label"),
    "rows": ("/lesson/log-repair?step=1", "#stage .node"),
    "lanes": ("/lesson/partition?step=3", "#stage .lane-label.ask"),
}
"""Each picture's lesson step, and a CSS selector to wait for."""

PICTURES = (*LESSON_PICTURES, "animation", "slide", "screen", "tutorial", "class", "deck", "steps")

SIZE: ViewportSize = {"width": 1366, "height": 768}
SLIDE_SIZE: ViewportSize = {"width": 1280, "height": 720}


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


def build_example(page: Page) -> None:
    """Build the example that starts `docs/lessons.md`, and save a picture of it in the Steps view."""

    def choose(name: str, group: str = "Add a step after this one") -> None:
        page.get_by_role("group", name=group, exact=True).get_by_text(name, exact=True).click()

    page.get_by_label("Lesson title").fill("A node that missed a write cannot win")
    choose("Elect")
    choose("Write")
    page.keyboard.type("C1")
    choose("S2", "Nodes that it reaches")
    choose("Crash")
    choose("Elect")
    choose("S3", "Node")
    page.get_by_role("button", name="Change to campaign").click()
    preview = page.frame_locator("#preview")
    preview.get_by_text("refuses").first.wait_for()
    preview.locator("#stage").get_by_text("denied").locator("visible=true").first.wait_for()
    save_picture(page, "steps", ".edit-main")


def save_slide(page: Page) -> None:
    """Save a picture of a lesson's whole run on one slide, without the slide's buttons."""
    page.keyboard.press("End")
    wait_until(page, "raftviz.model().seq === raftviz.model().last")
    page.keyboard.press("Shift+S")
    page.locator(".run-slide svg[role=img]").wait_for()
    page.locator(".run-slide-controls").evaluate("(controls) => controls.remove()")
    save_picture(page, "slide", ".run-slide")


def draw(browser: Browser, url: str, name: str) -> None:
    """Save the files of one of the `PICTURES`."""
    if name in LESSON_PICTURES:
        path, awaited = LESSON_PICTURES[name]
        with open_page(browser, url + path, SIZE) as page:
            if name == "lanes":
                page.evaluate("raftviz.dispatch({type: 'arrange', arrangement: 'rows'})")
            page.locator(awaited).first.wait_for()
            save_picture(page, name, "#stage")
    elif name == "animation":
        with open_page(browser, f"{url}/sandbox?seed=1", DEMO_SIZE) as page:
            frames = play_split_brain(page)
        with browser.new_page() as page:
            (DOCS / "partition.gif").write_bytes(encode_gif(frames, page))
    elif name == "slide":
        with open_page(browser, f"{url}/lesson/partition", SLIDE_SIZE) as page:
            save_slide(page)
    elif name == "screen":
        with open_page(browser, f"{url}/sandbox?seed=1", DEMO_SIZE) as page:
            label_regions(page)
    elif name == "class":
        draw_class(browser, url)
    elif name == "deck":
        draw_deck(browser, url)
    elif name == "tutorial":
        with open_page(browser, f"{url}/sandbox?seed=1", DEMO_SIZE) as page:
            follow_tutorial(page)
    else:
        with browser.new_page(viewport=SIZE, locale="en-US") as page:
            page.goto(f"{url}/edit")
            build_example(page)


def main() -> None:
    """Start a server and a browser, and save the named pictures, or all of them, in `docs/`."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("names", nargs="*", help=", ".join(PICTURES))
    names = parser.parse_args().names or PICTURES
    if not set(names) <= set(PICTURES):
        parser.error(f"choose from {', '.join(PICTURES)}")
    with running_server() as url, sync_playwright() as playwright:
        # Grayscale antialiasing leaves no color fringes when the image is scaled.
        flags = [*FLAGS, "--disable-lcd-text"]
        browser = playwright.chromium.launch(executable_path=find_browser(), args=flags)
        for name in names:
            draw(browser, url, name)
        browser.close()


if __name__ == "__main__":
    main()

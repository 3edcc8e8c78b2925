"""The lecture file of a deck: its pages, the runs between them, and what shows without scripts."""

import re
from collections.abc import Callable
from pathlib import Path

import pytest
from playwright.sync_api import BrowserContext, Page, expect

from tests.lessons.slide_lessons import PICTURE
from tests.server.process import Server

type Context = Callable[..., BrowserContext]

LESSON = f"""
id: own
title: Own
summary: Four steps.
recap: The recap.
steps:
  - title: One
  - title: Two
    slide: {PICTURE}
    notes: Notes of Two
  - title: Three
  - title: Four
"""

#: Page 1 is an overlay. Page 2 links to steps 2 and 3, which follow it. Step 1 follows page 3.
DOWNLOAD = """async ([source, picture]) => {
  const { setLanguage } = await import('/static/js/lib/i18n.js');
  setLanguage('en', await (await fetch('/static/words/en.json')).json());
  const { downloadDeck } = await import('/static/js/features/deck/deck_file.js');
  const ranges = [{ page: 2, first: 2, last: 3 }, { page: 3, first: 1, last: 1 }];
  const runs = ranges.map((run) => ({ ...run, source, title: 'Run' }));
  const link = { url: 'https://raft.example/lesson/own', box: [0, 0, 50, 50], run: runs[0] };
  const pages = [{ isOverlay: true }, { links: [link] }, {}, {}].map((page) => (
    { picture, width: 16, height: 9, text: '', links: [], ...page }
  ));
  await downloadDeck({ title: 'Week 3', pages, runs, isForTeacher: true });
}"""


@pytest.fixture
def file(context: Context, server: Server, tmp_path: Path) -> Path:
    page = context().new_page()
    page.goto(f"{server.url}/teach")
    with page.expect_download() as download:
        page.evaluate(DOWNLOAD, [LESSON, PICTURE])
    download.value.save_as(tmp_path / "week.html")
    return tmp_path / "week.html"


def press(page: Page, key: str, place: str) -> None:
    """Press a key, and wait until the page or run at `place` takes the next one."""
    page.keyboard.press(key)
    expect(page).to_have_url(re.compile(f"#{place}$"))
    if "-" in place:
        expect(page.locator("#loading")).to_be_hidden()
        expect(page.locator("iframe:only-of-type")).to_be_focused()
    else:
        expect(page.locator(":focus").get_by_alt_text(f"Page {place[0]}")).to_be_in_viewport()


def test_deck_is_presented_with_a_clicker_and_read_by_scrolling(
    context: Context, file: Path
) -> None:
    page = context(offline=True).new_page()
    page.goto(file.as_uri())
    run = page.frame_locator("iframe")
    expect(page.get_by_role("img", name="Page")).to_have_count(3)

    press(page, "PageDown", "1p")
    with page.expect_popup() as opened:
        page.keyboard.press("v")
    notes = opened.value.locator("body")
    press(page, "PageDown", "2p")
    press(page, "PageDown", "2-1.1p")
    expect(notes).to_contain_text("Notes of Two")
    expect(run.locator(".slide-picture")).to_have_attribute("src", PICTURE)
    for place in ("2-1.2p", "3p", "3-1.1p"):
        press(page, "PageDown", place)
    # A bare first step shows the cluster, and not a title page.
    expect(run.get_by_text("node1", exact=True).filter(visible=True).first).to_be_in_viewport()
    press(page, "PageDown", "4p")
    expect(notes).to_contain_text("Page 4")
    for place in ("3-1.1p", "3p", "2-1.2p", "2-1.1p", "2p"):
        press(page, "PageUp", place)
    press(page, "Escape", "2")
    assert opened.value.is_closed() or opened.value.wait_for_event("close")

    page.get_by_role("link", name="Run", exact=True).click()
    expect(run.get_by_text("Step 1 of 2").first).to_be_visible()
    expect(run.get_by_role("button", name="Back", exact=True)).to_be_disabled()
    run.get_by_role("button", name="Next step").click()
    run.get_by_role("button", name="Continue").click()
    expect(page.get_by_alt_text("Page 3")).to_be_in_viewport()


def test_next_page_is_decoded_before_the_press(context: Context, file: Path) -> None:
    page = context(offline=True).new_page()
    page.goto(f"{file.as_uri()}#1p")
    expect(page.locator(":focus").get_by_alt_text("Page 1")).to_be_in_viewport()
    page.evaluate("() => { HTMLImageElement.prototype.decode = () => new Promise(() => {}); }")
    press(page, "PageDown", "2p")


def test_deck_is_readable_where_a_policy_blocks_scripts(
    context: Context, server: Server, file: Path
) -> None:
    page = context(cold=True, may_log="Content Security Policy").new_page()
    headers = {"Content-Security-Policy": "script-src 'none'"}
    page.route(f"{server.url}/platform", lambda route: route.fulfill(path=file, headers=headers))
    page.goto(f"{server.url}/platform")
    expect(page.locator(".readable-notice")).to_be_in_viewport()
    expect(page.get_by_role("img", name="Page")).to_have_count(3)
    expect(page.locator(".readable-step > h3:visible")).to_have_text(["Two", "Three", "One"])
    expect(page.locator("button:visible, #loading:visible")).to_have_count(0)

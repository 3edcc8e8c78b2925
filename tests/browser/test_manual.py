"""The manual's search, its printing, and the links that lead to the manual."""

import re
from collections.abc import Callable
from urllib.parse import urldefrag

import pytest
from playwright.sync_api import BrowserContext, expect

from tests.browser.sharing import page_sizes
from tests.server.process import Server

Contexts = Callable[..., BrowserContext]


def test_keyboard_leads_from_a_search_to_a_section(context: Contexts, server: Server) -> None:
    page = context(viewport={"width": 320, "height": 664}).new_page()
    page.goto(f"{server.url}/docs/?q=gradescope")
    first = page.locator("#results a").first
    expect(first).to_have_attribute("href", re.compile("^/docs/.+#.*gradescope"))
    heading = urldefrag(first.get_attribute("href") or "").fragment
    assert page.evaluate("document.documentElement.scrollWidth") == 320
    for key in ("/", "Tab", "Tab", "Enter"):
        page.keyboard.press(key)
    expect(page.locator(f"#{heading}")).to_be_in_viewport()


def test_moved_heading_redirects(context: Contexts, server: Server) -> None:
    page = context().new_page()
    page.goto(f"{server.url}/docs/lesson-format#goals")
    expect(page).to_have_url(f"{server.url}/docs/challenge-format#goals")
    expect(page.locator("#goals")).to_be_in_viewport()


def test_lesson_menu_links_to_the_manual(context: Contexts, server: Server) -> None:
    page = context().new_page()
    page.goto(f"{server.url}/lesson/election")
    page.wait_for_function("() => globalThis.raftviz?.model().room")
    page.locator(".header-actions button").last.click()
    page.get_by_role("dialog").get_by_text("Help", exact=True).click()
    page.locator('a[href="/docs/"]:visible').click()
    expect(page.get_by_role("searchbox")).to_be_visible()


@pytest.mark.parametrize("protocol", ["raft", "paxos"])
def test_pseudocode_prints_on_two_sides(context: Contexts, server: Server, protocol: str) -> None:
    page = context().new_page()
    page.goto(f"{server.url}/docs/{protocol}")
    page.emulate_media(media="print")
    expect(page.locator(".skip")).to_be_hidden()
    for paper in ("Letter", "A4"):
        pdf = page.pdf(
            format=paper, margin={"top": "15mm", "right": "15mm", "bottom": "15mm", "left": "15mm"}
        )
        assert len(page_sizes(pdf)) == 2, paper

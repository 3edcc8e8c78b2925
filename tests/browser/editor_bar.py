"""The menus in the lesson editor's bar, and those of My lessons."""

from playwright.sync_api import Locator, Page

from tests.server.process import Server


def menu_item(page: Page, menu: str, item: str) -> Locator:
    """Open a menu, such as "Open" or "Share", and return one of its items."""
    page.get_by_role("button", name=menu, exact=True).click()
    return page.get_by_role("dialog", name=menu).get_by_role("button", name=item, exact=True)


def lesson_menu_item(page: Page, title: str, item: str) -> Locator:
    """Open the menu of one of the user's own lessons, and return one of its items."""
    return menu_item(page, f"More options for {title}", item)


LATEST_DRAFT = "JSON.parse(localStorage.getItem('raftviz:open-lesson'))?.text"
"""A script that returns the text that an editor last saved."""


def latest_draft(page: Page) -> str:
    """Return the text that an editor last saved in the page's browser."""
    return str(page.evaluate(LATEST_DRAFT))


def store_lessons(page: Page, server: Server, texts: list[str]) -> None:
    """Put lessons under My lessons, which is much quicker than loading the editor."""
    page.goto(f"{server.url}/healthz")
    stored = {"version": 1, "lessons": texts}
    page.evaluate("list => localStorage.setItem('raftviz:lessons', JSON.stringify(list))", stored)

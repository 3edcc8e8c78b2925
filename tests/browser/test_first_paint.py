"""What a browser fetches until a lesson is drawn, and what comes after that."""

from __future__ import annotations

from collections.abc import Callable

from playwright.sync_api import BrowserContext, Page, Route, expect

from tests.server.process import Server

LATER = "**/main.js?later=*"
"""The scripts that the first picture does not need."""


def drawn(page: Page, address: str) -> None:
    page.goto(address)
    expect(page.locator("#stage [data-node]")).not_to_have_count(0)


def test_a_lesson_is_drawn_before_its_later_scripts_are_asked_for(
    context: Callable[..., BrowserContext], server: Server
) -> None:
    page = context().new_page()
    drawn_then: list[bool] = []

    def look(route: Route) -> None:
        drawn_then.append(page.locator("#stage [data-node]").count() > 0)
        route.continue_()

    page.route(LATER, look)
    drawn(page, f"{server.url}/lesson/election")
    page.get_by_role("button", name="Share").click()
    expect(page.get_by_role("dialog", name="Share")).to_be_visible()
    assert drawn_then == [True]


def test_a_click_before_the_later_scripts_have_come_is_not_lost(
    context: Callable[..., BrowserContext], server: Server
) -> None:
    page = context().new_page()
    held: list[Route] = []
    page.route(LATER, lambda route: held.extend([route]))
    drawn(page, f"{server.url}/lesson/election")
    page.keyboard.press("s")
    dialog = page.get_by_role("dialog", name="Take away")
    expect(dialog).to_have_count(0)
    while not held:
        page.wait_for_timeout(10)
    held[0].continue_()
    expect(dialog).to_be_visible()


def test_later_scripts_that_could_not_be_fetched_are_asked_for_again(
    context: Callable[..., BrowserContext], server: Server
) -> None:
    page = context().new_page()
    tries: list[str] = []

    def fail_once(route: Route) -> None:
        tries.append(route.request.url)
        if len(tries) == 1:
            route.abort("connectionreset")
        else:
            route.continue_()

    page.route(LATER, fail_once)
    with page.expect_event("requestfailed"):
        drawn(page, f"{server.url}/lesson/election")
    page.wait_for_timeout(50)
    page.keyboard.press("s")
    expect(page.get_by_role("dialog", name="Take away")).to_be_visible()
    assert len(tries) == 2


def test_the_large_fonts_come_only_for_letters_that_the_basic_ones_lack(
    context: Callable[..., BrowserContext], server: Server
) -> None:
    page = context().new_page()
    fonts: list[str] = []
    page.on(
        "request",
        lambda request: (
            fonts.append(request.url.rpartition("/")[2].partition("?")[0])
            if request.resource_type == "font"
            else None
        ),
    )
    drawn(page, f"{server.url}/lesson/election")
    page.evaluate("document.fonts.ready.then(() => true)")
    assert set(fonts) == {"inter-basic.woff2", "jetbrains-mono-basic.woff2"}
    with page.expect_request("**/inter-latin-wght-normal.woff2*"):
        page.evaluate("document.querySelector('.skip').append('Ångström')")

"""Helpers for starting and joining a class in the browser."""

import re

from playwright.sync_api import BrowserContext, Locator, Page, expect

from tests.browser.room import Room, with_any_move
from tests.server.process import Server

PHONE = {"viewport": {"width": 390, "height": 844}, "has_touch": True, "is_mobile": True}

_SKIP_TIME = """(ms) => {
  const [now, requestFrame] = [performance.now.bind(performance), requestAnimationFrame];
  performance.now = () => now() + ms;
  window.requestAnimationFrame = (draw) => requestFrame((time) => draw(time + ms));
}"""
"""Advances one document's clock. Playwright's clock would make the context unfit for later tests."""


def teach_dialog(room: Room) -> Locator:
    """Return the "Start a class" dialog, which has another title during a class."""
    return room.page.get_by_role("dialog", name=re.compile("Start a class|Class options"))


def start_class(context: BrowserContext, server: Server, path: str) -> tuple[Room, str]:
    """Start a class, and return its room and join code. The dialog stays open."""
    teacher = Room(context.new_page())
    teacher.page.goto(server.url + path)
    teacher.wait_until_open()
    dispatch(teacher, type="teach")
    return teacher, teach_dialog(teacher).locator(".teach-code").inner_text()


def press_under_more(room: Room, name: str) -> None:
    """Press a button under More in the "Start a class" dialog."""
    expect(teach_dialog(room)).to_be_visible()
    if not room.button(name).is_visible():
        teach_dialog(room).get_by_text("More", exact=True).click()
    teach_dialog(room).get_by_role("button", name=name, exact=True).click()


def pairing_link(teacher: Room) -> str:
    """Request a pairing code in the Teach dialog, and return its link."""
    with teacher.page.expect_response(lambda each: "/pairing?" in each.url) as response:
        teacher.press("Show pairing code")
    return str(response.value.json()["url"])


def close_dialog(room: Room) -> None:
    """Close the "Start a class" dialog."""
    teach_dialog(room).get_by_role("button", name="Close", exact=True).click()


def open_projector(page: Page) -> Room:
    """Open the projector's window from the "Start a class" dialog, and return it."""
    with page.expect_popup() as popup:
        page.get_by_role("button", name="Present in a new window").click()
    expect(popup.value.locator(".projector-join")).to_be_visible()
    return Room(popup.value)


def project(room: Room) -> None:
    """Close the "Start a class" dialog, and turn the same page into the projector."""
    close_dialog(room)
    room.press("Present")
    room.page.wait_for_selector("[data-screen=projector]")


def join(page: Page, server: Server, code: str) -> Room:
    """Join a class by its code, and wait for the room."""
    page.goto(f"{server.url}/join?code={code}")
    room = Room(page)
    room.wait_for("model.connection === 'open' && document.querySelector('[data-node-line]')")
    return room


def expect_class_bar(room: Room, pattern: str) -> None:
    """Wait until the class bar matches `pattern`."""
    expect(room.page.locator(".class-words")).to_have_text(re.compile(pattern))


def forward_button(remote: Room) -> Locator:
    """Return the remote's main button."""
    return remote.page.locator(".remote-forward")


def press_forward(remote: Room, label: str) -> None:
    """Press the remote's main button once it has `label`, skipping the guard after the last press."""
    expect(forward_button(remote).locator("strong")).to_have_text(with_any_move(label))
    remote.page.evaluate(_SKIP_TIME, 400)
    forward_button(remote).click()


def dispatch(room: Room, **action: object) -> None:
    room.page.evaluate("action => raftviz.dispatch(action)", action)

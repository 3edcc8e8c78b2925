"""A projector ignores a pointer that the presenter has left on the slide."""

from collections.abc import Callable

from playwright.sync_api import Locator, expect

from tests.browser.room import Room


def center(element: Locator) -> tuple[float, float]:
    box = element.bounding_box()
    assert box is not None
    return box["x"] + box["width"] / 2, box["y"] + box["height"] / 2


def test_slide_reacts_to_the_pointer_only_once_it_moves(open_room: Callable[..., Room]) -> None:
    room = open_room("/lesson/what-is-consensus", viewport={"width": 1920, "height": 1080})
    page = room.page
    room.press("Present")
    page.wait_for_selector("[data-screen=projector]")
    word, tooltip = page.locator(".lesson-text .glossary-term").first, page.get_by_role("tooltip")
    halo = page.locator("#stage .node:not(.spoken) .card-halo").last

    def leave_and_return() -> None:
        step = room.model("step")
        page.keyboard.press("PageDown")
        room.wait_for(f"model.step === {step + 1}")
        page.keyboard.press("PageUp")
        room.wait_for(f"model.step === {step}")

    word.hover()
    expect(tooltip).to_be_visible()
    leave_and_return()
    page.wait_for_selector(".glossary-term:hover")
    expect(tooltip).to_be_hidden()
    x, y = center(word)
    page.mouse.move(x + 1, y)
    expect(tooltip).to_be_visible()

    page.mouse.move(*center(halo))
    expect(halo).to_have_css("opacity", "0.25")
    leave_and_return()
    page.wait_for_selector(".node:hover")
    expect(halo).to_have_css("opacity", "0")

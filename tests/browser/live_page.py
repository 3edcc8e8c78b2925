"""The room page inside a lecture file that has the engine."""

from playwright.sync_api import Frame, Page

from tests.browser.room import Room

_ONLY_FRAME = "document.querySelector('iframe:only-of-type') === document.activeElement"


def shown_frame(file: Page | Frame) -> Frame:
    """Wait until a file has drawn its item and removed the previous one, and return its frame."""
    file.wait_for_function(_ONLY_FRAME)
    frame = file.locator("iframe").element_handle().content_frame()
    assert frame is not None
    return frame


def shown_room(file: Page | Frame) -> Room:
    """Return the room on screen, once it is open."""
    room = Room(shown_frame(file))  # type: ignore[arg-type]  # A frame has the same locators.
    room.wait_for("model.room")
    return room


def open_item(file: Page, place: str) -> Room:
    """Go to a place in the file, such as "2.5p", without reloading it."""
    file.evaluate(
        """(place) => new Promise((resolve) => {
          document.querySelector('iframe')?.remove();
          addEventListener('hashchange', resolve, { once: true });
          location.hash = place;
        })""",
        place,
    )
    return shown_room(file)

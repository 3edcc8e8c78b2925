"""The presenter window during a correction, which replaces the class's page."""

from contextlib import closing

import pytest
from playwright.sync_api import expect

from tests.browser.classroom import close_dialog, start_class
from tests.server.process import Client
from tests.server.sockets.classes import ELECT, source


@pytest.mark.parametrize("is_full_screen", [False, True])
def test_presenter_window_stays_and_shows_the_new_notes(context, server, is_full_screen):
    teacher, _ = start_class(context(), server, "/lesson/election")
    close_dialog(teacher)
    page, room = teacher.page, teacher.model("room")
    with page.expect_popup() as popup:
        page.keyboard.press("v")
    notes = popup.value.locator("body")
    expect(notes).to_contain_text("Step 1")
    if is_full_screen:
        page.keyboard.press("f")
        page.wait_for_function("() => document.fullscreenElement")
    token = page.evaluate("JSON.parse(localStorage['raftviz:tokens'])[0][1]")
    with closing(Client(server)) as editor:
        editor.open(room=room, token=token)
        for words in ("First words", "Corrected words"):
            editor.request_ok("goto", {"draft": source({**ELECT, "notes": words})})
            expect(notes).to_contain_text(words)

    page.goto(f"{server.url}/glossary")
    expect(notes).not_to_contain_text("Corrected words")

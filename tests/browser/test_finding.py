"""Finding a failure under a changed rule, watching it, and comparing it with Raft."""

from __future__ import annotations

from collections.abc import Callable

import pytest
from playwright.sync_api import expect

from tests.browser.room import Room
from tests.browser.test_accessibility import axe_violations


@pytest.mark.slow
def test_failure_is_found_replayed_and_compared_by_keyboard(open_room: Callable[..., Room]) -> None:
    room = open_room("/sandbox?rules=wins%3Dvotes+%3E%3D+2&edit=wins", reduced_motion="reduce")
    page, own_room = room.page, room.model("room")
    room.button("Find a failure").press("Enter")
    expect(page.get_by_role("button", name="Watch it")).to_be_focused()

    page.keyboard.press("Enter")
    expect(room.button("Continue")).to_be_focused()
    expect(page.locator(".finding-replay")).to_contain_text("2 >= 2")
    assert room.model("violation") is None
    assert axe_violations(page, ".finding") == []

    page.keyboard.press("Enter")
    expect(room.nodes("leader")).to_have_count(2)
    room.button("Compare with Raft").press("Enter")
    differences = page.get_by_role("region", name="Differences")
    expect(differences).to_contain_text("leader vs. candidate")
    expect(differences).not_to_contain_text("term")  # Raft is shown at the same virtual time.

    page.go_back()
    room.wait_until_open()
    expect(page.get_by_role("button", name="Watch it")).to_be_visible()
    assert room.model("room") == own_room

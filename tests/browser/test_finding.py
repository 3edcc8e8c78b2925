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


def test_differing_role_is_marked_without_covering_the_name(open_room: Callable[..., Room]) -> None:
    room = open_room(
        "/sandbox?rules=wins%3Dvotes+%3E%3D+2&edit=wins",
        reduced_motion="reduce",
        viewport={"width": 1366, "height": 650},
    )
    room.press("Find a failure")
    room.press("Compare with Raft")
    nodes = room.page.locator(".node[data-differs~=state]")
    expect(nodes).to_have_count(4)
    for node in nodes.all():
        mark = node.evaluate(
            """(node) => {
              const [name, role] = node.querySelectorAll('.card-name, .card-role');
              const style = getComputedStyle(role.parentElement);
              const outline = style.outlineStyle === 'none'
                ? 0 : parseFloat(style.outlineWidth) + parseFloat(style.outlineOffset);
              return {
                visible: outline > 0 || getComputedStyle(role).textDecorationLine !== 'none',
                gap: role.getBBox().y - outline - name.getStartPositionOfChar(0).y,
              };
            }"""
        )
        assert mark["visible"]
        assert mark["gap"] > 0

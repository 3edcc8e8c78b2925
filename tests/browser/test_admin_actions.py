"""Administrator actions on a node: per-node options, restoring a disk, forcing a new cluster."""

from __future__ import annotations

from collections.abc import Callable

import pytest
from playwright.sync_api import expect

from tests.browser.room import Room

pytestmark = pytest.mark.usefixtures("context_pool")

Open = Callable[..., Room]


@pytest.mark.slow
def test_admin_actions_work_from_the_node_menu(open_room: Open) -> None:
    room = open_room("/sandbox?nodes=3&seed=1")
    room.do_to_node("node2", "Rules of its own…")
    room.menu().get_by_role("checkbox", name="PreVote").check()
    room.menu().get_by_role("button", name="Change the rules").click()
    expect(room.page.get_by_text("node2: PreVote on", exact=True)).to_be_visible()

    room.do_to_node("node2", "Copy its disk")
    room.do_to_node("node2", "Set its disk back")
    heading = room.page.get_by_role("heading", name="The disk of node2 is set back to its copy")
    expect(heading).to_be_visible()

    room.do_to_node("node1", "Force a new cluster…")
    expect(room.menu()).to_contain_text("A majority runs, so the cluster can go on without this.")
    room.menu().get_by_role("button", name="Go on alone").click()
    expect(room.node("node1", "leader", "term 1")).to_be_visible()

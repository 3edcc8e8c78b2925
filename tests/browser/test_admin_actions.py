"""Administrator actions on a node: per-node options, restoring a disk, forcing a new cluster."""

import re
from collections.abc import Callable

import pytest
from playwright.sync_api import expect

from tests.browser.room import Room

Open = Callable[..., Room]


@pytest.mark.proof
def test_admin_actions_work_from_the_node_menu(open_room: Open) -> None:
    room = open_room("/sandbox?nodes=3&seed=1")
    room.do_to_node("node2", "Node options…")
    room.menu().get_by_role("checkbox", name="PreVote").check()
    room.menu().get_by_role("button", name="Apply options").click()
    room.wait_for("model.view.nodes.node2.options?.pre_vote")
    room.page.get_by_role("button", name="Raft · 3 nodes").click()
    expect(room.page.get_by_text("node2: PreVote on", exact=True)).to_be_visible()
    room.page.keyboard.press("Escape")

    room.do_to_node("node2", "Back up disk")
    room.do_to_node("node2", "Restore disk from backup")
    expect(room.current_moment()).to_contain_text(re.compile("node2.*backup"))

    room.do_to_node("node1", "Force a new cluster…")
    expect(room.menu()).to_contain_text(
        "A majority of the nodes are still running, so you do not need to force a new cluster."
    )
    room.menu().get_by_role("button", name="Force new cluster").click()
    expect(room.node("node1", "leader", "term 1")).to_be_visible()

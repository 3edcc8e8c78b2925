"""Joint consensus, snapshots, disks, clocks and clients, through the UI."""

import re
from collections.abc import Callable

import pytest
from playwright.sync_api import Locator, expect

from tests.browser.room import Room, elected, follower_of, leader_of

Open = Callable[..., Room]
THREE = "/sandbox?nodes=3&seed=1&noop_on_election=1"


def advance_until(room: Room, seen: Locator, count: int = 1) -> None:
    """Advance virtual time until the locator `seen` matches `count` elements."""
    for _ in range(100):
        if seen.count() == count:
            return
        room.do("advance: 50")
    expect(seen).to_have_count(count)


def committed(open_room: Open, path: str = THREE, **options: object) -> Room:
    """Return a room in which every node has committed its leader's first entry."""
    room = elected(open_room, path, **options)
    advance_until(room, room.nodes("commit 1"), int(re.findall(r"nodes=(\d)", path)[0]))
    return room


@pytest.mark.proof
def test_joint_consensus_is_labeled_while_it_lasts(open_room: Open) -> None:
    room = committed(
        open_room, "/sandbox?nodes=5&seed=3&noop_on_election=1&membership=joint&leader_stickiness=1"
    )
    leader = leader_of(room)
    leaving = [name for name in room.model("nodes") if name != leader][:2]
    form = room.act("Change membership")
    for name in leaving:
        form.get_by_role("checkbox", name=name).uncheck()
    form.get_by_role("button", name="Change membership").click()
    expect(room.page.get_by_title(re.compile("^Joint consensus"))).to_be_visible()
    for name in leaving:
        expect(room.node(name, "leaving")).to_be_visible()
    advance_until(room, room.node(leader, "commit 3"))
    expect(room.page.get_by_title(re.compile("^Joint consensus"))).to_be_hidden()
    for name in leaving:
        expect(room.node(name, "not a member")).to_be_visible()


@pytest.mark.proof
def test_disk_stalls_and_compacted_log_shows_one_snapshot_cell(open_room: Open) -> None:
    room = committed(open_room)
    name = follower_of(room)
    expect(room.node(name, "disk stalled")).to_have_count(0)
    room.do_to_node(name, "Stall disk")
    expect(room.node(name, "disk stalled")).to_be_visible()
    room.do_to_node(name, "Resume disk")
    expect(room.node(name, "disk stalled")).to_have_count(0)

    room.do_to_node(name, "Compact log")
    expect(room.log_entries(name).filter(has_text="snapshot")).to_be_visible()
    expect(room.page.locator(f'[data-node-line="{name}"]')).to_contain_text("(snapshot 1–1)")
    room.do_to_node(leader_of(room), "Compact log")
    expect(room.page.get_by_role("gridcell").filter(has_text="snapshot")).to_have_count(2)


def test_clock_form_validates_and_sets_the_rate(open_room: Open) -> None:
    room = elected(open_room)
    name = "node2"  # At the bottom edge of the stage.
    room.do_to_node(name, "Clock rate…")
    menu = room.page.get_by_role("dialog", name="Actions", exact=True)
    menu.get_by_role("spinbutton", name="Rate").fill("40")
    menu.get_by_role("button", name="Set rate").click()
    alert = menu.get_by_role("alert")
    expect(alert).to_contain_text("from 0.1 to 10")
    expect(alert).to_be_in_viewport(ratio=1)
    expect(menu).to_be_in_viewport(ratio=1)
    expect(menu.get_by_role("spinbutton", name="Rate")).to_have_attribute("min", "0.1")
    expect(menu.get_by_role("spinbutton", name="Rate")).to_have_attribute("max", "10")
    slider = menu.get_by_role("slider", name="Clock rate")
    for key, rate in (("Home", "0.1"), ("End", "10"), ("ArrowLeft", "9.77")):
        slider.press(key)
        expect(menu.get_by_role("spinbutton", name="Rate")).to_have_value(rate)
        expect(slider).to_have_attribute("aria-valuetext", rate)
    menu.get_by_role("spinbutton", name="Rate").fill("1")
    expect(slider).to_have_value("0")
    menu.get_by_role("spinbutton", name="Rate").fill("1.05")
    menu.get_by_role("button", name="Set rate").click()
    expect(room.node(name, "clock rate ×1.05")).to_be_visible()


@pytest.mark.proof
def test_automatic_client_retries_until_it_finds_the_leader(open_room: Open) -> None:
    room = committed(open_room)
    form = room.request_form()
    room.press("Client…")
    form.get_by_role("combobox", name="retries").select_option("on")
    form.get_by_role("textbox", name="Client").fill("ann")
    form.get_by_role("spinbutton", name="Timeout (ms)").fill("100")
    form.get_by_role("spinbutton", name="Attempts").fill("0")
    form.get_by_role("button", name="Send").click()
    expect(form.get_by_role("alert")).to_contain_text("from 1 to 100")
    form.get_by_role("spinbutton", name="Attempts").fill("5")
    form.get_by_role("combobox", name="to").select_option(follower_of(room))
    form.get_by_role("button", name="Send").click()
    room.press("Play")
    room.wait_for("model.view.clients.ann?.outcome === 'ok'")
    room.press("Pause")
    assert room.model("view.clients.ann.to") == leader_of(room)


def test_form_of_a_refused_change_writes_and_resubmits_by_keyboard(open_room: Open) -> None:
    room = open_room("/sandbox?nodes=3&seed=1&play=no")
    room.do("timeout: 'node1'", "settle: true")
    form = room.act("Add a node")
    form.locator("[type=submit]").click()
    form.get_by_text("Write x=1").press("Enter")
    room.do("settle: true")
    room.page.keyboard.press("Enter")
    expect(form).to_be_hidden()
    room.wait_for("model.events.some((event) => event.data.command?.add_node)")


@pytest.mark.proof
def test_refused_membership_change_offers_the_write_that_it_needs(open_room: Open) -> None:
    room = open_room("/sandbox?nodes=3&seed=1&play=no")
    room.do("timeout: 'node1'", "settle: true")
    form = room.act("Add a node")
    form.get_by_role("button", name="Add", exact=True).click()
    form.get_by_role("button", name="Write x=1").press("Enter")
    room.do("settle: true")
    room.page.keyboard.press("Enter")
    expect(form).to_be_hidden()
    room.do("settle: true", "timeout: 'node2'", "settle: true")
    expect(room.node("node4")).to_be_visible()

    write = room.page.get_by_role("alert").get_by_role("button", name="Write y=2")
    room.page.evaluate("raftviz.dispatch({type: 'command', command: {crash: 'node9'}})")
    room.wait_for("model.error")
    expect(write).to_be_hidden()
    room.do_to_node("node3", "Remove from cluster")
    write.click()
    room.do("settle: true", "remove_node: 'node3'")

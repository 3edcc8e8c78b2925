"""Choosing options and injected bugs, and the safety indicators that report on them."""

import re
from collections.abc import Callable

import pytest
from playwright.sync_api import expect

from tests.browser.room import Room, elected

Open = Callable[..., Room]


def test_violated_property_moves_to_the_top(open_room: Open) -> None:
    room = open_room("/sandbox?nodes=3&seed=1&bugs=majority-minus-one")
    room.do("timeout: 'node2'", "timeout: 'node3'")
    room.evaluate("raftviz.dispatch({type: 'tab', id: 'panel-safety'})")
    broken = room.page.locator(".lamp-row.broken")
    expect(broken).to_be_visible()
    # Election Safety is the first row anyway, so move it to the end of the markup.
    broken.evaluate("row => row.parentElement.append(row)")
    rows = room.page.locator(".lamp-row")
    *others, top = rows.evaluate_all("all => all.map(row => row.getBoundingClientRect().top)")
    assert top < min(others)


@pytest.mark.proof
def test_violated_property_is_listed_first_and_links_to_its_event(open_room: Open) -> None:
    room = open_room("/sandbox?nodes=3&seed=1&bugs=majority-minus-one")
    room.inspect("Safety")
    lamp = room.page.get_by_role("listitem", name="Election Safety: holds")
    expect(lamp).to_be_visible()
    for name in ("node2", "node3"):
        room.do_to_node(name, "Time out")
    broken = room.page.get_by_role("listitem", name="Election Safety: violated")
    expect(broken).to_contain_text(
        "node3 became the leader for term 1, but node2 had already won that term"
    )
    expect(room.page.get_by_role("tab", name="Safety: violated")).to_be_visible()
    expect(room.page.get_by_role("listitem", name=re.compile(": violated$"))).to_have_count(1)
    top = room.page.get_by_role("listitem", name=re.compile(": (holds|violated)$"))
    tops = top.evaluate_all("all => all.map(e => e.getBoundingClientRect().top)")
    assert min(tops) == broken.evaluate("e => e.getBoundingClientRect().top")
    room.page.keyboard.press("Home")
    expect(lamp).to_be_visible()
    room.page.keyboard.press("End")
    moment = room.model("events.find(event => event.kind === 'invariant_violated').seq")
    assert room.model("seq") > moment
    broken.get_by_role("button", name="Jump to violation").click()
    room.wait_for(f"model.seq === {moment}")


def test_property_expands_and_linearizability_is_checked_on_request(open_room: Open) -> None:
    room = elected(open_room)
    room.inspect("Safety")
    lamp = room.page.get_by_role("listitem", name="Log Matching: holds")
    expect(lamp.get_by_text("§5.3")).to_be_hidden()
    lamp.get_by_text("Log Matching", exact=True).click()
    expect(lamp.get_by_text("§5.3")).to_be_visible()
    expect(room.page.get_by_role("listitem", name="Linearizability: not checked")).to_be_visible()
    room.press("Check linearizability")
    expect(room.page.get_by_role("listitem", name="Linearizability: holds")).to_be_visible()
    expect(room.page.get_by_role("status").filter(has_text="order")).to_be_visible()


def test_new_sandbox_keeps_the_settings_and_bugs(open_room: Open) -> None:
    room = open_room("/sandbox?play=no&bugs=vote-twice,retry-twice#setup")
    page = room.page
    page.get_by_role("combobox", name="Membership").select_option(label="joint consensus")
    page.get_by_role("spinbutton", name="Pipelining").fill("4")
    page.get_by_role("spinbutton", name="Heartbeat interval").fill("62.5")
    page.get_by_role("spinbutton", name="Seed").fill("7")
    page.get_by_role("slider", name="Message loss").press("ArrowRight")
    is_lossy = "model.view.links['node1>node2']?.loss === 0.05"
    room.wait_for(is_lossy)
    room.settle()
    room.submit_setup()
    room.wait_for(is_lossy)
    assert room.model("session.timing.heartbeat") == 62_500
    assert room.model("session.seed") == 7
    options = room.model("view.options")
    assert (options["membership"], options["max_inflight"]) == ("joint", 4)
    assert options["bugs"] == ["vote-twice", "retry-twice"]
    assert "read_mode" not in room.page.url
    assert options["read_mode"] == "linearizable"

"""Inspecting the cluster: explanations for values and rejections, and a node's own view."""

import re
from collections.abc import Callable

import pytest
from playwright.sync_api import Locator, expect

from tests.browser.room import Room, elected

Open = Callable[..., Room]


def why(room: Room) -> Locator:
    return room.page.get_by_role("group", name="Why?")


def heading(room: Room, name: str) -> Locator:
    return why(room).get_by_role("heading", name=name)


def test_focused_element_can_be_explained(open_room: Open) -> None:
    room = open_room("/lesson/partition?step=9")
    page = room.page
    page.keyboard.press("w")
    expect(heading(room, "Why did this happen?")).to_be_visible()
    cell = room.log_entries("node1").first
    cell.focus()
    page.keyboard.press("w")
    expect(heading(room, "Why does node1 have key=value at index 1?")).to_be_visible()
    needs = why(room).get_by_role("table", name="What it takes to commit this entry")
    expect(needs.get_by_role("row", name="replicas counted by the leader 2 1")).to_be_visible()
    room.node("node3").focus()
    page.keyboard.press("w")
    expect(heading(room, "Why is node3 in the candidate state?")).to_be_visible()
    votes = why(room).get_by_role("list", name="1 of the 2 votes needed for a majority")
    expect(votes).to_have_text("● node3○ node1majority○ node2")
    votes.get_by_role("button", name="node3").click()
    expect(heading(room, "Why did this happen?")).to_be_visible()
    rejected = "raftviz.model().events.find(e => e.data.why === 'refused_leader_stickiness').seq"
    page.evaluate(f"document.activeElement.blur(); raftviz.seekSeq({rejected})")
    page.keyboard.press("w")
    expect(why(room)).to_contain_text("Why node1 denied the vote")
    expect(why(room).locator(".code-lines > [data-acted]")).to_contain_text("leader_stickiness")
    room.inspect("Key-value")
    expect(page.get_by_text("Nothing has been applied yet")).to_be_in_viewport(ratio=1)
    page.evaluate("raftviz.dispatch({type: 'lessonStep', index: 8})")
    room.inspect("Logs")
    cell.click(button="right")
    page.get_by_role("menuitem", name="Why?").click()
    expect(heading(room, "Why does node1 have key=value at index 1?")).to_be_visible()
    room.node("node3").locator("[data-field=term]").click()
    expect(heading(room, "Why is node3's term 3?")).to_be_visible()
    room.node("node3").focus()
    page.keyboard.press("Enter")
    menu = page.get_by_role("dialog", name="Actions", exact=True)
    room.choose("All actions")
    menu.get_by_text("What led to this").click()
    menu.get_by_role("button", name="lastApplied").focus()
    page.keyboard.press("Enter")
    expect(heading(room, "Why is node3's lastApplied 0?")).to_be_visible()


def test_logs_show_what_a_node_has_received_and_how_far_it_is_replicated(open_room: Open) -> None:
    room = open_room("/lesson/partition?step=12")
    page = room.page
    cell = room.log_entries("node1")
    expect(cell).to_have_count(1)
    room.node("node3").click()
    expect(room.menu()).to_be_visible()
    verbs = "[...document.querySelectorAll('.menu-body, .menu-verb')]"
    clipped = f"{verbs}.filter(e => e.scrollWidth > e.clientWidth + 1).map(e => e.textContent)"
    assert page.evaluate(clipped) == []
    room.choose("All actions")
    assert page.evaluate(clipped) == []
    room.choose("See what node3 knows")
    expect(page.get_by_text("Showing only what node3 knows")).to_be_visible()
    expect(room.node("node1", "leader", "last heard from at 36")).to_be_visible()
    expect(page.locator("#stage").get_by_text(re.compile(r"^132\sms ago$"))).to_be_visible()
    expect(room.node("node2", "no contact")).to_be_visible()
    expect(cell).to_have_count(0)
    expect(page.locator("[data-node-line]").nth(1)).to_have_text("node2: no messages received")
    page.get_by_text("Messages received", exact=True).click()
    heard = page.get_by_role("listitem").filter(has_text="node1: leader, term 1, commit 0")
    expect(heard).to_be_visible()
    page.set_viewport_size({"width": 390, "height": 844})
    room.close_inspect()
    page.get_by_text("Messages received", exact=True).click()
    expect(page.locator("#stage .layer-nodes .card-frame")).to_have_count(3)
    room.wait_for(
        "[...document.querySelectorAll('#stage .layer-nodes .card-frame')].every(e =>"
        " e.getBoundingClientRect().bottom < document.querySelector('#state').getBoundingClientRect().top)"
    )
    page.keyboard.press("Escape")
    expect(page.locator("#stage-observer")).to_be_hidden()
    page.keyboard.press("w")
    expect(page.get_by_role("tab", name="Why?")).to_be_in_viewport(ratio=1)
    page.set_viewport_size({"width": 1440, "height": 900})
    room.inspect("Logs")
    expect(cell).to_have_count(1)
    expect(page.get_by_text("Showing only what node3 knows")).to_be_hidden()

    expect(cell).to_have_attribute("title", re.compile("committed, applied, replied$"))
    index = page.get_by_role("rowheader", name="1 2/3")
    expect(index).to_have_attribute("title", "2 of 3 replicas counted by the leader (2 needed)")
    cell.focus()
    page.keyboard.press("ArrowRight")
    page.keyboard.press("Enter")
    expect(heading(room, "Why does node2 have key=value at index 1?")).to_be_visible()
    room.inspect("Logs")
    expect(cell.get_by_text("replied")).to_have_attribute(
        "title", "this node has applied the entry and replied to the client"
    )
    page.get_by_role("columnheader").get_by_role("button", name="node2").click()
    room.wait_for("model.selection?.id === 'node2'")


WRITE = """([first, end]) => {
  for (let value = first; value < end; value += 1) {
    raftviz.dispatch({ type: 'command', command: { write: { key: 'k', value } } });
  }
}"""
CELLS = """
() => [...document.querySelectorAll('.logs td[title]')].map(cell => [
  cell.dataset.log, Number(cell.parentElement.querySelector('.log-index').textContent),
  cell.querySelector('.log-text').textContent, cell.dataset.ask])
"""
HELD = """
() => raftviz.model().nodes.flatMap(id => raftviz.model().view.nodes[id].log.map((entry, at) =>
  [id, at + 1, entry.set ? `k=${entry.set.k}` : 'no-op', JSON.stringify(["entry", id, at + 1])]))
"""


def test_log_table_follows_its_end_and_the_arrows_reach_its_start(open_room: Open) -> None:
    room = elected(open_room, viewport={"width": 1280, "height": 600})
    page = room.page
    page.evaluate(WRITE, [0, 15])
    room.do("advance: 200")
    cells = room.log_entries("node1")
    page.evaluate(WRITE, [15, 18])
    room.do("advance: 200")
    expect(cells.last).to_contain_text("k=17")
    expect(cells.last).to_be_in_viewport(ratio=0.9)
    assert cells.count() < 18
    cells.last.focus()
    for _ in range(room.model("view.nodes.node1.log.length") - 1):
        page.keyboard.press("ArrowUp")
        room.settle()
    page.keyboard.press("Enter")
    expect(heading(room, "at index 1?")).to_be_visible()


@pytest.mark.proof
def test_log_cells_are_reused_and_updated_after_a_seek(open_room: Open) -> None:
    room = elected(open_room)
    page = room.page
    room.inspect("Logs")
    reached = []
    for first, end in ((0, 20), (20, 30), (30, 40)):
        page.evaluate(WRITE, [first, end])
        room.wait_for(f"model.events.filter(each => each.data.command?.write).length === {end}")
        reached.append(room.model("last"))
    page.evaluate("raftviz.dispatch({type: 'command', command: {advance: 1500}})")
    room.wait_for("model.nodes.every(id => model.view.nodes[id].log.length >= 40)")
    end = room.model("last")
    written = {(node, index): (label, asks) for node, index, label, asks in page.evaluate(HELD)}
    page.evaluate("window.kept = [...document.querySelectorAll('.logs td')]")
    for seq in (reached[0], end, reached[1], end):
        page.evaluate(f"raftviz.seekSeq({seq})")
        shown = page.evaluate(CELLS)
        assert shown
        assert all(written[node, index] == (label, asks) for node, index, label, asks in shown)
    assert page.evaluate("kept.every(cell => cell.isConnected)"), "seeking must reuse the cells"

    # The table follows the end of the logs, and the arrow keys reach rows that were not rendered.
    last = room.log_entries("node1").last
    expect(last).to_contain_text("k=39")
    expect(last).to_be_in_viewport(ratio=0.9)
    assert room.log_entries("node1").count() < 40
    last.focus()
    for _ in range(room.model("view.nodes.node1.log.length") - 1):
        page.keyboard.press("ArrowUp")
        room.settle()
    page.keyboard.press("Enter")
    expect(heading(room, "at index 1?")).to_be_visible()

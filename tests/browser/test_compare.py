"""Comparing two runs side by side, under different rules or on different branches."""

import re
from collections.abc import Callable

import pytest
from playwright.sync_api import Locator, expect

from raftviz.course import lessons
from tests.browser.room import Room

Open = Callable[..., Room]


def other(room: Room, name: str) -> Locator:
    """Return the second stage, by its caption."""
    return room.page.get_by_role("group", name=name, exact=True)


def expect_description(room: Room, name: str, pattern: str) -> None:
    """Wait until the second stage's accessible description matches `pattern`."""
    expect(other(room, name)).to_have_accessible_description(re.compile(pattern))


def assert_no_overlap(first: Locator, second: Locator, start: str, length: str) -> None:
    """Assert that `second` starts at or after the end of `first` along one axis."""
    one, two = first.bounding_box(), second.bounding_box()
    assert one is not None
    assert two is not None
    assert two[start] >= one[start] + one[length]


def bar(room: Room) -> Locator:
    return room.page.get_by_role("region", name="Differences")


def assert_bar_is_usable(room: Room) -> None:
    """Assert that the bar is visible and that nothing covers its buttons."""
    expect(bar(room).get_by_role("button", name="Next difference")).to_be_in_viewport(ratio=1)
    for button in bar(room).get_by_role("button").all():
        button.click(trial=True)


def lower_sheet(room: Room) -> None:
    """Collapse a phone's half-open sheet."""
    room.button("Expand panels (currently half open)").press("ArrowDown")


def test_comparison_fits_keeps_the_focus_and_is_exported_and_shared(open_room: Open) -> None:
    room = open_room("/lesson/partition?event=86&compare=paper")
    page = room.page
    room.wait_for("model.compare === 'paper'")
    page.keyboard.press("s")
    picture = page.locator("dialog[open] img")
    expect(picture).to_have_attribute("alt", re.compile(r"node1: leader.* \| node1: follower"))
    expect(picture).to_have_attribute("width", "2240")
    page.keyboard.press("Escape")
    page.locator("#share-button").click()
    link = page.get_by_label("Link to this step", exact=True)
    expect(link).to_have_value(re.compile(r"&event=86&compare=paper$"))
    page.keyboard.press("Escape")
    page.locator(".compare-skipped").click()
    expect(page.locator("#compare-skipped li").first).to_be_visible()
    page.keyboard.press("Escape")

    choose = page.locator(".compare-bar").get_by_text("Compare with…")
    choose.click()
    page.locator("[data-what=paper]").click()
    expect(choose).to_be_focused()

    room.resize(390, 844)
    lower_sheet(room)
    assert_bar_is_usable(room)
    room.resize(1280, 640)
    logs = room.inspect("Logs")
    expect(logs.locator("th[data-log=node3]")).to_be_in_viewport(ratio=1)
    room.close_inspect()
    page.keyboard.press("x")
    expect(page.locator("#stage")).to_be_focused()


@pytest.mark.proof
def test_lesson_compared_with_plain_figure_2_rules(open_room: Open) -> None:
    room = open_room("/lesson/partition?step=5&compare=paper")
    expect(other(room, "Basic Raft")).to_be_visible()
    expect(bar(room)).to_contain_text("The runs are identical at this point.")
    expect_description(room, "Basic Raft", r"node1: leader, term 1\b")

    room.press("First difference")
    room.node("node1", "leader", "term 1").wait_for()
    expect_description(room, "Basic Raft", r"node1: follower, term 2\b")
    expect(bar(room)).to_contain_text("5 differences")
    expect(bar(room)).to_contain_text("node1 leader vs. follower · term 1 vs. 2 · votedFor 1 vs. 3")
    marked = room.page.locator(".node[data-differs]")
    expect(marked).to_have_count(4)
    room.expect_step(7)

    # Nothing is covered on a phone or in a short window.
    room.resize(390, 844)
    lower_sheet(room)
    assert_bar_is_usable(room)
    room.resize(1280, 640)
    room.inspect("Logs")
    expect(room.page.get_by_role("columnheader", name="node3")).to_be_in_viewport(ratio=1)
    room.resize(1440, 900)

    # The panels say which run they show, and a key switches to the other.
    whose = room.page.get_by_role("group", name="Run shown in the panels")
    expect(whose.get_by_role("button", pressed=True)).to_have_text("Lesson · leader stickiness")
    assert "state: leader" in room.lines()[0]
    room.page.keyboard.press("o")
    expect(whose.get_by_role("button", pressed=True)).to_have_text("Basic Raft")
    expect(room.page.locator("[data-node-line]").first).to_contain_text("state: follower, term: 2")
    room.page.keyboard.press("o")
    expect(room.page.locator("[data-node-line]").first).to_contain_text("state: leader, term: 1")

    room.close_inspect()
    before = room.model("p")
    room.press("Next difference")
    room.wait_for(f"model.p > {before}")
    room.press("First difference")
    room.wait_for(f"model.p === {before}")

    # Leave and return by keyboard. The playback controls move both runs.
    room.page.keyboard.press("x")
    expect(other(room, "Basic Raft")).to_be_hidden()
    expect(marked).to_have_count(0)
    expect(room.page.locator("#stage")).to_be_focused()
    room.page.keyboard.press("d")
    sheet = room.page.get_by_role("dialog", name="Compare with")
    sheet.get_by_role("button", name=re.compile("^Basic Raft with PreVote")).click()
    expect(other(room, "Basic Raft with PreVote")).to_be_visible()
    room.page.keyboard.press("Home")
    expect_description(room, "Basic Raft with PreVote", r"node1: follower, term 0\b")

    # Commands that the other run skipped are listed once reached, with reason and position.
    sheet_of = bar(room).get_by_role("button", name="Compare with…")
    sheet_of.click()
    sheet.get_by_role("button", name=re.compile("^Basic Raft(?! with)")).click()
    expect(sheet_of).to_be_focused()
    room.page.keyboard.press("End")
    room.page.get_by_text("3 commands do not apply here").click()
    skipped = room.page.get_by_role("dialog", name="Skipped commands")
    expect(
        skipped.get_by_text(re.compile(r"node1 has no \w+ timer .*\(follower\)")).first
    ).to_be_visible()
    skipped.get_by_role("button", name="node1's heartbeat").first.click()
    room.wait_for("model.seq === 86")

    # An exported image shows both runs.
    room.page.keyboard.press("s")
    picture = room.page.get_by_role("dialog", name="Export").locator("img")
    expect(picture).to_have_attribute("alt", re.compile(r"node1: leader.* \| node1: follower"))
    expect(picture).to_have_attribute("width", "2240")
    room.page.keyboard.press("Escape")

    # The link to this moment includes the comparison, and a branch can be compared instead.
    room.press("Share")
    link = room.page.get_by_role("textbox", name="Link to this step")
    expect(link).to_have_value(re.compile(r"/lesson/partition\?step=\d+&event=86&compare=paper$"))
    room.page.keyboard.press("Escape")
    room.tools()
    room.do_to_node("node1", "Crash")
    room.wait_for("model.branch === 'b1' && model.compare === 'paper'")
    expect_description(room, "Basic Raft", r"node1: crashed\b")
    sheet_of.click()
    sheet.get_by_role("button", name=re.compile("^Lesson")).click()
    expect(other(room, "Lesson · leader stickiness")).to_be_visible()
    room.page.keyboard.press("End")
    expect(bar(room)).to_contain_text("node1 down vs. running")
    room.page.keyboard.press("Shift+O")
    expect(bar(room)).to_contain_text("node1 running vs. down")


def test_unknown_comparison_is_reported_and_a_phone_fits_both_runs(
    open_room: Open,
) -> None:
    room = open_room(
        "/lesson/partition?step=7&compare=papers", viewport={"width": 390, "height": 844}
    )
    expect(
        room.page.get_by_text("cannot compare with papers; use one of paper, document").first
    ).to_be_visible()
    room.page.keyboard.press("Escape")  # The notice covers the button until it times out.
    room.press("Compare")
    sheet = room.page.get_by_role("dialog", name="Compare with")
    sheet.get_by_role("button", name=re.compile("^Basic Raft(?! with)")).click()
    second = other(room, "Basic Raft")
    expect(second).to_be_visible()
    room.close_inspect()
    first = room.page.get_by_role("group", name="Cluster", exact=True)
    story = room.page.get_by_role("heading", name=lessons.find("partition").steps[6].title)
    expect(story).to_be_in_viewport(ratio=1)
    assert_no_overlap(first, second, "y", "height")
    room.press("Expand panels (currently half open)")
    expect(story).to_be_in_viewport(ratio=1)
    assert_no_overlap(first, second, "y", "height")
    room.press("Collapse panels (currently fully open)")
    assert_no_overlap(first, second, "y", "height")
    expect(first).to_be_in_viewport(ratio=0.99)
    expect(second).to_be_in_viewport(ratio=0.99)
    assert room.page.evaluate("document.documentElement.scrollWidth") <= 390
    room.press("Expand panels (currently collapsed)")

    # In landscape, a phone shows both stages next to the narration or the drawer.
    room.resize(844, 390)
    expect(story).to_be_in_viewport()
    assert_no_overlap(first, second, "x", "width")
    assert_bar_is_usable(room)
    room.inspect()
    expect(story).to_be_hidden()
    assert_no_overlap(first, second, "x", "width")


def test_step_with_its_own_comparison_shows_the_buttons_on_request(open_room: Open) -> None:
    room = open_room("/lesson/same-partition?step=2")
    expect(other(room, "Multi-Paxos")).to_be_visible()
    expect(bar(room)).to_be_visible()
    expect(bar(room).get_by_role("button")).to_have_count(0)
    room.inspect()
    assert_bar_is_usable(room)


def test_violation_marks_only_the_run_that_has_it(open_room: Open) -> None:
    room = open_room("/lesson/just-a-backup?step=13")
    expect(other(room, "Raft").locator(".node")).to_have_count(3)
    expect(room.page.locator("#stage .node.at-fault")).to_have_count(1)
    expect(other(room, "Raft").locator(".node.at-fault")).to_have_count(0)


def test_comparison_with_another_protocol(open_room: Open) -> None:
    room = open_room("/lesson/election?step=3&compare=protocol:multipaxos")
    expect_description(room, "Multi-Paxos", r"node\d: \w+, ballot \d+\b")
    counts = re.compile(r"^messages\d+round trips")
    expect(room.page.locator(".compare-counts")).to_have_text([counts, counts])
    room.page.keyboard.press("o")
    expect(room.page.locator("[data-node-line]").first).to_contain_text("ballot:")

    # The printed page shows both runs and their state.
    room.page.evaluate("window.print = () => {}")
    room.page.keyboard.press("Control+p")
    sheet = room.page.locator(".print-sheet")
    expect(sheet.locator("svg text", has_text=re.compile(r"· (Raft|Multi-Paxos)"))).to_have_count(2)
    expect(sheet.locator(".print-line", has_text=re.compile("term: .*votedFor"))).to_have_count(3)
    expect(sheet.locator(".print-line", has_text="ballot:")).to_have_count(3)
    room.page.evaluate("dispatchEvent(new Event('afterprint'))")
    room.press("Large text")
    story = room.page.get_by_role("heading", name=lessons.find("election").steps[2].title)
    expect(story).to_be_in_viewport(ratio=1)

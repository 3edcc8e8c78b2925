"""Navigating in time with the timeline and its marks, the diagram and the overview."""

import re
from collections.abc import Callable
from typing import Any

import pytest
from playwright.sync_api import FloatRect, Locator, expect

from tests.browser.room import Room
from tests.campaigns import sweep

Open = Callable[..., Room]

DIAGRAM = re.compile("^Space-time diagram")

MARKS_MATCH_MODEL = """
() => {
  const { marks } = raftviz.model();
  return [...document.querySelectorAll('.scrub-mark')].map((element) => {
    const [dot] = element.children;
    const mark = marks.find((each) => each.from === Number(element.dataset.from));
    return Boolean(mark) && element.dataset.kind === mark.kind && Number(element.dataset.seq) === mark.seq
      && dot.dataset.ask === JSON.stringify(['event', mark.from])
      && (!dot.title || dot.title.startsWith(dot.getAttribute('aria-label')))
      && dot.getAttribute('aria-label').toLowerCase().includes(dot.textContent)
      && dot.textContent
        === (mark.kind === 'leader' ? `term ${raftviz.model().event(mark.from).data.term}` : mark.label);
  });
}
"""

CLOSEST = """
() => {
  const found = raftviz.model().flights.filter(({ fade }) => fade === 0).map(({ id, message }) => ({
    link: `${message.from} ${message.to}`,
    box: document.querySelector(`[data-message="${id}"] :is(.message-dot, .message-frame)`).getBoundingClientRect(),
  }));
  const gap = (a, b) => Math.max(a.left - b.right, b.left - a.right, a.top - b.bottom, b.top - a.bottom);
  return found.flatMap((a, i) => found.slice(i + 1).filter((b) => a.link === b.link).map((b) => gap(a.box, b.box)));
}
"""
"""Script that returns the gap in px between each pair of messages on the same lane."""


def length(room: Room) -> float:
    """Return the time span that the diagram shows, in µs."""
    return float(room.model("timeWindow.p1 - raftviz.model().timeWindow.p0"))


@pytest.mark.proof
def test_navigation_between_steps_and_key_moments(open_room: Open) -> None:
    room = open_room("/lesson/partition")
    page, keys = room.page, room.page.keyboard

    page.get_by_role("banner").get_by_text(re.compile(r"^Lesson \d+$")).click()
    keys.press("PageDown")
    room.expect_step(2)
    keys.press("PageUp")
    room.expect_step(1)

    kinds = page.get_by_role("group", name="Filter key moments")
    room.inspect()
    room.press("Jump")
    for kind in ("votes", "terms", "commits", "clients", "commands", "safety violations"):
        kinds.get_by_role("checkbox", name=kind).uncheck()
    keys.press("Escape")
    expect(kinds).to_be_hidden()
    keys.press("n")
    room.press("Next key moment")
    expect(room.node("node1", "leader")).to_be_visible()
    leads = room.model("seq")
    keys.press("n")
    assert room.model("seq") > leads
    keys.press("Shift+n")
    assert room.model("seq") == leads


def test_timeline_marks_are_reached_with_the_arrow_keys(open_room: Open) -> None:
    room = open_room("/sandbox?nodes=3&seed=1")
    room.do("timeout: 'node1'", "advance: 300", "crash: 'node1'", "advance: 600")
    marks = room.page.get_by_role("list", name="Timeline markers").get_by_role("button")
    expect(marks).to_have_count(3)
    marks.first.focus()
    for _ in range(2):
        room.page.keyboard.press("ArrowRight")
    room.page.keyboard.press("Enter")
    elected = room.model("marks.findLast(mark => mark.kind === 'leader').seq")
    assert room.model("seq") == elected < room.model("last")


def test_diagram_zooms_pans_and_highlights_messages(open_room: Open) -> None:
    room = open_room("/lesson/partition?step=9")
    page, keys = room.page, room.page.keyboard
    diagram = room.inspect("Space-time").get_by_role("application", name=DIAGRAM)
    box = diagram.bounding_box()
    assert box is not None
    whole = length(room)
    expect(room.button("Show everything")).to_be_disabled()

    page.mouse.move(box["x"] + box["width"] * 0.25, box["y"] + box["height"] / 2)
    about = room.model("timeWindow.p1 * 0.25")
    keys.down("Control")
    page.mouse.wheel(0, -400)
    keys.up("Control")
    room.wait_for(f"model.timeWindow.p1 - model.timeWindow.p0 < {whole * 0.8}")
    shown = room.model("timeWindow")
    share = (about - shown["p0"]) / (shown["p1"] - shown["p0"])
    assert abs(share - 0.25) < 0.01, "zooming is anchored at the pointer"

    page.mouse.down()
    page.mouse.move(box["x"] + box["width"] * 0.15, box["y"] + box["height"] / 2, steps=3)
    page.mouse.up()
    moved = room.model("timeWindow")
    step = (moved["p0"] - shown["p0"]) / (shown["p1"] - shown["p0"])
    assert abs(step - 0.1) < 0.02, "the window follows the pointer"
    assert room.model("seq") == room.model("lesson.steps[8].end"), "dragging does not seek"

    diagram.focus()
    keys.press("ArrowLeft")
    assert room.model("timeWindow.p0") < moved["p0"]
    keys.press("0")
    assert length(room) == whole
    keys.press("+")
    assert length(room) < whole
    room.press("Show everything")

    page.mouse.move(2, 2)  # A pointer resting on the diagram also highlights.
    diagram.focus()
    keys.press("ArrowDown")
    pointed = room.model("pointed")
    assert pointed is not None
    reported = page.get_by_role("status").filter(has_text=re.compile("node"))
    expect(reported.last).to_be_attached()
    keys.press("ArrowDown")
    assert room.model("pointed") != pointed
    stood = room.model("pointed")
    press = "new KeyboardEvent('keydown', { key: 'ArrowUp', bubbles: true })"
    diagram.evaluate(f"one => {{ one.dispatchEvent({press}); one.dispatchEvent({press}); }}")
    keys.press("ArrowDown")
    assert room.model("pointed") == pointed, "both key presses in one frame count"
    keys.press("ArrowDown")
    assert room.model("pointed") == stood
    expect(diagram).to_have_attribute("data-ask", re.compile("message"))
    keys.press("Enter")
    fraction = room.model("flights.find(one => one.id === raftviz.model().pointed).fraction")
    assert 0 < fraction < 1, "Enter seeks to a time when the message is in flight"
    expect(room.menu()).to_be_visible()
    keys.press("Escape")
    expect(room.menu()).to_be_hidden()
    assert room.model("pointed") is not None, "Escape closes the menu first"
    keys.press("Escape")
    assert room.model("pointed") is None

    dot = page.locator(f"[data-message='{room.model('flights[0].id')}'] > svg").bounding_box()
    assert dot is not None
    page.mouse.move(dot["x"] + dot["width"] / 2, dot["y"] + dot["height"] / 2)
    room.wait_for("model.pointed === model.flights[0].id")


def test_messages_follow_the_timeline_while_scrubbing(open_room: Open) -> None:
    room = open_room("/lesson/partition?step=3")
    page = room.page
    track = page.get_by_role("slider", name="Timeline", exact=True)
    box = track.bounding_box()
    assert box is not None
    span = room.model("scrub")
    in_step = f"one.p0 >= {span['p0']} && one.p1 <= {span['p1']}"
    arrow = room.model(
        f"arrows.find(one => one.end === 'delivered' && one.p1 - one.p0 > 5000 && {in_step})"
    )

    def to(share: float) -> float:
        p = arrow["p0"] + share * (arrow["p1"] - arrow["p0"])
        x = box["x"] + box["width"] * (p - span["p0"]) / (span["p1"] - span["p0"])
        page.mouse.move(x, box["y"] + box["height"] * 0.75)
        return x

    to(0.05)
    page.mouse.down()
    places = []
    for share in (0.2, 0.4, 0.6, 0.8):
        to(share)
        room.wait_for(
            f"Math.abs((model.p - {arrow['p0']}) / {arrow['p1'] - arrow['p0']} - {share}) < 0.1"
        )
        found = page.locator(f"[data-message='{arrow['id']}']").bounding_box()
        assert found is not None
        places.append((found["x"] + found["width"] / 2, found["y"] + found["height"] / 2))
    page.mouse.up()
    steps = [
        ((b[0] - a[0]) ** 2 + (b[1] - a[1]) ** 2) ** 0.5
        for a, b in zip(places, places[1:], strict=False)
    ]
    assert min(steps) > 5, "the message advances in every frame"
    assert max(steps) < 3 * min(steps), "the message moves at a steady speed"


def test_lost_message_is_restored_when_seeking_back(open_room: Open) -> None:
    room = open_room("/lesson/partition")
    arrow = room.model("arrows.find(one => one.end === 'dropped')")
    message = room.page.locator(f"[data-message='{arrow['id']}']")
    cross = room.page.locator("#stage .message-death")
    for p, dead in (
        (arrow["p1"] - 100, False),
        (arrow["p1"] + 1000, True),
        (arrow["p1"] - 100, False),
    ):
        room.page.evaluate(f"raftviz.seek({p})")
        expect(message).to_have_class(re.compile(r"\bdead\b" if dead else r"^(?!.*\bdead\b)"))
        title = str(message.get_attribute("title"))
        assert ("dropped" in title) == dead, title
        expect(cross.first).to_be_visible()  # A route across a cut ends in a cross from the start.
    room.page.evaluate(f"raftviz.seek({arrow['p0'] - 100})")
    expect(message).to_have_count(0)
    expect(cross).to_have_count(0)


@pytest.mark.proof
def test_late_joiner_can_load_earlier_events(open_room: Open) -> None:
    room = open_room("/sandbox?nodes=9&seed=1")
    while (last := room.model("last")) < 21_000:
        room.do("advance: 9000")
    earlier = room.inspect("Space-time").get_by_role("button", name="Earlier")
    expect(earlier).to_be_hidden()
    room.page.reload()
    room.wait_until_open()
    room.wait_for("model.first > 1 && model.last > 20000")
    first, state = room.model("first"), room.model("view.nodes")
    room.page.evaluate(
        f"raftviz.dispatch({{type: 'why', question: {{kind: 'event', seq: {first + 30}}}}})"
    )
    why = room.page.get_by_role("tabpanel", name="Why?")
    expect(why.get_by_role("listitem")).not_to_have_count(0)
    expect(why).to_contain_text("The cause is an earlier event that has not been loaded yet.")
    room.press("Export")
    sheet = room.unfold("Export")
    span = sheet.get_by_role("group", name="Diagram time range")
    span.get_by_role("radio", name="Custom").check()
    sheet.get_by_role("spinbutton", name="From").fill("0")
    sheet.get_by_role("spinbutton", name="to", exact=True).fill("10")
    expect(sheet.get_by_text(re.compile("Enter times between [1-9]"))).to_be_visible()
    room.page.keyboard.press("Escape")
    room.inspect("Space-time")
    earlier.click()
    room.wait_for("model.first === 1")
    expect(earlier).to_be_hidden()
    assert room.model("seq") == first - 1, "the playhead is at the last earlier event"
    room.page.keyboard.press("Home")
    room.wait_for("model.time === 0")
    room.page.evaluate("raftviz.seekSeq(500)")
    room.page.reload()
    room.wait_until_open()
    room.wait_for("model.seq === 500")
    room.page.keyboard.press("End")
    room.wait_for(f"model.seq === {last}")
    assert room.model("view.nodes") == state


def box_of(found: Locator) -> FloatRect:
    """Return an element's bounding box."""
    box = found.bounding_box()
    assert box is not None
    return box


def test_timeline_and_diagram_show_the_same_time(open_room: Open) -> None:
    room = open_room("/sandbox?nodes=5&seed=1")
    page, keys = room.page, room.page.keyboard
    track = page.get_by_role("slider", name="Timeline", exact=True)
    diagram = room.inspect("Space-time").get_by_role("application", name=DIAGRAM)

    def expect_same_time() -> None:
        """Check both playheads. The timeline covers the run, and the diagram its visible range."""
        for axis, playhead, shown in (
            (track, ".scrub-knob", room.model("scrub")),
            (diagram, ".spacetime-cursor", room.model("timeWindow")),
        ):
            length = shown["p1"] - shown["p0"]
            share = (room.model("p") - shown["p0"]) / length if length else 1
            bar, head = box_of(axis), box_of(page.locator(playhead))
            apart = head["x"] + head["width"] / 2 - bar["x"] - share * bar["width"]
            assert abs(apart) < 1, playhead

    expect_same_time()
    room.do("run_until: {leader: true, within: 5000}", "advance: 3000")
    expect_same_time()
    room.press("Zoom in")
    expect_same_time()
    room.press("Show everything")
    expect_same_time()
    keys.press("+")
    keys.press("+")

    track.focus()
    keys.press("Home")
    room.wait_for("model.p === 0 && model.timeWindow.p0 === 0")
    shown = room.model("timeWindow")
    for _ in range(6):
        keys.press("PageUp")
        room.settle()
    room.wait_for(f"model.p > {shown['p1']} && model.timeWindow.p0 > 0")
    expect_same_time()
    keys.press("End")
    room.wait_for("model.p === model.span[1] && model.timeWindow.p1 >= model.p")
    expect_same_time()


def test_diagram_follows_a_drag_past_the_ends_of_the_timeline(open_room: Open) -> None:
    room = open_room("/sandbox?nodes=5&seed=1")
    page = room.page
    room.do("run_until: {leader: true, within: 5000}", "advance: 3000")
    room.inspect("Space-time")
    page.evaluate("raftviz.seek(400000)")
    room.settle()
    track = box_of(page.get_by_role("slider", name="Timeline", exact=True))
    y = track["y"] + track["height"] * 0.75
    first = room.model("timeWindow")
    page.mouse.move(track["x"] + track["width"] / 2, y)
    page.mouse.down()
    page.mouse.move(track["x"] + track["width"] + 9, y, steps=3)
    room.wait_for(f"model.timeWindow.p0 > {first['p1']}")
    assert abs(length(room) - (first["p1"] - first["p0"])) < 1, "scrolling must not zoom"
    room.wait_for("model.p === model.span[1] && model.timeWindow.p1 >= model.p")
    page.mouse.move(track["x"] - 9, y, steps=3)
    room.wait_for("model.p === 0 && model.timeWindow.p0 === 0")
    page.mouse.move(track["x"] + track["width"] / 2, y)
    room.wait_for("Math.abs(model.p - model.span[1] / 2) < 10000")
    page.mouse.up()


def test_heartbeats_are_small_and_messages_do_not_overlap(open_room: Open) -> None:
    room = open_room("/sandbox?nodes=5&seed=1")
    page = room.page
    room.do("run_until: {leader: true, within: 5000}", "advance: 100")
    room.do("write: {key: 'a', value: 1}", "write: {key: 'b', value: 2}", "advance: 200")
    heartbeat = "one.message.entries?.length === 0 && one.end === 'delivered'"
    quiet = room.model(f"arrows.findLast(one => {heartbeat})")
    loud = room.model("arrows.findLast(one => one.message.entries?.length > 0)")

    def dot(arrow: dict[str, Any]) -> FloatRect:
        page.evaluate(f"raftviz.seek({(arrow['p0'] + arrow['p1']) / 2})")
        room.settle()
        return box_of(page.locator(f"[data-message='{arrow['id']}'] > svg"))

    assert dot(quiet)["width"] < 0.75 * dot(loud)["width"]
    dot_box = dot(quiet)
    page.mouse.click(dot_box["x"] + dot_box["width"] / 2 + 8, dot_box["y"] + dot_box["height"] / 2)
    room.wait_for(f"model.selection?.id === '{quiet['id']}'")
    page.keyboard.press("Escape")

    together = 0
    for share in range(1, 20):
        page.evaluate(f"raftviz.seek({loud['p0']} + {loud['p1'] - loud['p0']} * {share / 20})")
        near = room.evaluate(CLOSEST)
        together += len(near)
        assert all(gap > 0 for gap in near), f"at {share}"
    assert together > 20, "some messages must share a link"


@pytest.mark.parametrize(
    ("width", "height", "projector"),
    sweep((1440, 900, False), (390, 844, False), (1280, 720, True)),
    ids=["desktop", "phone", "projector"],
)
def test_layout_does_not_shift_when_the_overview_appears(
    open_room: Open, width: int, height: int, projector: bool
) -> None:
    room = open_room("/sandbox?nodes=5&seed=1", viewport={"width": width, "height": height})
    page = room.page
    window = page.get_by_role("slider", name="Visible range", exact=True)
    parts = [page.locator(each) for each in ("#stage", "#transport", "#scrub", "#tabs")]
    if projector:
        room.press("Large text")
    room.inspect("Space-time")
    room.wait_until_loaded()

    def places() -> list[FloatRect]:
        """Return the boxes of the page's parts."""
        room.settle()
        boxes = [box_of(each) for each in parts]
        if window.is_visible():
            diagram = box_of(page.get_by_role("application", name=DIAGRAM))
            assert box_of(window)["y"] >= diagram["y"] + diagram["height"]
        return boxes

    room.do("run_until: {leader: true, within: 5000}")
    expect(window).to_be_hidden()
    before = places()
    room.do("advance: 1000")
    if (handle := page.locator(".sheet-handle")).is_visible():
        # A phone shows the overview only in a raised sheet.
        assert places() == before
        handle.press("ArrowUp")
        expect(window).to_be_visible()
        return
    expect(window).to_be_visible()
    assert places() == before


def test_overview_window_can_be_moved_and_resized(open_room: Open) -> None:
    room = open_room("/sandbox?nodes=9&seed=1")
    page, keys = room.page, room.page.keyboard
    window = page.get_by_role("slider", name="Visible range", exact=True)
    room.do(
        "run_until: {leader: true, within: 5000}",
        *["advance: 8000"] * 2,
        "write: {key: 'k', value: 1}",
        "crash: 'node1'",
    )
    room.wait_for("model.events.length > 10000")
    room.inspect("Space-time")
    expect(window).to_be_visible()

    begin = page.get_by_role("slider", name="Start of the visible range")
    keys_before = room.model("timeWindow")
    begin.focus()
    keys.press("ArrowRight")
    shown = room.model("timeWindow")
    assert shown["p0"] > keys_before["p0"], "the left edge moves"
    assert abs(shown["p1"] - keys_before["p1"]) < 1, "the right edge is unchanged"

    held, whole = window.bounding_box(), page.get_by_role("group", name="Session overview")
    everything = whole.bounding_box()
    assert held is not None
    assert everything is not None
    page.mouse.move(held["x"] + held["width"] / 2, held["y"] + held["height"] / 2)
    page.mouse.down()
    page.mouse.move(everything["x"] - held["width"], held["y"] + 4, steps=4)
    page.mouse.up()
    room.wait_for("model.timeWindow.p0 === 0")
    assert abs(length(room) - (shown["p1"] - shown["p0"])) < 1, "dragging does not resize it"

    page.mouse.click(everything["x"] + everything["width"] * 0.6, everything["y"] + 10)
    room.wait_for("model.timeWindow.p0 < model.p && model.p < model.timeWindow.p1 && model.p > 5e6")
    room.seek(0.5)
    end = room.model("span[1]")
    assert abs(room.model("p") - end / 2) < end * 0.02, "the timeline shows the whole run"
    room.wait_for("model.timeWindow.p0 <= model.p && model.p <= model.timeWindow.p1")
    marks = page.get_by_role("list", name="Timeline markers").get_by_role("listitem")
    assert marks.count() <= 150

    page.evaluate("raftviz.seek(0)")
    page.evaluate("window.kept = [...document.querySelectorAll('.scrub-mark')]")
    marks.first.get_by_role("button").hover()
    for p in ("raftviz.end", "0"):
        page.evaluate(f"raftviz.seek({p})")
        reported = page.evaluate(MARKS_MATCH_MODEL)
        assert reported
        assert all(reported), "every mark must match its event after a jump"
        assert page.evaluate("kept[0].isConnected"), "a jump must reuse the marks"

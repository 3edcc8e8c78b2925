"""Accessibility: axe-core checks every page and dialog in light, dark and phone layouts."""

import re
from collections.abc import Callable

import pytest
from playwright.sync_api import BrowserContext, Route, expect

from raftviz.course import lessons
from tests.browser.axe import axe_violations
from tests.browser.room import VIEWS, Room, elected, follower_of
from tests.campaigns import sweep
from tests.server.process import Server

Open = Callable[..., Room]


def _without_its_status(route: Route) -> None:
    """Serve an error page with status 200, because the browser logs an error status."""
    route.fulfill(response=route.fetch(), status=200)


@pytest.mark.parametrize(
    ("path", "ready"),
    sweep(
        ("/embed?lesson=election", "[data-node]"),
        ("/", "#demo [data-node]"),
        ("/faq", ".faq h3"),
        ("/glossary", ".glossary dt"),
        ("/possible?logs=S1:1,2,4;S2:1,2,4;S3:1,3", "#answer"),
        ("/lesson/nothing", "h1"),
        ("/lectures?answers=1", "#exercises"),
        ("/edit", "text=All checks passed"),
        ("/embed?lesson=nothing", "h1"),
    ),
)
@pytest.mark.sweep
def test_pages_outside_the_room_are_accessible(
    context: Callable[..., BrowserContext], server: Server, path: str, ready: str
) -> None:
    page = context().new_page()
    page.route(re.compile("/nothing|=nothing"), _without_its_status)
    page.goto(server.url + path)
    page.wait_for_selector(ready)
    assert axe_violations(page, phone=True) == []


@pytest.mark.parametrize(
    ("path", "ready"),
    [
        ("/docs/screen", "table"),
        ("/format", "h1"),
        ("/join", "#join-code"),
        ("/teacher", "h1"),
        ("/remote", "#pairing"),
        ("/lesson/election/sheet", "h1"),
        ("/practice", "h1"),
        ("/possible?protocol=paxos", "h1"),
        ("/possible?history=", "h1"),
    ],
)
@pytest.mark.sweep
def test_simple_pages_are_accessible(
    context: Callable[..., BrowserContext], server: Server, path: str, ready: str
) -> None:
    page = context().new_page()
    page.goto(server.url + path)
    page.wait_for_selector(ready)
    assert axe_violations(page) == []


def test_live_cluster_and_folded_sections_of_the_home_page_are_accessible(
    context: Callable[..., BrowserContext], server: Server
) -> None:
    page = context().new_page()
    page.goto(server.url)
    page.locator("#demo").get_by_role("button", name="Partition").click()
    expect(page.locator("#demo .wall")).to_have_count(1)
    for section in ("#chapter-paxos", "#saved"):
        page.locator(f"{section} > summary").click()
    page.wait_for_selector("#opener *")
    assert axe_violations(page, "#demo, #chapter-paxos, #saved", phone=True) == []


def test_lesson_panels_and_comparison_are_accessible(open_room: Open) -> None:
    room = open_room("/lesson/partition?step=9")
    page = room.page
    assert axe_violations(page, phone=True) == []
    page.get_by_title("Explain node3's term").click()
    expect(page.get_by_role("heading", name="Why is node3's term 3?")).to_be_visible()
    assert axe_violations(page, "#tabs") == []
    message = page.locator("[data-message]").first
    message.focus()
    page.keyboard.press("Enter")
    expect(room.menu()).to_be_visible()
    page.get_by_role("tab", name="Events").click()
    assert axe_violations(page, "#tabs, .menu") == []
    page.keyboard.press("Escape")
    page.keyboard.press("d")
    expect(page.get_by_role("dialog", name="Compare with")).to_be_visible()
    page.get_by_role("button", name=re.compile("^Basic Raft(?! with)")).click()
    expect(page.get_by_role("region", name="Differences")).to_be_visible()
    assert axe_violations(page, "#cluster, .compare-bar, #tabs", phone=True) == []
    page.keyboard.press("d")
    expect(page.get_by_role("dialog", name="Compare with")).to_be_visible()
    assert axe_violations(page, ":popover-open") == []
    page.keyboard.press("Escape")
    page.keyboard.press("x")


def test_definition_and_misconception_are_accessible(open_room: Open) -> None:
    page = open_room("/lesson/election").page
    page.locator(".glossary-term").first.focus()
    expect(page.get_by_role("tooltip")).to_be_visible()
    assert axe_violations(page, "#lesson, [role=tooltip]") == []
    steps = lessons.run(lessons.find("partition")).steps
    step = next(step for step in steps if step.differs)
    open_room(f"/lesson/partition?step={step.index + 1}", page=page)
    page.locator(".differs summary").click()
    expect(page.get_by_text("What really happens")).to_be_visible()
    assert axe_violations(page, "#lesson") == []


def test_question_and_lesson_summary_are_accessible(open_room: Open) -> None:
    steps = lessons.run(lessons.find("partition")).steps
    asking = next(step for step in steps if step.ask or step.predict)
    room = open_room(f"/lesson/partition?step={asking.index + 1}")
    expect(room.page.locator(".question")).to_be_visible()
    assert axe_violations(room.page, "#lesson") == []
    room.page.locator(".choice").first.click()
    assert axe_violations(room.page, "#lesson") == []
    room.page.keyboard.press("End")
    room.press("Summary")
    expect(room.page.get_by_role("link", name=re.compile("^Start “"))).to_be_visible()
    assert axe_violations(room.page, ".completion", phone=True) == []


def check_dialogs(room: Room, _: Open) -> None:
    page = room.page
    for key, name in (("?", "Shortcuts"), ("s", "Export")):
        page.keyboard.press(key)
        room.unfold(name)
        assert axe_violations(page, "dialog[open]", phone=True) == [], name
        page.keyboard.press("Escape")
    room.share()
    assert axe_violations(page, ":popover-open") == []
    page.keyboard.press("Escape")


def check_viewer(room: Room, open_room: Open) -> None:
    viewer = open_room(f"/room/{room.model('room')}")
    assert axe_violations(viewer.page, phone=True) == []


def check_actions(room: Room, _: Open) -> None:
    page = room.page
    for panel in ("Key-value", "Safety"):
        room.inspect(panel)
        room.act("Inject a message" if panel == "Safety" else "Change membership")
        assert axe_violations(page, "#acts, #tabs") == [], panel
        page.keyboard.press("Escape")
    for kind, id in (("link", "node1>node2"), ("client", "client")):
        page.evaluate(
            f"raftviz.dispatch({{type: 'select', selection: {{kind: '{kind}', id: '{id}'}}}})"
        )
        expect(room.menu()).to_be_visible()
        assert axe_violations(page, ".menu") == [], kind
        page.evaluate("raftviz.dispatch({type: 'select', selection: null})")
    room.do_to_node("node1", "Crash")
    expect(room.node("node1", "crashed")).to_be_visible()
    room.seek(0.2)
    room.node("node2").click()
    assert axe_violations(page, ".menu") == []
    room.choose("Crash")
    expect(room.branches().get_by_role("treeitem")).to_have_count(2)
    assert axe_violations(page, "#tabs, #stage") == []
    page.keyboard.press("Escape")
    page.keyboard.press("p")
    room.open_overflow()
    expect(room.button("Predict")).to_have_attribute("aria-pressed", "true")
    assert axe_violations(page, ":popover-open") == []
    page.keyboard.press("Escape")
    expect(page.get_by_role("region", name="Prediction")).to_be_visible()
    assert axe_violations(page, "#lesson") == []


@pytest.mark.parametrize("check", sweep(check_dialogs, check_viewer, check_actions))
def test_sandbox_and_its_dialogs_are_accessible(
    open_room: Open, check: Callable[[Room, Open], None]
) -> None:
    check(elected(open_room, "/sandbox?nodes=5&seed=1"), open_room)


def test_past_picker_and_cluster_menu_are_accessible(open_room: Open) -> None:
    room = elected(open_room)
    room.seek(0.5)
    assert axe_violations(room.page, phone=True) == []
    room.button("Choose the sides of a partition").press("Enter")
    expect(room.page.get_by_role("checkbox", name="node1")).to_be_focused()
    assert axe_violations(room.page, ":popover-open") == []
    room.page.keyboard.press("Escape")
    expect(room.button("Choose the sides of a partition")).to_be_focused()
    room.open_setup()
    assert axe_violations(room.page, ":popover-open") == []


@pytest.mark.parametrize("views", sweep(["Events", "Logs"], list(VIEWS)), ids=["some", "all"])
def test_every_tab_of_the_drawer_is_accessible(open_room: Open, views: list[str]) -> None:
    room = elected(open_room)
    room.do("write: {key: 'x', value: 1}", "advance: 100")
    room.inspect()
    assert axe_violations(room.page, phone=True) == []
    tabs = room.page.get_by_role("tab").all_inner_texts()
    assert len(tabs) == 5
    for view in views:
        room.inspect(view)
        assert axe_violations(room.page, "#tabs") == [], view


def test_node_popover_is_accessible(open_room: Open) -> None:
    room = elected(open_room)
    room.node(follower_of(room)).click()
    more = room.menu().get_by_role("button", name="All actions", exact=True)
    expect(more).to_be_visible()
    assert axe_violations(room.page, "#stage", phone=True) == []
    more.click()
    expect(room.menu().get_by_role("button", name="Pause", exact=True)).to_be_visible()
    assert axe_violations(room.page, ".menu", phone=True) == []


def test_violation_banner_is_accessible(open_room: Open) -> None:
    room = open_room("/sandbox?nodes=3&seed=1&protocol=paxos")
    room.do("option: {bugs: ['own-value-first']}")
    for value, node, absent in ((1, "node1", "node3"), (2, "node3", "node1")):
        room.do(
            f"partition: [['{node}', 'node2'], ['{absent}']]",
            f"write: {{key: 'x', value: {value}, to: '{node}'}}",
            "advance: 400",
        )
    expect(room.page.get_by_role("alert").filter(has_text="Safety violation")).to_be_visible()
    expect(room.node("node2")).to_contain_text("overwrote x=1")
    assert axe_violations(room.page, phone=True) == []


def test_stage_scrolls_on_a_small_phone_instead_of_shrinking(open_room: Open) -> None:
    room = open_room("/sandbox?nodes=9&seed=1", viewport={"width": 320, "height": 300})
    last = room.node("node9")
    expect(last).to_have_attribute("transform", re.compile(r"scale\(1\)"))
    expect(last).not_to_be_in_viewport()
    room.node("node1").focus()
    room.page.keyboard.press("ArrowUp")
    expect(last).to_be_in_viewport()
    assert axe_violations(room.page, "#cluster") == []


def test_diagram_can_be_read_as_a_table(open_room: Open) -> None:
    room = open_room("/lesson/partition?step=9")
    page = room.page
    room.inspect("Space-time")
    page.get_by_role("button", name="List messages").focus()
    page.keyboard.press("Enter")
    table = page.get_by_role("dialog", name=re.compile(r"^\d+ messages in the space-time diagram"))
    rows = table.get_by_role("row")
    expect(rows).to_have_count(
        room.model("arrows.filter(a => a.sentSeq <= raftviz.model().seq).length") + 1
    )
    expect(rows.nth(1)).to_contain_text(
        re.compile("node1 requests node2's vote for term 1.*arrives at")
    )
    expect(rows.filter(has_text="lost at")).to_have_count(
        room.model(
            "arrows.filter(a => a.end === 'dropped' && a.endSeq <= raftviz.model().seq).length"
        )
    )
    expect(rows.last).to_contain_text("in flight")
    assert axe_violations(page, "dialog[open]") == []
    rows.nth(1).get_by_role("button").click()
    expect(table).to_be_hidden()
    assert room.model("selection.kind") == "message"


CONTROLS = "#header button, #bar :is(button, [role=slider]), #inspect-head button, [role=tab]"

WATCH = """(controls) => {
  window.shifts = [];
  new PerformanceObserver((list) => {
    for (const { value, sources } of list.getEntries()) {
      const moved = sources
        .map(({ node }) => (node instanceof Element ? node : node?.parentElement))
        .filter((each) => each?.matches(controls) || each?.querySelector(controls));
      if (moved.length) window.shifts.push([value, ...moved.map((each) => each.outerHTML.slice(0, 120))]);
    }
  }).observe({ type: 'layout-shift' });
}"""

CONTROL_BOXES = """(controls) => {
  window.controls ??= [...document.querySelectorAll(controls)].filter((each) => each.getClientRects().length > 0);
  return window.controls.map((each) => {
    const { x, y, width, height } = each.getBoundingClientRect();
    const whole = [x, y, width, height].map((length) => Math.floor(length + 0.25));
    return [each.className || each.textContent, ...whole].join(' ');
  });
}"""


@pytest.mark.parametrize(
    ("path", "far"),
    sweep(
        ("/sandbox?nodes=5&seed=1", "model.last > 400"),
        ("/lesson/partition?step=3", "model.seq > 60"),
    ),
    ids=["sandbox", "lesson"],
)
@pytest.mark.sweep
def test_controls_do_not_move_during_playback(open_room: Open, path: str, far: str) -> None:
    room = open_room(path, reduced_motion="no-preference")
    page = room.page
    room.wait_until_loaded()
    room.speed(9)
    room.inspect("Events")
    page.evaluate(WATCH, CONTROLS)
    before = page.evaluate(CONTROL_BOXES, CONTROLS)
    room.press("Play")
    room.wait_for(far)
    for name in ("Key-value", "Events", "Why?", "Safety", "Logs"):
        room.inspect(name)
        if name == "Why?":
            room.show_stepping()
        after = page.evaluate(CONTROL_BOXES, CONTROLS)
        assert [pair for pair in zip(before, after, strict=True) if pair[0] != pair[1]] == [], name
    assert page.evaluate("window.shifts") == []

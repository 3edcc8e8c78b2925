"""The layout of the strip under the cluster."""

from __future__ import annotations

from collections.abc import Callable

import pytest
from playwright.sync_api import BrowserContext, expect

from tests.browser.projector import dispatch
from tests.browser.room import Room, elected, leader_of
from tests.server.process import Server

MAX_HEIGHTS = {(1366, 650): 70, (1024, 700): 120, (390, 664): 126, (844, 390): 62}
"""The height that the strip may take, px, by the size of the window."""

MAX_PROJECTED_HEIGHTS = {(1280, 720): 118, (1920, 1080): 177}

COLLECT = """async () => {
  const contents = [];
  for (const { seq } of raftviz.model().moments) {
    raftviz.seekSeq(seq);
    await raftviz.settled();
    contents.push(['.caption-text', '#suggestion'].map((part) => [part, document.querySelector(part).innerHTML]));
  }
  return contents;
}"""
"""Script that returns the strip's markup at every moment, so that each size need not visit them again."""

MEASURE = """(contents) => {
  const find = (selector) => document.querySelector(selector);
  const box = (selector) => find(selector).getBoundingClientRect();
  const isInside = (inner, outer) =>
    inner.top >= outer.top - 1.5 && inner.bottom <= outer.bottom + 1.5 && inner.right <= outer.right + 1;
  const isWhole = (part) =>
    find(part).scrollHeight <= find(part).clientHeight + 2 && isInside(box(part), box('.stage-foot'));
  const parts = ['#suggestion > p', '#suggestion > button', '#legend'];
  const [heights, faults, losses] = [new Set(), [], []];
  for (const content of contents) {
    for (const [part, markup] of content) find(part).innerHTML = markup;
    heights.add(box('.stage-foot').height);
    losses.push(find('.caption-last strong').textContent);
    faults.push(...parts.filter((part) => box(part).width && !isWhole(part)).map((part) => find(part).textContent));
    if (!isInside(box('.caption-last'), box('.stage-foot'))) faults.push('Last');
    if (box('.stage-foot').bottom > innerHeight) faults.push('window');
  }
  return { heights: [...heights], faults, hasLoss: losses.some(Boolean) };
}"""
"""Script that shows each markup, and lists the strip's heights and the texts that do not fit."""


def play_split_brain_and_crash(room: Room) -> None:
    """Lose a write in a partition, and then crash a leader before it can commit another."""
    room.do("advance: 1000", "write: {key: 'x', value: 1}", "advance: 200")
    room.do(
        f"split: [2, {room.model('nodes.length') - 2}]",
        f"write: {{key: 'y', value: 2, to: '{leader_of(room)}'}}",
        "advance: 600",
        "heal: true",
        "advance: 200",
        "write: {key: 'z', value: 3}",
        "advance: 200",
    )
    leader = leader_of(room)
    room.do("write: {key: 'x', value: 4}", f"crash: '{leader}'", "advance: 600")
    room.do(f"restart: '{leader}'", "advance: 200", "write: {key: 'y', value: 5}", "advance: 200")


@pytest.mark.parametrize(("nodes", "language"), [(5, "zh"), (9, "en")])
def test_strip_keeps_its_height_at_every_moment(
    context: Callable[..., BrowserContext], server: Server, nodes: int, language: str
) -> None:
    room = Room(context().new_page())
    room.page.goto(f"{server.url}/sandbox?nodes={nodes}&seed=7&play=no&lang={language}")
    room.wait_for("model.connection === 'open' && model.situation")
    room.wait_until_loaded()
    play_split_brain_and_crash(room)
    contents = room.evaluate(COLLECT)
    for limits in (MAX_HEIGHTS, MAX_PROJECTED_HEIGHTS):
        if limits is MAX_PROJECTED_HEIGHTS:
            dispatch(room, "project", on=True)
            room.wait_for("model.classroom.projecting && document.querySelector('.projector-foot')")
        for size, limit in limits.items():
            room.resize(*size)
            found = room.evaluate(MEASURE, contents)
            assert found["faults"] == [], size
            assert len(found["heights"]) == 1, size
            assert found["heights"][0] <= limit, size
            assert found["hasLoss"], size


def test_moment_that_does_not_fit_starts_with_its_most_important_sentence(
    open_room: Callable[..., Room],
) -> None:
    room = open_room("/sandbox?nodes=3&seed=2", viewport={"width": 1920, "height": 700})
    room.do("advance: 1000")
    leader = leader_of(room)
    writes = (f"write: {{key: '{c * 14}', value: 1, client: '{c}', to: '{leader}'}}" for c in "xy")
    room.do(f"isolate: '{leader}'", *writes, "advance: 800")
    room.do("write: {key: 'z', value: 1}", "advance: 100", "heal: true", "advance: 300")
    room.wait_until_idle()
    moment = room.model("moments.find(({ loss }) => loss)")
    natural, ranked = (
        room.evaluate("(say) => raftviz.model().explain({ say }).text", moment[field])
        for field in ("say", "ranked")
    )
    room.evaluate("(seq) => raftviz.seekSeq(seq)", moment["seq"])
    expect(room.page.locator(".caption-last")).to_contain_text(natural)
    room.resize(390, 664)
    expect(room.page.locator(".caption-last")).to_contain_text(ranked)
    room.page.locator("#caption-more").click()
    expect(room.page.locator("#caption-more-menu [data-line=last]")).to_contain_text(natural)


def test_phone_has_the_legend_in_the_strips_menu(open_room: Callable[..., Room]) -> None:
    room = open_room("/sandbox")
    room.resize(390, 664)
    expect(room.page.locator("#legend")).to_be_hidden()
    room.page.locator("#caption-more").click()
    expect(room.page.locator("#caption-more-menu .legend")).to_be_in_viewport(ratio=1)


def test_phone_shows_the_strip_on_a_lessons_branch_and_beside_inspect(
    open_room: Callable[..., Room],
) -> None:
    room = open_room("/lesson/partition?step=5")
    room.do("crash: 'node1'")
    expect(room.page.locator(".caption-last")).to_contain_text("node1")
    for panel in ("#lesson", "#tabs"):
        if panel == "#tabs":
            room.page.keyboard.press("i")
        for size in ((390, 664), (844, 390)):
            room.resize(*size)
            expect(room.page.locator(".caption-text")).to_be_in_viewport(ratio=0.99)
            room.page.locator("#caption-more").click(trial=True)
            strip, sheet = (
                room.page.locator(each).bounding_box() for each in (".stage-foot", panel)
            )
            assert strip and sheet
            upper, lower = sorted((strip, sheet), key=lambda box: box["y"])
            assert upper["y"] + upper["height"] <= lower["y"] + 1


def test_strip_leaves_a_phones_table_of_logs_room_for_an_entry(
    open_room: Callable[..., Room],
) -> None:
    room = open_room("/sandbox")
    room.resize(390, 664)
    room.do("timeout: 'node1'", "advance: 100", "write: {key: 'x', value: 1}", "advance: 100")
    room.page.keyboard.press("i")
    room.page.get_by_role("tab", name="State").click()
    for part in (".log-name", ".log-index"):
        expect(room.page.locator(f"#panel-logs {part}").first).to_be_in_viewport(ratio=0.9)


def test_phone_makes_room_for_the_story(open_room: Callable[..., Room]) -> None:
    room = open_room("/sandbox")
    room.resize(390, 664)
    room.do("timeout: 'node1'", "advance: 100")
    room.page.keyboard.press("i")
    room.page.get_by_role("tab", name="Events").click()
    room.page.get_by_role("radio", name="Story").click()
    expect(room.page.locator("#panel-events li").last).to_be_in_viewport(ratio=0.9)


RING = """(selector) => {
  const button = document.querySelector(selector);
  button.focus();
  const { outlineOffset, outlineWidth } = getComputedStyle(button);
  return button.getBoundingClientRect().bottom + parseFloat(outlineOffset) + parseFloat(outlineWidth);
}"""
"""Script that focuses a button, and returns the lower edge of its focus ring."""


def edges(room: Room, selector: str) -> dict[str, float]:
    """Return an element's bounding rectangle."""
    return dict(room.evaluate(f"document.querySelector('{selector}').getBoundingClientRect()"))


def test_focus_rings_stay_in_the_strip_and_off_its_link(open_room: Callable[..., Room]) -> None:
    room = elected(open_room, viewport={"width": 1366, "height": 650})
    room.page.keyboard.press("Tab")  # Only the keyboard shows rings.
    assert room.evaluate(RING, ".caption-now button") <= edges(room, ".stage-foot")["bottom"]
    assert room.evaluate(RING, "#caption-more") <= edges(room, ".caption-why")["top"]


def test_strip_without_a_suggestion_keeps_its_text_off_the_edge(
    open_room: Callable[..., Room],
) -> None:
    room = elected(open_room)
    room.page.locator("#caption-more").click()
    room.press("Hide suggestions")
    for size in ((1366, 650), (390, 664)):
        room.resize(*size)
        assert edges(room, ".stage-foot")["bottom"] - edges(room, ".caption-now")["bottom"] >= 4


def test_phones_question_about_an_old_entry_does_not_run_into_now(
    open_room: Callable[..., Room],
) -> None:
    room = elected(open_room, "/sandbox?nodes=5&seed=7", viewport={"width": 390, "height": 664})
    write = f"write: {{key: 'y', value: 2, to: '{leader_of(room)}'}}"
    room.do("split: [2, 3]", write, "advance: 600", "heal: true", "advance: 200")
    expect(room.page.locator("#suggestion")).to_have_attribute("data-move", "resolve")
    assert edges(room, "#suggestion > p")["top"] >= edges(room, ".caption-now")["bottom"] + 2


CONTROLS = """() => [...document.querySelectorAll('a[href], button, input, select, [role=slider]')]
  .filter((each) => each.checkVisibility({ visibilityProperty: true }))
  .filter((each) => !each.closest('#stage, .scrub-dot, .site-nav, .skip, [href="/"]'))
  .map((each) => each.ariaLabel ?? each.textContent)"""
"""Script that names the controls, without the cluster, timeline marks and site navigation."""


def test_new_sandbox_has_22_controls_on_a_laptop(open_room: Callable[..., Room]) -> None:
    room = open_room("/sandbox?seed=1", viewport={"width": 1366, "height": 650})
    room.do("advance: 1000")
    expect(room.page.locator("#suggestion")).to_contain_text("Press Write")
    controls = room.evaluate(CONTROLS)
    assert len(controls) == 22, controls


def test_arrow_lies_between_the_two_whys(open_room: Callable[..., Room]) -> None:
    room = elected(open_room)
    for size in ((1366, 650), (390, 664), (844, 390)):
        room.resize(*size)
        last, arrow, now = (
            edges(room, each) for each in (".why-last", "#caption-more", ".caption-why")
        )
        assert last["bottom"] <= arrow["top"] <= arrow["bottom"] <= now["top"], size
        assert arrow["height"] >= 24, size
    room.page.locator(".why-last").click()
    assert room.model("question.kind") == "event"

"""Nothing is clipped on the projector: in any step of a lesson, in its polls, or in a challenge."""

from collections.abc import Callable

import pytest
from playwright.sync_api import FloatRect, Route, expect

from tests.browser.layout import PROJECTOR, measure
from tests.browser.projector import (
    assert_challenge_fits,
    assert_every_slide_fits,
    dispatch,
    expect_activity,
    faults_of,
    project,
)
from tests.browser.room import Room
from tests.campaigns import sweep

Open = Callable[..., Room]

FOUR_BY_THREE = {"width": 1024, "height": 768}


def box_of(room: Room, selector: str) -> FloatRect:
    """Return the box of the first matching element, once it is shown and the page is at rest."""
    element = room.page.locator(selector).first
    expect(element).to_be_visible()
    measure(room, "settle")
    box = element.bounding_box()
    assert box is not None
    return box


def bottom_of(box: FloatRect) -> float:
    return box["y"] + box["height"]


def test_every_slide_of_the_partition_walkthrough_fits(open_room: Open) -> None:
    assert_every_slide_fits(open_room, "partition")


def test_z_leaves_the_title_and_the_picture_except_at_a_question(open_room: Open) -> None:
    room = open_room("/lesson/election?step=2&screen=projector", viewport=FOUR_BY_THREE)
    page, words = room.page, room.page.locator(".lesson-text")
    expect(page.locator(".projector-controls")).to_be_attached()
    before = box_of(room, "#stage")["height"]
    page.keyboard.press("z")
    expect(words).to_be_hidden()
    expect(page.locator(".lesson-title")).to_be_in_viewport(ratio=0.9)
    assert box_of(room, "#stage")["height"] > before
    page.keyboard.press("PageDown")
    expect(page.locator(".projector-poll h2")).to_be_visible()
    page.keyboard.press("PageUp")
    room.wait_for("model.step === 1")
    expect(words).to_be_hidden()
    page.keyboard.press("z")
    expect(words).to_be_visible()


def test_projected_sandbox_starts_with_its_whole_timeouts(open_room: Open) -> None:
    room = open_room("/sandbox?seed=1&play=yes&screen=projector")
    room.wait_for("model.running")
    assert not room.model("events.some(({ data }) => data.command?.advance === 135)")


@pytest.mark.parametrize(
    ("nodes", "rival"), sweep((5, 4), (5, 1), (5, 3), (5, 5), (4, 1), (4, 4), (3, 1), (3, 3))
)
def test_labels_of_two_candidates_cover_nothing_on_four_by_three(
    open_room: Open, nodes: int, rival: int
) -> None:
    url = f"/sandbox?nodes={nodes}&seed={rival}&play=no&screen=projector"
    room = open_room(url, viewport=FOUR_BY_THREE)
    room.do("timeout: 'node2'", f"timeout: 'node{rival}'", "advance: 45")
    room.wait_until_idle()
    expect(room.page.locator("#stage .stage-picture")).to_have_attribute("data-arrangement", "ring")
    start, end = room.model("arrows[0].p0"), room.model("span[1]")
    faults = []
    for twelfth in range(1, 12):
        room.evaluate(f"raftviz.seek({start + (end - start) * twelfth / 12})")
        faults += measure(room, "stageFaults")
    assert faults == []


def test_misconception_replaces_the_text_and_l_switches_the_layout(open_room: Open) -> None:
    url = "/lesson/partition?step=15&screen=projector"
    page = open_room(url, viewport=FOUR_BY_THREE).page
    note, picture = page.locator(".differs"), page.locator("#stage .stage-picture")
    note.locator("summary").click()
    expect(page.locator(".lesson-text")).to_be_hidden()
    expect(note).to_be_in_viewport(ratio=0.99)
    note.locator("summary").click()
    expect(page.locator(".lesson-text")).to_be_visible()

    for arrangement in ("ring", "rows"):
        page.keyboard.press("l")
        expect(picture).to_have_attribute("data-arrangement", arrangement)

    page.set_viewport_size({"width": 500, "height": 768})
    expect(page.locator("#stage [data-fixed]")).to_be_attached()
    page.keyboard.press("l")
    expect(page.get_by_text("A ring would hide").first).to_be_in_viewport()


def test_question_leaves_the_stage_its_width_unless_its_choices_are_long(open_room: Open) -> None:
    room = project(open_room, "partition")
    measure(room, "visit", 4)

    def ask(choice: str) -> None:
        choices = [f"{number} {choice}" for number in range(6)]
        dispatch(room, "askClass", question={"text": "Which one?", "choices": choices})
        expect(room.page.locator(".projector-poll li").last).to_contain_text(choice)
        expect_activity(room, "vote")
        assert not faults_of(room, choice)

    def dismiss() -> None:
        dispatch(room, "closeQuestion")
        expect_activity(room, "results")
        dispatch(room, "dismissQuestion")
        expect(room.page.locator(".lesson-text")).to_be_visible()

    for size, choice in (
        (PROJECTOR, "follows the question"),
        (FOUR_BY_THREE, "is below the stage"),
    ):
        room.resize(**size)
        stage, card = box_of(room, "#stage"), box_of(room, ".card-frame")
        ask(choice)
        assert box_of(room, "#stage")["width"] == stage["width"]
        assert box_of(room, ".card-frame")["x"] == pytest.approx(card["x"], abs=2)
        above = ".projector-poll h2" if size == PROJECTOR else "#stage"
        assert box_of(room, ".projector-choices")["y"] >= bottom_of(box_of(room, above))
        dismiss()

    label = room.page.locator("#stage .lane-label").first
    expect(label).to_be_visible()
    ask("因为它的日志比其他任何节点的日志都更新一些")  # Few characters, but wide ones.
    pane = box_of(room, ".projector-poll")
    assert pane["x"] + pane["width"] <= box_of(room, "#stage")["x"]
    expect(label).to_be_hidden()
    expect(room.page.locator("#stage .layer-lifelines")).to_have_css("display", "none")


def test_experiment_has_captions_above_the_stage_and_no_state_lines(open_room: Open) -> None:
    room = open_room("/lesson/partition?step=14&screen=projector", viewport=FOUR_BY_THREE)
    state = room.page.locator(".state-lines")
    stage = box_of(room, "#stage")
    expect(state).to_be_visible()
    room.do("crash: 'node1'")
    expect(state).to_be_hidden()
    assert bottom_of(box_of(room, ".caption[data-now]")) <= box_of(room, "#stage")["y"]
    assert box_of(room, "#stage")["height"] >= stage["height"]
    room.resize(width=800, height=600)
    title = box_of(room, ".lesson-title")
    assert title["width"] > title["height"]
    room.resize(width=1920, height=1080)
    expect(state).to_be_hidden()
    room.press("Back to lesson")
    expect(state).to_be_visible()


def test_challenge_and_its_replay_fit(open_room: Open) -> None:
    assert_challenge_fits(open_room, "elect-node3")


@pytest.mark.sweep
@pytest.mark.parametrize(("width", "height"), [(1366, 650), (390, 664)])
def test_controls_cover_neither_the_foot_nor_a_focused_field(
    open_room: Open, width: int, height: int
) -> None:
    page = project(open_room, "election").page
    page.set_viewport_size({"width": width, "height": height})

    def is_above(upper: str, lower: str, leading: int = 0) -> bool:
        first, second = (page.locator(each).bounding_box() for each in (upper, lower))
        assert first is not None
        assert second is not None
        return 0 <= first["y"] <= second["y"] + leading - first["height"]

    assert is_above(".projector-controls", ".projector-foot")
    assert is_above(".projector-controls", ".lesson-count", leading=4)
    page.keyboard.press("m")
    expect(page.get_by_role("heading", name="Class options")).to_be_in_viewport()
    page.keyboard.press("Escape")
    page.keyboard.press("q")
    expect(page.locator("[data-kind=commit]")).to_be_visible()
    for _ in range(9):  # From the question to the correct answer.
        assert is_above(".compose-question :focus", ".compose-question .teach-ends")
        page.keyboard.press("Tab")


def test_presented_sandbox_follows_its_buttons_and_a_clicker(open_room: Open) -> None:
    room = open_room("/sandbox?play=yes", viewport=PROJECTOR)
    page, press = room.page, room.page.keyboard.press
    room.wait_for("model.playing")
    for key in ("f", "F5"):  # Unlike a second F, F5 stays in full screen.
        press(key)
        room.wait_for("model.classroom.projecting && document.fullscreenElement")
    paused, sides = page.locator(".projector-paused"), page.locator(".partition-picker")
    for tool in ("write", "partition", "crash-leader", "heal"):
        expect(page.locator(f"[data-tool={tool}]")).to_be_in_viewport(ratio=1)
    expect(paused).to_be_hidden()
    press("PageDown")
    expect(paused).to_be_visible()
    expect(page.locator(".caption-last")).to_be_visible()
    page.locator("[data-tool=sides]").click()
    expect(sides).to_be_visible()
    press("Escape")
    expect(sides).to_be_hidden()
    for key, covers in (("b", 1), (".", 0)):
        press(key)
        expect(page.locator(".talk-blank")).to_have_count(covers)
    assert room.model("classroom.projecting")
    assert not faults_of(room, "sandbox")
    page.locator("#bar").get_by_role("button", name="Play").click()
    expect(paused).to_be_hidden()


def test_presented_lesson_offers_the_tools_to_the_pointer(open_room: Open) -> None:
    room = open_room("/lesson/partition?step=19&screen=projector", viewport=PROJECTOR)
    bar = room.page.locator("#bar")
    room.expect_step(19)
    expect(bar).to_have_css("opacity", "0")
    room.page.mouse.move(200, 200)
    expect(bar).to_have_css("opacity", "1")
    bar.get_by_role("button", name="Step forward").click()
    room.expect_step(20)
    bar.locator("[data-tool=crash-leader]").click()
    room.wait_for("!model.lesson && model.nodes.some((id) => model.view.nodes[id].crashed)")
    dispatch(room, "rate", value=0.5)
    room.wait_for("model.live && model.nodes.some((id) => model.view.nodes[id].term > 4)")
    bar.get_by_role("button", name="Pause").click()
    room.wait_until_idle()
    assert not faults_of(room, "branch")


def test_long_experiment_keeps_its_text_large(open_room: Open) -> None:
    room = open_room("/lesson/partition?step=7&screen=projector", viewport=PROJECTOR)
    # The first action would otherwise start playback, and the run would depend on the test's pace.
    room.do("option: {timers: 'auto'}", "advance: 1")
    for name in ("node1", "node2"):
        for verb in ("crash", "restart"):
            room.do(f"{verb}: '{name}'", "advance: 600")
    expect(room.page.locator(".caption-last")).to_be_visible()
    assert not [each for each in faults_of(room, "experiment") if "small text" in each]


def test_check_detects_what_only_scrolling_would_show(open_room: Open) -> None:
    room = project(open_room, "partition")
    for css in (
        ".state-line { white-space: pre; padding-left: 50vw }",
        ".lesson-text { margin-top: 100vh }",
        "#stage { min-height: 200vh }",
    ):
        room.page.evaluate(
            "(css) => void (document.adoptedStyleSheets[0] = new CSSStyleSheet()).replaceSync(css)",
            css,
        )
        assert any("clipped on the projector" in each for each in faults_of(room, "")), css


def test_slide_stays_until_the_challenge_is_drawn_as_large_as_a_lesson(open_room: Open) -> None:
    room = project(open_room, "election")
    card = ".node[data-node=node1] .card-frame"
    measure(room, "settle")
    before = room.page.locator(card).bounding_box()
    held: list[Route] = []
    room.page.route("**/challenge/elect-node3?*", lambda route: held.insert(0, route))
    with room.page.expect_request("**/challenge/elect-node3?*"):
        dispatch(room, "setChallenge", id="elect-node3")
    room.settle()
    expect(room.page.locator(card)).to_be_visible()
    held[0].continue_()
    expect(room.page.locator(card)).to_be_hidden()
    room.settle()
    after = room.page.frame_locator(".class-challenge iframe").locator(card).bounding_box()
    assert before is not None
    assert after is not None
    assert after["width"] == pytest.approx(before["width"], rel=0.05)
    assert after["height"] == pytest.approx(before["height"], rel=0.15)


def test_question_waits_until_its_step_has_played(open_room: Open) -> None:
    path = "/lesson/textbook-paxos?step=2&screen=projector"
    room = open_room(path, viewport=FOUR_BY_THREE, reduced_motion="no-preference")
    expect_activity(room, "watch")
    room.page.keyboard.press("PageDown")
    choice = room.page.locator(".lesson .choice").first
    expect(choice).to_be_attached()
    assert not choice.is_visible()

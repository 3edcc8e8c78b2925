"""The column that Inspect shares with the story or a lesson's step, and the story on a phone."""

from collections.abc import Callable

import pytest
from playwright.sync_api import expect

from tests.browser.layout import PHONE, measure
from tests.browser.phone import open_on_phone, start_experiment
from tests.browser.room import Room, elected, leader_of

Open = Callable[..., Room]

WINDOW = {"width": 1366, "height": 650}
SIZES = ((1200, 650), (1280, 600), (1366, 650), (1440, 800), (1920, 1000))
FIELDS = {"state", "term", "votedFor", "log", "commitIndex"}
MAX_CONTROLS_AT_REST = 22

PICTURE = """() => ({
  stage: stage.getBoundingClientRect().toJSON(),
  cards: [...stage.querySelectorAll('.node[data-node]')].map((card) => {
    const { e, f } = card.getScreenCTM();
    return [e, f];
  }),
})"""
SHOWN_FIELDS = """[...stage.querySelectorAll('.node[data-node]')].map((card) =>
  [...card.querySelectorAll('[data-field]')].map((each) => each.dataset.field))"""
VIEW_IDS = "[...document.querySelectorAll('.tab-views > *')].map((each) => each.dataset.view)"


def after_write(open_room: Open, nodes: int = 5, **options: object) -> Room:
    """Open a paused sandbox that has committed one write."""
    room = elected(open_room, f"/sandbox?nodes={nodes}&seed=7", **options)
    room.do("write: {key: 'x', value: 1}", "advance: 200")
    return room


def dispatch(room: Room, **action: object) -> None:
    """Dispatch an action, and wait until its result is drawn."""
    room.page.evaluate("(action) => raftviz.dispatch(action)", action)
    room.settle()


@pytest.mark.parametrize(
    ("nodes", "sizes"),
    [(9, SIZES[:1]), *(pytest.param(n, SIZES, marks=pytest.mark.sweep) for n in (3, 5, 7, 9))],
)
def test_no_card_moves_on_why_a_tab_or_a_rewind(
    open_room: Open, nodes: int, sizes: tuple[tuple[int, int], ...]
) -> None:
    room = after_write(open_room, nodes, viewport=WINDOW, reduced_motion="reduce")
    for size in sizes:
        room.resize(*size)
        expect(room.page.locator(".stage-picture")).to_have_attribute("data-arrangement", "ring")
        before = room.evaluate(PICTURE)
        assert len({tuple(card) for card in before["cards"]}) == nodes
        room.current_moment().get_by_role("button", name="Why?").click()
        assert room.evaluate(PICTURE) == before, size
        for view in (*room.evaluate(VIEW_IDS), "panel-safety"):
            dispatch(room, type="tab", id=view)
            assert room.page.evaluate(PICTURE) == before, (size, view)
        dispatch(room, type="seekSeq", seq=room.model("moments.at(-2).seq"))
        expect(room.current_moment()).to_be_in_viewport(ratio=0.99)
        assert room.evaluate(PICTURE) == before, size
        assert all(set(shown) >= FIELDS for shown in room.evaluate(SHOWN_FIELDS)), size
        room.press("Back to now")
        room.press("Back to the story")


def test_inspect_covers_the_story_except_its_current_line(open_room: Open) -> None:
    room = after_write(open_room, viewport=WINDOW)
    tabs, heading = room.page.locator("#tabs"), room.page.locator(".story-now h2")
    dispatch(room, type="tab", id="story")  # A teacher's page can choose this view.
    expect(tabs).to_be_hidden()
    room.press("Inspect")
    expect(tabs).to_be_visible()
    expect(room.page.locator("#story li:visible")).to_have_count(1)
    room.current_moment().click(trial=True)
    logs = room.inspect("Logs").locator(".panel-scroll")
    expect(logs).to_contain_text("node5")
    assert logs.evaluate("(logs) => logs.scrollWidth - logs.clientWidth") == 0
    room.press("Back to the story")
    expect(heading).to_have_text("Now")
    room.page.locator("#story li").first.click()
    expect(heading).to_have_text("At this point")
    room.press("Back to now")
    controls = measure(room, "controls")
    assert len(controls) <= MAX_CONTROLS_AT_REST, ", ".join(controls)


def test_phones_arrow_opens_several_moments_and_the_legend(open_room: Open) -> None:
    room = after_write(open_room, viewport=PHONE)
    expect(room.page.locator("#legend")).to_be_hidden()
    room.button("Show the story").press("Enter")
    expect(room.page.get_by_role("tab", name="Events")).to_be_focused()
    for index in (-1, -2, -3):
        expect(room.page.locator("#tabs .story li").nth(index)).to_be_in_viewport(ratio=0.99)
    room.press("Legend")
    expect(room.page.locator("#story-legend-menu .legend")).to_be_in_viewport(ratio=1)
    expect(room.button("Hide suggestions")).to_be_visible()


def test_no_card_moves_when_a_student_inspects_leaves_the_script_or_asks_why(
    open_room: Open,
) -> None:
    room = open_room("/lesson/partition?step=12", viewport=WINDOW, reduced_motion="reduce")
    room.wait_until_loaded()
    before = room.evaluate(PICTURE)
    for view in ("Raw state", "Logs"):
        room.inspect(view)
        assert room.evaluate(PICTURE) == before, view
    dispatch(room, type="tab", id="story")
    room.do_to_node("node1", "Crash")
    room.wait_until_idle()
    assert room.evaluate(PICTURE) == before
    expect(room.page.locator("#lesson :is(.lesson-title, button:disabled):visible")).to_have_count(
        0
    )
    room.press("Back to lesson")
    expect(room.page.locator(".lesson-title")).to_be_visible()
    room.do_to_node("node1", "Crash")
    room.current_moment().get_by_role("button", name="Why?").click()
    expect(room.page.locator("#why-answer")).to_be_visible()
    assert room.evaluate(PICTURE) == before
    room.page.locator("#panel-why").get_by_role("button", name="Back to lesson").click()
    expect(room.page.locator(".lesson-title")).to_be_visible()


def test_covered_step_is_named_and_each_key_returns_to_it(open_room: Open) -> None:
    room = open_room("/lesson/partition?step=12", viewport=WINDOW)
    title, back = room.page.locator(".lesson-title"), room.page.locator(".tab-back")
    for key in ("Escape", "ArrowRight", "ArrowLeft"):
        room.press("Inspect")
        expect(title).to_be_hidden()
        room.page.keyboard.press(key)
        expect(title).to_be_visible()
        assert room.model("step") == 11, key
    room.page.locator(".lesson-sources [tabindex]").press("Enter")
    expect(back).to_be_focused()
    expect(back).to_contain_text(room.model("lesson.steps[11].title"))
    back.click()
    expect(title).to_be_visible()

    room.press("Inspect")
    room.resize(1366, 900)
    expect(title).to_be_visible()
    room.next_step()
    room.expect_step(13)
    expect(room.page.locator("#tabs")).to_be_visible()


def ask_why_on_a_phone(room: Room) -> None:
    """Press the strip's Why?, and check that the stage stays as it is, with its clients in view."""
    before = room.evaluate(PICTURE)
    room.page.locator("#caption").get_by_text("Why?").click()
    expect(room.page.locator("#why-answer")).to_be_in_viewport(ratio=0.99)
    assert room.evaluate(PICTURE) == before
    clients = room.page.locator(".client:visible").all()
    assert clients
    for each in (*clients, room.button("Play")):
        expect(each).to_be_in_viewport(ratio=0.95)
        each.click(trial=True)


@pytest.mark.sweep
def test_no_card_moves_on_why_in_a_phones_experiment(open_room: Open) -> None:
    room = open_room("/lesson/partition?step=14", viewport=PHONE, reduced_motion="reduce")
    room.do("crash: 'node1'")
    ask_why_on_a_phone(room)


def test_phone_keeps_the_nodes_of_an_answer_in_view(open_room: Open) -> None:
    room = elected(open_room, "/sandbox?nodes=5&seed=7", viewport=PHONE, reduced_motion="reduce")
    leader = leader_of(room)
    follower, *majority = (node for node in room.model("nodes") if node != leader)
    room.do(f"partition: {[[leader, follower], majority]}")
    room.do(f"write: {{key: 'x', value: 1, to: '{leader}'}}", "advance: 900")
    room.do("write: {key: 'y', value: 2}", "advance: 200", "heal: true", "advance: 400")
    ask_why_on_a_phone(room)
    room.page.locator(".why-link button").last.click()
    for node in room.model("nodes"):
        expect(room.node(node).locator(".card-ground")).to_be_in_viewport(ratio=0.95)


def test_phone_keeps_the_node_of_a_task_in_view(open_room: Open) -> None:
    room = open_on_phone(open_room, "/lesson/log-repair")
    start_experiment(room)
    room.page.evaluate("raftviz.dispatch({type: 'task', index: 2})")
    expect(room.page.locator("#lesson .lesson-text [data-link=f]").first).to_be_attached()
    room.settle()
    expect(room.page.locator(".more-nodes")).to_be_hidden()  # f is the last of seven nodes.


def test_why_keeps_nodes_in_view_in_a_comparison_on_a_busy_page(context, open_room: Open) -> None:
    page = context(viewport=PHONE).new_page()
    # The stage's lazy parts then load after the comparison has moved it.
    page.add_init_script("window.requestIdleCallback = () => 0")
    room = open_room("/lesson/partition?step=5&compare=paper", page=page)
    expect(page.locator(".compare-runs #stage")).to_be_visible()
    room.evaluate("raftviz.dispatch({type: 'why', question: {kind: 'all', at: 3}})")
    room.wait_for("model.waits?.found.length")
    expect(room.node("node1").locator(".card-ground")).to_be_in_viewport()

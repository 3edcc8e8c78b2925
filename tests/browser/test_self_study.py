"""A student who works alone sees the whole cluster on a phone, and returns to the right place."""

from playwright.sync_api import expect

from tests.browser.layout import LAPTOP, PHONE
from tests.browser.phone import Open, experiment_faults, open_on_phone, start_experiment

CUT_FIELDS = """(form) => [...form.querySelectorAll('.write-fields :is(input, select)')].flatMap((field) => {
  const text = field.selectedOptions?.[0].text ?? (field.value || field.placeholder);
  const { fontSize, fontFamily, paddingLeft, paddingRight } = getComputedStyle(field);
  const font = `${fontSize} ${fontFamily}`;
  const context = Object.assign(new OffscreenCanvas(1, 1).getContext('2d'), { font });
  const room = field.clientWidth - parseFloat(paddingLeft) - parseFloat(paddingRight);
  return field.checkVisibility() && context.measureText(text).width > room ? [text] : [];
})"""
"""Script that lists the texts that do not fit their fields of the request form."""


def test_try_it_hides_no_node_on_a_low_phone(open_room: Open) -> None:
    room = open_on_phone(open_room, "/lesson/figure-8?step=14")
    room.page.evaluate("raftviz.dispatch({type: 'tryIt'})")
    expect(room.page.locator("[data-tool=undo]")).to_be_in_viewport()
    expect(room.node("S5")).to_be_in_viewport(ratio=0.95)
    expect(room.page.locator(".more-nodes")).to_be_hidden()


def test_low_phone_shows_five_nodes_in_three_groups(open_room: Open) -> None:
    """`prove_lesson_layout.py` checks every lesson."""
    room = open_on_phone(open_room, "/lesson/two-sides?step=12")
    assert experiment_faults(room) == []
    expect(room.page.locator(".more-nodes")).to_be_hidden()
    expect(room.page.locator("#caption").get_by_text("Why?")).to_be_in_viewport(ratio=1)

    room.do("heal: true", "isolate: 'node1'", "write: {key: 'z', value: 1}", "settle: true")
    expect(room.page.locator("#stage .card-progress")).to_have_count(0)  # A later lesson's marks.
    room.page.locator("[data-tool=undo]").tap()
    expect(room.page.locator("#status")).to_contain_text("press Inspect and open Branches")
    room.page.keyboard.press("Escape")
    room.page.locator("#header").get_by_role("button", name="Back to lesson").tap()
    room.expect_step(12)


def test_low_phone_keeps_the_task_and_the_changed_settings_legible(open_room: Open) -> None:
    room = open_on_phone(open_room, "/lesson/election")
    start_experiment(room)
    next_task = room.button("Next task")
    next_task.hover()  # A tap leaves a phone's button in this state.
    next_task.evaluate("(each) => each.getAnimations().forEach((fade) => fade.finish())")
    expect(next_task).to_have_css("background-color", "rgba(0, 0, 0, 0)")

    room.do("option: {pre_vote: true}")
    label = room.page.locator(".header-cluster > span").first
    expect(label).to_be_visible()
    assert label.evaluate("(each) => each.scrollWidth <= each.clientWidth")


def test_link_to_a_step_shows_it_but_a_reload_keeps_the_experiment(open_room: Open) -> None:
    path = "/lesson/partition?step=22"
    room = open_room(path, viewport=LAPTOP)
    start_experiment(room)
    room.node("node1").click()
    menu, task = room.menu().bounding_box(), room.page.locator(".lesson-task").bounding_box()
    assert menu and task and menu["x"] > task["x"] + task["width"]
    room.choose("Crash")
    room.page.reload()
    room.wait_until_open()
    room.wait_for("!model.lesson && model.view.nodes.node1.crashed")

    open_room("/lesson/election", page=room.page)
    open_room(path, page=room.page)
    room.expect_step(22)
    assert not room.model("view.nodes.node1.crashed")


def test_deleted_entry_keeps_its_command_on_a_phone(open_room: Open) -> None:
    room = open_on_phone(open_room, "/lesson/two-sides?step=12", {"width": 390, "height": 720})
    expect(room.node("node1").locator("[data-deleted='3'] .deleted-text").first).to_contain_text(
        "y=2"
    )


def test_node_that_a_task_names_is_in_view_on_a_phone(open_room: Open) -> None:
    room = open_on_phone(open_room, "/lesson/log-repair?step=99", PHONE)
    start_experiment(room)
    room.press("Next task")
    room.press("Start at step 4")
    expect(room.node("f")).to_be_in_viewport(ratio=0.95)
    expect(room.page.locator(".more-nodes")).to_be_hidden()


def test_compare_and_set_form_is_legible_on_a_phone(open_room: Open) -> None:
    room = open_on_phone(open_room, "/lesson/the-client?step=99", PHONE)
    start_experiment(room)
    form = room.request_form()
    form.get_by_role("combobox").first.select_option("cas")
    assert form.evaluate(CUT_FIELDS) == []


def test_summary_shows_as_much_as_it_has_room_for(open_room: Open) -> None:
    room = open_room("/lesson/what-is-consensus?step=99", viewport={"width": 1366, "height": 768})
    room.press("Summary")
    tasks = room.page.locator(".completion .end-part li:visible")
    expect(tasks).to_have_count(3)
    question = room.page.locator(".completion-questions p").first
    assert question.evaluate("(each) => each.scrollHeight <= each.clientHeight")
    room.resize(**LAPTOP)
    expect(tasks).not_to_have_count(3)
    expect(room.page.get_by_role("link", name="Leader election”")).to_be_in_viewport(ratio=1)
    room.page.locator(".completion-recap .completion-more").click()
    expect(tasks).to_have_count(3)

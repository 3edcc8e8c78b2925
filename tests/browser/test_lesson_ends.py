"""Whole lessons on desktop and phone, with summaries, predictions and presenter mode."""

import json
import re
from collections.abc import Callable
from typing import Any

import pytest
from playwright.sync_api import expect

from raftviz.course import lessons
from raftviz.course.lessons.chapters import ORDER, number_of
from tests.browser.axe import axe_violations
from tests.browser.ballot import SMALL_PHONE
from tests.browser.room import Room
from tests.browser.screen_fit import TOUCH_PHONE, assert_completion_fits, completion

Open = Callable[..., Room]


def narration(room: Room) -> Any:
    """Return the lesson pane, which is beside the stage or, on a phone, in the bottom sheet."""
    return room.page.get_by_role("region", name="Narration")


def test_completion_screen_fits_and_counts_only_the_steps_shown(open_room: Open) -> None:
    room = assert_completion_fits(open_room, "partition")
    expect(completion(room).get_by_role("heading", level=2).first).to_be_focused()
    expect(narration(room)).to_be_hidden()
    note = completion(room).get_by_role("heading", name=lessons.find("partition-paper").title)
    expect(note).to_be_visible()
    room.press("Back to the last step")
    expect(room.page.locator(".lesson-next")).to_be_focused()
    asking = next(at for at, step in enumerate(lessons.find("election").steps) if step.predict)
    open_room(f"/lesson/election?step={asking + 1}", page=room.page).expect_step(asking + 1)
    assert "election" not in room.page.evaluate("localStorage['raftviz:progress']")
    room.press("Back")
    stored = json.loads(room.page.evaluate("localStorage['raftviz:progress']"))
    assert (stored["partition"]["done"], stored["election"]["seen"]) == (True, [asking - 1])


@pytest.mark.parametrize(
    ("name", "size"),
    [
        ("election", TOUCH_PHONE),
        ("prevote", TOUCH_PHONE),
        ("partition", TOUCH_PHONE),
        ("election", {}),
        ("figure-8", {}),
    ],
    ids=["election-phone", "prevote-phone", "partition-phone", "election-desk", "figure-8-desk"],
)
@pytest.mark.sweep
def test_lesson_from_first_click_to_summary(open_room: Open, name: str, size: Any) -> None:
    room = open_room(f"/lesson/{name}", **size)
    run = lessons.run(lessons.find(name))
    expect(narration(room).get_by_text(run.lesson.goal)).to_be_visible()
    right = 0
    for step in run.steps:
        room.expect_step(step.index + 1)
        question = step.ask or step.predict
        if question:
            index = len(question.choices) - 1
            right += question.choices[index] == question.answer
            group = room.page.get_by_role("group", name=question.question, exact=True)
            group.get_by_role("button", name=question.choices[index], exact=True).click()
            expect(narration(room).get_by_text(re.compile("^(Correct|Not quite)"))).to_be_visible()
        if step.index < len(run.steps) - 1:
            room.press("Next step")
    expect(room.inspect("Raw state").locator("[data-node-line]")).to_have_text(run.steps[-1].lines)
    room.close_inspect()
    room.press("Summary")
    questions = sum(bool(step.ask or step.predict) for step in run.steps)
    expect(completion(room).get_by_text(f"{right} of {questions} correct")).to_be_visible()
    following = next(each for each in ORDER[ORDER.index(name) + 1 :] if number_of(each))
    start = completion(room).get_by_role("link", name=f"Start “{lessons.find(following).title}”")
    expect(start).to_have_attribute("href", f"/lesson/{following}")
    progress = json.loads(room.page.evaluate("localStorage.getItem('raftviz:progress')"))[name]
    del progress["at"]
    steps = len(run.steps)
    score = {"right": right, "asked": questions}
    assert len(progress.pop("answers")) == questions
    assert progress == {"step": steps, "of": steps, "done": True, "seen": [*range(steps)], **score}


def test_summary_is_accessible_and_links_to_the_sandbox_and_back(open_room: Open) -> None:
    own = lessons.find("partition")
    steps = lessons.run(own).steps
    room = open_room(f"/lesson/partition?step={len(steps)}")
    room.page.keyboard.press("ArrowRight")
    expect(completion(room).get_by_role("heading", name=own.title)).to_be_visible()
    assert axe_violations(room.page) == []
    room.press("Back to the last step")
    room.expect_step(len(steps))
    room.press("Summary")
    completion(room).get_by_role("button", name="Review").first.click()
    room.expect_step(next(step.index + 1 for step in steps if step.ask or step.predict))
    room.press("Summary")
    room.press("Try it in the sandbox")
    room.wait_for("model.branch === 'b1'")
    assert room.model("seq") == steps[-1].end_seq
    story = narration(room)
    task = story.locator(".lesson-task")
    expect(task).to_have_count(1)
    expect(story.locator(".lesson-pause")).not_to_be_empty()
    expect(story.get_by_text("Timers fire only when you trigger them")).to_be_hidden()
    room.do_to_node("node1", "Crash")
    expect(room.node("node1", "crashed")).to_be_visible()
    crash = room.current_moment().get_by_text("crashes")
    expect(crash).to_be_visible()
    expect(task).to_be_visible()
    room.page.keyboard.press("Control+z")
    expect(crash).to_be_hidden()
    expect(task).to_be_visible()
    expect(story.get_by_text("Task 1 of 3")).to_be_visible()
    room.press("Back to lesson")
    room.expect_step(len(steps))
    room.expect_lines(steps[-1].lines)


def test_label_of_an_outcome_stays_above_a_phones_raised_sheet(open_room: Open) -> None:
    room = open_room("/lesson/partition?step=6", **SMALL_PHONE)
    room.button("2").click()
    expect(room.page.locator(".outcome-label")).to_be_in_viewport(ratio=1)


def test_wrong_prediction_plays_the_outcome_on_the_stage(open_room: Open) -> None:
    run = lessons.run(lessons.find("election"))
    step = next(each for each in run.steps if each.predict)
    assert step.predict is not None
    fork = run.simulation.fork(at=step.end_seq)
    for command in step.predict.after:
        fork.do(command)
    room = open_room(f"/lesson/election?step={step.index + 1}")
    wrong = next(each for each in step.predict.choices if each != step.predict.answer)
    room.button(wrong).click()
    outcome = room.button("Back to step")
    expect(outcome).to_be_visible()
    room.wait_until_idle()
    assert room.model("seq") == len(fork.events)
    expect(
        room.node("node2", f"votedFor {step.predict.answer.removeprefix('node')}")
    ).to_be_visible()
    room.press("Back to step")
    room.expect_lines(step.lines)
    expect(outcome).to_be_hidden()
    room.press("Show me")
    expect(outcome).to_be_visible()
    room.press("Next step")
    room.expect_step(step.index + 2)
    room.wait_until_idle()
    room.expect_lines(run.steps[step.index + 1].lines)
    room.page.goto(re.sub(r"\?.*", f"?step={step.index + 2}", room.page.url))
    room.expect_step(step.index + 2)
    room.press("Back")
    expect(narration(room).get_by_text(re.compile("^Not quite"))).to_be_visible()


def test_viewer_sees_the_summary_and_can_open_a_private_sandbox(
    open_room: Open,
) -> None:
    owner = open_room("/lesson/election?step=99")
    count = len(lessons.find("election").steps)
    notice = f"Step 99 does not exist. This lesson has {count} steps. Showing step {count}."
    expect(owner.page.get_by_text(notice).first).to_be_visible()
    watcher = open_room(f"/room/{owner.model('room')}")
    watcher.page.keyboard.press("End")
    watcher.press("Summary")
    watcher.page.locator(".completion-recap .completion-more").click()
    expect(completion(watcher).get_by_role("heading", name="Try it yourself")).to_be_visible()
    watcher.press("Try it in the sandbox")
    watcher.page.wait_for_url("**/room/*class=*")
    watcher.wait_until_open()
    assert watcher.model("role") == "presenter"
    assert len(owner.model("branches")) == 1


@pytest.mark.proof
def test_predict_mode_works_in_lessons_and_sandboxes(open_room: Open) -> None:
    room = open_room("/lesson/election")
    room.page.keyboard.press("p")
    form = narration(room).get_by_role("region", name="Prediction")
    form.get_by_role("combobox", name="Node").select_option("node1")
    form.get_by_role("combobox", name="Field").select_option(label="state")
    form.get_by_role("combobox", name="New value").select_option("candidate")
    form.get_by_role("button", name="Check", exact=True).click()
    expect(form.get_by_role("status")).to_have_text("Correct!")
    form.get_by_role("button", name="node1 term: 0 → 1").click()
    expect(room.page.get_by_role("tab", name="Why?")).to_have_attribute("aria-selected", "true")
    form.get_by_role("combobox", name="Node").select_option(label="nothing changes")
    form.get_by_role("button", name="Check", exact=True).click()
    expect(form.get_by_role("status")).to_have_text("Not quite.")
    expect(form.get_by_text("1 correct, 0 partly correct, 1 incorrect")).to_be_visible()
    room.press("Predict")
    expect(form).to_be_hidden()
    room = open_room("/sandbox?nodes=3&seed=1", page=room.page)
    room.press("Predict")
    form = narration(room).get_by_role("region", name="Prediction")
    before = room.model("last")
    form.get_by_role("button", name="Check", exact=True).click()
    expect(form.get_by_role("status")).to_be_visible()
    assert room.model("last") > before


def test_presenter_mode_has_slides_and_private_notes(open_room: Open) -> None:
    own = lessons.find("prevote")
    room = open_room("/lesson/prevote")
    page = room.page
    page.evaluate("() => { document.documentElement.requestFullscreen = () => Promise.reject(); }")
    header = page.get_by_role("banner")
    page.keyboard.press("f")
    expect(header).to_be_hidden()
    page.set_viewport_size({"width": 390, "height": 844})
    expect(page.get_by_role("heading", name=own.steps[0].title)).to_be_in_viewport(ratio=1)
    page.set_viewport_size({"width": 1440, "height": 900})
    page.keyboard.press("PageDown")
    room.expect_step(2)
    page.keyboard.press(".")
    expect(page.get_by_role("img", name="Blank screen")).to_be_visible()
    page.keyboard.press("PageUp")
    expect(page.get_by_role("img", name="Blank screen")).to_be_hidden()
    room.expect_step(2)
    page.keyboard.press("PageUp")
    room.expect_step(1)
    with page.expect_popup() as opened:
        page.keyboard.press("v")
    sheet = opened.value
    notes = " ".join(own.steps[0].notes.split())
    expect(sheet.get_by_text(notes[:40])).to_be_visible()
    expect(sheet.get_by_text(re.compile(rf"^0:\d\d of 0:{own.steps[0].seconds}$"))).to_be_visible()
    sheet.keyboard.press("PageDown")
    room.expect_step(2)
    second = " ".join(own.steps[1].notes.split())
    expect(sheet.get_by_text(second[:40])).to_be_visible()
    expect(page.get_by_text(second[:40])).to_have_count(0)
    page.keyboard.press("Escape")
    expect(header).to_be_visible()
    room.expect_step(2)
    viewer = open_room(f"/room/{room.model('room')}")
    viewer.page.keyboard.press("v")
    expect(viewer.page.get_by_text("Only the presenter can present").first).to_be_visible()

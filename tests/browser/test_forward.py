"""Going forward in a lesson and in an embed, and experimenting in the first lesson."""

from collections.abc import Callable

import pytest
from playwright.sync_api import BrowserContext, expect

from raftviz.course import lessons
from tests.browser.room import Room
from tests.browser.walkthrough import STEPS, expect_shown
from tests.campaigns import sweep
from tests.server.process import Server

Open = Callable[..., Room]


def test_every_control_goes_one_step_and_a_paused_step_withholds_its_text(open_room: Open) -> None:
    room = open_room("/lesson/partition?step=2")
    keys, button = room.page.keyboard, room.page.locator(".lesson-next")
    place = button.bounding_box()
    room.page.locator(".lesson-title").click()  # The text now has the focus.
    for key, index in (("ArrowRight", 2), ("ArrowLeft", 1), ("PageDown", 2), ("PageUp", 1)):
        keys.press(key)
        expect_shown(room, STEPS[index])

    keys.press("Shift+ArrowRight")
    room.wait_for("model.step === 2 && model.partway")
    expect(room.page.locator(".lesson-event")).to_be_visible()
    expect(room.page.locator(".lesson-title")).not_to_have_text(STEPS[2].title)
    assert button.bounding_box() == place
    button.click()
    expect_shown(room, STEPS[2])


def test_the_button_marks_its_target_for_a_pointer_or_the_keyboard(open_room: Open) -> None:
    room = open_room("/lesson/leader-crash?step=1")
    button, marked = room.page.locator(".lesson-next"), room.page.locator(".node.targeted")
    button.hover()
    expect(marked).to_have_attribute("data-node", "node1")
    button.click()
    room.expect_step(2)
    expect(button).to_have_accessible_name("Next step: crash node1")
    room.wait_for("model.seq === model.lesson.steps[1].end && !model.marksMove")
    expect(marked).to_have_count(0)

    room.page.keyboard.press("Shift+Tab")
    room.page.keyboard.press("Tab")
    expect(marked).to_have_attribute("data-node", "node1")
    room.page.keyboard.press("Shift+Tab")
    expect(marked).to_have_count(0)


def test_healing_in_the_first_lesson_commits_the_write_on_simple_cards(open_room: Open) -> None:
    room = open_room("/lesson/what-is-consensus?step=6")
    stage, title = room.page.locator("#stage"), room.page.locator(".lesson-title")
    place, hidden, heading = stage.bounding_box(), room.model("screen.hidden"), title.inner_text()
    invitation = room.page.locator(".lesson-invitation")
    prompt = invitation.locator("p").inner_text()
    invitation.get_by_role("button").click()
    room.wait_for("model.trying")
    room.evaluate("raftviz.dispatch({type: 'rate', value: 1})")
    room.tools().get_by_role("button", name="Heal").click()
    room.wait_for("Object.values(model.view.nodes).every((node) => node.stateMachine.x === 2)")
    hidden.remove("verdicts")  # Only the step hides them.
    assert (stage.bounding_box(), room.model("screen.hidden")) == (place, hidden)
    expect(room.button("Back to lesson")).to_be_in_viewport(ratio=1)
    expect(room.page.locator(".lesson-body > .lesson-text")).to_have_text(prompt)
    expect(title).not_to_have_text(heading)

    room.page.keyboard.press("Control+z")
    room.wait_for("model.seq === model.session.lesson.steps[5].end")
    room.page.keyboard.press("ArrowRight")
    expect(title).to_have_text(heading)


@pytest.mark.parametrize("width", sweep(360, 720, 1000))
def test_embed_takes_the_same_keys_and_keeps_its_button_in_place(
    context: Callable[..., BrowserContext], server: Server, width: int
) -> None:
    steps = lessons.run(lessons.find("what-is-consensus")).steps
    page = context().new_page()
    title, button = page.locator("#words h2"), page.locator("#transport .primary")
    page.set_viewport_size({"width": width, "height": 520})
    page.goto(f"{server.url}/embed?lesson=what-is-consensus&step=3")
    expect(title).to_have_text(steps[2].title)
    place = button.bounding_box()
    page.keyboard.press("Shift+ArrowLeft")
    expect(title).not_to_have_text(steps[2].title)
    assert button.bounding_box() == place
    for key, index in (("ArrowRight", 2), ("ArrowRight", 3), ("PageDown", 4), ("PageUp", 3)):
        page.keyboard.press(key)
        expect(title).to_have_text(steps[index].title)
        assert button.bounding_box() == place

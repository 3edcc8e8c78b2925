"""A review of a lesson's missed questions, on a server or a static site."""

from playwright.sync_api import expect

from raftviz.course import lessons
from tests.browser.room import Room
from tests.browser.screen_fit import completion

_IS_OPEN = "model.connection === 'open' && model.lesson"


def review_lesson(room: Room, url: str) -> None:
    """Miss a question and skip the rest. Review them by keyboard, from the summary and the home page."""
    page = room.page
    steps = lessons.run(lessons.find("partition")).steps
    questions = {step.index + 1: asked for step in steps if (asked := step.ask or step.predict)}
    first, second, third, *_ = questions

    def visit(step: int) -> None:
        page.goto(f"{url}/lesson/partition?step={step}")
        room.wait_for(_IS_OPEN)

    def expect_question(step: int) -> None:
        room.expect_step(step)
        expect(page.locator(".question [role=group]")).to_be_visible()
        expect(page.locator(".question-text")).to_be_focused()

    def answer(step: int, *, is_right: bool) -> None:
        asked = questions[step]
        choice = next(each for each in asked.choices if (each == asked.answer) == is_right)
        page.get_by_role("button", name=choice, exact=True).press("Enter")
        expect(page.locator(".feedback")).to_be_visible()

    visit(second)
    answer(second, is_right=False)
    visit(len(steps))
    room.press("Summary")
    missed = completion(room).locator("[data-verdict=wrong]")
    missed.get_by_role("button").press("Enter")
    expect_question(second)
    answer(second, is_right=True)
    page.keyboard.press("ArrowRight")
    expect_question(third)
    page.wait_for_url(f"**step={third}")
    page.reload()
    room.wait_for(_IS_OPEN)
    expect_question(third)
    page.locator(".lesson-review-exit").press("Enter")
    expect(missed.locator(".completion-corrected")).to_be_visible()
    expect(missed.locator(".mark-correct")).to_be_visible()
    expect(completion(room).get_by_role("heading", level=2).first).to_be_focused()

    page.goto(f"{url}/")
    link = page.locator("#lesson-partition .course-review")
    score = link.inner_text()
    link.press("Enter")
    room.wait_for(_IS_OPEN)
    expect_question(first)
    page.keyboard.press("ArrowRight")
    expect_question(second)
    page.reload()
    room.wait_for(_IS_OPEN)
    expect_question(second)
    answer(second, is_right=True)
    for step in list(questions)[2:]:
        page.keyboard.press("ArrowRight")
        expect_question(step)
    for _ in range(2):  # One press too many stays at the summary.
        page.keyboard.press("ArrowRight")
        expect(completion(room)).to_be_visible()
    page.reload()
    expect(missed.locator(".completion-corrected")).to_be_visible()
    page.goto(f"{url}/")
    expect(link).to_have_text(score)

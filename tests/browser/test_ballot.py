"""A student's phone during a poll."""

from collections.abc import Callable

from playwright.sync_api import BrowserContext, expect

from tests.browser.ballot import SHOWS_OWN_CHOICE, SMALL_PHONE, open_ballot
from tests.browser.classroom import expect_class_bar
from tests.server.process import Server

Context = Callable[..., BrowserContext]


def test_choices_are_in_view_or_announced(context: Context, server: Server) -> None:
    with open_ballot(context(**SMALL_PHONE), server, lesson="course-quiz") as ballot:
        more = ballot.student.page.locator(".class-more")
        ballot.ask_step(8)
        assert ballot.hidden_choices() == []
        expect(more).to_be_hidden()

        ballot.ask(question={"text": "Which?", "choices": [f"{n} long" * 25 for n in range(6)]})
        assert "F" in ballot.hidden_choices()
        box = more.bounding_box()  # `click` would first scroll, which can hide the button.
        more.page.touchscreen.tap(box["x"] + box["width"] / 2, box["y"] + box["height"] / 2)
        expect(more).to_be_hidden()
        assert "F" not in ballot.hidden_choices()


def test_own_choice_is_in_view_after_the_reveal(context: Context, server: Server) -> None:
    with open_ballot(context(**SMALL_PHONE), server, lesson="election") as ballot:
        page = ballot.student.page
        ballot.teacher.press("go", step=2)
        page.locator(".class-choice[data-letter=C]").tap()
        expect(page.get_by_text("Answer C received")).to_be_visible()
        ballot.teacher.press("reveal")
        expect(page.locator(".class-reason:visible")).to_have_count(3)
        page.wait_for_function(SHOWS_OWN_CHOICE)


def test_student_looks_around_and_follows_the_teacher_again(
    context: Context, server: Server
) -> None:
    with open_ballot(context(**SMALL_PHONE), server, lesson="leader-crash") as ballot:
        teacher, student = ballot.teacher, ballot.student
        teacher.press("go", step=0)
        student.overflow("Look around on your own")
        expect_class_bar(student, "You are exploring on your own")
        student.press("Next step")
        teacher.press("go", step=2)
        student.wait_for("model.classroom.teacherPosition.step === 2")
        student.expect_step(2)
        student.press("Follow the teacher")
        student.expect_step(3)


def test_private_copy_stays_in_the_class(context: Context, server: Server) -> None:
    with open_ballot(context(**SMALL_PHONE), server, lesson="election") as ballot:
        teacher, student, page = ballot.teacher, ballot.student, ballot.student.page
        bar, back = page.locator(".class-bar"), page.get_by_role("link", name="Back to class")
        question = {"text": "Which?", "choices": ["this", "that"]}
        student.overflow("Try it yourself")
        page.wait_for_url("**/room/*class=*")
        copy = page.url

        teacher.wait_for(lambda: teacher.received("class")[-1].get("studentsAway") == 1)
        teacher.request_ok("goto", {"lesson": "partition"})
        expect(bar).to_have_attribute("data-standing", "own.moved")
        page.get_by_role("link", name="Class", exact=True).click()
        student.wait_for("model.classroom.following")
        student.press("More options")
        page.get_by_role("link", name="Reopen your copy").click()
        page.wait_for_url(copy)
        expect(bar).to_have_attribute("data-standing", "own.moved")

        teacher.request_ok("ask", {"question": question})
        expect(bar).to_have_attribute("data-standing", "own.poll")
        page.reload()
        expect(bar).to_have_attribute("data-standing", "own.poll")
        teacher.wait_for(lambda: teacher.received("class")[-1]["people"] == 1)

        back.click()
        expect(page.locator("button.class-choice")).to_have_count(2)
        student.press("More options")
        expect(page.get_by_text("Look around on your own")).to_be_visible()
        expect(page.get_by_text("Try it").locator("visible=true")).to_have_count(0)

        page.goto(copy)
        expect(bar).to_have_attribute("data-standing", "own.poll")
        teacher.request_ok("end", {})
        expect(bar).to_have_attribute("data-standing", "own.ended")
        expect(back).to_be_hidden()


def test_two_tabs_show_the_same_vote(context: Context, server: Server) -> None:
    with open_ballot(context(**SMALL_PHONE), server, lesson="election") as ballot:
        ballot.ask(question={"text": "Which?", "choices": ["this", "that"]})
        first = ballot.student.page
        first.get_by_role("button", name="A this").click()
        expect(first.get_by_text("Answer A received")).to_be_visible()
        second = first.context.new_page()
        second.goto(first.url)
        expect(second.get_by_text("Answer A received")).to_be_visible()
        second.get_by_role("button", name="B that").click()
        expect(first.get_by_text("Answer B received")).to_be_visible()

"""A lecture with a teacher and students, including phones and a server that is killed midway."""

import re
import resource
import signal
from collections.abc import Callable
from pathlib import Path

import pytest
from playwright.sync_api import BrowserContext, expect

from tests.browser.classroom import (
    PHONE,
    close_dialog,
    expect_class_bar,
    join,
    press_under_more,
    start_class,
    teach_dialog,
)
from tests.browser.room import Room
from tests.server.process import Server

Context = Callable[..., BrowserContext]


def teach(context: Context, server: Server, path: str) -> tuple[Room, str]:
    """Start a class without the projector view, and return the room and its join code."""
    teacher, code = start_class(context(), server, path)
    close_dialog(teacher)
    return teacher, code


@pytest.mark.proof
def test_lecture_from_join_code_to_summary(
    context: Context, start_server: Callable[..., Server], tmp_path: Path
) -> None:
    server = start_server(port=5330, RAFTVIZ_DATA=str(tmp_path))
    teacher, code = teach(context, server, "/lesson/leader-crash")
    ann = join(context().new_page(), server, code)
    teacher.press("Next step")
    ben = join(context(**PHONE).new_page(), server, code)
    cleo = join(context(color_scheme="dark", locale="zh-CN").new_page(), server, code)
    students = (ann, ben, cleo)
    for student in students:
        student.expect_step(2) if student is not cleo else student.wait_for("model.step === 1")
    expect(teacher.page.locator(".class-bar").get_by_text("3 connected")).to_be_visible()

    asking = int(teacher.model("lesson.steps.findIndex(step => step.ask || step.predict)"))
    for step in range(2, asking + 1):
        teacher.press("Next step")
        teacher.wait_for(f"model.step === {step}")
    for index, student in enumerate(students):
        student.page.locator(".class-choice").nth(index % 2).click()
    expect(teacher.page.get_by_text("3 of 3 answered")).to_be_visible()
    tally = teacher.page.locator(".class-count:visible")
    expect(tally).to_have_count(0)
    teacher.page.get_by_label("Show live results").check()
    expect(tally).to_have_text(["2", "1", "0"])

    server.stop(signal.SIGKILL)
    for student in students:
        student.wait_for("model.connection === 'reconnecting'")
    server = start_server(port=server.port, RAFTVIZ_DATA=str(tmp_path))
    for student in students:
        student.wait_for("model.connection === 'open'")
    teacher.wait_for("model.connection === 'open'")
    teacher.press("Reveal answer")
    for student in students:
        student.wait_for(
            "model.classroom.question?.counts?.toSorted().reverse().join().startsWith('2,1')"
        )

    teacher.page.reload()
    teacher.wait_until_open()
    teacher.wait_for(f"model.step === {asking} && model.classroom.taught")
    teacher.page.keyboard.press("f")
    teacher.page.wait_for_selector("[data-screen=projector]")
    stage = teacher.page.locator("#stage").bounding_box()
    assert stage and stage["height"] > 400
    teacher.page.keyboard.press("Escape")
    teacher.page.locator(".class-code").click()
    press_under_more(teacher, "Change permissions")
    teach_dialog(teacher).get_by_role("checkbox", name="cut links").check()
    close_dialog(teacher)
    expect_class_bar(ann, "It's your turn. You can cut links")
    ann.page.evaluate(
        "raftviz.dispatch({type: 'command', command: {cut: raftviz.model().nodes.slice(0, 2)}})"
    )
    for each in (teacher, *students):
        each.wait_for("model.branch === 'b1' && Object.values(model.view.links).some(l => l.cut)")
    teacher.page.reload()
    teacher.wait_until_open()
    teacher.press("Back to lesson")

    teacher.wait_for(f"model.lesson !== null && model.step === {asking}")
    teacher.page.keyboard.press("End")
    teacher.press("Summary")
    for student in students:
        student.wait_for("model.ended")


@pytest.mark.proof
def test_student_and_teacher_can_leave_and_rejoin_the_class(
    context: Context, server: Server
) -> None:
    teacher, code = teach(context, server, "/lesson/leader-crash")
    student = join(context(**PHONE).new_page(), server, code)
    expect_class_bar(student, "You are following the teacher")
    student.overflow("Look around on your own")
    student.press("Next step")
    expect_class_bar(student, "You are exploring on your own")
    teacher.press("Next step")
    teacher.press("Next step")
    teacher.wait_for("model.step === 2 && !model.playing")
    assert student.model("step") == 1
    student.press("Follow the teacher")
    student.expect_step(3)
    expect_class_bar(student, "You are following the teacher")

    student.overflow("Try it yourself")
    student.page.wait_for_url("**/room/*class=*")
    student.wait_until_open()
    assert student.model("seq") == teacher.model("seq")
    student.do_to_node(str(student.model("nodes[2]")), "Crash")
    student.wait_for("model.view.nodes[model.nodes[2]].crashed")
    student.page.get_by_role("link", name="Back to class").click()
    student.wait_until_open()
    student.expect_step(3)

    people = teacher.page.context
    teacher.page.close()
    expect_class_bar(student, "The teacher is away")
    again = people.new_page()
    again.goto(server.url)
    again.get_by_text("Your room is still open").get_by_role("link").click()
    back = Room(again)
    back.wait_until_open()
    expect_class_bar(student, "You are following the teacher")
    expect(again.locator(".class-code")).to_have_text(code)
    again.locator(".class-code").click()
    press_under_more(back, "Report")
    back.press("End class…")
    back.press("End class")
    expect(student.page.get_by_role("alertdialog")).to_contain_text("The class has ended")


def test_home_page_leads_the_teacher_back_to_the_class(context: Context, server: Server) -> None:
    teacher, code = start_class(context(), server, "/sandbox?nodes=3&play=no")
    teacher.page.goto(server.url)
    teacher.page.get_by_text("Your room is still open").get_by_role("link").click()
    expect(teacher.page.locator(".class-code:visible")).to_have_text(code)


@pytest.mark.proof
def test_vote_is_confirmed_only_after_a_killed_server_returns(
    context: Context, start_server: Callable[..., Server], tmp_path: Path
) -> None:
    settings = {"RAFTVIZ_DATA": str(tmp_path), "RAFTVIZ_TEACHER_KEY": "open sesame"}
    server = start_server(port=5460, **settings)
    teachers = context()
    form = teachers.new_page()
    form.goto(f"{server.url}/teacher")
    form.get_by_label("Teacher key").fill("open sesame")
    form.keyboard.press("Enter")
    expect(form.get_by_role("button", name="Sign out")).to_be_visible()
    teacher, code = teach(lambda: teachers, server, "/lesson/leader-crash")
    student = join(context(**PHONE).new_page(), server, code)
    step = teacher.model("lesson.steps.findIndex((step) => step.predict)")
    assert student.model(f"lesson.steps[{step}].predict.answer") is None
    teacher.page.goto(f"{server.url}/room/{teacher.model('room')}")
    teacher.wait_until_open()
    teacher.page.evaluate(f"raftviz.dispatch({{type: 'lessonStep', index: {step}}})")
    student.wait_for(f"model.classroom.question?.step === {step}")
    status = student.page.locator(".class-answered")

    server.stop(signal.SIGKILL)
    student.wait_for("model.connection !== 'open'")
    student.page.locator(".class-choice").first.click()
    expect(status).to_contain_text("has not been submitted")
    vote = student.page.locator(".class-choice[data-mine]")
    expect(vote).to_have_css("border-top-style", "dashed")
    start_server(port=server.port, **settings)
    student.wait_for(
        "Object.keys(model.classroom.votes).length > 0 && !model.classroom.pendingVote"
    )
    expect(vote).to_have_css("border-top-style", "solid")
    expect(teacher.page.locator(".class-answered")).to_contain_text("1 of 1")
    assert student.model(f"lesson.steps[{step}].predict.answer") is None

    teacher.page.locator(".class-question .primary:visible").first.click()
    student.wait_for(f"model.lesson.steps[{step}].predict.why && model.aside")
    expect(student.page.locator(".class-choice[data-mark=right]")).to_be_visible()
    teacher.page.locator(".class-code").click()
    press_under_more(teacher, "Report")
    expect(teacher.button("Download answers (CSV)").last).to_be_focused()
    with teacher.page.expect_download() as download:
        teacher.page.keyboard.press("Enter")
    assert ",1," in Path(download.value.path()).read_text("utf-8-sig")


def test_student_without_the_teacher_key_gets_feedback(
    context: Context, start_server: Callable[..., Server]
) -> None:
    server = start_server(RAFTVIZ_TEACHER_KEY="open sesame")
    room = Room(context().new_page())
    room.page.goto(f"{server.url}/lesson/leader-crash")
    room.wait_until_open()
    step = room.model("lesson.steps.findIndex((step) => step.predict)")
    room.page.goto(f"{server.url}/lesson/leader-crash?step={step + 1}&lang=zh")
    room.page.locator(".question .choice").first.click()
    expect(room.page.locator(".feedback")).to_have_text(re.compile("[一-鿿].{10}"))
    feedback = room.page.locator(".feedback").inner_text()
    room.page.locator(".outcome button").last.click()
    room.wait_for("model.aside")
    room.page.reload()
    expect(room.page.locator(".feedback")).to_have_text(feedback)


@pytest.mark.proof
def test_report_offers_answers_after_a_vote_and_saves_them_once(
    context: Context, start_server: Callable[..., Server], tmp_path: Path
) -> None:
    server = start_server(port=5470, RAFTVIZ_DATA=str(tmp_path))
    teacher, code = teach(context, server, "/sandbox?nodes=3&play=no")
    student = join(context().new_page(), server, code)
    teacher.page.evaluate(
        "raftviz.dispatch({type: 'askClass', question: {text: 'Which?', choices: ['a', 'b']}})"
    )
    teacher.wait_for("model.classroom.question !== null")
    teacher.page.locator(".class-code").click()
    press_under_more(teacher, "Report")
    dialog = teacher.page.get_by_role("dialog", name="Class report")
    expect(dialog).to_contain_text("No answers")
    student.page.locator(".class-choice").first.click()
    expect(dialog.get_by_role("button", name="Download answers (CSV)")).to_be_visible()

    downloads: list[str] = []
    teacher.page.on("download", lambda download: downloads.append(download.url))
    server.stop(signal.SIGKILL)
    teacher.wait_for("model.connection === 'reconnecting'")
    for _ in range(3):
        dialog.get_by_role("button", name="Download answers (CSV)").press("Enter")
    expect(dialog.get_by_role("status")).to_contain_text("Preparing the download")
    with teacher.page.expect_download():
        start_server(port=server.port, RAFTVIZ_DATA=str(tmp_path))
    expect(dialog.get_by_role("status")).to_contain_text("Download started")
    teacher.do("crash: 'node1'")  # A round trip, by which any other download has begun.
    assert len(downloads) == 1


def test_sign_in_marks_a_wrong_key_and_survives_a_double_click(
    context: Context, start_server: Callable[..., Server]
) -> None:
    server = start_server(RAFTVIZ_TEACHER_KEY="open sesame")
    page = context(**PHONE).new_page()
    rejected = page.request.post(f"{server.url}/teacher", form={"key": "wrong"})
    assert 'aria-invalid="true"' in rejected.text()
    for width in (320, 390, 1366):
        page.set_viewport_size({"width": width, "height": 844})
        page.goto(f"{server.url}/teacher")
        page.get_by_label("Teacher key").fill("open sesame")
        sign_in = page.get_by_role("button", name="Sign in")
        before = sign_in.bounding_box()
        sign_in.click()
        sign_out = page.get_by_role("button", name="Sign out")
        after = sign_out.bounding_box()
        assert before and after and after["y"] >= before["y"] + before["height"], width
        sign_out.click()
        expect(sign_in).to_be_visible()


def test_unsaved_warning_stays_until_the_room_is_saved_or_it_is_dismissed(
    open_room: Callable[..., Room], start_server: Callable[..., Server], tmp_path: Path
) -> None:
    server = start_server(RAFTVIZ_DATA=str(tmp_path))
    unlimited = resource.RLIM_INFINITY
    resource.prlimit(server.process.pid, resource.RLIMIT_FSIZE, (1, unlimited))
    room = open_room("/sandbox?nodes=3", url=server.url, **PHONE)
    warning = room.page.get_by_role("alert").filter(has_text="room has not been saved")
    expect(warning).to_be_visible()
    room.do("crash: 'node1'")
    room.page.evaluate("raftviz.dispatch({type: 'dismissError'})")  # As when a notice times out.
    room.settle()
    bar, header = warning.bounding_box(), room.page.get_by_role("banner").bounding_box()
    assert bar and header and bar["y"] >= header["y"] + header["height"]
    warning.get_by_role("button", name="Dismiss").click()
    expect(warning).to_be_hidden()

    room.page.reload()
    room.wait_until_open()
    expect(warning).to_be_visible()
    resource.prlimit(server.process.pid, resource.RLIMIT_FSIZE, (unlimited, unlimited))
    room.do("restart: 'node1'")
    expect(warning).to_be_hidden()

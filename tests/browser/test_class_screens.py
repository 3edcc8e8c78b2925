"""A class on its three screens: the projector, the teacher's remote and the students' phones."""

import re
import signal
from collections.abc import Callable
from pathlib import Path

import pytest
from playwright.sync_api import BrowserContext, Locator, expect

from tests.browser.axe import axe_violations
from tests.browser.ballot import SHOWS_OWN_CHOICE
from tests.browser.classroom import (
    PHONE,
    close_dialog,
    expect_class_bar,
    join,
    press_forward,
    press_under_more,
    project,
    start_class,
    teach_dialog,
)
from tests.browser.room import Room
from tests.server.process import Server

Context = Callable[..., BrowserContext]
LESSON = "/lesson/leader-crash"
FIRST_QUESTION = "lesson.steps.findIndex((step) => step.ask || step.predict)"
RIGHT_CHOICE = ".class-choice[data-mark=right]:visible"
CLIPBOARD = ["clipboard-read", "clipboard-write"]


def choices(room: Room) -> Locator:
    """Return the lettered choices on a screen."""
    return room.page.locator(".class-choice:visible")


def lettered(room: Room) -> list[str]:
    """Return each choice's letter and text, in display order."""
    expect(choices(room).first).to_be_visible()
    return (
        choices(room).locator(".class-letter, .class-choice-words > :first-child").all_inner_texts()
    )


def vote(student: Room, letter: str) -> None:
    """Choose an answer, and wait for its acknowledgment."""
    student.page.locator(f".class-choice[data-letter={letter}]").tap()
    expect(student.page.get_by_text(f"Answer {letter} received")).to_be_visible()


def status(projector: Room) -> Locator:
    """Return the projector's status line."""
    return projector.page.locator(".projector-status")


def solve(student: Room) -> None:
    """Solve the challenge "Make node3 the leader" in the student's frame."""
    frame = student.page.frame_locator(".class-challenge iframe")
    frame.get_by_role("button", name=re.compile("^node3 ")).tap()
    frame.get_by_role("dialog", name="Actions").get_by_role(
        "button", name=re.compile("^Time")
    ).tap()
    expect_class_bar(student, "Solution received. Your fewest moves: 1")


def test_class_runs_on_three_screens_and_survives_a_killed_server(
    context: Context, start_server: Callable[..., Server], tmp_path: Path
) -> None:
    settings = {"RAFTVIZ_DATA": str(tmp_path), "RAFTVIZ_TEACHER_KEY": "open sesame"}
    server = start_server(port=5520, **settings)
    laptop = context(
        viewport={"width": 1280, "height": 720},
        permissions=CLIPBOARD,
        reduced_motion="no-preference",  # Presses then interrupt animations.
    )
    laptop.request.post(f"{server.url}/teacher", form={"key": "open sesame"})
    projector, code = start_class(laptop, server, LESSON)
    projector.press("Show pairing code")
    projector.press("Copy pairing link")
    expect(teach_dialog(projector)).to_contain_text("Copied")
    remote = Room(context(**PHONE).new_page())
    remote.page.goto(projector.page.evaluate("navigator.clipboard.readText()"))
    expect(teach_dialog(projector)).to_contain_text("Your remote is paired")
    expect(projector.button("Copy pairing link")).to_have_count(0)
    project(projector)
    expect(projector.page.locator(".projector-join")).to_contain_text(code)
    ann = Room(context(**PHONE).new_page())
    ann.page.goto(server.url)
    ann.page.locator("#join-code").fill(code)
    ann.page.keyboard.press("Enter")
    bob = join(context(**PHONE).new_page(), server, code)
    students = (ann, bob)
    everyone = (projector, remote, ann, bob)
    expect(projector.page.locator(".projector-join")).to_contain_text("2 connected")

    def kill(running: Server) -> None:
        running.stop(signal.SIGKILL)
        for screen in everyone:
            screen.wait_for("model.connection === 'reconnecting'")

    def restart(killed: Server) -> Server:
        restarted = start_server(port=killed.port, **settings)
        for screen in everyone:
            screen.wait_for("model.connection === 'open'")
        return restarted

    # The poll: only the remote shows the tally.
    press_forward(remote, "Start")
    question = projector.model(FIRST_QUESTION)
    for step in range(1, question + 1):
        press_forward(remote, "Next step")
        projector.wait_for(f"model.step === {step}")
    order = lettered(projector)
    assert [lettered(screen) for screen in (remote, ann, bob)] == [order] * 3
    right = str(remote.page.locator("[data-mark=right]").get_attribute("data-letter"))
    wrong = "A" if right != "A" else "B"
    vote(ann, right)
    vote(bob, wrong)
    expect(status(projector)).to_have_text("2 of 2 answered")
    expect(remote.page.locator("[data-mark=right] .class-count:visible")).to_have_text("1")
    revealing = ".class-count:visible, [data-mark]:visible"
    expect(projector.page.locator(revealing)).to_have_count(0)
    expect(projector.page.locator(".projector-foot")).to_contain_text(code)

    # The second round.
    remote.press("Ask again")
    for screen in (projector, ann, bob):
        expect(screen.page.get_by_text("Discuss with a neighbor")).to_be_visible()
        expect(screen.page.locator(revealing)).to_have_count(0)
    vote(ann, right)
    kill(server)
    choice = bob.page.locator(f".class-choice[data-letter={right}]")
    choice.tap()
    expect(bob.page.locator(".class-answered")).to_contain_text("has not been submitted")
    expect(choice).to_have_css("border-top-style", "dashed")
    server = restart(server)
    expect(bob.page.get_by_text(f"Answer {right} received")).to_be_visible()
    expect(choice).to_have_css("border-top-style", "solid")
    expect(status(projector)).to_have_text("2 of 2 answered")
    assert bob.model(f"lesson.steps[{question}].ask.answer") is None
    press_forward(remote, "Reveal answer")
    for screen in (projector, ann, bob):
        counts = screen.page.locator(f"[data-mark=right][data-letter={right}] .class-count")
        expect(counts).to_have_text(["50%", "100%"])
        assert lettered(screen) == order
    bob.wait_for(f"model.lesson.steps[{question}].ask.why")
    assert axe_violations(projector.page) == []
    assert axe_violations(bob.page) == []

    # The challenge.
    press_forward(remote, "Next step")
    remote.press("Challenge")
    remote.page.get_by_role("button", name="Make node3 the leader").click()
    expect(status(projector)).to_contain_text("0 of 2 solved")
    solve(ann)
    expect(status(projector)).to_contain_text("1 of 2 solved")
    kill(server)
    restart(server)
    solve(bob)
    expect(status(projector)).to_contain_text("2 of 2 solved")
    remote.button("Replay on projector").first.click()
    expect(status(projector)).to_contain_text("A student's solution")
    replay = projector.page.frame_locator(".class-challenge iframe:not([data-loading])")
    expect(replay.locator("g.node[data-node=node3]")).to_have_attribute("data-role", "leader")
    press_forward(remote, "End challenge")
    for student in students:
        expect_class_bar(student, "You are following the teacher")

    # The report.
    remote.press("More options")
    remote.press("Report")
    report = remote.page.get_by_role("dialog", name="Class report")
    expect(report).to_contain_text("Round 1: 2 answers, 50% correct")
    expect(report).to_contain_text("Round 2: 2 answers, 100% correct")
    expect(report).to_contain_text("Solved by 2 students")
    expect(report).to_contain_text(f"Answer {wrong}: ")
    expect(remote.button("Download answers (CSV)")).to_be_focused()
    with remote.page.expect_download() as download:
        remote.page.keyboard.press("Enter")
    assert "Make node3 the leader" in Path(download.value.path()).read_text("utf-8-sig")
    remote.press("End class…")
    remote.press("End class")
    full_screen = projector.page.frame_locator(".next-page iframe")
    expect(full_screen.get_by_role("heading", name="The class has ended")).to_be_visible()
    for screen in students:
        expect(screen.page.get_by_role("alertdialog")).to_contain_text("The class has ended")


def test_keyboard_runs_the_class_from_the_projector(context: Context, server: Server) -> None:
    projector, code = start_class(context(), server, LESSON)
    press = projector.page.keyboard.press
    project(projector)
    student = join(context(**PHONE).new_page(), server, code)
    expect_class_bar(student, "The class will start soon")
    expect(projector.page.locator(".projector-join")).to_contain_text("1 connected")
    press("PageDown")
    expect_class_bar(student, "You are following the teacher")
    projector.expect_step(1)
    aids = ".glossary-term, [data-link], .skip, .sheet-handle, .projector-controls *, .time *"
    tools = f":is(a, button):visible:not({aids})"
    expect(projector.page.locator(tools)).to_have_count(0)
    assert student.page.locator(tools).evaluate_all("all => all.map(e => e.id)") == ["more-button"]

    question = projector.model(FIRST_QUESTION)
    for _ in range(question):
        press("PageDown")
    expect(choices(student).first).to_be_visible()
    student.page.keyboard.press("c")  # Outside a poll, this shortcut would leave the class.
    expect(status(projector)).to_have_text("1 of 1 answered")
    press("a")
    expect(status(projector)).to_have_text("0 of 1 answered")
    press("PageDown")
    expect(projector.page.locator("[data-mark=right]:visible")).to_contain_text("Correct")
    press("PageDown")
    student.expect_step(question + 2)

    press("m")
    teach_dialog(projector).get_by_role("checkbox", name="crash nodes").check()
    press("Escape")
    expect_class_bar(student, "It's your turn")
    student.do_to_node("node2", "Crash")
    expect(status(projector)).to_contain_text("A student crashed node2.")
    expect_class_bar(student, "It's your turn")

    projector.page.reload()
    expect(status(projector)).to_contain_text("A student crashed node2.")
    strip = projector.page.locator(".projector-controls")
    expect(strip).to_have_css("opacity", "0")
    projector.page.mouse.move(200, 200)
    strip.get_by_role("button", name="Exit").click()
    projector.press("Present")
    expect(projector.button("Present")).to_be_hidden()
    press("Escape")
    expect(projector.button("Present")).to_be_visible()
    projector.press("Back to lesson")
    student.expect_step(question + 2)


@pytest.mark.proof
def test_teacher_lets_the_class_act_after_a_reveal(context: Context, server: Server) -> None:
    projector, code = start_class(context(), server, "/lesson/election")
    with projector.page.expect_popup() as popup:
        press_under_more(projector, "Open in a second window")
    remote = Room(popup.value)
    expect(remote.page.get_by_role("main", name="Teacher's remote")).to_be_visible()
    project(projector)
    student = join(context(**PHONE).new_page(), server, code)
    press_forward(remote, "Start")
    question = projector.model(FIRST_QUESTION)
    for step in range(1, question + 1):
        press_forward(remote, "Next step")
        projector.wait_for(f"model.step === {step}")
    vote(student, "A")
    press_forward(remote, "Reveal answer")
    expect(student.page.locator("[data-mark=right]:visible")).to_be_visible()

    remote.press("More options")
    remote.page.get_by_role("checkbox", name="crash nodes").check()
    remote.page.keyboard.press("Escape")
    expect(status(projector)).to_contain_text("It's your turn")
    expect(student.page.get_by_text("It's your turn")).to_be_visible()
    student.do_to_node("node2", "Crash")
    body = remote.page.locator(".remote-body")
    expect(body).to_contain_text("A student crashed node2.")
    expect(body).to_contain_text(f"experimenting from step {question + 1}")

    # The list of challenges opens under the pointer, where a double-click's second half lands.
    remote.press("Challenge")
    challenge = remote.page.get_by_role("button", name="Make node3 the leader")
    challenge.dispatch_event("click", {"detail": 2})
    expect(challenge).to_be_visible()


def test_teacher_experiments_on_the_projector(context: Context, server: Server) -> None:
    projector, _ = start_class(context(), server, "/lesson/partition?step=3")
    project(projector)
    page = projector.page
    expect(page.locator(".projector-join")).to_be_visible()
    page.keyboard.press("PageDown")
    for opens_more in (False, True):
        projector.node("node3").click()
        expect(projector.menu()).to_be_visible()
        if opens_more:
            projector.menu().get_by_role("button", name="All actions").click()
        page.keyboard.press("Escape")
        expect(projector.menu()).to_be_hidden()
        expect(projector.node("node3")).not_to_be_focused()  # It would keep its ring.

    projector.do_to_node("node1", "Crash")
    projector.wait_for("model.live && ['node2', 'node3'].includes(model.situation?.leader)")
    expect(page.locator(".log-pointer:visible")).to_have_count(0)

    page.keyboard.press("Space")
    projector.wait_until_idle()
    expect(page.locator("#stage .menu")).to_be_hidden()

    projector.do("option: {timers: 'manual'}")
    page.keyboard.press("h")  # Random faults need running timers, and a notice says so.
    expect(page.locator(".banner:visible")).to_be_visible()
    notice = page.locator(".banner:visible").bounding_box()
    stage = page.locator("#stage").bounding_box()
    assert notice
    assert stage
    assert notice["y"] >= stage["y"] + stage["height"]

    projector.press("Back to lesson")
    projector.expect_step(3)
    expect(projector.node("node1", "leader")).to_be_visible()


def test_projector_survives_a_write_during_a_question_and_a_change_of_lesson(
    context: Context, server: Server
) -> None:
    projector, code = start_class(context(), server, "/lesson/partition?step=6")
    project(projector)
    page = projector.page
    student = join(context(**PHONE).new_page(), server, code)
    page.keyboard.press("PageDown")  # Leave the join screen.
    note = page.locator(".projector-note")
    expect(note).to_contain_text("your device")
    projector.do_to_node("node1", "Write here")
    expect(note).to_contain_text("Page Down")
    page.keyboard.press("PageDown")
    expect(note).to_contain_text("your device")

    page.keyboard.press("u")
    page.get_by_role("dialog").get_by_role("button", name="Leader election").click()
    student.wait_for("model.session.lesson?.id === 'election'")

    # In full screen, the next lesson is in a frame.
    frame = page.frame_locator(".next-page iframe")
    expect(frame.locator(".projector-controls")).to_contain_text("Move class")
    page.keyboard.press("u")
    frame.get_by_role("dialog").get_by_role("button", name="A network partition").first.click()
    student.wait_for("model.session.lesson?.id === 'partition'")


@pytest.mark.proof
def test_remote_shows_and_reveals_an_answer_without_students(
    context: Context, server: Server
) -> None:
    projector, _ = start_class(context(), server, "/lesson/partition?step=6")
    remote = Room(projector.page.context.new_page())
    remote.page.goto(f"{server.url}/room/{projector.model('room')}?screen=remote")
    project(projector)
    press_forward(remote, "Start")
    predict = projector.model("lesson.steps[5].predict")
    expect(remote.page.get_by_role("heading", name=predict["question"])).to_be_visible()
    expect(remote.page.locator(".remote [data-mark=right]")).to_be_visible()
    right = projector.page.locator(".projector-poll [data-mark=right]")
    expect(right).to_have_count(0)
    press_forward(remote, "Reveal answer")
    expect(right).to_be_visible()
    expect(projector.page.locator(".projector-note")).to_have_text(predict["why"])


def test_pairing_code_is_never_on_a_projected_screen(context: Context, server: Server) -> None:
    teacher, code = start_class(context(), server, LESSON)
    pairing = teacher.page.locator(".teach-pairing > *")
    assert axe_violations(teacher.page) == []
    teacher.press("Show pairing code")
    expect(pairing.first).to_be_visible()
    with teacher.page.expect_popup() as popup:
        press_under_more(teacher, "Open in a second window")
    expect(popup.value.get_by_role("main", name="Teacher's remote")).to_be_visible()
    project(teacher)
    expect(pairing).to_have_count(0)
    popup.value.get_by_role("button", name="Start").click()
    expect(teacher.page.locator(".projector-join")).to_be_hidden()

    def expect_no_pairing() -> None:
        expect(teach_dialog(teacher)).to_contain_text("never shown on a projected screen")
        expect(teacher.button("Show pairing code")).to_be_hidden()
        close_dialog(teacher)

    teacher.page.keyboard.press("m")
    expect_no_pairing()
    teacher.page.keyboard.press("Escape")
    teacher.overflow("Large text")
    teacher.press(code)
    expect_no_pairing()


@pytest.mark.proof
def test_phone_shows_its_own_choice_and_a_skipped_poll_is_answered_on_every_screen(
    context: Context, server: Server
) -> None:
    laptop = context(viewport={"width": 1366, "height": 650})
    projector, code = start_class(laptop, server, "/lesson/election")
    project(projector)
    phone = context(**{**PHONE, "viewport": {"width": 390, "height": 664}})
    student, remote = join(phone.new_page(), server, code), Room(laptop.new_page())
    remote.page.goto(f"{server.url}/room/{projector.model('room')}?screen=remote")
    press_forward(remote, "Start")
    remote.page.evaluate("raftviz.dispatch({type: 'lessonStep', index: 2})")
    vote(student, "C")
    press_forward(remote, "Reveal answer")
    expect(student.page.locator(".class-reason:visible")).to_have_count(3)
    student.page.wait_for_function(SHOWS_OWN_CHOICE)

    press_forward(remote, "Next step")
    student.wait_for("model.classroom.question?.step === 3")
    vote(student, "A")
    expect(status(projector)).to_have_text("1 of 1 answered")
    remote.page.evaluate("raftviz.dispatch({type: 'next'})")
    student.wait_for("model.step === 4")
    remote.page.evaluate("raftviz.dispatch({type: 'back'})")
    for screen in (projector, student):
        screen.wait_for("model.step === 3")
        expect(screen.page.locator(RIGHT_CHOICE)).to_be_visible()


@pytest.mark.proof
@pytest.mark.parametrize("revealer", ["remote", "projector"])
def test_student_who_did_not_vote_sees_only_revealed_answers_on_return(
    context: Context, server: Server, revealer: str
) -> None:
    laptop = context(viewport={"width": 1366, "height": 650})
    projector, code = start_class(laptop, server, "/lesson/election")
    project(projector)
    student, remote = join(context(**PHONE).new_page(), server, code), Room(laptop.new_page())
    remote.page.goto(f"{server.url}/room/{projector.model('room')}?screen=remote")
    press_forward(remote, "Start")
    remote.page.evaluate("raftviz.dispatch({type: 'lessonStep', index: 2})")
    expect(status(projector)).to_have_text("0 of 1 answered")
    if revealer == "remote":
        press_forward(remote, "Reveal answer")
    else:
        projector.page.keyboard.press("PageDown")
    for screen in (projector, remote):
        screen.wait_for("2 in model.answers")
    press_forward(remote, "Next step")
    student.wait_for("model.classroom.question?.step === 3")
    remote.press("Back")

    answer = student.page.locator(RIGHT_CHOICE)
    expect(answer).to_be_visible()
    expect(projector.page.locator(RIGHT_CHOICE)).to_be_visible()
    student.page.reload()
    expect(answer).to_be_visible()
    expect(student.page.locator(".lesson .feedback")).to_have_count(0)
    assert student.model("answers") == {}

    # Going back set the next question aside without revealing it.
    press_forward(remote, "Next step")
    student.wait_for("model.step === 3 && model.classroom.question?.open")
    expect(answer).to_have_count(0)


def test_sandbox_class_survives_reopening_its_screens(context: Context, server: Server) -> None:
    teacher, code = start_class(context(), server, "/sandbox?play=yes")
    close_dialog(teacher)
    url = f"{server.url}/room/{teacher.model('room')}"
    student = join(context(**PHONE).new_page(), server, code).page
    paused = student.locator(".class-paused")
    expect(student.locator("[data-screen=student] .caption-last")).to_be_visible()
    expect(paused).to_be_hidden()
    teacher.page.evaluate("void raftviz.dispatch({type: 'pause'})")
    expect(paused).to_be_visible()
    words, arrow = (student.locator(x).bounding_box() for x in (".caption-text", "#caption-more"))
    assert words is not None
    assert arrow is not None
    assert words["x"] + words["width"] <= arrow["x"]

    teacher.page.evaluate("void raftviz.dispatch({type: 'askPractice', kind: 'vote'})")
    teacher.wait_for("model.classroom.poll")
    teacher.page.goto(f"{url}?screen=projector")
    expect(teacher.page.locator("[data-screen=projector][data-activity=vote]")).to_be_attached()

    teacher.page.route("**/*-class.css*", lambda _: None)  # The styles never arrive.
    teacher.page.goto(f"{url}?screen=remote", wait_until="commit")
    expect(teacher.page.locator("html[data-screen=remote]")).to_be_attached()
    expect(teacher.page.locator("#desk")).to_be_hidden()
    teacher.page.unroute_all()

"""A lecturer customizes a plan with their own lessons, and teaches or presents it."""

import signal
from collections.abc import Callable
from pathlib import Path
from urllib.parse import quote

import pytest
from playwright.sync_api import BrowserContext, Page, expect

from raftviz.course import lessons
from tests.browser.axe import axe_violations
from tests.browser.classroom import PHONE, close_dialog, dispatch, join, press_forward, teach_dialog
from tests.browser.editor_bar import lesson_menu_item, menu_item, store_lessons
from tests.browser.room import Room
from tests.server.process import Server
from tests.server.sockets.classes import ELECT, LEADER, SECRET, SPOILER, source

Contexts = Callable[..., BrowserContext]
BUILT_IN = "When the leader crashes"


def lesson_text(title: str, node: str = "node1") -> str:
    return f"id: {title.lower()}\ntitle: {title}\nsummary: A lesson.\nsteps: [{{elect: {node}}}]"


def write_lesson(page: Page, server: Server, title: str, node: str) -> None:
    page.goto(f"{server.url}/edit#yaml={quote(lesson_text(title, node))}")
    expect(page.get_by_label("Lesson title")).to_have_value(title)


def add(page: Page, title: str) -> None:
    page.get_by_label("Add a lesson").select_option(label=title)
    page.get_by_role("button", name="Add", exact=True).click()


def customize(page: Page, server: Server) -> None:
    """Put together a lecture of Monday, a built-in lesson and Friday."""
    store_lessons(page, server, [lesson_text(title) for title in ("Friday", "Monday")])
    page.goto(f"{server.url}/teach")
    for box in page.get_by_role("table").get_by_role("checkbox").all():
        box.set_checked(box.get_attribute("value") == "leader-crash")
    page.get_by_role("button", name="Customize").click()
    page.get_by_label("Lecture title").fill("Week 3")
    for title in ("Monday", "Friday"):
        add(page, title)
    page.get_by_role("button", name="Move up Monday").click()


def finish_lesson(room: Room) -> None:
    dispatch(room, type="lessonStep", index=room.model("lesson.steps.length") - 1)
    room.wait_for("!model.playing")
    dispatch(room, type="next")
    room.wait_for("model.ended")


def expect_title(room: Room, title: str) -> None:
    expect(room.page).to_have_title(f"{title} · raftviz")
    room.wait_until_open()


@pytest.mark.proof
def test_remote_moves_a_class_through_the_lecture_after_a_restart(
    context: Contexts, start_server: Callable[..., Server], tmp_path: Path
) -> None:
    server = start_server(port=5560, RAFTVIZ_DATA=str(tmp_path))
    laptop = context()
    projector, remote = Room(laptop.new_page()), Room(laptop.new_page())
    page = projector.page
    customize(page, server)
    assert axe_violations(page) == []
    page.get_by_role("button", name="Start a class").click()
    expect(page.get_by_role("dialog")).to_be_visible()
    page.goto(f"{server.url}/teach")
    page.get_by_role("region", name="Your classes").get_by_role("link", name="Open").click()
    expect_title(projector, "Monday")
    page.evaluate("localStorage.removeItem('raftviz:lessons')")  # Only the server has them now.
    remote.page.set_viewport_size(PHONE["viewport"])
    remote.page.goto(f"{server.url}/room/{projector.model('room')}?screen=remote")
    remote.wait_until_open()
    finish_lesson(remote)
    press_forward(remote, "Next lesson")
    expect_title(projector, BUILT_IN)
    expect(remote.page.locator("body")).to_have_attribute("data-lesson", "leader-crash")

    server.stop(signal.SIGKILL)
    start_server(port=server.port, RAFTVIZ_DATA=str(tmp_path))
    for screen in (projector, remote):
        screen.page.reload()
        screen.wait_until_open()
    finish_lesson(remote)
    press_forward(remote, "Next lesson")
    expect_title(projector, "Friday")


def test_present_follows_the_lecture_after_a_new_title_and_a_reload(
    context: Contexts, server: Server
) -> None:
    room = Room(context().new_page())
    page = room.page
    customize(page, server)
    page.locator("#own-lecture").get_by_role("link", name="Edit Friday").click()
    page.get_by_label("Lesson title").fill("Saturday")
    expect(page.get_by_role("button", name="Undo")).to_be_enabled()
    page.go_back()
    expect(page.locator("#own-lecture li").last).to_contain_text("Saturday")
    page.get_by_role("button", name="Present", exact=True).click()
    for title, following in (("Monday", BUILT_IN), (BUILT_IN, "Saturday")):
        expect_title(room, title)
        page.reload()
        room.wait_until_open()
        finish_lesson(room)
        expect(page.locator(".completion-upcoming")).to_contain_text(following)
        page.keyboard.press("PageDown")
    expect_title(room, "Saturday")
    dispatch(room, type="lessonStep", index=room.model("lesson.steps.length") - 1)
    page.keyboard.press("PageDown")
    expect(page.locator(".completion-end")).to_be_visible()

    # A class that starts from the presentation gets the rest of its lessons.
    page.go_back()
    page.go_back()
    expect_title(room, "Monday")
    dispatch(room, type="teach")
    close_dialog(room)
    room.wait_for("model.classroom.drafts?.length === 2")
    assert "/draft" in page.url


def test_downloaded_lecture_reopens_in_another_browser(context: Contexts, server: Server) -> None:
    page = context().new_page()
    customize(page, server)
    assert axe_violations(page, "#plans") == []
    files = {}
    for copy in ("For students", "For me"):
        with page.expect_download() as download:
            menu_item(page, "Download", copy).click()
        files[copy] = download.value.path()

    other = context(cold=True).new_page()
    other.goto(f"{server.url}/teach")

    def reopen(copy: str) -> None:
        with other.expect_file_chooser() as chooser:
            other.get_by_role("button", name="Open a lecture").click()
        chooser.value.set_files(files[copy])

    reopen("For students")
    expect(other.locator("#reopen-problem")).to_contain_text("students’ copy")
    reopen("For me")
    expect(other.get_by_label("Lecture title")).to_have_value("Week 3")
    titles = other.locator("#own-lecture strong")
    expect(titles).to_contain_text(["Monday", BUILT_IN, "Friday"])
    minutes = (lessons.find("leader-crash").minutes or 0) + 2  # Each own lesson has one step.
    expect(other.locator("#lecture-length")).to_contain_text(f"{minutes} minutes")
    other.emulate_media(media="print")
    expect(titles.last).to_be_visible()
    expect(other.get_by_role("button")).to_have_count(0)


def test_lesson_that_cannot_be_taught_is_reported_first(context: Contexts, start_server) -> None:
    server = start_server(port=0)  # The page would list the shared server's other classes.
    page = context().new_page()
    write_lesson(page, server, "Broken", node="node9")
    page.goto(f"{server.url}/teach")
    page.get_by_role("button", name="Customize").click()
    add(page, "Broken")
    problem = page.locator("#start-problem")
    for button in ("Start a class", "Present"):
        page.get_by_role("button", name=button, exact=True).click()
        expect(problem).to_contain_text("“Broken” has an error")

    lesson_menu_item(page, "Broken", "Delete").click()
    expect(page.locator("#own-lecture li").last).to_contain_text("Broken (deleted)")
    page.get_by_role("button", name="Start a class").click()
    expect(problem).to_contain_text("Lesson 8 of this lecture was deleted")
    expect(page.get_by_role("region", name="Your classes")).to_be_hidden()
    page.get_by_role("button", name="Delete this lecture").click()
    expect(page.get_by_role("radio", name="Raft in one lecture")).to_be_checked()
    for undo in ("#lecture-undo", "#mine button:text('Undo')"):
        page.locator(undo).click()
    expect(page.locator("#own-lecture li").last.locator("strong")).to_have_text("Broken")
    expect(problem).to_be_empty()


def test_student_gets_the_step_after_a_question_only_when_it_is_revealed(context, server) -> None:
    teacher = Room(context().new_page())
    teacher.page.goto(f"{server.url}/edit#yaml={quote(source(ELECT, LEADER, SPOILER))}")
    expect(teacher.page.get_by_label("Lesson title")).to_have_value("Mine")
    teacher.page.goto(f"{server.url}/draft")
    teacher.wait_until_open()
    teacher.press("Teach")
    code = teach_dialog(teacher).locator(".teach-code").inner_text()
    close_dialog(teacher)
    student = join(context(**PHONE).new_page(), server, code)
    dispatch(teacher, type="lessonStep", index=1)
    student.wait_for("model.classroom.question?.open")
    assert SECRET not in str(student.model("session.lesson.steps"))

    dispatch(teacher, type="lessonStep", index=2)
    student.wait_for(f"model.view.nodes.node1.stateMachine.x === '{SECRET}'")
    expect(student.page.get_by_text(SPOILER["title"], exact=True)).to_be_visible()

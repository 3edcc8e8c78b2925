"""A class that spans two lessons, from the remote's Start to the deletion of its report."""

import signal
from collections.abc import Callable
from pathlib import Path

import pytest
from playwright.sync_api import BrowserContext, expect

from tests.browser.axe import axe_violations
from tests.browser.classroom import (
    PHONE,
    close_dialog,
    dispatch,
    forward_button,
    press_forward,
    start_class,
)
from tests.browser.editor_bar import LATEST_DRAFT
from tests.browser.room import Room
from tests.server.process import Server


def expect_lesson(room: Room, lesson: str) -> None:
    """Wait until a page, which may have to be replaced first, shows a lesson's first step."""
    expect(room.page.locator("body")).to_have_attribute("data-lesson", lesson)
    room.wait_until_open()
    room.wait_for(f"model.lesson?.id === '{lesson}' && model.step === 0")


@pytest.mark.parametrize("restarts", [False, pytest.param(True, marks=pytest.mark.proof)])
def test_lecture_keeps_its_class_and_its_report(
    context: Callable[..., BrowserContext],
    server: Server,
    start_server: Callable[..., Server],
    tmp_path: Path,
    restarts: bool,
) -> None:
    if restarts:
        server = start_server(port=5540, RAFTVIZ_DATA=str(tmp_path))
    laptop = context(viewport={"width": 1280, "height": 720})
    projector, remote = Room(laptop.new_page()), Room(laptop.new_page())
    student = Room(context(**PHONE).new_page())
    projector.page.goto(f"{server.url}/lesson/leader-crash?lessons=leader-crash,one-value")
    projector.wait_until_open()
    projector.press("Teach")
    close_dialog(projector)
    dispatch(projector, type="project", on=True, greet=True)
    code, url = projector.model("classroom.code"), f"{server.url}/room/{projector.model('room')}"
    student.page.goto(f"{server.url}/join?code={code}")
    remote.page.set_viewport_size(PHONE["viewport"])
    remote.page.goto(f"{url}?screen=remote")
    places = []

    def forward(label: str) -> None:
        expect(forward_button(remote)).to_contain_text(label)
        places.append(forward_button(remote).bounding_box())
        press_forward(remote, label)

    def poll() -> None:
        remote.press("Ask")
        remote.press("Yes / No")
        student.page.locator("button.class-choice").first.tap()
        expect(remote.page.get_by_text("1 of 1 answered")).to_be_visible()
        expect(projector.page.locator(".projector-code")).to_be_visible()
        forward("Show results")
        forward("Continue")

    forward("Start")
    poll()
    dispatch(remote, type="lessonStep", index=remote.model("lesson.steps.length") - 1)
    dispatch(remote, type="next")
    projector.wait_for("model.ended")
    forward("Next lesson")
    for screen in (projector, remote, student):
        expect_lesson(screen, "one-value")
    expect(projector.page.locator(".projector-code")).to_contain_text(code[-4:])

    if restarts:
        server.stop(signal.SIGKILL)
        start_server(port=server.port, RAFTVIZ_DATA=str(tmp_path))
        for screen in (projector, remote, student):
            screen.page.reload()
            expect_lesson(screen, "one-value")
    forward("Next step")
    student.expect_step(2)
    poll()
    assert places == places[:1] * len(places), "the forward button never moves"
    assert axe_violations(remote.page) == []

    remote.press("More options")
    remote.press("End class…")
    remote.press("End class")
    expect(student.page.get_by_role("alertdialog")).to_contain_text("The class has ended")
    expect(projector.page.get_by_role("heading", name="The class has ended")).to_be_visible()
    expect(projector.page.locator(".projector-code")).to_be_hidden()
    assert axe_violations(projector.page) == []

    projector.page.goto(f"{url}?screen=report")
    report = projector.page.get_by_role("dialog", name="Class report")
    expect(report.locator(".class-choices")).to_have_count(2)
    expect(report).to_contain_text("When the leader crashes")
    projector.press("Delete report…")
    projector.press("Delete report")
    projector.page.wait_for_url(f"{server.url}/teach")
    assert projector.page.request.get(url).status == 404


def test_class_follows_the_picker_and_links_and_stays_in_full_screen(
    context: Callable[..., BrowserContext], server: Server
) -> None:
    teacher, student = Room(context().new_page()), Room(context(**PHONE).new_page())
    page = teacher.page
    page.goto(f"{server.url}/lesson/election?lessons=election,partition")
    teacher.wait_until_open()
    teacher.press("Teach")
    close_dialog(teacher)
    student.page.goto(f"{server.url}/join?code={teacher.model('classroom.code')}")
    with page.context.expect_page() as opened:
        page.locator("a.brand").click()
    opened.value.close()
    page.locator("#lesson-button").click()
    page.get_by_role("link", name="Next lesson").click()
    for screen in (teacher, student):
        expect_lesson(screen, "partition")

    page.evaluate("document.documentElement.requestFullscreen()")
    page.locator("#lesson-button").click()
    teacher.press("Move the class")
    page.get_by_role("button", name="When the leader crashes").click()
    expect_lesson(student, "leader-crash")
    expect(page.frame_locator(".next-page iframe").locator("g.node").first).to_be_visible()
    page.wait_for_function("() => frames[0].raftviz?.model().connection === 'open'")
    page.keyboard.press("PageDown")
    student.expect_step(2)
    assert page.evaluate("Boolean(document.fullscreenElement)")
    page.evaluate("void document.exitFullscreen()")
    expect(page.locator("body")).to_have_attribute("data-lesson", "leader-crash")


def test_editor_opens_its_lesson_in_the_running_class(
    context: Callable[..., BrowserContext], server: Server
) -> None:
    laptop, student = context(), Room(context(**PHONE).new_page())
    teacher, code = start_class(laptop, server, "/lesson/election")
    close_dialog(teacher)
    student.page.goto(f"{server.url}/join?code={code}")
    editor = Room(laptop.new_page())
    editor.page.goto(f"{server.url}/edit")
    expect(editor.button("Start a class")).to_be_enabled()

    def write(title: str) -> None:
        text = f"id: mine\ntitle: {title}\nsummary: Short.\nlevel: beginner\nsteps:\n- title: One\n"
        file = {"name": "mine.yaml", "mimeType": "text/yaml", "buffer": text.encode()}
        editor.page.locator("#file").set_input_files(file)
        teacher.page.wait_for_function(f"text => {LATEST_DRAFT} === text", arg=text)

    write("Mien")
    editor.press("Start a class")
    editor.page.get_by_role("button", name=f"{code[:3]} {code[3:]}").click()
    for screen in (teacher, student):
        expect(screen.page.get_by_role("heading", name="Mien", level=1)).to_be_attached()
        screen.wait_until_open()

    editor.page.keyboard.press("Escape")
    write("Mine")
    dispatch(teacher, type="chooseLesson")
    teacher.page.get_by_role("button", name="Mine").and_(
        teacher.page.locator("[aria-current]")
    ).click()
    for screen in (teacher, student):
        expect(screen.page.get_by_role("heading", name="Mine", level=1)).to_be_attached()
        screen.wait_until_open()

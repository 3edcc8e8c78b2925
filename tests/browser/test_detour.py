"""A class leaves a poll for a sandbox, a changed rule and its failure, and comes back to it."""

import json
import signal
from collections.abc import Callable
from pathlib import Path

import pytest
from playwright.sync_api import BrowserContext, expect

from raftviz import Simulation
from raftviz.simulation import session
from tests.browser.classroom import PHONE, close_dialog, dispatch, join, start_class
from tests.browser.room import Room
from tests.server.process import Server


@pytest.mark.proof
def test_class_returns_to_its_poll_after_detours_and_a_restart(
    context: Callable[..., BrowserContext], start_server: Callable[..., Server], tmp_path: Path
) -> None:
    server = start_server(port=5547, RAFTVIZ_DATA=str(tmp_path))
    laptop = context(viewport={"width": 1366, "height": 650}, reduced_motion="reduce")
    teacher, code = start_class(laptop, server, "/lesson/why-majority")
    close_dialog(teacher)
    remote, student = Room(laptop.new_page()), Room(context(**PHONE).new_page())
    step = teacher.model("lesson.steps.findIndex((each) => each.ask || each.predict)")
    dispatch(teacher, type="lessonStep", index=step)
    student.page.goto(f"{server.url}/join?code={code}")
    student.page.locator("button.class-choice").first.tap()
    remote.page.set_viewport_size(PHONE["viewport"])
    remote.page.goto(f"{server.url}/room/{teacher.model('room')}?screen=remote")

    def expect_everywhere(attribute: str, value: str) -> None:
        for screen in (teacher, remote, student):
            expect(screen.page.locator("body")).to_have_attribute(attribute, value)
            screen.wait_until_open()

    def expect_poll() -> None:
        expect_everywhere("data-lesson", "why-majority")
        expect(remote.page.get_by_text("1 of 1 answered")).to_be_visible()
        for screen in (teacher, student):
            screen.wait_for(f"model.step === {step} && model.classroom.question?.open")

    expect_poll()
    teacher.open_overflow().get_by_role("button", name="Change a rule…").click()
    expect_everywhere("data-detour", "1")
    teacher.page.locator(".rules-pane textarea").fill("votes >= 2")
    teacher.page.keyboard.press("Enter")
    expect_everywhere("data-detour", "2")
    student.wait_for("model.session.options.rules.wins === 'votes >= 2' && model.seq > 1")
    teacher.press("Find a failure")
    teacher.page.get_by_role("button", name="Watch it").click()
    expect_everywhere("data-detour", "3")
    expect(teacher.page.locator(".finding-story [aria-current]")).to_contain_text("votes (2)")
    expect(student.nodes("leader")).not_to_have_count(2)
    teacher.press("Continue")
    expect(student.nodes("leader")).to_have_count(2)
    dispatch(teacher, type="project", on=True)

    server.stop(signal.SIGKILL)
    start_server(port=server.port, RAFTVIZ_DATA=str(tmp_path))
    for screen in (teacher, remote, student):
        screen.page.reload()
    teacher.page.locator(".projector-return").click()
    expect_poll()

    dispatch(teacher, type="project", on=False)
    remote.press("More options")
    remote.press("Move the class")
    expect(remote.page.locator(".class-picks [aria-current]").first).to_be_in_viewport()
    expect(remote.button("Open a sandbox")).to_be_focused()
    remote.page.get_by_role("combobox", name="Nodes").select_option("9")
    remote.button("Open a sandbox").click()
    expect_everywhere("data-detour", "4")
    student.wait_for("model.seq > 1 && model.nodes.length === 9")
    teacher.page.locator("#cluster-button").click()
    teacher.page.get_by_role("radio", name="7").check()
    teacher.page.locator(".sandbox-submit button").click()
    expect_everywhere("data-detour", "5")
    student.wait_for("model.nodes.length === 7")
    remote.button("Back to the lesson").click()
    expect_poll()


def test_rules_the_picker_and_the_settings_each_start_a_detour(
    context: Callable[..., BrowserContext], server: Server
) -> None:
    laptop = context(viewport={"width": 1366, "height": 650})
    teacher, code = start_class(laptop, server, "/lesson/why-majority?step=2")
    close_dialog(teacher)
    page = teacher.page

    def expect_detour(number: int) -> None:
        expect(page.locator("body")).to_have_attribute("data-detour", str(number))
        teacher.wait_until_open()

    teacher.overflow("Change a rule…")
    expect_detour(1)
    page.locator(".rules-pane textarea").fill("votes >= 2")
    page.keyboard.press("Enter")
    expect_detour(2)
    teacher.wait_for("model.session.options.rules.wins === 'votes >= 2' && model.seq > 1")
    teacher.press("Find a failure")
    page.get_by_role("button", name="Watch it").click()
    expect_detour(3)
    expect(page.locator(".finding-story [aria-current]")).to_contain_text("votes (2)")
    student = join(context(**PHONE).new_page(), server, code)
    expect(student.nodes("leader")).not_to_have_count(2)
    teacher.press("Continue")
    expect(student.nodes("leader")).to_have_count(2)

    dispatch(teacher, type="project", on=True)
    page.locator(".projector-return").click()
    for screen in (teacher, student):
        screen.wait_for("model.step === 1 && model.classroom.question?.open")
    student.page.close()

    dispatch(teacher, type="project", on=False)
    dispatch(teacher, type="chooseLesson")
    expect(page.locator(".class-picks [aria-current]").first).to_be_in_viewport()
    expect(teacher.button("Open a sandbox")).to_be_focused()
    page.get_by_role("combobox", name="Nodes").select_option("4")
    teacher.button("Open a sandbox").click()
    expect_detour(4)
    teacher.wait_for("model.seq > 1 && model.nodes.length === 4")
    page.locator("#cluster-button").click()
    page.get_by_role("radio", name="3").check()
    page.locator(".sandbox-submit button").click()
    expect_detour(5)
    assert teacher.model("nodes.length") == 3


def test_class_that_began_in_a_sandbox_follows_a_file_and_returns(
    context: Callable[..., BrowserContext], server: Server, tmp_path: Path
) -> None:
    teacher, code = start_class(context(), server, "/sandbox?nodes=3&play=no")
    close_dialog(teacher)
    dispatch(teacher, type="openExport")
    simulation, file = Simulation(nodes=4), tmp_path / "run.json"
    simulation.do({"crash": "node4"})
    file.write_text(json.dumps(session.save(session.Session.of(simulation))), "utf-8")
    teacher.page.locator("#session-file").set_input_files(file)
    expect(teacher.nodes()).to_have_count(4)
    teacher.wait_for("model.seq > 1 && model.seq === model.last")
    teacher.button("Back to the first cluster").click()
    expect(teacher.nodes()).to_have_count(3)
    assert teacher.model("classroom.code") == code.replace(" ", "")

"""A class keeps its runs in its report, and needs the key again once the teacher signs out."""

import json
import re
import signal
from collections.abc import Callable
from contextlib import closing
from pathlib import Path

import pytest
from playwright.sync_api import BrowserContext, Page, expect

from tests.browser.axe import axe_violations
from tests.browser.classroom import close_dialog, dispatch, start_class, teach_dialog
from tests.browser.room import Room
from tests.server.process import Client, Server
from tests.server.room_helpers import best_solution

KEY = "a long enough teacher key"
LAPTOP = {"width": 1366, "height": 650}


def enter_key(page: Page) -> None:
    page.locator("#teacher-key").fill(KEY)
    page.keyboard.press("Enter")
    expect(page.locator("#teacher-key")).to_have_count(0)


@pytest.mark.proof
def test_teacher_finds_the_runs_of_a_class_in_another_browser(
    context: Callable[..., BrowserContext], start_server: Callable[..., Server], tmp_path: Path
) -> None:
    settings = {"RAFTVIZ_DATA": str(tmp_path), "RAFTVIZ_TEACHER_KEY": KEY}
    server = start_server(port=5561, **settings)
    teacher, _ = start_class(context(cold=True, viewport=LAPTOP), server, "/lesson/election")
    teach_dialog(teacher).get_by_role("link", name="Sign in to keep its results").click()
    enter_key(teacher.page)
    teacher.wait_until_open()
    teacher.wait_for("model.classroom.byTeacher")
    dispatch(teacher, type="command", command={"crash": "node2"})
    teacher.wait_for("model.branches.length === 2")
    dispatch(teacher, type="detour", url="/sandbox?nodes=9&protocol=paxos")
    expect(teacher.page.locator("body")).to_have_attribute("data-detour", "1")
    teacher.wait_until_open()
    dispatch(teacher, type="command", command={"crash": "node9"})
    dispatch(teacher, type="setChallenge", id="two-leaders")
    teacher.wait_for("model.classroom.challenge")
    student = Client(server)
    student.open(room=teacher.model("room"))
    student.request_ok("submit", {"assignment": 1, "solution": best_solution()})
    student.close()
    dispatch(teacher, type="endClass")
    teacher.page.get_by_role("button", name="End class", exact=True).click()
    teacher.wait_for("model.classroom.ended")
    teacher.page.close()
    server.stop(signal.SIGKILL)
    server = start_server(port=server.port, **settings)

    page = context(cold=True, viewport=LAPTOP).new_page()
    page.goto(f"{server.url}/teacher?next=/teach")
    enter_key(page)
    expect(page.locator("#class-list li")).to_contain_text(re.compile("election.*Ended", re.I))
    page.locator("#class-list").get_by_role("link", name="Report").click()
    rows = page.locator(".report-runs li")
    expect(rows).to_have_text([re.compile(each) for each in ("Experiment", "Detour", "solution")])
    for index, condition in enumerate(
        ("model.branch === 'b1'", "model.nodes.length === 9", "model.session.challenge")
    ):
        with page.expect_popup() as popup:
            rows.nth(index).get_by_role("button", name="Open").click()
        popup.value.wait_for_url(re.compile("/run|/challenge"))
        opened = Room(popup.value)
        opened.wait_until_open()
        opened.wait_for(condition)
        popup.value.close()
    with page.expect_download() as download:
        rows.nth(1).get_by_role("button", name="Download").click()
    assert json.loads(download.value.path().read_text("utf-8"))["cluster"]["protocol"] == "paxos"
    rows.first.get_by_role("button", name="Delete…").click()
    page.get_by_role("button", name="Delete run").click()
    expect(rows).to_have_count(2)
    expect(rows.first.get_by_role("button", name="Open")).to_be_focused()


def test_run_is_opened_and_deleted_with_its_class_after_a_restart(
    context: Callable[..., BrowserContext], start_server: Callable[..., Server], tmp_path: Path
) -> None:
    settings = {"RAFTVIZ_DATA": str(tmp_path), "RAFTVIZ_TEACHER_KEY": KEY}
    server = start_server(port=5562, **settings)
    with closing(Client(server, Authorization=f"Bearer {KEY}")) as teacher:
        room = teacher.open(sandbox={"nodes": 3})["room"]
        teacher.request_ok("teach", {"on": True})
        teacher.request_ok("do", {"command": {"crash": "node2"}})
        teacher.request_ok("goto", {"lesson": "election"})
        teacher.request_ok("do", {"command": {"crash": "node2"}})
        teacher.request_ok("end")
    server.stop(signal.SIGKILL)
    server = start_server(port=server.port, **settings)

    page = context(viewport=LAPTOP).new_page()
    page.goto(f"{server.url}/teacher?next=/teach")
    enter_key(page)
    page.locator("#class-list").get_by_role("link", name="Report").click()
    rows = page.locator(".report-runs li")
    expect(rows).to_have_text([re.compile(each) for each in ("Sandbox", "Experiment")])
    with page.expect_popup() as popup:
        rows.last.get_by_role("button", name="Open").click()
    popup.value.wait_for_url(re.compile("/run"))
    Room(popup.value).wait_for("model.branch === 'b1'")
    popup.value.close()
    rows.first.get_by_role("button", name="Delete…").click()
    page.get_by_role("button", name="Delete run").click()
    expect(rows).to_have_count(1)
    expect(rows.get_by_role("button", name="Open")).to_be_focused()

    page.goto(f"{server.url}/teach")
    delete, question = page.locator("#class-list button"), page.get_by_role("alertdialog")
    delete.click()
    assert not axe_violations(page, "[role=alertdialog]")
    expect(question.locator(".wrap-row")).to_have_css("justify-content", "end")
    page.keyboard.press("Enter")  # Cancel has the focus.
    expect(question).to_have_count(0)
    assert page.request.get(f"{server.url}/room/{room}").ok
    delete.click()
    question.locator(".danger").click()
    expect(page.locator("#class-list li")).to_have_count(0)
    assert page.request.get(f"{server.url}/room/{room}").status == 404


def test_class_needs_the_key_again_without_the_sign_in(
    context: Callable[..., BrowserContext], start_server: Callable[..., Server]
) -> None:
    server = start_server(port=0, RAFTVIZ_TEACHER_KEY=KEY)
    laptop = context(cold=True, viewport=LAPTOP, may_log="403")
    page = laptop.new_page()
    laptop.request.post(f"{server.url}/teacher", form={"key": KEY})
    teacher, _ = start_class(laptop, server, "/lesson/election")
    expect(
        teach_dialog(teacher).get_by_role("link", name="Sign in to keep its results")
    ).to_be_hidden()
    close_dialog(teacher)
    laptop.clear_cookies()
    report_url = f"{server.url}/room/{teacher.model('room')}?screen=report"
    page.goto(report_url)
    enter_key(page)
    expect(page.get_by_role("dialog", name="Class report")).to_be_visible()

    page.get_by_role("button", name="End class…").click()
    dispatch(teacher, type="command", command={"crash": "node2"})
    teacher.wait_for("model.branches.length === 2")
    page.get_by_role("button", name="End class", exact=True).click()
    expect(page.locator(".report-runs li")).to_have_count(1)
    other = laptop.new_page()
    other.goto(f"{server.url}/teacher")
    other.get_by_role("button", name="Sign out").click()
    expect(other.locator("#teacher-key")).to_be_visible()
    expect(page).to_have_url(f"{server.url}/")
    other.goto(f"{server.url}/teach")
    expect(other.locator("#start")).to_be_enabled()
    expect(other.locator("#classes")).to_be_hidden()

    other.goto(report_url)  # A bookmark, in a browser that has forgotten the class's token.
    enter_key(other)
    expect(other.get_by_role("dialog", name="Class report")).to_be_visible()

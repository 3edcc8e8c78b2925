"""The Teach page, and the way from it to a projected lesson."""

import re
from collections.abc import Callable, Iterator
from contextlib import closing
from pathlib import Path

import pytest
from playwright.sync_api import BrowserContext, Page, expect

from raftviz.course.lessons.format.starter import starter_challenge, starter_lesson
from raftviz.course.lessons.material.lectures import lecture_plans
from tests.browser.axe import axe_violations
from tests.browser.classroom import PHONE, forward_button, open_projector
from tests.browser.room import Room
from tests.browser.sharing import handout_dialog
from tests.server.network_helpers import start_with_button, token_url
from tests.server.process import Client, Server
from tests.server.sockets.classes import poll

Context = Callable[..., BrowserContext]


@pytest.fixture(scope="module")
def personal() -> Iterator[Server]:
    """Start a server whose "network" is a second loopback port, with a teacher key."""
    server = start_with_button(RAFTVIZ_TEACHER_KEY="open sesame")
    yield server
    server.stop()


def press(page: Page, name: str) -> None:
    page.get_by_role("button", name=name, exact=True).click()


def test_four_clicks_lead_from_home_to_a_projected_lesson(
    personal: Server, context: Context
) -> None:
    page = context().new_page()
    page.goto(token_url(personal))
    page.get_by_role("navigation").get_by_role("link", name="Teach").click()
    press(page, "Start a class")
    press(page, "Let students connect")
    expect(page.get_by_role("button", name="Present in a new window")).to_be_focused()
    projector = open_projector(page)

    screen = projector.page.locator(".projector-join")
    address, code = (
        page.locator(f".teach-{each}").inner_text() for each in ("where strong", "code")
    )
    assert address != f"{personal.url.removeprefix('http://')}/join"
    expect(screen.get_by_text(address)).to_be_visible()
    expect(screen.get_by_text(code)).to_be_visible()
    first = lecture_plans("en")[0]["lectures"][0]["lessons"][0]
    assert projector.model("lesson.id") == first["lesson"]

    # The projector's window learns that the address no longer works.
    page.get_by_text("More", exact=True).click()
    press(page, "Close to other devices")
    expect(screen.locator(".teach-warning")).to_be_visible()
    expect(screen.locator(".teach-where, .teach-qr").locator("visible=true")).to_have_count(0)
    projector.page.keyboard.press("PageDown")
    foot = projector.page.locator(".projector-foot")
    expect(screen).to_be_hidden()
    expect(foot).to_be_hidden()

    # During the lesson, the warning appears only once the class has students to lose.
    press(page, "Let students connect")
    expect(foot.locator(".projector-address")).to_contain_text("/join")
    student = context(**PHONE).new_page()
    student.goto(f"{personal.url}/join?code={projector.model('classroom.code')}")
    projector.wait_for("model.classroom.people === 1")
    press(page, "Close to other devices")
    expect(foot.locator(".teach-warning")).to_be_visible()
    expect(foot).not_to_contain_text("/join")


def test_printed_plan_leaves_out_unchecked_lessons(server: Server, context: Context) -> None:
    plan = lecture_plans("en")[1]
    first, second = ([stop["lesson"] for stop in each["lessons"]] for each in plan["lectures"])
    page = context().new_page()
    page.goto(f"{server.url}/teach?plan={plan['id']}")
    for name in first:
        page.locator(f"[value={name}]:visible").uncheck()
    page.get_by_role("radio", name=plan["lectures"][1]["title"]).check()
    page.locator(f"[value={second[0]}]:visible").uncheck()
    minutes = re.findall(r"\d+", page.locator("[data-length]:visible").inner_text())

    page.goto(f"{server.url}{page.locator('[data-print]:visible').get_attribute('href')}")
    rows = page.locator("[data-lesson]")
    assert rows.evaluate_all("rows => rows.map((row) => row.dataset.lesson)") == second[1:]
    assert re.findall(r"\d+", page.locator("caption span").inner_text()) == minutes


def test_signed_in_page_is_accessible_and_fits_a_phone(personal: Server, context: Context) -> None:
    page = context().new_page()
    page.goto(f"{personal.url}/teach")
    page.get_by_role("link", name="Sign in", exact=True).click()
    page.get_by_label("Teacher key").fill("open sesame")
    press(page, "Sign in")
    page.wait_for_url("**/teach")
    expect(page.get_by_role("link", name="Sign in")).to_have_count(0)

    plan = lecture_plans("en")[1]
    page.locator(f"[name=plan][value={plan['id']}]").check()
    press(page, "Homework for this plan")
    challenges = page.locator("[href^='/challenge/']:visible")
    expect(challenges).to_have_count(len(plan["homework"]["challenges"]))
    assert axe_violations(page) == []
    page.locator("[name=plan][value=single]").check()
    press(page, "Start a class")
    page.get_by_text("More", exact=True).click()
    press(page, "Change permissions")
    assert axe_violations(page, "dialog[open]") == []
    page.set_viewport_size(PHONE["viewport"])
    assert page.evaluate("document.documentElement.scrollWidth <= innerWidth")


@pytest.mark.proof
def test_teacher_signs_in_and_starts_a_later_lecture(personal: Server, context: Context) -> None:
    page = context().new_page()
    page.goto(f"{personal.url}/teach")
    page.get_by_role("link", name="Sign in", exact=True).click()
    page.get_by_label("Teacher key").fill("open sesame")
    press(page, "Sign in")
    page.wait_for_url("**/teach")
    expect(page.get_by_role("link", name="Sign in")).to_have_count(0)

    plan = lecture_plans("en")[1]
    page.get_by_role("radio", name=plan["title"]).check()
    page.get_by_role("radio", name=plan["lectures"][1]["title"]).check()
    press(page, "Homework for this plan")
    challenges = page.locator("[href^='/challenge/']:visible")
    expect(challenges).to_have_count(len(plan["homework"]["challenges"]))
    assert axe_violations(page) == []
    press(page, "Start a class")
    page.get_by_text("More", exact=True).click()
    press(page, "Change permissions")
    page.get_by_role("checkbox", name="crash nodes").check()
    assert axe_violations(page) == []
    projector = open_projector(page)
    projector.wait_for("model.classroom.acts.includes('crash')")
    first, second, *_ = (stop["lesson"] for stop in plan["lectures"][1]["lessons"])
    assert projector.model("lesson.id") == first
    with page.expect_popup() as popup:
        press(page, "Open in a second window")
    forward_button(Room(popup.value)).click()
    expect(popup.value.get_by_role("heading", name="Your notes")).to_be_visible()
    projector.wait_for("!model.classroom.joining")  # The remote's press has arrived.
    projector.wait_until_idle()

    # The projector's window continues with the lecture's next lesson.
    projector.page.evaluate(
        "raftviz.dispatch({type: 'lessonStep', index: raftviz.model().lesson.steps.length - 1})"
    )
    projector.page.evaluate("raftviz.dispatch({type: 'next'})")
    projector.wait_for("model.ended")
    projector.page.keyboard.press("PageDown")
    projector.wait_for(f"model.lesson?.id === '{second}' && model.classroom.projecting")

    # The same choice returns to the same class, whose report stays within reach.
    page.keyboard.press("Escape")
    press(page, "Start a class")
    press(page, "Continue that class")
    expect(page.get_by_role("dialog")).to_be_visible()
    page.keyboard.press("Escape")
    classes = page.locator("#class-list li")
    expect(classes).to_have_count(1)
    classes.get_by_role("link").last.click()
    expect(page.get_by_role("dialog", name="Class report")).to_be_visible()


@pytest.mark.proof
def test_single_lesson_is_built_in_or_comes_from_a_file(start_server, context: Context) -> None:
    server = start_server(port=0)  # The page would list the shared server's other classes.
    page = context(**PHONE).new_page()
    page.goto(f"{server.url}/teach?plan=single")
    dialog, problem = page.get_by_role("dialog"), page.locator("#start-problem")

    def start_with(source: bytes) -> None:
        chosen = {"name": "mine.yaml", "mimeType": "application/yaml", "buffer": source}
        page.locator("#single-file").set_input_files(chosen)  # type: ignore[arg-type]
        expect(problem).to_be_empty()
        press(page, "Start a class")

    for bad in (
        b"",
        b"title: [",
        b"\xff\xd8\xff",
        b"#" * 200_000,
        starter_challenge("en").encode(),
    ):
        start_with(bad)
        expect(problem).not_to_be_empty()
    expect(page.locator("#class-list li")).to_have_count(0)

    start_with(starter_lesson().replace("\n", "\r\n").encode("utf-16"))
    assert open_projector(page).model("session.draft")
    page.keyboard.press("Escape")
    page.locator("#single-lesson").select_option("partition-paper")
    press(page, "Start a class")
    expect(dialog).to_be_visible()
    assert open_projector(page).model("lesson.id") == "partition-paper"
    assert page.evaluate("document.documentElement.scrollWidth <= innerWidth")

    page.keyboard.press("Escape")
    handouts = page.get_by_role("link", name="Handout")
    expect(handouts).to_have_attribute("href", "/lesson/partition-paper?screen=handout")
    page.goto(f"{server.url}/teach")
    expect(handouts).to_have_count(page.get_by_role("link", name="Preview").count())
    handouts.first.click()
    handout_dialog(page)


def test_question_bank_downloads_and_shows_its_seed(personal: Server, context: Context) -> None:
    page = context().new_page()
    page.goto(f"{personal.url}/teach")
    page.get_by_role("link", name="Sign in to make a bank").click()
    page.get_by_label("Teacher key").fill("open sesame")
    press(page, "Sign in")
    press(page, "Make a question bank")
    page.get_by_role("dialog").get_by_role("button", name="Download").click()
    expect(page.locator("#bank-problem")).not_to_be_empty()

    page.locator("[name=kind][value=paxos-value]").check()
    page.locator("[name=count]").fill("2")
    page.locator("[name=seed]").fill("7301")
    with page.expect_download() as download:
        page.keyboard.press("Enter")
    assert download.value.suggested_filename == "bank.xml"
    assert download.value.path().read_bytes().count(b'type="multichoice"') == 2
    expect(page.locator("#bank-status")).to_contain_text("2000000000007301")
    expect(page.locator("#bank-problem")).to_be_empty()
    assert axe_violations(page, "#bank") == []

    for version in "12":
        page.locator("[name=seed]").fill(f"{version}000000000007301")
        with page.expect_download() as again:
            page.keyboard.press("Enter")
        is_same = again.value.path().read_bytes() == download.value.path().read_bytes()
        assert is_same == (version == "2")


@pytest.mark.proof
def test_unchecked_lessons_leave_the_plan_and_its_length(server: Server, context: Context) -> None:
    page = context().new_page()
    page.goto(f"{server.url}/teach")
    expect(page.locator("#start")).to_be_enabled()
    *others, last = page.locator(".plan-lessons:visible input").all()
    for box in (*others, last):
        box.uncheck()
    press(page, "Start a class")
    expect(page.locator("#start-problem")).not_to_be_empty()
    last.check()
    minutes = last.get_attribute("data-minutes")
    expect(page.locator("[data-length]:visible")).to_contain_text(re.compile(rf"^{minutes} "))
    press(page, "Start a class")
    assert open_projector(page).model("classroom.plan") == [last.input_value()]


@pytest.mark.proof
def test_second_section_gets_a_class_of_its_own(start_server, context: Context) -> None:
    server = start_server(port=0)  # The page would list the shared server's other classes.
    page = context().new_page()
    page.goto(f"{server.url}/teach")
    press(page, "Start a class")
    first = open_projector(page).model("classroom.code")
    page.keyboard.press("Escape")
    press(page, "Start a class")
    expect(page.get_by_role("alertdialog")).to_be_visible()
    page.keyboard.press("Escape")
    expect(page.locator("#start[aria-busy], dialog[open]")).to_have_count(0)

    press(page, "Start a class")
    press(page, "Start a new class")
    expect(page.locator("#class-list li")).to_have_count(2)
    second = open_projector(page).model("classroom.code")
    assert second != first
    expect(page.locator("#class-list li")).to_contain_text(
        [f"{code[:3]} {code[3:]}" for code in (second, first)]
    )


@pytest.mark.proof
def test_class_of_another_browser_is_listed_opened_and_deleted(
    context: Context, tmp_path: Path, request: pytest.FixtureRequest
) -> None:
    server = Server(port=0, RAFTVIZ_DATA=str(tmp_path), RAFTVIZ_TEACHER_KEY="open sesame")
    request.addfinalizer(server.stop)
    signed_in = Client(server, Authorization="Bearer open sesame")
    with closing(signed_in) as teacher, closing(Client(server)) as student:
        room = teacher.open(lesson="election")["room"]
        teacher.request_ok("teach", {"on": True})
        student.open(room=room)
        poll(teacher, student)

    page = context().new_page()
    page.goto(f"{server.url}/teacher?next=/teach")
    page.get_by_label("Teacher key").fill("open sesame")
    press(page, "Sign in")
    page.get_by_role("link", name="Report", exact=True).click()
    expect(page.get_by_role("dialog", name="Class report")).to_be_visible()

    page.goto(f"{server.url}/teach")
    classes, question = page.locator("#class-list li"), page.get_by_role("alertdialog")
    press(page, "Delete…")
    assert not axe_violations(page, "[role=alertdialog]")
    expect(question.locator(".wrap-row")).to_have_css("justify-content", "end")
    page.keyboard.press("Enter")  # Cancel has the focus.
    expect(question).to_have_count(0)
    assert page.request.get(f"{server.url}/room/{room}").ok

    press(page, "Delete…")
    question.locator(".danger").click()
    expect(classes).to_have_count(0)
    assert page.request.get(f"{server.url}/room/{room}").status == 404


def test_plan_is_presented_without_a_class(server: Server, context: Context) -> None:
    room = Room(context().new_page())
    page = room.page
    page.goto(f"{server.url}/teach")
    boxes = page.locator("[data-lecture]:visible input")
    boxes.nth(1).uncheck()
    first, third = (boxes.nth(index).get_attribute("value") for index in (0, 2))
    press(page, "Present")
    page.wait_for_selector("[data-screen=projector]")
    room.wait_for(f"model.lesson?.id === '{first}' && !model.classroom.taught")
    expect(page.locator(".projector-join")).to_be_hidden()

    page.evaluate(
        "raftviz.dispatch({type: 'lessonStep', index: raftviz.model().lesson.steps.length - 1})"
    )
    page.evaluate("raftviz.dispatch({type: 'next'})")
    line = page.locator(".completion-upcoming")
    expect(line).to_be_in_viewport(ratio=1)
    expect(line).not_to_be_empty()
    announced = line.inner_text()
    page.keyboard.press("PageDown")
    page.wait_for_url(f"**/lesson/{third}?*")
    page.wait_for_selector("[data-screen=projector]")
    assert announced.endswith(room.model("lesson.title"))

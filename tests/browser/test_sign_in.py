"""A default server before a browser signs in, and the browser's storage after it signs out."""

from contextlib import closing

import pytest
from playwright.sync_api import expect

from tests.browser.classroom import PHONE, dispatch, pairing_link, start_class
from tests.browser.editor_bar import lesson_menu_item
from tests.browser.room import Room
from tests.server.network_helpers import start_with_button, token_url
from tests.server.process import Client
from tests.server.sockets.classes import poll

KEY = "a long enough teacher key"


@pytest.fixture(scope="module")
def personal(tmp_path_factory):
    server = start_with_button(RAFTVIZ_DATA=str(tmp_path_factory.mktemp("data")))
    yield server
    server.stop()


def sign_in_link(page):
    return page.get_by_role("link", name="Sign in", exact=True)


def test_visitor_who_types_the_address_is_led_to_the_key(context, personal):
    browser = context(may_log="403")
    room = Room(browser.new_page())
    room.page.goto(f"{personal.url}/lesson/election")
    room.wait_for("model.connection === 'open'")
    with room.page.expect_popup() as notes:
        room.page.keyboard.press("v")
    with browser.expect_page() as opened:
        sign_in_link(notes.value).click()
    expect(opened.value.get_by_label("Teacher key")).to_be_visible()
    expect(opened.value.get_by_text("private link")).to_be_visible()

    room.page.goto(f"{personal.url}/edit?new=1")
    room.page.get_by_role("button", name="Open", exact=True).click()
    room.page.get_by_text("When the leader crashes").click()
    expect(sign_in_link(room.page)).to_have_attribute("href", "/teacher")


def test_signing_out_removes_stored_lessons_and_signing_in_returns_them(context, personal):
    page = context(cold=True).new_page()
    page.goto(token_url(personal))
    page.goto(f"{personal.url}/edit?new=1")
    with page.expect_response(lambda each: each.request.method == "PUT"):
        page.get_by_label("Lesson title").fill("Exam review")
    page.goto(f"{personal.url}/teacher")
    page.get_by_role("button", name="Sign out").click()
    expect(page.get_by_label("Teacher key")).to_be_visible()
    assert "Exam review" not in page.evaluate("JSON.stringify(localStorage)")
    expect(page.get_by_role("status")).to_have_count(0)

    page.goto(token_url(personal))
    page.goto(f"{personal.url}/teach")
    lesson_menu_item(page, "Exam review", "Edit").click()  # This downloads the lesson.
    expect(page.get_by_label("Lesson title")).to_have_value("Exam review")

    page.route("**/api/**", lambda route: route.fulfill(json={}))
    page.goto(f"{personal.url}/teacher")
    page.get_by_role("button", name="Sign out").click()
    expect(page.get_by_role("status")).to_contain_text("still in this browser")
    assert "Exam review" in page.evaluate("JSON.stringify(localStorage)")


def test_teach_page_hides_its_lists_while_signing_out(context, personal):
    page = context(cold=True).new_page()
    page.goto(token_url(personal))
    page.goto(f"{personal.url}/teach")
    lessons = page.get_by_role("heading", name="My lessons")
    expect(lessons).to_be_visible()
    with page.expect_request("**/teacher"):
        page.route("**/teacher", lambda route: None)  # The server is slow to answer.
        page.get_by_role("button", name="Sign out").click()
    expect(page.get_by_role("button", name="Signing out")).to_be_disabled()
    expect(lessons).to_be_hidden()


def test_keyboard_reaches_stay_signed_in_before_the_button(context, personal):
    page = context(cold=True).new_page()
    page.goto(f"{personal.url}/teacher")
    page.get_by_label("Teacher key").press("Tab")
    expect(page.get_by_role("checkbox")).to_be_focused()


def test_signing_in_claims_the_classes_and_signing_out_locks_them(context, start_server, tmp_path):
    server = start_server(port=0, RAFTVIZ_TEACHER_KEY=KEY, RAFTVIZ_DATA=str(tmp_path))
    laptop, home = context(cold=True, may_log="403"), {"Authorization": f"Bearer {KEY}"}
    projector, _ = start_class(laptop, server, "/lesson/election")
    room, remote = projector.model("room"), Room(context(**PHONE).new_page())
    remote.page.goto(pairing_link(projector))
    expect(remote.page.get_by_role("main", name="Teacher's remote")).to_be_visible()
    page = projector.page
    token = page.evaluate("JSON.parse(localStorage['raftviz:tokens'])[0][1]")
    with closing(Client(server)) as presenter, closing(Client(server)) as student:
        presenter.open(room=room, token=token)
        student.open(room=room)
        poll(presenter, student)

    page.goto(f"{server.url}/teacher?next=/glossary")
    page.get_by_label("Teacher key").fill(KEY)
    page.keyboard.press("Enter")
    page.wait_for_url("**/glossary")
    remote.wait_for("model.classroom.byTeacher")
    listed = page.request.get(f"{server.url}/api/classes.json", headers=home).json()["classes"]
    assert [each["room"] for each in listed] == [room]

    dispatch(remote, type="showReport")
    report = remote.page.get_by_role("dialog", name="Class report")
    expect(report).to_be_visible()
    page.goto(f"{server.url}/teach")
    page.get_by_role("button", name="Sign out").click()
    expect(page).to_have_url(f"{server.url}/teacher")
    remote.wait_for("model.role === 'viewer'")
    expect(report).to_be_hidden()
    assert room not in page.evaluate("localStorage['raftviz:classes']")
    page.goto(f"{server.url}/room/{room}?screen=report")
    expect(page.get_by_label("Teacher key")).to_be_visible()


def test_printed_link_claims_the_classes(context, personal):
    projector, _ = start_class(context(cold=True, may_log="403"), personal, "/lesson/election")
    assert not projector.model("classroom.byTeacher")
    projector.page.context.new_page().goto(token_url(personal))
    projector.wait_for("model.classroom.byTeacher")


def test_draft_page_without_a_lesson_does_not_blame_the_connection(context, server):
    page = context(cold=True).new_page()
    page.goto(f"{server.url}/draft")
    expect(page.get_by_text("No draft lesson is saved").first).to_be_visible()
    expect(page.locator(".connection")).to_have_text("unavailable")


def test_sign_out_has_a_row_of_its_own_on_a_phone(context, personal):
    page = context(cold=True, **PHONE).new_page()
    page.goto(token_url(personal))
    page.goto(f"{personal.url}/teach")
    button = page.get_by_role("button", name="Sign out").bounding_box()
    lead = page.locator(".teach-page > header > p").first.bounding_box()
    assert lead["y"] - (button["y"] + button["height"]) >= 8
    assert button["x"] + button["width"] == pytest.approx(lead["x"] + lead["width"], abs=1)

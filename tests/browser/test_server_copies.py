"""The server's copies of a signed-in teacher's lessons and lectures, in two browsers."""

import pytest
import requests
from playwright.sync_api import expect

from tests.browser.editor_bar import lesson_menu_item
from tests.server.own_records import KEY, TEACHER, VERSIONS, upload
from tests.server.process import DEADLINE

BROKEN = "title: Broken%0Asteps:%0A- elect: node1%0A- title: Second%0A  do: [crash]"
EXAM = "id: exam\ntitle: Exam\nsummary: A test.\nsteps:\n- {title: One, notes: Confidential}\n"
HAS_NOTES = "JSON.stringify([localStorage, sessionStorage]).includes('Confidential')"


def is_upload(response):
    return response.request.method == "PUT" and response.ok


@pytest.mark.proof
def test_another_browser_lists_edits_deletes_and_restores(context, start_server):
    server = start_server(RAFTVIZ_TEACHER_KEY=KEY)
    editor, teach = (context(cold=True, extra_http_headers=TEACHER).new_page() for _ in range(2))
    editor.goto(f"{server.url}/edit?new=1")
    with editor.expect_response(is_upload):
        editor.get_by_label("Lesson title").fill("Monday")

    teach.goto(f"{server.url.replace('127.0.0.1', 'localhost')}/teach")
    lesson_menu_item(teach, "Monday", "Edit").click()
    with teach.expect_response(is_upload):
        teach.get_by_label("Lesson title").fill("Tuesday")
    editor.evaluate("dispatchEvent(new Event('focus'))")
    expect(editor.get_by_label("Lesson title")).to_have_value("Tuesday")

    teach.go_back()
    lesson_menu_item(teach, "Tuesday", "Delete").click()
    teach.get_by_text("Deleted and replaced versions (2)").click()
    for title in ("Tuesday", "Monday"):
        teach.get_by_role("button", name=f"Restore {title}").click()
        expect(teach.get_by_role("button", name=f"Teach {title}")).to_be_visible()

    with teach.expect_response(
        lambda each: is_upload(each) and "lectures" in each.request.post_data
    ):
        teach.get_by_role("button", name="Customize").click()
    editor.evaluate("localStorage.clear()")
    editor.goto(f"{server.url}/teach")
    expect(editor.get_by_role("radio", name="My lecture")).to_be_visible()
    expect(editor.get_by_role("button", name="Teach Tuesday")).to_be_visible()


def test_teach_page_reselects_a_lecture_and_names_a_broken_step(context, server):
    page = context().new_page()
    page.goto(f"{server.url}/edit#yaml={BROKEN}")
    expect(page.get_by_text("Fix 1 error")).to_be_visible()
    page.goto(f"{server.url}/teach")
    page.get_by_role("button", name="Customize").click()
    page.goto(f"{server.url}/teach")
    expect(page.get_by_role("radio", name="My lecture")).to_be_checked()

    page.get_by_role("button", name="Teach Broken").click()
    problem = page.get_by_role("region", name="My lessons").get_by_role("alert")
    expect(problem).to_contain_text("step 2, “Second”")
    expect(problem).not_to_contain_text("`")


def test_sign_out_closes_an_open_lesson_and_signing_in_lists_it_again(context, start_server):
    server = start_server(RAFTVIZ_TEACHER_KEY=KEY)
    browser = context(cold=True)
    page, editor = browser.new_page(), browser.new_page()

    def sign_in():
        page.goto(f"{server.url}/teacher?next=/teach")
        page.get_by_label("Teacher key").fill(KEY)
        page.get_by_role("button", name="Sign in").click()
        page.wait_for_url("**/teach")

    sign_in()
    editor.goto(f"{server.url}/edit?new=1")
    editor.get_by_label("Lesson title").fill("Exam")
    expect(page.get_by_role("button", name="Teach Exam")).to_be_visible()
    page.goto(f"{server.url}/teacher")
    page.get_by_role("button", name="Sign out").click()
    expect(page.get_by_label("Teacher key")).to_be_visible()
    expect(editor.get_by_label("Lesson title")).to_have_value("My lesson")
    assert "Exam" not in editor.evaluate("JSON.stringify([localStorage, sessionStorage])")
    sign_in()
    expect(page.get_by_role("button", name="Teach Exam")).to_be_visible()


def store_exam(server):
    """Store a lesson with presenter notes, as another browser does."""
    body = upload("Exam", id="exam")
    body["content"] |= {"slug": "exam", "text": EXAM}
    assert requests.put(server.url + VERSIONS, json=body, headers=TEACHER, timeout=DEADLINE).ok


def present_exam(page, server):
    page.goto(f"{server.url}/draft?own=exam")
    page.wait_for_function("() => window.raftviz?.model().lesson?.id === 'exam'")
    assert page.evaluate(HAS_NOTES)


def test_sign_out_leaves_no_notes_in_any_tab_also_after_back(context, start_server):
    server = start_server(RAFTVIZ_TEACHER_KEY=KEY)
    store_exam(server)
    browser = context(cold=True)
    browser.request.post(f"{server.url}/teacher", form={"key": KEY, "stay": "on"})
    page, presenting, away = (browser.new_page() for _ in range(3))
    for each in (page, presenting, away):
        present_exam(each, server)
    away.goto("about:blank")

    page.goto(f"{server.url}/teacher")
    page.get_by_role("button", name="Sign out").click()
    expect(page.get_by_label("Teacher key")).to_be_visible()
    while "/draft" not in page.url:
        page.go_back()
    for each in (page, presenting):
        expect(each.get_by_text("is not under “My lessons”").first).to_be_visible()
        assert not each.evaluate(HAS_NOTES)
    away.goto(f"{server.url}/lesson/election")
    away.wait_for_function(f"() => !{HAS_NOTES}")


def test_first_page_after_a_short_sign_in_removes_its_lessons(context, start_server):
    server = start_server(RAFTVIZ_TEACHER_KEY=KEY)
    store_exam(server)
    browser = context(cold=True)
    browser.request.post(f"{server.url}/teacher", form={"key": KEY})
    page = browser.new_page()
    present_exam(page, server)
    browser.clear_cookies()  # As closing the browser does.
    page.goto(server.url)
    page.wait_for_function(f"() => !{HAS_NOTES}")

"""The lesson editor: live preview, error locations, and opening a draft as a room."""

from collections.abc import Callable
from pathlib import Path

import pytest
from playwright.sync_api import BrowserContext, Page, expect

from raftviz.course import lessons
from tests.browser.editor_bar import latest_draft, menu_item
from tests.browser.room import Room
from tests.lessons.samples import SEVEN_ERRORS
from tests.server.process import Server

GOOD = "All checks passed (3 steps)."


def open_template(page: Page, server: Server) -> None:
    page.goto(f"{server.url}/edit")
    expect(page.get_by_label("Lesson title")).to_be_visible()
    page.get_by_role("radio", name="YAML").check()
    menu_item(page, "Open", "A lesson with commands").click()
    expect(page.get_by_text(GOOD)).to_be_visible()


@pytest.mark.proof
def test_draft_is_edited_validated_saved_and_opened(
    context: Callable[..., BrowserContext], server: Server, tmp_path: Path
) -> None:
    page = context().new_page()
    open_template(page, server)
    preview = page.frame_locator("iframe")
    expect(preview.get_by_text("Step 1 of 3")).to_be_visible()

    text = page.get_by_role("textbox", name="Lesson source (YAML)")
    text.click()
    page.keyboard.press("Control+End")
    expect(preview.get_by_text("Step 3 of 3")).to_be_visible()
    page.keyboard.press("Control+Space")
    expect(page.get_by_text("list the ids of the lessons to take next")).to_be_visible()
    page.keyboard.press("Escape")

    page.keyboard.type("stpes: 1")
    expect(page.get_by_text("Fix 1 error to run this lesson.")).to_be_visible()
    wrong = page.get_by_role("button", name="line 40 unknown key stpes")
    expect(wrong).to_be_visible()
    expect(page.get_by_role("button", name="Present", exact=True)).to_be_disabled()
    expect(page.get_by_text("Showing the last working version")).to_be_visible()
    for _ in range(len("stpes: 1")):
        page.keyboard.press("Backspace")
    expect(page.get_by_text(GOOD)).to_be_visible()

    held = latest_draft(page)
    page.reload()
    expect(page.get_by_text(GOOD)).to_be_visible()
    assert latest_draft(page) == held

    file = tmp_path / "mine.yaml"
    file.write_text(held.replace("leader: node1", "leader: node2"), "utf-8")
    page.locator("#file").set_input_files(file)
    expect(page.get_by_text("some checks failed")).to_be_visible()
    failing = page.get_by_role("button", name="expected node2, got node1")
    failing.click()
    expect(text).to_be_focused()
    big = tmp_path / "big.yaml"
    big.write_text("#" * 10_000_000, "utf-8")
    page.locator("#file").set_input_files(big)
    expect(page.get_by_text("too large to preview (10000 KB")).to_be_visible()

    with page.expect_download() as download:
        menu_item(page, "Share", "Download").click()
    assert download.value.suggested_filename == "my-lesson.yaml"
    assert Path(download.value.path()).read_text("utf-8") == file.read_text("utf-8")
    with page.context.expect_page() as opened:
        page.get_by_role("button", name="Present", exact=True).click()
    room = Room(opened.value)
    room.wait_until_open()
    expect(room.page.locator("[data-screen=projector]")).to_be_visible()
    assert (room.model("session.title"), room.model("step")) == ("My lesson", 0)

    page.goto(f"{server.url}/edit?exercise=elect-node3")
    expect(page.get_by_role("button", name="leader: expected node3, got none")).to_be_visible()
    page.get_by_text("settle", exact=True).click()
    page.keyboard.press("End")
    page.keyboard.press("Enter")
    page.keyboard.type("timeout: node3")
    page.keyboard.press("Escape")  # If the completion list has opened, Enter would accept it.
    page.keyboard.press("Enter")
    page.keyboard.type("settle: true")
    as_challenge = page.get_by_role("link", name="Try it as a challenge")
    expect(as_challenge).to_have_attribute("href", "/challenge/elect-node3")
    solved = page.get_by_role("link", name="Next exercise: Cause a split vote")
    expect(solved).to_be_visible()
    page.goto(f"{server.url}/edit?exercise=elect-node3")
    expect(solved).to_be_visible()


@pytest.mark.proof
def test_sandbox_run_can_be_exported_as_a_lesson(
    open_room: Callable[..., Room],
) -> None:
    room = open_room("/sandbox?nodes=3&seed=1&pre_vote=1")
    room.do("crash: 'node2'")
    expect(room.node("node2", "crashed")).to_be_visible()
    room.press("Export")
    dialog = room.page.get_by_role("dialog", name="Export")
    dialog.get_by_role("radio", name="Lesson").check()
    with room.page.expect_download() as download:
        dialog.get_by_role("button", name="Save Lesson").click()
    made = lessons.loads(Path(download.value.path()).read_text("utf-8"), "made.yaml")
    assert [command for step in made.steps for command in step.do] == [{"crash": "node2"}]
    room.page.evaluate("text => localStorage.setItem('raftviz:draft', text)", SEVEN_ERRORS)
    with room.page.context.expect_page() as opened:
        dialog.get_by_role("button", name="Edit as a lesson").click()
    editor = opened.value
    expect(editor.get_by_text("All checks passed (2 steps).")).to_be_visible()
    recording = latest_draft(editor)

    editor.get_by_role("button", name="Restore previous draft").click()
    expect(editor.get_by_text("Fix 7 errors to run this lesson.")).to_be_visible()
    expect(editor.get_by_role("list", name="Problems")).not_to_contain_text("`")
    editor.get_by_role("button", name="did you mean crash: node2?").click()
    expect(editor.locator(".cm-activeLine")).to_contain_text("kill: node2")
    menu_item(editor, "Open", "My lessons").click()
    editor.get_by_role("dialog", name="My lessons").get_by_role("button", name="Open").nth(
        1
    ).click()
    expect(editor.get_by_text("All checks passed (2 steps).")).to_be_visible()
    assert latest_draft(editor) == recording

    # The fixture fails the test if typing over a selection logs a console error.
    editor.get_by_role("textbox", name="Lesson source (YAML)").click()
    editor.keyboard.press("Control+A")
    editor.keyboard.type("id: a")
    expect(editor.get_by_text("Fix 3 errors to run this lesson.")).to_be_visible()
    assert latest_draft(editor) == "id: a"

    menu_item(editor, "Open", "A new challenge").click()
    expect(editor.get_by_text("The solution meets every goal in 1 move.")).to_be_visible()
    with editor.context.expect_page() as opened:
        editor.get_by_role("button", name="Try the challenge").click()
    expect(opened.value.get_by_text("Make node2 the leader").first).to_be_visible()


def test_exercise_is_solved_by_typing_in_the_yaml_view(
    context: Callable[..., BrowserContext], server: Server
) -> None:
    page = context().new_page()
    page.goto(f"{server.url}/edit?exercise=elect-node3")
    page.get_by_role("button", name="leader: expected node3, got none").click()
    expect(page.get_by_role("textbox", name="Lesson source (YAML)")).to_be_focused()
    page.get_by_text("settle", exact=True).click()
    page.keyboard.press("End")
    for command in ("timeout: node3", "settle: true"):
        page.keyboard.press("Enter")
        page.keyboard.insert_text(command)
        page.keyboard.press("Escape")  # If the completion list has opened, Enter would accept it.
    as_challenge = page.get_by_role("link", name="Try it as a challenge")
    expect(as_challenge).to_have_attribute("href", "/challenge/elect-node3")
    expect(page.get_by_role("link", name="Next exercise: Cause a split vote")).to_be_visible()

    # The fixture fails the test if typing over a selection logs a console error.
    page.keyboard.press("Control+A")
    page.keyboard.type("id: a")
    expect(page.locator(".cm-line")).to_have_text(["id: a"])
    page.keyboard.press("Enter")
    page.keyboard.press("Control+Space")
    expect(page.get_by_text("list the ids of the lessons to take next")).to_be_visible()


@pytest.mark.proof
def test_snippets_run_and_a_flat_question_shows_its_corrected_block(
    context: Callable[..., BrowserContext], server: Server
) -> None:
    page = context().new_page()
    open_template(page, server)
    page.get_by_role("button", name="Add a step").click()
    page.get_by_role("button", name="Add a question").click()
    expect(page.get_by_text("All checks passed (5 steps).")).to_be_visible()
    flat = "id: a\ntitle: A\nsummary: A\nsteps:\n- question: Q\n  choices: [a, b]\n  answer: a"
    file = {"name": "a.yaml", "mimeType": "text/yaml", "buffer": flat.encode()}
    page.locator("#file").set_input_files(file)
    expect(page.locator("#problems li")).to_have_count(1)
    block = page.locator("#problems code").last.inner_text()
    assert block == "ask:\n  question: Q\n  choices: [a, b]\n  answer: a"


def test_teach_page_starts_a_new_lesson_and_keeps_the_previous_one(
    context: Callable[..., BrowserContext], server: Server
) -> None:
    page = context().new_page()
    page.goto(f"{server.url}/edit")
    title = page.get_by_label("Lesson title")
    title.fill("First")
    page.goto(f"{server.url}/teach")
    page.get_by_role("link", name="Write a lesson").first.click()
    expect(title).to_have_value("My lesson")
    expect(page.get_by_text("Your previous lesson is kept")).to_be_visible()
    expect(page).to_have_url(f"{server.url}/edit")
    page.get_by_role("button", name="Restore previous draft").click()
    page.reload()
    expect(title).to_have_value("First")


def test_unfinished_status_is_cleared_before_the_next_check_ends(
    context: Callable[..., BrowserContext], server: Server
) -> None:
    page = context().new_page()
    page.goto(f"{server.url}/edit")
    page.get_by_role("button", name="Add a question").click()
    expect(page.locator("#state")).to_contain_text("A question is unfinished")
    page.route("**/api/draft", lambda _: None)
    page.get_by_role("button", name="Undo").click()
    expect(page.locator("#state")).to_have_text("Checking…")

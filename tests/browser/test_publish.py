"""Publishing a lesson from the browser, and reading it elsewhere."""

import base64
import csv
import json
import zlib
from collections.abc import Callable
from pathlib import Path
from urllib.parse import quote

import pytest
from playwright.sync_api import BrowserContext, FrameLocator, Locator, Page, expect

from raftviz.cli import main
from tests.browser.challenge_pane import download_in_new_tab, expect_solved, move
from tests.browser.editor_bar import latest_draft, menu_item
from tests.browser.room import Room
from tests.browser.sharing import FRAGMENT, SAMPLE, link_in
from tests.challenges.samples import LEADERS
from tests.server.process import Server
from tests.server.publishing_helpers import browser, post

Contexts = Callable[..., BrowserContext]


MARKUP = '"></script></iframe><img id=planted src=x>'
"""Text that would add an element wherever it was treated as HTML."""

QUESTION = {
    "title": f"Step {MARKUP}",
    "say": f"My own words. {MARKUP} [bad](javascript:alert(1)) ![image](/planted.png)",
    "notes": "Only for the presenter.",
    "ask": {
        "question": f"Who won? {MARKUP}",
        "choices": [f"node1 {MARKUP}", "Nobody"],
        "answer": f"node1 {MARKUP}",
        "why": f"It has a majority. {MARKUP}",
    },
}


def answer_question(reader: Page | FrameLocator) -> None:
    """Check that the step with `QUESTION` is shown as text, and answer it."""
    expect(reader.get_by_role("heading", name=f"Step {MARKUP}")).to_be_visible()
    expect(reader.get_by_text(f"My own words. {MARKUP}").first).to_be_visible()
    reader.get_by_role("button", name=f"node1 {MARKUP}").click()
    expect(reader.locator(".feedback")).to_have_text(f"Correct. It has a majority. {MARKUP}")
    expect(reader.locator("#planted, img[src*=planted], [href^=javascript]")).to_have_count(0)


def open_link(context: Contexts, url: str) -> Room:
    """Open a link in a browser that has never visited the server."""
    room = Room(context().new_page())
    room.page.goto(url)
    room.wait_until_open()
    return room


def test_markup_stays_text_in_a_link_an_embed_and_a_file(
    open_room: Callable[..., Room], tmp_path: Path
) -> None:
    source = json.dumps({"id": "a", "title": f"Mine {MARKUP}", "summary": "A", "steps": [QUESTION]})
    reader = open_room(f"/published#yaml={quote(source)}")
    page = reader.page
    expect(page).to_have_title(f"Mine {MARKUP} · raftviz")
    answer_question(page)
    reader.share()
    reader.press("Publish…")
    dialog = page.get_by_role("dialog", name="Publish")
    link, code = (link_in(dialog, name) for name in ("Permanent link", "Embed code"))
    assert QUESTION["notes"] not in source_in(link)
    with page.expect_download() as download:
        dialog.get_by_role("button", name="Download HTML").click()
    download.value.save_as(tmp_path / "lesson.html")

    (tmp_path / "course.html").write_text(f"<!doctype html><meta charset=utf-8>{code}", "utf-8")
    page.goto((tmp_path / "course.html").as_uri())
    expect(page.locator("body *")).to_have_attribute("title", f"Mine {MARKUP}")
    embed = page.frame_locator("iframe")
    answer_question(embed)
    target = f"/published?step=1#{link.partition('#')[2]}"
    expect(embed.get_by_role("link", name="Open in raftviz")).to_have_attribute("href", target)

    page.goto((tmp_path / "lesson.html").as_uri())
    answer_question(page)


@pytest.mark.proof
def test_recorded_lesson_is_published_and_read_on_another_server(
    context: Contexts, server: Server, start_server: Callable[..., Server], tmp_path: Path
) -> None:
    sandbox = open_link(context, f"{server.url}/sandbox?nodes=3&seed=1&play=no")
    sandbox.do("timeout: 'node1'", "advance: 100")
    with sandbox.page.context.expect_page() as opened:
        sandbox.press("Edit as a lesson")
    editor = opened.value
    expect(editor.get_by_text("All checks passed")).to_be_visible()
    head, _, rest = latest_draft(editor).partition("\ntitle: ")
    title = json.dumps(f"Mine {MARKUP}")
    edited = f"{head}\ntitle: {title}\n{rest.partition(chr(10))[2]}- {json.dumps(QUESTION)}\n"
    editor.get_by_role("radio", name="YAML").check()
    editor.locator(".cm-content").click()
    editor.keyboard.press("ControlOrMeta+A")
    editor.keyboard.insert_text(edited)
    preview = editor.frame_locator("#preview")
    expect(preview.get_by_role("heading", level=1)).to_have_text(f"Mine {MARKUP}")
    answer_question(preview)  # The preview follows the cursor into the new step.
    step = int(preview.locator(".embed-count").inner_text().split()[1])

    # Both clicks arrive before the dialog's module has loaded.
    menu_item(editor, "Share", "Publish").evaluate("it => { it.click(); it.click(); }")
    dialog = editor.get_by_role("dialog", name="Publish")
    expect(dialog.get_by_role("note")).to_contain_text("can read the answers")
    expect(dialog).to_have_count(1)
    expect(dialog).to_contain_text("HTTPS")  # This server cannot be framed by an HTTPS page.
    other = start_server()
    link, code = (
        link_in(dialog, name).replace(server.url, other.url)
        for name in ("Permanent link", "Embed code")
    )
    with editor.expect_download() as download:
        dialog.get_by_role("button", name="Download HTML").click()
    download.value.save_as(tmp_path / "lesson.html")
    editor.context.close()

    reader = open_link(context, link)
    expect(reader.page).to_have_title(f"Mine {MARKUP} · raftviz")
    for number in range(2, step + 1):
        reader.next_step()
        reader.expect_step(number)
    answer_question(reader.page)
    reader.share()
    with reader.page.context.expect_page() as opened:
        reader.page.get_by_role("link", name="Open a copy in the editor").click()
    expect(opened.value.get_by_text("All checks passed")).to_be_visible()
    assert "My own words." in latest_draft(opened.value)
    assert QUESTION["notes"] not in latest_draft(opened.value)

    (tmp_path / "course.html").write_text(f"<!doctype html><meta charset=utf-8>{code}", "utf-8")
    course = context().new_page()
    course.goto((tmp_path / "course.html").as_uri())
    expect(course.locator("body *")).to_have_attribute("title", f"Mine {MARKUP}")
    embed = course.frame_locator("iframe")
    for number in range(1, step):
        expect(embed.get_by_text(f"Step {number} of {step}")).to_be_visible()
        embed.get_by_role("button", name="Next step").click()
    answer_question(embed)
    target = link.removeprefix(other.url).replace("#", f"?step={step}#")
    expect(embed.get_by_role("link", name="Open in raftviz")).to_have_attribute("href", target)

    offline = Room(context(offline=True).new_page())
    offline.page.goto((tmp_path / "lesson.html").as_uri())
    for number in range(1, step):
        offline.expect_step(number)
        offline.next_step()
    answer_question(offline.page)


def test_share_links_of_a_draft_work_in_another_browser(context: Contexts, server: Server) -> None:
    author = Room(context().new_page())
    author.page.goto(f"{server.url}/healthz")
    save_draft = "text => localStorage.setItem('raftviz:draft', text)"
    author.page.evaluate(save_draft, SAMPLE)
    author.page.goto(f"{server.url}/draft")
    author.wait_until_open()
    author.next_step()
    author.expect_step(2)
    author.page.evaluate(save_draft, SAMPLE.replace("Your turn", "Edited in another tab"))
    author.page.reload()
    author.wait_until_open()
    author.press("Share")
    moment = link_in(author.page, "Link to this step")
    author.page.keyboard.press("Escape")
    author.do("crash: 'node2'")
    author.share()
    run = link_in(author.page, "Permanent link to this run")
    author.press("Publish…")
    assert (
        link_in(author.page, "Permanent link") == f"{server.url}/published#{moment.split('#')[1]}"
    )

    reader = open_link(context, moment)
    expect(reader.page.get_by_role("heading", name="Your turn")).to_be_visible()
    reader.page.locator(".choices").get_by_role("button", name="node3").click()
    expect(reader.page.get_by_text("Nobody else is running.")).to_be_visible()
    expect(reader.page.locator(".outcome[data-shown]")).to_be_visible()

    reader.page.goto(run)
    reader.wait_for("model.view.nodes.node2?.crashed")
    expect(reader.page.get_by_role("heading", name="The first vote")).to_be_visible()


def test_stored_link_opens_and_a_truncated_one_is_explained(
    context: Contexts, server: Server
) -> None:
    url = f"{server.url}/published{FRAGMENT}"
    page = open_link(context, url).page
    expect(page.get_by_role("heading", name="A timeout")).to_be_visible()
    page.locator("a.skip").press("Enter")
    expect(page.locator("#stage")).to_be_focused()
    expect(page).to_have_url(url)
    page.goto(url[:-20])
    expect(page.get_by_role("alertdialog")).to_contain_text("This link is incomplete")
    page.goto(f"{server.url}/embed?published=1{FRAGMENT[:-20]}")
    expect(page.get_by_role("alert")).to_contain_text("This link is incomplete")


def publish_challenge(context: Contexts, server: Server, source: str) -> Locator:
    """Open the editor's Publish dialog for a challenge."""
    editor = context().new_page()
    editor.goto(f"{server.url}/healthz")
    editor.evaluate("text => localStorage.setItem('raftviz:draft', text)", source)
    editor.goto(f"{server.url}/edit")
    menu_item(editor, "Share", "Publish").click()
    return editor.get_by_role("dialog", name="Publish")


def source_in(link: str) -> str:
    return zlib.decompress(base64.urlsafe_b64decode(link.rpartition(".")[2] + "===")).decode()


@pytest.mark.proof
def test_link_of_a_challenge_has_its_solution_only_on_request(
    context: Contexts, server: Server
) -> None:
    dialog = publish_challenge(context, server, LEADERS)
    link = link_in(dialog, "Permanent link")
    expect(dialog).to_contain_text("only as a link")
    expect(dialog.get_by_role("alert")).to_have_count(0)
    expect(dialog.get_by_role("heading", level=3)).to_have_text(["Permanent link"])
    assert "node2" not in source_in(link)
    dialog.get_by_label("Include the solution").check()
    expect(dialog.get_by_role("note")).to_contain_text("can read the solution")
    expect(dialog.get_by_role("textbox")).not_to_have_value(link)
    assert "timeout: node2" in source_in(link_in(dialog, "Permanent link"))


def test_published_challenge_is_solved_handed_in_and_graded(
    context: Contexts, server: Server, tmp_path: Path
) -> None:
    source = post(browser(), "/api/publish", LEADERS)["source"]
    data = base64.urlsafe_b64encode(zlib.compress(source.encode())).decode().rstrip("=")
    link = f"{server.url}/published#lesson=1.{len(data)}.{data}"
    student = open_link(context, link)
    page, folder = student.page, tmp_path / "work"
    expect(page.get_by_text("Start an election").first).to_be_visible()
    move(student, "node1", "Isolate")
    move(student, "node2", "Time out")
    with page.expect_download() as download:
        page.locator(".challenge button.primary:visible").click()
    download.value.save_as(folder / "ann.json")
    assert download_in_new_tab(page, link) == (folder / "ann.json").read_text("utf-8")
    page.evaluate("navigator.clipboard.writeText = async (text) => { window.copied = text }; 0")
    student.press("Copy replay link")
    replay = page.wait_for_function("() => window.copied").json_value()
    (folder / "bob.txt").write_text(replay, "utf-8")
    expect_solved(open_link(context, replay), 2)

    (original := tmp_path / "leaders.yaml").write_text(LEADERS, "utf-8")
    grades = tmp_path / "grades.csv"
    assert main(["grade", str(folder), "--challenge", str(original), "-o", str(grades)]) == 0
    rows = csv.DictReader(grades.read_text("utf-8-sig").splitlines())
    assert [(row["result"], row["moves"]) for row in rows] == [("solved", "2")] * 2


def test_dialog_warns_of_failed_checks_and_a_temporary_address(
    context: Contexts, server: Server
) -> None:
    dialog = publish_challenge(context, server, LEADERS + "    - heal: true\n")
    expect(dialog.get_by_role("alert").get_by_role("listitem")).to_have_count(1)
    expect(dialog).not_to_contain_text("temporary")
    dialog.page.keyboard.press("Escape")
    expect(dialog).to_have_count(0)
    dialog.page.evaluate("document.documentElement.dataset.shared = 'http://192.0.2.1:5000'")
    menu_item(dialog.page, "Share", "Publish").click()
    expect(dialog.get_by_text("temporary")).to_contain_text("http://192.0.2.1:5000")

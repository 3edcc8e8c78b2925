"""A what-if in a lecture file: in Chromium, Firefox and WebKit, and in a sandboxed frame.

Run this after you change `features/lecture_file`, `controllers/file_page.js` or the engine. WebKit
needs Debian's `webkit2gtk-driver` and `xvfb`.
"""

import re
from collections.abc import Callable
from pathlib import Path

import pytest
from playwright.sync_api import BrowserContext, expect

from tests.browser.firefox import Firefox
from tests.browser.live_page import open_item, shown_frame, shown_room
from tests.browser.webkit import WebKit
from tests.live_file import write_live_file

SHORT_CASE = "test_what_if_in_a_sandboxed_frame"

LESSON = "document.querySelector('iframe:only-of-type')?.contentWindow.raftviz"
"""The console API of the page on screen."""


@pytest.fixture(scope="module")
def file(lecture_engine: str, tmp_path_factory: pytest.TempPathFactory) -> Path:
    path = tmp_path_factory.mktemp("live") / "lecture.html"
    return write_live_file(path, lecture_engine, "partition", "election")


def test_what_if(window: Firefox | WebKit, file: Path) -> None:
    window.open(f"{file.as_uri()}#1.3p")
    window.wait_for(f"{LESSON}?.model().classroom.projecting")
    last = window.evaluate(f"{LESSON}.model().seq")
    window.evaluate(f"{LESSON}.dispatch({{type: 'gesture', commands: [{{crash: 'node1'}}]}})")
    window.wait_for(f"{LESSON}.model().branch !== 'main' && {LESSON}.model().seq > {last}")
    window.evaluate(f"{LESSON}.dispatch({{type: 'forward'}})")
    window.expect(f"{LESSON}.model().branch", "main")

    window.evaluate("location.hash = 'sandbox/sandbox?nodes=4'")
    window.expect(f"{LESSON}?.model().room && {LESSON}.model().nodes.length", 4)
    window.evaluate(f"{LESSON}.dispatch({{type: 'showBug', name: 'vote-twice'}})")
    window.wait_for("location.hash.startsWith('#sandbox/run?bug=')")
    assert not window.evaluate(f"{LESSON}.model().error")


def test_what_if_in_a_sandboxed_frame(context: Callable[..., BrowserContext], file: Path) -> None:
    course = file.with_name("course.html")
    frame = f'<iframe sandbox="allow-scripts" width="1200" height="700" src="{file.name}#1.3p">'
    course.write_text(f"<!doctype html>{frame}</iframe>", "utf-8")
    page = context(offline=True, may_log="Permissions policy violation").new_page()
    page.goto(course.as_uri())
    framed = page.locator("iframe").element_handle().content_frame()
    assert framed is not None
    room = shown_room(framed)
    room.do_to_node("node1", "Crash")
    expect(room.node("node1", "crashed")).to_be_visible()
    room.press("Back to lesson")
    expect(room.node("node1", "leader")).to_be_visible()

    page.keyboard.press("Escape")
    room.button("All lessons").click()
    framed.get_by_role("link", name="Sandbox").click()
    form = shown_room(framed).open_setup()  # The frame forbids forms.
    form.locator("input[name=nodes][value='4']").dispatch_event("click")
    with framed.expect_navigation(url=re.compile("nodes=4")):
        form.get_by_role("button", name="New sandbox").click()
    expect(framed.frame_locator("iframe:only-of-type").locator("[data-node-line]")).to_have_count(4)


def test_experiment_and_bug_run_survive_a_reload(
    context: Callable[..., BrowserContext], file: Path
) -> None:
    page = context(offline=True, cold=True, may_log="rejected open: gone").new_page()
    page.goto(f"{file.as_uri()}#1.3")
    shown_room(page).do_to_node("node1", "Crash")
    page.reload()
    room = shown_room(page)
    expect(room.node("node1", "crashed")).to_be_visible()
    assert room.model("classroom.upcoming.title") == "Leader election"

    room.evaluate("raftviz.dispatch({type: 'showBug', name: 'vote-twice'})")
    expect(page).to_have_url(re.compile(r"#1\.3/run\?bug="))
    page.reload()
    shown_room(page).page.locator(".bug-guide").wait_for()
    page.go_back()
    lesson = page.frame_locator("iframe:only-of-type")
    expect(lesson.get_by_role("button", name=re.compile("^node1 .*crashed"))).to_be_visible()


def test_closing_task_survives_a_reload(context: Callable[..., BrowserContext], file: Path) -> None:
    page = context(offline=True, cold=True, may_log="rejected open: gone").new_page()
    page.goto(f"{file.as_uri()}#2.99")
    room = shown_room(page)
    room.evaluate("raftviz.dispatch({type: 'tryOut'})")
    task = room.page.locator(".lesson-task").text_content()

    page.reload()
    frame = shown_frame(page)
    expect(frame.locator(".lesson-task")).to_have_text(task)
    expect(frame.get_by_role("button", name="Back to lesson")).to_be_visible()
    expect(frame.locator("[data-engine=loading]")).to_be_visible()
    room = shown_room(page)
    expect(frame.locator(".lesson-task")).to_have_text(task)
    room.press("Back to lesson")
    room.wait_for("model.lesson")


def test_clicker_with_arrow_keys_passes_through_a_sandbox(
    context: Callable[..., BrowserContext], file: Path, tmp_path: Path
) -> None:
    sandbox = '<li data-place="0-1" data-sandbox="nodes=3"><a><strong>Run</strong></a></li>'
    second = re.search(r'<li [^>]*data-lesson="election"', text := file.read_text("utf-8"))[0]
    (tmp_path / "deck.html").write_text(text.replace(second, sandbox + second), "utf-8")
    page = context(offline=True).new_page()
    page.goto(f"{(tmp_path / 'deck.html').as_uri()}#0-1p")
    shown_room(page)
    for _ in range(3):  # The last two arrive while the lesson loads.
        page.keyboard.press("ArrowRight")
    expect(page).to_have_url(re.compile(r"#3\.3p$"))
    assert shown_room(page).model("step") == 2
    for _ in range(3):
        page.keyboard.press("ArrowLeft")
    expect(page).to_have_url(re.compile(r"#0-1p"))


def test_chinese_file_has_tasks_and_licenses(
    context: Callable[..., BrowserContext], lecture_engine: str, tmp_path: Path
) -> None:
    path = write_live_file(tmp_path / "zh.html", lecture_engine, "possible-logs", "--lang", "zh")
    page = context(offline=True, cold=True).new_page()
    page.goto(f"{path.as_uri()}#")
    page.locator("#licenses summary").click()
    expect(page.locator("#licenses")).to_contain_text("Mozilla Public License")
    room = open_item(page, "1.99")
    room.evaluate("raftviz.dispatch({type: 'tryOut'})")
    expect(room.page.locator(".lesson-task")).to_contain_text("node3")


def test_file_that_was_cut_short_is_a_recording(
    context: Callable[..., BrowserContext], file: Path, tmp_path: Path
) -> None:
    (tmp_path / "cut.html").write_bytes(file.read_bytes()[:-3_000_000])
    page = context(offline=True, may_log="Error").new_page()
    page.goto(f"{(tmp_path / 'cut.html').as_uri()}#sandbox")
    expect(page.locator("[data-problem=download]")).to_be_visible()
    open_item(page, "2").next_step()

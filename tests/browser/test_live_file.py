"""A lecture file that has the engine. `prove_live_file.py` has the other browsers and frames."""

from collections.abc import Callable
from pathlib import Path

import pytest
from playwright.sync_api import BrowserContext, expect

from raftviz.cli import main
from tests.browser.live_page import open_item, shown_frame, shown_room
from tests.live_file import write_live_file

pytestmark = pytest.mark.integration

TASK = "Crash node2"

LESSON = f"""
id: short
title: Short
summary: ""
recap: Two of three nodes are enough.
try: |
  - Ask [another page](/possible).
  - {TASK}.
steps:
  - title: Three followers
  - title: An election
    do: [timeout: node1, settle: true]
  - title: The end
"""


@pytest.fixture(scope="module")
def file(lecture_engine: str, tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("live")
    (folder / "short.yaml").write_text(LESSON, "utf-8")
    return write_live_file(folder / "short.html", lecture_engine, str(folder / "short.yaml"))


def test_student_experiments_before_python_has_started_and_keeps_the_place(
    context: Callable[..., BrowserContext], file: Path
) -> None:
    page = context(offline=True, cold=True).new_page()
    # Such a device starts Python only at the first action.
    page.add_init_script("Object.defineProperty(navigator, 'deviceMemory', { value: 1 })")
    page.goto(file.as_uri())
    room = shown_room(page)
    room.next_step()
    room.wait_until_idle()
    assert not page.workers
    room.node("node1", "leader").click()
    room.menu().get_by_role("button", name="Crash", exact=True).click()
    expect(room.page.locator("[data-engine=loading]")).to_be_visible()
    expect(room.node("node1", "crashed")).to_be_visible()
    room.press("Back to lesson")
    expect(room.node("node1", "leader")).to_be_visible()

    room.evaluate("raftviz.dispatch({type: 'why', question: {kind: 'all', at: 3}})")
    room.wait_for("model.waits?.found.length")
    room.press("More options")
    expect(room.button("Presenter notes")).to_have_count(0)
    room.page.get_by_role("button", name="All lessons").dispatch_event("click")
    page.get_by_role("link", name="Resume at step 2").click()
    room = shown_room(page)
    room.expect_step(2)
    room.next_step()
    room.press("Summary")
    expect(room.page.locator(".completion .end-part li")).to_have_text([f"{TASK}."])
    room.button("All lessons").click()
    expect(page.get_by_role("link", name="Short").locator(".mark-correct")).to_be_visible()


def test_reload_during_an_experiment_keeps_the_projector_view(
    context: Callable[..., BrowserContext], file: Path
) -> None:
    page = context(offline=True, cold=True, may_log="rejected open: gone").new_page()
    page.goto(f"{file.as_uri()}#1.2p")
    room = shown_room(page)
    room.button("Crash leader").dispatch_event("click")
    expect(room.node("node1", "crashed")).to_be_visible()

    page.add_init_script("Worker.prototype.postMessage = () => {}")  # Python never starts again.
    page.reload()
    frame = shown_frame(page)
    expect(frame.locator("html")).to_have_attribute("data-screen", "projector")
    assert page.url.endswith("#1.2p")


def test_file_is_a_recording_where_workers_are_forbidden(
    context: Callable[..., BrowserContext], file: Path, tmp_path: Path
) -> None:
    policy = """<meta http-equiv="Content-Security-Policy" content="worker-src 'none'">"""
    strict = tmp_path / "strict.html"
    strict.write_text(file.read_text("utf-8").replace("<head>", f"<head>{policy}", 1), "utf-8")
    page = context(offline=True, cold=True, may_log="worker-src").new_page()
    page.goto(strict.as_uri())
    expect(page.locator("[data-problem=browser]")).not_to_have_attribute("hidden", "")
    expect(
        page.frame_locator("iframe:only-of-type").locator(".warning-bar:visible")
    ).to_be_visible()

    room = open_item(page, "1.3")
    room.press("Summary")
    summary = room.page.locator(".completion")
    expect(summary).to_contain_text("Two of three nodes")
    expect(summary).not_to_contain_text(TASK)
    assert not room.evaluate("raftviz.model().may('crash')")
    room.button("All lessons").click()
    expect(page.locator("[data-problem=browser]")).to_be_visible()
    expect(page.locator("#sandbox")).to_be_hidden()


def test_sandbox_has_no_toolbar_until_python_has_started(
    context: Callable[..., BrowserContext], file: Path
) -> None:
    page = context(offline=True, cold=True).new_page()
    page.add_init_script("Worker.prototype.postMessage = () => {}")  # Python never starts.
    page.goto(f"{file.as_uri()}#sandbox")
    frame = page.frame_locator("iframe:only-of-type")
    expect(
        frame.locator("[data-engine=loading]").get_by_role("button", name="Cancel")
    ).to_be_visible()
    expect(frame.locator("#bar").get_by_role("button")).to_have_count(0)


def test_long_recording_says_at_once_what_it_is_and_lists_its_lessons(
    context: Callable[..., BrowserContext], tmp_path: Path
) -> None:
    names = [tmp_path / f"short-{number}.yaml" for number in range(15)]
    for name in names:
        name.write_text(LESSON.replace("id: short", f"id: {name.stem}"), "utf-8")
    recording = tmp_path / "recording.html"
    assert main(["export", *map(str, names), "--no-engine", "-o", str(recording)]) == 0
    page = context(offline=True, cold=True).new_page()
    page.goto(recording.as_uri())
    expect(page.locator("[data-problem=missing]")).to_be_in_viewport()
    expect(page.get_by_role("link", name="Short").last).not_to_be_in_viewport()
    expect(page.get_by_role("link", name="Sandbox")).to_have_count(0)

    linked = page.context.new_page()
    linked.goto(f"{recording.as_uri()}#2")
    expect(shown_room(linked).page.locator(".warning-bar:visible")).to_be_visible()

    readable = context(cold=True, java_script_enabled=False).new_page()
    readable.goto(recording.as_uri())
    texts = readable.locator(".readable > h2")
    expect(texts.first).not_to_be_in_viewport()  # The table of contents comes first.
    readable.get_by_role("link", name="Short").last.click()
    expect(texts.last).to_be_in_viewport()

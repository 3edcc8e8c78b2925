"""A lecture's offline file in Chromium, Firefox and WebKit, on its own and inside a frame.

Run this after you change `features/lecture_file`, or how a lesson is presented. WebKit needs
Debian's `webkit2gtk-driver` and `xvfb`.
"""

import re
from collections.abc import Callable
from html import escape
from pathlib import Path

import pytest
from playwright.sync_api import BrowserContext, expect

from raftviz import notebook
from raftviz.cli import main
from raftviz.course import lessons
from tests.browser.firefox import Firefox
from tests.browser.lecture_file import write_lecture
from tests.browser.webkit import WebKit

SHORT_CASE = "test_file_presents_in_a_sandboxed_frame"

PAGE_DOWN = "\ue00f"
"""WebDriver's code for the key that a clicker sends."""

SLIDES = """
id: slides
title: Two slides
summary: Definitions.
level: beginner
steps:
  - {title: Safety, slide: true, say: Nothing bad happens.}
  - {title: Liveness, slide: true, say: Something good happens.}
"""

RECORD_PLACES = """(file) => {
  file.places = [];
  file.addEventListener('message', () => file.places.push(file.location.hash));
}"""

SETTLED_LESSON = """async (file) => {
  const [frame, other] = file.document.querySelectorAll('iframe');
  const { raftviz } = (!other && frame === file.document.activeElement && frame.contentWindow) || {};
  if (!raftviz) return null;
  // The frame's promises never settle if the file removes it meanwhile.
  const isSettled = await Promise.race([
    raftviz.settled().then(() => true),
    new Promise((resolve) => frame.contentWindow.addEventListener('pagehide', () => resolve(false))),
  ]);
  if (!isSettled) return null;
  const { lesson, ended, error } = raftviz.model();
  return { id: lesson.id, ended, error };
}"""
"""Script that describes the lesson on screen, or returns null while the file changes lessons."""


def click(window: Firefox | WebKit) -> None:
    keys = [{"type": each, "value": PAGE_DOWN} for each in ("keyDown", "keyUp")]
    window.perform([{"type": "key", "id": "clicker", "actions": keys}])


def places_of(names: list[str]) -> set[str]:
    """Return the address of every presented step in a lecture."""
    return {
        f"#{number}.{step + 1}p"
        for number, name in enumerate(names, 1)
        for step in range(len(lessons.find(name).steps))
    }


@pytest.mark.parametrize("is_framed", [False, True], ids=["alone", "framed"])
def test_clicker_reaches_every_step(
    window: Firefox | WebKit, is_framed: bool, tmp_path: Path
) -> None:
    (tmp_path / "slides.yaml").write_text(SLIDES, "utf-8")
    names, path = [str(tmp_path / "slides.yaml"), "election"], tmp_path / "lecture.html"
    assert main(["export", *names, "-o", str(path)]) == 0
    if is_framed:  # A script could not look into a frame that shows another file.
        frame = f'<iframe width="1200" height="700" srcdoc="{escape(path.read_text("utf-8"))}">'
        path.write_text(f"<!doctype html><meta charset=utf-8>{frame}</iframe>", "utf-8")
    file = "frames[0]" if is_framed else "window"
    window.open(path.as_uri())
    window.wait_for(f"{file}.document.getElementById('lecture')?.hidden === false")
    window.evaluate(f"({RECORD_PLACES})({file})")
    window.evaluate(f"{file}.document.getElementById('present').focus()")
    click(window)
    while not (shown := window.wait_for(f"({SETTLED_LESSON})({file})"))["ended"]:
        assert not shown["error"]
        click(window)
    assert shown["id"] == "election", "a lesson of slides has no summary"
    assert set(window.evaluate(f"{file}.places")) == places_of(names)


def test_single_lesson_plays(window: Firefox | WebKit, tmp_path: Path) -> None:
    assert main(["export", "election", "-o", str(tmp_path / "lesson.html")]) == 0
    window.open((tmp_path / "lesson.html").as_uri())
    window.follow(lessons.run(lessons.find("election")))


def test_file_presents_in_a_sandboxed_frame(
    context: Callable[..., BrowserContext], tmp_path: Path
) -> None:
    frame = f'<iframe sandbox="allow-scripts" width="1200" height="700" src="{write_lecture(tmp_path).name}">'
    (tmp_path / "course.html").write_text(f"<!doctype html>{frame}</iframe>", "utf-8")
    page = context(offline=True, may_log="Permissions policy violation").new_page()
    page.goto((tmp_path / "course.html").as_uri())
    file = page.frame_locator("iframe")
    file.get_by_role("link", name="Second").click()
    lesson = file.frame_locator("iframe")
    lesson.get_by_role("button", name="Next step").click()
    expect(lesson.get_by_role("heading", name="The end of Second")).to_be_visible()
    lesson.get_by_role("button", name="All lessons").click()
    file.get_by_role("button", name="Present").click()
    expect(file.locator("iframe")).to_be_focused()
    page.keyboard.press("PageDown")
    expect(lesson.locator("html")).to_have_attribute("data-screen", "projector")
    expect(lesson.get_by_role("heading", name="The end of First")).to_be_visible()


def test_student_answers_on_a_phone_and_keeps_the_answer(
    context: Callable[..., BrowserContext], tmp_path: Path
) -> None:
    path = tmp_path / "lecture.html"
    assert main(["export", "election", "same-partition", "-o", str(path)]) == 0
    steps = lessons.run(lessons.find("election")).steps
    step = next(each for each in steps if each.ask or each.predict)
    page = context(offline=True, viewport={"width": 390, "height": 664}, has_touch=True).new_page()
    page.goto(f"{path.as_uri()}#1.{step.index + 1}")
    lesson = page.frame_locator("iframe")
    lesson.locator(".question button").first.tap()
    answered = lesson.locator(".question [data-mark=right]")
    expect(answered).to_be_visible()
    page.reload()
    expect(answered).to_be_visible()
    page.goto("about:blank")
    page.goto(f"{path.as_uri()}#1.{len(steps)}")
    lesson.get_by_role("button", name="Summary").tap()
    lesson.get_by_role("button", name=lessons.find("same-partition").title).tap()
    expect(page).to_have_url(re.compile(r"#2\.1$"))
    expect(page.locator("iframe[title='Leader election']")).to_have_count(0)
    lesson.get_by_role("button", name="All lessons").tap()
    expect(page.get_by_role("button", name="Present")).to_be_visible()
    page.go_back()
    expect(page.locator("iframe")).to_have_attribute("title", lessons.find("same-partition").title)


def test_step_shows_another_protocol_beside_its_run(
    context: Callable[..., BrowserContext], tmp_path: Path
) -> None:
    path = tmp_path / "lesson.html"
    assert main(["export", "same-partition", "--step", "4", "-o", str(path)]) == 0
    page = context(offline=True).new_page()
    page.goto(path.as_uri())
    expect(page.locator(".stage-picture:visible")).to_have_count(2)
    page.reload()
    expect(page.locator(".stage-picture:visible")).to_have_count(2)


def test_single_lesson_plays_in_a_notebooks_frame(
    context: Callable[..., BrowserContext], tmp_path: Path
) -> None:
    lesson = lessons.find("election")
    frame = notebook.player(lesson, lang="en")._repr_html_()
    (tmp_path / "notebook.html").write_text(f"<!doctype html><meta charset=utf-8>{frame}", "utf-8")
    page = context(offline=True).new_page()
    page.goto((tmp_path / "notebook.html").as_uri())
    player = page.frame_locator("iframe")
    player.get_by_role("link", name="Skip to the cluster").press("Enter")
    player.get_by_role("button", name="Next step").click()
    expect(player.get_by_role("heading", name=lesson.steps[1].title)).to_be_visible()

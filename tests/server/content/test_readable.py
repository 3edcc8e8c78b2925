"""The plain markup of a lecture's file, which viewers show when they run no scripts."""

import re
from html import unescape

import pytest

from raftviz.course import lessons
from raftviz.course.lessons.translations import translate_run
from raftviz.server.export import lesson_item
from raftviz.server.http.offline_file import render_wrapper
from tests.lessons.cached_runs import played
from tests.lessons.slide_lessons import PICTURE
from tests.server.offline_files import baked, only_page

LESSON = f"""
id: own
title: Own
summary: A short lesson.
recap: The recap.
steps:
  - title: A <b>slide</b>
    slide: {PICTURE}
    notes: A private note.
  - title: Links
    say: >
      [Inside](/lesson/election), [outside](https://raft.github.io/), <script>alert(1)</script>
      and ![a picture](https://example.com/a.png).
    ask: {{question: "Who leads?", choices: [Ann, Nobody], answer: Nobody, why: No timer has fired.}}
"""


def own_item(*, is_for_teacher: bool = False):
    run = lessons.run(lessons.loads(LESSON, "own.yaml"))
    return lesson_item(run, "en", is_for_teacher=is_for_teacher)


def steps_of(markup: str) -> list[str]:
    return re.findall(r'<section class="readable-step">(.*?)</section>', markup, re.DOTALL)


def unfolded(markup: str) -> str:
    return re.sub(r"<details>.*?</details>", "", markup, flags=re.DOTALL)


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "zh"])
def test_each_step_has_its_text_its_picture_and_its_logs(language: str) -> None:
    run = played("election")
    shown = steps_of(lesson_item(run, language)["markup"])
    for step, markup in zip(translate_run(run, language).steps, shown, strict=True):
        assert step.title in unescape(markup)
        assert re.sub(r"<[^>]*>", "", step.say_html) in re.sub(r"<[^>]*>", "", markup)
        assert "<svg" in markup and "<table" in markup


@pytest.mark.slow
def test_only_a_question_hides_that_a_leader_is_outdated() -> None:
    run = played("two-sides")
    shown = steps_of(lesson_item(run, "en")["markup"])
    marked = [step for step, markup in zip(run.steps, shown, strict=True) if "old-leader" in markup]
    assert marked and not any(step.ask or step.predict for step in marked)


@pytest.mark.slow
def test_link_of_a_lesson_leads_to_its_text() -> None:
    markup = own_item()["markup"]
    target = re.findall(r'<a href="#([^"]+)"><strong>Own', markup)
    assert target and target == re.findall(r'<section class="readable" id="([^"]+)"', markup)


@pytest.mark.slow
def test_answer_is_folded() -> None:
    _, asking = steps_of(own_item()["markup"])
    assert "No timer has fired." in asking and "No timer has fired." not in unfolded(asking)
    assert all(each in unfolded(asking) for each in ("Who leads?", "Ann", "Nobody"))


@pytest.mark.essential
@pytest.mark.slow
def test_only_the_teachers_copy_has_the_notes() -> None:
    assert "A private note." in own_item(is_for_teacher=True)["markup"]
    students = own_item()["markup"]
    assert "A private note." not in students
    assert "<details>" not in steps_of(students)[0], "not even a placeholder for the notes"


@pytest.mark.slow
def test_text_stays_text_and_needs_no_server() -> None:
    markup = "".join(steps_of(own_item()["markup"]))
    assert "<b>" not in markup and "<script" not in markup
    assert re.findall(r'(?:href|src)="([^"]*)"', markup) == [PICTURE, "https://raft.github.io/"]
    assert "Inside" in markup


@pytest.mark.slow
def test_slide_picture_is_stored_once_and_reaches_the_interactive_page() -> None:
    file = render_wrapper("Own", "en").around([own_item()])
    assert file.count(PICTURE) == 1
    steps = baked(only_page(file))["open"]["session"]["lesson"]["steps"]
    assert steps[0]["picture"] == PICTURE
    assert PICTURE not in only_page(file.replace(PICTURE, "data:,"))

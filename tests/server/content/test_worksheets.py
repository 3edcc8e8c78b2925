"""Printable worksheets of a lesson's questions, with or without answers."""

import re
from html import unescape

import pytest
import requests

from raftviz.course import lessons
from raftviz.course.lessons.translations import translate_run
from raftviz.server.content.worksheets import build_worksheet, step_scenes
from tests.lessons.cached_runs import played
from tests.server.process import DEADLINE, Server


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "zh"])
def test_only_the_answer_key_shows_answers(server: Server, language: str) -> None:
    run = translate_run(played("partition"), language)
    asking = [step for step in run.steps if step.ask or step.predict]
    blank, answered = (
        unescape(
            requests.get(
                f"{server.url}/lesson/partition/sheet?answers={answers}&lang={language}",
                timeout=DEADLINE,
            ).text
        )
        for answers in ("no", "yes")
    )
    assert blank.count("<svg") == len({step.end_seq for step in asking})
    for step in asking:
        question = step.ask or step.predict
        assert question is not None
        assert question.question in blank and question.question in answered
        assert question.why not in blank and question.why in answered
    assert 'class="right"' not in blank
    assert answered.count('class="right"') == len(asking)


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "zh"])
@pytest.mark.parametrize("lesson", ["predict-it", "course-quiz"])
def test_step_text_is_included_without_revealing_the_previous_answer(
    lesson: str, language: str
) -> None:
    run = translate_run(played(lesson), language)
    before = None
    for item, step in zip(build_worksheet(run, language).items, run.steps, strict=True):
        assert item.html == step.say_html
        (answer,) = (choice.text for choice in item.choices if choice.right)
        if before and not before.isdecimal():  # A number can appear in the text by coincidence.
            printed = re.sub(r"<[^>]*>", " ", item.html)
            words = re.findall(r"[\w=]+", f"{item.title} {printed}", re.ASCII)
            assert before not in words, item.title
        before = answer


def test_only_the_answer_key_marks_an_old_leader(server: Server) -> None:
    blank, answered = (
        requests.get(
            f"{server.url}/lesson/two-sides/sheet?answers={answers}", timeout=DEADLINE
        ).text
        for answers in ("no", "yes")
    )
    assert "old-leader" not in blank
    assert "picture-old-leader" in answered and 'data-role="old-leader"' in answered


def test_worksheet_shows_the_compared_protocol() -> None:
    lesson = lessons.loads(BESIDE, "beside.yaml")
    (item,) = build_worksheet(lessons.run(lesson), "en").items
    assert item.beside == "multipaxos"
    assert item.scene and item.other
    assert [(each.rows[0].role, each.rows[0].term) for each in (item.scene, item.other)] == [
        ("candidate", "term 1"),
        ("preparing", "ballot 11"),
    ]


BESIDE = """
id: beside
title: Beside
summary: Two protocols.
steps:
  - do: {timeout: node1}
    beside: multipaxos
    ask: {question: "Who asks?", choices: [node1, node2], answer: node1}
"""


@pytest.mark.parametrize(
    ("address", "status"),
    [("/lesson/nothing/sheet", 404), ("/lesson/election/sheet?answers=perhaps", 400)],
)
def test_invalid_worksheet_request_is_rejected(server: Server, address: str, status: int) -> None:
    assert requests.get(server.url + address, timeout=DEADLINE).status_code == status


@pytest.mark.slow
@pytest.mark.parametrize("lesson", ["log-repair", "leadership-transfer"])
def test_picture_shows_every_entry_that_its_table_shows(lesson: str) -> None:
    run = played(lesson)
    for step in run.steps:
        shown, _ = step_scenes(run, step, "en", verdicts=True)
        entries = [cell for row in shown.rows for cell in row.cells if cell.kind]
        assert len(re.findall(r"picture-(?:open|committed)\b", shown.svg)) == len(entries), (
            step.title
        )

"""The sheet of a lesson: its questions on paper, without or with the answers."""

from __future__ import annotations

import re
from html import unescape

import pytest
import requests

from raftviz import lessons
from raftviz.lessons.translations import translate_run
from raftviz.server.content.worksheets import build_worksheet
from tests.lessons.played import played
from tests.server.process import DEADLINE, Server


@pytest.mark.parametrize("language", ["en", "zh"])
def test_a_sheet_asks_and_its_second_copy_answers(server: Server, language: str) -> None:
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


@pytest.mark.parametrize("language", ["en", "zh"])
@pytest.mark.parametrize("lesson", ["predict-it", "course-quiz"])
def test_a_question_has_the_text_of_its_step_which_keeps_the_answer_before_it(
    lesson: str, language: str
) -> None:
    run = translate_run(played(lesson), language)
    before = None
    for item, step in zip(build_worksheet(run, language).items, run.steps, strict=True):
        assert item.html == step.say_html
        (answer,) = (choice.text for choice in item.choices if choice.right)
        if before and not before.isdecimal():  # A number may stand there for something else.
            words = re.findall(r"[\w=]+", f"{item.title} {item.html}", re.ASCII)
            assert before not in words, item.title
        before = answer


def test_a_sheet_shows_the_other_protocol_of_a_step() -> None:
    lesson = lessons.loads(BESIDE, "beside.yaml")
    (item,) = build_worksheet(lessons.run(lesson), "en").items
    assert item.beside == "multipaxos"
    assert item.scene and item.other
    assert [item.scene.rows[0].role, item.other.rows[0].role] == [
        "candidate, term 1",
        "preparing, ballot 11",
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
def test_what_there_is_not_is_refused(server: Server, address: str, status: int) -> None:
    assert requests.get(server.url + address, timeout=DEADLINE).status_code == status

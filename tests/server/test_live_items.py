"""The source that a lesson's item gives to the engine of a lecture file."""

import pytest

from raftviz.course import lessons
from raftviz.server.export import lesson_item
from raftviz.server.http.offline_file import render_wrapper
from tests.lessons.slide_lessons import ONLY_SLIDES, PICTURE
from tests.server.offline_files import baked, only_page

pytestmark = pytest.mark.slow

LESSON = """
# SECRET comment
id: own
title: Own
summary: ""
steps:
  - title: An election
    notes: SECRET note
    do: [timeout: node1, settle: true]
challenge:
  kind: make
  say: Elect node2.
  success: node2 won.
  allow: [timeout]
  goals: [{text: Elect node2, expect: {leader: node2}}]
  hints: [SECRET hint]
  solution: [timeout: node2, settle: true]
"""


def file_of(run: lessons.Run, *, is_for_teacher: bool = False) -> str:
    item = lesson_item(run, "en", is_live=True, is_for_teacher=is_for_teacher)
    return render_wrapper("Lecture", "en").around([item])


@pytest.mark.parametrize("is_for_teacher", [False, True])
def test_source_repeats_the_run_without_notes_or_a_solution(is_for_teacher: bool) -> None:
    run = lessons.run(lessons.loads(LESSON, "own.yaml"))
    source = baked(only_page(file_of(run, is_for_teacher=is_for_teacher)), "source")
    assert "SECRET" not in source
    published = lessons.loads(source, "own.yaml")
    assert not published.challenge.solution
    assert lessons.run(published).simulation.records() == run.simulation.records()


def test_source_does_not_repeat_a_picture() -> None:
    file = file_of(lessons.run(lessons.loads(ONLY_SLIDES, "talk.yaml")))
    assert PICTURE in baked(only_page(file), "source")
    assert PICTURE not in only_page(file.replace(PICTURE, "data:,"))

"""Values in a Raft lesson's `given` logs, which mean what they do in a `write` step."""

import pytest

from raftviz.course import lessons
from raftviz.errors import LessonError


def load(log: str) -> lessons.Lesson:
    head = "id: a\ntitle: A\nsummary: A.\nsteps: [{title: A}]\n"
    return lessons.loads(f"{head}given: {{node1: {{log: {log}}}}}\n", "a.yaml")


def test_entry_takes_a_value_with_or_without_its_term() -> None:
    lesson = load("[{value: 100}, {term: 2, value: add}, {value: x=1}]")
    assert [(each["term"], each["set"]) for each in lesson.start().state("node1")["log"]] == [
        (1, {"100": 100}),
        (2, {"add": "add"}),
        (2, {"x": 1}),
    ]


@pytest.mark.parametrize(
    ("log", "kind"),
    [
        ("[{term: 1, value: a=b=c}]", "lesson.given.value"),
        ("[{term: 1, value: A, set: {k: v}}]", "lesson.given.value.extra"),
        ("[{term: 2, value: A}, {term: 1, value: B}]", "given.falls"),
    ],
)
def test_invalid_entry_is_refused_at_its_line(log: str, kind: str) -> None:
    with pytest.raises(LessonError) as caught:
        load(log)
    assert [(each.kind, each.line) for each in caught.value.errors] == [(kind, 5)]

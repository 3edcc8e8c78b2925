"""Exercises: one-step lessons that state an expected outcome and leave the commands to the student."""

import functools
from textwrap import indent

import yaml

from raftviz.course.lessons.loader import load_builtin
from raftviz.course.lessons.model import Lesson
from raftviz.course.lessons.syntax.bundled import COURSE_FOLDER
from raftviz.engine.interface.command_types import Command
from raftviz.errors import Error

#: Exercise ids, easiest first.
EXERCISES = (
    "elect-node3",
    "split-vote",
    "two-leaders",
    "lost-write",
    "longest-log",
    "old-read",
    "disturber",
)


def exercises() -> dict[str, Lesson]:
    """Return the built-in exercises, keyed by id."""
    return {name: load_builtin("exercises", name) for name in EXERCISES}


def exercise_file(exercise: Lesson, language: str, solved: bool = False) -> str:
    """Return an exercise as YAML for a student to edit, translated into `language` if possible.

    If `solved` is true, include the commands of a solution and the answer to the exercise's
    question, if any. Raises Error if this copy of raftviz has no solutions.
    """
    lines, step = exercise.tree.text.splitlines(), ("steps", 0)
    say, do, expect = (exercise.line((*step, part)) for part in ("say", "do", "expect"))
    # Edit from the bottom up, because each replacement shifts the lines after it.
    if solved:
        if isinstance(exercise_solution(exercise.id), int):
            raise Error(kind="exercise.no_solution")
        lines[do : expect - 1] = [indent(_solution_text(exercise.id), _STEP_INDENT)]
        if answer := _answers().get(exercise.id):
            lines[do - 1 : do - 1] = ["", indent(answer[language].rstrip(), _STEP_INDENT)]
    if translation := exercise.texts.get(language):
        lines[say : do - 1] = [indent(translation.steps[0].say, _STEP_INDENT)]
        titles = {
            ("title",): translation.title,
            ("summary",): translation.summary,
            (*step, "title"): translation.steps[0].title,
        }
        for path, text in titles.items():
            index = exercise.line(path) - 1
            lines[index] = f"{lines[index].partition(':')[0]}: {text}"
    return "\n".join(lines) + "\n"


_STEP_INDENT = 6 * " "
_FOLDER = COURSE_FOLDER / "exercises"


def exercise_solution(name: str) -> list[Command] | int:
    """Return the commands that solve an exercise or, in a copy for students, only its moves."""
    solution: list[Command] | dict[str, int] = yaml.safe_load(_solution_text(name))
    return solution["best"] if isinstance(solution, dict) else solution


def _solution_text(name: str) -> str:
    return (_FOLDER / "solutions" / f"{name}.yaml").read_text("utf-8").rstrip()


@functools.cache
def _answers() -> dict[str, dict[str, str]]:
    """Load the answers to the exercises' questions, keyed by exercise id and language."""
    loaded: dict[str, dict[str, str]] = yaml.safe_load(
        (_FOLDER / "answers.yaml").read_text("utf-8")
    )
    return loaded

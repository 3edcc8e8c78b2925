"""Replay of a student's commands on the teacher's copy of an exercise."""

import functools
from collections.abc import Sequence
from dataclasses import replace

from raftviz.course.challenges.replay import Verdict
from raftviz.course.challenges.rules import MAX_COMMANDS, MAX_EVENTS, count_moves
from raftviz.course.challenges.solutions import SolutionError
from raftviz.course.lessons import Lesson
from raftviz.course.lessons.execution.runner import iter_run
from raftviz.course.lessons.material.exercises import EXERCISES, exercise_solution, exercises
from raftviz.engine.interface.command_types import Command
from raftviz.errors import Error, LessonError
from raftviz.utils.generators import finish

_RULE_CHANGING = {"option", "inject"}
"""Commands that change the protocol or forge a message, and so can meet almost any goal."""


def is_exercise(lesson: Lesson) -> bool:
    """Return whether a lesson is one step with expectations, whose commands a student can write."""
    if lesson.challenge or len(lesson.steps) != 1:
        return False
    return bool(lesson.steps[0].expect) and not lesson.has_shorthands


def is_blank_exercise(lesson: Lesson) -> bool:
    """Return whether a lesson is an exercise without any moves, which fails until it is solved."""
    return is_exercise(lesson) and count_moves(lesson.steps[0].do) == 0


@functools.cache
def best_exercise_moves(name: str) -> int:
    """Return the number of moves in the solution to a built-in exercise."""
    solution = exercise_solution(name)
    return solution if isinstance(solution, int) else count_moves(solution)


def _author_moves(exercise: Lesson) -> int:
    """Return the moves in an exercise's own solution. A built-in one keeps it in another file."""
    (step,) = exercise.steps
    if exercise.id in EXERCISES and is_blank_exercise(exercise):
        original = exercises()[exercise.id]
        if (exercise.cluster, step.expect) == (original.cluster, original.steps[0].expect):
            return best_exercise_moves(exercise.id)
    return count_moves(step.do)


def verify_exercise(exercise: Lesson, commands: Sequence[Command]) -> Verdict:
    """Run valid commands in place of an exercise's own. Raise SolutionError if they are rejected."""
    (step,) = exercise.steps
    if len(commands) > MAX_COMMANDS:
        raise SolutionError(kind="solution.commands", most=MAX_COMMANDS)
    if forbidden := _RULE_CHANGING.difference(*step.do) & set().union(*commands):
        raise SolutionError(kind="grade.exercise.forbidden", name=min(forbidden))
    attempt = replace(exercise, steps=(replace(step, do=tuple(commands)),))
    simulation = exercise.start()
    try:
        is_solved = finish(iter_run(attempt, simulation, MAX_EVENTS)).ok
    except LessonError as error:
        if error.kind == "draft.events":
            raise SolutionError(kind="solution.events", most=MAX_EVENTS) from None
        raise SolutionError.of(error) from None  # Its line is that of the teacher's copy.
    finally:
        simulation.release()
    moves, best = count_moves(commands), _author_moves(exercise)
    return Verdict("solved" if is_solved else "unsolved", moves, best, int(is_solved), goals=1)


def check_exercise(exercise: Lesson) -> None:
    """Raise LessonError if an exercise is solved without a single move."""
    if verify_exercise(exercise, []).solved:
        raise exercise.error(Error(kind="challenge.trivial"), ("steps", 0, "expect"))

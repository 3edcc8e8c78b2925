"""The public functions that run a lesson.

`runner.py` executes the steps, and `legacy_rules.py` handles a lesson that was written for earlier rules.
"""

from collections.abc import Callable, Generator

from raftviz.course.lessons.execution import runner
from raftviz.course.lessons.execution.legacy_rules import (
    iter_decide_rules,
    iter_passes,
    may_fall_back,
)
from raftviz.course.lessons.model import Lesson, Run, StepResult
from raftviz.errors import LessonError
from raftviz.simulation import Simulation
from raftviz.utils.generators import finish


def run(lesson: Lesson, on_step: Callable[[StepResult], object] | None = None) -> Run:
    """Run all steps of `lesson`, calling `on_step` with the result of each.

    Raise LessonError, with the line, if a command cannot be executed. A failed expectation does not
    raise: it is recorded as a Failure in the step's result.

    A ZAB lesson or a duel that passes only with a bug of an earlier version is run with that bug,
    so that old files still play. `run.lesson.warnings` then says so.
    """
    if not may_fall_back(lesson):
        return runner.run(lesson, on_step)
    result, error = run_until_error(lesson)
    for step in result.steps:  # Until the end, it is not known which run counts.
        if on_step is not None and step.whole:
            on_step(step)
    if error:
        raise error
    return result


def run_until_error(lesson: Lesson) -> tuple[Run, LessonError | None]:
    """Run `lesson` as `run` does until it ends or a step raises. Return the run and the error, if any.

    After an error, the last step result has `whole` set to false and no explanatory text. Raise
    LessonError only if the lesson cannot start.
    """
    result, error = runner.run_until_error(lesson)
    if result.ok and error is None:
        return result, None
    decided = finish(iter_decide_rules(lesson, iter_passes))
    return (result, error) if decided is lesson else (runner.run(decided), None)


def running(
    lesson: Lesson, simulation: Simulation, max_events: int | None = None
) -> Generator[StepResult | None, None, Run]:
    """Run `lesson` incrementally on `simulation`, which must be in the lesson's initial state.

    Yield None after each command and every few milliseconds, and a StepResult after each step. Then
    return the Run. Raise LessonError if a command cannot be executed, or if the run, or the run
    continued by one prediction, exceeds `max_events` events.

    Unlike `run`, this never falls back to earlier rules.
    """
    return (yield from runner.iter_run(lesson, simulation, max_events))

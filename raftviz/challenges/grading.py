"""Grading of students' files against the teacher's copy of a challenge."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from raftviz.challenges.catalog import builtin
from raftviz.challenges.replay import Verdict, verify
from raftviz.challenges.rules import prepare
from raftviz.challenges.solutions import SolutionError
from raftviz.challenges.submissions import Attempt, Submission, flatten, read_attempt
from raftviz.errors import Error, format_user_value
from raftviz.lessons import Lesson
from raftviz.utils.spreadsheet import to_csv

COLUMNS = ("file", "challenge", "result", "moves", "best", "goals_met", "goals", "details")

_MAX_DETAILS = 500


@dataclass(frozen=True, slots=True)
class Grade:
    """The result for one file. It has a `verdict` only if its commands were replayed to the end."""

    file: str
    result: str
    challenge: str = ""
    verdict: Verdict | None = None
    details: Error | None = None


def grade(submission: Submission, challenge: Lesson | None = None) -> Grade:
    """Grade a file against `challenge`, or else against the built-in challenge that it names."""
    name, challenge_id = submission.name, challenge.id if challenge else ""
    if submission.error:
        return Grade(name, "skipped", challenge_id, details=submission.error)
    try:
        attempt = read_attempt(submission.path)
        named = attempt.solution.challenge
        lesson = challenge or _find_builtin(named)
        challenge_id = lesson.id
        verdict = verify(lesson, _moves(attempt, lesson))
    except OSError as error:
        unreadable = Error(kind="grade.unreadable", why=error.strerror)
        return Grade(name, "skipped", challenge_id, details=unreadable)
    except Error as error:
        result = error.status if isinstance(error, SolutionError) else "invalid"
        return Grade(name, result, challenge_id, details=error)
    except Exception as error:  # One file must never cost the rest of the class their grades.
        failure = Error(kind="grade.internal", name=type(error).__name__)
        return Grade(name, "invalid", challenge_id, details=failure)
    if verdict.error:
        return Grade(name, verdict.status, challenge_id, details=verdict.error)
    if named not in ("", challenge_id):
        mismatch = Error(kind="grade.other", id=format_user_value(named))
        return Grade(name, verdict.status, challenge_id, verdict, mismatch)
    return Grade(name, verdict.status, challenge_id, verdict)


def _find_builtin(challenge_id: str) -> Lesson:
    if not challenge_id:
        raise Error(kind="grade.unnamed")
    if lesson := builtin().get(challenge_id):
        return lesson
    raise Error(kind="grade.unknown", id=format_user_value(challenge_id))


def _moves(attempt: Attempt, lesson: Lesson) -> list[Any]:
    """Return an attempt's commands without the setup. Raise Error if it starts differently."""
    commands = attempt.solution.commands
    if not attempt.from_start:
        return commands
    simulation, _ = prepare(lesson)
    setup = [flatten(entry) for entry in simulation.command_log]
    simulation.release()
    if commands[: len(setup)] != setup:
        raise Error(kind="grade.setup")
    return commands[len(setup) :]


def grades_to_csv(grades: Iterable[Grade], lang: str) -> str:
    """Return the grades as spreadsheet-safe CSV text, with the details in `lang`."""
    rows: list[Iterable[str | int | None]] = [COLUMNS]
    for each in grades:
        verdict = each.verdict
        counts: Iterable[int | None] = (
            (verdict.moves, verdict.best, verdict.goals_met, verdict.goals)
            if verdict
            else (None,) * 4
        )
        details = each.details.localize(lang)[:_MAX_DETAILS] if each.details else ""
        rows.append(
            (_printable(each.file), each.challenge, each.result, *counts, _printable(details))
        )
    return to_csv(rows)


def _printable(text: str) -> str:
    """Replace control characters, and the bytes of a file name that are not valid Unicode."""
    return "".join(c if c.isprintable() or c.isspace() else "\ufffd" for c in text)

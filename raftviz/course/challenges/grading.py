"""Grading of students' files against the teacher's copy of a challenge."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace

from raftviz.course.challenges.catalog import builtin, builtin_ids
from raftviz.course.challenges.exercises import is_exercise, verify_exercise
from raftviz.course.challenges.replay import Verdict, verify
from raftviz.course.challenges.rules import as_solved, challenge_of
from raftviz.course.challenges.runs import Commands, as_answers, branch_commands
from raftviz.course.challenges.solutions import Solution, SolutionError
from raftviz.course.challenges.students import student_names
from raftviz.course.challenges.submissions import Attempt, Submission, read_attempts
from raftviz.course.lessons import Lesson
from raftviz.errors import Error, LessonError, format_user_value
from raftviz.simulation import session
from raftviz.simulation.session.migrations import cluster_with_bugs, listed_bugs
from raftviz.simulation.session.schema import SavedCluster, SessionDocument
from raftviz.utils.spreadsheet import to_csv

COLUMNS = (
    *("file", "challenge", "result", "moves", "best", "goals_met", "goals", "details"),
    *("student", "score"),
)

_MAX_DETAILS = 500


@dataclass(frozen=True, slots=True)
class Grade:
    """The result for one file and challenge. It has a `verdict` only if its commands were replayed to the end."""

    file: str
    result: str
    challenge: str = ""
    verdict: Verdict | None = None
    details: Error | None = None
    other_challenge: str = ""
    """The id of the unassigned challenge that the solution is for, if it solves no assigned one."""


def grade(submission: Submission, *assigned: Lesson) -> list[Grade]:
    """Grade a file against the `assigned` challenges, or else the built-in ones that it names.

    Of several solutions or branches for one challenge, the best counts.
    """
    name, challenge_id = submission.name, assigned[0].id if len(assigned) == 1 else ""
    if submission.error:
        return [Grade(name, "skipped", challenge_id, details=submission.error)]
    try:
        attempts, unread = read_attempts(submission.path)
    except Exception as error:  # One file must never cost the rest of the class their grades.
        return [_rejection(name, challenge_id, error)]
    by_challenge: dict[str, list[Grade]] = {}
    for attempt in attempts:
        other = _other_challenge(attempt, assigned)
        for result in _grade_assigned(name, attempt, assigned):
            result = result if result.result == "solved" else replace(result, other_challenge=other)
            by_challenge.setdefault(result.challenge, []).append(result)
    if len(assigned) > 1:  # A solved challenge must not hide the damaged solution to another.
        grades = [_best(each) for each in by_challenge.values()]
        return [*grades, _rejection(name, "", unread)] if unread else grades
    unassigned = by_challenge.pop("", [])  # A damaged solution may be for any of the challenges.
    grades = [_best(each + unassigned) for each in by_challenge.values() or [[]]]
    if unread is None:
        return grades
    return [min(each, _rejection(name, each.challenge, unread), key=_rank) for each in grades]


def _other_challenge(attempt: Attempt | Error, assigned: Sequence[Lesson]) -> str:
    """Return the id that an attempt names, if that is not an assigned challenge."""
    if isinstance(attempt, Error) or not assigned:
        return ""
    named = attempt.solution.challenge
    if attempt.is_exercise and named not in builtin_ids():
        return ""  # It is not replayed, and may be an assigned exercise with a changed id.
    return "" if any(named == each.id for each in assigned) else named


def _rank(each: Grade) -> tuple[int, int]:
    """Return a sort key: solved work, work that was not judged, unsolved work, and other work."""
    if each.other_challenge:
        return 3, 0
    if each.verdict is None:
        return 1, 0
    return (0, each.verdict.moves) if each.verdict.solved else (2, -each.verdict.goals_met)


def _best(grades: list[Grade]) -> Grade:
    """Return the best grade. It is "unsolved" only if every solution was replayed and failed."""
    best = replace(min(grades, key=_rank), challenge=grades[0].challenge)
    if len(grades) == 1:
        return best
    if best.details:
        return replace(best, details=Error(kind="grade.among", total=len(grades), why=best.details))
    return replace(best, details=Error(kind="grade.best", total=len(grades)))


def _rejection(name: str, challenge_id: str, error: Exception) -> Grade:
    if isinstance(error, OSError):
        unreadable = Error(kind="grade.unreadable", why=error.strerror)
        return Grade(name, "skipped", challenge_id, details=unreadable)
    if not isinstance(error, Error):
        error = Error(kind="grade.internal", name=type(error).__name__)
    result = error.status if isinstance(error, SolutionError) else "invalid"
    return Grade(name, result, challenge_id, details=error)


def _grade_assigned(name: str, attempt: Attempt | Error, assigned: Sequence[Lesson]) -> list[Grade]:
    """Grade an attempt at the assigned challenge that it names, or else at those that it solves."""
    if len(assigned) <= 1:
        return _grade_attempt(name, attempt, next(iter(assigned), None))
    if isinstance(attempt, Error):
        return [_rejection(name, "", attempt)]
    named, run = attempt.solution.challenge, attempt.run
    for lesson in assigned:
        if named == lesson.id or (run and not named and _was_saved_from(run, lesson)):
            return _grade_attempt(name, attempt, lesson)
    tried = [each for lesson in assigned for each in _grade_attempt(name, attempt, lesson)]
    solved = [each for each in tried if each.result == "solved"]
    return solved or [_rejection(name, "", Error(kind="grade.unassigned"))]


def _grade_attempt(name: str, attempt: Attempt | Error, challenge: Lesson | None) -> list[Grade]:
    """Grade a solution, or each branch of a saved run."""
    challenge_id = challenge.id if challenge else ""
    if isinstance(attempt, Error):
        return [_rejection(name, challenge_id, attempt)]
    try:
        named, run = attempt.solution.challenge, attempt.run
        current = challenge or _find_builtin(named, run)
        challenge_id = current.id
        if attempt.is_exercise:
            return [_judge_exercise(name, current, attempt.solution)]
        lesson = as_solved(current, attempt.solution)
        note = None
        if named not in ("", challenge_id):
            note = Error(kind="grade.other", id=format_user_value(named))
        if run is None:
            return [_judge(name, lesson, current, attempt.solution.commands, note)]
        branches = branch_commands(lesson, run["branches"])
        if challenge_of(lesson).decisions:
            branches = [b if isinstance(b, Error) else as_answers(lesson, b) for b in branches]
            note = note or Error(kind="grade.answers")
        return [_judge(name, lesson, current, commands, note) for commands in branches]
    except Exception as error:
        return [_rejection(name, challenge_id, error)]


def _judge(
    name: str, lesson: Lesson, current: Lesson, commands: Commands | Error, note: Error | None
) -> Grade:
    """Grade commands against `lesson`, and note if they fail under the `current` rules."""
    if isinstance(commands, Error):
        return _rejection(name, lesson.id, commands)
    verdict = verify(lesson, commands)
    if error := verdict.error:
        if note and note.kind == "grade.other":
            error = Error(kind="grade.other.why", other=note, why=error)
        return Grade(name, verdict.status, lesson.id, details=error)
    if verdict.solved and lesson is not current and not _solves(current, commands):
        earlier = Error(kind="grade.earlier")
        note = Error(kind="grade.other.why", other=note, why=earlier) if note else earlier
    return Grade(name, verdict.status, lesson.id, verdict, note)


def _judge_exercise(name: str, assigned: Lesson, solution: Solution) -> Grade:
    """Grade the commands from an exercise. Raise Error unless it is the one that was assigned.

    A challenge with the same id is another task: it may allow fewer commands, or have more goals.
    """
    if not is_exercise(assigned) or assigned.id != solution.challenge:
        raise Error(kind="grade.exercise")
    verdict = verify_exercise(assigned, solution.commands)
    return Grade(name, verdict.status, assigned.id, verdict)


def _solves(lesson: Lesson, commands: Commands) -> bool:
    try:
        return verify(lesson, commands).solved
    except LessonError:  # Even the setup needs an earlier rule.
        return False


def _find_builtin(challenge_id: str, run: SessionDocument | None) -> Lesson:
    if lesson := builtin().get(challenge_id):
        return lesson
    if challenge_id:
        raise Error(kind="grade.unknown", id=format_user_value(challenge_id))
    for lesson in builtin().values():
        if run and _was_saved_from(run, lesson):
            return lesson
    raise Error(kind="grade.unnamed")


def _was_saved_from(run: SessionDocument, lesson: Lesson) -> bool:
    """Return whether a run has a challenge's title and cluster. It does not record the id."""
    if run.get("title") != lesson.title:
        return False
    simulation = lesson.start()
    cluster = session.cluster(simulation)
    simulation.release()
    # A room that an earlier version stored has some of these, whichever commands it allows.
    bugs = listed_bugs(lesson.protocol)

    def comparable(saved: SavedCluster) -> SavedCluster:
        options = cluster_with_bugs(saved, bugs)["options"]
        if isinstance(enabled := options.get("bugs"), list):
            options = {**options, "bugs": [bug for bug in enabled if bug not in bugs]}
        return {**saved, "options": options, "corrected": []}

    return comparable(cluster) == comparable(run["cluster"])


def grades_to_csv(grades: Sequence[Grade], lang: str) -> str:
    """Return the grades as spreadsheet-safe CSV text, with the details in `lang`."""
    rows: list[Iterable[str | int | None]] = [COLUMNS]
    students = student_names([each.file for each in grades])
    for each, student in zip(grades, students, strict=True):
        verdict = each.verdict
        counts: Iterable[int | None] = (
            (verdict.moves, verdict.best, verdict.goals_met, verdict.goals)
            if verdict
            else (None,) * 4
        )
        details = each.details.localize(lang)[:_MAX_DETAILS] if each.details else ""
        cells = (printable(each.file), each.challenge, each.result, *counts, printable(details))
        rows.append((*cells, printable(student), int(verdict.solved) if verdict else None))
    return to_csv(rows)


def printable(text: str) -> str:
    """Replace control characters, and the bytes of a file name that are not valid Unicode."""
    return "".join(c if c.isprintable() or c.isspace() else "\ufffd" for c in text)

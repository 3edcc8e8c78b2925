"""One grade per student, as the CSV that Moodle or Canvas imports."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import cast

from raftviz.course.challenges.extraction import MEDIA
from raftviz.course.challenges.grading import Grade, printable, rank
from raftviz.course.challenges.students import Student, students_of
from raftviz.errors import Error
from raftviz.utils.spreadsheet import to_csv

PLATFORMS = ("moodle", "canvas")

_NO_SOLUTION = (
    "solution.format",
    "grade.empty.file",
    "grade.empty.folder",
    "grade.page",
    "grade.room",
)
"""The errors of a file without anything to judge, such as a note or a screenshot."""

_DOUBTFUL = ("solution.format", "grade.room", "grade.other")
"""The details of a file that may hold, or stand for, a solution that was not judged."""


@dataclass(frozen=True, slots=True)
class Homework:
    """The grades of one student's files, and the number of challenges that were `assigned`."""

    grades: list[Grade]
    assigned: int

    def best(self) -> list[Grade]:
        """Return the best grade for each challenge that was handed in, or else for any file."""
        ranked = sorted(self.grades, key=_rank)
        best = {each.challenge: each for each in reversed(ranked) if each.challenge}
        return list(best.values()) or ranked[:1]

    def is_judged(self) -> bool:
        """Return whether the student gets a grade."""
        # For a single challenge, a failed draft earns no 0 beside a solution that cannot be read.
        return any(each.verdict for each in (self.grades if self.assigned > 1 else self.best()))

    def score(self, points: float) -> float | None:
        """Return the solved challenges' share of `points`, or None if the work was not judged."""
        if not self.is_judged():
            return None
        share = len(self._solved()) / self.assigned
        score = points if share == 1 else round(points * share, 2)
        return int(score) if score % 1 == 0 else score

    def to_review(self) -> list[Grade]:
        """Return the files that explain an empty grade, or that may make a 0 unfair."""
        solved = self._solved()
        if len(solved) == self.assigned:
            return []
        if self.assigned > 1:
            return [each for each in self.grades if not (each.verdict or each.challenge in solved)]
        if self.is_judged():
            return [each for each in self.grades if _reason(each) in _DOUBTFUL]
        return self.best()

    def _solved(self) -> set[str]:
        return {each.challenge for each in self.grades if each.result == "solved"}


def homework_by_student(
    grades: Sequence[Grade], platform: str, assigned: int
) -> tuple[dict[Student, Homework], list[str]]:
    """Return each student's homework, and the paths that have no id from `platform`."""
    by_student: dict[Student, Homework] = {}
    unmatched = []
    for each, student in zip(grades, students_of([each.file for each in grades]), strict=True):
        if student and student.platform == platform:
            by_student.setdefault(student, Homework([], assigned)).grades.append(each)
        else:
            unmatched.append(each.file)
    return by_student, list(dict.fromkeys(unmatched))


def _reason(grade: Grade) -> str | None:
    """Return the kind of a grade's details, also if it is the best of several solutions."""
    details = grade.details
    if details and details.kind == "grade.among":
        details = cast(Error, details.params["why"])
    is_picture = MEDIA.search(grade.file) or grade.file.lower().endswith(".pdf")
    if details and details.kind == "grade.size" and is_picture:
        return "solution.format"  # A large screenshot counts like a small one.
    return details.kind if details else None


def _rank(grade: Grade) -> tuple[bool, tuple[int, int]]:
    return _reason(grade) in _NO_SOLUTION, rank(grade)


def gradebook_to_csv(
    by_student: Mapping[Student, Homework], platform: str, title: str, points: float
) -> str:
    """Return the CSV that `platform` imports. Work that was not judged gets an empty grade."""
    scores = [
        (printable(student.name), int(student.id), homework.score(points))
        for student, homework in by_student.items()
    ]
    if platform == "moodle":
        # The importer of grading worksheets requires the last column, even if it is empty.
        header = ("Identifier", "Full name", "Grade", "Last modified (grade)")
        rows = [(f"Participant {number}", name, score, None) for name, number, score in scores]
        return to_csv([header, *rows])
    # There is no "Points Possible" row, because importing one changes the assignment.
    cells = [(name, number, None, score) for name, number, score in scores]
    return to_csv([("Student", "ID", "Section", title), *cells])

"""One grade per student, and the CSV that Canvas imports."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from raftviz.course.challenges.grading import Grade, printable
from raftviz.course.challenges.students import Student, students_of
from raftviz.utils.spreadsheet import to_csv

_EMPTY = ("grade.empty.file", "grade.empty.folder")
"""The errors of a file that cannot hide a solution. Any other may, such as a PDF or a room's link."""


@dataclass(frozen=True, slots=True)
class Homework:
    """The grades of one student's files, and the number of challenges that were `assigned`."""

    grades: list[Grade]
    assigned: int

    def score(self, points: float) -> float | None:
        """Return the solved challenges' share of `points`, or None if a file needs a review."""
        if self.to_review():
            return None
        return share_of(points, len(self._solved()) / self.assigned)

    def to_review(self) -> list[Grade]:
        """Return the files that could raise the grade but were not judged, or all if none was."""
        solved = self._solved()
        if len(solved) == self.assigned:
            return []
        relevant = [each for each in self.grades if _may_hold_solution(each)]
        unjudged = [each for each in relevant if not (each.verdict or each.challenge in solved)]
        return unjudged if relevant else self.grades

    def _solved(self) -> set[str]:
        return {each.challenge for each in self.grades if each.result == "solved"}


def share_of(points: float, share: float) -> float:
    """Return a share of `points`, rounded as a grade."""
    score = points if share == 1 else round(points * share, 2)
    return int(score) if score % 1 == 0 else score


def _may_hold_solution(grade: Grade) -> bool:
    is_empty = grade.details is not None and grade.details.kind in _EMPTY
    return not (is_empty or grade.other_challenge)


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


def canvas_csv(scores: Mapping[Student, float], title: str) -> str:
    """Return the CSV that Canvas imports. Every row has a grade, because an empty cell clears one."""
    # There is no "Points Possible" row, because importing one changes the assignment.
    rows = [(printable(each.name), int(each.id), None, score) for each, score in scores.items()]
    return to_csv([("Student", "ID", "Section", title), *rows])

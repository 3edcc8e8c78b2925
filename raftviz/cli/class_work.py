"""Reading a class's download and writing its gradebook, for `grade` and `lab grade`."""

import argparse
import math
import os
import sys
from collections.abc import Callable, Collection, Iterator, Mapping
from contextlib import ExitStack, contextmanager
from pathlib import Path

from raftviz.course.challenges.downloads import open_download
from raftviz.course.challenges.gradebook import canvas_csv
from raftviz.course.challenges.grading import printable
from raftviz.course.challenges.students import Student, class_folders
from raftviz.course.challenges.submissions import MAX_DEPTH, Submission, find_submissions
from raftviz.course.challenges.worksheet import Worksheet
from raftviz.errors import Error
from raftviz.i18n.console import console_text

type Scorer = Callable[[float], float | None]
"""Returns a student's share of the given points, or None if the work needs a review."""


@contextmanager
def open_submissions(
    folder: str, own_paths: list[str], lang: str, depth: int = MAX_DEPTH
) -> Iterator[list[Submission]]:
    """List a folder or archive without the teacher's `own_paths`. Raise Error if nothing is left."""
    own = [os.path.realpath(name) for name in own_paths]

    def is_students(file: Submission) -> bool:
        return not any(map(Path(os.path.realpath(folder), file.name).is_relative_to, own))

    with ExitStack() as stack:
        try:
            if os.path.isfile(folder):
                members = stack.enter_context(open_download(folder))
                found = [Submission(each.name, each) for each in members]
                if garbled := [each.name for each in members if each.unicode_name is None]:
                    warn("grade.encoding", lang, file=garbled[0])
            else:
                found = list(filter(is_students, find_submissions(folder, depth=depth)))
        except OSError as error:
            raise Error(kind="grade.folder", where=folder, why=error.strerror) from None
        if not found:
            raise Error(kind="grade.nothing", where=folder)
        yield found


def check_class_folders(paths: list[str]) -> None:
    """Raise Error for a folder that may be one student's, although its files name other students."""
    for folder, is_certain in class_folders(paths).items():
        if not is_certain:
            raise Error(kind="grade.gradebook.folder", where=printable(folder))


def check_gradebook_options(arguments: argparse.Namespace) -> None:
    """Raise Error unless a gradebook has exactly the options that its platform needs."""
    platform, points = arguments.gradebook, arguments.points
    if (platform == "moodle") != bool(arguments.worksheet):
        raise Error(kind="grade.worksheet")
    if (platform == "canvas") != (points is not None):
        raise Error(kind="grade.points")
    if points is not None and not 0 < points < math.inf:
        raise Error(kind="grade.points")


def check_gradebook_students(
    arguments: argparse.Namespace,
    download: str,
    students: Collection[Student],
    worksheet: Worksheet | None,
) -> None:
    """Raise Error if the gradebook would have none of these students of its platform."""
    if not students:
        platform = arguments.gradebook.title()
        raise Error(kind="grade.gradebook.students", where=download, platform=platform)
    if worksheet and not any(map(worksheet.find, students)):
        raise Error(kind="grade.worksheet.nobody", where=arguments.worksheet)


def gradebook_csv(
    scorers: Mapping[Student, Scorer], scale: Worksheet | float, title: str, lang: str
) -> tuple[str, str]:
    """Return a gradebook and its summary. `scale` is Moodle's worksheet, or the points in Canvas."""
    if isinstance(scale, Worksheet):
        scores = _moodle_scores(scorers, scale, lang)
        table = scale.to_csv(scores)
    else:
        possible = {student: scorer(scale) for student, scorer in scorers.items()}
        scores = {student: score for student, score in possible.items() if score is not None}
        table = canvas_csv(scores, title)
    graded, ungraded = str(len(scores)), str(len(scorers) - len(scores))
    return table, console_text("grade.done.students", lang, graded=graded, ungraded=ungraded)


def _moodle_scores(
    scorers: Mapping[Student, Scorer], worksheet: Worksheet, lang: str
) -> dict[Student, float]:
    """Return the participants' scores, and list on stderr those that may not reach Moodle."""
    scores = {}
    for student, scorer in scorers.items():
        participant = worksheet.find(student)
        if participant is None:
            warn("grade.unlisted", lang, name=student.name, id=student.id)
        elif (score := scorer(participant.maximum)) is not None:
            scores[student] = score
            if participant.grade not in (None, score):
                old, new = f"{participant.grade:g}", f"{score:g}"
                warn("grade.kept", lang, name=student.name, id=student.id, old=old, new=new)
            elif participant.grade is None and score == 0:
                warn("grade.zero", lang, name=student.name, id=student.id)
    return scores


def warn(key: str, lang: str, **params: object) -> None:
    """Print a console message, which may quote students' files, on standard error."""
    print(printable(console_text(key, lang, **params)), file=sys.stderr)

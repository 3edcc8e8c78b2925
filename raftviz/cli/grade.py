"""The `grade` command, which replays a folder of challenge solutions and writes the results as CSV."""

import argparse
import os
from collections.abc import Iterable
from contextlib import AbstractContextManager, nullcontext, suppress
from functools import partial

from raftviz.cli.class_work import (
    check_class_folders,
    check_gradebook_options,
    check_gradebook_students,
    gradebook_csv,
    open_submissions,
    warn,
)
from raftviz.cli.exit_codes import OK
from raftviz.cli.language import add_lang, output_language
from raftviz.cli.options import add_gradebook, add_output
from raftviz.cli.outputs import Source, TableOutput
from raftviz.cli.progress import showing_progress
from raftviz.course import challenges, lessons
from raftviz.course.challenges.authoring import as_written
from raftviz.course.challenges.exercises import check_exercise, is_exercise
from raftviz.course.challenges.gradebook import homework_by_student
from raftviz.course.challenges.grading import Grade, grade, grades_to_csv
from raftviz.course.challenges.students import ambiguous_paths
from raftviz.course.challenges.submissions import Submission, is_single_solution
from raftviz.course.challenges.worksheet import Worksheet, read_worksheet
from raftviz.course.lessons.chapters import CHALLENGE_ORDER
from raftviz.course.lessons.loader import load_builtin
from raftviz.errors import Error, LessonError, Part, format_user_value
from raftviz.i18n.console import console_text
from raftviz.utils import files
from raftviz.utils.program_name import program_name
from raftviz.utils.validation import hint_with_suggestion


def configure(command: argparse.ArgumentParser) -> None:
    """Add the arguments of the `grade` command to its parser."""
    command.add_argument(
        "folder",
        metavar="FOLDER",
        help="a folder or ZIP archive with the students' files, or one solution",
    )
    command.add_argument(
        "--challenge", metavar="CHALLENGE", action="append", default=None,
        help="a challenge id, or a challenge or exercise file; repeat it for several "
        "(default: the built-in challenge that each file names)",
    )  # fmt: skip
    add_gradebook(command, "write one row per student", "solving every challenge")
    add_output(command, "standard output")
    add_lang(command)
    command.set_defaults(run=_grade)


def _grade(arguments: argparse.Namespace) -> int:
    lang, output = output_language(arguments), arguments.output or files.STDIO
    if arguments.gradebook and arguments.challenge is None:
        raise Error(kind="grade.gradebook.challenge")
    check_gradebook_options(arguments)
    names = arguments.challenge or []
    assigned = _load_challenges(names)
    if arguments.gradebook and (ids := _showing_completion(assigned)):
        raise Error(kind="grade.gradebook.completion", id=ids[0])
    worksheet = read_worksheet(arguments.worksheet) if arguments.worksheet else None
    own_files = [*names, *filter(None, [arguments.worksheet])]
    csv = TableOutput(output, Source([arguments.folder, *own_files]), arguments.force)
    csv.check()
    grades: list[Grade] = []
    with (
        _open_submissions(arguments.folder, [output, *own_files], lang) as found,
        showing_progress(lang) as progress,
    ):
        total = str(len(found))
        for done, submission in enumerate(found):
            progress.update(
                partial(console_text, "grade.progress", lang, done=str(done), total=total)
            )
            grades += grade(submission, *assigned)
    if any(each.details and each.details.kind == "grade.program" for each in grades):
        warn("grade.programs", lang, program=program_name())
    if arguments.gradebook:
        table, summary = _gradebook(grades, arguments, assigned, worksheet, lang)
    else:
        table, summary = _results(grades, assigned, lang)
    csv.write(table)
    print(summary, file=files.status_stream(output))
    return OK


def _showing_completion(assigned: Iterable[lessons.Lesson]) -> list[str]:
    """Return the ids of the challenges that can be solved by trying both answers."""
    return [each.id for each in assigned if each.challenge and each.challenge.decisions]


def _results(grades: list[Grade], assigned: list[lessons.Lesson], lang: str) -> tuple[str, str]:
    """Return the CSV with each file's result, and its summary."""
    graded = {each.challenge for each in grades}
    for name in _showing_completion(assigned or challenges.builtin().values()):
        if name in graded:
            warn("grade.completion", lang, id=name)
    solved = sum(each.result == "solved" for each in grades)
    rejected = sum(each.verdict is None for each in grades)
    summary = console_text(
        "grade.done",
        lang,
        solved=str(solved),
        unsolved=str(len(grades) - solved - rejected),
        rejected=str(rejected),
    )
    return grades_to_csv(grades, lang), summary


def _gradebook(
    grades: list[Grade],
    arguments: argparse.Namespace,
    assigned: list[lessons.Lesson],
    worksheet: Worksheet | None,
    lang: str,
) -> tuple[str, str]:
    """Return the gradebook and its summary, and list on stderr the work that has no grade in it."""
    platform = arguments.gradebook.title()
    paths = [each.file for each in grades]
    if worksheet is None:  # A worksheet confirms each student's name and id.
        check_class_folders(paths)
    by_student, unmatched = homework_by_student(grades, arguments.gradebook, len(assigned))
    check_gradebook_students(arguments, arguments.folder, by_student, worksheet)
    for path in unmatched:
        warn("grade.unmatched", lang, file=path, platform=platform)
    _note_ambiguous_paths(paths, arguments.gradebook, lang)
    for name in sorted({each.other_challenge for each in grades} - {""}):
        warn("grade.ignored", lang, id=format_user_value(name))
    for homework in by_student.values():
        for each in homework.to_review():
            why = each.details.localize(lang) if each.details else each.result
            warn("grade.blank", lang, file=each.file, why=why)
    scorers = {student: each.score for student, each in by_student.items()}
    title = " + ".join(each.title for each in assigned)
    return gradebook_csv(scorers, worksheet or arguments.points, title, lang)


def _note_ambiguous_paths(paths: list[str], platform: str, lang: str) -> None:
    for path, student in ambiguous_paths(paths, platform).items():
        warn("grade.ambiguous", lang, file=path, name=student.name, id=student.id)


def _load_challenges(names: list[str]) -> list[lessons.Lesson]:
    """Load each challenge once. Raise Error if two differ, but a solution cannot tell them apart."""
    by_id: dict[str, lessons.Lesson] = {}
    for name in names:
        lesson = _load_challenge(name)
        if by_id.setdefault(lesson.id, lesson).tree.value != lesson.tree.value:
            raise Error(kind="grade.same_id", where=name, id=lesson.id)
    return list(by_id.values())


def _load_challenge(name: str) -> lessons.Lesson:
    """Load the teacher's challenge or exercise by id or file. Raise LessonError if it cannot be played."""
    # A folder of solutions is often named after its challenge, so only a file hides an id.
    if name in CHALLENGE_ORDER and not os.path.isfile(name):
        return load_builtin("challenges", name)
    if name != files.STDIO and name not in lessons.ORDER and not os.path.exists(name):
        hint = hint_with_suggestion(name, CHALLENGE_ORDER, Part("file.path"))
        raise LessonError(kind="file.none", file=name, right=hint)
    lesson = as_written(lessons.load(name))
    if is_exercise(lesson):
        check_exercise(lesson)
    elif problems := challenges.check(lesson):
        raise problems[0]
    return lesson


def _open_submissions(
    folder: str, own_files: list[str], lang: str
) -> AbstractContextManager[list[Submission]]:
    """List the files of a download, or a single solution. Raise Error if there is none."""
    with suppress(OSError):  # `open_submissions` reports it.
        if os.path.isfile(folder) and is_single_solution(folder):
            return nullcontext([Submission(os.path.basename(folder), folder)])
    return open_submissions(folder, own_files, lang)

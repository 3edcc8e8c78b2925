"""The `check` command, which runs lessons and verifies their expectations, once or on every change."""

import argparse
import sys
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path

from raftviz.cli.exit_codes import FAILED, OK, USAGE
from raftviz.cli.language import diagnostic_language
from raftviz.cli.progress import showing_progress
from raftviz.course import challenges, lessons
from raftviz.course.challenges.authoring import as_written
from raftviz.course.challenges.catalog import builtin_ids
from raftviz.course.lessons.diagnostics.local_reads import find_ambiguous_claims
from raftviz.course.lessons.diagnostics.warnings import UNFINISHED_QUESTION
from raftviz.course.lessons.execution import runner
from raftviz.course.lessons.execution.legacy_rules import (
    bugs_line,
    bugs_to_declare,
    fallback_warning,
    required_legacy_bugs,
)
from raftviz.course.lessons.loader import with_other_errors
from raftviz.errors import Error, LessonError, Part
from raftviz.explain.narrate.formatting import property_name
from raftviz.i18n.console import console_text
from raftviz.i18n.narration import sentence, text
from raftviz.utils import files


def configure(check: argparse.ArgumentParser) -> None:
    """Add the arguments of the `check` command to its parser."""
    check.add_argument(
        "paths",
        metavar="PATH",
        nargs="+",
        help="a lesson or challenge id, a lesson file, or a folder of lessons",
    )
    check.add_argument(
        "--watch",
        action="store_true",
        help="check again whenever a file changes (press Ctrl-C to stop)",
    )
    check.set_defaults(run=_check)


def _check(arguments: argparse.Namespace) -> int:
    check = _watch if arguments.watch else _check_all
    return check(arguments.paths, diagnostic_language(arguments))


def _print_error(message: str) -> None:
    print(f"raftviz: {message}", file=sys.stderr)


def _check_all(
    paths: Sequence[str], lang: str, report: Callable[[str], None] = _print_error
) -> int:
    """Check every lesson at `paths`, `report` all errors, and return the most severe exit code."""
    code = OK
    for file in lesson_files(paths):
        try:
            code = max(code, _check_file(file, lang))
        except LessonError as error:
            for each in error.errors:
                report(each.localize(lang))
            if error.has_more:
                report(console_text("check.more", lang, file=files.display_name(file)))
            code = USAGE
    return code


def _check_file(file: str, lang: str) -> int:
    """Run one lesson, print the result and return the exit code. Raise LessonError if it is invalid."""
    code = OK
    with showing_progress(lang):
        loaded = challenges.builtin()[file] if _is_challenge_id(file) else lessons.load(file)
        run, error = lessons.run_until_error(as_written(loaded, is_published=False))
    lesson = run.lesson
    if fallback := fallback_warning(lesson):
        print(*_problems_under_current_rules(loaded, lang), fallback.localize(lang), sep="\n")
        return FAILED
    problems = challenges.check(lesson) if lesson.challenge and not error else []
    problems = [*problems, *find_ambiguous_claims(run)]
    if problems:
        print(*run.failures, *(problem.localize(lang) for problem in problems), sep="\n")
        earlier = as_written(lesson)
        # No option restores an earlier check.
        if earlier.cluster.get("options", {}) != lesson.cluster.get("options", {}):
            _print_legacy_hint(bugs_to_declare(earlier), file, lang)
        code = FAILED
    elif run.ok and not error:
        if any(each.kind == UNFINISHED_QUESTION for each in lesson.warnings):
            code = FAILED
        else:
            _print_success(run, file, lang)
    else:
        print(*run.failures, sep="\n", end="\n" if run.failures else "")
        _print_legacy_hint(required_legacy_bugs(lesson), file, lang)
        code = FAILED
    unreachable = lesson.start_warnings(run.simulation)
    for warning in (*lesson.warnings, *run.simulation.quorums.warnings, *unreachable):
        label = "" if warning.kind == UNFINISHED_QUESTION else "warn "
        print(f"{label}{warning.localize(lang)}")
    if error:
        raise with_other_errors(lesson, error)
    return code


def _problems_under_current_rules(lesson: lessons.Lesson, lang: str) -> list[str]:
    """Return what an author must correct in a lesson that passes only with earlier rules."""
    run, error = runner.run_until_error(lesson)
    errors = [error] if error else challenges.check(lesson) if lesson.challenge else []
    return [*map(str, run.failures), *(each.localize(lang) for each in errors)]


def _is_challenge_id(name: str) -> bool:
    """Return whether `name` is the id of a built-in challenge, and not a lesson's id or a path."""
    return not (lessons.is_builtin(name) or Path(name).exists()) and name in builtin_ids()


def _print_legacy_hint(bugs: Sequence[str], file: str, lang: str) -> None:
    """Print the `bugs` option to add if a lesson passes only with the behavior of earlier versions."""
    if bugs:
        option = bugs_line(bugs)
        print(console_text("check.older", lang, file=files.display_name(file), option=option))


def _print_success(run: lessons.Run, file: str, lang: str) -> None:
    """Print a success line for a lesson, then render and report each of its translations."""
    lesson = run.lesson
    where = files.display_name(file)
    if lesson.challenge:
        moves = challenges.verify(lesson, challenges.best_solution(lesson).commands).moves
        print(console_text("check.challenge", lang, lesson=lesson.id, moves=moves, file=where))
    else:
        params = {"lesson": lesson.id, "steps": len(run.steps)}
        print(console_text("check.lesson", lang, **params, file=where))
    if run.violated:
        shown = sentence("lesson.violated", names=[*map(property_name, run.violated)])
        print(f"     {text(shown, lang)}")
    for other, texts in lesson.texts.items():
        lessons.translate_run(run, other)
        params = {"lesson": lesson.id, "other": other, "steps": len(texts.steps)}
        print(console_text("check.texts", lang, **params, file=texts.file))


def _watch(paths: Sequence[str], lang: str) -> int:
    """Check the lessons at `paths` now and after every change, until interrupted."""
    for name in paths:
        if name == files.STDIO:
            raise LessonError(kind="watch.input")
        if lessons.is_builtin(name) or _is_challenge_id(name):
            raise LessonError(kind="watch.shipped", name=name)
        if not Path(name).exists():
            raise LessonError(kind="file.none", file=name, right=Part("file.path"))
    lesson_files(paths)
    print(console_text("check.watching", lang))
    code = OK
    for _ in _changes(paths):
        code = _check_reporting_errors(paths, lang)
        print(flush=True)
    return code


def _check_reporting_errors(paths: Sequence[str], lang: str) -> int:
    try:
        code = min(_check_all(paths, lang, print), FAILED)
    except Error as error:
        print(error.localize(lang))
        code = FAILED
    return code


def _changes(paths: Sequence[str]) -> Iterator[None]:
    """Yield once when watching starts, and again whenever a lesson file at `paths` changes.

    Files are watched through their folders, because editors save by replacing the file.
    """
    from watchfiles import Change, DefaultFilter, watch

    watched = {Path(name).resolve() for name in paths}
    folders = {path if path.is_dir() else path.parent for path in watched}

    class Lessons(DefaultFilter):
        def __call__(self, change: Change, path: str) -> bool:
            one = Path(path)
            is_sibling = lessons.is_lesson_file(one.name) and any(
                file.is_dir() or one.name.startswith(f"{file.stem}.") for file in watched
            )
            return (is_sibling or one in watched) and super().__call__(change, path)

    started = False
    for changed in watch(
        *folders,
        watch_filter=Lessons(),
        rust_timeout=200,
        yield_on_timeout=True,
        raise_interrupt=True,
    ):
        if changed or not started:
            started = True
            yield


def lesson_files(paths: Sequence[str]) -> list[str]:
    """Expand `paths` to a list of lesson files, searching folders recursively in name order.

    A translation file is replaced by its lesson, without duplicates. Raise LessonError for a folder
    that has no lessons.
    """
    found: list[str] = []
    for name in paths:
        path = Path(name)
        if path.is_dir():
            inside = sorted(str(one) for one in path.rglob("*") if _is_lesson(one))
            if not inside:
                raise LessonError(kind="check.folder", file=name)
            found += inside
        else:
            found.append(name)
    lesson_by_file = {file: lessons.lesson_of(Path(file)) for file in found}
    owners = [str(owner) for owner in lesson_by_file.values() if owner and str(owner) not in found]
    return [file for file in found if lesson_by_file[file] is None] + list(dict.fromkeys(owners))


def _is_lesson(file: Path) -> bool:
    """Return whether `file` is a YAML file other than a macOS `._NAME` metadata file."""
    return lessons.is_lesson_file(file.name) and not file.name.startswith("._")

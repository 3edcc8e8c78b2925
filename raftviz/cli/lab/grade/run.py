"""The steps of `lab grade`: check the options, test each submission, and summarize the grades."""

import argparse
import hashlib
import os
import posixpath
import shutil
import sys
import tempfile
from collections import deque
from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import partial
from pathlib import Path

from raftviz.cli.class_work import (
    check_class_folders,
    check_gradebook_options,
    check_gradebook_students,
    gradebook_csv,
    open_submissions,
    warn,
)
from raftviz.cli.exit_codes import OK
from raftviz.cli.lab.arguments import access_from
from raftviz.cli.lab.grade.pool import Pool
from raftviz.cli.lab.grade.results import REPORT, Results, Row
from raftviz.cli.lab.grade.worker import Outcome, Task, graded_stages, ungraded
from raftviz.cli.lab.search_options import worker_count
from raftviz.cli.language import output_language
from raftviz.cli.progress import REDRAW_INTERVAL_SECONDS, ProgressLine
from raftviz.course.challenges.grading import printable
from raftviz.course.challenges.worksheet import Worksheet, read_worksheet
from raftviz.errors import Error, format_user_value
from raftviz.i18n.console import console_text
from raftviz.lab.command import wrap_command
from raftviz.lab.confinement import Paths, confinement_warning, has_wrapper
from raftviz.lab.mit.toolchain import find_go
from raftviz.lab.submissions.entry_point import EntryPoint, find_entry_point
from raftviz.lab.submissions.go_cache import fill_go_cache
from raftviz.lab.submissions.owners import Work, work_by_student
from raftviz.lab.submissions.unpacking import Files, read_files
from raftviz.utils.version import VERSION

_MAX_DEPTH = 32
"""Maximum nesting of folders. Java's packages and node_modules are deep."""

_SETTINGS = (
    "stage", "seed", "schedules", "strict", "ordered", "timeout", "env", "unconfined", "command",
    "mit",
)  # fmt: skip
"""The options that can change a grade."""


def grade_download(arguments: argparse.Namespace) -> int:
    """Grade every student in the download, and return the exit status."""
    lang = arguments.lang = output_language(arguments)
    arguments.stage = arguments.stage and graded_stages(arguments)
    _check_options(arguments)
    _check_confinement(arguments)
    worksheet = read_worksheet(arguments.worksheet) if arguments.worksheet else None
    settings = ascii([VERSION, lang, *(getattr(arguments, name) for name in _SETTINGS)])
    results = Results(Path(arguments.output), graded_stages(arguments), settings, arguments.force)
    own = [arguments.output, *filter(None, [arguments.worksheet])]
    with open_submissions(arguments.download, own, lang, _MAX_DEPTH) as found:
        if worksheet is None:  # A worksheet confirms each student's name and id.
            check_class_folders([each.name for each in found])
        works = work_by_student(found, os.path.isfile(arguments.download))
        if arguments.gradebook:
            listed = [
                each.student for each in works if each.student.platform == arguments.gradebook
            ]
            check_gradebook_students(arguments, arguments.download, listed, worksheet)
            if os.path.exists(results.gradebook.name):
                results.gradebook.check()
        waiting = [each for each in works if arguments.rerun or not _is_current(each, results)]
        students = {each.folder: each.student for each in waiting}
        note = console_text("lab.grade.waiting", lang)
        results.begin(students, {each.folder for each in works}, note)
        if unchanged := len(works) - len(waiting):
            _say("lab.grade.unchanged", lang, count=unchanged)
        if absent := len(results.rows) - len(works):
            _say("lab.grade.absent", lang, count=absent)
        try:
            _Grader(arguments, results).grade(waiting)
        except KeyboardInterrupt:
            warn("lab.grade.interrupted", lang, path=results.grades.name)
            raise
    _summarize(results, lang)
    if arguments.gradebook:
        _write_gradebook(arguments, results, worksheet)
    return OK


def _check_options(arguments: argparse.Namespace) -> None:
    """Raise Error for an option that would fail for every submission."""
    check_gradebook_options(arguments)
    if arguments.gradebook and not arguments.stage:
        raise Error(kind="lab.grade.stages")
    if Path(arguments.download).resolve().is_relative_to(Path(arguments.output).resolve()):
        raise Error(kind="lab.grade.inside", where="--output")
    if arguments.mit is not None:
        if os.path.isabs(arguments.mit) or posixpath.normpath(arguments.mit).startswith(".."):
            name = format_user_value(arguments.mit)
            raise Error(kind="lab.gradescope.path", where="--mit", name=name)
        find_go()
    # A path or a Python file is looked up in each submission.
    for name in arguments.command[:1]:
        if "/" not in name and ".py" not in name and not shutil.which(name):
            raise Error(kind="lab.grade.command", where=name)


def _check_confinement(arguments: argparse.Namespace) -> None:
    """Raise Error if programs could read one another, unless the teacher has allowed that."""
    access = access_from(arguments)
    wrap_command(())
    if not (access.is_confined or arguments.unconfined or has_wrapper()):
        raise Error(kind="lab.grade.unconfined")
    for folder in (arguments.download, arguments.output, tempfile.gettempdir()):
        if access.is_confined and Paths(()).can_read(Path(folder)):
            raise Error(kind="lab.grade.exposed", where=folder)
    if warning := confinement_warning(access):
        warn(warning, arguments.lang)


def _is_current(work: Work, results: Results) -> bool:
    try:
        return work.folder in results.rows and results.is_current(
            work.folder, _fingerprint(read_files(work))
        )
    except Error:
        return False


def _fingerprint(files: Files) -> str:
    checksums = [(name, hashlib.sha256(each).digest()) for name, each in files.contents.items()]
    missing = [each.where for each in files.missing]
    return hashlib.sha256(ascii([sorted(checksums), missing]).encode()).hexdigest()


@dataclass(frozen=True, slots=True)
class _Submission:
    """The facts about a submission that are needed to record its result."""

    work: Work
    entry: EntryPoint | None = None
    fingerprint: str = ""
    doubt: Error | None = None
    """A file that was not tested, and might earn a point that the program does not."""


class _Grader:
    """Tests submissions side by side, and records each result as soon as it is certain.

    A result that the load may have caused, such as a timeout, is discarded. That submission is tested
    again at the end, while nothing else runs.
    """

    def __init__(self, arguments: argparse.Namespace, results: Results) -> None:
        self._arguments, self._results, self._lang = arguments, results, arguments.lang
        self._progress = ProgressLine()
        self._running: dict[Path, _Submission] = {}
        self._done = self._total = 0
        self._go_cache: Path | None = None

    def grade(self, works: Sequence[Work]) -> None:
        """Test all of these submissions."""
        self._total = len(works)
        # Programs that run as a wrapper's user could find each other's copies through /proc.
        workers = 1 if has_wrapper() else min(worker_count(self._arguments), len(works))
        with tempfile.TemporaryDirectory(prefix="raftviz-", ignore_cleanup_errors=True) as name:
            scratch = Path(name).resolve()
            if has_wrapper():
                scratch.chmod(0o711)
            try:
                doubtful = self._test_all(works, scratch, workers)
                self._test_all(doubtful, scratch, 1)
            finally:
                self._progress.end()

    def _test_all(self, works: Sequence[Work], scratch: Path, workers: int) -> list[Work]:
        """Test submissions, and return those that must be tested again alone."""
        waiting, doubtful = deque(works), []
        with Pool() as pool:
            while waiting or pool:
                if waiting and len(pool) < workers:
                    if task := self._prepare(waiting.popleft(), scratch):
                        pool.start(replace(task, is_alone=workers == 1))
                    continue
                self._progress.update(self._activity)
                for task, outcome in pool.collect(REDRAW_INTERVAL_SECONDS):
                    submission = self._running.pop(task.folder)
                    if outcome.may_depend_on_load and not task.is_alone:
                        doubtful.append(submission.work)
                    else:
                        pages = sorted(task.pages.glob("*")) if outcome.report else []
                        self._record(submission, outcome, pages)
                    shutil.rmtree(task.folder, ignore_errors=True)
        return doubtful

    def _activity(self) -> str:
        name = printable(next(iter(self._running.values())).work.student.name)
        return console_text(
            "lab.grade.progress", self._lang, done=self._done, total=self._total, name=name
        )

    def _prepare(self, work: Work, scratch: Path) -> Task | None:
        """Copy a submission and return its task, or record why it cannot be tested."""
        arguments, files = self._arguments, Files()
        folder = Path(tempfile.mkdtemp(dir=scratch))
        folder.chmod(0o755)  # For a wrapper's user. `scratch` keeps everyone else out.
        private = (Path(arguments.download).resolve(), Path(arguments.output).resolve(), scratch)
        try:
            files = read_files(work)
            entry = find_entry_point(files.contents, arguments.command, arguments.mit)
            go_cache = self._shared_go_cache(scratch) if entry.command[:1] == ("go",) else None
            task = Task(arguments, entry, folder, private, go_cache)
            task.copy.mkdir(parents=True)
            files.write(task.copy)
        except Error as error:
            # A file that was left out is the likelier reason that there is no program.
            self._record(_Submission(work), ungraded(arguments, [*files.missing, error][0]), [])
            shutil.rmtree(folder, ignore_errors=True)
            return None
        unused = [Error(kind="lab.grade.language", where=entry.unused)] if entry.unused else []
        doubt = next(iter([*files.missing, *unused]), None)
        self._running[folder] = _Submission(work, entry, _fingerprint(files), doubt)
        return task

    def _shared_go_cache(self, scratch: Path) -> Path:
        """Return the cache that each Go submission copies. Filling it is slow, so do that on demand."""
        if self._go_cache is None:
            self._progress.end()
            _say("lab.grade.go", self._lang)
            self._go_cache = fill_go_cache(scratch / "go-cache")
        return self._go_cache

    def _record(self, submission: _Submission, outcome: Outcome, pages: Sequence[Path]) -> None:
        work, entry, lang = submission.work, submission.entry, self._lang
        program = (" ".join(entry.command) or f"MIT {entry.mit}") if entry else ""
        program = program.replace(sys.executable, "python")
        points = set(outcome.points.values())
        if submission.doubt and 0 in points:
            outcome = outcome.for_review(submission.doubt.localize(lang))
        elif entry and not entry.is_certain and points == {0}:
            outcome = outcome.for_review(
                Error(kind="lab.grade.unsure", name=program).localize(lang)
            )
        row = Row(
            work.student, {**outcome.points}, outcome.details, program, submission.fingerprint
        )
        contents = {page.name: page.read_bytes() for page in pages}
        contents[REPORT] = _report(row, outcome.report, bool(pages), self._arguments).encode()
        edited = self._results.add(work.folder, row, contents)
        self._done += 1
        self._progress.end()
        print(f"[{self._done}/{self._total}] {_grade_line(row, lang)}", flush=True)
        for path in edited:
            warn("lab.grade.edited", lang, path=str(path))


def _grade_line(row: Row, lang: str) -> str:
    key = "lab.grade.review" if row.total is None else "lab.grade.points"
    facts = {"name": row.student.name, "total": row.total, "possible": len(row.points)}
    return printable(console_text(key, lang, **facts))


def _report(row: Row, body: str, has_pages: bool, arguments: argparse.Namespace) -> str:
    """Return a student's report. Its `body` is what `lab test` prints."""
    say = partial(console_text, lang=arguments.lang)
    lines = [_grade_line(row, arguments.lang)]
    if row.total is None:
        lines.append(say("lab.grade.report.review", why=row.details))
    if body:
        seed = 1 if arguments.seed is None else arguments.seed
        lines += [
            say("lab.grade.report.tested", version=VERSION, seed=str(seed)),
            "",
            body.rstrip(),
        ]
    if has_pages:
        lines += ["", say("lab.grade.report.retry")]
    return printable("\n".join(lines)) + "\n"


def _summarize(results: Results, lang: str) -> None:
    review = [row for row in results.rows.values() if row.total is None]
    for row in review:
        warn("grade.blank", lang, file=row.student.name, why=row.details)
    graded = len(results.rows) - len(review)
    _say("lab.grade.done", lang, graded=graded, review=len(review), path=results.grades.name)


def _write_gradebook(
    arguments: argparse.Namespace, results: Results, worksheet: Worksheet | None
) -> None:
    lang, scorers = arguments.lang, {}
    for folder, row in results.rows.items():
        if row.student.platform == arguments.gradebook:
            scorers[row.student] = row.score
        else:
            warn("grade.unmatched", lang, file=folder, platform=arguments.gradebook.title())
    title = console_text("lab.grade.assignment", lang)
    table, summary = gradebook_csv(scorers, worksheet or arguments.points, title, lang)
    results.gradebook.write(table)
    _say("lab.grade.gradebook", lang, path=results.gradebook.name, summary=summary)


def _say(key: str, lang: str, **params: object) -> None:
    print(printable(console_text(key, lang, **params)), flush=True)

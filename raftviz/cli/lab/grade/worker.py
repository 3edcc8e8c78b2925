"""Testing one submission, in a process of its own whose working folder is the student's copy."""

import argparse
import io
import json
import os
import re
import shutil
import sys
import tempfile
import time
from collections.abc import Callable, Mapping, Sequence
from contextlib import redirect_stderr, redirect_stdout
from dataclasses import dataclass, field, replace
from pathlib import Path

import raftviz
from raftviz.cli.lab.arguments import access_from
from raftviz.cli.lab.next_commands import student_command
from raftviz.cli.lab.reporter import Reporter
from raftviz.cli.lab.test import SCHEDULES
from raftviz.cli.language import output_language
from raftviz.errors import Error
from raftviz.i18n.console import console_text
from raftviz.lab import reports
from raftviz.lab.environment import inherited_variables
from raftviz.lab.grading import STAGES, StageResult, require_snapshots, run_stages
from raftviz.lab.mit import hints, probe
from raftviz.lab.needed_paths import needed_paths
from raftviz.lab.submissions.entry_point import EntryPoint

_ERRORS_WORTH_ZERO = ("mit.compile", "mit.make.missing", "mit.unstarted")
"""The reasons for not starting that are certainly the student's. Any other needs a review."""

_FAULTS_OF_LOAD = ("timeout", "unflushed", "unterminated", "misplaced", "unstartable")
"""The faults that are diagnosed after a wait in real time, or that a lack of memory can cause."""

_MISSING_MODULE = re.compile(
    r"No module named .*|Cannot find (?:module|package) .*|.*\(LoadError\)"
    r"|attempted relative import .*"
)

_POINTS = {"passed": 1, "failed": 0, "unimplemented": 0, "skipped": 0}


@dataclass(frozen=True, slots=True)
class Task:
    """A submission to test. `folder` has its `copy`, and gets its `pages`."""

    arguments: argparse.Namespace
    entry: EntryPoint
    folder: Path
    private: tuple[Path, ...]
    """The folders that the program must not read: the download, the results and the other copies."""
    go_cache: Path | None = None
    """A build cache with Go's standard library, of which `go run` gets a copy."""
    is_alone: bool = True
    """Whether no other submission is being tested at the same time."""

    @property
    def copy(self) -> Path:
        """The student's files. The extra level stops Node's search for a package.json."""
        return self.folder / "node" / "submission"

    @property
    def pages(self) -> Path:
        """The folder for the failures' pages and saved runs."""
        return self.folder / "pages"


@dataclass(frozen=True, slots=True)
class Outcome:
    """The result of a test, with its texts in the teacher's language."""

    points: Mapping[int, int | None] = field(default_factory=dict)
    """1 or 0 for each stage, or None if it was not checked. One that does not apply is left out."""
    details: str = ""
    """The first failure in one line, or why the submission needs a review."""
    report: str = ""
    may_depend_on_load: bool = False

    def for_review(self, reason: str) -> Outcome:
        """Return this outcome with only its passed stages, because each 0 is in doubt."""
        points = {stage: each or None for stage, each in self.points.items()}
        return replace(self, points=points, details=reason)


def graded_stages(arguments: argparse.Namespace) -> list[int]:
    """Return the stages that the command line asks for."""
    return sorted(set(arguments.stage or STAGES))


def ungraded(arguments: argparse.Namespace, error: Error) -> Outcome:
    """Return the outcome of a submission that could not be tested, and needs a review."""
    reason = error.localize(output_language(arguments))
    return Outcome(dict.fromkeys(graded_stages(arguments)), reason)


def run_task(task: Task) -> Outcome:
    """Test a submission. This changes the working folder and the environment of the process."""
    arguments = argparse.Namespace(**vars(task.arguments))
    arguments.command, arguments.mit = list(task.entry.command), task.entry.mit
    arguments.output, arguments.json = str(task.pages), False
    arguments.junit = arguments.gradescope = None
    sys.argv[0] = "raftviz"  # The report's commands are for the student's computer.
    (task.copy.parent / "package.json").write_text("{}")
    os.chdir(task.copy / task.entry.folder)
    if task.go_cache:  # A shared cache would hold the other students' compiled code.
        os.environ["GOCACHE"] = str(shutil.copytree(task.go_cache, task.folder / "go-cache"))
    redact, report = _redactor(task), io.StringIO()
    with redirect_stdout(report), redirect_stderr(io.StringIO()):
        try:
            _require_isolation(arguments, task.private)
            outcome = _test(arguments, redact, task.is_alone)
        except Error as error:
            outcome = _not_started(arguments, error)
    return replace(outcome, details=redact(outcome.details), report=redact(report.getvalue()))


def _require_isolation(arguments: argparse.Namespace, private: Sequence[Path]) -> None:
    """Raise Error if a path in the teacher's command would let the program read private folders."""
    if arguments.command and access_from(arguments).is_confined:
        paths = needed_paths(arguments.command, inherited_variables(arguments.env))
        if any(map(paths.can_read, private)):
            raise Error(kind="lab.grade.exposed.command")


def _test(arguments: argparse.Namespace, redact: Callable[[str], str], is_alone: bool) -> Outcome:
    reporter, numbers = Reporter(arguments, redact), graded_stages(arguments)
    settings = replace(reporter.settings(1, SCHEDULES), keep_going=True)
    results: list[StageResult] = []
    started = time.monotonic()
    with reporter.testing(settings) as (program, settings):
        # The trial run of an MIT solution may have reached its own time limit.
        if not is_alone and time.monotonic() - started > probe.TIMEOUT_SECONDS:
            return Outcome(may_depend_on_load=True)
        for result in run_stages(program, numbers, settings):
            if not is_alone and _may_depend_on_load(result):
                return Outcome(may_depend_on_load=True)
            results.append(require_snapshots(result) if arguments.stage else result)
            reporter.add_stage(results[-1], settings)
            if _hangs_at_start(result):
                break
        for stage in numbers[len(results) :]:
            results.append(StageResult.skipped(stage))
            reporter.add_stage(results[-1], settings)
    reporter.finish()
    return _judge(results, output_language(arguments))


def _may_depend_on_load(result: StageResult) -> bool:
    found = result.finding
    if found is None:
        return result.outcome == "unchecked"
    return found.fault in _FAULTS_OF_LOAD or found.detail == "SIGKILL"


def _hangs_at_start(result: StageResult) -> bool:
    """Return whether a lone node did not answer `start`. Every stage begins with that same wait."""
    found = result.finding
    if found is None or found.fault != "timeout":
        return False
    return found.failure.cluster["nodes"] == 1 and not found.failure.commands


def _judge(results: Sequence[StageResult], lang: str) -> Outcome:
    applicable = [each for each in results if each.outcome != "inapplicable"]
    points = {each.stage: _POINTS.get(each.outcome) for each in applicable}
    unpassed = [each for each in applicable if each.outcome != "passed"]
    if not unpassed:
        return Outcome(points)
    first = next((each for each in unpassed if each.outcome == "unchecked"), unpassed[0])
    found = first.finding
    text = reports.headline(found, lang) if found else next(reports.skip_lines(first, lang))
    name = reports.stage_name(first.stage, lang)
    outcome = Outcome(
        points, console_text("lab.title", lang, stage=first.stage, name=name, text=text)
    )
    # The module may be installed on the student's computer.
    if found and found.fault == "exit" and (missing := _MISSING_MODULE.search(found.output)):
        return outcome.for_review(Error(kind="lab.grade.module", line=missing[0]).localize(lang))
    return outcome


def _not_started(arguments: argparse.Namespace, error: Error) -> Outcome:
    """Print why a submission could not start, and return what it earns."""
    lang, numbers = output_language(arguments), graded_stages(arguments)
    command = student_command(arguments, numbers[0], arguments.seed or 1)
    reason = hints.for_submission(error, command).localize(lang)
    print(console_text("lab.gradescope.error", lang, error=reason))
    points = dict.fromkeys(numbers, 0 if error.kind in _ERRORS_WORTH_ZERO else None)
    return Outcome(points, reason, may_depend_on_load=True)  # A compiler may lack memory.


def _redactor(task: Task) -> Callable[[str], str]:
    """Return a function that removes the grader's paths from a text, which may be JSON."""
    others: list[Path | str] = [
        task.folder,
        *task.private,
        tempfile.gettempdir(),
        os.path.expanduser("~"),
        *(sys.prefix, sys.base_prefix, Path(raftviz.__file__).parents[1]),
        *(os.path.dirname(word) for word in task.entry.command if os.path.isabs(word)),
    ]
    replacements = {str(path): "..." for path in others if Path(path).name}
    replacements[sys.executable] = "python"
    for folder in map(str, (task.pages, task.copy.parent, task.copy, os.getcwd())):
        replacements |= {folder + os.sep: "", folder: os.curdir}
    replacements |= {json.dumps(path)[1:-1]: short for path, short in replacements.items()}
    pattern = re.compile("|".join(map(re.escape, sorted(replacements, key=len, reverse=True))))
    return lambda text: pattern.sub(lambda match: replacements[match[0]], text)

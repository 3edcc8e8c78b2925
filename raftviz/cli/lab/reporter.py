"""The output of `lab test` and `lab explore`: progress, results, and each failure's files."""

import argparse
import json
import os
import re
import sys
import textwrap
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path
from typing import Any, Self

from raftviz.cli.exit_codes import FAILED, OK, UNCHECKED
from raftviz.cli.lab.arguments import access_from, program_from, solution_from, timeouts
from raftviz.cli.lab.failure_outputs import put_away_fixed, write_failure_run
from raftviz.cli.lab.next_commands import retry_command, stages_command, student_command
from raftviz.cli.lab.search_options import FAILURES_FOLDER
from raftviz.cli.language import diagnostic_language, output_language
from raftviz.cli.progress import ProgressLine
from raftviz.errors import Error, format_user_value
from raftviz.i18n.console import console_text
from raftviz.lab import failure_file, gradescope, reports, stages
from raftviz.lab.confinement import confinement_warning
from raftviz.lab.failure_file import SavedFailure
from raftviz.lab.go_notes import read_notes
from raftviz.lab.grading import RUNNING, SHRINKING, STARTING, Settings, Skip, StageResult
from raftviz.lab.mit import hints
from raftviz.lab.process import ProcessProgram
from raftviz.lab.reproduce import Reproduction
from raftviz.lab.retry import Retry
from raftviz.lab.schedules import SEARCH
from raftviz.lab.stages.failure import Message
from raftviz.utils import files
from raftviz.utils.program_name import program_name
from raftviz.utils.yielding import pacer

MAX_TITLE = 200

SAVING = "saving"
"""The activity of writing a failure's files."""


class Reporter:
    """Reports results as the command line asks. Raises Error at once for an unusable path.

    Use it as a context manager while tests run, so that it clears its progress line.
    `redact` is applied to a failure's saved run, from which its page is made.
    """

    def __init__(self, arguments: argparse.Namespace, redact: Callable[[str], str] = str) -> None:
        self._arguments, self._redact = arguments, redact
        self._machine_readable = arguments.json or arguments.junit == files.STDIO
        self._lang = output_language(arguments, human_readable=not self._machine_readable)
        self._diagnostic_lang = diagnostic_language(arguments)
        self._progress = ProgressLine()
        self._activity = ""
        self._started = time.monotonic()
        self._results: list[StageResult] = []
        self._stages: list[dict[str, Any]] = []
        self._paths: dict[int, dict[str, str]] = {}
        """The paths of each failed stage's "run" and "page"."""
        self._deferred: list[StageResult] = []
        """The failed stages to print at the end, when their order is known."""
        self._assumption: Message | None = None
        self._labgob_warnings: tuple[Message, ...] = ()
        self._advice: tuple[Message, ...] = ()
        warning = confinement_warning(access_from(arguments))
        self._unconfined = console_text(warning, self._lang) if warning else ""
        """The line for every report that says that the program is not fully confined, or empty."""
        self._verdict: str | None = None
        self._seed = 1 if arguments.seed is None else arguments.seed
        self._ordered, self._strict = arguments.ordered, arguments.strict
        self._expected: Sequence[int] = ()
        _check_paths(arguments)
        self._save_progress()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, kind: object, error: BaseException | None, _traceback: object) -> None:
        self._progress.end()
        self._print_deferred()
        if isinstance(error, Error):
            reason = error.localize(self._lang)
            self._print_json(passed=False, error=reason)
            self._write_junit(reason)
            self._write_gradescope_error(error)
        if kind is KeyboardInterrupt and self._activity:
            self._warn(console_text("lab.interrupted", self._diagnostic_lang, at=self._activity))

    def settings(self, workers: int, default_schedules: int) -> Settings:
        """Return the settings that the command line gives, with this reporter's progress display."""
        schedules = self._arguments.schedules or default_schedules
        strict, progress = self._strict, self._show_progress
        return Settings(self._seed, self._ordered, workers, schedules, progress, strict=strict)

    @contextmanager
    def testing(self, settings: Settings) -> Iterator[tuple[ProcessProgram, Settings]]:
        """Enter this reporter, and yield the command line's program with the settings for it."""
        arguments = self._arguments
        self._seed, self._ordered, self._strict = settings.seed, settings.ordered, settings.strict
        stream = sys.stderr if self._machine_readable else sys.stdout
        with self:
            if self._unconfined:
                print(self._unconfined, file=stream, flush=True)
            if arguments.mit is None:
                program = program_from(arguments)
            else:
                from raftviz.lab.mit.parts import PARTS, doubts, skips

                solution = solution_from(arguments, stream)
                self._assumption = solution.sources.language.assumption
                self._labgob_warnings = tuple(read_notes(solution.probe.warnings))
                program = solution.program(*timeouts(arguments))
                settings = replace(settings, is_mit=True, parts=PARTS, skips=skips(solution))
                settings = replace(settings, doubts=doubts(solution.probe))
            self._advice = tuple(Message(*each) for each in program.advice)
            # Shrinking and the workers report nothing for a long time, but they have yield points.
            with program, pacer.set(self._show_elapsed):
                yield program, settings

    def start_gradescope(self, numbers: Sequence[int]) -> None:
        """Keep scores for these stages in the `--gradescope` file, which is valid from now on."""
        if self._arguments.gradescope == files.STDIO:
            raise Error(kind="lab.gradescope.stdout", where="--gradescope")
        _check_report_path("--gradescope", Path(self._arguments.gradescope), gradescope.is_results)
        self._expected = numbers
        self._save_progress()

    def add_stage(self, result: StageResult, settings: Settings) -> None:
        """Report the result of a stage."""
        self._print(reports.stage_line(result, self._lang))
        self._add(result, settings)
        is_passed = result.outcome == "passed"
        if is_passed and (folder := put_away_fixed(self._arguments, result, settings.seed)):
            self._print(console_text("lab.earlier", self._lang, path=folder), indent=True)

    def add_limit(self, stage: int, skip: Skip) -> None:
        """Report that a search stops at `stage`, because the next one has to be skipped."""
        reason = console_text(skip.reason.key, self._lang, **skip.reason.params)
        self._say("lab.search.limited", stage=stage, reason=reason)

    def add_search(self, result: StageResult, settings: Settings) -> None:
        """Report the result of a search."""
        where = reports.failure_place(result, self._lang)
        self._say(f"lab.search.{result.outcome}", count=result.schedules, where=where)
        self._add(result, settings)

    def add_retry(self, retry: Retry, saved: SavedFailure, settings: Settings) -> None:
        """Report the result of retrying a saved failure."""
        self._verdict = retry.verdict
        counts = {"refused": retry.refused, "total": len(saved.commands)}
        self._say(f"lab.again.{retry.verdict}", stage=saved.stage, **counts)
        self._add(retry.result, settings)

    def finish(self, success_key: str | None = None) -> int:
        """Write the summary and the machine-readable reports, and return the exit code."""
        outcomes = {result.outcome for result in self._results} - {"inapplicable"}
        passed = outcomes == {"passed"}
        if missing := self._not_checked():
            self._print(reports.not_checked_line(missing, self._lang))
        if count := sum(len(result.warnings) for result in self._results):
            self._say("lab.warnings", count=count)
        if self._verdict is None and (rest := self._not_run()):
            self._say("lab.remaining", command=stages_command(self._arguments, rest))
        if not outcomes:
            self._say("lab.nothing_ran")
        elif passed and success_key:
            self._say(success_key, program=program_name())
        self._print_json(passed)
        self._write_junit()
        self._write_gradescope()
        if "unchecked" in outcomes and "failed" not in outcomes:
            return UNCHECKED
        return OK if passed else FAILED

    def _show_progress(self, stage: int, activity: str, done: int, total: int) -> None:
        lang = self._diagnostic_lang
        kind = activity if activity in (STARTING, RUNNING, SEARCH, SHRINKING, SAVING) else "scene"
        title, name = stages.scene_title(activity, lang), reports.stage_name(stage, lang)
        facts = {"stage": stage, "name": name, "scene": title, "done": done, "total": total}
        self._activity = console_text(f"lab.progress.{kind}", lang, **facts)
        # A search or a shrink may be silent for a while, so show its start at once.
        self._progress.update(self._progress_text, now=done == 0)

    def _show_elapsed(self) -> None:
        if self._activity:
            self._progress.update(self._progress_text)

    def _progress_text(self) -> str:
        facts = {"activity": self._activity, "seconds": int(time.monotonic() - self._started)}
        return console_text("lab.progress.elapsed", self._diagnostic_lang, **facts)

    def _add(self, result: StageResult, settings: Settings) -> None:
        result = replace(result, warnings=self._new_warnings(result), assumption=self._assumption)
        result.is_mit = settings.is_mit
        result.advice = self._advice
        if not self._results:
            result.labgob_warnings = self._labgob_warnings
        for line in (*self._skip_lines(result), *reports.warning_lines(result, self._lang)):
            self._print(line, indent=True)
        first = result.stage if result.same_as is None else result.same_as
        paths = self._paths[result.stage] = self._paths.get(first, {})
        if result.same_as is not None:
            self._print(console_text("lab.same_failure", self._lang, stage=first), indent=True)
        elif result.finding and settings.keep_going:
            self._deferred.append(result)
            self._save_failure(result, settings, paths)
        elif result.finding:
            self._print(f"\n{reports.stage_failure_text(result, self._lang)}\n", indent=True)
            self._save_failure(result, settings, paths)
            self._print_next_steps(paths)
        self._results.append(result)
        self._stages.append(reports.stage_json(result, paths, self._lang))
        self._save_progress()

    def _new_warnings(self, result: StageResult) -> tuple[stages.Failure, ...]:
        """Return the warnings of a stage that no earlier stage had."""
        seen = {each.check for earlier in self._results for each in earlier.warnings}
        return tuple(each for each in result.warnings if each.check not in seen)

    def _skip_lines(self, result: StageResult) -> list[str]:
        """Return a stage's reasons for skipping, without repeating why it cannot be checked."""
        lines = list(reports.skip_lines(result, self._lang))
        for earlier in self._results:
            if earlier.outcome == result.outcome == "unchecked":
                reason = next(reports.skip_lines(earlier, self._lang))
                if reason.partition("\n")[0] == lines[0].partition("\n")[0]:
                    same = console_text("lab.same_reason", self._lang, stage=earlier.stage)
                    return [same, *lines[1:]]
        return lines

    def _save_failure(self, result: StageResult, settings: Settings, paths: dict[str, str]) -> None:
        assert result.finding
        self._show_progress(result.stage, SAVING, 0, 1)
        try:
            self._write_files(result.finding, settings.seed, result.schedules, paths)
        except Error as error:  # The failure matters more than its files.
            self._warn(error.localize(self._diagnostic_lang))

    def _print_deferred(self) -> None:
        failures, self._deferred = reports.distinct_failures(self._deferred), []
        if failures:
            self._print("")
        for number, result in enumerate(failures, 1):
            same = [str(each.stage) for each in self._results if each.same_as == result.stage]
            facts = {"number": number, "total": len(failures), "stages": [str(result.stage), *same]}
            self._print(Message("lab.failure", facts).localize(self._lang))
            self._print(f"\n{reports.stage_failure_text(result, self._lang)}\n", indent=True)
            self._print_next_steps(self._paths[result.stage])

    def _not_run(self) -> list[int]:
        """Return the stages that were not run, except stage 6, which naming would make required."""
        skipped = [result.stage for result in self._results if result.outcome == "skipped"]
        return [stage for stage in skipped if stage != stages.SNAPSHOTS]

    def _not_checked(self) -> list[str]:
        return list(dict.fromkeys(name for each in self._results for name in each.not_checked))

    def _print_json(self, passed: bool, error: str | None = None) -> None:
        if self._arguments.json:
            summary = {
                "passed": passed,
                "seed": self._seed,
                "ordered": self._ordered,
                "strict": self._strict,
                "again": self._verdict,
                "not_checked": self._not_checked(),
                "stages": self._stages,
                **({"unconfined": self._unconfined} if self._unconfined else {}),
                **({"error": error} if error else {}),
            }
            print(json.dumps(summary, indent=2))

    def _save_progress(self) -> None:
        """Write the report files as unfinished, so that a test that is stopped leaves no old pass."""
        name = self._arguments.junit
        # A stream cannot be rewritten, so it gets only the final report.
        if name and name != files.STDIO and (os.path.isfile(name) or not os.path.exists(name)):
            self._write_junit(console_text("lab.junit.unfinished", self._lang))
        self._write_gradescope(console_text("lab.gradescope.unfinished", self._lang))

    def _write_junit(self, error: str = "") -> None:
        if self._arguments.junit:
            xml = reports.junit_xml(
                self._results, self._lang, error=error, note=self._unconfined, files=self._paths
            )
            files.write(self._arguments.junit, xml, own=_is_junit)

    def _write_gradescope(self, note: str = "", *, needs_review: bool = False) -> None:
        """Write the scores so far, if asked to. The stages that are still to come count as not run."""
        if self._expected:
            waiting = map(StageResult.skipped, self._expected[len(self._results) :])
            results = [*self._results, *waiting]
            commands = {n: student_command(self._arguments, n, self._seed) for n in self._expected}
            note = "\n".join(filter(None, (note, self._unconfined)))
            text = gradescope.results_json(
                results, self._lang, note, commands=commands, needs_review=needs_review
            )
            files.write(self._arguments.gradescope, text, own=gradescope.is_results)

    def _write_gradescope_error(self, error: Error) -> None:
        if self._expected:
            command = student_command(self._arguments, self._expected[0], self._seed)
            reason = gradescope.explain_layout(hints.for_submission(error, command))
            note = console_text("lab.gradescope.error", self._lang, error=reason)
            self._write_gradescope(note, needs_review=hints.is_unreadable_state(error))

    def _write_files(
        self, found: Reproduction, seed: int, schedule: int, paths: dict[str, str]
    ) -> None:
        """Write a failure's saved run and offline page, and add each to `paths` once it exists."""
        from raftviz.server.export import session_page

        failure = found.failure
        name = reports.stage_name(failure.stage, self._lang)
        text = reports.failure_paragraphs(found, self._lang)[0].partition("\n")[0].rstrip(":：")
        where = {"stage": failure.stage, "name": name, "text": text}
        title = reports.printable(" ".join(console_text("lab.title", self._lang, **where).split()))
        title = title if len(title) <= MAX_TITLE else f"{title[: MAX_TITLE - 1]}…"
        content = self._redact(failure_file.dumps(found, title, seed, schedule))
        paths["run"], page = write_failure_run(self._arguments, failure_file.stem(found), content)
        page.write_page(session_page(content, self._lang, []))
        paths["page"] = page.name

    def _print_next_steps(self, paths: dict[str, str]) -> None:
        if "page" in paths:
            self._print(console_text("lab.page", self._lang, path=paths["page"]), indent=True)
        if "run" in paths:
            command = retry_command(self._arguments, paths["run"])
            self._print(console_text("lab.retry", self._lang, command=command) + "\n", indent=True)

    def _say(self, key: str, **params: object) -> None:
        self._print(console_text(key, self._lang, **params))

    def _print(self, text: str, indent: bool = False) -> None:
        self._progress.end()
        if not self._machine_readable:
            print(textwrap.indent(reports.printable(text), "  " * indent), flush=True)

    def _warn(self, text: str) -> None:
        self._progress.end()
        print(f"raftviz: {text}", file=sys.stderr)


def _check_paths(arguments: argparse.Namespace) -> None:
    """Raise Error if a report could not be written, before any time is spent on tests."""
    if Path(arguments.output).exists() and not Path(arguments.output).is_dir():
        raise Error(kind="lab.output", where="--output", name=format_user_value(arguments.output))
    if arguments.output != FAILURES_FOLDER:  # A correct program may run in a read-only folder.
        files.check_writable_folder(arguments.output)
    if arguments.junit == files.STDIO and arguments.json:
        raise Error(kind="lab.junit.stdout", where="--junit")
    if arguments.junit is not None:
        _check_report_path("--junit", Path(arguments.junit), _is_junit)


def _check_report_path(option: str, path: Path, is_report: Callable[[str], bool]) -> None:
    if not path.parent.is_dir():
        raise Error(kind="folder", where=option, name=format_user_value(str(path.parent)))
    if path.is_dir() or (path.is_file() and not is_report(path.read_text("utf-8", "replace"))):
        raise Error(kind="lab.junit.taken", where=option, name=format_user_value(str(path)))
    files.check_writable(str(path))


def _is_junit(text: str) -> bool:
    """Return whether a file is empty or an earlier test report, and so may be overwritten."""
    return not text.strip() or bool(re.match(r"\s*(<\?xml[^>]*>\s*)?<testsuite", text))

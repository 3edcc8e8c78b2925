"""The `--mit` option: compiling a solution, and telling the student what was found in it."""

import io
import sys
from collections.abc import Sequence
from pathlib import Path
from typing import TextIO

from raftviz.errors import Error
from raftviz.i18n.console import console_text
from raftviz.lab.confinement import Access
from raftviz.lab.go_notes import read_notes
from raftviz.lab.mit import hints
from raftviz.lab.mit.build import Solution, build
from raftviz.lab.mit.live import LiveSolution
from raftviz.lab.mit.sources import Sources, require_inside
from raftviz.lab.process import ProcessProgram
from raftviz.lab.reports import printable


def load_solution(sources: Sources, lang: str, stream: TextIO, access: Access) -> Solution:
    """Compile a solution and print what the probe matched. Raise Error if no stage could run."""
    folder = sources.raft.folder

    def announce() -> None:
        print(console_text("lab.mit.compiling", lang, path=folder), file=sys.stderr, flush=True)

    if assumption := sources.language.assumption:  # Before the build, whose errors it may explain.
        print(console_text(assumption.key, lang, **assumption.params), file=stream, flush=True)
    solution = build(sources, announce, access)
    probe = solution.probe
    if probe.matched:
        print(console_text("lab.mit.matched", lang, path=folder), file=stream)
    width = max((len(each.item) for each in probe.matched), default=0)
    for each in probe.matched:
        source = printable(each.source)
        if not each.confirmed:
            source = console_text("lab.mit.by_name", lang, source=source)
        print(f"  {each.item:<{width}}  {source}", file=stream)
    if probe.matched:
        print(f"  {console_text('lab.mit.nodes', lang)}", file=stream)
    for each in probe.inferred:
        item = printable(hints.describe(each).localize(lang))
        print(console_text("lab.mit.inferred", lang, item=item), file=stream)
    for each in probe.unused:
        item = printable(hints.describe(each).localize(lang))
        print(console_text(f"lab.mit.unused.{each.item}", lang, item=item), file=stream)
    for note in read_notes(probe.warnings):
        print(printable(note.localize(lang)), file=stream)
    stream.flush()
    if request := hints.ask_for_hints(probe, folder):
        if any(each.item in hints.ESSENTIAL for each in probe.missing):
            raise request
        print(f"raftviz: {request.localize(lang)}", file=sys.stderr)
    return solution


def live_solution(
    folder: str, timeouts: Sequence[float | None], lang: str, access: Access, inside: str | None
) -> LiveSolution:
    """Return the solution for the sandbox. It prints what was matched whenever that changes.

    With `inside`, no build may use a file outside both that path and the solution's module.
    """
    shown: str | None = None

    def load(sources: Sources) -> ProcessProgram:
        nonlocal shown
        if inside is not None:
            require_inside(sources, inside)
        report = io.StringIO()
        solution = load_solution(sources, lang, report, access)
        if shown not in (None, report.getvalue()):  # `lab open` has printed the first.
            print(report.getvalue(), end="", flush=True)
        shown = report.getvalue()
        return solution.program(*timeouts)

    def print_error(error: Error) -> None:
        print(f"raftviz: {printable(error.localize(lang))}", file=sys.stderr, flush=True)

    return LiveSolution(Path(folder), load, lang, on_error=print_error)

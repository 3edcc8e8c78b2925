"""The `import` command, which checks a trace and writes it as a saved run."""

import argparse
import os
import sys
import zlib
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING

from raftviz.checks import property_label
from raftviz.cli import export
from raftviz.cli.exit_codes import FAILED, OK, UNCHECKED
from raftviz.cli.language import add_lang, output_language
from raftviz.cli.options import add_output
from raftviz.cli.outputs import PageOutput, SessionOutput, Source
from raftviz.cli.progress import showing_progress
from raftviz.cli.trace_files import read_logs
from raftviz.engine.core.events import CheckResult
from raftviz.engine.core.gc import pause_gc
from raftviz.errors import Error
from raftviz.explain import narrate
from raftviz.i18n.console import console_text
from raftviz.simulation import session
from raftviz.utils import files
from raftviz.utils.program_name import program_name
from raftviz.utils.shell import quote_file

if TYPE_CHECKING:
    from raftviz.simulation.programs.importing import Finding, ImportedTrace

MAX_BYTES = 100_000_000
"""Maximum size of all input files together, after unpacking."""


def configure(command: argparse.ArgumentParser) -> None:
    """Add the arguments of the `import` command to its parser."""
    command.add_argument(
        "files", nargs="+", metavar="FILE",
        help="output that contains trace lines, or etcd logs, plain or gzipped; - reads standard input",
    )  # fmt: skip
    add_output(command, "the input's name plus .json, or trace.json for several files")
    command.add_argument(
        "--page", metavar="FILE", help="also write an HTML page that works offline"
    )
    command.add_argument(
        "--time-unit", choices=("s", "ms", "us", "ns"),
        help="the unit of numeric times (default: ms, but Unix times are recognized)",
    )  # fmt: skip
    command.add_argument(
        "--test", metavar="NAME",
        help="check only this test in the output of several (default: check all, and save the "
        "first with a violation)",
    )  # fmt: skip
    command.add_argument(
        "--first-index", choices=("0", "1"),
        help="if logs start with a placeholder of term 0, its index; needed to detect a "
        "commitIndex that is one too high",
    )  # fmt: skip
    add_lang(command)
    command.set_defaults(run=_import)


def _import(arguments: argparse.Namespace) -> int:
    """Import the files, write the results, and return the exit code for the verdict."""
    from raftviz.simulation.programs.importing import Verdict, import_trace

    lang, names = output_language(arguments), list(dict.fromkeys(arguments.files))
    path, page = arguments.output or _default_output(names), arguments.page
    export.check_page_name(page)
    _check_outputs(names, [path, page] if page else [path])
    source = Source(sorted(names, key=os.path.realpath))
    run_output = SessionOutput(path, source, arguments.force)
    page_output = PageOutput(page, source, arguments.force) if page else None
    run_output.check()
    if page_output:
        page_output.check()
    first_index = None if arguments.first_index is None else int(arguments.first_index)
    with pause_gc(), showing_progress(lang):
        imported = import_trace(
            read_logs(names, MAX_BYTES),
            arguments.time_unit,
            arguments.test,
            first_index=first_index,
        )
    for warning in imported.warnings:
        print(f"raftviz: {warning.localize(lang)}", file=sys.stderr)
    stream = sys.stderr if files.STDIO in (path, page) else sys.stdout
    print("\n".join(_report(imported, lang)), file=stream)

    title = ", ".join(Path(files.display_name(name)).name for name in names)
    run = session.Session.of(imported.simulation, title)
    if imported.violations:
        first = min(each.event.seq for each in imported.violations.values())
        run = replace(run, moment=session.Moment(run.lines[0].id, first))
    with showing_progress(lang):
        saved = session.save(run)
    run_output.write(session.file_pieces(saved))
    if path != files.STDIO:
        key = "import.saved" if _fits_upload(session.file_pieces(saved)) else "import.large"
        command = {"program": program_name(), "file": quote_file(path)}
        print(console_text(key, lang, path=path, **command), file=stream)
    if page_output:
        from raftviz.server.export import run_page

        with showing_progress(lang):
            html = run_page(run, lang)
        page_output.write_page(html)
        print(console_text("import.page", lang, path=page), file=stream)
    return {Verdict.OK: OK, Verdict.UNCHECKED: UNCHECKED, Verdict.VIOLATED: FAILED}[
        imported.verdict
    ]


def _default_output(names: Sequence[str]) -> str:
    is_named = len(names) == 1 and names[0] != files.STDIO
    stem = Path(names[0].removesuffix(".gz")).stem if is_named else "trace"
    is_input = any(Path(name).name == f"{stem}.json" for name in names)
    return f"{stem}-run.json" if is_input else f"{stem}.json"


def _check_outputs(inputs: Sequence[str], outputs: Sequence[str]) -> None:
    """Raise Error if an output would replace an input or the other output, even with `--force`."""
    taken = {os.path.realpath(name) for name in inputs if name != files.STDIO}
    for name in outputs:
        if os.path.realpath(name) in taken:
            raise Error(kind="trace.output", where=name)
        taken.add(os.path.realpath(name))


def _fits_upload(saved: Iterable[str]) -> bool:
    """Return whether the server accepts a saved run, which the browser sends deflated in Base64."""
    from raftviz.server.core.limits import Limits

    raw, limits = bytearray(), Limits()
    for piece in saved:
        raw += piece.encode()
        if len(raw) > limits.session_bytes:
            return False
    return len(zlib.compress(raw)) * 4 / 3 < limits.message_bytes


def _report(imported: ImportedTrace, lang: str) -> Iterator[str]:
    """Yield the lines that say what was read, and what became of each property."""
    from raftviz.simulation.programs.importing import Verdict

    simulation = imported.simulation
    trace = simulation.trace
    seconds = f"{simulation.end_us / 1e6:.3f}"
    yield console_text(
        f"import.read.{trace.source}",
        lang,
        nodes=[node for node in trace.nodes if node not in imported.silent],
        steps=len(trace.steps),
        seconds=seconds,
        count=imported.skipped,
    )
    if test := imported.test:
        checked = len(imported.others) + 1
        yield console_text("import.tests", lang, name=test.name, checked=checked, total=test.total)
        yield console_text("import.test.outside", lang, count=imported.outside)
    for term, node, time, origin in imported.leaders:
        key = "import.leader" if time else "import.leader.untimed"
        yield console_text(key, lang, term=str(term), node=node, time=time, line=str(origin))
    if trace.source == "etcd" and not imported.leaders:
        yield console_text("import.leader.none", lang)
    for name in trace.checks:
        label = property_label(name, lang)
        if name in imported.violations:
            what = _describe(imported.violations[name], lang)
            yield console_text("import.violated", lang, property=label, what=what)
        else:
            yield console_text("import.held", lang, property=label)
    if imported.violations and not imported.is_one_run:
        yield console_text(f"import.assumed.{trace.source}", lang)
    for name, finding in imported.unproven.items():
        assert finding.doubt is not None
        label, what, why = (
            property_label(name, lang),
            _describe(finding, lang),
            finding.doubt.localize(lang),
        )
        yield console_text("import.unproven", lang, property=label, what=what, why=why)
    reasons = {name: why.localize(lang) for name, why in imported.unreadable.items()}
    for why in dict.fromkeys(reasons.values()):
        labels = [property_label(name, lang) for name in reasons if reasons[name] == why]
        yield console_text("import.unreadable", lang, properties=labels, why=why)
    for name, (fields, nodes) in imported.missing.items():
        key = f"import.unchecked.{trace.source}"
        label, quoted = property_label(name, lang), [f"`{field}`" for field in fields]
        yield console_text(key, lang, property=label, fields=quoted, count=nodes)
    for name, verdict in imported.others:
        if verdict is not Verdict.OK:
            key = (
                "import.other.violated" if verdict is Verdict.VIOLATED else "import.other.unchecked"
            )
            yield console_text(key, lang, name=name)


def _describe(finding: Finding, lang: str) -> str:
    payload = finding.event.payload
    assert isinstance(payload, CheckResult)
    message = payload.fields["message"]
    what = message if isinstance(message, str) else narrate.text(message, lang)
    lines = [str(each) for each in (finding.earlier, finding.origin) if each]
    return console_text("import.finding", lang, what=what, lines=lines)

"""The probe: a short run in which the executable finds the solution's state and finished parts."""

import json
import re
import subprocess
import tempfile
from contextlib import ExitStack, suppress
from dataclasses import dataclass, field
from pathlib import Path

from raftviz.lab.command import wrap_command
from raftviz.lab.confinement import UNCONFINED, Access, Paths, open_ruleset
from raftviz.lab.environment import inherited_variables
from raftviz.utils import files

FILE = "probe.json"
TIMEOUT_SECONDS = 30
_CONFINED_FILE = "confined-probe.json"
"""A solution that opens files may act differently when it is confined, so that report is kept apart."""
_UNFINISHED_FILE = "unfinished.json"

_PANIC = re.compile(
    rb"^panic: (?:.+\n)+\ngoroutine .*\n(?:.+\n)*?student/.*\n\t.*?([^/\n]+\.go:\d+)", re.MULTILINE
)
"""A panic, and the innermost line of the solution in the stack of its goroutine."""


@dataclass(frozen=True, slots=True)
class Finding:
    """An item of Raft's state, such as "term", and its `source` or the `reason` that it has none."""

    item: str
    source: str = ""
    confirmed: bool = False
    reason: str = ""
    detail: str = ""
    after_snapshot: bool = False
    """Whether a missing log can be read until the first snapshot."""


@dataclass(frozen=True, slots=True)
class Probe:
    """A probe's report, and the file from which the nodes read it."""

    path: Path
    matched: tuple[Finding, ...] = ()
    missing: tuple[Finding, ...] = ()
    hints: str = ""
    """The text of the file in which the student supplies what is missing."""
    unimplemented: frozenset[str] = field(default_factory=frozenset)
    """Those of "election", "start", "persist" and "snapshot" that do nothing yet."""
    stall: str = ""
    """What the probe waited for in vain: "election", "apply" or "install". Or "panic", or none."""
    place: str = ""
    """The line at which the solution panicked."""
    warnings: tuple[str, ...] = ()
    """The lines in which labgob has warned."""
    inferred: tuple[Finding, ...] = ()
    """The items that were not found, but whose true values the driver knows."""
    unused: tuple[Finding, ...] = ()
    """The optional items that were not found, or did not behave as their names suggest."""


def probe(executable: Path, access: Access = UNCONFINED) -> Probe:
    """Return the report on an executable. Only a probe that ran to its end is reused."""
    path = executable.with_name(_CONFINED_FILE if access.is_confined else FILE)
    with suppress(OSError, ValueError):
        return _parse(path, path.read_bytes())
    output, errors, finished = _run(executable, access)
    if not finished:
        path = path.with_name(_UNFINISHED_FILE)
    # Each phase prints a report. If the solution panics or hangs, the stages will show where.
    lines = output.split(b"\n")[:-1]
    report = next((line for line in reversed(lines) if _is_report(line)), b"{}")
    if report != b"{}" and (panic := _PANIC.search(errors)):
        content = json.loads(report)
        content["match"] |= {"stall": "panic", "place": panic[1].decode(errors="replace")}
        report = json.dumps(content).encode()
    files.write_all({str(path): report}, force=True)
    return _parse(path, report)


def _run(executable: Path, access: Access) -> tuple[bytes, bytes, bool]:
    """Return the probe's output and errors, and whether it ended by itself."""
    variables, confine = inherited_variables(access.variables), None
    try:
        with ExitStack() as stack:
            if access.is_confined:
                scratch = variables["TMPDIR"] = stack.enter_context(tempfile.TemporaryDirectory())
                paths = Paths((str(executable.parent),))
                confine = stack.enter_context(open_ruleset(paths, scratch)).restrict
            result = subprocess.run(
                wrap_command([str(executable), "probe"]),
                env=variables,
                preexec_fn=confine,
                stdin=subprocess.DEVNULL,
                capture_output=True,
                timeout=TIMEOUT_SECONDS,
                check=False,
            )
    except subprocess.TimeoutExpired as expired:
        return expired.stdout or b"", b"", False
    except OSError as error:
        raise access.start_error(str(executable), error) from None
    return result.stdout, result.stderr, result.returncode >= 0


def _is_report(line: bytes) -> bool:
    try:
        return line.startswith(b"{") and {"implemented", "match"} <= json.loads(line).keys()
    except ValueError:
        return False


def _parse(path: Path, text: bytes) -> Probe:
    report = json.loads(text)
    match = report.get("match", {})
    return Probe(
        path,
        tuple(Finding(**each) for each in match.get("matched") or ()),
        tuple(Finding(**each) for each in match.get("missing") or ()),
        match.get("hints", ""),
        frozenset(name for name, done in report.get("implemented", {}).items() if not done),
        match.get("stall", ""),
        match.get("place", ""),
        warnings=tuple(report.get("warnings") or ()),
        inferred=tuple(Finding(**each) for each in match.get("inferred") or ()),
        unused=tuple(Finding(**each) for each in match.get("unused") or ()),
    )

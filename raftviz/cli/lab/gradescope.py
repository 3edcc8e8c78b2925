"""The `lab gradescope` command, which writes an autograder to upload to Gradescope.

raftviz is in no package index, so the archive carries this copy of it as a source tree.
"""

import argparse
import io
import json
import posixpath
import re
import secrets
import shlex
import stat
import sys
from collections.abc import Sequence
from itertools import takewhile
from pathlib import Path, PureWindowsPath
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo

from raftviz.cli.exit_codes import OK
from raftviz.cli.lab.arguments import DEFAULT_TIMEOUT, add_program
from raftviz.cli.lab.search_options import MAX_SCHEDULES, MAX_SEED
from raftviz.cli.lab.test import SCHEDULES
from raftviz.cli.language import diagnostic_language, output_language
from raftviz.cli.options import Subparsers, add_output, add_subcommand, int_in_range
from raftviz.cli.progress import showing_progress
from raftviz.errors import Error, format_user_value
from raftviz.i18n.console import console_text
from raftviz.utils import files
from raftviz.utils.yielding import yield_between

ARCHIVE = "autograder.zip"
SCRIPTS = Path(__file__).with_name("autograder")
INSTALLED = ("bash", "go", "node", "python", "python3", "python3.15", "sh")
"""The interpreters and compilers that the autograder has."""
SEEDS = range(100_000_000, 1_000_000_000)
"""The seeds that an autograder draws from, which students are unlikely to have tried."""


def register(commands: Subparsers) -> None:
    """Register the `lab gradescope` subcommand."""
    command = add_subcommand(commands, "gradescope", "write an autograder for Gradescope")
    command.epilog = "The options go to `lab test`. Paths are relative to a submission."
    command.add_argument(
        "--stage", type=int_in_range(0, 6), action="append", metavar="N",
        help="grade this stage; may be repeated (default: all stages)",
    )  # fmt: skip
    command.add_argument(
        "--seed", type=int_in_range(0, MAX_SEED), default=None, metavar="N",
        help="seed for all timeouts, latencies and schedules (default: a random one, which is printed)",
    )  # fmt: skip
    command.add_argument(
        "--schedules", type=int_in_range(1, MAX_SCHEDULES), default=None, metavar="N",
        help=f"number of random schedules in stage 5 (default: {SCHEDULES})",
    )  # fmt: skip
    command.add_argument(
        "--strict", action="store_true", help="give no credit for a stage that has a warning"
    )
    add_output(command, ARCHIVE)
    add_program(command)
    command.set_defaults(run=_run)


def _run(arguments: argparse.Namespace) -> int:
    from raftviz.lab.grading import STAGES
    from raftviz.server.core.sources import source_files

    if arguments.seed is None:
        arguments.seed = secrets.choice(SEEDS)
    setup = (SCRIPTS / "setup.sh").read_text("utf-8")
    runner = (SCRIPTS / "run_autograder").read_text("utf-8")
    runner = runner.replace("@SOLUTION@", shlex.quote(_solution_path(arguments)))
    note = console_text(
        "lab.gradescope.unstarted", output_language(arguments, human_readable=False)
    )
    scripts = {
        "setup.sh": setup.replace("@NEEDS_NODE@", json.dumps(arguments.command[:1] == ["node"])),
        "run_autograder": runner.replace("@ARGUMENTS@", shlex.join(_test_arguments(arguments))),
    }
    output = arguments.output or ARCHIVE
    files.check_overwrite(output, arguments.force)
    buffer = io.BytesIO()
    lang, stream = diagnostic_language(arguments), files.status_stream(output)
    with showing_progress(lang), ZipFile(buffer, "w") as archive:
        for name, text in scripts.items():
            _add(archive, name, text.encode(), 0o755)
        _add(archive, "unstarted.json", json.dumps({"score": 0, "output": note}).encode())
        for file in yield_between(source_files()):
            _add(archive, f"package/{file.in_checkout}", file.path.read_bytes())
    files.write_all({output: buffer.getvalue()}, arguments.force)
    print(console_text("lab.gradescope.written", lang, path=output), file=stream)
    print(console_text("lab.gradescope.seed", lang, seed=str(arguments.seed)), file=stream)
    key = "lab.gradescope.points" if arguments.stage else "lab.gradescope.points.all"
    print(console_text(key, lang, total=len(set(arguments.stage or STAGES))), file=stream)
    # This is only a warning, because the teacher may edit the scripts.
    if arguments.command and (problem := _command_problem(arguments.command)):
        print(console_text("lab.gradescope.warning", lang, problem=problem), file=sys.stderr)
    return OK


def _solution_path(arguments: argparse.Namespace) -> str:
    """Return the path that a submission must have, or "." if the command does not show one."""
    # An option, such as Go's -C, can change what the paths after it mean. Python's -u does not.
    for word in takewhile(lambda word: word == "-u" or not word.startswith("-"), arguments.command):
        if _is_in_submission(word) and re.search(r"/|\.[a-z]", word):
            return str(word.partition(":")[0])
    return arguments.mit or "."


def _command_problem(command: Sequence[str]) -> Error | None:
    """Return the reason why the unedited autograder may not be able to run a command."""
    for word in filter(None, command):
        if not _is_in_submission(word):
            return Error(kind="lab.gradescope.path", name=format_user_value(word))
    if command[0] in INSTALLED or command[0].partition(":")[0].endswith(".py"):
        return None
    return Error(kind="lab.gradescope.command", name=format_user_value(command[0]))


def _test_arguments(arguments: argparse.Namespace) -> list[str]:
    """Return the arguments for `lab test`. Raise Error unless they name exactly one program."""
    if arguments.mit is None and not arguments.command:
        raise Error(kind="program.none")
    if arguments.mit is not None and arguments.command:
        raise Error(kind="mit.command", where="--mit", word=format_user_value(arguments.command[0]))
    if arguments.mit is not None and not _is_in_submission(arguments.mit):
        name = format_user_value(arguments.mit)
        raise Error(kind="lab.gradescope.path", where="--mit", name=name)
    words = [f"--stage={stage}" for stage in arguments.stage or ()]
    for name in ("seed", "schedules", "lang", "mit"):
        if (value := getattr(arguments, name)) is not None:
            words.append(f"--{name}={value}")
    if arguments.timeout != DEFAULT_TIMEOUT:
        words.append(f"--timeout={arguments.timeout or 'off'}")
    words += [f"--{name}" for name in ("strict", "ordered") if getattr(arguments, name)]
    return [*words, "--", *arguments.command] if arguments.command else words


def _is_in_submission(path: str) -> bool:
    """Return whether a path stays inside the submission's folder on Gradescope, which runs Linux."""
    if not path or "\\" in path or PureWindowsPath(path).anchor:
        return False
    return posixpath.normpath(path).partition("/")[0] not in ("..", "~")


def _add(archive: ZipFile, name: str, content: bytes, mode: int = 0o644) -> None:
    member = ZipInfo(name)
    member.create_system = 3  # Unix, so that the mode counts even if Windows writes the archive.
    member.external_attr = (stat.S_IFREG | mode) << 16
    archive.writestr(member, content, ZIP_DEFLATED)

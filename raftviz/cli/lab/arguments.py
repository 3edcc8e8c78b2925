"""The arguments that name the user's program, shared by the `lab` subcommands."""

import argparse
from typing import TYPE_CHECKING, TextIO

from raftviz.cli.language import add_lang, diagnostic_language
from raftviz.errors import Error, format_user_value

if TYPE_CHECKING:
    from raftviz.lab.confinement import Access
    from raftviz.lab.mit.build import Solution
    from raftviz.lab.process import ProcessProgram

DEFAULT_TIMEOUT = 5.0
STARTUP_FACTOR = 6
"""How much longer than `--timeout` a new process may take for its first answer."""
MAX_TIMEOUT = 86_400


def add_program(command: argparse.ArgumentParser) -> None:
    """Add the program's command and the `--mit`, `--timeout`, `--ordered` and `--lang` options."""
    command.add_argument(
        "command", nargs="*", metavar="COMMAND",
        help="your node: my_raft.py, my_raft.py:ClassName, or -- followed by any command",
    )  # fmt: skip
    command.add_argument(
        "--mit", default=None, metavar="PATH",
        help="instead of a command: the folder of your Raft for MIT 6.5840 (6.824), such as "
        "src/raft1; needs Go 1.25 or later",
    )  # fmt: skip
    add_run_options(command)


def add_run_options(command: argparse.ArgumentParser) -> None:
    """Add the `--timeout`, `--ordered` and `--lang` options."""
    command.add_argument(
        "--timeout", type=_timeout, default=DEFAULT_TIMEOUT, metavar="SECONDS",
        help=f"time limit for one answer, or off while debugging (default: "
        f"{DEFAULT_TIMEOUT:g}); a new process gets {STARTUP_FACTOR} times as long",
    )  # fmt: skip
    command.add_argument(
        "--ordered", action="store_true",
        help="never duplicate or reorder messages on a link, for nodes that rely on TCP",
    )  # fmt: skip
    add_lang(command)


def add_access(command: argparse.ArgumentParser) -> None:
    """Add the `--env` and `--unconfined` options."""
    command.add_argument(
        "--env", type=_variable_name, action="append", default=[], metavar="NAME",
        help="also pass this environment variable to your node; may be repeated",
    )  # fmt: skip
    command.add_argument(
        "--unconfined", action="store_true",
        help="let your node read and write all your files; without this option, Linux confines it "
        "to the system, its toolchain, and its own folder or project",
    )  # fmt: skip


def _variable_name(text: str) -> str:
    if not text or "=" in text:
        name = format_user_value(text.partition("=")[0])
        raise argparse.ArgumentTypeError(str(Error(kind="program.variable", name=name)))
    return text


def _timeout(text: str) -> float | None:
    if text == "off":
        return None
    try:
        seconds = float(text)
    except ValueError:
        seconds = 0
    if not 0 < seconds <= MAX_TIMEOUT:
        error = Error(kind="program.timeout", text=format_user_value(text), most=MAX_TIMEOUT)
        raise argparse.ArgumentTypeError(str(error))
    return seconds


def program_from(arguments: argparse.Namespace) -> ProcessProgram:
    """Return the program that the command line names. Raise Error if it cannot be started."""
    from raftviz.lab.process import ProcessProgram

    program = ProcessProgram(arguments.command, *timeouts(arguments), access=access_from(arguments))
    program.require_startable()
    return program


def solution_from(arguments: argparse.Namespace, stream: TextIO) -> Solution:
    """Return the compiled solution that `--mit` names, and describe it on `stream`. Raise Error."""
    from raftviz.cli.lab.mit import load_solution
    from raftviz.lab.mit.sources import find_package, read_sources, require_inside

    if arguments.command:
        raise Error(kind="mit.command", where="--mit", word=format_user_value(arguments.command[0]))
    sources = read_sources(find_package(arguments.mit))
    if not arguments.unconfined:
        require_inside(sources, arguments.mit)
    return load_solution(sources, diagnostic_language(arguments), stream, access_from(arguments))


def access_from(arguments: argparse.Namespace) -> Access:
    """Return the variables and files that the command line lets the program use."""
    from raftviz.lab.confinement import Access, can_confine

    return Access(tuple(arguments.env), not arguments.unconfined and can_confine())


def timeouts(arguments: argparse.Namespace) -> tuple[float | None, float | None]:
    """Return the time limits for an answer and for a process's first answer."""
    return arguments.timeout, arguments.timeout and STARTUP_FACTOR * arguments.timeout

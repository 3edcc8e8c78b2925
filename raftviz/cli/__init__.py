"""The command-line interface, `raftviz COMMAND`. Without a command, it starts the server."""

from __future__ import annotations

import argparse
import os
import sys
from collections.abc import Sequence

from raftviz import VERSION
from raftviz.cli import (
    check,
    commands,
    explore,
    export,
    grade,
    import_trace,
    lab,
    lessons,
    new,
    record,
    replay,
    run,
    schema,
    serve,
    why,
)
from raftviz.cli.exit_codes import FAILED as FAILED
from raftviz.cli.exit_codes import OK, USAGE
from raftviz.cli.language import diagnostic_language
from raftviz.errors import Error
from raftviz.utils.program_name import program_name
from raftviz.utils.streams import configure_output

COMMANDS = (
    serve, lessons, commands, run, replay, new, record, check, export, grade, why, explore, schema,
    lab, import_trace,
)  # fmt: skip
"""The subcommand modules, in the order of the help text."""

FORMATS = run.FORMAT_NAMES
REPLAY_FORMATS = tuple(replay.FORMATS)


def main(argv: Sequence[str] | None = None) -> int:
    """Run the CLI with the arguments `argv` (`sys.argv` by default), and return the exit code."""
    configure_output()
    given = list(sys.argv[1:] if argv is None else argv)
    if not given or given[0].partition("=")[0] in serve.OPTIONS:
        given.insert(0, "serve")
    arguments = _parser().parse_args(given)
    try:
        code: int = arguments.run(arguments)
        sys.stdout.flush()
    except BrokenPipeError:
        # The reader closed the pipe. Keep the interpreter from flushing into it at exit.
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
        return OK
    except KeyboardInterrupt:
        return 130
    except Error as error:
        print(f"raftviz: {error.localize(diagnostic_language(arguments))}", file=sys.stderr)
        return USAGE
    return code


def _parser() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(
        prog=program_name(),
        description="An interactive visualizer for the Raft, Paxos, Multi-Paxos and ZAB consensus "
        "protocols. With no command, raftviz starts the web server.",
    )
    parser.add_argument("--version", action="version", version=f"raftviz {VERSION}")
    known = parser.add_subparsers(title="commands", required=True, metavar="COMMAND")
    for command in COMMANDS:
        command.register(known)
    return parser

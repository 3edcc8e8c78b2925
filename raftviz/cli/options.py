"""Options shared by several subcommands."""

import argparse
import os
from collections.abc import Callable

from raftviz.errors import Error

type Subparsers = "argparse._SubParsersAction[argparse.ArgumentParser]"
"""The object that subcommands register their parsers with."""

PROSE_FORMATS = ("narration", "story")
"""The formats for people to read, which follow the system's language and encoding."""

DEFAULT_MAX_EVENTS = 1_000_000
"""Default limit on the events in a replayed session, which `--max-events` overrides."""

MAX_WORKERS = 64


def available_cores() -> int:
    """Return the number of cores that this process may use, up to `MAX_WORKERS`."""
    return min(os.process_cpu_count() or 1, MAX_WORKERS)


def int_in_range(low: int, high: int) -> Callable[[str], int]:
    """Return an argument type that accepts an integer from `low` to `high`."""

    def parse(text: str) -> int:
        if not text.isascii() or not text.isdigit() or not low <= int(text) <= high:
            error = Error(kind="whole", text=repr(text), least=str(low), most=high)
            raise argparse.ArgumentTypeError(str(error))
        return int(text)

    return parse


def add_subcommand(commands: Subparsers, name: str, summary: str) -> argparse.ArgumentParser:
    """Add a subcommand whose `summary` appears in the list of commands and in its own help."""
    return commands.add_parser(
        name, help=summary, description=f"{summary[0].upper()}{summary[1:]}."
    )


def add_output(command: argparse.ArgumentParser, default: str) -> None:
    """Add the `--output` and `--force` options to a subcommand. `default` describes the default file."""
    command.add_argument(
        "-o", "--output", metavar="FILE", default=None,
        help=f"output file, or - for standard output (default: {default})",
    )  # fmt: skip
    command.add_argument("--force", action="store_true", help="overwrite an existing file")


def add_gradebook(command: argparse.ArgumentParser, action: str, full_marks: str) -> None:
    """Add `--gradebook`, whose help starts with `action`, and the option that each platform needs."""
    command.add_argument(
        "--gradebook", metavar="PLATFORM", choices=("moodle", "canvas"), type=str.lower,
        help=f"{action}, for import into moodle or canvas",
    )  # fmt: skip
    command.add_argument(
        "--points", metavar="N", type=float, help=f"for canvas: the points for {full_marks}"
    )
    command.add_argument(
        "--worksheet", metavar="FILE",
        help="for moodle: the assignment's grading worksheet, whose empty grades are filled in",
    )  # fmt: skip


def add_max_events(command: argparse.ArgumentParser) -> None:
    """Add the `--max-events` option, which limits session replay, to a subcommand."""
    command.add_argument(
        "--max-events", type=int, default=DEFAULT_MAX_EVENTS, metavar="N",
        help=f"reject sessions with more than N events (default: {DEFAULT_MAX_EVENTS:,})",
    )  # fmt: skip

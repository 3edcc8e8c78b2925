"""The `commands` command, which prints the reference for cluster commands."""

from __future__ import annotations

import argparse

from raftviz.cli.exit_codes import OK
from raftviz.cli.options import Subparsers
from raftviz.engine.reference import reference
from raftviz.utils import files


def register(commands: Subparsers) -> None:
    """Register the `commands` subcommand."""
    parser = commands.add_parser(
        "commands",
        help="describe the commands that a cluster understands, in lessons and from Python",
    )
    parser.add_argument(
        "name", metavar="NAME", nargs="?", help="one command, such as crash (default: all)"
    )
    parser.set_defaults(run=_commands)


def _commands(arguments: argparse.Namespace) -> int:
    files.use_utf8_stdout()
    print(reference(arguments.name), end="")
    return OK

"""The `commands` command, which prints the reference for cluster commands."""

from __future__ import annotations

import argparse

from raftviz.cli.exit_codes import OK
from raftviz.cli.options import Subparsers, add_subcommand
from raftviz.engine.reference import reference
from raftviz.utils import files


def register(commands: Subparsers) -> None:
    """Register the `commands` subcommand."""
    parser = add_subcommand(
        commands,
        "commands",
        "print the reference for the cluster commands used in lessons and Python",
    )
    parser.add_argument(
        "name",
        metavar="NAME",
        nargs="?",
        help="the command to describe, such as crash (default: all)",
    )
    parser.set_defaults(run=_commands)


def _commands(arguments: argparse.Namespace) -> int:
    files.use_utf8_stdout()
    print(reference(arguments.name), end="")
    return OK

"""The `lab` command group, which runs the user's own Raft implementation.

Each subcommand imports the lab only when it runs, so that other commands start quickly.
"""

from __future__ import annotations

from types import ModuleType

from raftviz.cli.lab import explore, new, open, test
from raftviz.cli.options import Subparsers, add_subcommand

SUBCOMMANDS: tuple[ModuleType, ...] = (
    new,
    open,
    test,
    explore,
)
"""The subcommand modules, in the order of the help text."""


def register(commands: Subparsers) -> None:
    """Register the `lab` command and its subcommands."""
    lab = add_subcommand(commands, "lab", "run, test and debug your own Raft implementation")
    subcommands = lab.add_subparsers(title="commands", required=True, metavar="COMMAND")
    for subcommand in SUBCOMMANDS:
        subcommand.register(subcommands)

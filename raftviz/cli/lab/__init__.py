"""The `lab` command group, which runs the user's own Raft implementation.

Each subcommand imports the lab only when it runs, so that other commands start quickly.
"""

import argparse
from types import ModuleType

from raftviz.cli.lab import explore, grade, gradescope, new, open, test

SUBCOMMANDS: tuple[ModuleType, ...] = (
    new,
    open,
    test,
    explore,
    grade,
    gradescope,
)
"""The subcommand modules, in the order of the help text."""


def configure(lab: argparse.ArgumentParser) -> None:
    """Add the subcommands of the `lab` command to its parser."""
    subcommands = lab.add_subparsers(title="commands", required=True, metavar="COMMAND")
    for subcommand in SUBCOMMANDS:
        subcommand.register(subcommands)

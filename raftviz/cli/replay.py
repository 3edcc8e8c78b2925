"""The `replay` command, which reruns a saved session and verifies that the result is the same."""

from __future__ import annotations

import argparse
import sys
from collections.abc import Callable
from typing import Any

from raftviz.cli.data_output import print_document, print_events, print_trace
from raftviz.cli.exit_codes import FAILED, OK
from raftviz.cli.language import add_lang, asked, of_people
from raftviz.cli.options import add_max_events
from raftviz.cli.plain_output import tell_events
from raftviz.cli.saved_session import in_file, open_session
from raftviz.i18n.console import printed
from raftviz.simulation import Simulation
from raftviz.utils import files

FORMATS: dict[str, Callable[[Simulation, str], None]] = {
    "told": tell_events,
    "document": print_document,
    "events": print_events,
    "trace": print_trace,
}


def add_to(commands: Any) -> None:
    """Register the `replay` subcommand."""
    replay = commands.add_parser(
        "replay", help="run a saved session again and check that the result is the same"
    )
    replay.add_argument("file", metavar="FILE", help="a saved session")
    replay.add_argument(
        "--branch",
        default=None,
        help="the branch to print (default: the one that was on the screen when it was saved)",
    )
    replay.add_argument(
        "--format", choices=tuple(FORMATS), default="told", help="as for run (default: told)"
    )
    add_max_events(replay)
    add_lang(replay)
    replay.set_defaults(run=_replay)


def _replay(arguments: argparse.Namespace) -> int:
    """Replay a saved session, print one branch, and return FAILED if the replay diverged."""
    lang = asked(arguments, for_people=arguments.format == "told")
    loaded = open_session(arguments.file, of_people(arguments), arguments.max_events)
    with in_file(arguments.file):
        line = loaded.line(arguments.branch)
    if arguments.format != "told":
        files.as_data()
    FORMATS[arguments.format](line.simulation, lang)
    for branch in loaded.differs:
        differs = printed("replay.differs", of_people(arguments), branch=branch)
        print(f"raftviz: {differs}", file=sys.stderr)
    return FAILED if loaded.differs else OK

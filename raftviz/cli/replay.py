"""The `replay` command, which reruns a saved session and verifies that the result is the same."""

from __future__ import annotations

import argparse
import sys
from collections.abc import Callable

from raftviz.cli.data_output import print_document, print_events, print_trace
from raftviz.cli.exit_codes import FAILED, OK
from raftviz.cli.language import add_lang, diagnostic_language, output_language
from raftviz.cli.options import Subparsers, add_max_events
from raftviz.cli.plain_output import print_narration
from raftviz.cli.saved_session import errors_in_file, open_session
from raftviz.i18n.console import console_text
from raftviz.simulation import Simulation
from raftviz.utils import files

FORMATS: dict[str, Callable[[Simulation, str], None]] = {
    "told": print_narration,
    "document": print_document,
    "events": print_events,
    "trace": print_trace,
}


def register(commands: Subparsers) -> None:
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
    lang = output_language(arguments, human_readable=arguments.format == "told")
    loaded = open_session(arguments.file, diagnostic_language(arguments), arguments.max_events)
    with errors_in_file(arguments.file):
        line = loaded.line(arguments.branch)
    if arguments.format != "told":
        files.use_utf8_stdout()
    FORMATS[arguments.format](line.simulation, lang)
    for branch in loaded.differs:
        differs = console_text("replay.differs", diagnostic_language(arguments), branch=branch)
        print(f"raftviz: {differs}", file=sys.stderr)
    return FAILED if loaded.differs else OK

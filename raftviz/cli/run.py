"""The `run` command, which runs a lesson and prints it in a human- or machine-readable format."""

from __future__ import annotations

import argparse
import json
import sys
from typing import Any

from raftviz import lessons, session
from raftviz.cli import export, plain_output
from raftviz.cli.data_output import print_events, print_trace
from raftviz.cli.exit_codes import FAILED, OK
from raftviz.cli.language import add_lang, asked, of_people
from raftviz.cli.side_by_side import name_of, others_of
from raftviz.i18n.console import printed
from raftviz.lessons import Run
from raftviz.utils import files


def add_to(commands: Any) -> None:
    """Register the `run` subcommand."""
    run = commands.add_parser("run", help="run a lesson and print what happens")
    run.add_argument("lesson", metavar="LESSON", help="the id of a lesson, or the path of a file")
    run.add_argument(
        "--format",
        choices=("told", "document", "events", "states", "trace", "session", "html"),
        default="told",
        help="told: a story for people; document: only the state lines; events, states, trace: JSON lines, "
        "the trace in the words of raft.tla; session: a file that the browser and replay open; "
        "html: a page that plays offline (default: told)",
    )
    add_lang(run)
    run.add_argument(
        "--color", choices=("auto", "always", "never"), default="auto",
        help="use colour and drawings (default: auto, which means only on a terminal)",
    )  # fmt: skip
    run.set_defaults(run=_run)


def _run(arguments: argparse.Namespace) -> int:
    lang = asked(arguments, for_people=arguments.format in ("told", "html"))
    if arguments.format != "told":
        files.as_data()
    if arguments.format == "html":
        print(export.page(arguments.lesson, lang)[0])
        return OK
    show = {
        "told": _tell_in_colour if _coloured(arguments.color) else plain_output.tell,
        "document": _document,
        "events": lambda run, lang: print_events(run.simulation, lang),
        "states": _states,
        "trace": lambda run, lang: print_trace(run.simulation, lang),
        "session": _session,
    }
    run, broken = lessons.run_as_far_as_it_goes(lessons.find(arguments.lesson))
    if broken and arguments.format == "session":
        raise broken  # A partial session would look like a complete one.
    show[arguments.format](lessons.told_in(run, lang), lang)
    if arguments.format != "told" and (others := others_of(run)):
        people = of_people(arguments)
        names = [name_of(each, people) for each in (run.simulation.protocol, *others)]
        told = printed("run.others", people, own=names[0], others=names[1:])
        print(f"raftviz: {told}", file=sys.stderr)
    for warning in run.lesson.warnings:
        print(f"raftviz: {warning.said(of_people(arguments))}", file=sys.stderr)
    for failure in run.failures:
        print(f"raftviz: {failure}", file=sys.stderr)
    if broken:
        raise broken
    return OK if run.ok else FAILED


def _coloured(wish: str) -> bool:
    return wish == "always" or (wish == "auto" and sys.stdout.isatty())


def _tell_in_colour(run: Run, lang: str) -> None:
    from rich.console import Console

    from raftviz.cli import color_output

    color_output.tell(run, lang, Console(force_terminal=True, highlight=False))


def _document(run: Run, _lang: str) -> None:
    """Print the cluster state in state notation, as one block per lesson step."""
    print("\n\n".join("\n".join(step.lines) for step in run.steps))


def _states(run: Run, _lang: str) -> None:
    """Print one JSON line per lesson step, with its number, title and node states."""
    for step in run.steps:
        nodes = run.simulation.view_at(step.end_seq)["nodes"]
        told = {"step": step.index + 1, "title": step.title, "nodes": nodes}
        print(json.dumps(told, ensure_ascii=False))


def _session(run: Run, _lang: str) -> None:
    """Print the run as a saved session file that the browser can open."""
    saved = session.Session.of(run.simulation, run.lesson.title, run.lesson.id)
    print(session.dumps(saved), end="")

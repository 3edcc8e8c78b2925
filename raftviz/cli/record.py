"""The `record` command, which converts a saved session to a lesson.

`--lang` affects only the file's contents.
"""

import argparse
import sys
from pathlib import Path

from raftviz.cli.exit_codes import FAILED, OK
from raftviz.cli.language import add_lang, output_language
from raftviz.cli.options import add_max_events, add_output
from raftviz.cli.progress import showing_progress
from raftviz.cli.saved_session import errors_in_file, open_session
from raftviz.course import lessons
from raftviz.course.lessons.record import STOPS
from raftviz.i18n.console import console_text
from raftviz.i18n.locale import system_language
from raftviz.utils import files


def configure(record: argparse.ArgumentParser) -> None:
    """Add the arguments of the `record` command to its parser."""
    record.add_argument("file", metavar="FILE", help="a saved session")
    record.add_argument(
        "--id", default=None, help="the lesson id (default: derived from the title)"
    )
    record.add_argument(
        "--branch",
        default=None,
        help="the branch to use (default: the active branch when the session was saved)",
    )
    record.add_argument(
        "--stops",
        choices=list(STOPS),
        default="actions",
        help="make a step for each action (default), or for each turning point of the story",
    )
    add_output(record, "ID.yaml")
    add_max_events(record)
    add_lang(record)
    record.set_defaults(run=_record)


def _record(arguments: argparse.Namespace) -> int:
    lang = output_language(arguments)
    if arguments.output:  # Opening a session replays it, which can take long.
        files.check_overwrite(arguments.output, arguments.force)
    loaded = open_session(arguments.file, system_language(), arguments.max_events)
    with errors_in_file(arguments.file):
        branch = loaded.line(arguments.branch)
    title = loaded.title or Path(files.display_name(arguments.file)).stem
    name = arguments.id or lessons.id_of(title)
    path = arguments.output or f"{name}.yaml"
    files.check_overwrite(path, arguments.force)
    with showing_progress(system_language()):
        script = _builtin_lesson(loaded.lesson)
        text = lessons.recorded(branch.simulation, name, title, lang, script, stops=arguments.stops)
        run = lessons.run(lessons.loads(text, f"{name}.yaml"))
    files.write(path, text, arguments.force)
    message = console_text(
        "record.made", system_language(), path=path, steps=len(run.steps), branch=branch.id
    )
    print(message, file=files.status_stream(path))
    for failure in run.failures:
        print(f"raftviz: {failure}", file=sys.stderr)
    return OK if run.ok else FAILED


def _builtin_lesson(name: str | None) -> lessons.Lesson | None:
    """Return the built-in lesson with the id `name`, or None."""
    return lessons.find(name) if name in lessons.ORDER else None

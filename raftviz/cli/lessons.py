"""The `lessons` command, which lists the built-in lessons by id and title."""

from __future__ import annotations

import argparse

from raftviz import lessons
from raftviz.cli.exit_codes import OK
from raftviz.cli.language import add_lang, output_language
from raftviz.cli.options import Subparsers, add_subcommand


def register(commands: Subparsers) -> None:
    """Register the `lessons` subcommand."""
    listing = add_subcommand(commands, "lessons", "list the id and title of each lesson")
    add_lang(listing)
    listing.set_defaults(run=_lessons)


def _lessons(arguments: argparse.Namespace) -> int:
    lang = output_language(arguments)
    for lesson in lessons.library():
        print(f"{lesson.id:<24}{lesson.texts.get(lang, lesson).title}")
    return OK

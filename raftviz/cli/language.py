"""In which language a command speaks: as it is told to, or else as the system does."""

from __future__ import annotations

import argparse

from raftviz import narrate
from raftviz.i18n.errors import USUAL
from raftviz.i18n.locale import system_language


def add_lang(command: argparse.ArgumentParser) -> None:
    """Let a command be told in which language it speaks."""
    command.add_argument(
        "--lang", default=None, metavar="LANGUAGE",
        help=f"language: {' or '.join(narrate.languages())} (default: the system's language, or {USUAL})",
    )  # fmt: skip


def asked(arguments: argparse.Namespace, for_people: bool = True) -> str:
    """The language to speak. What is for programs is the same on every system. Raises Error."""
    if arguments.lang is not None:
        return narrate.spoken(arguments.lang)
    return system_language() if for_people else USUAL


def of_people(arguments: argparse.Namespace) -> str:
    """The language for whoever typed a command, also where it has no language of its own or an unknown one."""
    return narrate.language(getattr(arguments, "lang", None) or "") or system_language()

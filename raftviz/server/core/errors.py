"""What the server says where it does not do what it was asked, with a code for programs to act on.

Errors for rooms that another server process owns.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from difflib import get_close_matches
from enum import StrEnum
from typing import Any

from raftviz.errors import Error, LessonError, Part, UnknownCommandError, meant, shown
from raftviz.i18n.errors import sentence_of, standing_alone
from raftviz.i18n.narration import languages
from raftviz.lessons import Lesson


class Code(StrEnum):
    """What kind of error an answer carries, for a program to act on."""

    BAD_REQUEST = "bad_request"
    UNKNOWN_COMMAND = "unknown_command"
    COMMAND = "command"
    LESSON = "lesson"
    GONE = "gone"
    FORBIDDEN = "forbidden"
    LIMIT = "limit"
    BUSY = "busy"
    INTERNAL = "internal"


class Refusal(Error):
    """A request that the server does not carry out, with its code."""

    def __init__(
        self,
        code: Code,
        message: str = "",
        *,
        where: str | None = None,
        remedy: str | None = None,
        kind: str = "",
        **facts: Any,
    ) -> None:
        super().__init__(message, where=where, remedy=remedy, kind=kind, **facts)
        self.code = code


class NoLesson(Refusal):
    """There is no lesson, or no exercise, of that id; `known` are those that there are, the likeliest first."""

    NAMED = 20
    """How many of them a message names."""

    def __init__(self, wanted: str, known: Mapping[str, Lesson], *, what: str = "lesson") -> None:
        near = get_close_matches(wanted, known, n=3)
        names = [*near, *(name for name in known if name not in near)]
        rest = ["…"] if len(names) > self.NAMED else []
        super().__init__(
            Code.LESSON,
            where=what,
            kind=what if wanted else "lesson.none",
            id=shown(wanted),
            **{**meant(wanted, known), "known": [*names[: self.NAMED], *rest]},
        )
        self.wanted = wanted
        self.what = what
        self.known = [known[name] for name in names]
        self.near = len(near)


def not_possible(name: str, value: str, use: str, **facts: Any) -> Refusal:
    """Make the error for what an address says; `use` names what it may say, written as addresses have it."""
    return Refusal(
        Code.BAD_REQUEST,
        kind="address",
        name=name,
        value=value[:60],
        use=Part(f"address.{use}", **facts),
    )


FACT_CHARACTERS = 200
FACT_ITEMS = 50
FACT_DEPTH = 8
"""How much of a fact a client is told."""


def failure(error: Error, placed: bool = True) -> dict[str, Any]:
    """Make the answer that tells a client of an error."""
    return {"ok": False, "error": {**told(error, placed), "code": code_of(error).value}}


def told(error: Error, placed: bool = True, remedied: bool = True) -> dict[str, Any]:
    """Tell what was wrong, where, and what would be right; by what facts, where it has a kind; and all of it
    as a sentence in each language, as people in a room may read different ones. The sentence names the place
    where it is `placed`, and not where the page marks the line by itself. It says what would be right where it is
    `remedied`, and not where nobody can do it any more.
    """
    field = _field(error) if placed else None
    return {
        **_parts(error, FACT_DEPTH),
        "said": {
            lang: _sentence(
                field, error, error.said(lang, with_place=False, with_remedy=remedied), lang
            )
            for lang in languages()
        },
    }


def _sentence(field: str | None, error: Error, said: str, lang: str) -> str:
    return sentence_of(field, said, None, lang) if field else standing_alone(error.kind, said, lang)


_OF_A_VALUE = re.compile(r"(?:shape|value|missing)\b")
"""Kinds of errors that do not say by themselves which value they speak of."""

_IN_A_LESSON = re.compile(r"[\w-]+\.yaml:")


def _field(error: Error) -> str | None:
    """The place that the sentence of an error needs: the line of a lesson, or the last part of a longer one."""
    where = error.where or ""
    if _IN_A_LESSON.match(where):
        return where
    named = not error.kind or _OF_A_VALUE.match(error.kind) or where.startswith("session")
    return "".join(where.split(".")[1:][-1:]) if named else None


def _parts(part: Error | Part, depth: int) -> dict[str, Any]:
    said: dict[str, Any] = {"message": str(part)}
    if isinstance(part, Error):
        said = {"message": part.message, "where": part.where, "remedy": part.remedy}
    if part.kind:
        said["kind"] = part.kind
        said["facts"] = {name: _fact(value, depth) for name, value in part.facts.items()}
    return said


def _fact(value: object, depth: int) -> Any:
    """Return a fact as JSON, no longer or deeper than anybody would read."""
    if depth > 0 and isinstance(value, list | tuple):
        return [_fact(each, depth - 1) for each in value[:FACT_ITEMS]]
    if depth > 0 and isinstance(value, Error | Part):
        return _parts(value, depth - 1)
    if isinstance(value, int) and not isinstance(value, bool) and abs(value) <= 2**53:
        return value
    return str(value)[:FACT_CHARACTERS]


def code_of(error: Error) -> Code:
    """Tell the code under which an error goes over the wire."""
    if isinstance(error, Refusal):
        return error.code
    if isinstance(error, UnknownCommandError):
        return Code.UNKNOWN_COMMAND
    if isinstance(error, LessonError):
        return Code.LESSON
    return Code.COMMAND


def internal() -> Refusal:
    """Make the error that a client is told when our own code failed. Details stay in the server's log."""
    return Refusal(
        Code.INTERNAL,
        kind="500",
    )


class ElsewhereError(Refusal):
    """Another `process` of the server has the `room`, as far as both are known."""

    def __init__(self, process: str = "", room: str = "") -> None:
        super().__init__(Code.BUSY, kind="room.moved")
        self.process = process
        self.room = room


class UnansweredError(Refusal):
    """No answer comes, as another process or what rooms are kept in is away: what was asked may have been done."""

    def __init__(self) -> None:
        super().__init__(Code.BUSY, kind="room.unsure")

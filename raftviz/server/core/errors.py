"""Request errors, their machine-readable codes, and their serialization for clients."""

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
    """Machine-readable category of an error response."""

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
    """A request that the server rejects, with its error code."""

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
    """Error for an unknown lesson or exercise id. `known` lists the existing ones, closest matches
    first.
    """

    NAMED = 20
    """Maximum number of ids listed in the message."""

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
    """Return the error for an invalid query parameter. `use` selects the hint that describes the
    valid values.
    """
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
"""Size limits for the error parameters sent to a client."""


def failure(error: Error, placed: bool = True) -> dict[str, Any]:
    """Return the `{"ok": False, ...}` response for an error."""
    return {"ok": False, "error": {**told(error, placed), "code": code_of(error).value}}


def told(error: Error, placed: bool = True, remedied: bool = True) -> dict[str, Any]:
    """Serialize an error for a client: its message, location, hint, kind and parameters.

    The result also has the full text in every language, because clients in one room may use
    different ones. Pass `placed` as false to omit the location from the text, when the page marks
    the line itself, and `remedied` as false to omit the hint, when it is too late to act on it.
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
"""Error kinds whose message does not name the offending field."""

_IN_A_LESSON = re.compile(r"[\w-]+\.yaml:")


def _field(error: Error) -> str | None:
    """Return the location to put before an error's text, if it needs one: a lesson line or the end
    of a field path.
    """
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
    """Convert an error parameter to a JSON value of bounded length and depth."""
    if depth > 0 and isinstance(value, list | tuple):
        return [_fact(each, depth - 1) for each in value[:FACT_ITEMS]]
    if depth > 0 and isinstance(value, Error | Part):
        return _parts(value, depth - 1)
    if isinstance(value, int) and not isinstance(value, bool) and abs(value) <= 2**53:
        return value
    return str(value)[:FACT_CHARACTERS]


def code_of(error: Error) -> Code:
    """Return the wire error code for an error."""
    if isinstance(error, Refusal):
        return error.code
    if isinstance(error, UnknownCommandError):
        return Code.UNKNOWN_COMMAND
    if isinstance(error, LessonError):
        return Code.LESSON
    return Code.COMMAND


def internal() -> Refusal:
    """Return the generic error that clients receive after an internal failure. Details go only to
    the log.
    """
    return Refusal(
        Code.INTERNAL,
        kind="500",
    )


class ElsewhereError(Refusal):
    """The room belongs to another server process. `process` and `room` are empty if unknown."""

    def __init__(self, process: str = "", room: str = "") -> None:
        super().__init__(Code.BUSY, kind="room.moved")
        self.process = process
        self.room = room


class UnansweredError(Refusal):
    """Another process or the room storage did not respond, so the request may or may not have taken
    effect.
    """

    def __init__(self) -> None:
        super().__init__(Code.BUSY, kind="room.unsure")

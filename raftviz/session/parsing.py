"""The text of a saved session as JSON values, however another program or a person has written it again."""

from __future__ import annotations

import json
import re
from typing import Any

from raftviz.errors import SessionError
from raftviz.utils.files import unfenced
from raftviz.utils.program_name import program_name

#: How the lines of a lesson begin, and those of no session.
_LESSON = re.compile(r"^(?:id|title|steps):", re.MULTILINE)


def parse(text: str) -> Any:
    """The JSON values of a file's text. Raises SessionError."""
    text = unfenced(text.removeprefix("\ufeff"))
    try:
        return _whole(json.loads(text, parse_constant=_refuse))
    except (ValueError, RecursionError) as error:
        if _LESSON.search(text):
            raise SessionError(
                kind="session.lesson", where="session", program=program_name()
            ) from None
        why = _why(text, error)
        raise SessionError(
            kind="session.json",
            where="session",
            why=why,
        ) from None


def _whole(value: Any) -> Any:
    """The values with 12 for 12.0, as some programs write it; but what a person gave stays as it was."""
    if isinstance(value, dict):
        given = ("command", "given", "timing")
        return {name: item if name in given else _whole(item) for name, item in value.items()}
    if isinstance(value, list):
        return [_whole(item) for item in value]
    return int(value) if isinstance(value, float) and value.is_integer() else value


def _why(text: str, error: Exception) -> str:
    """What keeps a text from being JSON: what people add to it by hand, or what its reader says."""
    if not text.strip():
        return "it is empty"
    if isinstance(error, json.JSONDecodeError):
        if text[: error.pos].rstrip().endswith(",") and text[error.pos] in "]}":
            return f"there is a comma after the last item, before line {error.lineno}"
        if text[error.pos :].startswith(("//", "/*", "#")):
            return f"there is a comment in line {error.lineno}"
    return str(error)


def _refuse(name: str) -> Any:
    raise ValueError(f"{name} is no number of JSON")

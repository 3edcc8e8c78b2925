"""Lenient JSON parsing for session files that were edited by hand or by other programs."""

from __future__ import annotations

import json
import re
from typing import Any

from raftviz.errors import SessionError
from raftviz.utils.files import unfenced
from raftviz.utils.program_name import program_name

#: Matches lines that occur in lesson files but never in session files.
_LESSON = re.compile(r"^(?:id|title|steps):", re.MULTILINE)


def parse(text: str) -> Any:
    """Parse the text of a session file. Raise SessionError if it is not valid JSON."""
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
    """Convert whole floats such as 12.0 to ints, recursively, except in user-supplied values."""
    if isinstance(value, dict):
        given = ("command", "given", "timing")
        return {name: item if name in given else _whole(item) for name, item in value.items()}
    if isinstance(value, list):
        return [_whole(item) for item in value]
    return int(value) if isinstance(value, float) and value.is_integer() else value


def _why(text: str, error: Exception) -> str:
    """Explain a JSON parse error, recognizing empty files, trailing commas and comments."""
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

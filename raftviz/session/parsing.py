"""Lenient JSON parsing for session files that were edited by hand or by other programs."""

from __future__ import annotations

import json
import re
from typing import NoReturn

from raftviz.errors import SessionError
from raftviz.utils.files import strip_fences
from raftviz.utils.program_name import program_name

#: Matches lines that occur in lesson files but never in session files.
_LESSON = re.compile(r"^(?:id|title|steps):", re.MULTILINE)


def parse(text: str) -> object:
    """Parse the text of a session file. Raise SessionError if it is not valid JSON."""
    text = strip_fences(text.removeprefix("\ufeff"))
    try:
        return _floats_to_ints(json.loads(text, parse_constant=_reject_constant))
    except (ValueError, RecursionError) as error:
        if _LESSON.search(text):
            raise SessionError(
                kind="session.lesson", where="session", program=program_name()
            ) from None
        why = _explain_error(text, error)
        raise SessionError(
            kind="session.json",
            where="session",
            why=why,
        ) from None


def _floats_to_ints(value: object) -> object:
    """Convert whole floats such as 12.0 to ints, recursively, except in user-supplied values."""
    if isinstance(value, dict):
        given = ("command", "given", "timing")
        return {
            name: item if name in given else _floats_to_ints(item) for name, item in value.items()
        }
    if isinstance(value, list):
        return [_floats_to_ints(item) for item in value]
    return int(value) if isinstance(value, float) and value.is_integer() else value


def _explain_error(text: str, error: Exception) -> str:
    """Explain a JSON parse error, recognizing empty files, trailing commas and comments."""
    if not text.strip():
        return "it is empty"
    if isinstance(error, json.JSONDecodeError):
        if text[: error.pos].rstrip().endswith(",") and text[error.pos] in "]}":
            return f"there is a comma after the last item, before line {error.lineno}"
        if text[error.pos :].startswith(("//", "/*", "#")):
            return f"there is a comment in line {error.lineno}"
    return str(error)


def _reject_constant(name: str) -> NoReturn:
    raise ValueError(f"{name} is no number of JSON")

"""What commands and the server print for people, besides lessons and errors: data in printed/<language>.json.

Where a text counts it has a form for each plural, by the fact `count`.
"""

from __future__ import annotations

import functools
import importlib.resources
import json
from collections.abc import Mapping
from typing import Any

from raftviz.i18n.errors import filled


@functools.cache
def printed_texts(lang: str) -> Mapping[str, str | dict[str, str]]:
    """All texts of a language, by their keys."""
    file = importlib.resources.files("raftviz.i18n") / "console" / f"{lang}.json"
    loaded: dict[str, str | dict[str, str]] = json.loads(file.read_text("utf-8"))
    return loaded


def printed(key: str, lang: str, **facts: Any) -> str:
    """A text in a language, with its facts in their places."""
    text = printed_texts(lang)[key]
    if isinstance(text, dict):
        text = text.get("one", text["other"]) if facts["count"] == 1 else text["other"]
    return filled(text, facts, lang)

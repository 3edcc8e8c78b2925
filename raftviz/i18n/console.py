"""Console output of the CLI and the server, translated from `console/<language>.json`.

An entry with plural forms selects one by the `count` parameter.
"""

from __future__ import annotations

import functools
import importlib.resources
import json
from collections.abc import Mapping
from typing import Any

from raftviz.i18n.errors import fill_placeholders


@functools.cache
def console_catalog(lang: str) -> Mapping[str, str | dict[str, str]]:
    """Load the console catalog for `lang`."""
    file = importlib.resources.files("raftviz.i18n") / "console" / f"{lang}.json"
    loaded: dict[str, str | dict[str, str]] = json.loads(file.read_text("utf-8"))
    return loaded


def console_text(key: str, lang: str, **params: Any) -> str:
    """Return the console message `key` in `lang`, with its placeholders filled in."""
    text = console_catalog(lang)[key]
    if isinstance(text, dict):
        text = text.get("one", text["other"]) if params["count"] == 1 else text["other"]
    return fill_placeholders(text, params, lang)

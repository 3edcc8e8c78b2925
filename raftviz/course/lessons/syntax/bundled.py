"""YAML data files that ship with the course, and their translations."""

import json
from functools import cache
from pathlib import Path
from typing import Any

from raftviz.course.lessons.syntax.yaml_tree import parse

COURSE_FOLDER = Path(__file__).parents[1]
"""The folder of the course's data files, with the built-in lessons below it."""


def read_translated(name: str, language: str) -> Any:
    """Return the data in `<name>.yaml`, with `<name>.<language>.yaml` merged in if it exists."""
    data = _read(f"{name}.yaml")
    texts = f"{name}.{language}.yaml"
    return _merge(data, _read(texts)) if (COURSE_FOLDER / texts).is_file() else data


@cache
def _read(name: str) -> Any:
    text = (COURSE_FOLDER / name).read_text("utf-8")
    # The browser's engine has no libyaml, so `raftviz.site.bundles` gives it the course as JSON.
    return json.loads(text) if text.startswith("{") else parse(text, name, trusted=True).value


def _merge(value: Any, texts: Any) -> Any:
    """Return a copy of the nested `value` with the translations in `texts` merged into it."""
    if isinstance(texts, dict):
        return value | {name: _merge(value[name], text) for name, text in texts.items()}
    if isinstance(texts, list):
        return [_merge(each, text) for each, text in zip(value, texts, strict=True)]
    return texts

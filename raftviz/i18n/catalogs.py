"""Catalog loading, plural selection and placeholder filling, shared by all message catalogs.

A catalog is a folder with one JSON file per language, such as `errors/zh.json`.

We do not use Babel or Fluent. The browser reads the same JSON catalogs without a library, our
languages need only the plural forms `one` and `other`, and over 3,000 keys would have to be migrated.
"""

from __future__ import annotations

import functools
import json
import re
from collections.abc import Callable
from pathlib import Path
from typing import Generic, TypeVar

DEFAULT_LANGUAGE = "en"
PLACEHOLDER = re.compile(r"\{(\w+)\}")

#: The folder that contains the narration, error and console catalogs.
CATALOG_ROOT = Path(__file__).parent

#: A message template, or one template per plural form.
Template = str | dict[str, str]

Entry = TypeVar("Entry")


class Catalog(Generic[Entry]):
    """A folder of message files. Each file is read on first use and then cached."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self._loaded: dict[str, dict[str, Entry]] = {}

    @functools.cached_property
    def languages(self) -> tuple[str, ...]:
        """The codes of the available languages, in alphabetical order."""
        return tuple(sorted(file.stem for file in self._folder.glob("*.json")))

    def path(self, lang: str) -> Path:
        """Return the path of the catalog file for `lang`. Raise KeyError if `lang` is unsupported."""
        if lang not in self.languages:
            raise KeyError(lang)
        return self._folder / f"{lang}.json"

    def load(self, lang: str) -> dict[str, Entry]:
        """Return the translations for `lang`, by key. Raise KeyError if `lang` is unsupported."""
        if lang not in self._loaded:
            self._loaded[lang] = json.loads(self.path(lang).read_bytes())
        return self._loaded[lang]


def render(
    template: Template, format_placeholder: Callable[[str], str], count: object = None
) -> str:
    """Select the plural form for `count`, and replace each {name} with `format_placeholder(name)`.

    Placeholders inside the inserted values are not expanded.
    """
    if not isinstance(template, str):
        template = template["one" if count == 1 and "one" in template else "other"]
    return PLACEHOLDER.sub(lambda match: format_placeholder(match[1]), template)

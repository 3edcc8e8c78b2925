"""Normalization of unambiguous alternative spellings in a lesson file.

Examples are `Title:`, `state: Leader`, `advance: 1s` and `settle: yes`. Free text and names chosen
by the author are left unchanged.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from dataclasses import replace
from typing import TypeVar

from raftviz.engine.core.commands import COMMANDS, MS, TRUE
from raftviz.lessons.yaml_tree import Path, Tree
from raftviz.validation import Schema, matching_alternative

Value = TypeVar("Value")

_DURATION = re.compile(r"(\d{1,9}(?:\.\d{1,6})?) ?(ms|s)")
_TIMING = ("cluster", "timing")


def normalize_spelling(tree: Tree, schema: Schema) -> Tree:
    """Return `tree` with keys and values in the schema's spelling, preserving line numbers."""
    reader = _Normalizer(schema)
    value = reader.normalize(tree.value, schema, ())

    def rekey(of: Mapping[Path, Value]) -> dict[Path, Value]:
        return (
            {reader.renamed_path(path): each for path, each in of.items()}
            if reader.names
            else {**of}
        )

    return replace(
        tree,
        value=value,
        lines=rekey(tree.lines),
        plain=rekey(tree.plain),
        comments=rekey(tree.comments),
    )


class _Normalizer:
    """Normalizer that walks a value and its schema together. `names` maps paths to renamed keys."""

    def __init__(self, root: Schema) -> None:
        self.root = root
        self.names: dict[Path, str] = {}

    def renamed_path(self, path: Path) -> Path:
        """Return `path` with each key replaced by its normalized name."""
        return tuple(self.names.get(path[: i + 1], part) for i, part in enumerate(path))

    def normalize(self, value: object, schema: Schema, path: Path) -> object:
        """Return `value` with its spelling recursively normalized according to `schema`."""
        if schema.get("$ref") == "#/$defs/command":
            return self._command(value, path)
        if "anyOf" in schema:
            for branch in schema["anyOf"]:
                value = self.normalize(value, branch, path)
            return value
        if isinstance(value, str):
            if "enum" in schema:
                return _match_case(value, schema["enum"])
            return _milliseconds(value) if path[:2] == _TIMING else value
        if isinstance(value, list) and "items" in schema:
            return [
                self.normalize(item, schema["items"], (*path, i)) for i, item in enumerate(value)
            ]
        if isinstance(value, dict) and ("properties" in schema or "additionalProperties" in schema):
            known = schema.get("properties", {})
            others = schema.get("additionalProperties")
            names = self._keys(value, known if others is False else (), path)
            inner = others if isinstance(others, dict) else {}
            return {
                names[key]: self.normalize(item, known.get(names[key], inner), (*path, key))
                for key, item in value.items()
            }
        return value

    def _keys(self, value: dict[str, object], known: Iterable[str], path: Path) -> dict[str, str]:
        """Map each key of `value` to its normalized name, or to itself if any names collide."""
        names = {key: _match_case(key, known) for key in value}
        if len(set(names.values())) < len(names):
            return {key: key for key in value}
        self.names |= {(*path, key): name for key, name in names.items() if name != key}
        return names

    def _command(self, value: object, path: Path) -> object:
        if not isinstance(value, dict):
            return value
        names = self._keys(value, COMMANDS, path)
        return {
            names[key]: _normalize_argument(COMMANDS[names[key]].argument, item)
            if names[key] in COMMANDS
            else item
            for key, item in value.items()
        }


def _normalize_argument(schema: Schema, value: object) -> object:
    """Normalize a command argument, converting durations to milliseconds and "yes" or "on" to true."""
    if "anyOf" in schema:
        schema = matching_alternative(value, schema)
    if schema is MS:
        return _milliseconds(value)
    if schema is TRUE:
        return True if isinstance(value, str) and value.lower() in ("yes", "on") else value
    if isinstance(value, list) and "items" in schema:
        return [_normalize_argument(schema["items"], item) for item in value]
    fields = schema.get("properties", {})
    if fields and isinstance(value, dict):
        return {
            key: _normalize_argument(fields[key], item) if key in fields else item
            for key, item in value.items()
        }
    return value


def _match_case(word: str, known: Iterable[object]) -> str:
    """Return the only item of `known` that matches `word` ignoring case, or else `word` itself."""
    if word in known:
        return word
    same = [each for each in known if isinstance(each, str) and each.lower() == word.lower()]
    return same[0] if len(same) == 1 else word


def _milliseconds(value: object) -> object:
    """Convert a duration such as "1s" or "50ms" to milliseconds, and return other values unchanged."""
    found = _DURATION.fullmatch(value) if isinstance(value, str) else None
    if not found:
        return value
    time = round(float(found[1]) * (1000 if found[2] == "s" else 1), 6)
    return int(time) if time.is_integer() else time

"""JSON Schema builders. Each schema's `description` is a translatable hint for error messages."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from raftviz.errors import Part

Schema = dict[str, Any]

ONE_LINE = "^[^\\u0000-\\u001f\\ud800-\\udfff]*$"
"""Pattern for text without control characters or lone surrogates."""

MOST = 2**53
"""Largest integer that all JSON implementations represent exactly."""


def wanted(schema: Schema) -> str:
    """Return the phrase that describes the valid values of a schema built by this module."""
    description: Part = schema["description"]
    found: str = description.facts["wanted"]
    return found


def _asking(words: str, **schema: Any) -> Schema:
    return {**schema, "description": Part("give", wanted=words)}


def text(words: str, longest: int = 200) -> Schema:
    """Return a schema for a non-empty, single-line string."""
    return _asking(words, type="string", minLength=1, maxLength=longest, pattern=ONE_LINE)


def long_text(words: str, longest: int) -> Schema:
    """Return a schema for a non-empty string that may span several lines."""
    return _asking(words, type="string", minLength=1, maxLength=longest)


def whole(low: int, high: int = MOST, words: str = "") -> Schema:
    """Return a schema for an integer from `low` to `high`."""
    if not words:
        kind = "shape.whole" if high < MOST else "shape.whole.from"
        words = Part(kind, low=str(low), high=high)
    return _asking(words, type="integer", minimum=low, maximum=high)


def number(low: float, high: float, kind: str = "shape.number") -> Schema:
    """Return a schema for a number from `low` to `high`. `kind` is the catalog key of its hint."""
    words = Part(kind, low=f"{low:g}", high=f"{high:,.0f}")
    return _asking(words, type="number", minimum=low, maximum=high)


def scalar(longest: int = 1000) -> Schema:
    """Return a schema for a value in the key-value store: a string, number or boolean."""
    return _asking(
        Part("shape.scalar"),
        type=["string", "number", "boolean"],
        maxLength=longest,
        pattern=ONE_LINE,
        minimum=-MOST,
        maximum=MOST,
    )


def choice(*names: str) -> Schema:
    """Return a schema that accepts one of the given strings."""
    return _asking(Part("shape.choice", names=list(names)), enum=list(names))


def exactly(value: Any) -> Schema:
    """Return a schema that accepts only `value`."""
    return _asking("true" if value is True else repr(value), const=value)


def flag() -> Schema:
    """Return a schema for a boolean."""
    return _asking(Part("shape.flag"), type="boolean")


def list_of(item: Schema, low: int, high: int) -> Schema:
    """Return a schema for a list of `low` to `high` items that each match `item`."""
    kind = "shape.list" if low == high else "shape.lists"
    words = Part(kind, low=str(low), high=str(high), each=wanted(item))
    return _asking(words, type="array", items=item, minItems=low, maxItems=high)


def of_type(*kinds: str, words: str = "") -> Schema:
    """Return a schema that accepts any value of the given JSON types."""
    return _asking(words or one_of_kinds(kinds), type=list(kinds))


def one_of_kinds(kinds: Sequence[str]) -> str:
    """Return a translatable phrase that lists JSON types as alternatives."""
    words, *others = (Part(f"kind.{kind}") for kind in kinds)
    for other in others:
        words = Part("kind.or", first=words, other=other)
    return words


def map_of(item: Schema, words: str) -> Schema:
    """Return a schema for an object with arbitrary keys whose values match `item`."""
    return _asking(words, type="object", additionalProperties=item)


def fields(
    required: Mapping[str, Schema],
    optional: Mapping[str, Schema] | None = None,
    least: int = 0,
    words: str = "",
) -> Schema:
    """Return a schema for an object with only the given fields, at least `least` of them present."""
    optional = optional or {}
    names = ", ".join([*required, *(f"{name}?" for name in optional)])
    return _asking(
        words or f"{{{names}}}",
        type="object",
        properties={**required, **optional},
        required=list(required),
        additionalProperties=False,
        minProperties=least,
    )


def any_fields(
    words: str, known: Mapping[str, Schema] | None = None, least: int = 1, most: int = 40
) -> Schema:
    """Return a schema for an object with arbitrary fields. Only those in `known` are validated."""
    size = {"minProperties": least, "maxProperties": most}
    return _asking(words, type="object", **size, **({"properties": {**known}} if known else {}))


def either(*shapes: Schema) -> Schema:
    """Return a schema that accepts any of several schemas, which must differ in JSON type."""
    words, *others = (wanted(shape) for shape in shapes)
    for other in others:
        words = Part("shape.either", first=words, other=other)
    return _asking(words, anyOf=list(shapes))

"""A JSON Schema for each kind of value. Its `description` says what would be right, in every language."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from raftviz.errors import Part

Schema = dict[str, Any]

ONE_LINE = "^[^\\u0000-\\u001f\\ud800-\\udfff]*$"
"""Text without control characters and halves of characters."""

MOST = 2**53
"""The largest whole number that every program reads alike."""


def wanted(schema: Schema) -> str:
    """What a schema of this module asks for, as in "give …"."""
    description: Part = schema["description"]
    found: str = description.facts["wanted"]
    return found


def _asking(words: str, **schema: Any) -> Schema:
    return {**schema, "description": Part("give", wanted=words)}


def text(words: str, longest: int = 200) -> Schema:
    """One line of text."""
    return _asking(words, type="string", minLength=1, maxLength=longest, pattern=ONE_LINE)


def long_text(words: str, longest: int) -> Schema:
    """Text of several lines."""
    return _asking(words, type="string", minLength=1, maxLength=longest)


def whole(low: int, high: int = MOST, words: str = "") -> Schema:
    """A whole number within bounds."""
    if not words:
        kind = "shape.whole" if high < MOST else "shape.whole.from"
        words = Part(kind, low=str(low), high=high)
    return _asking(words, type="integer", minimum=low, maximum=high)


def number(low: float, high: float, kind: str = "shape.number") -> Schema:
    """A number within bounds, whole or not; `kind` names its unit."""
    words = Part(kind, low=f"{low:g}", high=f"{high:,.0f}")
    return _asking(words, type="number", minimum=low, maximum=high)


def scalar(longest: int = 1000) -> Schema:
    """A value of the key-value store: text, a number, true or false."""
    return _asking(
        Part("shape.scalar"),
        type=["string", "number", "boolean"],
        maxLength=longest,
        pattern=ONE_LINE,
        minimum=-MOST,
        maximum=MOST,
    )


def choice(*names: str) -> Schema:
    """One of a few words."""
    return _asking(Part("shape.choice", names=list(names)), enum=list(names))


def exactly(value: Any) -> Schema:
    """One constant, such as true."""
    return _asking("true" if value is True else repr(value), const=value)


def flag() -> Schema:
    """True or false."""
    return _asking(Part("shape.flag"), type="boolean")


def list_of(item: Schema, low: int, high: int) -> Schema:
    """A list of a bounded length."""
    kind = "shape.list" if low == high else "shape.lists"
    words = Part(kind, low=str(low), high=str(high), each=wanted(item))
    return _asking(words, type="array", items=item, minItems=low, maxItems=high)


def of_type(*kinds: str, words: str = "") -> Schema:
    """Any value of some types of JSON."""
    return _asking(words or one_of_kinds(kinds), type=list(kinds))


def one_of_kinds(kinds: Sequence[str]) -> str:
    """Types of JSON in words."""
    words, *others = (Part(f"kind.{kind}") for kind in kinds)
    for other in others:
        words = Part("kind.or", first=words, other=other)
    return words


def map_of(item: Schema, words: str) -> Schema:
    """A mapping from any names to values of one shape."""
    return _asking(words, type="object", additionalProperties=item)


def fields(
    required: Mapping[str, Schema],
    optional: Mapping[str, Schema] | None = None,
    least: int = 0,
    words: str = "",
) -> Schema:
    """A mapping with known fields. `least` of them must be given."""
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
    """A mapping whose fields somebody else knows, but for those in `known`."""
    size = {"minProperties": least, "maxProperties": most}
    return _asking(words, type="object", **size, **({"properties": {**known}} if known else {}))


def either(*shapes: Schema) -> Schema:
    """One of several shapes, which the type of the value tells apart."""
    words, *others = (wanted(shape) for shape in shapes)
    for other in others:
        words = Part("shape.either", first=words, other=other)
    return _asking(words, anyOf=list(shapes))

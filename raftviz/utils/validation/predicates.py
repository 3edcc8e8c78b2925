"""Compilation of a schema to a predicate that quickly recognizes valid values.

Nearly all input is valid, and explaining a failure is what makes the validator slow. A predicate is
conservative: True means that the value is valid, and False only that the validator must decide. It
therefore leaves out whatever is rare, such as `$ref` and subclasses of the JSON types.

Without predicates, a command-heavy run executes at least 7% more instructions.
"""

import math
import re
from collections.abc import Callable
from typing import Any

from raftviz.utils.validation.builders import Schema

Predicate = Callable[[Any], bool]

MAX_ITEMS = 32
"""Size of the largest list or object to accept. The validator checks larger ones with yield points."""

_TYPES: dict[str, tuple[type, ...]] = {
    "object": (dict,),
    "array": (list,),
    "string": (str,),
    "integer": (int,),
    "number": (int, float),
    "boolean": (bool,),
    "null": (type(None),),
}


def compile_predicate(schema: Schema) -> Predicate:
    """Return a function that is True only for values that match `schema`."""
    if "$ref" in schema:
        return _never
    if "anyOf" in schema:
        return _any_of([compile_predicate(branch) for branch in schema["anyOf"]])
    kinds = schema.get("type", list(_TYPES))
    by_type = {
        each: _COMPILERS[each](schema)
        for kind in ([kinds] if isinstance(kinds, str) else kinds)
        for each in _TYPES[kind]
    }
    if "const" not in schema and "enum" not in schema:
        return lambda value: by_type.get(type(value), _never)(value)
    choices = [[schema["const"]]] if "const" in schema else []
    choices += [schema["enum"]] if "enum" in schema else []
    allowed = set.intersection(
        *({(type(one), one) for one in each if type(one) in _SCALARS} for each in choices)
    )
    allowed = {(kind, one) for kind, one in allowed if by_type.get(kind, _never)(one)}
    return lambda value: type(value) in _SCALARS and (type(value), value) in allowed


def _never(_value: object) -> bool:
    return False


def _always(_value: object) -> bool:
    return True


def _any_of(branches: list[Predicate]) -> Predicate:
    def matches(value: object) -> bool:
        for branch in branches:  # noqa: SIM110 (a generator would double the cost)
            if branch(value):
                return True
        return False

    return matches


class _PropertyPredicates(dict[str, Predicate]):
    """The predicate for each key, compiled on first use because a value has few of a schema's keys."""

    def __init__(self, properties: dict[str, Schema], other: Predicate) -> None:
        self._properties = properties
        self._other = other

    def __missing__(self, key: str) -> Predicate:
        if key not in self._properties:
            return self._other
        self[key] = compile_predicate(self._properties[key])
        return self[key]


def _object(schema: Schema) -> Predicate:
    if "propertyNames" in schema:
        return _never
    additional = schema.get("additionalProperties", True)
    other: Predicate = _always if additional is True else _never
    if isinstance(additional, dict):
        other = compile_predicate(additional)
    predicates = _PropertyPredicates(schema.get("properties", {}), other)
    required = frozenset(schema.get("required", ()))
    low, high = (
        schema.get("minProperties", 0),
        min(schema.get("maxProperties", MAX_ITEMS), MAX_ITEMS),
    )

    def matches(value: dict[object, object]) -> bool:
        if not low <= len(value) <= high or not value.keys() >= required:
            return False
        for key, item in value.items():  # noqa: SIM110
            if type(key) is not str or not predicates[key](item):
                return False
        return True

    return matches


def _array(schema: Schema) -> Predicate:
    item = compile_predicate(schema["items"]) if "items" in schema else _is_scalar
    low, high = schema.get("minItems", 0), min(schema.get("maxItems", MAX_ITEMS), MAX_ITEMS)
    return lambda value: low <= len(value) <= high and all(map(item, value))


def _is_scalar(value: object) -> bool:
    return type(value) in _SCALARS


def _string(schema: Schema) -> Predicate:
    low, high = schema.get("minLength", 0), schema.get("maxLength", math.inf)
    search = re.compile(schema.get("pattern", "")).search
    return lambda value: low <= len(value) <= high and search(value) is not None


def _number(schema: Schema) -> Predicate:
    low, high = schema.get("minimum", -math.inf), schema.get("maximum", math.inf)
    return lambda value: low <= value <= high and abs(value) != math.inf


_SCALARS = frozenset({str, int, float, bool, type(None)})
_COMPILERS: dict[type, Callable[[Schema], Predicate]] = {
    dict: _object,
    list: _array,
    str: _string,
    int: _number,
    float: _number,
    bool: lambda _schema: _always,
    type(None): lambda _schema: _always,
}

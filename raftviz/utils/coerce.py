"""Conversion of third-party values to built-in types, so that runs can be serialized."""

from __future__ import annotations

from collections.abc import Mapping
from numbers import Integral, Real
from typing import Any

DEEPEST = 12
"""Maximum nesting depth to convert. Deeper values are left unchanged."""

_OWN = (bool, int, float, str, type(None))


def plain(value: Any, deepest: int = DEEPEST) -> Any:
    """Convert NumPy-style scalars and arrays to built-in types, recursing into lists and mappings.

    Other values are returned unchanged, to be validated later.
    """
    if type(value) in _OWN or deepest == 0:
        return value
    if isinstance(value, Mapping):
        return {key: plain(item, deepest - 1) for key, item in value.items()}
    if isinstance(value, list | tuple):
        return [plain(item, deepest - 1) for item in value]
    to_list = getattr(value, "tolist", None)  # NumPy scalars have it too.
    if callable(to_list):
        return to_list()
    if isinstance(value, Integral):
        return int(value)
    return float(value) if isinstance(value, Real) else value

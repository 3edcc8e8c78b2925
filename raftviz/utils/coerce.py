"""Values in Python's own types, whatever library they come from, so that a run holds and saves nothing else."""

from __future__ import annotations

from collections.abc import Mapping
from numbers import Integral, Real
from typing import Any

DEEPEST = 12
"""How deep values may be nested in what a person gives; what lies deeper is left as it is."""

_OWN = (bool, int, float, str, type(None))


def plain(value: Any, deepest: int = DEEPEST) -> Any:
    """Return numbers, texts and arrays of numpy and its like as Python's own, inside lists and mappings too.

    Anything else stays what it is, for others to judge.
    """
    if type(value) in _OWN or deepest == 0:
        return value
    if isinstance(value, Mapping):
        return {key: plain(item, deepest - 1) for key, item in value.items()}
    if isinstance(value, list | tuple):
        return [plain(item, deepest - 1) for item in value]
    to_list = getattr(value, "tolist", None)  # of a single number, too
    if callable(to_list):
        return to_list()
    if isinstance(value, Integral):
        return int(value)
    return float(value) if isinstance(value, Real) else value

"""Helpers for incremental tasks that are written as generators."""

from __future__ import annotations

from collections.abc import Callable, Generator
from typing import Any, TypeVar

Piece = TypeVar("Piece")
Result = TypeVar("Result")


def finish(
    work: Generator[Piece, Any, Result], each: Callable[[Piece], object] | None = None
) -> Result:
    """Run a generator to completion and return its result, calling `each` with every yielded value."""
    while True:
        try:
            piece = next(work)
        except StopIteration as done:
            result: Result = done.value
            return result
        if each is not None:
            each(piece)

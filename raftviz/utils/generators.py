"""Helpers for incremental tasks that are written as generators."""

from __future__ import annotations

from collections.abc import Callable, Generator
from typing import TypeVar

Piece = TypeVar("Piece")
Result = TypeVar("Result")


def finish(
    work: Generator[Piece, None, Result], on_yield: Callable[[Piece], object] | None = None
) -> Result:
    """Run a generator to completion and return its result, calling `on_yield` with every yielded value."""
    while True:
        try:
            piece = next(work)
        except StopIteration as done:
            result: Result = done.value
            return result
        if on_yield is not None:
            on_yield(piece)

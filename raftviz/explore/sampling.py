"""Random sampling from a deterministic RNG stream."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TypeVar

from raftviz.engine.core.rng import Stream

T = TypeVar("T")


def one_of(chance: Stream, things: Sequence[T]) -> T:
    """Return a random item of a non-empty sequence."""
    return things[chance.between(0, len(things) - 1)]


def some_of(chance: Stream, things: Sequence[T]) -> list[T]:
    """Return a random subsequence that includes each item with probability 0.5."""
    return [thing for thing in things if chance.chance(0.5)]


def weighted(chance: Stream, things: Sequence[tuple[T, int]]) -> T:
    """Return a random item from (item, weight) pairs, in proportion to the integer weights."""
    place = chance.between(1, sum(weight for _, weight in things))
    for thing, weight in things:
        place -= weight
        if place <= 0:
            return thing
    raise AssertionError("a place lies beyond the sum of the weights")

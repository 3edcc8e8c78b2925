"""Seeded random numbers, with an independent stream for each purpose.

We use SplitMix64 (Steele, Lea, Flood 2014) instead of `random`. Its state is a single integer, so
forks and keyframes copy it cheaply. Its output is also identical on every platform and Python
version, which the standard library guarantees only for parts of `random`.
"""

from __future__ import annotations

_MASK = (1 << 64) - 1
_GOLDEN = 0x9E3779B97F4A7C15


class Stream:
    """A deterministic stream of pseudorandom numbers."""

    __slots__ = ("_state",)

    def __init__(self, state: int) -> None:
        self._state = state & _MASK

    def next(self) -> int:
        """Return the next random 64-bit integer."""
        self._state = state = (self._state + _GOLDEN) & _MASK
        state = ((state ^ (state >> 30)) * 0xBF58476D1CE4E5B9) & _MASK
        state = ((state ^ (state >> 27)) * 0x94D049BB133111EB) & _MASK
        return state ^ (state >> 31)

    def between(self, low: int, high: int) -> int:
        """Return a random integer from `low` to `high`, inclusive."""
        # `next` is inlined because this runs for every message and timer.
        self._state = state = (self._state + _GOLDEN) & _MASK
        state = ((state ^ (state >> 30)) * 0xBF58476D1CE4E5B9) & _MASK
        state = ((state ^ (state >> 27)) * 0x94D049BB133111EB) & _MASK
        return low + ((state ^ (state >> 31)) * (high - low + 1) >> 64)

    def chance(self, probability: float) -> bool:
        """Return True with the given probability."""
        return self.next() < probability * 18446744073709551616.0

    def copy(self) -> Stream:
        """Return an independent copy of the RNG stream, with the same state."""
        return Stream(self._state)


def stream(seed: int, purpose: str) -> Stream:
    """Derive the RNG stream for `purpose` from `seed`. Drawing from one never affects another."""
    state = seed & _MASK
    for byte in purpose.encode():
        state = Stream(state ^ byte).next()
    return Stream(state)

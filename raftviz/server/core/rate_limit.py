"""Token-bucket rate limiting.

Callers pass in the current time, in seconds of any monotonic clock.
"""

from __future__ import annotations


class TokenBucket:
    """Token bucket that holds up to `burst` tokens and refills at `rate` tokens per second."""

    __slots__ = ("_filled", "_left", "burst", "rate")

    def __init__(self, rate: float, burst: float) -> None:
        self.rate = rate
        self.burst = burst
        self._left = burst
        self._filled: float | None = None

    def take(self, now: float, cost: float = 1.0) -> bool:
        """Take `cost` tokens and return True, or take none and return False if there are too few."""
        if self.wait(now, cost) > 0:
            return False
        self._left -= cost
        return True

    def wait(self, now: float, cost: float = 1.0) -> float:
        """Return the seconds until `cost` tokens are available, or 0 if they already are."""
        if self._filled is not None and now > self._filled:
            self._left = min(self.burst, self._left + (now - self._filled) * self.rate)
        self._filled = now if self._filled is None else max(now, self._filled)
        missing = cost - self._left
        return missing / self.rate if missing > 1e-9 else 0.0

"""Token-bucket rate limiting.

Callers pass in the current time, in seconds of any monotonic clock.
"""

from __future__ import annotations


class TokenBucket:
    """Token bucket that holds up to `burst` tokens and refills at `rate` tokens per second."""

    __slots__ = ("_refilled_at", "_tokens", "burst", "rate")

    def __init__(self, rate: float, burst: float) -> None:
        self.rate = rate
        self.burst = burst
        self._tokens = burst
        self._refilled_at: float | None = None

    def take(self, now: float, cost: float = 1.0) -> bool:
        """Take `cost` tokens and return True, or take none and return False if there are too few."""
        if self.wait(now, cost) > 0:
            return False
        self._tokens -= cost
        return True

    def wait(self, now: float, cost: float = 1.0) -> float:
        """Return the seconds until `cost` tokens are available, or 0 if they already are."""
        if self._refilled_at is not None and now > self._refilled_at:
            self._tokens = min(self.burst, self._tokens + (now - self._refilled_at) * self.rate)
        self._refilled_at = now if self._refilled_at is None else max(now, self._refilled_at)
        missing = cost - self._tokens
        return missing / self.rate if missing > 1e-9 else 0.0

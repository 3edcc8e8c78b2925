"""So much at once, and so much a second: how often something may be done.

Nothing here knows a clock: whoever asks brings the time along, as seconds of any monotonic clock.
"""

from __future__ import annotations


class TokenBucket:
    """So much at once, so much a second: `take` says whether there is enough left."""

    __slots__ = ("_filled", "_left", "burst", "rate")

    def __init__(self, rate: float, burst: float) -> None:
        self.rate = rate
        self.burst = burst
        self._left = burst
        self._filled: float | None = None

    def take(self, now: float, cost: float = 1.0) -> bool:
        """Take `cost` if it is there; if it is not, take nothing."""
        if self.wait(now, cost) > 0:
            return False
        self._left -= cost
        return True

    def wait(self, now: float, cost: float = 1.0) -> float:
        """Seconds until `cost` is there; 0 if it is there now."""
        if self._filled is not None and now > self._filled:
            self._left = min(self.burst, self._left + (now - self._filled) * self.rate)
        self._filled = now if self._filled is None else max(now, self._filled)
        missing = cost - self._left
        return missing / self.rate if missing > 1e-9 else 0.0

"""The playback clock, which maps real time to virtual time.

Callers pass in the current time as `now`, in seconds of any monotonic clock. Virtual times are
whole microseconds.
"""

from __future__ import annotations

from raftviz.server.wire.broadcasts import PlaybackState

TICK = 1 / 25
"""Seconds between two advances of a playing room's virtual time."""

SLOW_TICK = 1 / 11
"""The tick at slow rates, where each tick is sent as a frame.

It stays just under the frame rate limit, which leaves room for the frames of commands.
"""

MAX_SLOW_RATE = 0.5

DEFAULT_RATE = 0.1

MEASURE_SECONDS = 1.0
"""Window for measuring the actual playback rate."""

SLOW_THRESHOLD = 0.85
"""Clients are notified when the actual rate drops below this fraction of the requested rate."""


class Playback:
    """A room's playback state. `rate` is in virtual seconds per real second.

    During playback, virtual time grows linearly from an anchor: the (real, virtual) time pair at
    which playback last started, changed rate or fell behind.
    """

    __slots__ = (
        "_hurry_until",
        "_last_sample",
        "_real",
        "_virtual",
        "actual_rate",
        "next_tick",
        "on",
        "rate",
    )

    def __init__(self, rate: float = DEFAULT_RATE) -> None:
        self.on = False
        self.rate = rate
        self.next_tick = 0.0
        self.actual_rate: float | None = None
        """The actual playback rate if it is well below `rate`, and None otherwise."""
        self._real = 0.0
        self._virtual = 0
        self._last_sample = (0.0, 0)
        self._hurry_until = 0.0

    def start(self, now: float, virtual_us: int, rate: float | None = None) -> None:
        """Start playing from `virtual_us`, or change the rate if already playing."""
        self.rate = self.rate if rate is None else rate
        self.next_tick = min(self.next_tick, now + TICK) if self.on else now
        self.on = True
        self.actual_rate = None
        self._last_sample = now, virtual_us
        self.anchor(now, virtual_us)

    def stop(self) -> None:
        """Pause playback."""
        self.on = False

    def anchor(self, now: float, virtual_us: int) -> None:
        """Make playback continue from `virtual_us` at the real time `now`, dropping any lag."""
        self._real = now
        self._virtual = virtual_us

    def fall_behind(self, now: float, virtual_us: int) -> None:
        """Drop the lag of a tick that exceeded its budget, and use short ticks for a while.

        The budget is per tick, so long ticks would lower the speed that a busy room can reach.
        """
        self.anchor(now, virtual_us)
        self._hurry_until = now + MEASURE_SECONDS

    def target(self, now: float) -> int:
        """Return the virtual time, in microseconds, that playback should have reached at `now`."""
        return self._virtual + int(max(0.0, now - self._real) * self.rate * 1_000_000)

    def is_due(self, now: float) -> bool:
        """Return whether the next tick is due, with a tolerance of one microsecond."""
        return self.on and now >= self.next_tick - 1e-6

    def schedule_tick(self, now: float) -> None:
        """Schedule the next tick.

        A late tick delays the following ones; missed ticks are not made up.
        """
        tick = SLOW_TICK if self.rate <= MAX_SLOW_RATE and now >= self._hurry_until else TICK
        self.next_tick = max(self.next_tick + tick, now + tick / 2)

    def measure_rate(self, now: float, virtual_us: int) -> None:
        """Measure the actual playback rate and update `actual_rate`."""
        since, before = self._last_sample
        if virtual_us < before:  # The active branch has changed.
            self._last_sample = now, virtual_us
        if virtual_us < before or now - since < MEASURE_SECONDS:
            return
        reached = (virtual_us - before) / 1_000_000 / (now - since)
        self.actual_rate = round(reached, 2) if reached < SLOW_THRESHOLD * self.rate else None
        self._last_sample = now, virtual_us

    def to_json(self) -> PlaybackState:
        """Serialize the playback state for the browser."""
        state: PlaybackState = {"on": self.on, "rate": self.rate}
        if self.on and self.actual_rate is not None:
            state["reached"] = self.actual_rate
        return state

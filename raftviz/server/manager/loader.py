"""Room lookup that loads persisted rooms on demand."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from raftviz.server.content.library import ServedLessons
from raftviz.server.core.errors import Code, Refusal
from raftviz.server.core.limits import Limits
from raftviz.server.core.time_slicing import in_turns
from raftviz.server.manager.registry import Rooms, gone
from raftviz.server.room.room import Room

EVENTS_PER_SECOND = 80_000
"""Replay speed on a typical machine, for estimating load times."""


@dataclass
class _Waking:
    """A room load in progress. Concurrent callers wait on `over` and share the result."""

    over: Any
    failure: Exception | None = None


class SleepingRooms:
    """Loader for persisted rooms. `make_event` creates a waitable event, and `sleep` yields to
    other tasks.
    """

    def __init__(
        self,
        rooms: Rooms,
        served: ServedLessons,
        limits: Limits,
        clock: Callable[[], float],
        sleep: Callable[[float], None],
        make_event: Callable[[], Any],
    ) -> None:
        self._rooms = rooms
        self._served = served
        self._limits = limits
        self._clock = clock
        self._sleep = sleep
        self._make_event = make_event
        self._waking: dict[str, _Waking] = {}

    def find(self, room_id: str) -> Room:
        """Return a room by id, loading it from storage if needed. Raises RequestError ("gone") if
        it does not exist.
        """
        disk = self._rooms.disk
        if disk is None:
            return self._rooms.find(room_id)
        if room_id in self._rooms and room_id not in self._waking and disk.holds(room_id):
            return self._rooms.find(room_id)
        return self.take_up(room_id)

    def seconds(self, room_id: str) -> int:
        """Estimate the whole seconds needed to load a room. Return 0 if it is already in memory."""
        if room_id in self._rooms or self._rooms.disk is None:
            return 0
        return self._rooms.disk.events(room_id) // EVENTS_PER_SECOND

    def take_up(self, room_id: str) -> Room:
        """Load a room from storage by replaying it, replacing any copy in memory. Raises
        RequestError.
        """
        assert self._rooms.disk is not None
        there = self._waking.get(room_id)
        if there is not None:
            there.over.wait()
            if there.failure is not None:
                raise there.failure
            return self._rooms.find(room_id)
        waking = self._waking[room_id] = _Waking(self._make_event())
        try:
            kept = in_turns(
                self._rooms.disk.load(room_id, self._served),
                self._limits.wake_seconds,
                self._clock,
                self._sleep,
                lambda: Refusal(Code.BUSY, kind="room.slow"),
            )
            if kept is None:
                raise gone()
            return self._rooms.take_up(kept, self._clock())
        except Exception as failure:
            waking.failure = failure
            raise
        finally:
            del self._waking[room_id]
            waking.over.set()

"""Finding a room wherever it is: in memory, or on disk, from where it is taken up once for all who want it."""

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
"""How many are carried out anew on a usual machine."""


@dataclass
class _Waking:
    """A room that is being taken up. Whoever waits until that is `over` shares what comes of it."""

    over: Any
    failure: Exception | None = None


class SleepingRooms:
    """Wakes rooms. `make_event` makes something to wait for and to set, `sleep` lets others have their turn."""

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
        """Return a room by its id. Raises Refusal with the code "gone" where there is none."""
        disk = self._rooms.disk
        if disk is None:
            return self._rooms.find(room_id)
        if room_id in self._rooms and room_id not in self._waking and disk.holds(room_id):
            return self._rooms.find(room_id)
        return self.take_up(room_id)

    def seconds(self, room_id: str) -> int:
        """Tell about how long it takes until a room is there; 0 where that is soon."""
        if room_id in self._rooms or self._rooms.disk is None:
            return 0
        return self._rooms.disk.events(room_id) // EVENTS_PER_SECOND

    def take_up(self, room_id: str) -> Room:
        """Carry out anew what the disk has of a room, also in place of one in memory. Raises Refusal."""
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

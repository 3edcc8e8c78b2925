"""Per-room background tasks, the only callers of `Room.update`."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from raftviz.server.room.outbox import RoomMessage
from raftviz.server.room.room import Room

LONGEST_WAIT = 1.0
"""Maximum seconds that a task sleeps, as a safeguard against a lost wake-up."""


class RoomTasks:
    """Runner of one background task per busy room. An idle room has no task.

    `background` spawns a task, `event` creates a waitable event, and `tell` broadcasts a message to
    a room. `lost` is called with a room whose changes could not be persisted.
    """

    def __init__(
        self,
        background: Callable[..., Any],
        event: Callable[[], Any],
        sleep: Callable[[float], None],
        tell: Callable[[Room, RoomMessage], None],
        clock: Callable[[], float],
        lost: Callable[[Room], None],
    ) -> None:
        self._background = background
        self._event = event
        self._sleep = sleep
        self._tell = tell
        self._clock = clock
        self._lost = lost
        self._awake: dict[Room, Any] = {}

    def wake(self, room: Room) -> None:
        """Wake the room's task, starting one if needed."""
        event = self._awake.get(room)
        if event is None:
            self._awake[room] = self._event()
            self._background(self._run, room)
        else:
            event.set()

    def _run(self, room: Room) -> None:
        """Update the room until it has no more work."""
        event = self._awake[room]
        try:
            while (wait := self._turn(room)) is not None:
                if wait > 0:
                    event.wait(min(wait, LONGEST_WAIT))
                    event.clear()
                else:
                    self._sleep(0)
        finally:
            del self._awake[room]
        if room.lost:
            self._lost(room)

    def _turn(self, room: Room) -> float | None:
        for message in room.update(self._clock()):
            self._tell(room, message)
        if room.lost:
            return None
        return room.wait(self._clock())

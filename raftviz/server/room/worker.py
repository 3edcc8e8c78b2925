"""The background task of a room: the one caller of `Room.update`."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from raftviz.server.room.outbox import RoomMessage
from raftviz.server.room.room import Room

LONGEST_WAIT = 1.0
"""Seconds after which a waiting task looks around, to be robust against a lost wake-up."""


class RoomTasks:
    """Runs a task for each room that has something to do; a room at rest has none.

    `background` starts a task, `event` makes something to wait for and to set, `sleep` lets other
    tasks run, `tell` sends a message to a room's clients, `clock` gives seconds. `lost` is called with a room of
    which something could not be written down.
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
        """See to it that the room's task runs soon."""
        event = self._awake.get(room)
        if event is None:
            self._awake[room] = self._event()
            self._background(self._run, room)
        else:
            event.set()

    def _run(self, room: Room) -> None:
        """Update the room until it has nothing more to do."""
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

"""Per-room background tasks, the only callers of `Room.update`."""

from __future__ import annotations

import threading
from collections.abc import Callable

from raftviz.server.core.jobs import Scheduler
from raftviz.server.room.outbox import RoomMessage
from raftviz.server.room.room import Room

MAX_WAIT_SECONDS = 1.0
"""Maximum seconds that a task sleeps, as a safeguard against a lost wake-up."""


class RoomTasks:
    """Task manager that runs one background task per busy room, and none for an idle room.

    `background` spawns a task, and `broadcast` sends a message to a room. `on_save_error` is called
    with a room whose changes could not be persisted.
    """

    def __init__(
        self,
        background: Callable[..., object],
        scheduler: Scheduler,
        broadcast: Callable[[Room, RoomMessage], None],
        clock: Callable[[], float],
        on_save_error: Callable[[Room], None],
    ) -> None:
        self._background = background
        self._scheduler = scheduler
        self._broadcast = broadcast
        self._clock = clock
        self._on_save_error = on_save_error
        self._running: dict[Room, threading.Event] = {}

    def wake(self, room: Room) -> None:
        """Wake the room's task, starting one if needed."""
        event = self._running.get(room)
        if event is None:
            self._running[room] = self._scheduler.make_event()
            self._background(self._run, room)
        else:
            event.set()

    def _run(self, room: Room) -> None:
        """Process a room's requests and playback in a loop, until the room has no more work."""
        event = self._running[room]
        try:
            while (wait := self._update_once(room)) is not None:
                if wait > 0:
                    event.wait(min(wait, MAX_WAIT_SECONDS))
                    event.clear()
                else:
                    self._scheduler.sleep(0)
        finally:
            del self._running[room]
        if room.save_error:
            self._on_save_error(room)

    def _update_once(self, room: Room) -> float | None:
        with self._scheduler.run() as job:
            job.hold(room.lock)
            for message in room.update(self._clock()):
                self._broadcast(room, message)
        if room.save_error:
            return None
        return room.wait(self._clock())

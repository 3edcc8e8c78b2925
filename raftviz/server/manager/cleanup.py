"""Background maintenance: closing idle rooms, deleting expired ones from storage, and reloading
lesson files.
"""

from __future__ import annotations

import gc
from collections.abc import Callable
from typing import Any

from raftviz.server.content.library import ServedLessons
from raftviz.server.content.reload import news
from raftviz.server.core import errors
from raftviz.server.core.errors import Refusal
from raftviz.server.manager.registry import Rooms, gone

SWEEP_SECONDS = 30.0
TIDY_SECONDS = 3600.0
CLOCK_SECONDS = 60.0
"""If the wall clock and the monotonic clock drift apart by this much, the system clock has been
changed.
"""
DAY = 86_400.0
FOLLOW_SECONDS = 1.0


class Upkeep:
    """Owner of the room cleanup and lesson reload tasks, which run while any room is open."""

    def __init__(
        self,
        socketio: Any,
        rooms: Rooms,
        served: ServedLessons,
        clock: Callable[[], float],
        days: float,
    ) -> None:
        self._days = days
        self._looked: tuple[float, float] | None = None
        self._io = socketio
        self._rooms = rooms
        self._served = served
        self._clock = clock
        self._sweeping = False
        self._following = False

    def begin(self) -> None:
        """Start the background tasks unless they are already running."""
        if not self._sweeping:
            self._sweeping = True
            self._io.start_background_task(self._sweep)
        if self._served.follows and not self._following:
            self._following = True
            self._io.start_background_task(self._follow)

    def refresh(self) -> None:
        """Reload changed lesson files and notify the rooms that show those lessons."""
        for lesson_id in self._served.refresh():
            for room in self._rooms.showing(lesson_id):
                told = {"level": "info", **errors.told(news())}
                self._io.emit("notice", told, to=room.id)

    def _follow(self) -> None:
        while len(self._rooms):
            self._io.sleep(FOLLOW_SECONDS)
            self.refresh()
        self._following = False

    def _sweep(self) -> None:
        while len(self._rooms):
            self._io.sleep(SWEEP_SECONDS)
            self.tidy()
            if self._close_rooms():
                gc.collect()  # The closed rooms are unreferenced at this point.
        self._sweeping = False

    def _close_rooms(self) -> bool:
        closed = self._rooms.sweep(self._clock())
        for room in closed:
            if self._rooms.disk is None or not room.kept:
                self._io.emit("gone", errors.told(gone()), to=room.id)
                self._io.close_room(room.id)
        return bool(closed)

    def tidy(self) -> None:
        """Delete expired rooms from storage, at most once an hour.

        A system clock that has just changed may be wrong, so nothing is deleted until it has been
        steady for an hour.
        """
        disk = self._rooms.disk
        if disk is None:
            return
        now, date = self._clock(), disk.date()
        before = self._looked
        if before is not None and now - before[0] < TIDY_SECONDS:
            return
        self._looked = now, date
        try:
            disk.visited(*self._rooms.here())
            if before is not None and abs((date - before[1]) - (now - before[0])) < CLOCK_SECONDS:
                while old := disk.old(date - self._days * DAY, self._rooms.here()):
                    disk.delete(*old)
        except Refusal:
            pass  # Already logged. Retry in an hour.

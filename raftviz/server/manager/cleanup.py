"""Background tasks that close idle rooms, collect garbage, maintain the storage and reload lesson files."""

import gc
import sys
from collections.abc import Callable
from contextlib import suppress
from typing import NoReturn

from raftviz.errors import Error
from raftviz.server.content.library import LessonLibrary
from raftviz.server.content.reload import changed_notice
from raftviz.server.core import errors
from raftviz.server.core.auth import ClientRole
from raftviz.server.core.errors import RequestError
from raftviz.server.manager.registry import RoomRegistry, room_gone_error
from raftviz.server.wire.broadcasts import TaskTransport, notice

SWEEP_SECONDS = 30.0
PURGE_SECONDS = 3600.0
MAX_GARBAGE_SECONDS = 2 * 3600.0
"""How long garbage collection may be put off because rooms are playing: longer than a lecture."""
MAX_HEAP_GROWTH = 1.25
"""The factor by which the heap may grow before a collection is due, as in Python's own collector."""
MAX_CLOCK_DRIFT_SECONDS = 60.0
"""If the wall clock and the monotonic clock drift apart by this much, the system clock has been changed."""
DAY = 86_400.0
RELOAD_SECONDS = 1.0


class Cleanup:
    """The cleanup tasks. Only `collect_garbage` and `maintain_storage` run while no room is open."""

    def __init__(
        self,
        transport: TaskTransport,
        rooms: RoomRegistry,
        lesson_library: LessonLibrary,
        clock: Callable[[], float],
        days: float,
    ) -> None:
        self._days = days
        self._last_purge: tuple[float, float] | None = None
        self._io = transport
        self._rooms = rooms
        self._lesson_library = lesson_library
        self._clock = clock
        self._sweeping = False
        self._watching = False
        self._room_closed = False
        rooms.notify = self._notify

    def _notify(self, recipient: str, message: Error) -> None:
        """Send a notice from a new task, so that it follows the response to the current request."""
        self._io.start_background_task(
            lambda: self._io.emit("notice", notice("info", message), to=recipient)
        )

    def start(self) -> None:
        """Start the background tasks unless they are already running."""
        if not self._sweeping:
            self._sweeping = True
            self._io.start_background_task(self._sweep)
        if self._lesson_library.watches_files and not self._watching:
            self._watching = True
            self._io.start_background_task(self._watch_lessons)

    def refresh(self) -> None:
        """Reload changed lesson files and notify the rooms that show those lessons."""
        for lesson_id in self._lesson_library.refresh(self._shown_files):
            for room in self._rooms.with_lesson(lesson_id):
                # In a class, only the presenter's reload brings the new version.
                presenters = [
                    sid for sid, role in room.members.items() if role is ClientRole.PRESENTER
                ]
                for recipient in presenters if room.classroom.code else [room.id]:
                    self._io.emit("notice", notice("info", changed_notice()), to=recipient)

    def _shown_files(self) -> set[str | None]:
        return {room.main_session.get("fileDigest") for room in self._rooms}

    def _watch_lessons(self) -> None:
        while len(self._rooms):
            self._io.sleep(RELOAD_SECONDS)
            self.refresh()
        self._watching = False

    def _sweep(self) -> None:
        while len(self._rooms):
            self._io.sleep(SWEEP_SECONDS)
            self._rooms.open_polls.renew(self._clock())
            self.flush()
            if self._close_rooms():
                self._room_closed = True
        self._sweeping = False

    def collect_garbage(self) -> NoReturn:
        """Run a full collection whenever rooms have closed or the heap has grown.

        Any request may leave reference cycles, so this task also runs while no room is open.
        """
        blocks = sys.getallocatedblocks()
        due_since: float | None = None
        while True:
            self._io.sleep(SWEEP_SECONDS)
            if due_since is None and (
                self._room_closed or sys.getallocatedblocks() > blocks * MAX_HEAP_GROWTH
            ):
                due_since = self._clock()
            # A full collection cannot yield, so it waits for a moment when nobody would notice.
            if due_since is not None and (
                not (self._rooms.playing or self._rooms.busy)
                or self._clock() - due_since > MAX_GARBAGE_SECONDS
            ):
                gc.collect()
                blocks = sys.getallocatedblocks()
                due_since, self._room_closed = None, False

    def flush(self) -> None:
        """Retry the rooms that could not be written, and bring the main database file up to date."""
        for room in self._rooms.unsaved():
            if not room.lock.locked:  # It may be in the middle of a command.
                self._rooms.retry_save(room)
            self._io.sleep(0)
        if self._rooms.disk:
            self._rooms.disk.database.checkpoint()

    def _close_rooms(self) -> bool:
        closed = self._rooms.sweep(self._clock())
        for room in closed:
            if self._rooms.disk is None or not room.persisted:
                self._io.emit("gone", errors.serialize_error(room_gone_error()), to=room.id)
                self._io.close_room(room.id)
            elif room.members and not room.resumes:  # A waiting room has already told them.
                self._io.emit("playing", room.playback.to_json(), to=room.id)
        return bool(closed)

    def maintain_storage(self) -> NoReturn:
        """Delete old rooms from storage, even while none is open: a full Redis cannot open any."""
        while True:
            self.purge_expired()
            with suppress(RequestError):  # Already logged.
                self._rooms.make_space()
            self._io.sleep(SWEEP_SECONDS)

    def purge_expired(self) -> None:
        """Delete expired rooms from storage, at most once an hour.

        A system clock that has just changed may be wrong, so nothing is deleted until it has been
        steady for an hour.
        """
        disk = self._rooms.disk
        if disk is None:
            return
        now, date = self._clock(), disk.date()
        before = self._last_purge
        if before is not None and now - before[0] < PURGE_SECONDS:
            return
        with suppress(RequestError):  # Already logged. The next call tries again.
            disk.update_deadlines()
            disk.touch(*self._rooms.loaded_ids())
            if (
                before is not None
                and abs((date - before[1]) - (now - before[0])) < MAX_CLOCK_DRIFT_SECONDS
            ):
                self._rooms.delete_old(before=date - self._days * DAY)
            self._last_purge = now, date

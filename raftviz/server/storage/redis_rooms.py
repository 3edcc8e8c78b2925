"""Room persistence in Redis. Each room has a stream of the same rows as in SQLite, written only by
its owner.
"""

from __future__ import annotations

import json
import logging
import math
import threading
import time
from collections.abc import Generator
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

from raftviz.server.content.library import ServedLessons
from raftviz.server.core.errors import ElsewhereError, Refusal
from raftviz.server.core.limits import Limits
from raftviz.server.core.logs import about
from raftviz.server.room.room import Room
from raftviz.server.storage import Database, KeptRoom, RoomsOnDisk, redis_scripts
from raftviz.server.storage.changes import Changes, Written
from raftviz.server.storage.redis import AGAIN_SECONDS, PATIENCE_SECONDS, Store
from raftviz.server.storage.redis_scripts import BEGINS, CODE, LOG, ROOM
from raftviz.server.storage.sqlite_rooms import FREED, FULL, packed_beginning, unpacked, write_rows

DAY = 86_400
SCRATCH_BYTES = 2_000_000_000
SPACE_SECONDS = 1_800
"""Minimum interval between two rounds of deleting rooms to free memory."""
MOST_ENTRIES = 1_000
"""A log of this length is compacted into a single entry with the full state."""

_log = logging.getLogger("raftviz.shared")


@dataclass(slots=True)
class _Owned:
    """Bookkeeping for a room that this process owns."""

    fence: str
    passing: str = ""
    """The last rows saved for playback progress since the latest log entry."""
    entries: int = 0
    """Number of entries in the room's log."""
    writing: threading.Event | None = None


class RoomsInRedis(RoomsOnDisk):
    """Room store shared by several processes.

    A room's log is loaded through an in-memory SQLite database, which reuses the loader of the base
    class.
    """

    shared = True

    def __init__(self, store: Store, limits: Limits) -> None:
        super().__init__(Database(":memory:", SCRATCH_BYTES), limits)
        self.store = store
        self._seconds = round(limits.days_kept * DAY)
        self._owned: dict[str, _Owned] = {}
        self._made_space = 0.0

    # Writing

    def add(self, room: Room) -> bool:
        """Save a new room. Raises RequestError on failure, because other processes could not find
        an unsaved room.
        """
        self._hold()
        first = next(iter(room.branches))
        digest = self._digest(room.session, first)
        session, log = packed_beginning(room.session, first)
        new = json.dumps(["new", room.id, digest, room.key, room.active.id, self.date()])
        self.store.run(
            redis_scripts.MAKE,
            [ROOM + room.id, BEGINS + digest],
            *(self.store.process, digest, new, self._seconds, session, log or b""),
        )
        self._written[room.id] = Written()
        self._owned[room.id] = _Owned("1")
        self.keep(room)
        return True

    def _hold(self) -> None:
        """Renew this process's lease if it has expired, because any process may claim a room
        without one.
        """
        if not self.store.lasts:
            self.store.renew()

    def keep(self, room: Room) -> None:
        """Save a room's changes. Block while Redis is unavailable, so that nothing unsaved is
        broadcast.

        Raises `ElsewhereError` if another process has taken over the room.
        """
        owned = self._owned.get(room.id)
        if owned is None:
            raise ElsewhereError
        writing = owned.writing = threading.Event()
        try:
            if owned.entries >= MOST_ENTRIES or not self._keep_changes(room, owned):
                self._begin_anew(room, owned)
                self._keep_changes(room, owned)
        finally:
            owned.writing = None
            writing.set()

    def _keep_changes(self, room: Room, owned: _Owned) -> bool:
        """Save the room's changes, if any. Return False if Redis has lost earlier log entries."""
        changes = Changes(room, self._written[room.id])
        rows = json.dumps([*changes.rows()], separators=(",", ":")) if changes.any else ""
        if rows in ("", owned.passing):
            return True
        if not self._write(room, owned, rows, changes.by_people):
            return False
        owned.passing = "" if changes.by_people else rows
        if changes.by_people:
            owned.entries += 1
            changes.done()
        return True

    def _begin_anew(self, room: Room, owned: _Owned) -> None:
        """Mark the whole room as unsaved, so that the next write replaces an overlong or incomplete
        log.
        """
        self._written[room.id] = Written()
        owned.passing, owned.entries = "", 0
        for question in room.classroom.questions:
            question.fresh.update(question.votes)

    def _write(self, room: Room, owned: _Owned, rows: str, lasts: bool) -> bool:
        events = sum(branch.last - (branch.at or 0) for branch in room.branches)
        seconds = self._seconds if lasts else ""
        about = [room.classroom.code or "", room.id, owned.entries]
        values = [owned.fence, rows, events, seconds, *about]
        while True:
            try:
                said = self.store.run(redis_scripts.KEEP, [ROOM + room.id, LOG + room.id], *values)
            except Refusal:
                time.sleep(AGAIN_SECONDS)
                continue
            if said == b"elsewhere":
                raise ElsewhereError
            return bool(said == b"written")

    def visited(self, *room_ids: str) -> None:
        """Mark rooms as visited, which restarts their retention period."""
        for room_id in room_ids:
            self.store.run(redis_scripts.VISITED, [ROOM + room_id, LOG + room_id], self._seconds)

    def rest(self, room_id: str) -> None:
        """Give up ownership of an unloaded room, so that any process may load it."""
        super().rest(room_id)
        owned = self._owned.pop(room_id, None)
        if owned is not None:
            with suppress(Refusal):  # The room is freed anyway when this process exits.
                self.store.run(redis_scripts.REST, [ROOM + room_id], owned.fence)

    def delete(self, *room_ids: str) -> None:
        """Delete the given rooms if they belong to this process or to no live process."""
        for room_id in room_ids:
            keys = [ROOM + room_id, LOG + room_id]
            owned = self._owned.get(room_id)
            if owned is None:
                self.store.run(redis_scripts.DELETE_ASLEEP, keys)
                continue
            if not self.store.run(redis_scripts.DELETE, keys, owned.fence):
                raise ElsewhereError
            del self._owned[room_id], self._written[room_id]

    def old(self, before: float, here: set[str]) -> list[str]:
        """Return the least recently visited rooms to delete if Redis is nearly full.

        Redis expires old rooms itself, so the arguments are unused. Other applications may share
        its memory, so space is freed at most once per `SPACE_SECONDS`.
        """
        used, most = self.store.run(redis_scripts.MEMORY, [])
        if used <= FULL * most or not most or self.date() - self._made_space < SPACE_SECONDS:
            return []
        self._made_space = self.date()
        rooms = self._asleep()
        spare = math.ceil(len(rooms) * (used - FREED * most) / used)
        _log.warning("Redis is nearly full: %d old rooms are deleted", spare)
        return [room_id for _, room_id in sorted(rooms)[:spare]]

    def _asleep(self) -> list[tuple[int, str]]:
        """Return the remaining time to live, in seconds, and the id of each room without a live
        owner.
        """
        found: list[tuple[int, str]] = []
        cursor = b"0"
        while True:
            cursor, rooms = self.store.run(redis_scripts.SLEEPERS, [], cursor)
            found += [(seconds, key.decode().removeprefix(ROOM)) for seconds, key in rooms]
            if cursor == b"0":
                return found

    # Ownership

    def holds(self, room_id: str) -> bool:
        """Return whether this process still owns a room, after waiting for any write in progress.

        Raises RequestError if Redis is unavailable.
        """
        if self.store.trouble:
            raise self.store.refusal()
        owned = self._owned.get(room_id)
        until = time.monotonic() + PATIENCE_SECONDS
        while owned is not None and owned.writing is not None:
            if not owned.writing.wait(max(0.0, until - time.monotonic())):
                raise self.store.refusal()
        if owned is None or (self.store.lasts and not self.store.lapsed):
            return owned is not None
        return self._fence(room_id) == owned.fence

    def lost(self) -> list[str]:
        """Return the ids of the in-memory rooms that another process has taken over."""
        return [each for each, owned in [*self._owned.items()] if self._fence(each) != owned.fence]

    def _fence(self, room_id: str) -> str:
        return (self.store.do("HGET", ROOM + room_id, "fence") or b"").decode()

    def check(self) -> None:
        """Raise RequestError if Redis does not currently accept writes."""
        self.store.renew()
        if self.store.trouble:
            raise self.store.refusal()

    def close(self) -> None:
        """End this process's lease, so that other processes can take over its rooms."""
        with suppress(Refusal):
            self.store.end(self.store.process)

    # Reading

    def __contains__(self, room_id: object) -> bool:
        return bool(self.store.do("EXISTS", f"{ROOM}{room_id}"))

    def session(self, room_id: str) -> dict[str, Any] | None:
        """Return a room's session description, or None if the room does not exist."""
        digest = self.store.do("HGET", ROOM + room_id, "begins")
        packed = digest and self.store.do("HGET", BEGINS + digest.decode(), "session")
        return unpacked(packed) if packed else None

    def events(self, room_id: str) -> int:
        """Return the number of events that must be replayed to load a room."""
        return int(self.store.do("HGET", ROOM + room_id, "events") or 0)

    def by_code(self, code: str) -> str | None:
        """Return the id of the room with the given join code, or None."""
        found = self.store.do("GET", CODE + code)
        return found.decode() if found else None

    def load(self, room_id: str, served: ServedLessons) -> Generator[None, None, KeptRoom | None]:
        """Claim a room and replay it, yielding regularly. Return its state, or None if it does not
        exist.

        Raises `ElsewhereError` if a live process owns the room.
        """
        begun = time.monotonic()
        self._hold()
        said, value = self.store.run(
            redis_scripts.CLAIM, [ROOM + room_id, LOG + room_id], self.store.process
        )
        if said == b"gone":
            return None
        if said == b"elsewhere":
            raise ElsewhereError(value.decode(), room_id)
        self.visited(room_id)
        entries = self._read(room_id)
        try:
            kept = yield from super().load(room_id, served)
        finally:
            super().delete(room_id)
        self._owned[room_id] = _Owned(value.decode(), entries=entries)
        seconds = time.monotonic() - begun
        _log.info("this process has the room now; that took %.1f s", seconds, extra=about(room_id))
        return kept

    def _read(self, room_id: str) -> int:
        """Copy a room's log from Redis into the in-memory database, and return the number of
        entries.
        """
        digest, new = self.store.do("HMGET", ROOM + room_id, "begins", "new")
        session, log = self.store.do("HMGET", BEGINS + digest.decode(), "session", "log")
        entries = self.store.do("XRANGE", LOG + room_id, "-", "+")
        rows = [row for _, entry in entries for row in json.loads(entry[b"rows"])]
        with self.database.write() as connection:
            begins = ("begins", digest.decode(), session, log or None)
            write_rows(connection, [begins, json.loads(new), *rows])
        return len(entries)

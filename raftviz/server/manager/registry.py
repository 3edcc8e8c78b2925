"""Registry of the rooms in memory: creation, lookup, membership and eviction, within the server's
limits.

Callers pass in the current time as `now`, in seconds of a monotonic clock.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from raftviz.server.core.auth import ClientRole, new_room_id, new_token, role_by_hash, role_of
from raftviz.server.core.errors import Code, Refusal
from raftviz.server.core.limits import Limits, ServerQuota
from raftviz.server.room.classroom import new_code
from raftviz.server.room.room import Room
from raftviz.server.room.start import RoomStart
from raftviz.server.storage import KeptRoom, RoomsOnDisk


@dataclass(slots=True, eq=False)
class _Entry:
    room: Room
    address: str
    browser: str | None
    heard: float
    """Time of the last message from any client."""
    left: float | None
    """Time when the last client left, or None while the room is occupied."""


class Rooms:
    """The rooms in memory by id, and the room of each client.

    With a `disk`, an evicted room is only unloaded: its clients remain members, and their next
    request loads it again.
    """

    def __init__(
        self, limits: Limits, stopwatch: Callable[[], float], disk: RoomsOnDisk | None = None
    ) -> None:
        self._limits = limits
        self._stopwatch = stopwatch
        self.disk = disk
        self.server_quota = ServerQuota(limits.events_in_all)
        self._entries: dict[str, _Entry] = {}
        self._where: dict[str, tuple[str, ClientRole]] = {}

    @property
    def shared(self) -> bool:
        """Whether rooms are shared with other server processes."""
        return self.disk is not None and self.disk.shared

    def __len__(self) -> int:
        return len(self._entries)

    def __contains__(self, room_id: object) -> bool:
        return room_id in self._entries

    def here(self) -> set[str]:
        """Return the ids of the rooms in memory."""
        return set(self._entries)

    def make(
        self,
        start: RoomStart,
        address: str,
        now: float,
        browser: str | None = None,
        key: str = "",
    ) -> Room:
        """Create a room for the given IP address and browser id.

        `key` is the hash of the room's token if another process generated the token. At a room
        limit, the longest-vacant room is evicted; raises RequestError if none can be.
        """
        there = [e for e in self._entries.values() if e.address == address]
        mine = [e for e in there if browser is not None and e.browser == browser]
        if len(mine) >= self._limits.rooms_per_browser:
            self._make_place(mine, now, "rooms.browser")
        elif len(there) >= self._limits.rooms_per_address:
            self._make_place(there, now, "rooms.address")
        if len(self._entries) >= self._limits.rooms:
            self._make_place(list(self._entries.values()), now, "rooms.server")
        room = Room(
            new_room_id(),
            None if key else new_token(),
            start.session,
            start.branch,
            limits=self._limits,
            stopwatch=self._stopwatch,
            server_quota=self.server_quota,
            others=start.others,
            active=start.active,
            key=key,
            keep=self.disk.keep if self.disk else _keep_nothing,
        )
        if self.disk:
            try:
                room.kept = self.disk.add(room)
            except Refusal:
                room.close()
                raise
        self._entries[room.id] = _Entry(room, address, browser, heard=now, left=now)
        return room

    def take_up(self, kept: KeptRoom, now: float) -> Room:
        """Register a room that was loaded from storage. Raises RequestError if the room limit is
        reached.
        """
        if len(self._entries) >= self._limits.rooms:
            self._make_place(list(self._entries.values()), now, "rooms.server")
        assert self.disk is not None
        room = Room(
            kept.id,
            None,
            kept.start.session,
            kept.start.branch,
            limits=self._limits,
            stopwatch=self._stopwatch,
            server_quota=self.server_quota,
            others=kept.start.others,
            active=kept.start.active,
            made=kept.made,
            key=kept.key,
            classroom=kept.classroom,
            keep=self.disk.keep,
        )
        room.resumes = kept.playing.get("on", False)
        room.playback.rate = kept.playing.get("rate", room.playback.rate)
        room.members |= {
            client: role for client, (room_id, role) in self._where.items() if room_id == room.id
        }
        left = None if room.members else now
        before = self._entries.get(room.id)
        address, browser = (before.address, before.browser) if before else ("", None)
        self._entries[room.id] = _Entry(room, address, browser, heard=now, left=left)
        self.disk.taken_up(room)
        return room

    def find(self, room_id: str) -> Room:
        """Return an in-memory room by id. Raises RequestError ("gone") if there is none."""
        entry = self._entries.get(room_id)
        if entry is None:
            raise gone()
        return entry.room

    def session(self, room_id: str) -> dict[str, Any] | None:
        """Return the session description of a room, loaded or not, or None if the room does not
        exist.
        """
        entry = self._entries.get(room_id)
        if entry is not None:
            return entry.room.session
        return self.disk.session(room_id) if self.disk else None

    @property
    def busy(self) -> bool:
        """Whether any room has queued requests."""
        return self.waiting > 0

    @property
    def playing(self) -> int:
        """The number of rooms that are playing."""
        return sum(entry.room.playback.on for entry in self._entries.values())

    @property
    def waiting(self) -> int:
        """The number of queued requests across all rooms."""
        return sum(entry.room.waiting for entry in self._entries.values())

    def showing(self, lesson_id: str) -> list[Room]:
        """Return the rooms that were created from the given lesson, excluding drafts."""
        rooms = [entry.room for entry in self._entries.values()]
        return [
            room
            for room in rooms
            if not room.session.get("draft")
            and (room.session.get("lesson") or {}).get("id") == lesson_id
        ]

    def new_code(self) -> str:
        """Generate a class join code that no other room uses."""
        while self.by_code(code := new_code()) is not None:
            pass
        return code

    def by_code(self, code: str) -> str | None:
        """Return the id of the room with the given join code, or None."""
        for entry in self._entries.values():
            if entry.room.classroom.code == code:
                return entry.room.id
        return self.disk.by_code(code) if self.disk else None

    def enter(
        self, client: str, room: Room, token: str | None, now: float, shown: str | None = None
    ) -> ClientRole:
        """Move a client into a room and return its role. Raises RequestError if the room is full.

        `shown` is the hash of the client's token, passed instead of `token` for a client of another
        process.
        """
        if client not in room.members and len(room.members) >= self._limits.viewers:
            raise Refusal(
                Code.LIMIT,
                kind="room.full",
                people=len(room.members),
            )
        if self._where.get(client, ("",))[0] != room.id:
            self.leave(client, now)
        if shown is None:
            role = role_of(room.key, room.classroom.helpers, token)
        else:
            role = role_by_hash(room.key, room.classroom.helpers, shown)
        room.members[client] = role
        self._where[client] = room.id, role
        entry = self._entries[room.id]
        entry.left = None
        entry.heard = now
        return role

    def leave(self, client: str, now: float) -> Room | None:
        """Remove a client from its room, if any, and return that room if it is in memory."""
        entry = self._entries.get(self._where.pop(client, ("",))[0])
        if entry is None:
            return None
        entry.room.members.pop(client, None)
        if not entry.room.members:
            entry.left = now
        return entry.room

    def dismiss(self, room: Room) -> list[str]:
        """Demote all of a room's helpers to viewers, and return their client ids."""
        helpers = [each for each, role in room.members.items() if role is ClientRole.HELPER]
        for client in helpers:
            room.members[client] = ClientRole.VIEWER
            self._where[client] = room.id, ClientRole.VIEWER
        return helpers

    def where(self, client: str) -> str | None:
        """Return the id of the client's room, or None."""
        return self._where[client][0] if client in self._where else None

    def whereabouts(self, client: str) -> str:
        """Return the id of the client's room. Raises RequestError if the client has not joined one."""
        room_id = self.where(client)
        if room_id is None:
            raise Refusal(
                Code.BAD_REQUEST,
                kind="room.none",
            )
        return room_id

    def room_of(self, client: str, now: float) -> tuple[Room, ClientRole]:
        """Return the client's room and role, and mark the room as active. Raises RequestError."""
        entry = self._entries.get(self.whereabouts(client))
        if entry is None:
            raise gone()
        entry.heard = now
        return entry.room, entry.room.members[client]

    def sweep(self, now: float) -> list[Room]:
        """Close and return the rooms that have been vacant or inactive for too long."""
        over = [
            entry
            for entry in self._entries.values()
            if (entry.left is not None and now - entry.left > self._limits.left_alone_seconds)
            or now - entry.heard > self._limits.silent_seconds
        ]
        for entry in over:
            self._close(entry)
        return [entry.room for entry in over]

    def delete(self, room: Room) -> None:
        """Close a room and delete it from storage. Raises RequestError."""
        if self.disk:
            self.disk.delete(room.id)
        self._close(self._entries[room.id])
        self._where = {
            client: there for client, there in self._where.items() if there[0] != room.id
        }

    def let_go(self, room_id: str) -> list[str]:
        """Drop a room that another process has taken over, and return the ids of its clients."""
        entry = self._entries.get(room_id)
        if entry is not None:
            self._close(entry)
        there = [client for client, (where, _) in self._where.items() if where == room_id]
        for client in there:
            del self._where[client]
        return there

    def _make_place(self, entries: list[_Entry], now: float, kind: str) -> None:
        """Evict the longest-vacant room among `entries`. Raises RequestError if none has been
        vacant long enough.
        """
        spared = self._limits.spared_seconds
        left = [(e.left, e) for e in entries if e.left is not None and now - e.left > spared]
        if not left:
            raise Refusal(
                Code.LIMIT,
                kind=kind,
                rooms=str(len(entries)),
            )
        _, entry = min(left, key=lambda pair: pair[0])
        self._close(entry)

    def _close(self, entry: _Entry) -> None:
        del self._entries[entry.room.id]
        entry.room.close()
        if self.disk:
            self.disk.rest(entry.room.id)


def _keep_nothing(_room: Room) -> None:
    """Do nothing. This is the persistence callback for a server without storage."""


def gone() -> Refusal:
    """Return the error for a room that does not exist or has been closed."""
    return Refusal(
        Code.GONE,
        kind="gone",
        where="room",
    )

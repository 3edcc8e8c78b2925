"""All rooms of a server that are in memory: making, finding and closing them, within the server's limits.

Like the rooms, it knows no clock: `now` is given, in seconds of a monotonic clock.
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
    """When a client last sent something."""
    left: float | None
    """When the last client left; None while one is there."""


class Rooms:
    """The rooms by id, and which client is in which.

    Where there is a `disk`, a room that leaves memory is only asleep: its clients stay in it, and it is taken up
    again as soon as one of them asks for something.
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
        """Whether other processes have rooms of the same server."""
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
        """Make a room for someone at `address`, in a `browser` that is known there. Raises Refusal when there
        are too many. `key` is the hash of its token where that was made elsewhere.

        Rooms that nobody has been in for a while make place for new ones.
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
        """Put a room into memory again that was written down. Raises Refusal where there is no place for it."""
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
        """Return a room by its id. Raises Refusal with the code "gone"."""
        entry = self._entries.get(room_id)
        if entry is None:
            raise gone()
        return entry.room

    def session(self, room_id: str) -> dict[str, Any] | None:
        """Return what the browser is told of a room, in memory or asleep; None where there is none."""
        entry = self._entries.get(room_id)
        if entry is not None:
            return entry.room.session
        return self.disk.session(room_id) if self.disk else None

    @property
    def busy(self) -> bool:
        """Whether somebody still waits for an answer."""
        return self.waiting > 0

    @property
    def playing(self) -> int:
        """In how many rooms time goes on."""
        return sum(entry.room.playback.on for entry in self._entries.values())

    @property
    def waiting(self) -> int:
        """How many requests wait for their turn in all rooms."""
        return sum(entry.room.waiting for entry in self._entries.values())

    def showing(self, lesson_id: str) -> list[Room]:
        """Return the rooms that began as a lesson."""
        rooms = [entry.room for entry in self._entries.values()]
        return [
            room
            for room in rooms
            if not room.session.get("draft")
            and (room.session.get("lesson") or {}).get("id") == lesson_id
        ]

    def new_code(self) -> str:
        """Make a code for a class that no other room has."""
        while self.by_code(code := new_code()) is not None:
            pass
        return code

    def by_code(self, code: str) -> str | None:
        """Return the id of the room that a class finds by a code."""
        for entry in self._entries.values():
            if entry.room.classroom.code == code:
                return entry.room.id
        return self.disk.by_code(code) if self.disk else None

    def enter(
        self, client: str, room: Room, token: str | None, now: float, shown: str | None = None
    ) -> ClientRole:
        """Let a client into a room, out of the one it was in, and tell its role. Raises Refusal.

        `shown` is the hash of its token where that is all that is known of it here.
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
        """Take a client out of the room that it is in, if any; return the room if it is in memory."""
        entry = self._entries.get(self._where.pop(client, ("",))[0])
        if entry is None:
            return None
        entry.room.members.pop(client, None)
        if not entry.room.members:
            entry.left = now
        return entry.room

    def dismiss(self, room: Room) -> list[str]:
        """Let those who steer by a key that was handed on only watch from now on, and return them."""
        helpers = [each for each, role in room.members.items() if role is ClientRole.HELPER]
        for client in helpers:
            room.members[client] = ClientRole.VIEWER
            self._where[client] = room.id, ClientRole.VIEWER
        return helpers

    def where(self, client: str) -> str | None:
        """Return the id of the room that a client is in, if any."""
        return self._where[client][0] if client in self._where else None

    def whereabouts(self, client: str) -> str:
        """Return the id of the room that a client is in. Raises Refusal."""
        room_id = self.where(client)
        if room_id is None:
            raise Refusal(
                Code.BAD_REQUEST,
                kind="room.none",
            )
        return room_id

    def room_of(self, client: str, now: float) -> tuple[Room, ClientRole]:
        """Return the room that a client is in, and its role there. Raises Refusal."""
        entry = self._entries.get(self.whereabouts(client))
        if entry is None:
            raise gone()
        entry.heard = now
        return entry.room, entry.room.members[client]

    def sweep(self, now: float) -> list[Room]:
        """Close and return the rooms that nobody has been in, or sent anything to, for too long."""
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
        """End a room, and keep nothing of it. Raises Refusal."""
        if self.disk:
            self.disk.delete(room.id)
        self._close(self._entries[room.id])
        self._where = {
            client: there for client, there in self._where.items() if there[0] != room.id
        }

    def let_go(self, room_id: str) -> list[str]:
        """Forget a room that another process has taken over, and return who was in it."""
        entry = self._entries.get(room_id)
        if entry is not None:
            self._close(entry)
        there = [client for client, (where, _) in self._where.items() if where == room_id]
        for client in there:
            del self._where[client]
        return there

    def _make_place(self, entries: list[_Entry], now: float, kind: str) -> None:
        """Close the room of `entries` that has been left alone longest. Raises Refusal if none has."""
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
    """Rooms live in memory alone."""


def gone() -> Refusal:
    """Make the error for a room that is no more."""
    return Refusal(
        Code.GONE,
        kind="gone",
        where="room",
    )

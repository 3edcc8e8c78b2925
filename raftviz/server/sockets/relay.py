"""Clients whose room is in the memory of another process: what they ask goes there, and what happens comes to them.

Whenever somebody may have missed something, as the owner of a room has died or Redis was away, Socket.IO disconnects
them. Pages then enter anew with the events that they have, as after a restart of the server.
"""

from __future__ import annotations

import logging
import time
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import asdict, dataclass
from typing import Any

from raftviz.errors import Error
from raftviz.server.core import errors
from raftviz.server.core.auth import new_token, token_hash
from raftviz.server.core.errors import ElsewhereError, Refusal, UnansweredError
from raftviz.server.core.limits import Limits
from raftviz.server.core.logs import about
from raftviz.server.core.rate_limit import TokenBucket
from raftviz.server.http.visitors import Visitor
from raftviz.server.manager.registry import Rooms
from raftviz.server.sockets.broadcast import Broadcasts
from raftviz.server.sockets.client import ConnectedClient
from raftviz.server.sockets.rpc import Between
from raftviz.server.storage.redis_rooms import RoomsInRedis
from raftviz.server.wire.frames import FramePacker, unpack
from raftviz.server.wire.serialize import pack

LOOKS_A_LEASE = 4
LOOK_SECONDS = 0.75
"""How often to see who is alive at the least."""
ENTER_SECONDS = 12.0
"""For how long a room's new owner is waited for: longer than a lease."""
AGAIN_SECONDS = 0.2
SILENT_SECONDS = 0.5
"""Who does not listen for as long has died. One that is frozen listens, so the end of its lease has to be awaited."""

Answer = Callable[[ConnectedClient, str, tuple[Any, ...]], dict[str, Any]]

_log = logging.getLogger("raftviz.shared")


@dataclass(slots=True, eq=False, kw_only=True)
class _Guest(ConnectedClient):
    """A client of another process, in one of our rooms."""

    process: str
    called: str
    """What others know it by."""
    voter: str

    def join(self, _server: Any, _room_id: str) -> None:
        """Its own process has done so."""

    @property
    def name(self) -> str:
        """What others may know it by."""
        return self.called

    def in_room(self, _room_id: str) -> str:
        """Return a number for whose browser it is, which means nothing in any other room."""
        return self.voter


@dataclass(frozen=True, slots=True)
class _Place:
    """Where a client of ours is."""

    room: str
    process: str
    shown: str | None


class Neighbours:
    """The other processes. `answer` answers a message here, and raises ElsewhereError where the room is not; `left` is
    told of a client that is no longer in its room.
    """

    def __init__(
        self,
        socketio: Any,
        rooms: Rooms,
        clients: Mapping[str, ConnectedClient],
        limits: Limits,
        broadcasts: Broadcasts,
        frame_packer: FramePacker,
        answer: Answer,
        left: Callable[[str], None],
    ) -> None:
        assert isinstance(rooms.disk, RoomsInRedis)
        self._io = socketio
        self._frames = socketio.server.manager
        self._rooms = rooms
        self._disk = rooms.disk
        self._store = rooms.disk.store
        self._clients = clients
        self._limits = limits
        self._broadcasts = broadcasts
        self._frame_packer = frame_packer
        self._answer = answer
        self._left = left
        self._places: dict[str, _Place] = {}
        self._guests: dict[str, _Guest] = {}
        self._gone: list[tuple[str, str]] = []
        self._silent: dict[str, float] = {}
        """Since when processes do not listen."""
        self._sought: set[str] = set()
        """Processes whose rooms were asked for since the last look."""
        self._missed = False
        """Whether our clients may have missed what other processes said."""
        self._between = Between(
            self._store, socketio.start_background_task, self._answer_guest, self._miss
        )
        self._frames.take_frame = self._take_frame
        broadcasts.send_on = self._frames.send_frame
        socketio.start_background_task(self._between.listen)
        socketio.start_background_task(self._watch)

    # Our clients in the rooms of others

    def answer(
        self, client: ConnectedClient, name: str, arguments: tuple[Any, ...]
    ) -> dict[str, Any]:
        """Answer a client of ours, wherever its room is. Raises Refusal."""
        place = self._places.get(client.sid)
        try:
            if name == "open":
                return self._enter(client, arguments)
            if place is None:
                return self._answer_here(client, name, arguments)
            return self._ask(client, place, name, arguments)
        except ElsewhereError:
            self._io.start_background_task(self._io.server.disconnect, client.sid)
            raise

    def _answer_here(
        self, client: ConnectedClient, name: str, arguments: tuple[Any, ...]
    ) -> dict[str, Any]:
        try:
            return self._answer(client, name, arguments)
        except ElsewhereError as there:
            if there.room in self._rooms:
                self._io.start_background_task(self.moved, there.room)
            raise

    def _enter(self, client: ConnectedClient, arguments: tuple[Any, ...]) -> dict[str, Any]:
        """Let a client into its room. Where the owner has died, wait until another process can be it, or we can."""
        for _ in range(round(ENTER_SECONDS / AGAIN_SECONDS)):
            try:
                answer = self._answer_here(client, "open", arguments)
                self.leave(client.sid)
                return answer
            except ElsewhereError as there:
                found = there
            if found.process:
                self._sought.add(found.process)
            if not self._missed:  # Otherwise it would have to enter once more.
                with suppress(ElsewhereError, UnansweredError):
                    return self._enter_there(client, found.process, arguments[0])
            self._io.sleep(AGAIN_SECONDS)
        raise found

    def _enter_there(
        self, client: ConnectedClient, process: str, wish: dict[str, Any]
    ) -> dict[str, Any]:
        self._left(client.sid)
        self.leave(client.sid)
        token = wish.get("token")
        place = _Place(wish["room"], process, None if token is None else token_hash(token))
        client.join(self._io.server, place.room)  # before it is told anything, to miss nothing
        told = {name: value for name, value in wish.items() if name != "token"}
        try:
            answer = self._ask(client, place, "open", (told,))
        except Refusal:
            self._gone.append((process, client.sid))  # It may have been let in all the same.
            raise
        self._places[client.sid] = place
        if not answer["ok"]:
            self._io.server.leave_room(client.sid, place.room)
        if not answer["ok"] or client.sid not in self._clients:
            self.leave(client.sid)
        return answer

    def _ask(
        self, client: ConnectedClient, place: _Place, name: str, arguments: tuple[Any, ...]
    ) -> dict[str, Any]:
        """Have the owner of a client's room answer it. Tokens stay here; the owner sees their hashes."""
        fresh = new_token()
        visitor = client.visitor
        guest = {
            "sid": client.sid,
            "called": client.name,
            "voter": client.in_room(place.room),
            "visitor": asdict(Visitor(visitor.address, visitor.browser and client.in_room(""))),
            "packs": client.packs,
            "shown": place.shown,
            "fresh": token_hash(fresh),
            "process": self._store.process,
        }
        question = {"guest": guest, "name": name, "arguments": arguments}
        answer = self._between.ask(place.process, question)
        if "moved" in answer:
            raise ElsewhereError
        for given in ("token", "key"):
            if given in answer and answer[given] is None:
                answer[given] = fresh
        return answer

    def leave(self, sid: str) -> None:
        """A client of ours is no longer in the room of another process, if it was."""
        place = self._places.pop(sid, None)
        if place is not None:
            self._gone.append((place.process, sid))

    def _take_frame(self, room_id: str, packed: bytes) -> None:
        there = {
            sid: self._clients[sid]
            for sid, _ in self._frames.get_participants("/", room_id)
            if sid in self._clients
        }
        if there:
            self._broadcasts.pass_on(
                room_id,
                there,
                lambda: packed,
                lambda: unpack(packed, self._frame_packer.dictionary),
            )

    # Clients of others in our rooms

    def _answer_guest(self, question: dict[str, Any]) -> dict[str, Any]:
        if "left" in question:
            for sid in question["left"]:
                self._dismiss(sid)
            return {}
        told = question["guest"]
        guest = self._guests.get(told["sid"])
        if guest is None:
            if question["name"] != "open":
                return {"moved": True}
            guest = self._guests[told["sid"]] = self._new_guest(told)
        guest.shown, guest.fresh, guest.voter = told["shown"], told["fresh"], told["voter"]
        try:
            answer = self._answer(guest, question["name"], tuple(question["arguments"]))
        except ElsewhereError:
            self._guests.pop(guest.sid, None)
            return {"moved": True}
        if question["name"] == "open":
            answer.pop("token", None)  # It has shown it.
        return pack(answer) if told["packs"] else answer

    def _new_guest(self, told: dict[str, Any]) -> _Guest:
        limits = self._limits
        return _Guest(
            sid=told["sid"],
            connection="",
            address="another process",
            visitor=Visitor(**told["visitor"]),
            allowance=TokenBucket(limits.messages_per_second, limits.messages_burst),
            acts=TokenBucket(limits.acts_per_second, limits.acts_burst),
            process=told["process"],
            called=told["called"],
            voter=told["voter"],
        )

    def _dismiss(self, sid: str) -> None:
        if self._guests.pop(sid, None):
            self._left(sid)

    # Who is alive

    def moved(self, room_id: str) -> None:
        """Another process has one of our rooms now: whoever is in it enters anew."""
        _log.warning("another process has taken over a room", extra=about(room_id))
        for sid in self._rooms.let_go(room_id):
            self._guests.pop(sid, None)
            self._io.server.disconnect(sid)

    def _watch(self) -> None:
        """Renew our lease, and see whose has run out, for ever."""
        away, told = False, ""
        while True:
            try:
                self._look(away)
                away = False
            except Refusal:
                if not away:
                    self._miss()
                self._between.give_up(self._between.waits_for())
                away = True
            except Exception:
                _log.exception("looking after the other processes failed")
            if self._store.trouble != told:
                told = self._store.trouble
                self._say_whether_rooms_stand_still(bool(told))
            wait = AGAIN_SECONDS if self._silent else LOOK_SECONDS
            self._io.sleep(min(wait, self._store.lease / LOOKS_A_LEASE))

    def _say_whether_rooms_stand_still(self, still: bool) -> None:
        """Pages show this until it is over: nothing else tells them why nothing happens."""
        said = self._store.refusal() if still else Error(kind="rooms.again")
        notice = {"level": "warn" if still else "info", "lasts": still, **errors.told(said)}
        self._io.emit("notice", notice, ignore_queue=True)

    def _miss(self) -> None:
        """Messages of other processes may have been lost."""
        self._frames.hears = self._between.hears = False
        self._missed = True

    def _look(self, was_away: bool) -> None:
        self._store.renew()
        if self._store.lapsed:
            for room_id in self._disk.lost():
                self.moved(room_id)
            self._store.lapsed = False
            self._missed = True
        if was_away:
            return  # The others need a moment, too, before they count as dead.
        others = {place.process for place in self._places.values()} | self._between.waits_for()
        dead = self._dead(
            others | self._sought | {guest.process for guest in self._guests.values()}
        )
        left = dead
        if self._missed and self._frames.hears and self._between.hears:
            self._missed = False
            left = others
        elif self._missed:
            self._frames.listen_for_myself()
            self._between.listen_for_myself()
        self._between.give_up(left)
        for sid in [sid for sid, place in self._places.items() if place.process in left]:
            self._io.server.disconnect(sid)
        for sid in [sid for sid, guest in self._guests.items() if guest.process in dead]:
            self._dismiss(sid)
        self._tell_who_left(dead)

    def _dead(self, processes: set[str]) -> set[str]:
        """Return those processes that have died or are frozen."""
        now, silent = time.monotonic(), self._between.silent(processes)
        self._silent = {each: self._silent.get(each, now) for each in silent}
        for process, since in self._silent.items():
            if now - since >= SILENT_SECONDS:
                self._store.end(process)
        dead = self._store.dead(processes)
        self._sought &= silent - dead
        return dead

    def _tell_who_left(self, dead: set[str]) -> None:
        gone, self._gone = self._gone, []
        for process in {process for process, _ in gone} - dead:
            left = [
                sid
                for there, sid in gone
                if there == process
                and (sid not in self._places or self._places[sid].process != there)
            ]
            self._between.tell(process, {"left": left})

"""Relay for clients whose room lives in another process: requests go to the owner, and frames come
back.

A client that may have missed a message, because the owner died or Redis was unavailable, is
disconnected. The browser then rejoins with the events it has, as it does after a server restart.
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
"""Maximum interval between liveness checks."""
ENTER_SECONDS = 12.0
"""How long a joining client waits for a room to get a new owner. This is longer than a lease."""
AGAIN_SECONDS = 0.2
SILENT_SECONDS = 0.5
"""A process that has been unsubscribed this long is dead. A frozen one stays subscribed, so its
lease must expire.
"""

Answer = Callable[[ConnectedClient, str, tuple[Any, ...]], dict[str, Any]]

_log = logging.getLogger("raftviz.shared")


@dataclass(slots=True, eq=False, kw_only=True)
class _Guest(ConnectedClient):
    """A client of another process that is in one of this process's rooms."""

    process: str
    called: str
    """The client's public id."""
    voter: str

    def join(self, _server: Any, _room_id: str) -> None:
        """Do nothing, because the client's own process manages its subscriptions."""

    @property
    def name(self) -> str:
        """The client's public id."""
        return self.called

    def in_room(self, _room_id: str) -> str:
        """Return the anonymous voter id that the client's own process computed."""
        return self.voter


@dataclass(frozen=True, slots=True)
class _Place:
    """The remote room that a local client is in, with the owning process and the client's token
    hash.
    """

    room: str
    process: str
    shown: str | None


class Neighbours:
    """Relay between this process and its peers.

    `answer` handles a message locally, and raises `ElsewhereError` if another process owns the
    room. `left` is called with the id of a client that has left its room.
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
        """Time at which each peer was first found to be unsubscribed."""
        self._sought: set[str] = set()
        """Peers whose rooms were requested since the last liveness check."""
        self._missed = False
        """Whether local clients may have missed messages from peers."""
        self._between = Between(
            self._store, socketio.start_background_task, self._answer_guest, self._miss
        )
        self._frames.take_frame = self._take_frame
        broadcasts.send_on = self._frames.send_frame
        socketio.start_background_task(self._between.listen)
        socketio.start_background_task(self._watch)

    # Local clients in remote rooms

    def answer(
        self, client: ConnectedClient, name: str, arguments: tuple[Any, ...]
    ) -> dict[str, Any]:
        """Handle a local client's request in the process that owns its room. Raises RequestError."""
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
        """Join a client to a local or remote room. If the owner has died, retry until some process
        takes the room over.
        """
        for _ in range(round(ENTER_SECONDS / AGAIN_SECONDS)):
            try:
                answer = self._answer_here(client, "open", arguments)
                self.leave(client.sid)
                return answer
            except ElsewhereError as there:
                found = there
            if found.process:
                self._sought.add(found.process)
            if not self._missed:  # Otherwise the client would be disconnected again.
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
        # Subscribe first, so that no broadcast is missed.
        client.join(self._io.server, place.room)
        told = {name: value for name, value in wish.items() if name != "token"}
        try:
            answer = self._ask(client, place, "open", (told,))
        except Refusal:
            self._gone.append((process, client.sid))  # The join may have succeeded anyway.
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
        """Forward a request to the owner of the client's room and return the response. Only token
        hashes are sent.
        """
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
        """Remove a local client from its room in another process, if it is in one."""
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

    # Remote clients in local rooms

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
            answer.pop("token", None)  # The client already has the token.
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

    # Liveness

    def moved(self, room_id: str) -> None:
        """Release a room that another process has taken over, and make its clients reconnect."""
        _log.warning("another process has taken over a room", extra=about(room_id))
        for sid in self._rooms.let_go(room_id):
            self._guests.pop(sid, None)
            self._io.server.disconnect(sid)

    def _watch(self) -> None:
        """Loop forever, renewing this process's lease and checking for dead peers."""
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
        """Notify local clients that a Redis outage has started or ended. Browsers show the warning
        until it ends.
        """
        said = self._store.refusal() if still else Error(kind="rooms.again")
        notice = {"level": "warn" if still else "info", "lasts": still, **errors.told(said)}
        self._io.emit("notice", notice, ignore_queue=True)

    def _miss(self) -> None:
        """Record that messages from peers may have been lost."""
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
            return  # Give peers time to renew their leases before declaring them dead.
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
        """Return those of `processes` that have died or are frozen."""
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

"""Socket.IO dispatch: each message is rate limited, parsed, authorized and passed to `Answers`.

Every message gets exactly one response: `{"ok": true, …}`, or `{"ok": false, "error": …}` with
nothing changed. Each client's messages are handled in order, so a flooding client slows down only
itself.
"""

from __future__ import annotations

import logging
from collections.abc import Callable, Iterable
from typing import Any

import flask
import flask_socketio

from raftviz.errors import Error
from raftviz.server.content.library import ServedLessons
from raftviz.server.core import errors
from raftviz.server.core.auth import ClientRole
from raftviz.server.core.errors import Code, ElsewhereError, Refusal
from raftviz.server.core.limits import Limits
from raftviz.server.core.logs import about, why
from raftviz.server.core.rate_limit import TokenBucket
from raftviz.server.http.visitors import visitor
from raftviz.server.manager.cleanup import Upkeep
from raftviz.server.manager.loader import SleepingRooms
from raftviz.server.manager.metrics import Metrics
from raftviz.server.manager.registry import Rooms, gone
from raftviz.server.patches import OVERSIZE, connection_of, unread_packets
from raftviz.server.room.room import Room
from raftviz.server.room.worker import RoomTasks
from raftviz.server.sockets.broadcast import Broadcasts
from raftviz.server.sockets.client import ConnectedClient, OtherProcesses
from raftviz.server.sockets.handlers import Answers
from raftviz.server.sockets.permissions import as_one_of_the_class
from raftviz.server.wire import messages
from raftviz.server.wire.frames import FramePacker
from raftviz.server.wire.messages import Open
from raftviz.server.wire.serialize import pack

LONGEST_PENALTY = 1.0
TOLD_SECONDS = 10.0

_log = logging.getLogger("raftviz.socket")


class Sockets:
    """Dispatcher that registers and runs the handlers for all Socket.IO messages."""

    def __init__(
        self,
        socketio: Any,
        rooms: Rooms,
        served: ServedLessons,
        limits: Limits,
        clock: Callable[[], float],
        frame_packer: FramePacker,
        metrics: Metrics,
    ) -> None:
        self._io = socketio
        self._rooms = rooms
        self._limits = limits
        self._clock = clock
        self._clients: dict[str, ConnectedClient] = {}
        self._metrics = metrics
        metrics.unread = self._unread
        self._broadcasts = Broadcasts(socketio, self._clients, limits, clock, frame_packer, metrics)
        self.upkeep = Upkeep(socketio, rooms, served, clock, limits.days_kept)
        make_event = socketio.server.eio.create_event
        self._sleeping = SleepingRooms(rooms, served, limits, clock, socketio.sleep, make_event)
        self._room_tasks = RoomTasks(
            socketio.start_background_task,
            make_event,
            socketio.sleep,
            self._broadcasts.tell,
            clock,
            self._take_up_again,
        )
        self._answers = Answers(
            socketio, rooms, served, limits, clock, self._room_tasks, self._sleeping, self.upkeep
        )
        self._neighbours = self._find_neighbours(frame_packer) if rooms.shared else None
        socketio.on_event("connect", self._connect)
        socketio.on_event("disconnect", self._disconnect)
        socketio.on_event(OVERSIZE, self._oversize)
        for name in messages.CATALOGUE:
            socketio.on_event(name, self._handler(name))
        socketio.on("*")(lambda name, *arguments: self._handle(str(name), arguments))

    def _find_neighbours(self, frame_packer: FramePacker) -> OtherProcesses:
        """Create the relay to the other server processes. It is imported here so that Redis stays
        optional.
        """
        from raftviz.server.sockets.relay import Neighbours

        return Neighbours(
            self._io,
            self._rooms,
            self._clients,
            self._limits,
            self._broadcasts,
            frame_packer,
            self._answer,
            self._leave,
        )

    # Connections

    def _connect(self, _auth: Any = None) -> None:
        if len(self._clients) >= self._limits.clients:
            _log.warning("refused a connection: %d clients are here", len(self._clients))
            full = Refusal(Code.BUSY, kind="full")
            self._metrics.refused(full)
            raise flask_socketio.ConnectionRefusedError(str(full), errors.told(full))
        sid = flask.request.sid  # type: ignore[attr-defined]
        self._clients[sid] = ConnectedClient(
            sid=sid,
            connection=connection_of(self._io.server, sid),
            address=flask.request.remote_addr or "unknown",
            visitor=visitor(),
            allowance=TokenBucket(self._limits.messages_per_second, self._limits.messages_burst),
            acts=TokenBucket(self._limits.acts_per_second, self._limits.acts_burst),
        )

    def _disconnect(self, _reason: Any = None) -> None:
        sid = flask.request.sid  # type: ignore[attr-defined]
        self._clients.pop(sid, None)
        self._broadcasts.forget(sid)
        if self._neighbours:
            self._neighbours.leave(sid)
        self._leave(sid)

    def _leave(self, sid: str) -> None:
        """Remove a client from its room, and wake the room to update the remaining members."""
        room = self._rooms.leave(sid, self._clock())
        if room is not None and room.members:
            self._room_tasks.wake(room)

    def _take_up_again(self, room: Room) -> None:
        """Reload the room from its last saved state. Later changes were neither saved nor
        broadcast.
        """
        why = room.lost
        assert why is not None
        try:
            self._room_tasks.wake(self._sleeping.take_up(room.id))
        except ElsewhereError:
            assert self._neighbours
            self._neighbours.moved(room.id)
            return
        except Error as error:
            self._io.emit("gone", errors.told(error), to=room.id)
        self._io.emit("playing", {**room.playback.to_json()}, to=room.id)
        self._io.emit("notice", {"level": "error", **errors.told(why)}, to=room.id)

    # Messages

    def _handler(self, name: str) -> Callable[..., dict[str, Any]]:
        return lambda *arguments: self._handle(name, arguments)

    def _handle(self, name: str, arguments: tuple[Any, ...]) -> dict[str, Any]:
        """Rate limit and handle one message from the current client, and return the response."""
        sid = flask.request.sid  # type: ignore[attr-defined]
        client = self._clients.get(sid)
        if client is None:
            return self._refuse(gone())
        too_fast = self._charge(client, name)
        if too_fast is not None:
            return self._refuse(too_fast)
        try:
            answers = self._neighbours.answer if self._neighbours else self._answer
            answer = answers(client, name, arguments)
            return pack(answer) if client.packs and answer["ok"] else answer
        except Refusal as error:  # The room belongs to another process, or its owner is unknown.
            return errors.failure(error)

    def _answer(
        self, client: ConnectedClient, name: str, arguments: tuple[Any, ...]
    ) -> dict[str, Any]:
        """Handle a message in this process, turning errors into responses.

        Raises `ElsewhereError` if another process owns the room.
        """
        try:
            return self._answer_request(client, name, arguments)
        except ElsewhereError:
            raise
        except Error as error:
            _log.warning("refused %s: %s", _known(name), why(error), extra=self._about(client.sid))
            return self._refuse(error)
        except Exception:
            _log.exception("%s failed", _known(name), extra=self._about(client.sid))
            return self._refuse(errors.internal())

    def _refuse(self, error: Error) -> dict[str, Any]:
        """Count a rejected request and return its error response."""
        self._metrics.refused(error)
        return errors.failure(error)

    def _about(self, sid: str) -> dict[str, Any]:
        """Return the logging `extra` that identifies the client's room."""
        return about(self._rooms.where(sid))

    def _unread(self) -> Iterable[int]:
        """Return the number of unread packets for each connected client."""
        connections = {sid: client.connection for sid, client in self._clients.items()}
        return unread_packets(self._io.server, connections).values()

    def _answer_request(
        self, client: ConnectedClient, name: str, arguments: tuple[Any, ...]
    ) -> dict[str, Any]:
        """Parse, authorize and handle a message. Raises Error if it is malformed, forbidden or
        fails.
        """
        request = messages.parse(name, arguments)
        if isinstance(request, Open):
            client.packs, client.unpacks = request.packed, request.frames
            return self._answers.open(client, request)
        sid = client.sid
        self._sleeping.find(self._rooms.whereabouts(sid))
        room, role = self._rooms.room_of(sid, self._clock())
        who = messages.CATALOGUE[name].who
        if who == "owner" and role is not ClientRole.PRESENTER:
            raise Refusal(Code.FORBIDDEN, kind="helping" if role.steers else "watching", where=name)
        if who == "presenter" and not role.steers:
            request = as_one_of_the_class(request, name, room, client, self._clock())
        return self._answers.answer(room, client, request)

    def _oversize(self, size: Any = 0, *_more: Any) -> dict[str, Any]:
        """Return the error response for a message of `size` bytes that was discarded as too large."""
        size = size if isinstance(size, int) else 0
        error = Refusal(Code.LIMIT, kind="long", bytes=size, most=self._limits.message_bytes)
        _log.warning("refused a message of %d bytes", size)
        return self._refuse(error)

    def _charge(self, client: ConnectedClient, name: str) -> Refusal | None:
        """Charge a message to the client's rate limit. If the limit is exceeded, delay and then
        return the error.

        A flood is logged only once, until it has stopped for a while.
        """
        kind = messages.CATALOGUE.get(name)
        cost = kind.cost if kind else 1.0
        wait = client.allowance.wait(self._clock(), cost)
        if client.allowance.take(self._clock(), cost):
            return None
        self._io.sleep(min(wait, LONGEST_PENALTY))
        error = Refusal(Code.LIMIT, kind="fast", most=f"{self._limits.messages_per_second:g}")
        now = self._clock()
        if now >= client.told_until:
            _log.warning("refused messages: they come too fast", extra=self._about(client.sid))
        client.told_until = now + TOLD_SECONDS
        return error


def _known(name: str) -> str:
    """Return a message name that is safe to log. Unknown names are user input and are replaced."""
    return name if name in messages.CATALOGUE else "an unknown message"

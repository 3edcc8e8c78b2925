"""Handlers for client requests that have been validated and authorized."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from typing import Any

from raftviz import lessons, narrate
from raftviz.errors import Error
from raftviz.server.content.drafts import DraftRunner
from raftviz.server.content.library import ServedLessons
from raftviz.server.content.sandbox import start_sandbox
from raftviz.server.content.saved_session import start_saved
from raftviz.server.core import errors
from raftviz.server.core.errors import Code, Refusal, UnansweredError
from raftviz.server.core.limits import Limits
from raftviz.server.core.time_slicing import in_turns
from raftviz.server.manager.cleanup import Upkeep
from raftviz.server.manager.loader import SleepingRooms
from raftviz.server.manager.registry import Rooms
from raftviz.server.room.branches import readable
from raftviz.server.room.diagnosis import WaitAnswers
from raftviz.server.room.room import RequestResult, Room
from raftviz.server.room.start import RoomStart, copy_of
from raftviz.server.room.variants import VariantAnswers
from raftviz.server.room.worker import RoomTasks
from raftviz.server.sockets.client import ConnectedClient
from raftviz.server.wire.messages import (
    Compare,
    Copy,
    Delete,
    Dismiss,
    Earlier,
    Invite,
    Notes,
    Open,
    Record,
    Reply,
    Request,
    Results,
    Resync,
    Save,
    Show,
    Steering,
    Teach,
    Why,
)
from raftviz.server.wire.serialize import inflated

ANSWER_SECONDS = 30.0
LOOK_SECONDS = 1.0
"""Interval at which a queued request checks that its room's storage is still available."""
WORTH_TELLING_SECONDS = 4


class Answers:
    """Request handlers. Each returns `{"ok": true, …}` or raises Error."""

    def __init__(
        self,
        socketio: Any,
        rooms: Rooms,
        served: ServedLessons,
        limits: Limits,
        clock: Callable[[], float],
        room_tasks: RoomTasks,
        sleeping: SleepingRooms,
        upkeep: Upkeep,
    ) -> None:
        self._io = socketio
        self._rooms = rooms
        self._served = served
        self._limits = limits
        self._clock = clock
        self._room_tasks = room_tasks
        self._sleeping = sleeping
        self._upkeep = upkeep
        self._make_event = socketio.server.eio.create_event
        self._drafts = DraftRunner(limits, clock, socketio.sleep)
        self._variants = VariantAnswers(limits, clock, socketio.sleep, self._make_event)
        self._waits = WaitAnswers(clock, socketio.sleep)

    def open(self, client: ConnectedClient, request: Open) -> dict[str, Any]:
        """Add a client to the room that it names, or to a newly created one, and return the welcome
        response.
        """
        sid = client.sid
        now = self._clock()
        if request.room is not None:
            seconds = self._sleeping.seconds(request.room)
            if seconds >= WORTH_TELLING_SECONDS:
                told = errors.told(Error(kind="room.waking", seconds=str(seconds)))
                self._io.emit("notice", {"level": "info", **told}, to=sid)
            room, token = self._sleeping.find(request.room), request.token
        else:
            room = self._make(self._start(request), client)
            token = room.token
        self._upkeep.begin()
        role = self._rooms.enter(sid, room, token, now, client.shown)
        client.join(self._io.server, room.id)
        self._room_tasks.wake(room)  # Broadcast the new viewer count.
        return {**room.welcome(role, request.have), "self": client.name}

    def _make(self, start: RoomStart, client: ConnectedClient, key: str = "") -> Room:
        visitor = client.visitor
        return self._rooms.make(start, visitor.address, self._clock(), visitor.browser, key)

    def answer(self, room: Room, client: ConnectedClient, request: Request) -> dict[str, Any]:
        """Handle a request from a client in `room`, and return the response."""
        if isinstance(request, Resync):
            slow = self._clock() - client.left_out < self._limits.slow_seconds
            return room.resync(request.branch, request.have, slow)
        if isinstance(request, Earlier):
            branch = room.branches.get(request.branch)
            for _ in branch.encoded.fill(*branch.places_before(request.before, self._limits)):
                self._io.sleep(0)
            return {"ok": True, **branch.before(request.before, self._limits)}
        if isinstance(request, Save):
            return room.save(request.moment)
        if isinstance(request, Record):
            return self._record(room, request)
        if isinstance(request, Compare):
            return self._variants.answer(room.branches.get(request.branch), request)
        if isinstance(request, Why):
            return self._waits.answer(room.branches.get(request.branch), request.seq)
        if isinstance(request, Notes):
            lesson = room.session.get("lesson")
            told = self._served.notes(lesson["id"], request.language) if lesson else []
            return {"ok": True, "steps": told}
        if isinstance(request, Copy):
            branch, seq = room.place(request.at)
            copy = copy_of(room.session, branch, seq, self._limits)
            own = self._make(copy, client, client.fresh)
            return {"ok": True, "room": own.id, "token": own.token}
        if isinstance(request, Results):
            return {"ok": True, "table": room.classroom.questions.table(list(request.heads))}
        if isinstance(request, Delete):
            self._rooms.delete(room)
            ended = errors.told(Refusal(Code.GONE, kind="gone.class", where="room"))
            self._io.emit("gone", ended, to=room.id, skip_sid=client.sid)
            self._io.close_room(room.id)
            return {"ok": True}
        if isinstance(request, Show):
            request = replace(request, place={**request.place, "by": client.name})
        elif isinstance(request, Reply):
            request = replace(request, who=client.in_room(room.id))
        elif isinstance(request, Invite):
            request = Invite(*client.new_key())
        elif isinstance(request, Teach):
            code = room.classroom.code or self._rooms.new_code() if request.on else None
            request = replace(request, code=code)
        if isinstance(request, Steering):
            answer = self._steer(room, request)
            if isinstance(request, Dismiss):
                self._dismiss(room)
            return answer
        raise TypeError(request)

    def _dismiss(self, room: Room) -> None:
        """Demote the room's helpers to viewers and notify them."""
        for sid in self._rooms.dismiss(room):
            self._io.emit("role", {"role": "viewer"}, to=sid)
        self._room_tasks.wake(room)

    def _start(self, request: Open) -> RoomStart:
        """Build a new room's initial state from the lesson, saved session, draft or sandbox in the
        request.
        """
        if request.lesson is not None:
            return self._served.start(request.lesson)
        if request.deflated is not None:
            return self.start_saved(inflated(request.deflated, self._limits.session_bytes))
        if request.session is not None:
            return self.start_saved(request.session)
        if request.draft is not None:
            return self._drafts.start(request.draft)
        return start_sandbox(request.sandbox or {}, self._limits)

    def start_saved(self, session: dict[str, Any]) -> RoomStart:
        """Replay a saved session in time slices, and return the initial room state."""
        seconds = self._limits.replay_seconds
        return in_turns(
            start_saved(session, self._served, self._limits, self._rooms.server_quota.left),
            seconds,
            self._clock,
            self._io.sleep,
            lambda: Refusal(
                Code.LIMIT, kind="session.slow", where="session", seconds=f"{seconds:g}"
            ),
        )

    def _record(self, room: Room, request: Record) -> dict[str, Any]:
        """Convert a branch to lesson source text in time slices, and return it in a response."""
        branch = room.branches.get(request.branch)
        title = readable(request.title, self._limits) or str(room.session["title"])
        name = lessons.id_of(title)
        lang = narrate.spoken(request.lang)
        seconds = self._limits.replay_seconds
        text = in_turns(
            lessons.recording(branch.simulation, name, title, lang, self._script(room)),
            seconds,
            self._clock,
            self._io.sleep,
            lambda: Refusal(Code.LIMIT, kind="record.slow", where="record", seconds=f"{seconds:g}"),
        )
        return {"ok": True, "id": name, "lesson": text}

    def _script(self, room: Room) -> lessons.Lesson | None:
        """Return the library lesson that the room was created from, or None."""
        told = room.session.get("lesson")
        if not told or room.session.get("draft"):
            return None
        return next((each for each in self._served.lessons() if each.id == told["id"]), None)

    def _see_that_it_is_written(self, room: Room) -> None:
        """Raise `UnansweredError` if the room's storage is unavailable."""
        try:
            if self._rooms.disk:
                self._rooms.disk.holds(room.id)
        except Refusal:
            raise UnansweredError from None

    def _steer(self, room: Room, request: Steering) -> dict[str, Any]:
        """Queue a request in the room, wait for it to run, and return its response or raise its
        error.
        """
        done = self._make_event()
        results: list[RequestResult] = []

        def answer(result: RequestResult) -> None:
            results.append(result)
            done.set()

        room.submit(request, answer)
        self._room_tasks.wake(room)
        until = self._clock() + ANSWER_SECONDS
        while not done.wait(LOOK_SECONDS):
            self._see_that_it_is_written(room)
            if self._clock() >= until:
                raise errors.internal()
        if isinstance(results[0], Error):
            raise results[0]
        return results[0]

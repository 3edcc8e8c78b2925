"""A room: one cluster's history with its branches, and the single place where it changes.

It knows no socket and no clock. Whoever wants a change calls `submit`; one caller, the room's task,
calls `update(now)` and sends what comes back. Reading (`welcome`, `resync`) changes nothing and needs no
turn. All calls come from one thread.
"""

from __future__ import annotations

import logging
from collections import deque
from collections.abc import Callable, Sequence
from typing import Any

from raftviz.engine.core.commands import validate
from raftviz.errors import Error
from raftviz.server.core.auth import ClientRole, token_hash
from raftviz.server.core.errors import Code, Refusal, internal
from raftviz.server.core.limits import Limits, ServerQuota, check_command_size, check_command_span
from raftviz.server.core.logs import about
from raftviz.server.room.branches import Branch, Branches
from raftviz.server.room.classroom import Classroom, carry_out
from raftviz.server.room.outbox import RoomMessage, RoomMessages
from raftviz.server.room.playback import Playback
from raftviz.server.room.player import SECONDS_PER_TURN, RoomPlayer
from raftviz.server.room.quota import RoomQuota
from raftviz.server.wire.messages import (
    Do,
    Drop,
    Fork,
    HistoryPoint,
    Pause,
    Play,
    Rename,
    Reply,
    Steering,
    SwitchBranch,
    Teaching,
)
from raftviz.session import Moment

_log = logging.getLogger("raftviz.room")

RequestResult = dict[str, Any] | Error
"""What became of a request: the answer's fields, or why not."""


class Room:
    """A session of one cluster, watched by any number of clients.

    `session` describes it to the browser; `server_quota` counts the events of all rooms; `stopwatch()` gives
    seconds, to bound the work of one turn. `others` are the branches beside the first where it goes on
    from a saved session, and `active` is the one to begin with. `key` is the hash of its token where that is all
    that is known of it. `keep` writes down what has happened, before anybody is told; it raises Refusal where it
    cannot, and the room is then `lost`: it has to be taken up again as it was written down last.
    """

    def __init__(
        self,
        room_id: str,
        token: str | None,
        session: dict[str, Any],
        first: Branch,
        *,
        limits: Limits,
        stopwatch: Callable[[], float],
        server_quota: ServerQuota,
        others: Sequence[Branch] = (),
        active: str | None = None,
        made: int = 0,
        key: str = "",
        classroom: Classroom | None = None,
        keep: Callable[[Room], None] = lambda _: None,
    ) -> None:
        self.id = room_id
        self.token = token
        self.key = token_hash(token) if token else key
        self.classroom = classroom or Classroom(limits)
        self.kept = True
        """Whether it outlasts the server."""
        self.lost: Error | None = None
        self.resumes = False
        """Whether it goes on playing as soon as somebody who steers is there."""
        self.session = session
        self.members: dict[str, ClientRole] = {}
        self.playback = Playback()
        self.branches = Branches(first, limits, others, active, made)
        self._keep = keep
        self._limits = limits
        self._stopwatch = stopwatch
        self._queue: deque[tuple[Steering, Callable[[RequestResult], None]]] = deque()
        self.quota = RoomQuota(server_quota, self.branches)
        self._messages = RoomMessages(self.branches, self.playback)
        self._player = RoomPlayer(
            room_id,
            self.branches,
            self.playback,
            self.quota,
            self._messages,
            self.members,
            stopwatch,
        )
        for branch in self.branches:
            self.quota.collect(branch)
            branch.sent = branch.last
            branch.tell()

    # Reading

    @property
    def active(self) -> Branch:
        """The branch that plays and that commands go to."""
        return self.branches.active

    def welcome(self, role: ClientRole, have: HistoryPoint | None) -> dict[str, Any]:
        """Answer a client that enters, or comes back holding the events up to `have`."""
        known = have.seq if have is not None and have.branch == self.active.id else 0
        answer = {
            "ok": True,
            "room": self.id,
            "role": (ClientRole.PRESENTER if role.steers else role).value,
            "helper": role is ClientRole.HELPER,
            "class": self.classroom.to_json(role.steers, self.people),
            "place": self.classroom.place,
            "session": self.session,
            "branches": [branch.to_json() for branch in self.branches],
            "branch": self.active.id,
            "now": self.active.simulation.now_us,
            "playing": self.playback.to_json(),
            **self.active.since(known, self._limits),
        }
        if role is ClientRole.PRESENTER and self.token:
            answer["token"] = self.token
        return answer

    def resync(self, branch_id: str, have: int, slow: bool = False) -> dict[str, Any]:
        """Answer a client that lacks events of a branch; one that is `slow` with the present state and little of what
        led there. Raises Refusal for an unknown branch.
        """
        branch = self.branches.get(branch_id)
        return {
            "ok": True,
            "branch": branch.id,
            "now": branch.simulation.now_us,
            "playing": self.playback.to_json(),
            "log": {"at": 0, "done": list(branch.log)},
            "slow": slow,
            **branch.since(have, self._limits, slow),
        }

    def save(self, at: HistoryPoint | None) -> dict[str, Any]:
        """Answer with the whole session as a file holds it. Raises Refusal for a place that is not there."""
        branch, seq = self.place(at)
        return {"ok": True, "session": self.branches.saved(self.session, Moment(branch.id, seq))}

    # Writing

    def submit(self, request: Steering, answer: Callable[[RequestResult], None]) -> None:
        """Queue a request; `answer` is called once, during a later `update`. Raises Refusal if the queue is full."""
        if self.lost:
            raise self.lost
        many = self._limits.viewers if isinstance(request, Reply) else self._limits.commands_waiting
        if len(self._queue) >= many:
            raise Refusal(
                Code.BUSY,
                kind="waiting",
                waiting=len(self._queue),
            )
        self._queue.append((request, answer))

    def update(self, now: float) -> list[RoomMessage]:
        """Do what is due at `now`, within bounds, and return what to tell everyone, in order."""
        started = self._stopwatch()
        results = self._carry_out_queue(now, started)
        self._see_who_is_there(now)
        self._player.play(now, started)
        messages = [*self._messages.take(now), *self.classroom.news(now, self.people)]
        try:
            self._keep(self)
        except Error as error:
            self.lost = error
            self.playback.stop()
            results = [(answer, error) for answer, _ in results]
            results += [(answer, error) for _, answer in self._queue]
            self._queue.clear()
            messages = []
        for answer, result in results:
            answer(result)
        return messages

    def wait(self, now: float) -> float | None:
        """Tell in how many seconds `update` has something to do; None if not before the next `submit`."""
        if self._queue:
            return 0.0
        waits = (self._messages.wait(now), self.classroom.wait(now, self.people))
        times = [each for each in waits if each is not None]
        if self.playback.on:
            times.append(max(0.0, self.playback.next_tick - now))
        return min(times) if times else None

    @property
    def waiting(self) -> int:
        """How many requests wait for their turn."""
        return len(self._queue)

    @property
    def people(self) -> int:
        """How many watch."""
        return len(self.members) - self.teachers

    @property
    def teachers(self) -> int:
        """How many steer."""
        return sum(role is not ClientRole.VIEWER for role in self.members.values())

    def _see_who_is_there(self, now: float) -> None:
        """Without the teacher nothing goes on; what went on before the server ended does so when one is back."""
        teachers = self.teachers
        away = self.classroom.look(now, teachers, len(self.members) - teachers)
        if away and self.playback.on:
            self._player.pause()
        if self.resumes and teachers:
            self.resumes = False
            self._player.start(None, now)

    def _carry_out_queue(
        self, now: float, started: float
    ) -> list[tuple[Callable[[RequestResult], None], RequestResult]]:
        """Carry out waiting requests: at least one, and no more once the turn's time is used up. Returns whom to
        tell what became of them.
        """
        results = []
        while self._queue:
            request, answer = self._queue.popleft()
            result: RequestResult
            try:
                result = self._carry_out(request, now)
            except Error as error:
                result = error
            except Exception:
                _log.exception("%s failed", type(request).__name__, extra=about(self.id))
                result = internal()
            results.append((answer, result))
            if self._stopwatch() - started > SECONDS_PER_TURN:
                break
        return results

    def _carry_out(self, request: Steering, now: float) -> dict[str, Any]:
        if isinstance(request, Do):
            return self._keeping_few(self._do(request, now))
        if isinstance(request, Play):
            return self._player.start(request.rate, now, request.beside)
        if isinstance(request, Pause):
            return self._player.pause()
        if isinstance(request, Fork):
            return self._keeping_few(self._fork(request.at, now))
        if isinstance(request, SwitchBranch):
            self._player.switch_to(self.branches.get(request.id), now)
            return self.resync(request.id, request.have)
        if isinstance(request, Rename):
            branch = self.branches.rename(request.branch, request.name)
            self._messages.branch(branch)
            return {"ok": True, "branch": branch.id, "name": branch.name}
        if isinstance(request, Drop):
            return self._drop(request.branch, now)
        if isinstance(request, Teaching):
            return carry_out(request, self.classroom, self._messages, self._limits, self.active.id)
        raise TypeError(request)

    def _drop(self, branch_id: str, now: float) -> dict[str, Any]:
        """Remove a branch; whoever looks at it is led to the one that it left."""
        branch = self.branches.get(branch_id)
        if branch.parent is None:
            raise Refusal(Code.COMMAND, kind="branch.first", where="drop.branch")
        if branch is self.active:
            self._player.switch_to(self.branches.get(branch.parent), now)
        if branch in self.branches:
            self._forget(branch)
        return {"ok": True, "branch": self.active.id}

    def _forget(self, branch: Branch) -> None:
        """Remove a branch, and tell everybody, also which branches have another parent now."""
        for child in self.branches.remove(branch):
            self._messages.branch(child)
        self._messages.branch(self.active, branch)
        self.quota.forget(branch)
        branch.release()

    def _keeping_few(self, answer: dict[str, Any]) -> dict[str, Any]:
        """Let branches that nobody named make way for the latest one, where there are too many."""
        while (branch := self.branches.least_wanted()) is not None:
            self._forget(branch)
        return answer

    def _do(self, request: Do, now: float) -> dict[str, Any]:
        check_command_size(request.command, self._limits)
        validate(request.command)
        check_command_span(request.command, self._limits)
        branch, at = self.place(request.at)
        self.quota.need()
        forks = branch.lesson or at < branch.last
        if forks:
            branch = self.branches.fork(branch, at)
        broken = len(branch.simulation.violations)
        began = branch.did is None and branch.parent is not None
        events = branch.simulation.do(request.command)
        if forks:
            self.branches.add(branch)
        self.quota.collect(branch)
        if branch is not self.active:
            self._player.switch_to(branch, now)
        elif began:
            self._messages.branch(branch)
        self._player.acted(branch, len(branch.simulation.violations) > broken, now)
        return {"ok": True, "branch": branch.id, "first": events[0].seq, "last": events[-1].seq}

    def _fork(self, at: HistoryPoint, now: float) -> dict[str, Any]:
        """Make a branch on which what came after a point has not happened."""
        branch = self.branches.fork(*self.place(at))
        self.branches.add(branch)
        self._player.switch_to(branch, now)
        return {"ok": True, "branch": branch.id, "last": branch.last}

    def place(self, at: HistoryPoint | None) -> tuple[Branch, int]:
        """Find where a command is to be carried out; event 1 is the start, and nothing can be done before it.

        Raises Refusal for a point that does not exist.
        """
        if at is None:
            return self.active, self.active.last
        branch = self.branches.get(at.branch)
        if at.seq > branch.last:
            raise Refusal(
                Code.BAD_REQUEST,
                kind="later",
                where="do.at.seq",
                event=str(at.seq),
                branch=branch.id,
                last=str(branch.last),
            )
        return branch, max(1, at.seq)

    def close(self) -> None:
        """End it: nothing plays on, and what it has used of the server's space is given back."""
        self.playback.stop()
        self.quota.give_back()
        for branch in self.branches:
            branch.release()

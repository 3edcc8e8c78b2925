"""The real dispatcher and rooms for several pages, on a wall clock that the test sets."""

import threading
from collections.abc import Iterable, Mapping
from typing import Any

from raftviz.explain.narrate import describe_wait, wire
from raftviz.server.content.library import LessonLibrary
from raftviz.server.core.counters import Counters
from raftviz.server.core.jobs import Scheduler
from raftviz.server.core.limits import Limits
from raftviz.server.core.rate_limit import Visitor
from raftviz.server.manager.registry import RoomRegistry
from raftviz.server.room.worker import PolledTasks
from raftviz.server.sockets.dispatch import Dispatcher
from raftviz.server.wire.frames import FramePacker
from raftviz.simulation import Simulation


class Server:
    """Server that is its own `Transport`, and collects what it sends."""

    def __init__(self, library: LessonLibrary, limits: Limits) -> None:
        self._now = 0.0
        self._members: dict[str, str] = {}
        self._sent: list[dict[str, object]] = []
        self._simulations: dict[str, Simulation] = {}
        """The run of each branch, including those that the room has since dropped."""

        def clock() -> float:
            return self._now

        self._rooms = RoomRegistry(limits, clock)
        scheduler = Scheduler(limits, clock, self.sleep, self.create_event)
        self._tasks = PolledTasks(scheduler, clock)
        self._dispatcher = Dispatcher(
            self,
            self._rooms,
            library,
            limits,
            clock,
            FramePacker(),
            Counters(),
            scheduler,
            self._tasks,
        )

    def exchange(self, now_ms: int, messages: list[dict[str, Any]]) -> dict[str, object]:
        """Handle the pages' messages, update the room, and return what it sent to the pages."""
        self._now, self._sent = now_ms / 1000, []
        for message in messages:
            page, name = message["page"], message["name"]
            if name == "connect":
                self._dispatcher.connect(
                    page, connection=page, address=page, visitor=Visitor(page), teacher_access=True
                )
            elif name == "disconnect":
                self._members.pop(page, None)
                self._dispatcher.disconnect(page)
            else:
                response = self._dispatcher.handle(page, name, (message["body"],))
                self._sent.append({"page": page, "id": message["id"], "body": response})
        is_busy = self._tasks.poll() is not None
        for room in self._rooms.loaded_ids():
            self._simulations |= {
                each.id: each.simulation for each in self._rooms.find(room).branches
            }
        return {"sent": self._sent, "isBusy": is_busy}

    def summarize(self, branch: str, seq: int) -> dict[str, object]:
        """Return the engine's own summary after an event, without the room's caches."""
        summary = self._simulations[branch].summary(seq)
        assert summary is not None
        return {
            "say": wire(describe_wait(summary.said)),
            "headline": wire(describe_wait(summary.said[:1])),
            "outlook": summary.outlook,
            "leader": summary.leader,
            "side": summary.side,
            "stale": summary.stale,
        }

    def inspect(self, branch: str, seq: int) -> dict[str, object]:
        """Return the only room's playback and active branch, and its nodes after an event."""
        (room,) = map(self._rooms.find, self._rooms.loaded_ids())
        return {
            "isPlaying": room.playback.on,
            "isIdle": room.active.simulation.nothing_pending,
            "branch": room.branches.active.id,
            "nodes": self._simulations[branch].view_at(seq)["nodes"],
        }

    def emit(
        self,
        event: str,
        payload: object,
        /,
        *,
        to: str,
        skip_sid: str | list[str] | None = None,
        ignore_queue: bool = False,
    ) -> None:
        skipped = [skip_sid] if isinstance(skip_sid, str) else skip_sid or []
        for page, room in self._members.items():
            if to in (page, room) and page not in skipped:
                self._sent.append({"page": page, "name": event, "body": payload})

    def send_bytes(self, connections: Iterable[str], data: bytes) -> None:
        raise NotImplementedError("no page asks for compressed frames")

    def unread_packets(self, connections: Mapping[str, str]) -> dict[str, int]:
        return dict.fromkeys(connections, 0)

    def join(self, sid: str, room: str) -> None:
        self._members[sid] = room

    def close_room(self, room: str) -> None:
        raise NotImplementedError("the room stays open")

    def disconnect(self, sid: str) -> None:
        raise NotImplementedError("no page is dropped")

    def end_connection(self, connection: str) -> None:
        raise NotImplementedError("no page is dropped")

    def create_event(self) -> threading.Event:
        return _UpdatingEvent(self._tasks)

    def sleep(self, seconds: float) -> None:
        """Return at once, because there is no other task to wait for."""


class _UpdatingEvent(threading.Event):
    """Event whose waiter updates the room itself, because no other task could."""

    def __init__(self, tasks: PolledTasks) -> None:
        super().__init__()
        self._tasks = tasks

    def wait(self, timeout: float | None = None) -> bool:
        if not self.is_set():
            self._tasks.poll()
        return self.is_set()

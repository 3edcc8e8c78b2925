"""Helpers for testing persisted rooms and recovery after a server is killed."""

import random
import shutil
from collections.abc import Callable
from itertools import pairwise
from pathlib import Path
from typing import Any

from raftviz.errors import Error
from raftviz.server.content.challenges import start_challenge
from raftviz.server.content.library import LessonLibrary
from raftviz.server.content.sandbox import start_sandbox
from raftviz.server.core.limits import Limits
from raftviz.server.manager.registry import RoomRegistry
from raftviz.server.room.attendance import Attendance
from raftviz.server.room.detour import StartDetour
from raftviz.server.room.report import class_report
from raftviz.server.room.room import Change, Room
from raftviz.server.room.switching import StartLesson
from raftviz.server.storage import Database, RoomStore
from raftviz.server.storage.sqlite_folder import FolderRoomStore
from raftviz.server.wire.requests import (
    Allow,
    Ask,
    Assign,
    Detour,
    Do,
    Drop,
    EndClass,
    Fork,
    HistoryPoint,
    Invite,
    Pair,
    Plan,
    Play,
    Redeem,
    Rename,
    Replay,
    Reply,
    Show,
    Submit,
    SwitchBranch,
    Teach,
    Unassign,
    Unpair,
)
from tests.cleanup import close_later
from tests.server.room_helpers import next_press

MEGABYTES = 1_000_000

WRITE = {"write": {"key": "k", "value": 1}}


class StoredRooms:
    """Room registry with SQLite storage and a fake clock."""

    def __init__(
        self, folder: Path, served: LessonLibrary, max_bytes: int = 50 * MEGABYTES, **limits: Any
    ) -> None:
        self.folder = folder
        self.served = served
        self.limits = Limits(**limits)
        self.max_bytes = max_bytes
        self.date = 1_700_000_000.0
        self.disk = RoomStore(
            close_later(Database(folder / "rooms.sqlite3", max_bytes)),
            self.limits,
            lambda: self.date,
        )
        self.rooms = RoomRegistry(self.limits, lambda: 0.0, self.disk)
        self.now = 100.0

    def restart_after_kill(
        self, folder: Path, change: Callable[[Path], None] = lambda _: None, **limits: Any
    ) -> StoredRooms:
        """Simulate a kill and restart, and return the new server's rooms.

        The files are copied to `folder` as they are, and `change` can edit them before they are
        opened.
        """
        shutil.copytree(self.folder, folder)
        change(folder)
        return StoredRooms(folder, self.served, self.max_bytes, **limits)

    def load(self, room_id: str) -> Room:
        """Load a persisted room."""
        work = self.disk.load(room_id, self.served)
        while True:
            try:
                next(work)
            except StopIteration as done:
                assert done.value is not None, "there is no such room"
                return self.rooms.restore(done.value, self.now)

    def request(self, room: Room, request: Change) -> dict[str, Any] | Error:
        """Submit a request, update the room, and return its result."""
        results: list[dict[str, Any] | Error] = []
        room.submit(request, results.append)
        self.now += 0.2
        room.update(self.now)
        (result,) = results
        return result


def folder_rooms(folder: Path, port: int) -> StoredRooms:
    """Return the rooms of a server on `port` that shares its data folder with others."""
    stored = StoredRooms(folder, LessonLibrary([]))
    stored.disk.close()
    stored.disk = FolderRoomStore(folder, port, stored.max_bytes, stored.limits)
    close_later(stored.disk.database)
    stored.rooms = RoomRegistry(stored.limits, lambda: 0.0, stored.disk)
    return stored


def play_ticks(rooms: StoredRooms, room: Room, count: int) -> None:
    """Play `count` ticks, and then on to one with events, because time alone is not saved."""
    is_saved = True
    while count > 0 or not is_saved:
        last = room.active.last
        rooms.now += 0.05
        room.update(rooms.now)
        is_saved = room.active.last > last or not room.playback.on
        count -= 1


def random_request(rng: random.Random, room: Room) -> Any:
    """Return a random teacher or student request."""
    branch = rng.choice(list(room.branches))
    point = HistoryPoint(branch.id, rng.randint(1, branch.last))
    node, other = rng.sample(room.session["nodes"], 2)
    question = room.classroom.questions.latest
    assignment, moves = len(room.classroom.assignments), rng.randint(1, 5)
    shown_version = room.classroom.progress.version if room.classroom.code else None
    class_request = rng.choice(
        [
            next_press(room, "again"),
            Assign("two-leaders", title="Two leaders"),
            *[Submit(assignment, {"commands": [node]}, f"voter {other}", moves)] * 3,
            Replay(assignment, 1),
            Unassign(assignment),
            Pair(hashed="code", teacher_access=True),
            Redeem(hashed=node, code_hash="code"),
            Unpair(),
        ]
    )
    return rng.choice(
        [
            Do(rng.choice([{"crash": node}, {"restart": node}, WRITE, {"step": 3}]), None),
            Do({"cut": [node, other]}, point),
            Do({"advance": 40}, None),
            Play(1.0),
            Fork(point),
            SwitchBranch(branch.id, 0),
            Rename(branch.id, f"named {rng.randint(1, 9)}"),
            Drop(branch.id),
            Teach(True, str(rng.randint(10**6, 10**7 - 1))),
            Show({"branch": room.active.id, "seq": point.seq}, shown_version),
            Allow(("cut",)),
            Invite(),
            Ask({"text": "who leads?", "choices": [node, other]}),
            Reply(
                question.id if question else 1,
                rng.randint(0, 1),
                f"voter {rng.randint(1, 9)}",
            ),
            next_press(room, "reveal"),
            *[class_request] * 4,
        ]
    )


def lesson_change(stored: StoredRooms, shown: str, target: str) -> StartLesson:
    """Return the change that moves a class between two lessons, whose titles are their ids."""
    return StartLesson(
        stored.served.start(target), {"id": shown, "title": shown}, {"id": target, "title": target}
    )


def detour(number: int) -> StartDetour:
    """Return the change that takes a class to a new sandbox."""
    sandbox = {"nodes": 3, "seed": number}
    return StartDetour(Detour(number, sandbox), start_sandbox(sandbox, Limits()))


def check_sandbox_class_moves(
    stored: StoredRooms, restart: Callable[[StoredRooms], StoredRooms]
) -> None:
    """Move classes from a sandbox and a challenge to a lesson, which inherits no commands or rules."""
    challenge = start_challenge(stored.served.challenges.find("two-leaders"), Limits())
    starts = (start_sandbox({"nodes": 3}, Limits()), challenge)
    rooms = [stored.rooms.create(start, "a", 0.0) for start in starts]
    for room in rooms:
        for request in (Do({"isolate": "node1"}, None), lesson_change(stored, "", "election")):
            assert isinstance(stored.request(room, request), dict)
    expected = [observable_state(room) for room in rooms]
    restarted = restart(stored)
    loaded = [restarted.load(room.id) for room in rooms]
    assert [observable_state(room) for room in loaded] == expected
    assert not any(room.attempt for room in loaded)


def check_lecture_survives(
    stored: StoredRooms, restart: Callable[[StoredRooms], StoredRooms]
) -> None:
    """Teach three lessons, return to one, and end the class, with a restart at each stage."""
    names = ["election", "one-value", "four-phases"]
    room = stored.rooms.create(stored.served.start(names[0]), "a", 0.0)
    stored.request(room, Teach(True, str(random.Random(room.id).randrange(10**6, 10**7))))
    stored.request(room, Plan((), planned=tuple({"id": each, "title": each} for each in names)))
    names.append(names[0])
    changes = [*(lesson_change(stored, *pair) for pair in pairwise(names)), EndClass()]
    for number, change in enumerate(changes, 1):
        for request in (
            Ask({"text": "who leads?", "choices": ["a", "b"]}),
            Reply(number, 0, "somebody"),
            Do({"crash": "node1"}, None),
            change,
        ):
            assert isinstance(stored.request(room, request), dict)
        expected, code = observable_state(room), room.classroom.code
        stored = restart(stored)
        room = stored.load(room.id)
        assert observable_state(room) == expected
        assert code is None or stored.disk.by_code(code) == room.id
    assert (room.session["lesson"]["id"], room.classroom.ended) == (names[-1], True)
    assert [each["lesson"]["id"] for each in class_report(room.classroom)["questions"]] == names


def observable_state(room: Room) -> dict[str, Any]:
    """Return all room state that a client can observe."""
    return {
        "session": room.session,
        "active": room.active.id,
        "branches": {
            branch.id: (
                branch.name,
                branch.parent,
                branch.at,
                branch.simulation.now_us,
                list(branch.encoded),
                [_normalize_entry(each) for each in branch.commands_after(0)],
                branch.first_command,
            )
            for branch in room.branches
        },
        "class": room.classroom.to_json(True, Attendance()),
        "place": room.classroom.position,
        "votes": [(each.round, each.votes) for each in room.classroom.questions],
        "assignments": [(each.state, each.solvers) for each in room.classroom.assignments],
        "pairing": room.classroom.pairing,
    }


def _normalize_entry(entry: dict[str, Any]) -> dict[str, Any]:
    """Normalize a log entry by dropping the target time of a run that stopped at an event."""
    return entry if "command" in entry or "stop" not in entry else {"stop": entry["stop"]}


def sandbox(stored: StoredRooms, address: str = "a", **params: Any) -> Room:
    start = start_sandbox({"nodes": 3, "seed": 7, **params}, Limits())
    return stored.rooms.create(start, address, stored.now)

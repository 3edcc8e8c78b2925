"""Automatic deletion of expired rooms, including after a change of the system clock."""

from __future__ import annotations

from pathlib import Path
from unittest.mock import MagicMock

import pytest

from raftviz.server.content.library import LessonLibrary
from raftviz.server.manager.cleanup import DAY, MAX_GARBAGE_SECONDS, PURGE_SECONDS, Cleanup
from tests.server.storage.test_sqlite_rooms import sandbox
from tests.server.storage_helpers import StoredRooms


@pytest.mark.parametrize(
    ("jump", "stays"),
    [(0.0, False), (365 * DAY, True), (-365 * DAY, True)],
    ids=["as it should", "a year ahead", "a year back"],
)
def test_clock_jump_deletes_no_rooms(tmp_path: Path, jump: float, stays: bool) -> None:
    stored = StoredRooms(tmp_path, LessonLibrary([]))
    old = sandbox(stored).id
    stored.rooms._close(stored.rooms._entries[old])
    stored.date += 31 * DAY
    now = 0.0
    cleanup = Cleanup(MagicMock(), stored.rooms, LessonLibrary([]), lambda: now, 30)
    cleanup.purge_expired()
    assert old in stored.disk, "nothing is deleted until the clock is stable for an hour"
    now += PURGE_SECONDS
    stored.date += PURGE_SECONDS + jump
    cleanup.purge_expired()
    assert (old in stored.disk) is stays


@pytest.mark.parametrize(
    ("activity", "active_sweeps", "closes", "collections"),
    [
        ("playing", 0, False, []),
        ("playing", 0, True, [1]),
        ("playing", 2, True, [3]),
        ("busy", 2, True, [3]),
        ("playing", 10, True, [6]),
    ],
    ids=["no garbage", "idle", "playing", "busy", "never idle"],
)
def test_full_collection_waits_for_an_idle_moment(
    activity: str,
    active_sweeps: int,
    closes: bool,
    collections: list[int],
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    sweeps = 0
    collected: list[int] = []
    rooms = MagicMock(disk=None, playing=0, busy=0)
    rooms.__len__.side_effect = lambda: int(sweeps < 10)
    rooms.sweep.side_effect = lambda _: [MagicMock()] if closes and sweeps == 1 else []

    def sleep(_seconds: float) -> None:
        nonlocal sweeps
        sweeps += 1
        setattr(rooms, activity, sweeps <= active_sweeps)

    monkeypatch.setattr("gc.collect", lambda: collected.append(sweeps))
    server = MagicMock(sleep=sleep, start_background_task=lambda task: task())
    library = MagicMock(watches_files=False)
    Cleanup(server, rooms, library, lambda: sweeps * MAX_GARBAGE_SECONDS / 4, 30).start()
    assert collected == collections

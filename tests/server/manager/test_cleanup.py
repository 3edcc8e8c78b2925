"""Automatic deletion of expired rooms, including after a change of the system clock."""

from __future__ import annotations

from pathlib import Path
from unittest.mock import MagicMock

import pytest

from raftviz.server.content.library import LessonLibrary
from raftviz.server.manager.cleanup import DAY, PURGE_SECONDS, Cleanup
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

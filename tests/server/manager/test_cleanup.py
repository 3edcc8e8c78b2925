"""Automatic deletion of expired rooms, including after a change of the system clock."""

from __future__ import annotations

from pathlib import Path
from unittest.mock import MagicMock

import pytest

from raftviz.server.content.library import LessonLibrary
from raftviz.server.manager.cleanup import DAY, PURGE_SECONDS, Cleanup
from tests.server.storage.test_sqlite_rooms import sandbox
from tests.server.storage_helpers import KeptRooms


@pytest.mark.parametrize(
    ("jump", "stays"),
    [(0.0, False), (365 * DAY, True), (-365 * DAY, True)],
    ids=["as it should", "a year ahead", "a year back"],
)
def test_clock_jump_deletes_no_rooms(tmp_path: Path, jump: float, stays: bool) -> None:
    kept = KeptRooms(tmp_path, LessonLibrary([]))
    old = sandbox(kept).id
    kept.rooms._close(kept.rooms._entries[old])
    kept.date += 31 * DAY
    now = 0.0
    upkeep = Cleanup(MagicMock(), kept.rooms, LessonLibrary([]), lambda: now, 30)
    upkeep.purge_expired()
    assert old in kept.disk, "nothing is deleted before the clock was right for an hour"
    now += PURGE_SECONDS
    kept.date += PURGE_SECONDS + jump
    upkeep.purge_expired()
    assert (old in kept.disk) is stays

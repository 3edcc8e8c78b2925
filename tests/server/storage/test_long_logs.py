"""A long command log is saved and loaded in slices, measured in work between yield points."""

import json
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from raftviz.server.content.library import LessonLibrary
from raftviz.server.content.sandbox import start_sandbox
from raftviz.server.core.limits import Limits
from raftviz.server.room.branches import Branch
from raftviz.server.storage import sqlite_journal, sqlite_rooms
from raftviz.server.wire.requests import Do, Drop, Fork, HistoryPoint
from raftviz.utils.generators import finish
from raftviz.utils.yielding import pacer
from tests.server.metered import WorkMeter
from tests.server.redis_helpers import RedisServer
from tests.server.storage.redis_rooms import Process
from tests.server.storage_helpers import StoredRooms, observable_state

COMMANDS = 1_000
ROWS_AT_ONCE = 50
HEAL = {"heal": True}


@pytest.fixture(autouse=True)
def _small_batches(monkeypatch: pytest.MonkeyPatch) -> None:
    for module in sqlite_journal, sqlite_rooms:
        monkeypatch.setattr(module, "ROWS_AT_ONCE", ROWS_AT_ONCE)


@contextmanager
def assert_sliced() -> Iterator[None]:
    """Assert that no slice of the `with` block makes as many as two calls per command."""
    meter = WorkMeter()
    token = pacer.set(meter._on_switch)
    try:
        with meter.counting():
            yield
    finally:
        pacer.reset(token)
    assert meter.longest < 2 * COMMANDS


def lengthen(branch: Branch) -> None:
    for _ in range(COMMANDS):
        branch.simulation.do(HEAL)
    branch.collect()


@pytest.mark.integration
def test_redis_log_is_written_and_read_in_slices(tmp_path: Path) -> None:
    redis = RedisServer(tmp_path)
    try:
        owner, heir = (Process(redis.url, LessonLibrary([])) for _ in range(2))
        room = owner.rooms.create(start_sandbox({"nodes": 3}, Limits()), "a", 0.0)
        lengthen(room.active)
        with assert_sliced():
            owner.disk.save(room)
        stored = redis.log(room.id)[0][-1][1][b"rows"].decode()
        rows = json.loads(stored)
        assert stored == json.dumps(rows, separators=(",", ":")), "one array, as in any version"
        assert sum(row[0] == "done" for row in rows) >= COMMANDS

        with assert_sliced():
            heir.disk._read(room.id)
        remaining: list[int] = []
        count = "SELECT count(*) FROM log"
        token = pacer.set(lambda: remaining.append(heir.disk.database.read(count)[0][0]))
        heir.disk._clear_scratch(room.id)
        pacer.reset(token)
        assert len(set(remaining)) >= COMMANDS // ROWS_AT_ONCE
        assert room.id not in sqlite_rooms.RoomStore(heir.disk.database, Limits())

        owner.disk.close()
        loaded = finish(heir.disk.load(room.id, heir.served))
        assert loaded and loaded.start.branch.commands_after(0) == room.active.commands_after(0)
    finally:
        redis.stop()


@pytest.mark.slow
def test_log_that_a_child_takes_over_is_encoded_in_slices(tmp_path: Path) -> None:
    stored = StoredRooms(tmp_path / "first", LessonLibrary([]))
    room = stored.rooms.create(start_sandbox({"nodes": 3}, Limits()), "a", 0.0)
    stored.request(room, Fork(HistoryPoint("main", 1)))
    parent = room.active
    lengthen(parent)
    stored.request(room, Do(HEAL, None))
    stored.request(room, Fork(HistoryPoint(parent.id, parent.last)))
    stored.request(room, Do(HEAL, None))
    room._execute(Drop(parent.id), stored.now)
    with assert_sliced():
        stored.disk.save(room)
    again = stored.restart_after_kill(tmp_path / "second").load(room.id)
    assert observable_state(again) == observable_state(room)

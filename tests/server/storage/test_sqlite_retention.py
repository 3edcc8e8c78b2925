"""Expiry of rooms in SQLite, and the storage limit."""

import logging
import math
import sqlite3
from contextlib import closing

import pytest

from raftviz.errors import Error
from raftviz.server.wire.requests import Do, Pause, Reply
from raftviz.utils.generators import finish
from tests.errors import is_error
from tests.server.storage.detours import LIBRARY, send
from tests.server.storage.kept_classes import CASES, hold_class, kept_ids
from tests.server.storage.redis_rooms import FIXTURES
from tests.server.storage_helpers import StoredRooms, observable_state, sandbox


@pytest.fixture
def stored(tmp_path):
    return StoredRooms(tmp_path / "first", LIBRARY)


@pytest.mark.parametrize("case", CASES)
def test_only_a_teachers_class_with_answers_never_expires(case, stored, tmp_path, caplog):
    by_teacher, requests, is_kept = CASES[case]
    room = hold_class(stored, by_teacher, requests)
    restarted = stored.restart_after_kill(tmp_path / "second")
    send(restarted, restarted.load(room.id), Do({"advance": 1}, None))
    restarted.rooms.release(room.id)
    with caplog.at_level(logging.INFO, "raftviz.rooms"):
        restarted.rooms.delete_old(before=math.inf)
    assert (room.id in restarted.disk) is is_kept
    assert kept_ids(restarted.disk) == [room.id] * is_kept
    assert bool(caplog.records) is not is_kept


def test_class_is_kept_once_its_teacher_signs_in(stored):
    room = hold_class(stored, by_teacher=False)
    room.classroom.by_teacher = True
    send(stored, room, Pause())
    assert kept_ids(stored.disk) == [room.id]


@pytest.mark.parametrize("number", range(1, 7))
def test_class_of_an_earlier_version_is_kept_without_a_visit(number, tmp_path):
    with closing(sqlite3.connect(tmp_path / "rooms.sqlite3")) as connection:
        connection.executescript((FIXTURES / "rooms" / f"format-{number}.sql").read_text("utf-8"))
    stored = StoredRooms(tmp_path, LIBRARY)
    stored.rooms.delete_old(before=math.inf)
    (room_id,) = kept_ids(stored.disk)
    assert stored.load(room_id).classroom.is_kept


@pytest.mark.parametrize("is_writable", [True, False])
def test_opening_a_room_renews_it_if_the_disk_allows(is_writable, stored):
    room = sandbox(stored)
    stored.date += 100
    stored.disk.database.read(f"PRAGMA query_only = {not is_writable}")
    stored.load(room.id)
    assert stored.disk.rooms_to_delete(stored.date, set()) == ([] if is_writable else [room.id])


def test_full_storage_deletes_sandboxes_and_then_refuses_new_rooms(stored):
    room, idle = hold_class(stored), sandbox(stored)
    for each in (room, idle):
        stored.rooms.release(each.id)
    stored.disk.database.max_bytes = stored.disk.database.bytes // 2
    with pytest.raises(Error, check=is_error("rooms.storage")):
        sandbox(stored)
    assert idle.id not in stored.disk
    send(stored, stored.load(room.id), Reply(1, 1, "Bob"))


def test_unsaved_class_stays_in_memory_until_it_is_written(tmp_path):
    stored = StoredRooms(tmp_path, LIBRARY, rooms=1)
    stored.disk.database.read("PRAGMA query_only = ON")
    room = hold_class(stored)
    expected = observable_state(room)
    stored.now += 2 * stored.limits.inactive_seconds
    assert stored.rooms.sweep(stored.now) == []
    with pytest.raises(Error, check=is_error("rooms.server")):
        sandbox(stored)
    stored.disk.database.read("PRAGMA query_only = OFF")
    stored.rooms.retry_save(room)
    assert stored.rooms.sweep(stored.now) == [room]
    assert kept_ids(stored.disk) == [room.id]
    assert observable_state(stored.load(room.id)) == expected


def test_room_that_is_deleted_while_it_loads_does_not_open(stored):
    room = hold_class(stored)
    send(stored, room, Do({"advance": 500}, None))
    loading = stored.disk.load(room.id, LIBRARY)
    next(loading)
    stored.disk.delete(room.id)
    assert finish(loading) is None

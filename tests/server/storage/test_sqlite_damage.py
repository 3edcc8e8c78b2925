"""Damaged or busy storage is reported as such, and never as a room that has ended."""

import time
from pathlib import Path
from threading import Event

import pytest

from raftviz.errors import Error
from raftviz.server.manager.loader import RoomLoader
from raftviz.server.storage import Database
from tests.errors import is_error
from tests.server.storage.detours import LIBRARY
from tests.server.storage.kept_classes import hold_class, kept_ids
from tests.server.storage_helpers import MEGABYTES, StoredRooms, folder_rooms, sandbox


@pytest.mark.parametrize("damage", [Path.unlink, lambda path: path.write_bytes(b"")])
def test_log_of_a_missing_or_empty_file_is_set_aside(damage, tmp_path, caplog):
    stored = StoredRooms(tmp_path / "first", LIBRARY)
    hold_class(stored)
    log = (stored.folder / "rooms.sqlite3-wal").read_bytes()
    after = stored.restart_after_kill(tmp_path / "next", lambda at: damage(at / "rooms.sqlite3"))
    assert (after.folder / "rooms.sqlite3.damaged-1-wal").read_bytes() == log
    assert "rooms.sqlite3.damaged-1" in caplog.text


def test_guest_leaves_an_empty_file_and_its_log_alone(tmp_path):
    path, log = tmp_path / "rooms.sqlite3", tmp_path / "rooms.sqlite3-wal"
    path.touch()
    log.write_bytes(b"votes")
    with pytest.raises(Error, check=is_error("rooms.file")):
        Database(path, MEGABYTES, guest=True)
    assert (path.read_bytes(), log.read_bytes()) == (b"", b"votes")


@pytest.mark.parametrize(
    "damage",
    [
        "UPDATE questions SET asked = substr(asked, 1, 9)",
        "UPDATE questions SET asked = CAST(x'ff00' AS TEXT)",
        "UPDATE beginnings SET session = substr(session, 1, 20)",
    ],
)
def test_damaged_row_is_reported_and_its_class_can_be_deleted(damage, tmp_path, caplog):
    stored = StoredRooms(tmp_path, LIBRARY)
    room = hold_class(stored)
    stored.rooms.release(room.id)
    stored.disk.database.read(damage)
    with pytest.raises(Error, check=is_error("room.damaged")):
        stored.load(room.id)
    assert stored.disk.database.path in caplog.text
    assert kept_ids(stored.disk) == [room.id]
    stored.rooms.delete(room.id)
    assert kept_ids(stored.disk) == []


def test_new_room_repairs_the_initial_state_that_it_shares(tmp_path):
    stored = StoredRooms(tmp_path, LIBRARY)
    room = hold_class(stored)
    stored.disk.database.read("UPDATE beginnings SET session = x'00'")
    with pytest.raises(Error, check=is_error("room.damaged")):
        stored.disk.session(room.id)
    sandbox(stored)
    assert stored.load(room.id).classroom.is_answered


def test_class_in_a_busy_file_is_not_reported_missing(tmp_path):
    other, here = folder_rooms(tmp_path, 5001), folder_rooms(tmp_path, 5000)
    room = hold_class(other)
    with pytest.raises(Error, check=is_error("room.unreadable")):
        here.rooms.session(room.id)
    other.disk.close()
    assert kept_ids(here.disk) == [room.id]
    assert here.rooms.session("unknown") is None
    assert here.rooms.session(room.id) == room.session
    assert here.disk.rooms_to_delete(here.disk.date() + 1, set()) == []


def test_class_in_a_quarantined_file_is_not_reported_missing(tmp_path):
    (tmp_path / "rooms-5000.sqlite3").write_bytes(b"damage" * 1000)
    stored = folder_rooms(tmp_path, 5000)
    loader = RoomLoader(stored.rooms, LIBRARY, stored.limits, time.monotonic, time.sleep, Event)
    for look_up in (stored.rooms.session, loader.find):
        with pytest.raises(Error, check=is_error("room.unreadable")):
            look_up("earlier")

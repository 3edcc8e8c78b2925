"""Rooms stay available when the server's port changes."""

from pathlib import Path

import pytest

from raftviz.errors import Error
from raftviz.server.room.room import Room
from raftviz.server.storage.sqlite_folder import _ROOM_ROWS
from raftviz.server.wire.requests import Ask, Do, Fork, HistoryPoint, Reply, Teach
from tests.server.storage_helpers import StoredRooms, folder_rooms, observable_state, sandbox

CODE = "1234567"


def prepare_class(stored: StoredRooms) -> Room:
    room = sandbox(stored)
    for request in (
        Do({"advance": 300}, None),
        Fork(HistoryPoint("main", 3)),
        Teach(True, CODE),
        Ask({"text": "Who leads?", "choices": ["node1", "node2"]}),
        Reply(1, 1, "ann"),
    ):
        assert isinstance(stored.request(room, request), dict)
    return room


@pytest.mark.slow
@pytest.mark.parametrize("lookup", ["load", "session", "code", "contains"])
def test_room_follows_the_server_to_another_port_and_back(lookup: str, tmp_path: Path) -> None:
    first = folder_rooms(tmp_path, 5000)
    room = prepare_class(first)
    first.disk.close()
    second = folder_rooms(tmp_path, 5001)
    assert lookup != "session" or second.disk.session(room.id) == room.session
    assert lookup != "code" or second.disk.by_code(CODE) == room.id
    assert lookup != "contains" or room.id in second.disk
    moved = second.load(room.id)
    assert (observable_state(moved), moved.key) == (observable_state(room), room.key)
    second.request(moved, Do({"crash": "node1"}, None))
    second.disk.close()
    assert observable_state(folder_rooms(tmp_path, 5000).load(room.id)) == observable_state(moved)


def test_other_files_are_left_alone_while_in_use_or_damaged(tmp_path: Path) -> None:
    damaged = tmp_path / "rooms-4999.sqlite3"
    damaged.write_bytes(b"damage" * 1000)
    first, second = folder_rooms(tmp_path, 5000), folder_rooms(tmp_path, 5001)
    room = sandbox(first)
    assert room.id not in second.disk
    first.disk.close()
    assert room.id in second.disk
    assert damaged.read_bytes() == b"damage" * 1000


def test_moved_room_does_not_take_the_code_of_another_class(tmp_path: Path) -> None:
    first, second = folder_rooms(tmp_path, 5000), folder_rooms(tmp_path, 5001)
    moving, resident = prepare_class(first), prepare_class(second)
    first.disk.close()
    assert second.load(moving.id).classroom.code is None
    assert second.disk.by_code(CODE) == resident.id


def test_room_stays_in_its_file_if_it_cannot_be_moved(tmp_path: Path) -> None:
    first, second = folder_rooms(tmp_path, 5000), folder_rooms(tmp_path, 5001)
    room = sandbox(first)
    first.disk.close()
    second.disk.database.read("PRAGMA query_only = ON")
    with pytest.raises(Error):
        second.load(room.id)
    assert room.id in folder_rooms(tmp_path, 5000).disk


def test_every_table_is_moved(tmp_path: Path) -> None:
    query = "SELECT name FROM sqlite_master WHERE type = 'table'"
    assert {name for (name,) in folder_rooms(tmp_path, 5000).disk.database.read(query)} == set(
        _ROOM_ROWS
    )

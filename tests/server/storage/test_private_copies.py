"""A student's private copy of a class stays the same across a restart, even inside a step.

Never regenerate `fixtures/forks-0.11.0`. Version 0.11.0 made three copies inside a step, and showed
the whole step after a restart. Then one copy got a branch there, and one was taught from there.
"""

import sqlite3
from contextlib import closing
from pathlib import Path

import pytest

from raftviz.server.storage import snapshots
from raftviz.server.wire.requests import Do, Drop, Fork, HistoryPoint, Show, Teach
from tests.server.storage.detours import restart, send
from tests.server.storage.redis_rooms import Process
from tests.server.storage_helpers import StoredRooms, observable_state
from tests.session.fork_points import (
    INSIDE_STEP,
    LIBRARY,
    MORE,
    SAMPLES,
    as_branch,
    check_copies,
    election,
    private_copy,
)


@pytest.fixture
def stored(tmp_path: Path) -> StoredRooms:
    return StoredRooms(tmp_path / "rooms", LIBRARY)


def test_copy_survives_in_sqlite(stored, caplog):
    check_copies(stored, restart, election(), [3, INSIDE_STEP])
    assert not caplog.records


@pytest.mark.integration
def test_copy_survives_in_redis(redis_server):
    def take_over(owner: StoredRooms) -> StoredRooms:
        owner.disk.close()
        return Process(redis_server.url, LIBRARY)

    check_copies(Process(redis_server.url, LIBRARY), take_over, election(), [3, INSIDE_STEP])


@pytest.mark.parametrize(("taken_at", "resumes"), [(INSIDE_STEP, True), (12, False)])
def test_copy_resumes_from_a_snapshot_unless_that_shows_more(stored, taken_at, resumes):
    room = private_copy(stored, as_branch(election()), INSIDE_STEP)
    data = snapshots.pack(as_branch(election().fork(taken_at)), room.session["cluster"])
    stored.disk.snapshots.write(room.id, "main", taken_at, data, ["main"])
    branch = restart(stored).load(room.id).active
    assert list(branch.encoded) == list(room.active.encoded)
    assert (branch.snapshot_due > 0) == resumes


def test_fork_keeps_the_part_of_a_step_that_it_got_from_a_deleted_branch(stored):
    room = private_copy(stored, as_branch(election()), 44)
    send(stored, room, Do(MORE, HistoryPoint("main", INSIDE_STEP)))
    send(stored, room, Fork(HistoryPoint("b1", 11)), Drop("b1"))
    assert (room.active.at, room.active.last) == (INSIDE_STEP, 11)
    loaded = restart(stored).load(room.id)
    assert list(loaded.active.encoded) == list(room.active.encoded)


@pytest.mark.parametrize("place", [{}, {"branch": "main"}, {"branch": "main", "seq": "end"}])
def test_position_without_an_event_reveals_nothing(stored, place):
    room = private_copy(stored, as_branch(election()), INSIDE_STEP)
    send(stored, room, Show(place), Teach(True, "1234567"))
    assert restart(stored).load(room.id).active.last == INSIDE_STEP


def test_copies_stored_by_0_11_0_keep_every_event_that_they_refer_to(tmp_path, caplog):
    (folder := tmp_path / "old").mkdir()
    with closing(sqlite3.connect(folder / "rooms.sqlite3")) as connection:
        connection.executescript((SAMPLES / "rooms.sql").read_text("utf-8"))
        ids = [room_id for (room_id,) in connection.execute("SELECT id FROM rooms")]
    stored = StoredRooms(folder, LIBRARY)
    rooms = [stored.load(room_id) for room_id in ids]
    lengths = {room.session["title"]: [each.last for each in room.branches] for room in rooms}
    assert lengths == {"Untouched": [INSIDE_STEP], "Branched": [13, 15], "Taught": [13]}
    for room in rooms:
        send(stored, room, Do(MORE))
    restarted = restart(stored)
    for room in rooms:
        assert observable_state(restarted.load(room.id)) == observable_state(room)
    assert not caplog.records

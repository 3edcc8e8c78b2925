"""Room changes are written to SQLite before they are broadcast, and rooms are restored exactly."""

import itertools
import random
import sqlite3
from pathlib import Path
from typing import Any

import pytest

from raftviz.engine.core.events import Event
from raftviz.errors import Error
from raftviz.server.content.library import LessonLibrary
from raftviz.server.room import event_store
from raftviz.server.room.attendance import Attendance
from raftviz.server.storage import Database
from raftviz.server.storage.sqlite import SCHEMA_VERSION
from raftviz.server.wire.requests import Assign, Do, EndDetour, Fork, HistoryPoint, Pause
from raftviz.server.wire.serialize import encode_event
from tests.campaigns import campaign
from tests.cleanup import close_later
from tests.conventions.files import ROOT
from tests.errors import is_error
from tests.server.storage_helpers import (
    MEGABYTES,
    WRITE,
    StoredRooms,
    check_lecture_survives,
    check_sandbox_class_moves,
    observable_state,
    play_ticks,
    random_request,
    sandbox,
)


@pytest.fixture(scope="module")
def served() -> LessonLibrary:
    return LessonLibrary()


@pytest.fixture
def stored(tmp_path: Path, served: LessonLibrary) -> StoredRooms:
    return StoredRooms(tmp_path / "first", served)


SAMPLES = ROOT / "tests" / "fixtures" / "rooms"
"""Sample databases in each format, written by tests/fixtures/make_rooms.py."""


def test_cluster_options_survive_a_restart(stored: StoredRooms, tmp_path: Path) -> None:
    options = {"learners": "node3", "election_quorum": 1, "election_timeouts": "node1:80-90"}
    room = sandbox(stored, options=options)
    stored.request(room, Do({"option": {"election_timeouts": {"node2": 70.5}}}, None))
    stored.request(room, Do({"advance": 300}, None))
    restored = stored.restart_after_kill(tmp_path / "second").load(room.id)
    assert observable_state(restored) == observable_state(room)
    assert restored.session["options"]["learners"] == ["node3"]


@pytest.mark.slow
@pytest.mark.parametrize("seed", campaign(range(6)))
@pytest.mark.parametrize("room_kind", ["sandbox", "lesson"])
def test_restart_after_a_kill_restores_everything_that_was_broadcast(
    room_kind: str, seed: int, stored: StoredRooms, tmp_path: Path
) -> None:
    rng = random.Random(f"{room_kind} {seed}")
    lesson = stored.served.start("partition")
    room = (
        sandbox(stored, seed=seed)
        if room_kind == "sandbox"
        else stored.rooms.create(lesson, "a", 0.0)
    )
    for number in range(4):
        for _ in range(rng.randint(1, 12)):
            stored.request(room, random_request(rng, room))
            play_ticks(stored, room, rng.randint(0, 5))
        next_server = stored.restart_after_kill(tmp_path / str(number))
        assert observable_state(next_server.load(room.id)) == observable_state(room)
    again = next_server.load(room.id)
    stored.request(room, Pause())  # A restored room is paused.
    for request in (Do({"advance": 100}, None), Do(WRITE, None)):
        assert str(next_server.request(again, request)) == str(stored.request(room, request))
    assert list(again.active.encoded) == list(room.active.encoded)


@pytest.mark.slow
def test_old_events_of_a_restored_room_are_encoded_lazily(
    stored: StoredRooms, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(event_store, "BLOCK", 10)
    monkeypatch.setattr(event_store, "PLAIN", 15)
    room = sandbox(stored)
    for _ in range(3):
        stored.request(room, Do({"elect": "node1"}, None))
        stored.request(room, Do(WRITE, None))
        stored.request(room, Do({"advance": 1000}, None))
    assert not isinstance(stored.request(room, Fork(HistoryPoint("main", 120))), Error)
    stored.request(room, Do(WRITE, None))
    written: list[int] = []

    def encode(event: Event, *rest: Any) -> str:
        written.append(event.seq)
        return encode_event(event, *rest)

    monkeypatch.setattr("raftviz.server.wire.events.encode_event", encode)
    again = stored.restart_after_kill(tmp_path / "next", events_without_snapshot=30).load(room.id)
    main = room.branches.get("main")
    assert main.last > 150
    assert len(written) < main.last / 2
    assert observable_state(again) == observable_state(room)
    for branch in room.branches:
        same = again.branches.get(branch.id)
        assert list(same.encoded) == list(branch.encoded)
        assert (same.first_command, same.first_command_seq) == (
            branch.first_command,
            branch.first_command_seq,
        )


def test_torn_write_loses_only_the_last_record(stored: StoredRooms, tmp_path: Path) -> None:
    room = sandbox(stored)
    stories = [observable_state(room)]
    log = stored.folder / "rooms.sqlite3-wal"
    lengths = [log.stat().st_size]
    for _ in range(3):
        assert isinstance(stored.request(room, Do({"advance": 50}, None)), dict)
        stories.append(observable_state(room))
        lengths.append(log.stat().st_size)
    for number, (length, before) in enumerate(itertools.pairwise(lengths)):
        for torn in (length + 1, (length + before) // 2, before - 1):
            folder = tmp_path / f"{number} {torn}"

            def tear(folder: Path, torn: int = torn) -> None:
                with open(folder / "rooms.sqlite3-wal", "r+b") as file:
                    file.truncate(torn)

            assert (
                observable_state(stored.restart_after_kill(folder, tear).load(room.id))
                == stories[number]
            )


def test_command_is_rejected_when_the_disk_is_full(stored: StoredRooms) -> None:
    room = sandbox(stored)
    before = observable_state(room)
    stored.disk.database._connection.execute("PRAGMA max_page_count = 1")
    for number in range(400):  # Until the allocated pages are full.
        write = {"key": f"{number} {'x' * 190}", "value": 1, "to": "node1"}
        result = stored.request(room, Do({"write": write}, None))
        if isinstance(result, Error):
            break
        before = observable_state(room)
    assert isinstance(result, Error) and result.kind == "rooms.full"
    assert room.save_error is result
    assert "free up disk space" in str(result)
    again = stored.load(room.id)
    assert observable_state(again) == before
    stored.disk.database._connection.execute("PRAGMA max_page_count = 100000")
    assert isinstance(stored.request(again, Do({"advance": 50}, None)), dict)


def test_room_broadcasts_nothing_after_a_failed_write(stored: StoredRooms) -> None:
    room = sandbox(stored)
    room.submit(Do({"crash": "node1"}, None), lambda _: None)
    assert room.update(stored.now + 1), "a command that was saved is broadcast"

    stored.disk.database._connection.execute("PRAGMA query_only = ON")
    results: list[Any] = []
    room.submit(Do({"restart": "node1"}, None), results.append)
    assert room.update(stored.now + 2) == []
    assert room.save_error is not None and results == [room.save_error]


def test_unvisited_rooms_expire(stored: StoredRooms) -> None:
    old = sandbox(stored)
    stored.date += 29 * 86_400
    new = sandbox(stored)
    assert stored.disk.rooms_to_delete(stored.date - 30 * 86_400, set()) == []
    stored.date += 2 * 86_400
    assert stored.disk.rooms_to_delete(stored.date - 30 * 86_400, set()) == [old.id]
    assert stored.disk.rooms_to_delete(stored.date - 30 * 86_400, {old.id}) == []
    stored.disk.delete(old.id)
    assert old.id not in stored.disk and new.id in stored.disk
    assert stored.disk.database.read("SELECT count(*) FROM beginnings") == [(1,)]


@pytest.mark.slow
def test_oldest_rooms_are_deleted_at_the_disk_limit(tmp_path: Path, served: LessonLibrary) -> None:
    stored = StoredRooms(tmp_path, served, max_bytes=MEGABYTES // 4)
    made = []
    while stored.disk.database.bytes < 0.95 * stored.max_bytes:
        stored.date += 1
        made.append(sandbox(stored, f"address {len(made)}").id)
    gone: list[str] = []
    while found := stored.disk.rooms_to_delete(0, {made[0]}):
        stored.disk.delete(*found)
        gone += found
    assert gone == made[1 : 1 + len(gone)], "the loaded room is not deleted"
    assert stored.disk.database.bytes <= 0.9 * stored.max_bytes


@pytest.mark.slow
def test_database_cannot_be_opened_twice(stored: StoredRooms) -> None:
    with pytest.raises(Error, check=is_error("rooms.file")) as rejected:
        Database(stored.disk.database.path, MEGABYTES)
    assert "RAFTVIZ_DATA" in str(rejected.value)


def test_corrupt_database_is_renamed_not_overwritten(tmp_path: Path) -> None:
    path = tmp_path / "rooms.sqlite3"
    path.write_bytes(b"this was never a database" * 500)
    database = close_later(Database(path, MEGABYTES))
    assert database.read("SELECT count(*) FROM rooms") == [(0,)]
    assert (tmp_path / "rooms.sqlite3.damaged-1").read_bytes().startswith(b"this was never")


def test_older_database_is_migrated(tmp_path: Path) -> None:
    steps = {
        1: "CREATE TABLE a (b); INSERT INTO a VALUES (1);",
        2: "ALTER TABLE a ADD c DEFAULT 2;",
    }
    path = tmp_path / "rooms.sqlite3"
    Database(path, MEGABYTES, steps, newest=1).close()
    later = Database(path, MEGABYTES, steps, newest=2)
    assert later.read("SELECT * FROM a") == [(1, 2)]
    later.close()
    with pytest.raises(Error, check=is_error("rooms.newer", format="2")):
        Database(path, MEGABYTES, steps, newest=1)
    broken = {**steps, 3: "ALTER TABLE a ADD d; ALTER TABLE nothing ADD e;"}
    with pytest.raises(Error):
        Database(path, MEGABYTES, broken, newest=3)
    connection = sqlite3.connect(path)
    assert connection.execute("PRAGMA user_version").fetchone() == (2,)
    assert len(connection.execute("SELECT * FROM a").fetchone()) == 2
    connection.close()


def test_database_records_its_schema_version(stored: StoredRooms) -> None:
    assert stored.disk.database.read("PRAGMA user_version") == [(SCHEMA_VERSION,)]


@pytest.mark.slow
@pytest.mark.parametrize("sample", sorted(SAMPLES.glob("format-*.sql")), ids=lambda path: path.stem)
def test_rooms_in_every_format_can_be_loaded(
    sample: Path, tmp_path: Path, served: LessonLibrary, caplog: pytest.LogCaptureFixture
) -> None:
    connection = sqlite3.connect(tmp_path / "rooms.sqlite3")
    connection.executescript(sample.read_text("utf-8"))
    connection.close()
    stored = StoredRooms(tmp_path, served)
    assert stored.disk.database.read("PRAGMA user_version") == [(SCHEMA_VERSION,)]
    ((room_id,),) = stored.disk.database.read("SELECT id FROM rooms")
    room = stored.load(room_id)
    stored.request(room, EndDetour(1))  # The samples from format 4 on are on a detour.
    assert {branch.name: branch.last for branch in room.branches} == {"Main": 53, "a cut": 24}
    assert room.active.name == "a cut"
    assert (room.classroom.code, room.classroom.allowed_commands) == ("1234567", ("cut", "heal"))
    classroom = room.classroom
    questions = [(each.round, each.open, each.counts) for each in classroom.questions]
    state = classroom.to_json(True, Attendance())
    assert (state["ended"], state["upcoming"]) == (False, None)
    if sample.stem == "format-1":
        assert (questions, state["challenge"], state["remotes"]) == ([(1, True, [0, 1])], None, 0)
    else:
        assert questions == [(1, False, [0, 1]), (2, True, [1, 0])]
        assert (state["challenge"]["solved"], state["challenge"]["replay"]["moves"]) == (1, 1)
        classroom.pairing.redeem("unused code", "new key", stored.date)
        assert classroom.pairing.remotes == {"remote key": True, "new key": False}
    assert isinstance(stored.request(room, Assign("split-vote")), dict)
    assert caplog.text == "", "the replay must not diverge"
    assert isinstance(stored.request(room, Do({"heal": True}, None)), dict)


def test_class_that_left_a_sandbox_survives_a_restart(stored: StoredRooms) -> None:
    check_sandbox_class_moves(stored, lambda old: old.restart_after_kill(old.folder / "restarted"))


@pytest.mark.slow
def test_lecture_survives_restarts(stored: StoredRooms) -> None:
    check_lecture_survives(stored, lambda old: old.restart_after_kill(old.folder / "restarted"))


def test_old_and_new_versions_of_a_lesson_are_both_stored(
    stored: StoredRooms, tmp_path: Path
) -> None:
    lesson = stored.served.start("partition")
    room = stored.rooms.create(lesson, "a", stored.now)
    after = stored.restart_after_kill(tmp_path / "second", _as_if_lessons_had_changed)
    assert list(after.load(room.id).active.encoded) == list(room.active.encoded)
    new = after.rooms.create(lesson, "b", after.now)
    assert new.persisted
    assert after.disk.session(new.id) == new.session


def _as_if_lessons_had_changed(folder: Path) -> None:
    with sqlite3.connect(folder / "rooms.sqlite3") as file:
        file.execute("UPDATE beginnings SET digest = 'another'")
        file.execute("UPDATE rooms SET beginning = 'another'")
    file.close()


@pytest.mark.slow
def test_store_counts_the_events_needed_to_load_a_room(stored: StoredRooms) -> None:
    room = sandbox(stored)
    for _ in range(3):
        stored.request(room, Do({"advance": 9_000}, None))
    stored.request(room, Fork(HistoryPoint("main", 10)))
    stored.request(room, Do({"crash": "node1"}, None))
    assert stored.disk.events(room.id) == sum(each.last - (each.at or 0) for each in room.branches)


def test_every_format_has_a_sample() -> None:
    samples = {path.stem for path in SAMPLES.glob("*.sql")}
    assert samples == {f"format-{n + 1}" for n in range(SCHEMA_VERSION)}

"""A teacher's class keeps each run that it leaves, in SQLite and in Redis.

In `fixtures/rooms/unkept`, version 0.15.0 took a class from a poll in a draft to an experiment in
`election`, and then to a detour and a challenge. `fixtures/make_rooms.py` writes a class with kept
runs in each format. Never regenerate a sample.
"""

import json
import random
import sqlite3
from contextlib import closing

import pytest

from raftviz.server.content.drafts import DraftRunner
from raftviz.server.content.saved_session import start_saved
from raftviz.server.core.limits import Limits
from raftviz.server.room.detour import StartDetour
from raftviz.server.room.kept_runs import MANY_RUNS
from raftviz.server.room.report import class_report
from raftviz.server.room.switching import StartLesson
from raftviz.server.storage.changes import Changes
from raftviz.server.storage.redis_scripts import FORMAT, LOG
from raftviz.server.storage.sqlite import SCHEMA_VERSION
from raftviz.server.wire.requests import (
    Assign,
    DeleteRun,
    Detour,
    Do,
    EndClass,
    EndDetour,
    Rename,
    Reply,
    Submit,
    Teach,
    Unassign,
)
from raftviz.server.wire.untrusted import inflate_json
from raftviz.simulation.session import digest
from raftviz.utils.generators import finish
from tests.server.redis_helpers import RedisServer
from tests.server.sockets.classes import ELECT, LEADER, source
from tests.server.storage.detours import CRASH, LIBRARY, restart, send
from tests.server.storage.kept_classes import QUESTION, VOTE, hold_class, kept_ids
from tests.server.storage.redis_rooms import FIXTURES, Process, write_keys
from tests.server.storage_helpers import (
    StoredRooms,
    detour,
    folder_rooms,
    lesson_change,
    random_request,
)

SAMPLES = FIXTURES / "rooms"
CHALLENGE = Assign("two-leaders", title="Two leaders")
SOLVED = (
    CHALLENGE,
    Submit(1, {"commands": [1, 2]}, "Ann", 2),
    Submit(1, {"commands": [3]}, "Bob", 1),
)


@pytest.fixture
def redis(tmp_path):
    running = RedisServer(tmp_path)
    yield running
    running.stop()


@pytest.fixture(params=["sqlite", pytest.param("redis", marks=pytest.mark.integration)])
def storage(request, tmp_path):
    """Return a server's rooms, and a function that restarts such a server."""
    if request.param == "sqlite":
        return StoredRooms(tmp_path / "first", LIBRARY), restart
    url = request.getfixturevalue("redis").url

    def take_over(old):
        old.disk.close()
        return Process(url, LIBRARY)

    return Process(url, LIBRARY), take_over


@pytest.fixture
def stored(tmp_path):
    return StoredRooms(tmp_path / "first", LIBRARY)


def runs(room):
    return class_report(room.classroom)["runs"]


def kinds(room):
    return [each["kind"] for each in runs(room)]


def file_of(room, number):
    return inflate_json(room.classroom.runs.get(number).deflated, 10**7)


def reopen(room, number):
    """Replay a kept run, and return the start of a room that shows it."""
    start = finish(start_saved(file_of(room, number), LIBRARY, Limits(), 10**9))
    assert start.session["replayed"] == {"differs": []}
    return start


def states(branches):
    return [(each.name, digest(each.simulation)) for each in branches]


def draft(*steps, shown="draft:mine"):
    start = DraftRunner(Limits(), float, float).start(source(*steps))
    start.session["revision"] = json.dumps(steps)
    return StartLesson(start, {"id": shown, "title": ""}, {"id": "draft:mine", "title": ""})


def onward(stored):
    return lesson_change(stored, "", "election")


EXITS = {
    "another lesson": lambda stored: [onward(stored)],
    "the end": lambda _: [EndClass()],
    "the end, twice": lambda _: [EndClass(), Teach(True, "7654321"), EndClass()],
    "the end, on a detour": lambda _: [detour(1), EndClass()],
    "a lesson after a detour": lambda stored: [detour(1), onward(stored)],
}


@pytest.mark.parametrize("way", EXITS)
def test_sandbox_is_kept_once_and_keeps_its_class(storage, way):
    stored, restart_server = storage
    room = hold_class(stored, requests=[CRASH])
    expected = states(room.branches)
    assert kept_ids(stored.disk) == []
    for request in EXITS[way](stored):
        send(stored, room, request)
        stored = restart_server(stored)
        room = stored.load(room.id)
    assert (kinds(room), kept_ids(stored.disk)) == (["sandbox"], [room.id])
    assert states(reopen(room, 1).branches) == expected


@pytest.mark.parametrize("way", ["return", "another detour", "another lesson", "the end"])
def test_detour_is_kept(storage, way):
    stored, restart_server = storage
    room = hold_class(stored, requests=[detour(1), CRASH])
    expected = states(room.branches)
    stored = restart_server(stored)
    room = stored.load(room.id)
    exits = {"return": EndDetour(1), "another detour": detour(2), "the end": EndClass()}
    send(stored, room, exits.get(way) or onward(stored))
    room = restart_server(stored).load(room.id)
    assert (kinds(room), states(reopen(room, 1).branches)) == (["detour"], expected)


@pytest.mark.parametrize("way", ["another lesson", "a correction", "the end"])
def test_experiment_is_kept_with_its_name_and_opens_on_its_branch(storage, way):
    stored, restart_server = storage
    room = hold_class(stored, requests=[draft(ELECT, shown=""), CRASH])
    send(stored, room, Rename(room.active.id, "No leader"), detour(1), EndDetour(1))
    expected = states(room.branches)
    exits = {"a correction": draft({**ELECT, "title": "Vote"}), "the end": EndClass()}
    send(stored, room, exits.get(way) or onward(stored))
    room = restart_server(stored).load(room.id)
    assert [(each["kind"], each["branches"]) for each in runs(room)] == [
        ("experiment", ["No leader"])
    ]
    start = reopen(room, 1)
    assert (states(start.branches), start.active) == (expected, "b1")


@pytest.mark.parametrize("way", ["unassign", "another challenge", "the end", "another lesson"])
def test_listed_solutions_are_kept_shortest_first(storage, way):
    stored, restart_server = storage
    room = hold_class(stored, requests=SOLVED)
    exits = {"unassign": Unassign(1), "another challenge": CHALLENGE, "the end": EndClass()}
    send(stored, room, exits.get(way) or onward(stored))
    room = restart_server(stored).load(room.id)
    assert [(each["kind"], each["moves"]) for each in runs(room)] == [
        ("solution", 1),
        ("solution", 2),
    ]
    assert file_of(room, 1) == {"commands": [3]}


def test_run_without_an_action_is_not_kept(stored):
    room = hold_class(stored, requests=[Do({"advance": 500}), detour(1), Do({"advance": 500})])
    send(stored, room, onward(stored), EndClass())
    assert (runs(room), kept_ids(stored.disk)) == ([], [])


def test_saved_run_on_a_detour_is_kept_only_after_another_action(stored):
    room = hold_class(stored, requests=[detour(1), CRASH, EndDetour(1)])
    for number, actions in ((2, []), (3, [Do({"crash": "node2"})])):
        visit = StartDetour(Detour(number, session={}), reopen(room, 1))
        send(stored, room, visit, *actions, EndDetour(number))
        assert len(runs(room)) == number - 1


def test_class_without_teacher_access_keeps_nothing(stored):
    room = hold_class(stored, by_teacher=False, requests=[CRASH, *SOLVED, EndClass()])
    assert (runs(room), kept_ids(stored.disk)) == ([], [])


def test_deleted_run_stays_deleted_and_its_number_is_not_reused(storage):
    stored, restart_server = storage
    room = hold_class(stored, requests=[CRASH, detour(1), CRASH, detour(2), DeleteRun(1)])
    stored = restart_server(stored)
    room = stored.load(room.id)
    send(stored, room, onward(stored), DeleteRun(1))
    assert [each["number"] for each in runs(restart_server(stored).load(room.id))] == [2]


@pytest.mark.slow
def test_runs_past_the_limit_are_kept_and_the_report_says_so(storage):
    stored, restart_server = storage
    room = hold_class(stored, requests=[detour(1)])
    for number in range(1, MANY_RUNS + 2):
        assert not class_report(room.classroom)["tooManyRuns"]
        send(stored, room, CRASH, detour(number + 1))
    report = class_report(restart_server(stored).load(room.id).classroom)
    assert (len(report["runs"]), report["tooManyRuns"]) == (MANY_RUNS + 1, True)


def test_vote_writes_no_run(stored):
    room = hold_class(stored, requests=[*SOLVED, Unassign(1), QUESTION])
    room.classroom.vote(1, "Ann", 0)
    rows = Changes(room, stored.disk._saved[room.id]).rows()
    assert [name for name, *_ in rows] == ["room", "answer"]


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(10))
def test_random_detour_reopens_as_it_was_left(stored, seed):
    rng, room = random.Random(seed), hold_class(stored, requests=[*VOTE, detour(1), CRASH])
    for _ in range(40):
        stored.request(room, random_request(rng, room))
    expected = states(room.branches)
    send(stored, room, EndDetour(1))
    room = restart(stored).load(room.id)
    assert states(reopen(room, room.classroom.runs.last).branches) == expected


def test_runs_move_with_their_class_to_another_port(tmp_path):
    first = folder_rooms(tmp_path, 5000)
    room = hold_class(first, requests=[CRASH, EndClass()])
    first.disk.close()
    assert kinds(folder_rooms(tmp_path, 5001).load(room.id)) == ["sandbox"]


@pytest.mark.integration
def test_runs_are_written_again_if_redis_loses_them(redis):
    stored = Process(redis.url, LIBRARY)
    room = hold_class(stored, requests=[QUESTION, detour(1), CRASH, EndDetour(1)])
    redis.client.xtrim(LOG + room.id, 1, approximate=False)
    send(stored, room, Reply(1, 0, "Ann"))
    stored.disk.close()
    assert kinds(Process(redis.url, LIBRARY).load(room.id)) == ["detour"]


def test_class_is_listed_with_its_first_title_its_start_and_its_end(storage):
    stored, restart_server = storage
    room = stored.rooms.create(LIBRARY.start("election"), "a", 0.0)
    room.classroom.by_teacher = True
    send(stored, room, Teach(True, "1234567", "Week 3"), *VOTE)
    started = room.classroom.started
    for request, has_ended in ((EndClass(), True), (Teach(True, "7654321", "Other"), False)):
        send(stored, room, request)
        stored = restart_server(stored)
        (listed,) = stored.disk.kept_classes(lambda session: session["title"])
        assert (listed.title, listed.started, listed.ended) == ("Week 3", started, has_ended)
        room = stored.load(room.id)
        report = class_report(room.classroom)
        assert (report["title"], report["started"]) == ("Week 3", started)
        assert (report["ended"] is not None) is has_ended


def check_sample_runs(stored):
    (listed,) = stored.disk.kept_classes(lambda session: session["title"])
    assert (listed.is_inferred, listed.ended) == (False, True)
    room = stored.load(listed.id)
    assert kinds(room) == ["experiment", "detour", "solution"]
    assert [len(reopen(room, number).branches) for number in (1, 2)] == [2, 1]
    assert file_of(room, 3)["challenge"] == "two-leaders"


@pytest.mark.parametrize("number", range(9, SCHEMA_VERSION + 1))
def test_runs_in_sqlite_sample_reopen(number, tmp_path):
    with closing(sqlite3.connect(tmp_path / "rooms.sqlite3")) as connection:
        connection.executescript((SAMPLES / f"runs/sqlite-{number}.sql").read_text("utf-8"))
    check_sample_runs(StoredRooms(tmp_path, LIBRARY))


@pytest.mark.integration
@pytest.mark.parametrize("number", range(6, FORMAT + 1))
def test_runs_in_redis_sample_reopen(number, redis):
    write_keys(json.loads((SAMPLES / f"runs/redis-{number}.json").read_text("utf-8")), redis)
    check_sample_runs(Process(redis.url, LIBRARY))


def check_earlier_class(stored):
    """Check that the sample's class is listed, keeps what it leaves, and resumes its draft."""
    (listed,) = stored.disk.kept_classes(lambda session: session["title"])
    assert (listed.is_inferred, listed.ended, listed.code) == (True, False, "1234567")
    room = stored.load(listed.id)
    send(stored, room, Unassign(1), draft(ELECT, LEADER, shown="election"))
    assert kinds(room) == ["solution", "detour", "experiment"]
    poll = room.classroom.questions.shown
    assert (poll.open, poll.votes) == (True, {"Ann": 0})


def test_class_of_sqlite_format_8_keeps_the_work_that_it_still_has(tmp_path):
    with closing(sqlite3.connect(tmp_path / "rooms.sqlite3")) as connection:
        connection.executescript((SAMPLES / "unkept/sqlite-8.sql").read_text("utf-8"))
    check_earlier_class(StoredRooms(tmp_path, LIBRARY))


@pytest.mark.integration
def test_class_of_redis_format_5_keeps_the_work_that_it_still_has(redis):
    write_keys(json.loads((SAMPLES / "unkept/redis-5.json").read_text("utf-8")), redis)
    check_earlier_class(Process(redis.url, LIBRARY))

"""Data from version 0.7.0 replays with its check, which reported entries that were then restored.

Never regenerate `fixtures/fixes-0.7.0`. Its class is at the second prediction of `reordered-appends`.
"""

import json
import pickle
import sqlite3
from contextlib import closing
from pathlib import Path

import pytest

from raftviz import Simulation
from raftviz.course import lessons
from raftviz.course.challenges.authoring import as_written, check
from raftviz.course.challenges.grading import grade
from raftviz.course.challenges.submissions import Submission
from raftviz.server.content.library import LessonLibrary
from raftviz.server.room.attendance import Attendance
from raftviz.server.room.start import edition_id
from raftviz.server.sockets.lesson_match import matches_library
from raftviz.server.wire.requests import Reply
from raftviz.simulation import session
from tests.lessons.samples import publish
from tests.server.publishing_helpers import drafts
from tests.server.room.attempts import goals, open_room
from tests.server.storage.redis_rooms import Process, write_keys
from tests.server.storage_helpers import StoredRooms

SAMPLES = Path(__file__).parents[2] / "fixtures" / "fixes-0.7.0"
CHALLENGE = lessons.load(SAMPLES / "challenge.yaml")
LESSON = "reordered-appends"
LIBRARY = LessonLibrary()
FIX = "restored-entries"


def read(name: str) -> str:
    return (SAMPLES / name).read_text("utf-8")


def has_earlier_check(sim: Simulation) -> bool:
    causes = [sim.event_log[each.cause - 1].kind for each in sim.violations]
    return causes[:1] == ["log_truncated"]


def is_saved_lesson(sim: Simulation) -> bool:
    digest = json.loads(read("lesson.json"))["branches"][0]["digest"]
    return has_earlier_check(sim) and session.digest(sim) == digest


@pytest.mark.parametrize("name", ["run.json", "rule.json", "lesson.json"])
def test_run_keeps_its_check_even_when_saved_again(name):
    loaded = session.loads(read(name))
    for each in (loaded, session.load(session.save(loaded))):
        assert not each.differs
        assert has_earlier_check(each.line().simulation)


def test_run_outside_the_scope_continues_with_the_fix():
    saved = session.save(session.Session.of(Simulation()))
    saved["cluster"]["corrected"].remove(FIX)
    assert not session.load(saved).line().simulation.without_fixes


def test_pickle_keeps_its_check():
    assert has_earlier_check(pickle.loads((SAMPLES / "run.pickle").read_bytes()))


def test_saved_lesson_opens_as_the_lesson():
    start = LIBRARY.start_as_saved(LESSON, session.loads(read("lesson.json")).line().simulation)
    assert is_saved_lesson(start.branch.simulation)


def test_first_edition_keeps_the_event_numbers_that_links_use():
    assert is_saved_lesson(LIBRARY.start(f"{LESSON}-1").branch.simulation)
    assert not has_earlier_check(LIBRARY.start(LESSON).branch.simulation)


def test_published_lesson_keeps_its_check_until_its_list_of_fixes_is_deleted():
    source = read("published.yaml")
    assert has_earlier_check(drafts().start(source).branch.simulation)
    unlisted = source.partition("# raftviz-fixes:")[0]
    again = publish(unlisted.replace("[Committed entries stay]", "[]"))
    assert not drafts().start(again).branch.simulation.violations


def test_solution_stays_solved_with_a_note():
    (result,) = grade(Submission("solution.json", SAMPLES / "solution.json"), CHALLENGE)
    assert (result.result, result.details.kind) == ("solved", "grade.earlier")


def test_challenge_that_needs_the_earlier_check_gets_it():
    assert check(CHALLENGE) and not check(as_written(CHALLENGE))
    assert FIX not in goals(open_room(CHALLENGE).room)["solution"].get("corrected", ())


def check_class_continues(stored, room):
    assert is_saved_lesson(room.active.simulation)
    assert matches_library(room, LIBRARY)
    assert stored.request(room, Reply(1, 0, "Bob"))["ok"]
    assert room.classroom.to_json(True, Attendance())["question"]["counts"] == [1, 1, 0]


def test_class_in_sqlite_continues(tmp_path):
    with closing(sqlite3.connect(tmp_path / "rooms.sqlite3")) as connection:
        connection.executescript(read("room.sql"))
        ((room_id,),) = connection.execute("SELECT id FROM rooms")
    stored = StoredRooms(tmp_path, LIBRARY)
    room = stored.load(room_id)
    assert edition_id(room.session) == f"{LESSON}-1"
    check_class_continues(stored, room)


@pytest.mark.integration
def test_class_in_redis_continues(redis_server):
    sample = json.loads(read("redis.json"))
    write_keys(sample, redis_server)
    stored = Process(redis_server.url, LIBRARY)
    check_class_continues(stored, stored.load(sample["id"]))

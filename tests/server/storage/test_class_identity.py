"""A stored class finds its polls' rounds by their ids, and its lessons by their steps.

In `fixtures/rooms/visits/sqlite-5.sql`, version 0.6.0 took a class to a second round in
`what-is-consensus`. Version 0.7.0 did the same in `election`, and in `mine`, from a file,
and then moved the class to `one-value`. Never regenerate it.
"""

import json
import sqlite3
from contextlib import closing
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from raftviz.course import lessons
from raftviz.server.content.library import LessonLibrary
from raftviz.server.content.sandbox import start_sandbox
from raftviz.server.core.limits import Limits
from raftviz.server.room.report import class_report
from raftviz.server.room.room import Room
from raftviz.server.room.start import RoomStart, lecture_id
from raftviz.server.room.switching import StartLesson
from raftviz.server.wire.requests import Ask, Press, Reply, Teach
from tests.server.storage.detours import LIBRARY, restart, send
from tests.server.storage_helpers import StoredRooms

SAMPLE = Path(__file__).parents[2] / "fixtures" / "rooms" / "visits" / "sqlite-5.sql"

ELECT = [{"timeout": "node1"}, {"settle": True}]
QUESTION = {"question": "Who leads?", "choices": ["node1", "node2"], "answer": "node1", "why": "."}
REWORDED = {"question": "Which one?", "choices": ["First", "Second"], "answer": "First"}


def mine(do: list[Any] = ELECT, **changes: Any) -> RoomStart:
    """Return the start of a library lesson that asks a question in its second step."""
    steps = [{"title": "Elect", "do": do}, {"title": "Ask", "ask": {**QUESTION, **changes}}]
    head = {"id": "mine", "title": "Mine", "summary": "An election."}
    source = json.dumps({**head, "cluster": {"nodes": 3, "timers": "manual"}, "steps": steps})
    return LessonLibrary([lessons.loads(source, "mine.yaml")]).start("mine")


def as_draft(start: RoomStart, revision: str = "first") -> RoomStart:
    return replace(start, session={**start.session, "draft": True, "revision": revision})


def reworded(lesson: str) -> RoomStart:
    """Return the start of a built-in lesson with other words in all its questions and choices."""
    start = LIBRARY.start(lesson)
    session = json.loads(json.dumps(start.session))
    for step in session["lesson"]["steps"]:
        if question := step["ask"] or step["predict"]:
            question["question"] += "!"
            question["answer"] += "!"
            question["choices"] = [f"{each}!" for each in question["choices"]]
    return replace(start, session=session)


def move(stored: StoredRooms, room: Room, start: RoomStart) -> None:
    shown, target = (
        {"id": lecture_id(each), "title": ""} for each in (room.session, start.session)
    )
    send(stored, room, StartLesson(start, shown, target))


def press(stored: StoredRooms, room: Room, button: str, step: int | None = None) -> None:
    version = room.classroom.progress.version
    send(stored, room, Press(button, version, "laptop", version + 1, step))


def open_rounds(room: Room) -> list[dict[str, int]]:
    """Return the votes in each round of the open poll on screen."""
    poll = room.classroom.questions.shown
    return [each.votes for each in poll.rounds] if poll and poll.open else []


def test_changed_vote_survives_a_restart(tmp_path: Path) -> None:
    stored = StoredRooms(tmp_path / "first", LIBRARY)
    room = stored.rooms.create(start_sandbox({"nodes": 3}, Limits()), "a", 0.0)
    ask = Ask({"text": "Agreed?", "choices": ["Yes", "No"]})
    send(stored, room, Teach(True, "1234567"), ask, Reply(1, 0, "Ann"), Reply(1, 1, "Ann"))
    assert open_rounds(restart(stored).load(room.id)) == [{"Ann": 1}]


def test_round_follows_its_own_poll_rather_than_an_equal_one(tmp_path: Path) -> None:
    stored = StoredRooms(tmp_path / "first", LIBRARY)
    room = stored.rooms.create(start_sandbox({"nodes": 3}, Limits()), "a", 0.0)
    ask = Ask({"text": "Agreed?", "choices": ["Yes", "No"]})
    send(stored, room, Teach(True, "1234567"), ask, Reply(1, 0, "Ann"), ask, Reply(2, 1, "Bob"))
    press(stored, room, "skip")
    press(stored, room, "again")
    send(stored, room, Reply(3, 1, "Ann"))
    for each in (room, restart(stored).load(room.id)):
        assert open_rounds(each) == [{"Ann": 0}, {"Ann": 1}]
        report = class_report(each.classroom)["questions"]
        assert [question["rounds"] for question in report] == [[[1, 0], [0, 1]], [[0, 1]]]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        (REWORDED, (1, [{"Ann": 0}])),
        ({"answer": "node2"}, (1, [{}])),
        ({"choices": ["node1", "node2", "node3"]}, (1, [{}])),
        ({"do": ELECT[:1]}, (0, [])),
    ],
    ids=["words", "answer", "choices", "commands"],
)
def test_library_lesson_that_an_upgrade_changed_resumes_where_it_still_matches(
    tmp_path: Path, changes: dict[str, Any], expected: tuple[int, list[Any]]
) -> None:
    before, after = mine(), mine(**changes)
    stored = StoredRooms(tmp_path / "first", LIBRARY)
    room = stored.rooms.create(before, "a", 0.0)
    send(stored, room, Teach(True, "1234567"))
    press(stored, room, "go", 1)
    send(stored, room, Reply(1, 0, "Ann"))
    move(stored, room, LIBRARY.start("election"))
    stored = restart(stored)
    room = stored.load(room.id)
    move(stored, room, after)
    assert (room.classroom.progress.screen["step"], open_rounds(room)) == expected


@pytest.mark.parametrize(
    ("changes", "step", "rounds"),
    [
        ({"question": "Who is the leader?"}, 1, [{"Ann": 0}]),
        (REWORDED, 1, [{}]),
        ({"answer": "node2"}, 1, [{}]),
        ({"do": ELECT[:1]}, 0, []),
    ],
    ids=["question", "choices", "answer", "commands"],
)
def test_corrected_draft_asks_again_only_if_the_choices_or_the_answer_changed(
    tmp_path: Path, changes: dict[str, Any], step: int, rounds: list[dict[str, int]]
) -> None:
    stored = StoredRooms(tmp_path / "first", LIBRARY)
    room = stored.rooms.create(as_draft(mine()), "a", 0.0)
    send(stored, room, Teach(True, "1234567"))
    press(stored, room, "go", 1)
    send(stored, room, Reply(1, 0, "Ann"))
    move(stored, room, as_draft(mine(**changes), "corrected"))
    for each in (room, restart(stored).load(room.id)):
        assert (each.classroom.progress.screen["step"], open_rounds(each)) == (step, rounds)
        wording = [poll.definition["text"] for poll in each.classroom.questions if poll.open]
        assert wording == [{**QUESTION, **changes}["question"]] * len(rounds)
        assert class_report(each.classroom)["questions"][0]["rounds"] == [[1, 0]]


@pytest.mark.parametrize(
    ("changes", "stays_revealed"), [({"question": "Who now?"}, True), ({"answer": "node2"}, False)]
)
def test_revealed_question_keeps_its_wording_in_the_report_after_a_correction(
    tmp_path: Path, changes: dict[str, Any], stays_revealed: bool
) -> None:
    stored = StoredRooms(tmp_path / "first", LIBRARY)
    room = stored.rooms.create(as_draft(mine()), "a", 0.0)
    send(stored, room, Teach(True, "1234567"))
    press(stored, room, "go", 1)
    send(stored, room, Reply(1, 0, "Ann"))
    press(stored, room, "reveal")
    press(stored, room, "forward")
    move(stored, room, as_draft(mine(**changes), "corrected"))
    assert room.classroom.progress.screen["ended"]
    press(stored, room, "back")
    assert room.classroom.has_revealed(1) is stays_revealed
    assert [each["text"] for each in class_report(room.classroom)["questions"]] == ["Who leads?"]


@pytest.fixture
def earlier_class(tmp_path: Path) -> tuple[StoredRooms, Room]:
    with closing(sqlite3.connect(tmp_path / "rooms.sqlite3")) as connection:
        connection.executescript(SAMPLE.read_text("utf-8"))
    stored = StoredRooms(tmp_path, LIBRARY)
    ((room_id,),) = stored.disk.database.read("SELECT id FROM rooms")
    return stored, stored.load(room_id)


def test_visits_of_format_5_resume_with_their_rounds(
    earlier_class: tuple[StoredRooms, Room],
) -> None:
    stored, room = earlier_class
    for start in (reworded("what-is-consensus"), reworded("election"), mine()):
        move(stored, room, start)
        assert [list(votes.values()) for votes in open_rounds(room)] == [[0], [1]]


def test_visit_of_format_5_starts_over_with_other_steps(
    earlier_class: tuple[StoredRooms, Room],
) -> None:
    stored, room = earlier_class
    start = reworded("election")
    start.session["lesson"]["steps"].pop()
    move(stored, room, start)
    assert (room.classroom.progress.screen["step"], open_rounds(room)) == (0, [])

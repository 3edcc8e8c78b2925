"""A correction keeps a class's place and polls among the steps whose events are unchanged.

In `fixtures/rooms/visits/sqlite-9.sql`, version 0.16.0 took a class from a poll in a draft to a poll
and an experiment in a served file. Both lessons have the steps ELECT and LEADER. Never regenerate it.
"""

import json
import sqlite3
from contextlib import closing
from pathlib import Path

import pytest

from raftviz.server.content.drafts import DraftRunner
from raftviz.server.content.library import LessonLibrary
from raftviz.server.content.reload import LessonFiles
from raftviz.server.core.limits import Limits
from raftviz.server.room.attendance import Attendance
from raftviz.server.room.report import class_report
from raftviz.server.room.start import lecture_id
from raftviz.server.room.switching import StartLesson
from raftviz.server.sockets.lesson_match import has_correction, library_for, step_notes
from raftviz.server.wire.requests import Plan, Press, Reply, Teach
from tests.server.sockets.classes import ELECT, LEADER, NODES, asking, source
from tests.server.storage.detours import LIBRARY, restart, send
from tests.server.storage_helpers import StoredRooms, detour

SAMPLE = Path(__file__).parents[2] / "fixtures" / "rooms" / "visits" / "sqlite-9.sql"
SLIDE = {"title": "Homework", "say": "Read section 5.", "slide": True}


def write(value):
    return {"title": "Write", "do": [{"write": {"key": "x", "value": value}}, {"settle": True}]}


STEPS = [ELECT, NODES, write(1), LEADER]


def draft(*steps, **cluster):
    lesson = json.loads(source(*steps))
    lesson["cluster"] |= cluster
    start = DraftRunner(Limits(), float, float).start(json.dumps(lesson))
    start.session["revision"] = json.dumps(lesson)
    return start


def serve(file, *steps):
    file.write_text(source(*steps), "utf-8")
    return LessonLibrary(files=LessonFiles([str(file)]))


def move(stored, room, start, **more):
    shown, target = (
        {"id": lecture_id(each), "title": ""} for each in (room.session, start.session)
    )
    return stored.request(room, StartLesson(start, shown, target, **more))


def go(stored, room, step, **more):
    version = room.classroom.progress.version
    send(stored, room, Press("go", version, "laptop", version + 1, step, **more))


def place(room):
    """Return the class's step, and the votes of each step's poll."""
    progress = room.classroom.progress
    polls = {step: poll.votes for step in range(6) if (poll := progress.poll_at(step))}
    return progress.screen["step"], polls


@pytest.fixture
def voting(tmp_path):
    """Return a store and its class, in which Ann has voted in step 1 and Bob is voting in step 3."""
    stored = StoredRooms(tmp_path / "first", LIBRARY)
    room = stored.rooms.create(draft(*STEPS), "a", 0.0)
    send(stored, room, Teach(True, "1234567"))
    for number, (step, voter) in enumerate([(1, "Ann"), (3, "Bob")], 1):
        go(stored, room, step)
        send(stored, room, Reply(number, 0, voter))
    return stored, room


BOTH = {1: {"Ann": 0}, 3: {"Bob": 0}}


@pytest.mark.parametrize(
    ("steps", "expected"),
    [
        ([*STEPS, SLIDE], (3, BOTH)),
        ([*STEPS, write(2)], (3, BOTH)),
        ([ELECT, LEADER, write(1), LEADER], (3, {3: {"Bob": 0}})),
        ([ELECT, NODES, write(2), LEADER], (2, {1: {"Ann": 0}})),
        ([ELECT, NODES, write(1), {**write(2), **LEADER}], (3, {1: {"Ann": 0}, 3: {}})),
        ([ELECT, NODES, LEADER], (2, {1: {"Ann": 0}, 2: {}})),
        ([ELECT, NODES], (1, {1: {"Ann": 0}})),
    ],
    ids=["slide", "later step", "question", "value", "own step", "removed step", "shortened"],
)
def test_class_goes_back_only_to_the_first_changed_step(voting, steps, expected):
    stored, room = voting
    response = move(stored, room, draft(*steps))
    assert response.get("movedTo") == (None if expected[0] == 3 else expected[0])
    for each in (room, restart(stored).load(room.id)):
        assert place(each) == expected
        assert each.classroom.position["seq"] == each.session["lesson"]["steps"][expected[0]]["end"]
        votes = [
            sum(map(sum, poll["rounds"])) for poll in class_report(each.classroom)["questions"]
        ]
        assert sum(votes) == 2


@pytest.mark.parametrize(
    ("steps", "expected"), [([*STEPS, SLIDE], (4, False)), (STEPS[:3], (2, True))]
)
def test_class_at_the_summary_goes_to_a_new_last_step(voting, steps, expected):
    stored, room = voting
    go(stored, room, len(STEPS))
    move(stored, room, draft(*steps))
    screen = room.classroom.progress.screen
    assert (screen["step"], screen["ended"]) == expected


@pytest.mark.parametrize(
    ("cluster", "expected"),
    [({"options": {"bugs": ["never-refill"]}}, (3, BOTH)), ({"nodes": 4}, (0, {}))],
    ids=["earlier release's rule", "another node"],
)
def test_start_counts_as_changed_only_if_a_node_differs(voting, cluster, expected):
    stored, room = voting
    move(stored, room, draft(*STEPS, **cluster))
    assert place(room) == expected


def test_correction_during_a_detour_compares_the_suspended_lesson(voting):
    stored, room = voting
    send(stored, room, detour(1))
    move(stored, room, draft(*STEPS, SLIDE))
    assert place(room) == (3, BOTH)


def test_translated_poll_keeps_its_votes_and_its_language(tmp_path):
    def chinese(question):
        return draft(ELECT, asking(question, "三个", "两个", "四个")).session["lesson"]["steps"]

    file = tmp_path / "mine.yaml"
    stored = StoredRooms(tmp_path / "first", LIBRARY)
    room = stored.rooms.create(serve(file, ELECT, NODES).start("mine"), "a", 0.0)
    send(stored, room, Teach(True, "1234567"))
    go(stored, room, 1, translated=chinese("几个节点？"))
    send(stored, room, Reply(1, 0, "Ann"))
    corrected = serve(file, ELECT, NODES, SLIDE).start("mine")
    corrected.session["revision"] = "second"
    move(stored, room, corrected, translations=[chinese("有几个节点？")])
    poll = room.classroom.questions.shown
    assert (poll.open, poll.votes, poll.definition["text"]) == (True, {"Ann": 0}, "有几个节点？")


def test_served_file_asks_again_if_a_choice_is_rewritten(tmp_path):
    file = tmp_path / "mine.yaml"
    stored = StoredRooms(tmp_path / "first", LIBRARY)
    room = stored.rooms.create(serve(file, ELECT, asking("Who?", "a", "b")).start("mine"), "a", 0.0)
    send(stored, room, Teach(True, "1234567"))
    go(stored, room, 1)
    send(stored, room, Reply(1, 0, "Ann"))
    corrected = serve(file, ELECT, asking("Who?", "a", "c")).start("mine")
    corrected.session["revision"] = "second"
    move(stored, room, corrected)
    assert place(room) == (1, {1: {}})


def test_draft_notes_follow_each_correction_through_a_restart(tmp_path):
    stored = StoredRooms(tmp_path / "first", LIBRARY)
    room = stored.rooms.create(draft({**ELECT, "notes": "Old"}), "a", 0.0)
    send(stored, room, Teach(True, "1234567"))
    for correction, expected in [
        (None, ["Old"]),
        ({**ELECT, "notes": "New"}, ["New"]),
        (SLIDE, []),
    ]:
        if correction:
            move(stored, room, draft(correction))
        stored = restart(stored)
        room = stored.load(room.id)
        notes = [each["html"].strip() for each in room.active.notes]
        assert notes == [f"<p>{each}</p>" for each in expected]
        assert not room.classroom.lecture.drafts


def test_draft_notes_outlast_a_restart_during_a_detour(voting):
    stored, room = voting
    move(stored, room, draft({**ELECT, "notes": "New"}))
    stored.request(room, detour(1))
    room = restart(stored).load(room.id)
    assert not room.active.notes
    assert "New" in room.suspended_branches[0].notes[0]["html"]


def test_draft_gets_no_notes_from_a_library_step_that_it_rewrote(tmp_path):
    second = {**LEADER, "notes": "Second."}
    library = serve(tmp_path / "mine.yaml", ELECT, second)
    stored = StoredRooms(tmp_path / "first", library)
    room = stored.rooms.create(draft(ELECT, {**second, "say": "New."}), "a", 0.0)
    notes = step_notes(room, library_for(room, library), "en")
    assert [bool(each["html"]) for each in notes] == [True, False]


@pytest.fixture
def earlier_class(tmp_path):
    with closing(sqlite3.connect(tmp_path / "rooms.sqlite3")) as connection:
        connection.executescript(SAMPLE.read_text("utf-8"))
    stored = StoredRooms(tmp_path, serve(tmp_path / "mine.yaml", ELECT, LEADER))
    return stored, stored.load(stored.disk.by_code("1234567"))


def test_class_of_format_9_opens_whole_and_notices_a_changed_file(earlier_class, tmp_path):
    stored, room = earlier_class
    assert place(room) == (1, {1: {"Bob": 1}})
    assert [branch.lesson for branch in room.branches] == [True, False]
    assert not has_correction(room, stored.served)
    assert has_correction(room, serve(tmp_path / "mine.yaml", ELECT, NODES))


def test_visit_of_format_9_resumes_after_a_step_is_added(earlier_class):
    stored, room = earlier_class
    move(stored, room, draft(ELECT, LEADER, SLIDE))
    assert place(room) == (1, {1: {"Ann": 0}})


def test_own_lecture_stays_own_after_a_correction_and_a_restart(voting):
    stored, room = voting
    planned = ({"id": "draft:mine", "title": "Mine"}, {"id": "election", "title": "Election"})
    send(stored, room, Plan((), planned=planned, sources=(("draft:mine", source(*STEPS)),)))
    move(stored, room, draft(*STEPS, SLIDE))
    state = restart(stored).load(room.id).classroom.to_json(False, Attendance())
    assert state["lecture"] == {"isOwn": True, "isLast": False}

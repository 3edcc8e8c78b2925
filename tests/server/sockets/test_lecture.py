"""A class that spans several lessons, and its report after it has ended."""

import csv
import io
from collections.abc import Callable
from typing import Any

import pytest
import requests

from raftviz.server.core.errors import RequestError
from raftviz.server.room.lecture import MAX_VISITS
from raftviz.server.room.lecture import Lecture as LessonPlan
from raftviz.server.wire.requests import PlannedLesson
from tests.server.process import DEADLINE, Client, Server
from tests.server.sockets.classes import (
    LESSONS,
    QUESTION,
    Lecture,
    poll,
    poll_step,
    start_lecture,
    wait_for_lesson,
)

Join = Callable[..., Client]


@pytest.fixture
def lecture(join: Join) -> Lecture:
    return start_lecture(join(), join(), join())


@pytest.mark.slow
def test_next_lesson_keeps_the_class_and_extends_its_report(lecture: Lecture, join: Join) -> None:
    teacher, remote, student = lecture.teacher, lecture.remote, lecture.student
    teacher.request_ok("do", {"command": {"crash": "node1"}})
    teacher.request_ok("allow", {"acts": ["cut"]})
    for device in (remote, teacher):  # Both at once move on by one lesson.
        device.request_ok("next", {"lesson": "leader-crash"})
    wait_for_lesson(student, "leader-crash")

    seen, alone = student.open(room=lecture.room), join().open(lesson="leader-crash")
    assert (seen["events"], seen["branches"]) == (alone["events"], alone["branches"])
    assert (seen["place"], seen["class"]["question"], seen["class"]["acts"]) == (None, None, [])
    state = teacher.open(room=lecture.room, token=lecture.token)["class"]
    assert (state["code"], state["people"], state["remotes"]) == (lecture.code, 1, 1)
    assert state["upcoming"]["id"] == "partition"

    assert remote.press("again") is None
    poll(remote, student)
    questions = remote.request_ok("report")["questions"]
    assert [each["lesson"]["id"] for each in questions] == LESSONS[:2]
    _, *rows = csv.reader(io.StringIO(remote.request_ok("results", {"heads": ["h"] * 9})["table"]))
    assert [row[7] for row in rows[::2]] == [each["lesson"]["title"] for each in questions]


def test_earlier_lesson_neither_reveals_an_answer_nor_moves_the_class(
    lecture: Lecture, join: Join
) -> None:
    teacher, student = lecture.teacher, lecture.student
    steps = join().open(lesson="leader-crash")["session"]["lesson"]["steps"]
    step = next(each["index"] for each in steps[1:] if each["ask"] or each["predict"])
    poll_step(teacher, student, step)
    teacher.request_ok("next", {"lesson": "leader-crash"})
    teacher.press("go", step=0)
    teacher.request_ok("show", {"place": {"step": 99, "lesson": "election"}})
    assert student.error("answer", {"step": step, "choice": 0})["kind"] == "answer.withheld"


@pytest.mark.slow
def test_class_moves_to_any_lesson_and_the_plan_continues_from_there(lecture: Lecture) -> None:
    teacher, student = lecture.teacher, lecture.student
    moves = [
        ("partition", None),
        ("leader-crash", "partition"),  # It was skipped.
        ("one-value", "partition"),  # It is not in the plan.
        ("election", "leader-crash"),
    ]
    for lesson, upcoming in moves:
        for device in (lecture.remote, teacher):
            device.request_ok("goto", {"lesson": lesson})
        assert student.open(room=lecture.room)["session"]["lesson"]["id"] == lesson
        state = teacher.open(room=lecture.room, token=lecture.token)["class"]
        assert (state["code"], state["people"]) == (lecture.code, 1)
        assert bool(state["question"]) == (lesson == "election"), "only its poll was left open"
        assert (state["upcoming"] or {}).get("id") == upcoming
        poll(teacher, student)
    assert state["plan"] == [*LESSONS, "one-value"]
    asked_in = [each["lesson"]["id"] for each in teacher.request_ok("report")["questions"]]
    assert asked_in == ["election", *(lesson for lesson, _ in moves)]
    assert teacher.error("goto", {"lesson": "nothing"})["code"] == "lesson"


@pytest.mark.slow
@pytest.mark.parametrize(
    "start", [{"sandbox": {"nodes": 3}}, {"challenge": "two-leaders"}], ids=str
)
def test_class_without_a_plan_moves_to_a_lesson(join: Join, start: dict[str, Any]) -> None:
    teacher, student = join(), join()
    room = teacher.open(**start)["room"]
    student.open(room=room)
    poll(teacher, student)
    teacher.request_ok("goto", {"lesson": "election"})
    wait_for_lesson(student, "election")
    assert [each["lesson"]["id"] for each in teacher.request_ok("report")["questions"]] == [""]
    assert "challenge" not in student.open(room=room)["session"]
    teacher.request_ok("do", {"command": {"wipe": "node1"}})  # The challenge forbids this.


def test_plan_never_leads_back_to_the_sandbox_where_the_class_began() -> None:
    sandbox, first, second = (PlannedLesson(id=each, title=each) for each in ("", *LESSONS[:2]))
    plan = LessonPlan([sandbox]).moved_to(first, 0).moved_to(second, 0).moved_to(first, 0)
    assert plan.lessons[len(plan.ends) :] == [first, second]


def test_report_names_lessons_without_votes_but_not_skipped_ones(join: Join) -> None:
    teacher = join()
    teacher.open(lesson="election")
    teacher.request_ok("plan", {"lessons": [*LESSONS, "one-value", "two-sides"]})
    teacher.request_ok("next", {"lesson": "leader-crash"})
    teacher.request_ok("ask", {"question": QUESTION})
    teacher.request_ok("goto", {"lesson": "one-value"})
    named = [each["id"] for each in teacher.request_ok("report")["lessons"]]
    assert named == ["election", "leader-crash", "one-value"]


def test_taught_lessons_are_listed_once_and_a_sandbox_has_none() -> None:
    first, second = (PlannedLesson(id=each, title=each) for each in LESSONS[:2])
    assert LessonPlan([first, second], ends=[2]).taught([1, 2, 3]) == [first, second]
    assert LessonPlan([]).taught([1]) == []


def test_moves_are_limited() -> None:
    first, second = (PlannedLesson(id=each, title=each) for each in LESSONS[:2])
    plan = LessonPlan([first])
    with pytest.raises(RequestError) as raised:
        for target in [second, first] * MAX_VISITS:
            plan = plan.moved_to(target, 0)
    assert (raised.value.kind, len(plan.ends)) == ("lecture.long", MAX_VISITS)


def test_only_the_planned_lesson_can_be_next(lecture: Lecture) -> None:
    teacher = lecture.teacher
    assert teacher.error("next", {"lesson": "partition"})["kind"] == "lecture.next"
    assert teacher.error("plan", {"lessons": ["partition"]})["kind"] == "lecture.plan"
    assert teacher.error("plan", {"lessons": ["election", "nothing"]})["code"] == "lesson"
    teacher.request_ok("plan", {"lessons": ["leader-crash", "election", "election"]})
    assert teacher.open(room=lecture.room, token=lecture.token)["class"]["upcoming"] is None
    assert teacher.error("next", {"lesson": "leader-crash"})["kind"] == "lecture.next"


@pytest.mark.slow
def test_ended_class_keeps_its_report_for_the_teacher_only(
    lecture: Lecture, join: Join, server: Server
) -> None:
    room, helper = lecture.room, join()
    key = lecture.teacher.request_ok("invite")["key"]
    helper.open(room=room, token=key)
    assert helper.error("end")["code"] == "forbidden"
    lecture.remote.request_ok("end")

    for each in (lecture.student, helper):
        each.wait_for(lambda each=each: not each.connected, "the disconnection")
    for token in (None, key):
        request = {"protocol": 1, "room": room, "token": token}
        assert join().error("open", request)["kind"] == "gone.class"
    joining = requests.get(f"{server.url}/join?code={lecture.code}", timeout=DEADLINE)
    assert joining.status_code == 404

    later = join()
    state = later.open(room=room, token=lecture.token)["class"]
    assert (state["ended"], state["code"], state["people"], state["helpers"]) == (True, None, 0, 0)
    for each in (later, lecture.remote):
        assert each.request_ok("report")["questions"][0]["rounds"] == [[1, 0]]
    later.request_ok("delete")
    assert join().error("open", {"protocol": 1, "room": room})["kind"] == "gone"


def test_new_code_resumes_an_ended_class(lecture: Lecture, join: Join) -> None:
    lecture.teacher.request_ok("end")
    lecture.teacher.request_ok("teach", {"on": False})
    assert join().error("open", {"protocol": 1, "room": lecture.room})["kind"] == "gone.class"
    lecture.teacher.request_ok("teach", {"on": True})
    assert join().open(room=lecture.room)["role"] == "viewer"


def test_detour_keeps_the_lessons_answers_from_students(lecture: Lecture, join: Join) -> None:
    teacher, student = lecture.teacher, lecture.student
    steps = join().open(lesson=LESSONS[0])["session"]["lesson"]["steps"]
    step = next(each["index"] for each in steps if each["ask"] or each["predict"])
    poll_step(teacher, student, step)
    saved = teacher.request_ok("save", {})["session"]
    lecture.remote.request_ok("detour", {"number": 1, "session": saved, "query": "?edit=wins"})

    seen = student.open(room=lecture.room)
    assert "lesson" not in seen["session"]
    assert (seen["class"]["question"], seen["class"]["detour"]["query"]) == (None, "")
    assert student.error("answer", {"step": step, "choice": 0})["kind"] == "answer.step"
    teacher.request_ok("goto", {"lesson": LESSONS[0]})
    assert student.error("answer", {"step": step, "choice": 0})["kind"] == "answer.withheld"


def test_invalid_detour_leaves_the_class_in_its_lesson(lecture: Lecture) -> None:
    for cluster, kind in (
        ({}, "message.detour"),
        ({"sandbox": {"query": "nodes=99"}}, "value.nodes"),
    ):
        assert lecture.teacher.error("detour", {"number": 1, **cluster})["kind"] == kind
    assert "detour" not in lecture.student.open(room=lecture.room)["class"]

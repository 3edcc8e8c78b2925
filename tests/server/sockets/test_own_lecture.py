"""A lecture whose plan includes the teacher's own lessons."""

import json
from collections.abc import Callable

import pytest

from raftviz.server.wire.requests import MAX_LECTURE_DRAFTS
from tests.challenges.samples import LEADERS
from tests.server.process import Client
from tests.server.sockets.classes import (
    ELECT,
    LEADER,
    NODES,
    go,
    pair,
    rejoin,
    source,
    wait_for_lesson,
)

Join = Callable[..., Client]

FIRST = source(ELECT, title="First", name="first")
# A draft may have the id of a built-in lesson.
LAST = source(ELECT, LEADER, title="Last", name="election")
PLAN = {"lessons": ["draft:first", "election", "draft:election"], "drafts": [FIRST, LAST]}


@pytest.mark.slow
def test_remote_moves_through_own_and_built_in_lessons(join: Join) -> None:
    teacher, remote, student = join(), join(), join()
    welcome = teacher.open(draft=FIRST)
    teacher.request_ok("plan", PLAN)
    teacher.request_ok("teach", {"on": True})
    state = pair(teacher, remote, welcome["room"])["class"]
    assert [each["title"] for each in state["drafts"]] == ["First", "Last"]
    assert "Private." not in json.dumps(state)
    assert "drafts" not in student.open(room=welcome["room"])["class"]

    for lesson in PLAN["lessons"][1:]:
        for device in (remote, teacher):  # Both at once move on by one lesson.
            device.request_ok("next", {"lesson": lesson})
        wait_for_lesson(student, lesson)
    seen = rejoin(teacher, welcome)
    assert (seen["session"]["title"], seen["class"]["upcoming"]) == ("Last", None)

    remote.request_ok("goto", {"lesson": "election"})
    assert rejoin(teacher, welcome)["class"]["upcoming"] == {
        "id": "draft:election",
        "title": "Last",
    }
    remote.request_ok("goto", {"lesson": "draft:first"})
    assert rejoin(teacher, welcome)["session"]["title"] == "First"


@pytest.mark.parametrize(("request_name", "stays_open"), [("next", False), ("goto", True)])
def test_only_next_skips_the_poll_of_a_last_step(
    join: Join, request_name: str, stays_open: bool
) -> None:
    teacher = join()
    welcome = teacher.open(draft=LAST)
    teacher.request_ok("plan", {**PLAN, "lessons": ["draft:election", "draft:first"]})
    teacher.request_ok("teach", {"on": True})
    poll = go(teacher, welcome, 1)["question"]
    teacher.request_ok(request_name, {"lesson": "draft:first"})
    teacher.request_ok("goto", {"lesson": "draft:election"})
    asked = go(teacher, welcome, 1)["question"]
    assert asked["open"]  # A skipped question without votes is asked again.
    assert (asked["id"] == poll["id"]) == stays_open


@pytest.mark.slow
def test_class_returns_to_the_corrected_version_of_a_planned_lesson(join: Join) -> None:
    teacher = join()
    welcome = teacher.open(draft=FIRST)
    teacher.request_ok("plan", PLAN)
    teacher.request_ok("goto", {"draft": source(NODES, title="Corrected", name="first")})
    teacher.request_ok("next", {"lesson": "election"})
    teacher.request_ok("goto", {"lesson": "draft:first"})
    assert rejoin(teacher, welcome)["session"]["title"] == "Corrected"


@pytest.mark.slow
def test_plan_with_a_lesson_that_cannot_be_taught_is_refused_whole(join: Join) -> None:
    teacher = join()
    welcome = teacher.open(draft=FIRST)

    def error(*drafts: str) -> dict[str, str]:
        return teacher.error("plan", {**PLAN, "drafts": drafts})

    assert "node9" in error(FIRST, source({"title": "A", "do": {"crash": "node9"}}))["message"]
    assert error(FIRST, LEADERS)["kind"] == "lecture.challenge"
    assert error(FIRST, LAST, source(NODES, name="first"))["kind"] == "lecture.drafts"
    assert error(FIRST)["code"] == "lesson"
    many = [source(ELECT, name=f"week-{number}") for number in range(MAX_LECTURE_DRAFTS - 1)]
    assert error(FIRST, LAST, *many)["kind"] == "message.many"
    assert "plan" not in rejoin(teacher, welcome)["class"]

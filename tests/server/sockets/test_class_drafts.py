"""A class whose lesson changes: a draft that is opened again, or a file that is edited."""

import json
from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing
from pathlib import Path
from typing import Any

import pytest
import requests

from raftviz.course import lessons
from raftviz.server.content.drafts import DraftRunner
from raftviz.server.content.library import LessonLibrary
from raftviz.server.core.limits import Limits, ServerQuota
from raftviz.server.room.lecture import MAX_VISITS, Lecture
from raftviz.server.room.room import Room
from raftviz.server.room.switching import StartLesson
from raftviz.server.sockets.lesson_match import matches_library
from raftviz.server.wire.requests import PlannedLesson
from tests.challenges.samples import LEADERS
from tests.server.process import DEADLINE, Client, Server
from tests.server.sockets.classes import (
    ELECT,
    LEADER,
    LESSONS,
    NODES,
    asking,
    check_draft_survives,
    go,
    rejoin,
    source,
    start_lecture,
)

Join = Callable[..., Client]
Json = dict[str, Any]


def predicting(node: str) -> Json:
    after = [{"timeout": node}, {"settle": True}]
    return {"title": "Next", "predict": {"question": "Who?", "field": "leader", "after": after}}


def library_of(*steps: Json) -> LessonLibrary:
    return LessonLibrary([lessons.loads(source(*steps), "mine.yaml")])


def room_in(*steps: Json) -> Room:
    start, quota = library_of(*steps).start("mine"), ServerQuota(10_000)
    return Room(
        "r", "t", start.session, start.branch, limits=Limits(), stopwatch=float, server_quota=quota
    )


@pytest.mark.slow
def test_draft_resumes_after_a_fix_and_goes_back_to_a_changed_step(join: Join, server: Server):
    teacher, student = join(), join()
    welcome = teacher.open(draft=source(ELECT, LEADER))
    code = teacher.request_ok("teach", {"on": True})["code"]
    student.open(room=welcome["room"])
    poll = go(teacher, welcome, 1)["question"]["id"]
    student.request_ok("reply", {"question": poll, "choice": 1})
    teacher.request_ok("goto", {"lesson": "election"})

    revisions = []
    for title in ("Mien", "Mine", "Mine"):
        moved = teacher.request_ok("goto", {"draft": source(ELECT, LEADER, title=title)})
        assert "movedTo" not in moved
        seen = student.open(room=welcome["room"])
        state = seen["class"]
        assert (seen["session"]["title"], state["question"]["id"]) == (title, poll)
        assert "answer" not in seen["session"]["lesson"]["steps"][1]["ask"]
        assert "Private" not in str(seen)
        assert student.error("answer", {"step": 1, "choice": 0})["kind"] == "answer.withheld"
        # A page that differs from the state in either would reload forever.
        page = requests.get(f"{server.url}/room/{welcome['room']}", timeout=DEADLINE).text
        assert all(f'data-{key}="{state[key]}"' in page for key in ("lesson", "revision"))
        revisions.append(state["revision"])
    assert revisions[0] != revisions[1] == revisions[2]

    assert teacher.request_ok("goto", {"draft": source(NODES, LEADER)})["movedTo"] == 0
    state = rejoin(teacher, welcome)["class"]
    assert (state["code"], state["progress"]["step"], state["question"]["step"]) == (code, 0, 0)
    poll = go(teacher, welcome, 1)["question"]["id"]
    student.request_ok("reply", {"question": poll, "choice": 0})
    question = teacher.request_ok("report")["questions"][0]
    assert question["rounds"] == [[0, 1], [1, 0]]


@pytest.mark.slow
def test_draft_is_never_the_next_lesson_and_a_bad_one_changes_nothing(join: Join) -> None:
    lecture = start_lecture(join(), join(), join())
    teacher, welcome = lecture.teacher, {"room": lecture.room, "token": lecture.token}
    laptop = join()  # One connection would exceed its rate limit.
    before = rejoin(laptop, welcome)["class"]
    assert teacher.error("goto", {"draft": source({"titel": "Typo"})})["code"] == "lesson"
    assert teacher.error("goto", {"draft": LEADERS})["kind"] == "lecture.challenge"
    assert teacher.error("goto", {"draft": "a", "lesson": "election"})["kind"] == "message.goto"
    assert lecture.student.error("goto", {"draft": source(ELECT)})["code"] == "forbidden"
    assert rejoin(laptop, welcome)["class"] == before

    draft = {"draft": source(ELECT, name=LESSONS[1])}
    for target in (draft, {"lesson": LESSONS[0]}, draft):
        teacher.request_ok("goto", {**target})
        assert rejoin(laptop, welcome)["class"]["upcoming"]["id"] == LESSONS[1]
    notes = teacher.request_ok("notes", {"language": "en"})["steps"]
    assert [step["html"] for step in notes] == [f"<p>{ELECT['notes']}</p>"]
    teacher.request_ok("next", {"lesson": LESSONS[1]})
    after = rejoin(laptop, welcome)
    assert "draft" not in after["session"] and "revision" not in after["class"]


def test_prediction_is_resolved_in_the_latest_revision(join: Join) -> None:
    teacher, outcomes = join(), []
    teacher.open(lesson="election")
    for node in ("node2", "node3"):
        teacher.request_ok("goto", {"draft": source(ELECT, predicting(node))})
        outcomes.append(teacher.request_ok("answer", {"step": 1, "choice": 0})["outcome"])
    assert outcomes[0] != outcomes[1]


@pytest.mark.parametrize(
    ("steps", "matches"),
    [
        ([{**ELECT, "say": "New."}, asking("Which one?", "a", "b"), predicting("node2")], True),
        ([ELECT, LEADER], False),
        ([ELECT, NODES, predicting("node2")], False),
        ([ELECT, asking("Who leads?", "node1", "node2", answer=1), predicting("node2")], False),
        ([ELECT, LEADER, predicting("node3")], False),
        ([{"title": "Wait"}, {**ELECT, **LEADER}, predicting("node2")], False),
        (
            [
                {**ELECT, "do": [{"timeout": "node3"}, {"settle": True}]},
                LEADER,
                predicting("node2"),
            ],
            False,
        ),
    ],
    ids=["words", "count", "choices", "answer", "prediction", "ends", "events"],
)
def test_library_matches_a_room_only_if_no_more_than_words_changed(steps, matches):
    room = room_in(ELECT, LEADER, predicting("node2"))
    assert matches_library(room, library_of(*steps)) is matches


def test_runs_are_compared_once_for_each_session_and_edition(monkeypatch):
    hashed = []
    monkeypatch.setattr(
        "raftviz.server.sockets.lesson_match.digest", lambda run, _bugs: hashed.append(run)
    )
    room, same, other = room_in(ELECT, LEADER), library_of(ELECT, LEADER), library_of(ELECT, NODES)
    assert matches_library(room, same) and matches_library(room, same)
    assert len(hashed) == 2
    assert not matches_library(room, other)
    room.session = other.start("mine").session
    assert matches_library(room, other)


def test_refused_move_lets_go_of_the_draft() -> None:
    room, entry = room_in(ELECT), PlannedLesson(id="draft:mine", title="Mine")
    room.classroom.lecture = Lecture([entry] * (MAX_VISITS + 1), [0] * MAX_VISITS)
    start, results = DraftRunner(Limits(), float, float).start(source(ELECT)), []
    room.submit(StartLesson(start, entry, entry), results.append)
    room.update(0.0)
    assert (results[0].kind, start.branch.owner, room.quota.events) == ("lecture.long", None, 0)


@pytest.fixture
def restart(tmp_path: Path) -> Iterator[Callable[..., Client]]:
    """Yield a function that restarts a server with a translated lesson, and returns a client."""
    file = tmp_path / "mine.yaml"
    with ExitStack() as running:

        def start(*steps: Json) -> Client:
            running.close()
            file.write_text(source(*steps), "utf-8")
            texts = [
                asking("谁？", *each["ask"]["choices"])
                if "ask" in each
                else {"title": "选举", "notes": "备注"}
                for each in steps
            ]
            translation = {"title": "我的课", "summary": "一次选举。", "steps": texts}
            file.with_suffix(".zh.yaml").write_text(
                json.dumps(translation, ensure_ascii=False), "utf-8"
            )
            server = Server(port=0, RAFTVIZ_LESSONS=str(file), RAFTVIZ_DATA=str(tmp_path / "data"))
            running.callback(server.stop)
            return running.enter_context(closing(Client(server)))

        yield start


@pytest.mark.sweep
@pytest.mark.parametrize(
    "steps",
    [[ELECT, NODES, LEADER], [ELECT, {**LEADER, "title": "Reworded"}]],
    ids=["inserted", "reworded"],
)
def test_stored_class_gets_the_file_that_changed_during_a_restart(restart, steps):
    teacher = restart(ELECT, LEADER)
    welcome = teacher.open(lesson="mine")
    teacher.request_ok("teach", {"on": True})
    teacher = restart(*steps)
    session = rejoin(teacher, welcome)["session"]
    assert "outdated" not in session
    assert session["lesson"]["steps"][1]["title"] == steps[1]["title"]
    assert go(teacher, welcome, 1, "zh")["question"]["text"] == "谁？"
    feedback = teacher.request_ok("answer", {"step": 1, "choice": 0, "language": "zh"})
    assert feedback["question"]["question"] == "谁？"
    assert len(teacher.request_ok("notes", {"language": "zh"})["steps"]) == len(steps)


@pytest.mark.slow
def test_draft_survives_a_restart(restart: Callable[..., Client]) -> None:
    check_draft_survives(restart(ELECT), lambda: restart(ELECT))

"""`raftviz grade` judges the sessions and run links of challenge rooms as the rooms do."""

import base64
import json
import random
import textwrap
import zlib
from pathlib import Path
from typing import Any
from urllib.parse import quote

import pytest

from raftviz.course import challenges, lessons
from raftviz.course.challenges import replay
from raftviz.course.challenges.grading import Grade, grade
from raftviz.course.challenges.runs import branch_commands
from raftviz.course.challenges.submissions import Submission
from raftviz.errors import Error
from raftviz.server.wire.requests import Decide, Do, Fork, HistoryPoint, Play
from raftviz.simulation.session import Moment
from tests.challenges.samples import LEADERS, LEADERS_SOLUTION, SETTLE, VOTES, with_goals
from tests.server.room.attempts import goals, open_room, start_of
from tests.server.room_helpers import RoomHarness

LESSON = lessons.loads(LEADERS, "c.yaml")


def save(harness: RoomHarness) -> Any:
    room = harness.room
    moment = Moment(room.active.id, room.active.last)
    return json.loads(json.dumps(room.branches.to_saved_session(room.session, moment)))


def run_link(saved: object) -> str:
    packed = base64.urlsafe_b64encode(zlib.compress(json.dumps(saved).encode()))
    return f"https://raft.example/run#s={packed.decode().rstrip('=')}"


def grade_text(folder: Path, text: str, lesson: lessons.Lesson | None = LESSON) -> Grade:
    (folder / "file").write_text(text, "utf-8")
    assigned = [lesson] if lesson else []
    (result,) = grade(Submission("file", str(folder / "file")), *assigned)
    return result


@pytest.fixture
def saved() -> Any:
    """A session that is solved on its middle branch, after an Undo and before a Reset."""
    harness = open_room(LEADERS)
    harness.do(LEADERS_SOLUTION[0])
    mistake = harness.do({"isolate": "node2"})["first"]
    harness.request(Fork(HistoryPoint("main", mistake - 1)))
    for command in LEADERS_SOLUTION[1:]:
        harness.do(command)
    harness.do({"timeout": "node3"}, harness.room.active.id, start_of(harness))
    return save(harness)


@pytest.mark.slow
def test_best_branch_counts_in_every_form(tmp_path: Path, saved: Any) -> None:
    link = run_link(saved)
    address, _, fragment = link.partition("#")
    assert len(saved["branches"]) == 3
    for text in (
        json.dumps(saved, indent=1),
        f"My answer: {link}. Thanks",
        f'<p><a href="{link}">{link[:60]}…</a></p>',
        "\n".join(textwrap.wrap(link, 70, break_on_hyphens=False)),
        f'<w:hyperlink w:anchor="{fragment}"/>',
        f"https://safelinks.example/?url={quote(link, safe='')}&s=eJ00",
        f"https://urldefense.example/v3/__{address}*{fragment}__;Iw!!a$",
        f"https://raft.example/room/abc123 {link}",
    ):
        result = grade_text(tmp_path, text)
        assert result.verdict and (result.result, result.verdict.moves) == ("solved", 2), text


def test_cluster_in_a_run_has_no_effect(tmp_path: Path, saved: Any) -> None:
    saved["cluster"] |= {"nodes": ["x"], "options": {"no-such-option": 1}}
    assert grade_text(tmp_path, run_link(saved)).result == "solved"


@pytest.mark.slow
@pytest.mark.parametrize(
    "change", [{"at": 1}, {"at": 10**9}, {"parent": "none"}, {"id": "main"}], ids=str
)
def test_branch_that_does_not_fit_is_not_judged(tmp_path: Path, saved: Any, change: Any) -> None:
    saved["branches"][1] |= change
    assert grade_text(tmp_path, run_link(saved)).result == "invalid"


def test_branch_cannot_inherit_a_forbidden_command(saved: Any) -> None:
    saved["branches"][0]["log"][-2] = {"command": {"wipe": "node1"}}
    inherited = branch_commands(LESSON, saved["branches"])[1]
    assert isinstance(inherited, challenges.SolutionError) and inherited.status == "forbidden"


def test_parent_branch_is_replayed_only_up_to_the_command_limit(
    saved: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(replay, "MAX_COMMANDS", 0)
    inherited = branch_commands(LESSON, saved["branches"])[1]
    assert isinstance(inherited, Error) and inherited.kind == "grade.branches"


@pytest.mark.slow
@pytest.mark.parametrize("timers", ["manual", "auto"])
def test_every_branch_replays_as_in_its_room(timers: str) -> None:
    lesson = with_goals({"any": {"term": 99}}, setup=[{"advance": 7}], timers=timers)
    harness, rng = open_room(lesson), random.Random(1)
    room = harness.room
    for _ in range(24):
        node = rng.choice(room.session["nodes"])
        command = rng.choice([{"timeout": node}, {"isolate": node}, SETTLE, {"advance": 30}])
        seq = max(start_of(harness), room.active.last - rng.randint(0, 6))
        point = HistoryPoint(room.active.id, seq)
        harness.request(rng.choice([Do(command, None), Do(command, point), Play(0.1), Fork(point)]))
        harness.update(0.1)
    harness.do(SETTLE)
    found = branch_commands(lesson, save(harness)["branches"])
    assert len(found) > 3
    for branch, commands in zip(room.branches, found, strict=True):
        replayed = open_room(lesson, challenges.Solution(lesson.id, commands).to_link()).room
        assert replayed.active.simulation.event_log == branch.simulation.event_log


def test_run_of_a_be_the_node_challenge_counts_its_decisions(tmp_path: Path) -> None:
    lesson, harness = lessons.loads(VOTES, "c.yaml"), open_room(VOTES)
    answers = challenges.best_solution(lesson).commands
    for index, answer in enumerate(answers):
        verdict = grade_text(tmp_path, run_link(save(harness)), lesson).verdict
        assert verdict and (verdict.status, verdict.goals_met) == ("unsolved", index)
        harness.request(Decide(index, answer["decide"]))
    result = grade_text(tmp_path, run_link(save(harness)), lesson)
    assert (result.result, result.details and result.details.kind) == ("solved", "grade.answers")


def test_run_names_its_built_in_challenge_by_title_and_cluster(tmp_path: Path) -> None:
    lesson = challenges.builtin()["two-leaders"]
    saved = save(open_room(lesson, challenges.best_solution(lesson).to_link()))
    result = grade_text(tmp_path, run_link(saved), None)
    assert (result.challenge, result.result) == ("two-leaders", "solved")
    saved["cluster"]["seed"] += 1
    assert grade_text(tmp_path, run_link(saved), None).challenge == ""


def test_published_challenge_in_a_link_is_ignored(tmp_path: Path) -> None:
    harness = open_room(LEADERS)
    for command in LEADERS_SOLUTION:
        harness.do(command)
    url = f"/published#lesson=1.4.AAAA&amp;solution={goals(harness.room)['link']}"
    assert grade_text(tmp_path, f'<a href="{url}">mine</a>').result == "solved"


def test_link_without_a_usable_solution_is_explained(tmp_path: Path, saved: Any) -> None:
    many = {**saved, "branches": saved["branches"] * 20}
    for text, kind in (
        ("https://raft.example/room/abc123", "grade.room"),
        ('<a href="https://raft.example/room/abc123?branch=b2&event=9">x</a>', "grade.room"),
        ("https://raft.example/challenge/two-leaders", "grade.page"),
        ("https://raft.example/published#lesson=1.4.AAAA", "grade.page"),
        (run_link(saved)[:-20], "solution.link"),
        (run_link(" " * 10**6), "solution.bytes"),
        (f"{run_link(many)} {run_link({**many, 'title': 'b'})}", "grade.solutions"),
    ):
        result = grade_text(tmp_path, text)
        assert (result.verdict, result.details and result.details.kind) == (None, kind)

"""`raftviz grade` runs an exercise's commands on the teacher's copy of the exercise."""

import csv
import json
from pathlib import Path

import pytest
import yaml

from raftviz.cli import main
from raftviz.course.lessons.material.exercises import EXERCISES, exercise_file, exercises
from tests.cli.submissions import CHALLENGE, zipped

ELECT = [{"timeout": "node3"}, {"settle": True}]


@pytest.fixture(autouse=True)
def _teacher_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


def edited(do: list[object], expect: object = None, **changes: object) -> str:
    lesson = yaml.safe_load(exercise_file(exercises()["elect-node3"], "en"))
    step = lesson["steps"][0]
    step.update(do=do, expect=expect or step["expect"])
    return yaml.safe_dump({**lesson, **changes})


def assign(name: str) -> str:
    """Save the teacher's copy of a built-in exercise, and return its path."""
    Path("assigned.yaml").write_text(exercise_file(exercises()[name], "en"), "utf-8")
    return "assigned.yaml"


def grade(text: str, *assigned: str) -> dict[str, str]:
    Path("all.zip").write_bytes(zipped({"work.yaml": text}))
    options = [f"--challenge={each}" for each in assigned]
    assert main(["grade", "all.zip", *options, "--force", "-o", "out.csv"]) == 0
    (row,) = csv.DictReader(Path("out.csv").read_text("utf-8-sig").splitlines())
    return row


@pytest.mark.slow
@pytest.mark.parametrize("name", EXERCISES)
def test_every_exercise_counts_if_it_is_assigned(name: str) -> None:
    exercise = exercises()[name]
    own = assign(name)
    assert grade(exercise_file(exercise, "en"), own)["result"] == "unsolved"
    for assigned in ([own], ["two-down", own]):
        row = grade(exercise_file(exercise, "zh", solved=True), *assigned)
        assert (row["challenge"], row["score"], row["moves"]) == (name, "1", row["best"])


@pytest.mark.parametrize("assigned", [[], ["elect-node3"], ["two-down", "elect-node3"]])
def test_exercise_that_was_not_assigned_is_left_for_review(assigned: list[str]) -> None:
    row = grade(edited(ELECT), *assigned)
    assert (row["result"], row["score"]) == ("invalid", "")
    assert "--challenge" in row["details"]


LEADS = {"node3": {"state": "leader", "term": 1}}
VOTED = {name: {"term": 1, "votedFor": "node3"} for name in ("node1", "node2")}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("do", "changes", "result"),
    [
        (ELECT, {"expect": {"leader": "node1"}, "cluster": {"nodes": 5}}, "solved"),
        (ELECT[1:], {"expect": {"leader": "none"}}, "unsolved"),
        (ELECT[1:], {"given": LEADS | VOTED}, "unsolved"),
        ([{"option": {"bugs": ["vote-twice"]}}, *ELECT], {}, "forbidden"),
        ([{"timeout": "node5"}], {"cluster": {"nodes": 5}}, "invalid"),
        (ELECT, {"id": "renamed"}, "invalid"),
        (ELECT, {"id": "two-leaders"}, "invalid"),
        ([{"timeot": "node3"}], {}, "invalid"),
    ],
)
def test_only_the_commands_count(do: list[object], changes: dict[str, object], result: str) -> None:
    assert grade(edited(do, **changes), assign("elect-node3"))["result"] == result


@pytest.mark.parametrize("limit", ["MAX_COMMANDS", "MAX_EVENTS"])
def test_length_of_an_attempt_is_limited(monkeypatch: pytest.MonkeyPatch, limit: str) -> None:
    monkeypatch.setattr(f"raftviz.course.challenges.exercises.{limit}", 1)
    assert grade(edited(ELECT), assign("elect-node3"))["result"] == "too_large"


def test_teacher_can_assign_their_own_exercise() -> None:
    Path("own.yaml").write_text(edited([], {"leader": "node2"}, id="own"))
    assert grade(edited(ELECT, id="own"), "own.yaml")["result"] == "unsolved"
    assert grade(edited([{"timeout": "node2"}, ELECT[1]], id="own"), "own.yaml")["score"] == "1"
    Path("own.yaml").write_text(edited([], {"leader": "none"}, id="own"))
    assert main(["grade", "all.zip", "--challenge=own.yaml"]) == 2


def test_exercise_does_not_count_for_the_teachers_challenge_with_its_id() -> None:
    Path("own.yaml").write_text(json.dumps({**CHALLENGE, "id": "elect-node3"}))
    assert grade(edited(ELECT), "own.yaml")["result"] == "invalid"

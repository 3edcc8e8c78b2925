"""`raftviz grade` gives every file in a folder a row, whatever the file holds."""

from __future__ import annotations

import csv
import io
import json
import os
from collections.abc import Callable
from pathlib import Path

import pytest

from raftviz import Simulation, challenges, session
from raftviz.challenges import MAX_SOLUTION_BYTES, Solution, grading, submissions
from raftviz.cli import main

SETUP = [{"timeout": "node1"}, {"settle": True}]
MOVES = [{"isolate": "node1"}, {"timeout": "node2"}, {"settle": True}]
CHALLENGE = {
    "id": "mine",
    "title": "Two leaders",
    "summary": "A test.",
    "cluster": {"nodes": 3, "timers": "manual"},
    "challenge": {
        "kind": "make",
        "say": "Get two leaders.",
        "setup": SETUP,
        "allow": ["timeout", "isolate"],
        "goals": [{"text": "Two leaders", "expect": {"count": {"at_least": 2, "state": "leader"}}}],
        "success": "They have different terms.",
        "solution": MOVES,
    },
}
LINK = f"http://127.0.0.1:5000/challenge/mine#solution={Solution('mine', MOVES).to_link()}"

Rows = dict[str, dict[str, str]]


def solution(commands: list[object], challenge: str = "mine", **extra: object) -> str:
    return json.dumps({**Solution(challenge, commands).to_json(), **extra})


def saved_session(commands: list[object], forked: bool = False) -> str:
    simulation = Simulation(nodes=3, timers="manual")
    for command in commands:
        simulation.do(command)
    saved = session.save(session.Session.of(simulation))
    if forked:
        saved["branches"].append({**saved["branches"][0], "id": "b", "parent": "main", "at": 1})
    return json.dumps(saved)


@pytest.fixture
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.chdir(tmp_path)
    Path("mine.yaml").write_text(json.dumps(CHALLENGE))
    Path("class").mkdir()
    return Path("class")


@pytest.fixture
def run(folder: Path, capsys: pytest.CaptureFixture[str]) -> Callable[..., Rows]:
    def grade(challenge: str | None = "mine.yaml") -> Rows:
        options = ["--challenge", challenge] if challenge else []
        assert main(["grade", str(folder), "--lang", "en", *options]) == 0
        rows = csv.DictReader(io.StringIO(capsys.readouterr().out.removeprefix("\ufeff")))
        return {row["file"]: row for row in rows}

    return grade


FILES: dict[str, tuple[str | bytes, str, str]] = {
    "plain.json": (solution(MOVES), "solved", ""),
    "notepad.json": (solution(MOVES).encode("utf-16"), "solved", ""),
    "link.txt": (f"My answer is {LINK}.\n", "solved", ""),
    "legacy-encoding.txt": (f"我的答案：{LINK}".encode("gbk"), "solved", ""),
    "Ann_7_onlinetext/text.html": (f'<a href="{LINK}">{LINK}</a>', "solved", ""),
    "exercise.yaml": ("id: mine\nsteps: []\n", "invalid", "check"),
    "session.json": (saved_session(SETUP + MOVES), "solved", ""),
    "renamed.json": (solution(MOVES, "other"), "solved", "made for the challenge"),
    "own-goals.json": (solution([], goals=[], solved=True), "unsolved", ""),
    "wipe.json": (solution([*MOVES, {"wipe": "node3"}]), "forbidden", "`wipe`"),
    "wipe-session.json": (saved_session([*SETUP, {"wipe": "node3"}]), "forbidden", "`wipe`"),
    "huge.txt": (LINK + " " * MAX_SOLUTION_BYTES, "too_large", "bytes"),
    "long.json": (solution([{"step": 1}] * 1001), "too_large", "commands"),
    "unknown-node.json": (solution([{"isolate": "node9"}]), "invalid", "command 1"),
    "truncated.json": (solution(MOVES)[:-9], "invalid", "damaged"),
    "truncated.txt": (LINK[:-9], "invalid", "link is incomplete"),
    "two-links.txt": (f"{LINK} {LINK[:-9]}", "invalid", "several"),
    "nested.json": ("[" * 100_000, "invalid", "damaged"),
    "picture.png": (b"\x89PNG\r\n\xff", "invalid", "not a solution"),
    "archive.zip": (b"PK\x03\x04", "invalid", "ZIP"),
    "empty.json": ("", "invalid", "empty"),
    "no-setup.json": (saved_session(MOVES), "invalid", "setup"),
    "forked.json": (saved_session(SETUP, forked=True), "invalid", "branches"),
}


def test_each_file_gets_its_result(folder: Path, run: Callable[..., Rows]) -> None:
    for name, (content, _, _) in FILES.items():
        (folder / name).parent.mkdir(exist_ok=True)
        (folder / name).write_bytes(content if isinstance(content, bytes) else content.encode())
    rows = run()
    assert list(rows) == sorted(FILES, key=str.casefold)
    for name, (_, result, details) in FILES.items():
        assert rows[name]["result"] == result, rows[name]
        assert details in rows[name]["details"], rows[name]
    assert [*rows["plain.json"].values()][1:] == ["mine", "solved", "2", "2", "1", "1", ""]
    assert rows["wipe.json"]["goals_met"] == ""


def test_odd_entries_are_skipped_with_a_row(folder: Path, run: Callable[..., Rows]) -> None:
    Path("outside.json").write_text(solution(MOVES))
    (folder / "link.json").symlink_to("../outside.json")
    (folder / "loop").symlink_to(".")
    os.mkfifo(folder / "pipe")
    (folder / "Bob").mkdir()
    (folder / "Bob/.DS_Store").touch()
    deep = "/".join("d" * (submissions.MAX_DEPTH + 1))
    (folder / deep / "deeper").mkdir(parents=True)
    rows = run()
    assert list(rows) == ["Bob", deep, "link.json", "loop", "pipe"]
    assert {row["result"] for row in rows.values()} == {"skipped"}


@pytest.mark.parametrize(
    ("error", "details"),
    [(PermissionError(13, "Permission denied"), "Permission denied"), (KeyError(), "KeyError")],
)
def test_failure_on_one_file_does_not_stop_the_run(
    folder: Path,
    run: Callable[..., Rows],
    monkeypatch: pytest.MonkeyPatch,
    error: Exception,
    details: str,
) -> None:
    def read_attempt(path: str) -> submissions.Attempt:
        if path.endswith("a.json"):
            raise error
        return submissions.read_attempt(path)

    monkeypatch.setattr(grading, "read_attempt", read_attempt)
    for name in ("a.json", "b.json"):
        (folder / name).write_text(solution(MOVES))
    rows = run()
    assert details in rows["a.json"]["details"]
    assert rows["b.json"]["result"] == "solved"


def test_file_names_are_safe_in_a_spreadsheet() -> None:
    grades = [grading.Grade(name, "invalid") for name in ("=1+1", "3-4", "a\x1b\udcff\nb")]
    lines = grading.grades_to_csv(grades, "en").encode().decode().splitlines()
    assert [line.partition(",")[0] for line in lines[1:]] == ["'=1+1", "'3-4", "a\ufffd\ufffd b"]


def test_file_can_name_only_a_built_in_challenge(folder: Path, run: Callable[..., Rows]) -> None:
    best = challenges.best_solution(challenges.builtin()["two-leaders"])
    (folder / "ann.json").write_text(json.dumps(best.to_json()))
    (folder / "bob.json").write_text(solution(MOVES, "mine.yaml"))
    rows = run(None)
    assert (rows["ann.json"]["challenge"], rows["ann.json"]["result"]) == ("two-leaders", "solved")
    assert "no built-in challenge" in rows["bob.json"]["details"]
    Path("two-leaders").mkdir()
    assert run("two-leaders")["ann.json"]["result"] == "solved"


def test_output_file_is_protected_and_not_graded(folder: Path) -> None:
    (folder / "ann.json").write_text(solution(MOVES))
    command = ["grade", "class", "--challenge", "mine.yaml", "-o", "class/grades.csv"]
    assert [main(command), main(command), main([*command, "--force"])] == [0, 2, 0]
    assert len((folder / "grades.csv").read_text("utf-8").splitlines()) == 2


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (["missing"], "cannot read this folder"),
        (["class"], "no files to grade"),
        (["class", "--challenge", "two-leader"], "two-leaders"),
        (["class", "--challenge", "election"], "not a challenge"),
    ],
)
def test_invalid_arguments_are_explained(
    folder: Path, capsys: pytest.CaptureFixture[str], arguments: list[str], message: str
) -> None:
    assert main(["grade", *arguments, "--lang", "en"]) == 2
    assert message in capsys.readouterr().err

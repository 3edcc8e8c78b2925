"""`export` and `site` publish only lessons that pass their checks."""

import re
from pathlib import Path

import pytest

from raftviz.cli import main
from raftviz.cli.lesson_checks import check_before_publishing
from raftviz.course import lessons
from raftviz.course.lessons.diagnostics.local_reads import find_ambiguous_claims
from raftviz.course.lessons.material.exercises import exercises
from tests.lessons.cached_runs import played

FALSE = """\
id: wrong
title: Wrong
summary: One timeout is not an election.
steps:
  - {title: node1 leads, do: {timeout: node1}, expect: {node1: {state: leader}}}
"""


@pytest.fixture(autouse=True)
def in_tmp_path(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


@pytest.mark.parametrize(
    "command", [["export"], ["export", "-o", "-"], ["site", "out", "--no-engine", "--lesson"]]
)
def test_failing_lesson_is_not_published(command: list[str], capsys) -> None:
    Path("wrong.yaml").write_text(FALSE)
    assert main([*command, "wrong.yaml"]) == 1
    output, errors = capsys.readouterr()
    assert not output and "wrong.yaml:5:" in errors
    assert list(Path().iterdir()) == [Path("wrong.yaml")]


@pytest.mark.slow
def test_run_prints_the_page_of_a_failing_lesson_and_exits_with_1(capsys) -> None:
    Path("wrong.yaml").write_text(FALSE)
    assert main(["run", "wrong.yaml", "--format", "html"]) == 1
    output, errors = capsys.readouterr()
    assert "</html>" in output and "wrong.yaml:5:" in errors


def test_every_failing_lesson_is_reported(capsys) -> None:
    published = [lessons.loads(FALSE, name) for name in ("first.yaml", "second.yaml")]
    assert not check_before_publishing(map(lessons.run, published), "en")
    errors = capsys.readouterr().err
    assert "first.yaml:5:" in errors and "second.yaml:5:" in errors


def test_unsolved_exercises_are_published(capsys) -> None:
    own = lessons.loads(FALSE.replace("do: {timeout: node1}, ", ""), "own.yaml")
    assert check_before_publishing(map(lessons.run, [own, *exercises().values()]), "en")
    assert not capsys.readouterr().err


def write_read_from_node3(reaches: str, claim: str) -> None:
    """Write a lesson in which node3 serves a local read, after a write that `reaches` some nodes."""
    Path("read.yaml").write_text(f"""\
id: read
title: A local read
summary: node3 answers from its own state.
steps:
  - elect: node1
  - {{write: x=1, reaches: {reaches}}}
  - replicate: leader
    reaches: {reaches}
  - {{read: x, to: node3}}
  - {{title: The verdict, expect: {{linearizable: {claim}}}}}
""")


@pytest.mark.parametrize("command", [["check"], ["export", "--no-engine"]])
@pytest.mark.parametrize("claim", ["true", "{holds: true}", "false"])
def test_claim_that_depends_on_a_stale_local_read_needs_local_reads(command, claim, capsys) -> None:
    write_read_from_node3("node2", claim)
    assert main([*command, "read.yaml"]) == 1
    assert re.search(r"read.yaml:10: .*local_reads", "".join(capsys.readouterr()))
    assert list(Path().iterdir()) == [Path("read.yaml")]


@pytest.mark.parametrize(
    ("reaches", "claim"),
    [
        ("node2", "{holds: true, local_reads: false}"),
        ("node2", "{holds: false, local_reads: true}"),
        ("[node2, node3]", "true"),
    ],
)
def test_unambiguous_claim_passes(reaches, claim) -> None:
    write_read_from_node3(reaches, claim)
    assert main(["check", "read.yaml"]) == 0


def test_stored_lesson_with_an_ambiguous_claim_still_plays() -> None:
    write_read_from_node3("node2", "true")
    assert main(["run", "read.yaml"]) == 0


@pytest.mark.slow
def test_no_builtin_lesson_has_an_ambiguous_claim() -> None:
    assert [error for name in lessons.ORDER for error in find_ambiguous_claims(played(name))] == []

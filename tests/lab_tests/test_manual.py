"""The examples in the lab's manual that need a student's node, which tests/docs cannot run."""

import json
import re
import runpy
import shlex
import textwrap
from pathlib import Path

import pytest

from raftviz.cli import main
from raftviz.simulation import programs
from tests.cli.submissions import zipped
from tests.conventions.files import ROOT
from tests.lab_tests import nodes

PAGES = ("lab.md", "wire.md", "grading.md")
TEXT = "".join((ROOT / "docs" / page).read_text("utf-8") for page in PAGES)


@pytest.fixture(autouse=True)
def _empty_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


def indented_block(start: str) -> str:
    """Return the indented block whose first line begins with `start`."""
    (block,) = re.findall(rf"^    {re.escape(start)}.*\n(?:\n?    .*\n)*", TEXT, re.MULTILINE)
    return block


def run_example(start: str, node: str, *options: str) -> int:
    """Run the example command that begins with `start` on a test node, with extra options."""
    (line,) = re.findall(rf"^raftviz ({re.escape(start)}.*)my_raft\.py$", TEXT, re.MULTILINE)
    return main([*shlex.split(line), "--workers", "1", *options, "--", *nodes.command(node)])


def test_tutorial_code_makes_the_skeleton_start_an_election() -> None:
    assert main(["lab", "new", "python"]) == 0
    file = Path("my_raft.py")
    handler = r"    def on_election_timeout.*\n(?:        .*\n)+"
    code = indented_block("def on_election_timeout")
    file.write_text(re.sub(handler, code, file.read_text("utf-8")), "utf-8")
    node = runpy.run_path(str(file))["Node"]

    simulation = programs.simulate(programs.InProcessProgram(lambda: node().handle))
    events = simulation.do({"timeout": "node1"}) + simulation.do({"settle": True})
    assert not simulation.faults
    assert not simulation.violations
    assert simulation.state("node1")["state"] == "candidate"
    assert sum(event.kind == "message_delivered" for event in events) == 2


@pytest.mark.parametrize("handler", ["on_message", "on_request_vote"])
def test_stage_1_instructions_ask_for_a_save(handler: str) -> None:
    # The tutorial's code saves, which turns on the page's durability checks.
    assert main(["lab", "new", "python"]) == 0
    skeleton = Path("my_raft.py").read_text("utf-8")
    (comment,) = re.findall(rf"def {handler}\(.*\n.*?\n?.* stage 1(.*\n.*)", skeleton)
    (row,) = re.findall(rf"^\| `{handler}` \|.*", TEXT, re.MULTILINE)
    assert "save" in comment.lower()
    assert "`save`" in row


def test_wire_example_elects_a_leader() -> None:
    lines = re.split(r"^[<>] ", textwrap.dedent(indented_block('> {"in":"start"')), flags=re.M)
    start, first, timer, second, vote, third = map(json.loads, lines[1:])
    received = []

    def handle(event: dict[str, object]) -> object:
        if event.get("node") == "node2":
            return first
        if event.get("from") == "node1":
            state = {"role": "follower", "term": 1, "votedFor": "node1"}
            save = {"save": {"term": 1, "votedFor": "node1"}}
            return {"do": [save, {"send": "node1", "body": vote["body"]}], "state": state}
        received.append(event)
        return (first, second, third)[len(received) - 1]

    simulation = programs.simulate(programs.InProcessProgram(lambda: handle), nodes=2)
    simulation.do({"timeout": "node1"})
    simulation.do({"settle": True})
    assert received == [{**start, "seed": received[0]["seed"]}, timer, vote]
    assert simulation.state("node1")["state"] == "leader"
    assert not simulation.violations


@pytest.mark.slow
def test_failure_is_reported_and_retried_as_shown(capsys: pytest.CaptureFixture[str]) -> None:
    node = nodes.command("always-truncate")
    assert main(["lab", "test", "--stage", "2", "--workers", "1", "--", *node]) == 1
    shown = indented_block("Stage 2 Replication: FAILED")
    assert " ".join(shown.split()) in " ".join(capsys.readouterr().out.split())
    assert run_example("lab test --again", "correct") == 0


@pytest.mark.slow
def test_grading_example_runs_every_named_stage_and_keeps_students_apart() -> None:
    students = ("Ann Lee_7", "Bob O'Neil_8")
    members = {f"{each}/my_raft.py": f"raise SystemExit({each!r})" for each in students}
    Path("download.zip").write_bytes(zipped(members))
    (line,) = re.findall(r"^raftviz (lab grade .*)$", TEXT, re.MULTILINE)
    assert main([*shlex.split(line), "--lang", "en"]) == 0
    for student, other in (students, students[::-1]):
        folder = Path("results", student)
        report = (folder / "report.txt").read_text("utf-8")
        assert report.count("FAILED") == 2
        assert other not in report
        (page,) = folder.glob("*.html")
        assert f" {page.name} " in report


@pytest.mark.slow
def test_explore_example_passes_a_correct_node() -> None:
    assert run_example("lab explore", "correct", "--schedules", "1") == 0

"""The stages on nodes with a clock, and the results other than a pass and a failure."""

import itertools
import json
from collections.abc import Callable
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

import pytest

from raftviz.cli import main
from raftviz.cli.lab import reporter
from raftviz.lab import failure_file, stages
from raftviz.lab.grading import run_stages
from raftviz.lab.reproduce import Reproduction, shorten
from raftviz.simulation import programs, session
from tests.lab_tests.nodes import clocked, make
from tests.lab_tests.nodes.raft import Json, Node

pytestmark = pytest.mark.usefixtures("checked_pages")

SCENES = {scene.name: scene for scene in stages.SCENES}
REASON = "raft.go:42 sleeps while it holds a lock"


class IgnoresLaterTerm(Node):
    def receive(self, sender: str, body: Json) -> None:
        if body["type"] != "AppendEntriesReply" or body["term"] <= self.term:
            super().receive(sender, body)


class StaysCandidate(Node):
    def become_follower(self) -> None:
        if self.voted_for != self.name:
            super().become_follower()


class NoResetOnSnapshot(clocked.NoReset):
    """Sends its heartbeats under the name InstallSnapshot."""

    def send(self, peer: str, kind: str, **fields: Any) -> None:
        super().send(peer, "InstallSnapshot" if kind == "AppendEntries" else kind, **fields)

    def handlers(self) -> dict[str, Any]:
        return {**super().handlers(), "InstallSnapshot": self.on_append_entries}


class NeglectsOnePeer(Node):
    def broadcast(self) -> None:
        self.replicate(self.peers[0])


class StepsDownLate(Node):
    """Acts on a later term in a reply only at its next heartbeat."""

    later: tuple[str, Json] | None = None

    def receive(self, sender: str, body: Json) -> None:
        if self.role == "leader" and "success" in body and body["term"] > self.term:
            self.later = (sender, body)
        else:
            super().receive(sender, body)

    def on_heartbeat_timeout(self) -> None:
        later, self.later = self.later, None
        if later:
            super().receive(*later)
        if self.role == "leader":
            super().on_heartbeat_timeout()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("node", "scene", "key"),
    [
        (clocked.NoReset, "first-leader", "stage.timer_reset.missing"),
        (NoResetOnSnapshot, "first-leader", "stage.timer_reset.missing.snapshot"),
        ("reset-on-every-request", "denied-votes", "stage.timer_reset.denied.clock"),
        (clocked.ResetOnStaleLeader, "timer-resets", "stage.timer_reset.stale.clock"),
        (IgnoresLaterTerm, "deposed-leader", "stage.step_down"),
        (StaysCandidate, "rival-candidates", "stage.leader.candidate"),
        ("no-heartbeats", "first-leader", "stage.stable.follower.silent"),
        (NeglectsOnePeer, "first-leader", "stage.stable.follower.clock"),
        (clocked.NeverCampaigns, "first-leader", "stage.leader.no_election"),
    ],
)
def test_timer_mistake_fails(node: str | Callable[[], Node], scene: str, key: str) -> None:
    failure = stages.run_scene(clocked.program(node), SCENES[scene], strict=True)
    assert failure is not None
    assert failure.sentence.key == key
    assert failure.text("en") != failure.text("zh")
    assert ("Figure 13" in failure.text()) == (node is NoResetOnSnapshot)


@pytest.mark.parametrize(
    ("node", "scene"),
    [
        ("correct", "denied-votes"),
        ("correct", "timer-resets"),
        ("lazy", "agreement"),
        (StepsDownLate, "deposed-leader"),
    ],
)
def test_node_that_acts_late_passes(node: str | Callable[[], Node], scene: str) -> None:
    result = stages.play_scene(clocked.program(node), SCENES[scene])
    assert result.failure is None
    assert not isinstance(result, stages.Inapplicable)


def test_scene_that_does_not_reach_its_situation_is_inapplicable() -> None:
    result = stages.play_scene(clocked.program(), SCENES["denied-votes"], ordered=True)
    assert isinstance(result, stages.Inapplicable)


def test_runs_that_differ_skip_the_repeat_scenes() -> None:
    (result,) = run_stages(clocked.program(repeats=False), [0])
    assert result.outcome == "passed"
    assert {name: skip.kind for name, skip in result.skips.items()} == {
        "two-runs-agree": "inapplicable",
        "start-forgets": "inapplicable",
    }


def test_violation_that_does_not_repeat_still_fails_with_its_recording() -> None:
    names = itertools.chain(["vote-twice"] * 3, itertools.repeat("correct"))
    program = clocked.program(lambda: make(next(names)))
    found = Reproduction.of(stages.play_scene(program, SCENES["split-vote"]))
    assert found is not None
    reported = shorten(program, found)
    assert (reported.failure, reported.repeats) == (found.failure, False)
    saved = session.loads(failure_file.dumps(reported, "title", 1, 0))
    assert saved.lines[0].simulation.violations


def test_violation_that_repeats_only_at_first_is_reported_as_unreliable(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    names = ["vote-twice", "vote-twice", "correct"]
    program = clocked.program(lambda: make(names[0]))
    found = Reproduction.of(stages.play_scene(program, SCENES["rival-candidates"]))
    assert found is not None
    reset = program.reset
    monkeypatch.setattr(program, "reset", lambda: (names.pop(0), reset()))
    reported = shorten(program, found)
    assert names == ["correct"]
    assert (reported.failure, reported.repeats) == (found.failure, False)


@pytest.mark.parametrize("command", ["test", "explore"])
def test_program_that_cannot_be_checked_neither_passes_nor_fails(
    command: str, monkeypatch: pytest.MonkeyPatch, tmp_path: Path, capsys: Any
) -> None:
    def make_node() -> Callable[[Json], Json]:
        handle = clocked.Clocked(make()).handle
        return lambda event: {"unchecked": REASON} if event["in"] == "message" else handle(event)

    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(reporter, "program_from", lambda _: programs.InProcessProgram(make_node))
    assert main(["lab", command, "--workers", "1", "--json", "--junit", "out.xml", "node"]) == 4
    report = json.loads(capsys.readouterr().out)
    stage = report["stages"][0]
    assert (report["passed"], stage["failure"]) == (False, None)
    assert stage["skipped"]["kind"] == "unchecked"
    assert REASON in stage["skipped"]["reason"]
    assert REASON in ElementTree.parse("out.xml").findtext(".//skipped", "")

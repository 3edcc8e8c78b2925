"""Graders' scripts depend on `check` values and file names. Add to these lists, but change nothing."""

import ast

import pytest

from raftviz.lab import failure_file, stages
from raftviz.lab.reproduce import Reproduction
from raftviz.lab.stages.failure import Finding, Message
from raftviz.lab.stages.grave import mistake_kind
from raftviz.simulation import programs
from raftviz.simulation.programs.faults import REASONS
from tests.conventions.files import PACKAGE, nodes_of, python_files
from tests.lab_tests import nodes

pytestmark = pytest.mark.usefixtures("checked_pages")

RULES = {
    "burst", "candidate", "commit", "commit_lowered", "commit_past", "kept_vote", "late_request",
    "leader", "leader_campaigns", "majority", "match", "missing", "no_timer", "repeat", "request",
    "restored", "role", "saved", "stable", "step_down", "timer_reset", "unsaved_term",
    "unused_vote", "vote", "write",
}  # fmt: skip
PROPERTIES = {
    "Commit by quorum", "Committed entries stay", "Election Safety", "Exactly once",
    "Leader Append-Only", "Leader Completeness", "Leader knows what it believes", "Linearizability",
    "Log Matching", "One lease at a time", "One vote a term", "Persisted before answered",
    "Reads are not stale", "Role transitions", "State Machine Safety", "Terms never fall",
    "commitIndex within the log",
}  # fmt: skip
FAULTS = {
    "deadlock", "encoding", "exit", "fatal", "flood", "misplaced", "nondeterministic", "panic",
    "snapshot_index", "timeout", "too_long", "unasked", "unbuilt", "unchecked", "unflushed",
    "unstartable", "unterminated",
}  # fmt: skip


@pytest.mark.slow
def test_released_checks_keep_their_names() -> None:
    literals = {
        node.value
        for path in python_files(PACKAGE / "lab" / "stages")
        for node in nodes_of(path)
        if isinstance(node, ast.Constant)
    }
    assert {f"lab.{rule}" for rule in RULES} <= literals
    assert PROPERTIES.issubset(stages.PROPERTIES[-1])
    assert FAULTS.issubset(REASONS)


@pytest.mark.parametrize(
    ("check", "kind"),
    [
        ("Commit by quorum", "quorum"),
        ("Persisted before answered", "durable"),
        ("lab.no_timer", "no_timer"),
    ],
)
def test_kind_of_mistake_does_not_depend_on_the_catalog_key(check: str, kind: str) -> None:
    assert mistake_kind(Finding(check, Message("renamed", {}), 1)) == kind


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("name", "strict", "check", "stem"),
    [
        ("send-to-index", False, "fault", "stage0-fault-invalid"),
        ("no-heartbeats", False, "lab.stable", "stage1-stable"),
        ("small-quorum", False, "Election Safety", "stage1-election-safety"),
        ("small-quorum", True, "lab.majority", "stage1-majority"),
        ("no-second-election", False, "lab.leader", "stage1-leader"),
        ("no-second-election", True, "lab.no_timer", "stage1-no-timer"),
        ("commit-without-majority", False, "Leader Completeness", "stage2-leader-completeness"),
        ("commit-without-majority", True, "lab.commit", "stage2-commit"),
        ("no-backoff", False, "lab.write", "stage2-write"),
        ("never-truncate", False, "State Machine Safety", "stage2-state-machine-safety"),
        ("always-truncate", False, "lab.match", "stage2-match"),
        ("never-saves", False, "lab.missing", "stage3-missing"),
        ("forget-vote", False, "One vote a term", "stage3-one-vote-a-term"),
        ("forget-vote", True, "Persisted before answered", "stage3-persisted-before-answered"),
        ("commit-old-terms", False, "Leader Completeness", "stage3-leader-completeness"),
        ("commit-old-terms", True, "Commit by quorum", "stage3-commit-by-quorum"),
        ("stale-reads", False, "Linearizability", "stage4-linearizability"),
    ],
)
def test_bug_keeps_its_check_and_file_name(name: str, strict: bool, check: str, stem: str) -> None:
    program = programs.InProcessProgram(lambda: nodes.make(name).handle)
    scenes = (scene for scene in stages.SCENES if scene.stage == nodes.FAULTY[name].stage)
    results = (stages.play_scene(program, scene, strict=strict) for scene in scenes)
    found = next(filter(None, map(Reproduction.of, results)))
    assert (found.failure.check, failure_file.stem(found)) == (check, stem)

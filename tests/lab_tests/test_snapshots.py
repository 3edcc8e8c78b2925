"""Snapshots in the wire protocol, and a sample of stage 6. `prove_snapshots.py` runs all of it."""

import pytest

from raftviz.errors import CommandError
from raftviz.lab import stages
from raftviz.lab.grading import run_stages
from raftviz.simulation import programs
from tests.lab_tests import nodes
from tests.lab_tests.nodes.snapshots import BUGS, KeepsConflictingSuffix, RollsBack
from tests.lab_tests.scripted import Puppets, answer, entry, kinds

pytestmark = pytest.mark.usefixtures("checked_pages")

LOG = [entry(1, 1), entry(1, 2), entry(1, 3)]
INSTALL = {"type": "InstallSnapshot", "term": 1, "lastIncludedIndex": 2, "lastIncludedTerm": 1}
SCENES = {scene.name: scene for scene in stages.SCENES}


def at(index, term=1):
    return {"index": index, "term": term}


def declaring(*do, **state):
    return {**answer(term=1, do=do, **state), "snapshots": True}


def applies(*indexes):
    return [{"apply": index, "entry": LOG[index - 1]} for index in indexes]


def install(index):
    return {"install": {"index": index}}


def program(name):
    return programs.InProcessProgram(lambda: nodes.make(name).handle)


@pytest.fixture
def puppets():
    """A cluster in which node1 has applied three entries, compacted two and sent its snapshot."""
    puppets = Puppets()
    puppets.play("node1", declaring(*applies(1, 2, 3), log=LOG, commitIndex=3))
    puppets.play("node1", declaring(snapshot=at(2)))
    puppets.play("node1", declaring({"send": "node2", "body": INSTALL}))
    return puppets


@pytest.mark.slow
def test_snapshot_fields_are_ignored_unless_declared():
    puppets = Puppets()
    do = [
        {"save": {"term": 1, "log": LOG, "snapshot": "mine"}},
        {"send": "node2", "body": INSTALL, "install": "mine"},
    ]
    events = puppets.play("node1", answer(term=1, do=do, log=LOG, snapshot=at(2)))
    (sent,) = (event.data for event in events if event.kind == "message_sent")
    assert sent["opaque"]
    assert len(puppets.sim.state("node1")["log"]) == 3
    assert puppets.violated == []
    with pytest.raises(CommandError):
        puppets.sim.do({"snapshot": "node1"})


def test_own_snapshot_shortens_the_log(puppets):
    state = puppets.sim.state("node1")
    assert (state["snapshot"], [each["index"] for each in state["log"]]) == (at(2), [3])
    assert puppets.violated == []


def test_entries_may_be_appended_applied_and_compacted_in_one_answer(puppets):
    given = declaring(*applies(1, 2), snapshot=at(2), log=LOG[2:], commitIndex=2)
    found = kinds(puppets.play("node3", given))
    assert (found.count("log_appended"), found[-1]) == (3, "snapshot_taken")
    assert puppets.violated == []


def test_received_snapshot_may_be_applied_after_earlier_entries(puppets):
    puppets.play("node2", declaring(log=LOG[:1], commitIndex=1))
    puppets.play("node2", declaring(snapshot=at(2), log=[], commitIndex=1), {"deliver": "all"})
    puppets.play("node2", declaring(*applies(1), install(2)))
    state = puppets.sim.state("node2")
    assert (state["commitIndex"], state["lastApplied"], state["stateMachine"]) == (2, 2, {"x": 2})
    assert puppets.violated == []


def test_disk_returns_the_snapshot_with_the_entries_after_it(puppets):
    saved = {"term": 1, "snapshot": {**at(2), "data": "AAEC"}, "log": LOG[2:]}
    puppets.play("node1", declaring({"save": saved}))
    puppets.play("node1", declaring({"save": {"logFrom": 4, "log": [entry(1)]}}))
    puppets.sim.do({"crash": "node1"})
    puppets.sim.do({"restart": "node1"})
    assert puppets.inputs[-1][1]["disk"] == {**saved, "votedFor": None, "log": [LOG[2], entry(1)]}
    assert puppets.sim.state("node1")["stateMachine"] == {"x": 2}


@pytest.mark.parametrize(
    ("node", "given", "violated"),
    [
        ("node1", declaring(install(2)), "commitIndex within the log"),
        ("node1", declaring(install(4)), "commitIndex within the log"),
        ("node1", declaring(snapshot=at(1), log=[]), "Committed entries stay"),
        ("node1", declaring(snapshot=at(3, 2)), "Log Matching"),
        ("node3", declaring(snapshot=at(2, 2)), "State Machine Safety"),
        (
            "node3",
            declaring(*applies(3), snapshot=at(2), log=LOG[2:], commitIndex=3),
            "commitIndex within the log",
        ),
    ],
    ids=["rollback", "uncommitted", "older", "own term", "received term", "gap"],
)
def test_wrong_snapshot_is_a_violation(puppets, node, given, violated):
    puppets.play(node, given)
    assert puppets.violated == [violated]


def test_entries_after_a_conflicting_snapshot_must_be_discarded():
    puppets = Puppets()
    puppets.play("node2", declaring(log=LOG))
    puppets.play("node1", declaring(log=[entry(2)], commitIndex=1))
    puppets.play("node2", declaring(snapshot=at(1, 2)))
    assert puppets.sim.violations[0].payload.fields["message"].key == "broken.snapshot.kept"


@pytest.mark.parametrize("given", [declaring(snapshot={"index": 2}), declaring({"install": 2})])
def test_malformed_snapshot_is_an_invalid_answer(puppets, given):
    puppets.play("node2", given)
    assert [fault.data["reason"] for fault in puppets.sim.faults] == ["invalid"]


def test_stage_6_does_not_apply_without_the_capability():
    (result,) = run_stages(program("correct"), [stages.SNAPSHOTS])
    assert result.outcome == "inapplicable"


def test_stage_6_fails_a_program_that_does_not_start():
    (result,) = run_stages(programs.InProcessProgram(lambda: lambda _: {}), [stages.SNAPSHOTS])
    assert result.outcome == "failed"


@pytest.mark.parametrize(("name", "fails"), [("conditional", False), ("rolls-back", True)])
def test_late_snapshot_must_not_roll_back(name, fails):
    assert (stages.run_scene(program(name), SCENES["late-snapshot"]) is not None) == fails


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "check"),
    [
        ("applies-conflicting-suffix", "State Machine Safety"),
        ("shifts-suffix", "Log Matching"),
        ("rolls-back-after-rejection", "commitIndex within the log"),
        ("hints-at-snapshot", "lab.write"),
    ],
)
def test_scene_shows_the_harm_of_a_bug(name, check):
    assert stages.run_scene(program(name), SCENES[BUGS[name][1]]).check == check


def test_unused_stale_suffix_is_a_warning_unless_strict():
    subject = programs.InProcessProgram(lambda: KeepsConflictingSuffix().handle)
    scene = SCENES["snapshot-over-conflict"]
    result = stages.play_scene(subject, scene)
    assert result.failure is None
    assert [warning.check for warning in result.warnings] == ["lab.stale_suffix"]
    assert stages.run_scene(subject, scene, strict=True).check == "Log Matching"


class SendsSnapshotOnlyOnWrite(RollsBack):
    def handle(self, event):
        self.is_writing = event["in"] == "request"
        return super().handle(event)

    def send_snapshot(self, peer):
        if self.is_writing:
            super().send_snapshot(peer)
        else:
            position = {"prevLogIndex": self.base, "prevLogTerm": self.snapshot["term"]}
            self.send(peer, "AppendEntries", **position, entries=[], leaderCommit=0, round=0)

    def back_off(self, peer, reply):
        self.next_index[peer] = min(self.next_index[peer], reply["prevLogIndex"])


def test_late_snapshot_is_tested_although_heartbeats_repair_nothing():
    subject = programs.InProcessProgram(lambda: SendsSnapshotOnlyOnWrite().handle)
    failure = stages.run_scene(subject, SCENES["late-snapshot"])
    assert failure is not None and "reverted" in failure.text()

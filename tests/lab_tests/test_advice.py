"""Advice names the handler that the failing input reached and the figure with its rule, or nothing."""

import json

import pytest

from raftviz.i18n.catalogs import CATALOG_ROOT
from raftviz.i18n.narration import sentence
from raftviz.lab import reports, stages
from raftviz.lab.diagnosis import diagnose
from raftviz.lab.reproduce import Reproduction
from raftviz.lab.stages.failure import Failure
from raftviz.simulation.programs import Response, wire
from tests.lab_tests.nodes.raft import Json
from tests.lab_tests.nodes.snapshots import BUGS, SnapshotNode
from tests.lab_tests.pictures import check_first_picture, claim_of
from tests.lab_tests.scenes import CLUSTER, failing
from tests.lab_tests.scripted import ELECTION, Puppets, answer, entry

pytestmark = pytest.mark.usefixtures("checked_pages")

LOG = [entry(1, 1), entry(1, 2), entry(1, 3)]
MESSAGES = {
    "AppendEntries": {"prevLogIndex": 1, "prevLogTerm": 1, "entries": [], "leaderCommit": 3},
    "InstallSnapshot": {"lastIncludedIndex": 1, "lastIncludedTerm": 1},
    "Sync": {},
}


class Script:
    """A checked run in which node1 leads term 1, and both it and node2 have committed two entries."""

    def __init__(self) -> None:
        self.puppets = Puppets()
        self.puppets.next = {f"node{n}": self._answer(do=[ELECTION]) for n in (1, 2, 3)}
        self.run = stages.CheckedRun(self.puppets, 2, "search", {**CLUSTER, "timers": "manual"})
        self.play("node1", "candidate", 1, "node1")
        self.play("node2", "follower", 1, "node1")
        self.lead(log=LOG)
        self.follow(log=LOG, commitIndex=2)

    def _answer(self, *state, **fields) -> Json:
        return {**answer(*state, **fields), "snapshots": True}

    def play(self, node, *state, command=None, **fields) -> None:
        self.puppets.next[node] = self._answer(*state, **fields)
        assert self.run.do(command or {"timer": {"node": node, "name": "cue"}})

    def lead(self, **fields) -> None:
        self.play("node1", "leader", 1, "node1", **fields)

    def follow(self, **fields) -> None:
        self.play("node2", "follower", 1, "node1", **fields)

    def receive(self, kind: str | None, **fields) -> None:
        """Make node2 report a state on a message from the leader, or else on a timer."""
        if kind:
            self.lead(do=[{"send": "node2", "body": {"type": kind, "term": 1, **MESSAGES[kind]}}])
        self.follow(command=kind and {"deliver": "all"}, **fields)

    def warning(self, lang: str = "en") -> str:
        (warning,) = self.run.warnings.values()
        return warning.text(lang)

    def mistake(self) -> str | None:
        events = self.run.simulation.event_log
        found = diagnose(events, 2, len(events))
        return found and found.sentence.localize("en")


def handlers_in(text: str) -> set[str]:
    return {kind for kind in MESSAGES if kind in text}


@pytest.mark.parametrize("kind", [*MESSAGES, None])
@pytest.mark.parametrize("index", [1, 4], ids=["lowered", "past the log"])
def test_wrong_commit_index_is_blamed_on_the_handler_that_set_it(kind, index) -> None:
    script = Script()
    script.receive(kind, commitIndex=index)
    for text in filter(None, (script.warning(), script.warning("zh"), script.mistake())):
        assert handlers_in(text) == {kind} - {None}
    assert ("Figure 13" in script.warning()) == (kind == "InstallSnapshot")


@pytest.mark.parametrize(
    ("kind", "figure"),
    [("AppendEntries", "Figure 2"), ("InstallSnapshot", "Figure 13"), ("Sync", ""), (None, "")],
)
def test_deletion_is_blamed_on_the_handler_that_deleted(kind, figure) -> None:
    script = Script()
    script.receive(kind, log=LOG[:2], commitIndex=2)
    text = script.mistake()
    assert handlers_in(text) == {kind} - {None}
    assert figure in text if figure else "Figure" not in text


def test_step_that_also_compacts_the_log_gets_no_advice() -> None:
    script = Script()
    script.follow(commitIndex=2, do=[{"apply": n, "entry": LOG[n - 1]} for n in (1, 2)])
    script.receive("AppendEntries", commitIndex=1, snapshot={"index": 1, "term": 1})
    assert handlers_in(script.warning()) == set()


def test_deletion_in_a_snapshot_of_its_own_is_not_blamed_on_the_previous_message() -> None:
    script = Script()
    applies = [{"apply": n, "entry": LOG[n - 1]} for n in (1, 2)]
    script.receive("AppendEntries", commitIndex=2, do=applies)
    script.follow(command={"snapshot": "node2"}, snapshot={"index": 2, "term": 1}, log=[])
    assert len(script.run.observer.state("node2").log) == 2
    assert script.mistake() is None


@pytest.mark.parametrize(
    ("reply", "named", "unnamed"),
    [
        ({"type": "AppendEntriesReply", "success": False}, "AppendEntries", "InstallSnapshot"),
        ({"type": "InstallSnapshotReply"}, "InstallSnapshot", "AppendEntries"),
    ],
)
def test_wrong_match_index_is_blamed_on_the_reply_that_raised_it(reply, named, unnamed) -> None:
    script = Script()
    script.play("node3", "follower", 1, do=[{"send": "node1", "body": {**reply, "term": 1}}])
    script.lead(command={"deliver": "all"}, matchIndex={"node2": 0, "node3": 3})
    assert named in script.warning() and unnamed not in script.warning()


def test_vote_that_changes_on_a_leaders_message_is_not_blamed_on_request_vote() -> None:
    puppets = Puppets()
    puppets.elect("node1", 1)
    puppets.play("node3", answer("follower", 2, "node2"))
    body = {"type": "AppendEntries", "term": 1, **MESSAGES["AppendEntries"]}
    puppets.play("node1", answer("leader", 1, "node1", [{"send": "node3", "body": body}]))
    puppets.play("node3", answer("follower", 2, "node1"), {"deliver": "all"})
    assert "One vote a term" in puppets.violated
    assert diagnose(puppets.sim.event_log, 1, len(puppets.sim.event_log)) is None


def test_entry_that_arrives_after_a_snapshot_is_not_blamed_on_figure_13() -> None:
    puppets = Puppets()
    for node, state in [
        ("node1", {"log": [entry(2)], "commitIndex": 1}),
        ("node2", {"snapshot": {"index": 1, "term": 2}}),
        ("node2", {"log": [entry(1)], "logFrom": 2}),
    ]:
        puppets.play(node, {**answer(term=2, **state), "snapshots": True})
    assert puppets.sim.violations[0].payload.fields["message"].key == "broken.snapshot.appended"


@pytest.mark.slow
@pytest.mark.parametrize(
    "bug", ["accepts-older-snapshot", "applies-conflicting-suffix", "duplicate-clears-log"]
)
def test_bug_in_install_snapshot_is_not_blamed_on_append_entries(bug: str) -> None:
    text = reports.failure_paragraphs(failing(bug, BUGS[bug][1]), "en")[0]
    assert handlers_in(text) == {"InstallSnapshot"} and "Figure 13" in text


class CommitsOnlyTheSnapshot(SnapshotNode):
    """Sets commitIndex to the index of any snapshot, and then applies the later entries again."""

    def on_install_snapshot(self, sender: str, body: Json) -> None:
        super().on_install_snapshot(sender, body)
        if body["lastIncludedIndex"] < self.commit_index:
            self.commit_index = body["lastIncludedIndex"]
            self.load({"index": self.commit_index, "data": body["data"]})


@pytest.mark.slow
def test_warning_and_violation_from_one_message_are_reported_as_one_step() -> None:
    found = failing(CommitsOnlyTheSnapshot, "late-snapshot")
    step, harm = reports.failure_paragraphs(found, "en")
    assert found.follows_warning and handlers_in(step) == {"InstallSnapshot"}
    assert "same step" in harm and "has not checked" not in harm


@pytest.mark.parametrize(
    ("key", "is_advised"), [("broken.apply.order", True), ("broken.applied", False)]
)
def test_slow_service_is_blamed_only_for_entries_out_of_order(key: str, is_advised: bool) -> None:
    puppets = Puppets()
    puppets.play("node1", Response(wire.encode(answer()), "service: not reading applyCh"))
    text = sentence(key, node="node1", other="node2", index=2, last=0)
    failure = Failure(2, "agreement", "commitIndex within the log", text, CLUSTER, (), 1)
    report = reports.failure_text(Reproduction(failure, puppets.sim), "en")
    assert "applyCh" in report and ("one goroutine" in report) == is_advised


def test_violation_without_an_event_gets_the_reports_banner() -> None:
    puppets = Puppets()
    puppets.play("node1", answer("follower", 1, "node2"))
    text = sentence("broken.vote", node="node1", other="node2", term=1, first="node3")
    seq = len(puppets.sim.event_log)
    failure = Failure(1, "search", "One vote a term", text, CLUSTER, (), seq)
    check_first_picture(Reproduction(failure, puppets.sim))


def test_every_sentence_of_a_failure_says_what_its_picture_must_show() -> None:
    catalog = json.loads((CATALOG_ROOT / "console" / "en.json").read_text("utf-8"))
    keys = {key for key in catalog if key.startswith(("mistake.", "stage.", "warning."))}
    assert all(map(claim_of, keys - {"mistake.departure"}))

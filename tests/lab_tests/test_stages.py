"""The written scenes and their checks, on a sample of nodes. `prove_stages.py` runs all of them."""

import json
import pickle
from typing import Any

import pytest

from raftviz.lab import stages
from tests.lab_tests.nodes.departing import VotesInOldTerms
from tests.lab_tests.nodes.raft import Json, Node
from tests.lab_tests.scenes import (
    CLUSTER,
    SCENES,
    HeedsOldLeaders,
    IgnoresTermInReplies,
    KeepsVote,
    NeverFollowsCommit,
    program,
)

pytestmark = pytest.mark.usefixtures("checked_pages")

MAX_COMMANDS = 15


def omitting(name: str) -> type[Node]:
    """Return a node that never uses a state field, an action or a timer."""

    class Omitting(Node):
        def handle(self, event: Json) -> Json:
            answer = super().handle(event)
            actions = [each for each in answer["do"] if name not in (*each, each.get("timer"))]
            state = {key: value for key, value in answer["state"].items() if key != name}
            if name == "log":
                state = {key: state[key] for key in ("role", "term", "votedFor")}
            if name in ("log", "commitIndex"):
                actions = [each for each in actions if not each.keys() & {"apply", "save"}]
            return {"do": actions, "state": state}

    return Omitting


class KeepsVoteUnderLeader(Node):
    def receive(self, sender: str, body: Json) -> None:
        if body["type"] == "AppendEntries" and body["term"] > self.term:
            self.term = body["term"]
            self.become_follower()
        super().receive(sender, body)


class StaysCandidate(Node):
    def on_append_entries(self, sender: str, body: Json) -> None:
        role = self.role
        super().on_append_entries(sender, body)
        self.role = role


class Resigns(Node):
    def on_append_entries_reply(self, sender: str, body: Json) -> None:
        self.become_follower()


class NeglectsOnePeer(Node):
    def broadcast(self) -> None:
        self.replicate(self.peers[0])


class Chatters(Node):
    def on_append_entries_reply(self, sender: str, body: Json) -> None:
        if self.role == "leader":
            self.replicate(sender)


class ComparesOnlyLastTerms(Node):
    def is_up_to_date(self, body: Json) -> bool:
        return body["lastLogTerm"] >= self.term_at(len(self.log))


class RejectsEverything(Node):
    def on_request(self, request: Json) -> None:
        self.reply(request, "failed", why="not_leader")


class IgnoresReads(Node):
    def on_read(self, request: Json) -> None:
        pass


def ignoring_saved(name: str) -> type[Node]:
    """Return a node that saves everything, but does not restore one field."""

    class Ignoring(Node):
        def __init__(self) -> None:
            super().__init__(whole_log=True)

        def start(self, event: Json) -> None:
            disk = {key: value for key, value in (event["disk"] or {}).items() if key != name}
            super().start({**event, "disk": disk})

    return Ignoring


class ReadsBeforeFirstCommit(Node):
    def on_read(self, request: Json) -> None:
        if self.term_at(self.commit_index) == self.term:
            super().on_read(request)
        else:
            self.reply(request, **self.execute(request["command"]))


class CountsOldConfirmations(Node):
    def __init__(self) -> None:
        super().__init__(read_index=True)

    def on_append_entries_reply(self, sender: str, body: Json) -> None:
        super().on_append_entries_reply(sender, {**body, "round": self.round})


FAILURES: list[tuple[str | type[Node], str, str]] = [
    ("send-to-index", "valid-answers", '"0" is not a node'),
    ("unseeded-random", "two-runs-agree", "randomness that does not come from `seed`"),
    ("start-remembers", "start-forgets", "something outlives `start`"),
    (omitting("election"), "first-leader", "without setting a timer named `election`"),
    ("no-heartbeats", "first-leader", "had sent nothing for"),
    (NeglectsOnePeer, "first-leader", "started a new election, although"),
    (Resigns, "first-leader", "stopped being the leader for term 1"),
    ("no-second-election", "first-leader", "as a candidate in term 1 with no timer running"),
    ("needs-every-vote", "lost-leader", "no leader was elected in 6,000 ms"),
    ("no-step-down", "lost-leader", "moved to term 2 but remained the leader"),
    (KeepsVote, "lost-leader", "but kept its vote"),
    (IgnoresTermInReplies, "deposed-leader", "remained the leader for term 1 after a reply"),
    ("fixed-timeout+pre-vote", "split-vote", "identical instead of random"),
    (StaysCandidate, "rival-candidates", "was still not its follower"),
    (Chatters, "rival-candidates", "the exchange seems endless"),
    ("vote-twice+own-names", "denied-votes", "after already voting for node3"),
    ("reset-on-every-request", "denied-votes", "that it did not grant"),
    (VotesInOldTerms, "late-requests", "node1 is not a candidate in that term"),
    ("count-stale-votes+pre-vote", "late-votes", "when only node1 had voted for it"),
    ("count-duplicate-votes", "duplicated-votes", "when only node1 and node2 had voted for it"),
    (HeedsOldLeaders, "timer-resets", "the deposed leader of term 1"),
    (omitting("log"), "agreement", "ever reported `log`"),
    (omitting("commitIndex"), "agreement", "ever reported `commitIndex`"),
    (omitting("apply"), "agreement", "ever used the `apply` action"),
    (NeverFollowsCommit, "agreement", "commitIndex had not reached it"),
    (RejectsEverything, "agreement", "rejected ann's request"),
    ("no-backoff", "rejoining", "had not replicated ann's write"),
    ("no-log-check", "outdated-candidate", "but lacks the entry at index 1"),
    ("longest-log-wins", "longer-log", "but lacks the entry at index 1"),
    (ComparesOnlyLastTerms, "shorter-log", "but lacks the entry at index 2"),
    ("always-truncate", "late-append-entries", "but then deleted some of them"),
    ("match-own-log+whole-log", "late-replies", "but a majority is 2 of 3 nodes"),
    ("trust-stale-replies", "earlier-term-replies", "raised its matchIndex"),
    ("count-rejections+lazy", "late-rejections", "nextIndex"),
    ("never-saves", "crash-after-voting", "ever used the `save` action"),
    (ignoring_saved("votedFor"), "crash-after-voting", "restarted without its vote for node3"),
    ("forget-vote+own-names", "crash-after-voting", "had not saved"),
    ("save-after-send+own-names", "stalled-vote", "with a vote that node2 had not saved"),
    (ignoring_saved("log"), "everybody-restarts", "the log on its disk ends at index 1"),
    ("commit-old-terms", "figure-8", "by counting replicas of an entry from term 1"),
    (omitting("reply"), "operations", "ever used the `reply` action"),
    (IgnoresReads, "operations", "did not reply to ann's request"),
    ("cas-on-arrival", "concurrent-writes", "had already replaced"),
    ("stale-reads", "deposed-leader-reads", "read x = 1 after ann's write of 2"),
    (CountsOldConfirmations, "late-confirmations", "read x = 1 after ann's write of 2"),
    (ReadsBeforeFirstCommit, "new-leader-reads", "read x = null after ann's write of 1"),
    ("reply-by-index", "overwritten-write", "read y = null after bob's write of 1"),
    ("fail-on-step-down", "inherited-write", "ann's write of 1 had failed"),
]


@pytest.mark.slow
@pytest.mark.parametrize(("name", "ordered"), [("correct", True), ("everything", False)])
def test_legal_node_passes_every_scene(name: str, ordered: bool) -> None:
    scenes = [scene for scene in stages.SCENES if scene.stage < stages.SNAPSHOTS]
    failures = [stages.run_scene(program(name), scene, 1, ordered) for scene in scenes]
    assert [(each.scene, each.text()) for each in failures if each] == []


@pytest.mark.slow
@pytest.mark.parametrize(("node", "scene", "expected"), FAILURES)
def test_scene_explains_and_reproduces_bug(
    node: str | type[Node], scene: str, expected: str
) -> None:
    failure, simulation = stages.play_scene(program(node), SCENES[scene], strict=True)
    assert failure is not None
    assert expected in failure.text()
    assert failure.text("zh") != failure.text()
    assert len(failure.commands) <= MAX_COMMANDS
    assert 0 < failure.seq <= len(simulation.events)
    commands = json.loads(json.dumps(failure.commands))
    again = stages.rejudge(program(node), pickle.loads(pickle.dumps(failure)), commands).failure
    assert again is not None
    assert (again.check, again.commands) == (failure.check, failure.commands)


@pytest.mark.parametrize(
    ("name", "scene"),
    [("never-saves", "lost-leader"), ("forget-log", "agreement"), ("stale-reads", "figure-8")],
)
def test_bug_does_not_count_in_an_earlier_stage(name: str, scene: str) -> None:
    assert stages.run_scene(program(name), SCENES[scene]) is None


def test_vote_may_be_kept_in_a_term_that_already_has_a_leader() -> None:
    assert stages.run_scene(program(KeepsVoteUnderLeader), SCENES["no-majority"]) is None


def test_reproduction_passes_on_the_corrected_program() -> None:
    failure = stages.run_scene(program("count-duplicate-votes"), SCENES["duplicated-votes"])
    assert failure is not None
    assert stages.rejudge(program("no-op"), failure).failure is None


def test_deadline_scales_with_the_election_timeout() -> None:
    failure = stages.run_scene(program("fixed-timeout+slow"), SCENES["split-vote"])
    assert failure is not None
    assert "in 30,000 ms" in failure.text()


@pytest.mark.parametrize(
    "fault",
    [
        {"partition": [["node1"], ["node2"]]},
        {"network": {"loss": 1}},
        {"network": {"latency": [400, 400]}},
        {"pause": "node1"},
    ],
)
def test_progress_is_not_required_during_a_fault(fault: Any) -> None:
    commands = [{"crash": "node3"}, fault, {"advance": 6500}]
    assert stages.judge(program("correct"), 4, "search", CLUSTER, commands).failure is None


def test_leader_may_step_down_on_a_message_from_a_crashed_node() -> None:
    run = stages.CheckedRun(program("correct"), 3, "search", CLUSTER)
    run.play([{"timeout": "node1"}, {"deliver": {"to": "node2"}}, {"deliver": {"from": "node2"}}])
    run.play([{"timeout": "node3"}, {"timeout": "node3"}, {"crash": "node3"}])
    run.play([{"drop": {"from": "node3", "to": "node2"}}, {"advance": 6}])
    assert run.simulation.state("node1")["term"] == 2
    assert run.failure is None


def test_progress_is_not_required_with_manual_timers() -> None:
    cluster = {**CLUSTER, "timers": "manual"}
    result = stages.judge(program("correct"), 1, "search", cluster, [{"advance": 7000}])
    assert result.failure is None


@pytest.mark.slow
@pytest.mark.parametrize(("name", "check"), [("correct", None), ("no-backoff", "lab.write")])
def test_recover_removes_faults_and_tests_a_new_write(name: str, check: str | None) -> None:
    run = stages.CheckedRun(program(name), 4, "search", CLUSTER)
    run.play([{"crash": "node3"}, {"timeout": "node1"}, {"settle": True}])
    run.play([{"write": {"key": "x", "value": 1}}, {"settle": True}, {"timeout": "node2"}])
    run.play([{"settle": True}, {"isolate": "node1"}, {"pause": {"disk": "node2"}}])
    stages.recover(run)
    assert (run.failure and run.failure.check) == check
    assert check or run.simulation.view()["clients"]["dan"]["value"] == 1


def test_partial_program_may_omit_what_the_stage_needs() -> None:
    commands: list[Any] = [{"timeout": "node1"}, {"restart": "node1"}, {"settle": True}]
    arguments = (program("never-saves"), 5, "search", CLUSTER, commands)
    assert stages.judge(*arguments, partial=True).failure is None
    failure = stages.judge(*arguments).failure
    assert failure is not None
    assert failure.commands == ({"timeout": "node1"}, {"settle": True})


@pytest.mark.parametrize("lang", ["en", "zh"])
def test_every_scene_has_its_own_title(lang: str) -> None:
    assert len({stages.scene_title(name, lang) for name in SCENES}) == len(stages.SCENES)

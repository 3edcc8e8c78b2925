"""Departures from Figure 2: a warning while they do no harm, and a failure once they do."""

import json
from typing import Any

import pytest

from raftviz.lab import failure_file, grading, stages
from raftviz.lab.grading import Settings, run_stages
from raftviz.lab.reproduce import Reproduction
from raftviz.lab.retry import retry
from raftviz.simulation import programs
from tests.lab_tests.nodes import FAULTY, clocked, departing
from tests.lab_tests.nodes.raft import Json, Node
from tests.lab_tests.nodes.snapshots import BUGS
from tests.lab_tests.scenes import (
    CLUSTER,
    SCENES,
    HeedsOldLeaders,
    IgnoresTermInReplies,
    KeepsVote,
    StoresNothing,
    program,
)

pytestmark = pytest.mark.usefixtures("checked_pages")

MANUAL = {**CLUSTER, "timers": "manual"}


class AppliesAgain(departing.LiteralStep5):
    def follow_commit(self, leader_commit: int, last_new: int) -> None:
        super().follow_commit(leader_commit, last_new)
        self.last_applied = min(self.last_applied, self.commit_index)


class AppliesLate(departing.LiteralStep5):
    """Takes committed entries at once, but applies them only in its next step."""

    taken: tuple[Json, ...] = ()

    def handle(self, event: Json) -> Json:
        answer, due = super().handle(event), self.taken
        self.taken = tuple(each for each in answer["do"] if "apply" in each)
        return {**answer, "do": [*(each for each in answer["do"] if "apply" not in each), *due]}


class AppliesEarly(Node):
    def merge(self, previous: int, entries: list[Json]) -> None:
        super().merge(previous, entries)
        if entries:
            self.apply(previous + 1)


class LoyalOldLeader(IgnoresTermInReplies):
    def __init__(self) -> None:
        super().__init__(pre_vote=True, sticky=True)


class RetriesInOldTerm(IgnoresTermInReplies):
    def receive(self, sender: str, body: Json) -> None:
        super().receive(sender, body)
        if self.role == "leader" and body["term"] > self.term:
            self.replicate(sender)


class PreCandidateVotesAgain(departing.PreCandidateVotes):
    def can_vote(self, candidate: str) -> bool:
        return self.voted_for == self.name or super().can_vote(candidate)


class CampaignsInOldTerm(Node):
    def become_candidate(self) -> None:
        self.term -= self.voted_for not in (None, self.name)
        super().become_candidate()

    def can_vote(self, candidate: str) -> bool:
        return self.voted_for != self.name


class RepliesInOldTerms(departing.VotesInOldTerms):
    def on_request_vote(self, sender: str, body: Json) -> None:
        super().on_request_vote(sender, body)
        self.actions[-1]["body"]["term"] = body["term"]


class CountsBothGrants(departing.VotesInOldTerms, FAULTY["count-duplicate-votes"]):
    pass


class DatesItsVoteAndVotesTwice(departing.DatesItsVote, FAULTY["vote-twice"]):
    pass


class TimesOutAsLeader(departing.CampaignsAsLeader):
    on_append_entries_reply = Node.on_append_entries_reply


class SavesTermOnlyWithVote(departing.SavesTermLazily):
    saved_term = 0

    def persistent_state(self) -> Json:
        self.saved_term = self.term if self.voted_for else self.saved_term
        return {**super().persistent_state(), "term": self.saved_term}


class NeverSavesOwnVote(Node):
    def persistent_state(self) -> Json:
        vote = None if self.voted_for == self.name else self.voted_for
        return {**super().persistent_state(), "votedFor": vote}


class ClampsWhenSending(FAULTY["count-rejections"]):
    def replicate(self, peer: str) -> None:
        self.next_index[peer] = max(self.next_index[peer], 1)
        super().replicate(peer)


class WrapsNegativeIndexes(FAULTY["count-rejections"]):
    """Counts a negative index from the end, as Python does, which is harmless in an empty log."""

    def replace_log(self, index: int, entries: list[Json]) -> None:
        super().replace_log(index if index > 0 else max(len(self.log) + index, 1), entries)

    def merge(self, previous: int, entries: list[Json]) -> None:
        for offset, entry in enumerate(entries):
            super().merge(previous + offset, [entry])


HARMLESS = [
    (ClampsWhenSending, "late-rejections", "lab.next_index"),
    (departing.SavesTermLazily, "repaired-log", "lab.unsaved_term"),
    (departing.CampaignsAsLeader, "timer-resets", "lab.leader_campaigns"),
    (departing.VotesInOldTerms, "late-requests", "lab.late_request"),
    (departing.ObedientCandidate, "rival-candidates", "lab.candidate"),
    (departing.LiteralStep5, "agreement", "lab.commit_lowered"),
    (AppliesLate, "agreement", "lab.commit_lowered"),
    (departing.MatchesWhatIsCommitted, "rejoining", "lab.match"),
    (departing.MatchesWhatIsCommitted, "repaired-log", "lab.match"),
    (departing.PreCandidateVotes, "lost-leader", "lab.unused_vote"),
    (departing.DatesItsVote, "longer-log", "lab.kept_vote"),
    (departing.NeverCallsItselfCandidate, "first-leader", "lab.role"),
    (IgnoresTermInReplies, "deposed-leader", "lab.step_down"),
]


@pytest.mark.slow
@pytest.mark.parametrize(("node", "scene", "check"), HARMLESS)
def test_harmless_departure_fails_only_strict_checks(
    node: type[Node], scene: str, check: str
) -> None:
    result = stages.play_scene(program(node), SCENES[scene])
    assert result.failure is None, result.failure.text()
    (warning,) = result.warnings
    assert warning.check == check
    assert "Figure 2" in warning.text() and "图 2" in warning.text("zh")
    strict = stages.play_scene(program(node), SCENES[scene], strict=True)
    assert strict.failure is not None
    assert strict.warnings == ()


@pytest.mark.parametrize("node", ["count-rejections", WrapsNegativeIndexes])
def test_leader_that_sends_from_a_negative_next_index_fails(node: str | type[Node]) -> None:
    result = stages.play_scene(program(node), SCENES["late-rejections"])
    assert result.failure is not None
    assert result.warnings[0].check == "lab.next_index"


def test_obedient_candidate_with_a_clock_gets_a_warning() -> None:
    subject = clocked.program(departing.ObedientCandidate)
    result = stages.play_scene(subject, SCENES["rival-candidates"])
    assert (result.failure, [each.check for each in result.warnings]) == (None, ["lab.candidate"])


def test_warning_about_commit_index_asks_for_a_max() -> None:
    (warning,) = stages.play_scene(program(departing.LiteralStep5), SCENES["agreement"]).warnings
    assert "max(commitIndex" in warning.text() and "max(commitIndex" in warning.text("zh")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("node", "scene", "departure", "harm"),
    [
        (KeepsVote, "lost-leader", "lab.kept_vote", "lab.leader"),
        (LoyalOldLeader, "deposed-leader", "lab.step_down", "lab.leader"),
        ("reset-on-every-request", "denied-votes", "lab.timer_reset", "lab.leader"),
        (HeedsOldLeaders, "timer-resets", "lab.timer_reset", "lab.leader"),
        (AppliesAgain, "agreement", "lab.commit_lowered", "commitIndex within the log"),
        (TimesOutAsLeader, "first-leader", "lab.leader_campaigns", "lab.stable"),
    ],
)
def test_departure_is_the_first_wrong_step_of_the_harm_that_follows(
    node: str | type[Node], scene: str, departure: str, harm: str
) -> None:
    result = stages.play_scene(program(node), SCENES[scene])
    found = Reproduction.of(result)
    assert found is not None and found.mistake is not None
    assert (result.warnings[0].check, found.failure.check) == (departure, harm)
    assert found.mistake.seq <= found.failure.seq
    assert found.mistake.sentence.localize("en") == result.warnings[0].text() + "."
    assert stages.rejudge(program(node), found.failure).failure == found.failure


def assert_burst_is_blamed_on_ignored_term(run: stages.CheckedRun) -> None:
    found = Reproduction.of(run.outcome())
    assert found is not None and found.mistake is not None
    assert (found.failure.check, found.mistake.name) == ("lab.burst", "step_down")


@pytest.mark.slow
def test_departure_of_a_node_with_a_clock_is_named_although_no_time_passes() -> None:
    run = stages.CheckedRun(clocked.program(RetriesInOldTerm), 1, "search", MANUAL)
    run.play([{"timeout": "node1"}, {"settle": True}, {"isolate": "node1"}])
    run.play([{"timeout": "node2"}, {"settle": True}, {"partition": [["node1", "node3"]]}])
    run.play([{"heartbeat": "node1"}, {"settle": True}])
    assert_burst_is_blamed_on_ignored_term(run)


@pytest.mark.slow
def test_departure_is_named_although_it_comes_late_in_a_long_wait() -> None:
    run = stages.CheckedRun(program(RetriesInOldTerm), 1, "search", CLUSTER)
    run.play([{"timeout": "node1"}, {"settle": True}, {"timeout": "node2"}])
    run.play([{"drop": {"to": "node1"}}, {"delay": {"messages": {"to": "node3"}, "by": 3000}}])
    run.play([{"crash": "node2"}, {"network": {"latency": [0.01, 0.01]}}, {"advance": 4000}])
    assert_burst_is_blamed_on_ignored_term(run)


@pytest.mark.parametrize(
    ("node", "scene", "check"),
    [
        (StoresNothing, "no-majority", "lab.match"),
        ("small-quorum", "first-leader", "Election Safety"),
        ("clear-vote", "rival-candidates", "One vote a term"),
    ],
)
def test_harm_is_not_taken_for_a_departure(node: str | type[Node], scene: str, check: str) -> None:
    result = stages.play_scene(program(node), SCENES[scene])
    assert result.failure is not None
    assert (result.failure.check, result.warnings) == (check, ())


@pytest.mark.slow
@pytest.mark.parametrize(
    ("node", "scene", "check"),
    [
        ("trust-stale-replies+own-names", "earlier-term-replies", "Leader Completeness"),
        (RepliesInOldTerms, "late-requests", "Election Safety"),
        (CountsBothGrants, "late-requests", "Election Safety"),
        (DatesItsVoteAndVotesTwice, "rival-candidates", "One vote a term"),
        (SavesTermOnlyWithVote, "repaired-log", "Persisted before answered"),
        (NeverSavesOwnVote, "stalled-vote", "lab.saved"),
    ],
)
def test_harmful_relative_of_a_departure_fails(
    node: str | type[Node], scene: str, check: str
) -> None:
    failure = stages.run_scene(program(node), SCENES[scene])
    assert failure is not None
    assert failure.check == check


def test_vote_left_over_from_an_earlier_term_is_not_a_first_vote() -> None:
    run = stages.CheckedRun(program(departing.DatesItsVote), 2, "search", MANUAL)
    run.play([{"timeout": "node1"}, {"settle": True}, {"timeout": "node3"}])
    run.play([{"delay": {"messages": {"to": "node2"}, "by": 50}}, {"settle": True}])
    assert (run.failure, run.observer.state("node2").vote) == (None, "node3")


def test_leftover_vote_is_not_used_by_denying_its_candidate() -> None:
    run = stages.CheckedRun(program(departing.DatesItsVote), 2, "search", MANUAL)
    run.play([{"timeout": "node1"}, {"settle": True}, {"timeout": "node3"}])
    run.play([{"drop": {"to": "node2"}}, {"settle": True}, {"cut": ["node1", "node3"]}])
    run.play([{"write": {"key": "x", "value": 1, "to": "node3"}}, {"settle": True}])
    run.play([{"timeout": "node1"}, {"settle": True}])
    assert (run.observer.state("node2").term, run.observer.state("node2").vote) == (3, "node1")
    run.play([{"crash": "node3"}, {"restart": "node3"}, {"timeout": "node3"}, {"settle": True}])
    assert (run.observer.state("node2").term, run.observer.state("node2").vote) == (3, "node3")
    assert run.failure is None


@pytest.mark.parametrize("own_names", [False, True])
def test_node_may_lose_a_term_and_a_vote_that_nobody_relies_on(own_names: bool) -> None:
    subject = programs.InProcessProgram(
        lambda: departing.SavesTermLazily(own_names=own_names).handle
    )
    run = stages.CheckedRun(subject, 3, "search", MANUAL)
    run.play([{"timeout": "node3"}, {"settle": True}])
    run.play([{"timeout": "node1"}, {"drop": {"from": "node1"}}, {"crash": "node1"}])
    run.play([{"restart": "node1"}, {"timeout": "node2"}, {"settle": True}])
    state = run.observer.state("node1")
    assert (state.term, state.vote) == (2, "node2")
    assert (run.failure, list(run.warnings)) == (None, ["lab.unsaved_term"])


def test_winner_may_wait_for_the_save_of_its_own_vote() -> None:
    run = stages.CheckedRun(program(departing.SavesTermLazily), 3, "search", MANUAL)
    run.play([{"pause": {"disk": "node1"}}, {"isolate": "node3"}, {"timeout": "node1"}])
    run.do({"settle": True})
    assert (run.failure, run.observer.state("node1").role) == (None, "leader")


def test_applying_an_entry_that_was_never_committed_fails_at_once() -> None:
    failure = stages.run_scene(program(AppliesEarly), SCENES["agreement"])
    assert failure is not None
    assert failure.sentence.key == "broken.apply.early"


def test_leader_gets_no_warning_for_entries_that_its_follower_deleted() -> None:
    result = stages.play_scene(program("discards"), SCENES[BUGS["discards"][1]])
    assert result.failure is not None
    assert result.warnings == ()


def test_two_votes_fail_although_an_unused_one_came_between() -> None:
    run = stages.CheckedRun(program(PreCandidateVotesAgain), 1, "search", MANUAL)
    run.play([{"timeout": "node1"}, {"timeout": "node3"}, {"cut": ["node1", "node3"]}])
    run.play([{"deliver": {"to": "node2"}}, {"deliver": {"from": "node2"}}])
    run.play([{"deliver": {"from": "node1"}}, {"timeout": "node2"}])
    assert (run.failure, list(run.warnings)) == (None, ["lab.unused_vote"])
    run.do({"deliver": {"from": "node3"}})
    assert run.failure is not None
    assert (run.failure.check, run.failure.sentence.params["other"]) == ("One vote a term", "node3")


def test_vote_for_itself_fails_once_a_node_wins_with_it() -> None:
    run = stages.CheckedRun(program(CampaignsInOldTerm), 1, "search", MANUAL)
    run.play([{"timeout": "node1"}, {"drop": {"to": "node3"}}, {"deliver": {"to": "node2"}}])
    run.play([{"isolate": "node1"}, {"timeout": "node2"}])
    assert run.failure is None
    run.do({"settle": True})
    assert run.failure is not None
    assert run.failure.check == "One vote a term"


@pytest.mark.slow
def test_stage_keeps_each_warning_once(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(grading, "SHORT_SEARCH", 1)
    subject = program(departing.ObedientCandidate)
    (result,) = run_stages(subject, [1])
    assert (result.status, [each.check for each in result.warnings]) == (
        "passed",
        ["lab.candidate"],
    )
    (result,) = run_stages(subject, [1], Settings(strict=True))
    assert (result.status, result.warnings) == ("failed", ())


@pytest.mark.slow
def test_search_keeps_the_warning_of_an_earlier_task(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(grading, "TASK_SCHEDULES", 1)
    (result,) = run_stages(program(departing.LiteralStep5), [5], Settings(schedules=2))
    assert result.status == "passed"
    assert [each.check for each in result.warnings] == ["lab.commit_lowered"]


def saved_failure(subject: programs.Program, scene: str, strict: bool) -> dict[str, Any]:
    found = Reproduction.of(stages.play_scene(subject, SCENES[scene], strict=strict))
    assert found is not None
    return dict(json.loads(failure_file.dumps(found, "title", 1, 0)))


def test_failure_found_with_strict_checks_is_retried_with_them() -> None:
    subject = program(departing.NeverCallsItselfCandidate)
    saved = failure_file.loads(json.dumps(saved_failure(subject, "first-leader", strict=True)))
    assert retry(subject, saved, Settings(strict=False)).verdict == "still_fails"


@pytest.mark.slow
def test_file_that_does_not_name_its_checks_is_retried_with_strict_ones() -> None:
    subject = program(departing.LiteralStep5)
    content = saved_failure(subject, "agreement", strict=True)
    del content["failure"]["strict"]
    again = retry(subject, failure_file.loads(json.dumps(content)), Settings())
    assert again.verdict == "still_fails"


@pytest.mark.slow
def test_failure_is_fixed_once_only_its_departure_is_left() -> None:
    saved = failure_file.loads(json.dumps(saved_failure(program(AppliesAgain), "agreement", False)))
    subject = program(departing.LiteralStep5)
    again = retry(subject, saved, Settings())
    assert again.verdict == "fixed"
    assert [each.check for each in again.result.warnings] == ["lab.commit_lowered"]
    assert retry(subject, saved, Settings(strict=True)).result.status == "failed"


class CampaignsAtOnce(Node):
    """Starts an election on node1 without waiting for its first timeout."""

    def start(self, event: Json) -> None:
        super().start(event)
        if self.name == "node1" and not event["disk"]:
            self.on_election_timeout()


class CampaignsAtOnceAndVotesLate(CampaignsAtOnce, departing.VotesInOldTerms):
    """Also grants a request from an earlier term."""


@pytest.mark.parametrize("first", [[], [{"crash": "node1"}]])
def test_vote_for_a_node_that_campaigns_at_its_first_start_is_legal(first):
    run = stages.CheckedRun(program(CampaignsAtOnce), 1, "search", MANUAL)
    run.play([*first, {"settle": True}])
    assert run.observer.state("node2").vote == "node1"
    assert run.failure is None, run.failure.text()


def test_late_grant_of_a_request_from_the_first_start_is_a_warning():
    run = stages.CheckedRun(program(CampaignsAtOnceAndVotesLate), 1, "search", MANUAL)
    run.play([{"timeout": "node2"}, {"timeout": "node3"}, {"timeout": "node3"}])
    run.play([{"deliver": {"from": "node2", "to": "node3"}}])
    run.play([{"deliver": {"from": "node3", "to": "node2", "reply": True}}])
    run.play([{"deliver": {"from": "node1", "to": "node2"}}])
    assert (run.observer.state("node2").term, run.observer.state("node2").vote) == (2, "node1")
    assert run.failure is None, run.failure.text()

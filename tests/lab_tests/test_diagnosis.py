"""The diagnosis of a failure: which step it blames, which it never does, and where it is shown."""

import json
from pathlib import Path
from typing import Any

import pytest

from raftviz.errors import SessionError
from raftviz.lab import failure_file, reports, stages
from raftviz.lab.diagnosis import diagnose
from raftviz.lab.grading import Settings, StageResult
from raftviz.lab.reproduce import Reproduction
from raftviz.lab.retry import retry
from raftviz.server.content.library import LessonLibrary
from raftviz.server.content.recordings import RECORDING_LIMITS
from raftviz.server.content.saved_session import start_saved
from raftviz.server.wire.responses import SessionInfo
from raftviz.simulation import programs
from raftviz.utils.generators import finish
from tests.lab_tests.nodes.faulty import AlwaysTruncate
from tests.lab_tests.nodes.raft import Json, Node
from tests.lab_tests.scenes import (
    SCENES,
    NeverFollowsCommit,
    StoresNothing,
    TruncatesEagerly,
    VotesForLeader,
    failing,
    program,
)
from tests.lab_tests.scripted import Puppets, answer, entry

pytestmark = pytest.mark.usefixtures("checked_pages")

OLD_FAILURE = Path(__file__).parent / "traces" / "failure-without-diagnosis.json"


class MisstatesLastTerm(Node):
    def send(self, peer: str, kind: str, **fields: Any) -> None:
        lie = {"lastLogTerm": 99} if kind == "RequestVote" and self.log else {}
        super().send(peer, kind, **fields | lie)


class OmitsTermOnSuccess(StoresNothing):
    def send(self, peer: str, kind: str, **fields: Any) -> None:
        super().send(peer, kind, **fields | ({"term": 0} if fields.get("success") else {}))


class MisstatesTermOnSuccess(StoresNothing):
    def send(self, peer: str, kind: str, **fields: Any) -> None:
        lie = {"term": self.term - 1} if fields.get("success") else {}
        super().send(peer, kind, **fields | lie)


class OverstatesMatch(Node):
    """A follower that misleads a correct leader."""

    def send(self, peer: str, kind: str, **fields: Any) -> None:
        if fields.get("matchIndex"):
            fields["matchIndex"] += 1
        super().send(peer, kind, **fields)


class GrantsWithPreviousTerm(Node):
    """A safe node that replies with its term from before the request, and counts such votes."""

    def send(self, peer: str, kind: str, **fields: Any) -> None:
        super().send(peer, kind, **fields)
        if fields.get("voteGranted"):
            self.actions[-1]["body"]["term"] -= 1

    def on_request_vote_reply(self, sender: str, body: Json) -> None:
        super().on_request_vote_reply(sender, body | {"term": body["term"] + body["voteGranted"]})


class VotesInItsOldTerm(Node):
    """A voter that does not adopt the candidate's term, and a candidate that counts its vote."""

    def receive(self, sender: str, body: Json) -> None:
        if body["type"] == "RequestVote":
            self.send(sender, "RequestVoteReply", term=self.term, voteGranted=True)
        else:
            super().receive(sender, body | {"term": max(body["term"], self.term)})


class RepliesLate(Node):
    """A legal node that pipelines AppendEntries, and holds each reply until its next input."""

    held: tuple[Json, ...] = ()

    def send(self, peer: str, kind: str, **fields: Any) -> None:
        # Without matchIndex, nothing in a reply tells raftviz which request it answers.
        super().send(peer, kind, through=fields.pop("matchIndex", None), **fields)

    def matched(self, reply: Json) -> int:
        return reply["through"]

    def replicate(self, peer: str) -> None:
        super().replicate(peer)
        self.next_index[peer] = len(self.log) + 1

    def on_heartbeat_timeout(self) -> None:
        self.next_index = {peer: index + 1 for peer, index in self.match_index.items()}
        super().on_heartbeat_timeout()

    def order(self, saves: list[Json], others: list[Json]) -> list[Json]:
        replies = [a for a in others if a.get("body", {}).get("type") == "AppendEntriesReply"]
        due, self.held = self.held, tuple(replies)
        return [*saves, *due, *(action for action in others if action not in replies)]


def opened(content: str) -> SessionInfo:
    return finish(start_saved(json.loads(content), LessonLibrary([]), RECORDING_LIMITS, 1)).session


@pytest.mark.slow
@pytest.mark.parametrize(
    ("node", "scene", "mistake", "kind"),
    [
        ("vote-twice", "split-vote", "second_vote", "voted"),
        ("clear-vote", "rival-candidates", "cleared_vote", "state_reported"),
        ("count-stale-votes", "late-votes", "stale_vote", "message_delivered"),
        (VotesInItsOldTerm, "first-leader", "kept_term", "message_sent"),
        ("no-log-check+own-names", "outdated-candidate", "outdated_vote.index", "voted"),
        ("longest-log-wins", "longer-log", "outdated_vote.term", "voted"),
        (MisstatesLastTerm, "longer-log", "last_log_term", "message_sent"),
        ("unchecked-heartbeats", "rejoining", "unchecked.heartbeat", "message_sent"),
        ("never-truncate", "checked-heartbeats", "kept_conflict", "message_sent"),
        (StoresNothing, "agreement", "not_stored", "message_sent"),
        (OmitsTermOnSuccess, "agreement", "not_stored", "message_sent"),
        ("always-truncate", "late-append-entries", "deleted", "log_truncated"),
        ("commit-to-log-end", "partly-matching-log", "follower_commit", "index_changed"),
        ("commit-without-min", "rejoining", "follower_commit.missing", "index_changed"),
        (NeverFollowsCommit, "agreement", "ignored_commit", "message_sent"),
        ("match-own-log", "late-replies", "match_index", "index_changed"),
        ("trust-stale-replies", "earlier-term-replies", "match_index.stale", "index_changed"),
        ("keep-match-index", "reelected-leader", "match_index.kept", "index_changed"),
        ("commit-without-majority", "agreement", "no_majority", "index_changed"),
        ("commit-old-terms", "figure-8", "old_term", "index_changed"),
        ("reply-by-index", "overwritten-write", "other_entry", "client_reply"),
    ],
)
def test_blames_the_step_that_broke_the_rule(
    node: str | type[Node], scene: str, mistake: str, kind: str
) -> None:
    found = failing(node, scene)
    assert found.mistake is not None
    sentence, event = found.mistake.sentence, found.simulation.event_log[found.mistake.seq - 1]
    assert sentence.key.removesuffix(".one") == f"mistake.{mistake}"
    assert (event.kind, event.node) == (kind, sentence.params["node"])
    assert sentence.localize("zh") != sentence.localize("en")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("node", "scene"),
    [
        (TruncatesEagerly, "conflicting-logs"),
        (VotesForLeader, "checked-heartbeats"),
        (GrantsWithPreviousTerm, "first-leader"),
        (RepliesLate, "agreement"),
    ],
)
def test_legal_variation_is_not_blamed(node: type[Node], scene: str) -> None:
    failure, simulation = stages.play_scene(program(node), SCENES[scene])
    assert failure is None
    assert diagnose(simulation.event_log, 5, len(simulation.event_log)) is None


@pytest.mark.parametrize(
    ("node", "scene"),
    [(OverstatesMatch, "agreement"), ("never-truncate+own-names", "checked-heartbeats")],
)
def test_leader_is_not_blamed_for_what_a_follower_may_have_told_it(
    node: str | type[Node], scene: str
) -> None:
    mistake = failing(node, scene).mistake
    assert mistake is None or mistake.name == "follower_commit"


@pytest.mark.slow
def test_reply_with_a_wrong_term_is_not_taken_for_a_stale_one() -> None:
    _, simulation = stages.play_scene(program(MisstatesTermOnSuccess), SCENES["agreement"])
    mistake = diagnose(simulation.event_log, 2, len(simulation.event_log))
    assert mistake is None or mistake.name == "not_stored"


def test_kept_vote_is_not_blamed_as_a_vote_for_an_outdated_log() -> None:
    puppets = Puppets()
    puppets.play("node3", answer("follower", 1, "node2", log=[entry(1)]))
    puppets.play("node2", answer("candidate", 2, "node2", log=[]))
    puppets.elect("node1", 2, log=[entry(1)])
    heartbeat = {"send": "node3", "body": {"type": "Beat"}}
    puppets.play("node1", answer("leader", 2, "node1", [heartbeat]))
    puppets.play("node3", answer("follower", 2, "node2"), {"deliver": "all"})
    assert diagnose(puppets.sim.event_log, 2, len(puppets.sim.event_log)) is None


def test_term_that_decreases_is_not_blamed_as_a_second_vote() -> None:
    puppets = Puppets()
    puppets.play("node1", answer("candidate", 1, "node1"))
    puppets.play("node1", answer("follower", 2, "node3"))
    puppets.play("node1", answer("follower", 1, "node3"))
    assert "Terms never fall" in puppets.violated
    assert diagnose(puppets.sim.event_log, 5, len(puppets.sim.event_log)) is None


@pytest.mark.parametrize("seed", [2, 3, 4])
def test_commit_beyond_the_request_is_found_with_other_seeds(seed: int) -> None:
    played = stages.play_scene(program("commit-to-log-end"), SCENES["partly-matching-log"], seed)
    found = Reproduction.of(played)
    assert found and found.mistake and found.mistake.name == "follower_commit"


def test_only_steps_before_the_failure_and_rules_of_its_stage_count() -> None:
    found = failing("always-truncate", "late-append-entries")
    assert found.mistake is not None
    events = found.simulation.event_log
    cause = events[found.mistake.seq - 1].cause
    assert cause is not None
    assert diagnose(events, 2, cause - 1) is None
    assert diagnose(events, 1, len(events)) is None


def test_unseeded_timeout_is_located_at_the_timer() -> None:
    found = failing("unseeded-random", "two-runs-agree")
    event = found.simulation.event_log[found.failure.seq - 1]
    assert (event.kind, event.time) == ("timer_set", 0)


def test_state_that_outlives_start_is_located_where_the_runs_first_differ() -> None:
    found = failing("start-remembers", "start-forgets")
    assert found.simulation.event_log[found.failure.seq - 1].time == 0


def test_reports_and_the_saved_run_give_the_same_diagnosis() -> None:
    found = failing(AlwaysTruncate, "late-append-entries")
    assert found.mistake is not None
    result = StageResult(2, {found.failure.scene: "failed"}, finding=found)
    content = failure_file.dumps(found, "title", 1, 0)
    diagnosis = opened(content)["diagnosis"]
    assert diagnosis["event"] == found.mistake.seq
    opening = found.simulation.event_log[json.loads(content)["moment"]["event"] - 1]
    assert (opening.kind, opening.node) == ("message_sent", found.mistake.sentence.params["node"])
    for lang, (mistake, consequence) in diagnosis["paragraphs"].items():
        assert mistake == found.mistake.sentence.localize(lang)
        assert found.failure.text(lang) in consequence
        assert reports.failure_text(found, lang).startswith(f"{mistake}\n\n{consequence}")
        assert reports.stage_json(result, {}, lang)["failure"]["diagnosis"]["message"] == mistake
        assert f'message="{mistake}"' in reports.junit_xml([result], lang)
    assert failure_file.loads(content).check == found.failure.check


def test_rollback_is_not_headed_by_the_label_about_commit_index() -> None:
    found = failing("rolls-back", "late-snapshot")
    text = found.failure.text()
    assert reports.failure_paragraphs(found, "en") == [text]
    assert opened(failure_file.dumps(found, "title", 1, 0))["diagnosis"]["paragraphs"]["en"] == [
        text
    ]


def test_invalid_diagnosis_in_a_file_is_rejected() -> None:
    saved = json.loads(OLD_FAILURE.read_text("utf-8"))
    saved["failure"]["diagnosis"] = {"event": 1, "paragraphs": {"en": "text"}}
    with pytest.raises(SessionError, match=r"failure\.diagnosis"):
        opened(json.dumps(saved))


def test_failure_saved_without_a_diagnosis_opens_and_is_retried() -> None:
    content = OLD_FAILURE.read_text("utf-8")
    assert opened(content)["replayed"] == {"differs": []}
    subject: programs.Program = program("vote-twice")
    again = retry(subject, failure_file.loads(content), Settings())
    assert again.verdict == "still_fails"
    assert again.result.finding and again.result.finding.mistake

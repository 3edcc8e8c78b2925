"""Nothing is told forever, an explanation is given once, and a log's repair is told once."""

import re
from functools import partial

import pytest

from raftviz import Simulation
from raftviz.explain.story import series, teller
from tests.story.fault_scripts import PROTOCOLS, scripted_run
from tests.story.oracle import check_story
from tests.story.oracle_facts import record
from tests.story.oracle_series import SUMMARIES, outdated_ending, repetitions
from tests.story.runs import after, claims, elected, write

ENDLESS = {
    "latency": {"network": {"latency": [150, 250]}},
    "loss": {"network": {"loss": 0.6}},
    "total loss": {"network": {"loss": 1}},
    "three sides": {"partition": [["node1", "node2"], ["node3", "node4"], ["node5"]]},
    "slow heartbeats": {"option": {"heartbeat_interval": 400}},
}
"""Faults under which the cluster keeps trying."""


def endless_run(protocol: str, fault: str, seed: int, ms: int = 4000) -> Simulation:
    sim = Simulation(5, seed, protocol, timers="auto")
    sim.do({"advance": 500})
    sim.do(ENDLESS[fault])
    if protocol == "paxos":
        write(sim, "x", 1, 0, to="node1")
    sim.do({"advance": ms})
    return sim


def test_proposer_without_a_quorum_is_summarized_once() -> None:
    story = endless_run("paxos", "three sides", 1, 10_000).story()
    ballots = [each for each in story if each.kind == "campaign"]
    assert [list(claims(each)) for each in ballots] == [
        ["decree.prepare", "decree.minority"],
        ["decree.retry"],
        ["stuck.paxos", "decree.minority"],
    ]
    assert ballots[-1].messages == ()


def test_paused_acceptor_does_not_count_toward_a_proposers_quorum() -> None:
    sim = Simulation(3, 1, "paxos", timers="auto")
    after(sim, {"crash": "node2"}, {"pause": "node3"})
    write(sim, "x", 1, 0, to="node1")
    assert claims(sim.story()[-1])["decree.minority"] == {"count": 1, "needed": 2}


def test_a_third_retry_is_replaced_by_a_summary() -> None:
    story = endless_run("paxos", "total loss", 1).story()
    ballots = [each for each in story if each.kind == "campaign"]
    told = [next(iter(claims(each))) for each in ballots]
    assert told == ["decree.prepare", "decree.retry", "decree.retry", "stuck.paxos"]
    assert ballots[-1].reading
    assert ballots[-1].messages == ()


def test_a_series_gets_no_summary_after_another_proposers_own() -> None:
    sim = Simulation(3, 49, "paxos", timers="auto")
    after(sim, 500, *({"cut": {"from": node, "to": "node2"}} for node in ("node1", "node3")))
    write(sim, "x", 1, 5, to="node1", client="c1")
    write(sim, "x", 2, 3000, to="node2", client="c2")
    told = [(*each.nodes, claim) for each in sim.story() for claim in claims(each)]
    ballots = (each.data for each in sim.event_log if each.kind == "promised")
    assert len({each["to"] for each in ballots if each["by"] == "node1"}) > 3
    assert told.count(("node1", "decree.retry")) == series.MAX_TELLINGS
    assert [each for each in told if "stuck.paxos" in each] == [("node2", "stuck.paxos")]


def test_an_action_that_changes_the_cause_makes_a_sentence_news_again() -> None:
    sim = endless_run("paxos", "total loss", 1)
    assert after(sim, 2000) == []
    assert "decree.retry" in claims(*after(sim, {"network": {"loss": 0.9}}, 400))


def deaf_follower() -> Simulation:
    sim = elected(pre_vote=True, leader_stickiness=True)
    after(
        sim, {"cut": {"from": sim.leader, "to": "node1" if sim.leader != "node1" else "node2"}}, 900
    )
    return sim


def cut_off_follower(protocol: str, **options: bool) -> Simulation:
    sim = elected(protocol, **options)
    after(sim, {"isolate": "node1" if sim.leader != "node1" else "node2"}, 1200)
    return sim


SUMMARIZED = {
    "lost ballots": lambda: endless_run("paxos", "total loss", 1, 2000),
    "ballots without a quorum": lambda: endless_run("paxos", "three sides", 1, 2000),
    "slow network": lambda: endless_run("raft", "total loss", 1, 1500),
    "refused pre-votes": deaf_follower,
    "unanswered pre-votes": lambda: cut_off_follower("raft", pre_vote=True),
    **{name: partial(cut_off_follower, name) for name in ("raft", "multipaxos", "zab")},
}
"""Runs in which the story has summarized some node's retries."""


@pytest.mark.slow
@pytest.mark.parametrize("name", SUMMARIZED)
def test_summarized_retries_stay_untold_after_an_unrelated_action(name: str) -> None:
    sim = SUMMARIZED[name]()
    assert any(claim.startswith(SUMMARIES) for claim in claims(*sim.story()))
    other = "node5" if sim.leader != "node5" else "node4"
    moments = after(sim, {"crash": other}, 700)
    assert [each.kind for each in moments] == ["crash"]


@pytest.mark.parametrize("protocol", ["raft", "multipaxos", "zab"])
def test_retries_are_told_again_after_a_second_partition(protocol: str) -> None:
    sim = cut_off_follower(protocol)
    after(sim, {"heal": True}, 800)
    follower = next(node for node in sim.node_ids if node != sim.leader)
    assert "campaign.minority" in claims(*after(sim, {"isolate": follower}, 500))


def test_equal_requests_of_different_clients_are_not_repeats() -> None:
    sim = elected(nodes=3)
    write(sim, "x", 1)
    sim.do({"network": {"latency": [60, 60]}})
    for client in "abcd":
        after(sim, 20, {"read": {"key": "x", "client": client}})
    assert sum("read" in claims(each) for each in after(sim, 200)) == 4


def test_a_slow_series_is_summarized_only_once(monkeypatch: pytest.MonkeyPatch) -> None:
    sim = endless_run("paxos", "total loss", 1)
    first, second = (each.seq for each in sim.story() if "decree.retry" in claims(each))
    monkeypatch.setattr(series, "MEMORY", (second - first) * 5 // 2)
    assert sum("stuck.paxos" in claims(each) for each in sim.story()) <= 1


def test_failing_elections_end_with_a_summary_that_names_no_term() -> None:
    last = endless_run("raft", "latency", 1, 2500).story()[-1]
    assert "campaign.failing" in claims(last)
    assert not re.search(r"term \d", last.text)
    assert last.messages == ()


def test_a_later_leaders_lease_gets_the_short_form() -> None:
    options = {"read_mode": "lease", "check_quorum": True, "leader_stickiness": True}
    sim = elected(nodes=3, **options)
    assert "lease_changed.acknowledged" in claims(*sim.story())
    later = claims(*after(sim, {"crash": "leader"}, 1000))
    assert "lease" in later
    assert "lease_changed.acknowledged" not in later


def test_backing_up_is_told_once_per_repair() -> None:
    logs = {"node1": [1, 3, 3, 3], "node2": [1, 2, 2, 2], "node3": [1, 3, 3, 3]}
    given = {node: {"term": 3, "log": log} for node, log in logs.items()}
    sim = Simulation(3, given=given)
    moments = after(sim, {"timeout": "node1"}, {"settle": True})
    changes = (each.data for each in sim.event_log if each.kind == "index_changed")
    assert sum(each["why"] == "refused" for each in changes) == 3
    assert [each.nodes for each in moments if each.kind == "backtrack"] == [("node1", "node2")]


def test_oracle_notices_a_third_telling(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(series, "MAX_TELLINGS", 99)
    sim, steps = record(lambda: endless_run("paxos", "total loss", 1, 1500))
    assert any(repetitions(sim.story(), steps))


@pytest.mark.slow
@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_series_do_not_depend_on_where_a_teller_starts(
    protocol: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(teller, "WINDOW", 10)
    sim = endless_run(protocol, "three sides", 1, 15_000 if protocol == "paxos" else 4000)
    story, last = sim.story(), len(sim.event_log)
    for start in (last // 2, last * 3 // 4):
        assert sim.teller(start).read(last) == [each for each in story if each.seq > start]


@pytest.mark.sweep
@pytest.mark.parametrize("seed", range(5))
@pytest.mark.parametrize(
    ("protocol", "fault"),
    [
        (protocol, fault)
        for protocol in PROTOCOLS
        for fault in ENDLESS
        if (protocol, fault) != ("paxos", "slow heartbeats")
    ],
)
def test_endless_faults_are_not_told_forever(protocol: str, fault: str, seed: int) -> None:
    sim, steps = record(lambda: endless_run(protocol, fault, seed))
    story = sim.story()
    assert list(check_story(story, steps)) == []
    assert outdated_ending(story, steps) is None


@pytest.mark.sweep
@pytest.mark.parametrize("seed", range(10))
@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_scripted_faults_are_not_told_forever(protocol: str, seed: int) -> None:
    sim, steps = record(lambda: scripted_run(protocol, seed))
    assert list(repetitions(sim.story(), steps)) == []

"""The answer about the cluster leads with its most important lasting condition."""

from __future__ import annotations

import re
from dataclasses import replace

import pytest

from raftviz.cli.plain_output import explain_wait
from raftviz.narrate import catalog, describe_resolution, text
from raftviz.protocols.waits import Reason, phrase
from raftviz.server.room.diagnosis import serialize_wait
from raftviz.simulation import PROTOCOLS
from tests.diagnosis.waits import SETTLE, run
from tests.explanations.facts import Facts
from tests.explanations.oracle import check_situation
from tests.explanations.situations import false_claims

LED = ("raft", "multipaxos", "zab")
MAJORITY = ["node3", "node4", "node5"]
SPLIT = {"partition": [["node1", "node2"], MAJORITY]}
REELECT = (
    *({"timeout": node} for node in MAJORITY),
    {"timeout": "node3"},
    SETTLE,
    {"advance": 300},
)
WRITE = {"write": {"key": "y", "value": 2, "to": "node1"}}
LOSS, SLOW = {"network": {"loss": 0.3}}, {"network": {"latency": [100, 200]}}

CASES = {
    "healthy": ([], "idle"),
    "write": ([WRITE], "writing"),
    "follower down": ([{"crash": "node2"}], "commits peer.down.one"),
    "follower isolated": ([{"isolate": "node2"}], "commits cut.off.one"),
    "followers apart": ([{"cut": ["node2", "node3"]}, LOSS], "leads.loss cut.link"),
    "leader paused": ([{"pause": "node1"}], "leader.paused electors"),
    "leader's disk": ([{"pause": {"disk": "node1"}}, SLOW], "leader.disk slow"),
    "leader down": ([{"crash": "node1"}, LOSS], "leaderless peer.down.one loss"),
    "leader in a minority": ([SPLIT], "leader.alone cut.off.many electors"),
    "two leaders": ([SPLIT, WRITE, *REELECT], "commits cut.off.many stale.write"),
    "no quorum": ([{"crash": MAJORITY}], "no_quorum peer.down.many stale"),
    "no quorum and loss": ([{"crash": MAJORITY}, LOSS, SLOW], "no_quorum peer.down.many stale"),
    "one way": ([{"cut": {"from": "node1", "to": "node2"}}], "leads.cut cut.one_way"),
    "deaf": ([{"cut": {"from": n, "to": "node2"}} for n in MAJORITY], "commits cut.one_way"),
    "leader is deaf": (
        [{"cut": {"from": n, "to": "node1"}} for n in MAJORITY],
        "leader.alone cut.one_way",
    ),
    "bridge": ([{"cut": ["node1", "node2"]}, {"cut": ["node1", "node3"]}], "leads.cut cut.links"),
    "slow": ([SLOW], "leads.slow"),
    # The shortest election timeout is 150 ms.
    "round trip within the timeout": ([{"network": {"latency": [10, 70]}}], "idle"),
    "round trip beyond the timeout": ([{"network": {"latency": [10, 80]}}], "leads.slow"),
    "wiped": ([{"wipe": "node2"}, {"restart": "node2"}], "leads"),
}


def led(protocol, *commands, **settings):
    """Return five nodes that have elected node1 and then run the commands."""
    cluster = {"nodes": 5, "protocol": protocol, **settings}
    return run(cluster, [{"timeout": "node1"}, SETTLE, *commands])


def names(sim):
    """Return the short names of the sentences about the cluster, after checking their claims."""
    answers = sim.waiting()
    assert list(check_situation(Facts(sim, answers))) == []
    keys = (each.key.rpartition("waits.")[2] for each in answers[0].reason.said)
    return " ".join(key.removeprefix("cluster.") for key in keys)


@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_answer_about_the_cluster_is_true(protocol):
    assert false_claims(protocol, 0) + false_claims(protocol, 9) == []


@pytest.mark.parametrize(("commands", "expected"), CASES.values(), ids=CASES)
def test_protocols_agree_on_what_matters_most(commands, expected):
    assert {each: names(led(each, *commands)) for each in LED} == dict.fromkeys(LED, expected)


def test_every_sentence_about_the_cluster_is_used():
    used = names(led("raft", {"timeout": "node2"}, {"drop": "all"})).split()
    used += [name for _, expected in CASES.values() for name in expected.split()]
    own = {key for key in catalog() if key.startswith("waits.cluster.")}
    assert own - {f"waits.cluster.{name}" for name in used} == set()


@pytest.mark.parametrize("protocol", LED)
@pytest.mark.parametrize("fault", [SETTLE, SPLIT, {"crash": MAJORITY}])
def test_heartbeats_do_not_change_the_first_sentence(protocol, fault):
    sim = led(protocol, fault, {"advance": 1500}, timers="auto")
    first = sim.waiting()[0].reason.said[0]
    for _ in range(4):
        sim.do({"advance": 13})
        answer = sim.waiting()[0]
        assert (answer.reason.said[0], answer.passes) == (first, False)


@pytest.mark.parametrize("protocol", LED)
def test_election_passes_although_its_fault_lasts(protocol):
    sim = led(protocol, {"crash": "node1"}, timers="auto")
    answer = sim.waiting()[0]
    assert (answer.passes, answer.helps, answer.fault_lasts) == (True, (), True)
    assert serialize_wait(answer)["helps"] == list(answer.shortcut)
    assert text(describe_resolution(True, ())) not in explain_wait(answer, "en")
    while sim.waiting()[0].passes:
        sim.do({"step": 1})
    assert sim.leader


@pytest.mark.parametrize("protocol", LED)
def test_write_does_not_pass_while_a_fault_lasts(protocol):
    answer = led(protocol, {"crash": "node2"}, WRITE, timers="auto").waiting()[0]
    assert (answer.passes, answer.fault_lasts) == (False, True)


@pytest.mark.parametrize("protocol", LED)
def test_election_without_timers_or_a_quorum_does_not_pass(protocol):
    assert not led(protocol, {"crash": "node1"}).waiting()[0].passes
    assert (
        not led(protocol, {"crash": ["node1", "node2", "node3"]}, timers="auto").waiting()[0].passes
    )


def test_quorums_follow_the_configuration():
    small = {"election_quorum": 4, "commit_quorum": 2}
    assert names(led("raft", SPLIT, options=small)) == "commits cut.off.many"
    change = (WRITE, SETTLE, {"crash": ["node4", "node5"]}, {"reconfigure": MAJORITY}, SETTLE)
    assert names(led("raft", *change, options={"membership": "joint"})).startswith("no_quorum")


@pytest.mark.parametrize("protocol", ["raft", "multipaxos"])
def test_leader_that_is_rejected_is_not_called_unreachable(protocol):
    sim = led(protocol, {"crash": ["node4", "node5"]}, {"timeout": "node3"})
    assert names(sim).startswith("stale peer.down.many peer.")


def test_only_lost_entries_are_described_with_never():
    lost = {"lost", "unelectable", "outvoted"}
    for key, entry in catalog().items():
        if ("waits." in key or key.startswith("peer.")) and "never" in entry["text"].split():
            assert lost.intersection(key.split(".")), key


@pytest.mark.parametrize("language", ["en", "zh"])
def test_phrase_about_the_cluster_is_one_sentence(language):
    for key, entry in catalog(language).items():
        if key.startswith(("waits.cluster.", "waits.unstable.", "peer.")):
            assert not re.search(r"\. |。.", entry["text"]), key


@pytest.mark.parametrize("protocol", LED)
def test_election_without_a_quorum_is_not_a_matter_of_chance(protocol):
    assert "loss" not in names(led(protocol, {"crash": ["node1", "node2", "node3"]}, LOSS))


def test_advice_does_not_spell_out_a_repeated_step():
    once, twice = (text(describe_resolution(False, ({"timeout": "node1"},) * n)) for n in (1, 2))
    assert twice != once
    assert twice.count("node1") == 1


def test_changed_rule_leaves_only_facts():
    rules = {"follower_commit": "min(leaderCommit, myLastIndex)"}
    assert names(led("raft", SPLIT, options={"rules": rules})) == "leads cut.off.many voided.rules"


@pytest.mark.parametrize("protocol", LED)
def test_oracle_finds_false_answers(protocol):
    sim = led(protocol, SPLIT, *REELECT)
    lies = (
        phrase("waits.cluster.commits", node="node1", nodes=["node1", "node2"]),
        phrase("waits.cluster.stale", node=sim.leader),
        phrase("waits.cluster.no_quorum"),
    )
    answer = replace(sim.waiting()[0], reason=Reason(lies), passes=True, fault_lasts=False)
    assert [fault.kind for fault in check_situation(Facts(sim, [answer]))] == [
        "lasting fault passes",
        "lasting fault is not named",
        *(f"false prediction {each.key}" for each in lies),
    ]


@pytest.mark.parametrize("protocol", LED)
def test_caption_without_a_leader_simulates_no_election(protocol, monkeypatch):
    sim = led(protocol, {"crash": "node1"})
    (answer,) = (each for each in sim.waiting() if each.about == ("cluster",))
    for module in ("raft.waiting.elections", "paxos.waiting.leaders"):
        monkeypatch.delattr(f"raftviz.{module}.simulate_exchange")
    assert sim.summary().said[0] == answer.reason.said[0]


def test_minority_is_not_said_to_lack_a_quorum_under_a_changed_rule():
    sim = led("raft", {"crash": MAJORITY}, options={"rules": {"commit": "replicas >= 2"}})
    assert sim.summary().said[0].key == "waits.cluster.leads"
    sim.do(WRITE)
    assert any(event.kind == "applied" for event in sim.do(SETTLE))

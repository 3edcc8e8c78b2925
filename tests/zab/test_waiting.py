"""Stall diagnosis for ZAB: each scenario is explained, and the suggested fix works."""

import random

import pytest

from raftviz import Simulation
from raftviz.explain.narrate import wait_sources
from tests.campaigns import campaign
from tests.diagnosis.waits import (
    SETTLE,
    assert_diagnosis,
    assert_suggestion_helps,
    diagnosis_text,
    elected,
    last_moments,
    random_diagnoses,
    run,
    unused_phrases,
    written,
)
from tests.tables import for_each

ZAB = {"protocol": "zab"}
FIVE = {"protocol": "zab", "nodes": 5, "timing": {"latency": [12, 12]}}
NEXT = [{"timeout": "node2"}, {"timeout": "node3"}, SETTLE]
DELIVER = {"deliver": "all"}
CHECK_QUORUM = {"timer": {"node": "node1", "name": "check_quorum"}}


#: node1 has an unreplicated transaction and does not know that node2 is the leader.
OLD_LEADER = [*elected(), {"isolate": "node1"}, *written(client="ann"), *NEXT]
#: node1 has a majority of votes, but no other node has heard of its epoch yet.
ELECTED = [{"timeout": "node1"}, DELIVER, DELIVER, DELIVER]

#: node4 and node5 accepted an epoch from node3, which crashed, so only node2 follows node1.
LATER_EPOCH = [
    *elected(),
    {"partition": [["node1", "node2"], ["node3", "node4", "node5"]]},
    *({"timeout": node} for node in ("node3", "node4", "node5")),
    DELIVER, {"advance": 66}, DELIVER, DELIVER, {"drop": "all"}, {"crash": "node3"}, {"heal": True},
]  # fmt: skip

#: node1 chose epochs 1 and 2 and crashed before anyone heard of them. node2 then opened epoch 1.
EPOCH_NOBODY_HEARD = [
    *ELECTED, {"drop": "all"}, *({"timeout": f"node{n}"} for n in (1, 2, 3)), DELIVER, DELIVER, DELIVER,
    {"drop": "all"}, {"crash": "node1"}, *NEXT,
]  # fmt: skip

#: Each row: cluster settings, commands, subject, expected explanation, and suggested fix.
SITUATIONS = {
    "nobody looks for a leader": (
        ZAB, [], ("cluster",), "There is no leader.*A node starts looking for a leader when its election timer expires",
        [{"timeout": "node1"}],
    ),
    "two of three are down": (
        ZAB, [{"crash": "node1"}, {"crash": "node2"}], ("cluster",),
        "node1 and node2 are down.*a majority of node1, node2 and node3 must vote for it",
        [{"restart": "node1"}, {"timeout": "node1"}],
    ),
    "only one looks, and the other still follows the leader that is gone": (
        ZAB, [*elected(), {"crash": "node1"}, {"timeout": "node2"}, SETTLE], ("node", "node2"),
        "is voting for itself. It has counted 1 of the 2 required votes. node1 is down.", [{"timeout": "node3"}],
    ),
    "the others vote for a node that cannot hear them": (
        ZAB, [*({"cut": {"from": peer, "to": "node1"}} for peer in ("node2", "node3")), {"timeout": "node1"}, SETTLE],
        ("cluster",), "node2 and node3 vote for node1.*cannot hear",
        [{"timeout": "node2"}, {"timeout": "node3"}],
    ),
    "a follower of a leader that is gone": (
        ZAB, [*elected(), {"crash": "node1"}, {"timeout": "node2"}, SETTLE], ("node", "node3"),
        "node3 is still following node1, which is no longer the leader.", [{"timeout": "node3"}],
    ),
    "an epoch is on its way": (
        ZAB, ELECTED, ("cluster",), "node1 has enough votes.*needs 2 nodes.*counted 1", "passes",
    ),
    "an epoch was lost": (
        ZAB, [*ELECTED, {"drop": "all"}], ("node", "node1"), "needs 2 nodes to accept its epoch and has counted 1",
        [{"timeout": "node1"}],
    ),
    "a leader that nobody hears": (
        ZAB, [*elected(), {"isolate": "node1"}, *written(client="ann")], ("client", "ann"),
        "at index 1. node1 marks.*counted 1 of the 2 required replicas.*The links from node1 to",
        [{"heal": ["node1", "node2"]}, {"heartbeat": "node1"}],
    ),
    "a proposal was lost": (
        ZAB, [*elected(), {"write": {"key": "x", "value": 1}}, {"drop": "all"}], ("entry", "node1", 1, 1),
        "1 of the 2 required replicas.*sends its next heartbeat", [{"heartbeat": "node1"}],
    ),
    "a read that waits for its transaction": (
        ZAB, [*elected(), {"isolate": "node1"}, {"read": {"key": "x", "client": "ben"}}, SETTLE], ("client", "ben"),
        "ben's read waits until node1 commits the no-op transaction at index 1",
        [{"heal": ["node1", "node2"]}, {"heartbeat": "node1"}],
    ),
    "an old leader": (
        ZAB, OLD_LEADER, ("node", "node1"), "for epoch 1, but node2 is the leader for a later epoch, 2.",
        [{"heal": ["node2", "node1"]}, {"heartbeat": "node2"}],
    ),
    "an old leader's transaction": (
        ZAB, OLD_LEADER, ("entry", "node1", 1, 1),
        "never be committed because it is not in node2's history. node1 deletes",
        [{"heal": ["node2", "node1"]}, {"heartbeat": "node2"}],
    ),
    "an old leader's client": (
        ZAB, OLD_LEADER, ("client", "ann"), "Once node1 learns that it is no longer the leader, it tells ann",
        [{"heal": ["node2", "node1"]}, {"heartbeat": "node2"}],
    ),
    "a follower behind a cut": (
        ZAB, [*elected(), {"isolate": "node3"}, *written()], ("node", "node3"),
        "does not know of any committed transactions, while node1 has committed through index 1. The link from node1",
        [{"heal": ["node1", "node3"]}, {"heartbeat": "node1"}],
    ),
    "a request at a door": (
        ZAB, [*elected(), {"pause": "node1"}, *written(client="ann")], ("client", "ann"),
        "ann's request is queued at node1, which is paused.", [{"resume": "node1"}],
    ),
    "a transaction without a leader": (
        ZAB, [*elected(), {"isolate": "node1"}, *written(), {"crash": "node1"}], ("entry", "node1", 1, 1),
        "Only a leader can commit it. The next leader commits its entire history",
        [{"restart": "node1"}, {"heal": True}, {"timeout": "node1"}],
    ),
    "a leader of an epoch that is closed": (
        FIVE, [*LATER_EPOCH, *written(client="ann")], ("client", "ann"),
        "Only a leader can commit it.*because node3, node4 and node5 accepted a later epoch", [CHECK_QUORUM] * 2,
    ),
    "a leader that too few follow": (
        FIVE, LATER_EPOCH, ("cluster",), "node1 still thinks it is the leader.*node3, node4 and node5 accepted",
        [CHECK_QUORUM, CHECK_QUORUM, {"timeout": "node4"}],
    ),
    "a copy that is lost with its disk": (
        {**ZAB, "nodes": 5},
        [*elected(), *({"cut": ["node1", f"node{n}"]} for n in (3, 4, 5)), *written(), {"wipe": "node2"}],
        ("entry", "node1", 1, 1), "node1 still counts node2, although the entry is no longer stored there",
        [{"heal": ["node1", "node3"]}, {"heartbeat": "node1"}],
    ),
    "a leader that is idle": (ZAB, elected(), ("node", "node1"),
    "node1 is the leader and pings the other nodes", None),
}  # fmt: skip


@for_each("name", SITUATIONS)
def test_diagnosis_gives_the_reason_and_a_fix_that_works(name):
    assert_diagnosis(SITUATIONS[name])


def random_command(rng, sim):
    """Return a random command, which may be invalid in the current state."""
    one, other = rng.sample(sim.node_ids, 2)
    asked = {"key": "x", "client": rng.choice(("ann", "ben"))}
    return rng.choice((
        {"timeout": one}, {"timeout": one}, {"timeout": other}, SETTLE, SETTLE, SETTLE, {"heartbeat": one}, {"step": 2},
        DELIVER, {"write": {**asked, "value": 1}}, {"read": asked}, {"drop": "all"}, {"cut": [one, other]},
        {"isolate": one}, {"heal": True}, {"crash": one}, {"restart": one}, {"pause": one}, {"resume": one},
        {"pause": {"disk": one}}, {"resume": {"disk": one}}, {"snapshot": one},
    ))  # fmt: skip


@pytest.mark.slow
@pytest.mark.parametrize("seed", campaign(range(6)))
def test_suggested_fix_works_in_random_runs(seed):
    rng = random.Random(seed)
    sim = Simulation(rng.choice((3, 4, 5)), seed=seed, **ZAB)
    helped = 0
    for answers in random_diagnoses(sim, rng, random_command, 0.2):
        for answer in answers:
            wording = diagnosis_text(answer)
            assert all(
                source.startswith(("Zab paper, ", "ZooKeeper", "dissertation §6.2"))
                for source in wait_sources(answer.reason.phrases)
            ), wording
            if not answer.helps and not answer.passes:
                # An election that is under way needs no help, although the fault lasts.
                assert answer.reason.phrases[0].key.endswith((".idle", ".leaderless")), wording
                continue
            assert_suggestion_helps(sim, answer)
            helped += 1
    assert helped


OBSERVED = {**ZAB, "nodes": 4, "options": {"observers": ["node4"]}}
MISSED_WRITE = [*elected(), {"isolate": "node3"}, *written(), {"heal": True}]

#: Extra scenarios whose final states cover the remaining phrases.
EXTRA_SCENARIOS = [
    (ZAB, [*OLD_LEADER, {"crash": "node2"}]),
    (ZAB, [*OLD_LEADER, {"heal": True}, {"heartbeat": "node2"}, {"deliver": {"to": "node1"}}, {"drop": "all"}]),
    (ZAB, [*OLD_LEADER, {"write": {"key": "x", "value": 2}}, DELIVER, DELIVER, {"backup": "node1"},
     {"restore": "node1"}]),
    (ZAB, [*elected(), {"write": {"key": "x", "value": 1}}, DELIVER]),
    (ZAB, [{"timeout": "node1"}, DELIVER, {"deliver": {"to": "node1"}}]),
    ({**ZAB, "timers": "auto"}, [{"crash": "node3"}, {"advance": 270}]),
    ({**ZAB, "timers": "auto"}, [{"advance": 10}]),
    (ZAB, [*EPOCH_NOBODY_HEARD, {"restart": "node1"}, {"cut": ["node2", "node3"]}]),
    (FIVE, [*LATER_EPOCH, {"restart": "node3"}, {"timeout": "node3"}]),
    (FIVE, [*LATER_EPOCH, {"wipe": "node3"}, {"restart": "node3"}, {"crash": "node2"}]),
    (ZAB, [*elected(), {"pause": {"disk": "node1"}}, *written(client="ann"), {"crash": "node1"}]),
    (ZAB, [*elected(), {"pause": {"disk": "node1"}}, *written(client="ann")]),
    (ZAB, [*elected(), {"heartbeat": "node1"}]),
    (ZAB, [*elected(), *written(), {"isolate": "node3"}, *written()]),
    (ZAB, [*elected(), {"write": {"key": "x", "value": 1}}, {"deliver": {"reply": False}},
     {"deliver": {"to": "node1"}}]),
    (ZAB, [*elected(), *written(), {"crash": "node1"}, {"crash": "node2"}, {"restart": "node2"}]),
    (ZAB, [{"timeout": "node1"}, DELIVER]),
    (ZAB, [*ELECTED, DELIVER, DELIVER]),
    (OBSERVED, []),
    (OBSERVED, elected()),
    (OBSERVED, [*elected(), {"timeout": "node4"}, {"heartbeat": "node1"}, DELIVER]),
    (ZAB, [*elected(), {"sync": "node3"}]),
    (ZAB, [*elected(), {"write": {"key": "x", "value": 1}}, {"drop": "all"}, {"sync": "node3"}, DELIVER]),
    (ZAB, [*MISSED_WRITE, {"sync": {"to": "node3", "client": "bob"}}, DELIVER, DELIVER]),
    ({**ZAB, "options": {"bugs": ["epoch-before-history"]}},
     [{"crash": "node3"}, *elected(), *written(), {"restart": "node3"}, {"heartbeat": "node1"},
      *({"deliver": {"to": node}} for node in ("node3", "node1", "node3", "node1", "node3"))]),
    (FIVE, [*LATER_EPOCH, {"crash": "node5"}, *written()]),
    ({**ZAB, "timers": "auto", "options": {"bugs": ["store-after-gap"]}},
     [{"run_until": {"leader": True}}, {"advance": 100}, {"write": {"key": "x", "value": 1, "client": "ann"}},
      {"drop": {"type": "Proposal"}}, {"write": {"key": "x", "value": 2, "client": "bob"}}, {"advance": 40}]),
]  # fmt: skip


@pytest.mark.slow
def test_every_diagnosis_phrase_is_used():
    moments = last_moments(*SITUATIONS.values(), *EXTRA_SCENARIOS)
    asked = run(ZAB, [*elected(), {"write": {"key": "x", "value": 1}}])
    moments += [(asked, event.seq) for event in asked.events if event.kind == "client_request"]
    answered = run(ZAB, [*elected(), *written()])
    changes = ("phase_changed", "index_changed")
    moments += [(answered, event.seq) for event in answered.events if event.kind in changes]
    wiped = run(ZAB, [*elected(), *written(), {"wipe": "node3"}, {"crash": "node1"}])
    moments += [(wiped, wiped.events[-1].seq)]
    assert unused_phrases(moments, "zab.waits.", "peer.zab.") == []


@pytest.mark.slow
@pytest.mark.parametrize(
    ("start", "cut_off", "then"),
    [
        ([], [], [{"timeout": "node1"}, DELIVER]),
        ([], ["node2"], [{"timeout": "node1"}, DELIVER]),
        (elected(), ["node2", "node3"], [CHECK_QUORUM, CHECK_QUORUM]),
    ],
    ids=["no link is cut", "a majority is still heard", "the followers have not voted again"],
)
def test_unheard_votes_are_not_blamed_without_cause(start, cut_off, then):
    cuts = [{"cut": {"from": peer, "to": "node1"}} for peer in cut_off]
    sim = run(ZAB, [*start, *cuts, *then])
    assert "zab.waits.leader.unheard" not in [each.key for each in sim.waiting()[0].reason.phrases]

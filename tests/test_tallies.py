"""After each step, a node's tally counts only replies for its current attempt."""

import random

import pytest

from raftviz import Simulation
from raftviz.engine.changes import copy_view, put
from raftviz.explain.story.steps import steps

PROMISES = ("preparing", "promises", "Prepare", "term")
TALLIES = {
    "raft": [
        ("candidate", "votesGranted", "RequestVote", "term"),
        ("candidate", "votesRefused", "RequestVote", "term"),
    ],
    "paxos": [PROMISES, ("proposing", "acceptances", "Accept", "term")],
    "multipaxos": [PROMISES, ("leader", "acceptances", "Accept", "term")],
    "zab": [("looking", "votes", "Notification", "round")],
    "2pc": [("coordinator", "votes", "VoteRequest", "transaction")],
}
"""Each tally's role, field and message type, and the field that numbers the attempts."""


def run_partitions(sim, seed):
    rng = random.Random(seed)
    for turn, size in enumerate((2, 2, 3)):
        nodes = rng.sample(sim.node_ids, 5)
        sim.do({"partition": [nodes[:size], nodes[size:4], nodes[4:]]})
        for node in dict.fromkeys(("node1", nodes[0])):
            sim.do({"write": {"key": "x", "value": turn, "to": node, "client": f"{node}-{turn}"}})
        sim.do({"advance": 700})


def supporters(tally):
    return set().union(*tally.values()) if isinstance(tally, dict) else set(tally)


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(3))
@pytest.mark.parametrize("protocol", TALLIES)
def test_tally_counts_only_current_replies(protocol, seed):
    sim = Simulation(5, protocol=protocol, seed=seed, timers="auto")
    view, start = copy_view(sim.view()), len(sim.events)
    run_partitions(sim, seed)
    replies = {name: [] for name in sim.node_ids}
    counted = set()
    for step, _ in steps(sim.event_log, start, len(sim.events)):
        for event in step:
            for path, _, new in event.changes:
                put(view, path, copy_view(new))
            # ZAB's votes travel as notifications, not as replies.
            if event.kind == "message_delivered" and (event.data["reply"] or protocol == "zab"):
                replies[event.node].append(event.data)
        for name, node in view["nodes"].items():
            for role, field, message, number in TALLIES[protocol]:
                if node["state"] != role:
                    continue
                answers = (each for each in replies[name] if each["type"] == message)
                current = {each["from"] for each in answers if each[number] == node[number]}
                others = supporters(node[field]) - {name}
                assert others <= current, (step[-1].seq, name, field)
                counted |= others
    assert counted

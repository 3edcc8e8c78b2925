"""In every protocol, an acknowledged write takes effect, or a violation is reported."""

import random
from contextlib import suppress

import pytest

from raftviz import Error, Simulation
from raftviz.simulation import PROTOCOLS

SEEDS = range(40)
SETTLE = {"settle": True}


def attempt(sim, *commands):
    """Run the commands that the cluster accepts in its current state."""
    for command in commands:
        with suppress(Error):
            sim.do(command)


def run_with_faults(protocol, seed):
    """Return a random run in which each write has a key and a client of its own."""
    options = {"synchronous": seed % 2 == 0} if protocol == "primary-backup" else {}
    rng, sim = random.Random(seed), Simulation(3, seed, protocol, options=options)
    attempt(sim, {"timeout": "node1"}, SETTLE)
    for number in range(rng.randint(5, 30)):
        node, other = rng.sample(sim.node_ids, 2)
        write = {"write": {"key": f"k{number}", "value": number, "client": f"k{number}"}}
        moves = [
            *[[write, SETTLE], [write, {"advance": rng.randint(5, 40)}]] * 2,
            *[[{"restart": node}], [{"timeout": node}, SETTLE]] * 2,
            [{"write": {**write["write"], "to": node}}, SETTLE],
            [{"heartbeat": node}, SETTLE],
            [{"crash": node}],
            [{"wipe": node}, {"restart": node}],
            [{"backup": node}],
            [{"restore": node}, {"restart": node}],
            [{"cut": [node, other]}],
            [{"drop": {"to": node}}],
            [{"heal": True}],
        ]
        attempt(sim, *rng.choice(moves))
    return sim


def recover(sim):
    """Heal every fault, and let each node time out and the leader then reach the others."""
    attempt(sim, {"heal": True}, *({"restart": node} for node in sim.node_ids), SETTLE)
    for node in sim.node_ids * 2:
        attempt(sim, {"timeout": node}, SETTLE)
        for sender in sim.node_ids:
            attempt(sim, {"heartbeat": sender}, SETTLE)
    # A Raft leader commits earlier entries only with one of its own, and Paxos learns by proposing.
    for node in sim.node_ids:
        attempt(sim, {"write": {"key": "last", "value": 0, "to": node}}, SETTLE)
    attempt(sim, {"heartbeat": "leader"}, SETTLE)


def acknowledged(sim):
    """Return the keys of the random writes that succeeded, even if only during the recovery."""
    replies = sim.records("client_reply")
    return {each["client"] for each in replies if each["outcome"] == "ok"} - {"client"}


def stores(sim):
    """Return the stores that must be complete: the leader's, or else every learner's."""
    nodes = sim.node_ids[1:] if sim.protocol == "2pc" else [sim.leader]
    if sim.protocol == "paxos":  # Nothing tells an acceptor that has missed the chosen value.
        nodes = [node for node in sim.node_ids if sim.state(node)["commitIndex"]] or sim.node_ids
    return [sim.state(node)["stateMachine"] for node in nodes]


@pytest.mark.slow
@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_an_acknowledged_write_takes_effect_or_a_violation_is_reported(protocol):
    checked, wiped, lost = 0, 0, []
    for seed in SEEDS:
        sim = run_with_faults(protocol, seed)
        recover(sim)
        keys = acknowledged(sim)
        wiped += bool(keys) and any(each.get("wiped") for each in sim.records("crashed"))
        if keys and not sim.violations:
            checked += 1
            if not all(keys <= store.keys() for store in stores(sim)):
                lost.append(seed)
    assert not lost
    assert min(checked, wiped) >= len(SEEDS) // 8

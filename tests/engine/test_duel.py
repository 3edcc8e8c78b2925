"""The `duel` command: two nodes keep preempting each other, safely but without progress."""

from __future__ import annotations

from typing import Any

import pytest

from raftviz import Simulation
from raftviz.errors import CommandError
from tests.engine.runs import dump

DUEL = {"duel": ["node1", "node2"]}


def proposed(simulation: Simulation) -> list[int]:
    """Return the distinct terms of all Accept and AppendEntries requests, in order."""
    sent_terms = [
        event.data["term"]
        for event in simulation.events
        if event.kind == "message_sent"
        and event.data["type"] in ("Accept", "AppendEntries")
        and not event.data["reply"]
    ]
    return list(dict.fromkeys(sent_terms))


@pytest.mark.parametrize("nodes", [3, 5])
@pytest.mark.parametrize(
    ("protocol", "terms"),
    [("paxos", [11, 12, 21, 22]), ("multipaxos", [11, 12, 21, 22]), ("raft", [1, 2, 3, 4])],
)
def test_nodes_preempt_each_other_until_cluster_settles(
    protocol: str, terms: list[int], nodes: int
) -> None:
    simulation = Simulation(nodes, protocol=protocol)
    simulation.do(DUEL)
    assert proposed(simulation) == terms
    assert not any(node["commitIndex"] for node in simulation.view()["nodes"].values())
    simulation.do({"settle": True})
    assert proposed(simulation) == terms
    if protocol == "paxos":
        chosen = [node["stateMachine"] for node in simulation.view()["nodes"].values()]
        assert chosen in ([{"winner": "ann"}] * nodes, [{"winner": "bob"}] * nodes)
    assert simulation.violations == []


def test_duel_is_independent_of_random_latency() -> None:
    for seed in range(20):
        simulation = Simulation(protocol="paxos", seed=seed, timing={"latency": [1, 80]})
        simulation.do(DUEL)
        assert proposed(simulation) == [11, 12, 21, 22]


def test_duel_can_repeat_and_ends_with_automatic_timers() -> None:
    simulation = Simulation(protocol="paxos", timers="auto")
    for _ in range(5):
        simulation.do(DUEL)
    assert len(proposed(simulation)) == 20
    simulation.do({"run_until": {"committed": 1, "within": 200}})


def test_duel_can_be_forked_midway() -> None:
    simulation = Simulation(protocol="paxos")
    simulation.do(DUEL)
    middle = simulation.fork(at=len(simulation.events) // 2)
    middle.do({"settle": True})
    assert (
        dump(middle)[: len(simulation.events) // 2]
        == dump(simulation)[: len(simulation.events) // 2]
    )
    assert middle.violations == []


@pytest.mark.parametrize(
    ("before", "duel", "message"),
    [
        (
            [],
            ["node1", "node1"],
            "duel: node1 cannot duel with itself; specify two different nodes",
        ),
        ([{"crash": "node2"}], ["node1", "node2"], "duel: node2 is down"),
        (
            [{"write": {"key": "x", "value": 1}}, {"settle": True}],
            ["node1", "node2"],
            "duel: node1 has nothing left to propose; start the duel before a value is chosen",
        ),
    ],
)
def test_invalid_duel_is_rejected(before: list[Any], duel: list[str], message: str) -> None:
    simulation = Simulation(protocol="paxos")
    for command in before:
        simulation.do(command)
    events = len(simulation.events)
    with pytest.raises(CommandError) as refused:
        simulation.do({"duel": duel})
    assert str(refused.value).startswith(message)
    assert len(simulation.events) == events

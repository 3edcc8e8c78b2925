"""State lines of the partition scenario under Paxos and Multi-Paxos."""

from __future__ import annotations

from raftviz import Simulation
from tests.engine.runs import lines

HELD = "log: [(set, key=value)]"
APPLIED = f"{HELD}, commitIndex: 1, stateMachine: {{key: value}}"


def test_partition_scenario_under_multi_paxos() -> None:
    simulation = Simulation(protocol="multipaxos")
    settle = {"settle": True}
    empty = "state: follower, ballot: 0, log: []"
    assert lines(simulation) == [empty] * 3
    asked = lines(simulation, {"timeout": "node1"})
    assert asked == ["state: preparing, ballot: 11, log: []", empty, empty]
    assert lines(simulation, settle) == [
        "state: leader, ballot: 11, log: []",
        "state: follower, ballot: 11, log: []",
        "state: follower, ballot: 11, log: []",
    ]
    write = {"write": {"key": "key", "value": "value"}}
    alone = [{"isolate": "node3"}, {"timeout": "node3"}, {"timeout": "node3"}]
    assert lines(simulation, *alone, write) == [
        f"state: leader, ballot: 11, {HELD}",
        "state: follower, ballot: 11, log: []",
        "state: preparing, ballot: 23, log: []",
    ]
    assert lines(simulation, settle) == [
        f"state: leader, ballot: 11, {APPLIED}",
        f"state: follower, ballot: 11, {HELD}, commitIndex: 0, stateMachine: {{}}",
        "state: preparing, ballot: 23, log: []",
    ]
    beat = {"heartbeat": "node1"}
    assert lines(simulation, beat, settle, {"heal": True}, beat, settle) == [
        f"state: follower, ballot: 23, {APPLIED}",
        f"state: follower, ballot: 11, {APPLIED}",
        "state: preparing, ballot: 23, log: []",
    ]
    other = simulation.fork()
    assert lines(simulation, {"timeout": "node1"}, settle) == [
        f"state: leader, ballot: 31, {APPLIED}",
        f"state: follower, ballot: 31, {APPLIED}",
        f"state: follower, ballot: 31, {APPLIED}",
    ]
    assert lines(other, {"timeout": "node3"}, settle)[2] == f"state: leader, ballot: 33, {APPLIED}"
    assert not simulation.violations and not other.violations


def test_partition_scenario_under_single_decree_paxos() -> None:
    simulation = Simulation(protocol="paxos")
    write = {"write": {"key": "key", "value": "value", "to": "node1"}}
    empty = "state: acceptor, ballot: 0, log: []"
    asked = lines(simulation, {"isolate": "node3"}, write)
    assert asked == ["state: preparing, ballot: 11, log: []", empty, empty]
    assert lines(simulation, {"deliver": {"to": "node2"}}, {"deliver": {"to": "node1"}}) == [
        f"state: proposing, ballot: 11, {HELD}",
        "state: acceptor, ballot: 11, log: []",
        empty,
    ]
    assert lines(simulation, {"deliver": {"to": "node2"}}, {"deliver": {"to": "node1"}}) == [
        f"state: acceptor, ballot: 11, {APPLIED}",
        f"state: acceptor, ballot: 11, {HELD}, commitIndex: 0, stateMachine: {{}}",
        empty,
    ]
    late = {"write": {"key": "other", "value": "thing", "to": "node3", "client": "late"}}
    state_lines = lines(simulation, {"settle": True}, {"heal": True}, late, {"settle": True})
    assert state_lines == [f"state: acceptor, ballot: 13, {APPLIED}"] * 3
    assert simulation.view()["clients"]["late"]["why"] == "different_value"

"""What a clause of the rules is there for that no deliberate mistake leaves out: without it, a property falls."""

from __future__ import annotations

import pytest

from raftviz.paxos import learning
from tests.paxos.lab import Lab

Patch = pytest.MonkeyPatch


def learned_over_an_older_value() -> Lab:
    """In ballot 13 only node3 has Z. X is chosen in 21; node2 has accepted it there, and learns it under 31.
    Then node1 is gone, and node2 has restarted: node3 finds out from its disk what has to be proposed.
    """
    lab = Lab(3)
    lab.fire(3)
    lab.settle(2, 3)
    lab.write(3, "Z")
    lab.take()
    for _ in range(2):
        lab.fire(1)
        lab.settle(1, 2)
    lab.write(1, "X")
    lab.settle(1, 2)
    assert lab.outcome("X") == "ok"
    lab.fire(2)
    lab.take()
    lab.fire(1, "heartbeat")
    lab.settle(1, 2)
    lab.fire(1)
    lab.settle(1, 2)
    assert (lab.role(1), lab.commit_index(2)) == ("leader", 1)
    lab.crash(1)
    lab.crash(2)
    lab.restart(2)
    for _ in range(3):
        lab.fire(3)
        lab.settle(2, 3)
    return lab


def test_what_is_learned_weighs_as_much_as_what_was_accepted(monkeypatch: Patch) -> None:
    lab = learned_over_an_older_value()
    assert (lab.machine(3), lab.broken) == ({"key": "X"}, [])
    monkeypatch.setattr(learning, "higher_ballot", lambda held, learned: learned.with_ballot(0))
    lab = learned_over_an_older_value()
    assert lab.machine(3) == {"key": "Z"}
    assert {"Chosen stays", "Agreement"} <= {each.property for each in lab.broken}

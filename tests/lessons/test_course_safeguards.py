"""What the lessons say that leader stickiness, PreVote and CheckQuorum help against, and what not."""

from __future__ import annotations

import pytest

from raftviz import Simulation
from tests.lessons.test_course import at, leaders, step
from tests.lessons.test_course_properties import data


@pytest.mark.parametrize(
    ("safeguard", "helps"),
    [(None, False), ("check_quorum", False), ("pre_vote", True), ("leader_stickiness", True)],
)
def test_what_keeps_a_deaf_follower_from_deposing_leaders(
    safeguard: str | None, helps: bool
) -> None:
    options = {safeguard: True} if safeguard else {}
    simulation = Simulation(3, seed=1, timers="auto", options=options)
    simulation.do({"run_until": {"leader": True}})
    simulation.do({"advance": 200})
    (leader,) = leaders(simulation)
    deaf = next(name for name in simulation.node_ids if name != leader)
    for name in simulation.node_ids:
        if name != deaf:
            simulation.do({"cut": {"from": name, "to": deaf}})
    simulation.do({"advance": 2000})
    deposed = data(simulation, "role_changed", to="follower", **{"from": "leader"})
    assert (deposed == []) == helps
    assert simulation.violations == []


def test_one_refusal_of_two_does_not_stop_a_precandidate() -> None:
    """node2 has not heard from the leader for a while, so it says yes where node1 says no."""
    simulation = at("prevote", step("prevote", "Now with PreVote") + 1)
    simulation.do({"cut": {"from": "node1", "to": "node2"}})
    simulation.do({"advance": 200})
    simulation.do({"timeout": "node3"})
    simulation.do({"settle": True})
    answers = data(simulation, "pre_voted", **{"for": "node3"})
    assert {each["node"]: each["granted"] for each in answers} == {
        "node1": False,
        "node2": True,
        "node3": True,
    }
    assert leaders(simulation) == ["node3"]


def test_a_disregarded_request_for_a_vote_raises_no_term() -> None:
    simulation = at("election")
    simulation.do({"timeout": "node3"})
    simulation.do({"settle": True})
    assert [simulation.state(name)["term"] for name in simulation.node_ids] == [1, 1, 2]
    assert leaders(simulation) == ["node1"]


def test_what_a_deaf_leader_does_not_know_to_be_committed_survives_it() -> None:
    simulation = at("check-quorum", step("check-quorum", "On three nodes") + 1)
    assert simulation.state("node1")["commitIndex"] == 1
    simulation.do({"crash": "node1"})
    simulation.do({"option": {"noop_on_election": True}})
    simulation.do({"timeout": "node3"})
    simulation.do({"settle": True})
    assert simulation.state("node3")["stateMachine"] == {"x": 2}

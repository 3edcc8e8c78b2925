"""Search for a witness: a Raft run that starts with empty logs and ends in a given state.

Only the simulated run counts, so a poor plan can miss a witness but cannot invent one.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from itertools import count
from typing import Any

from raftviz.engine.core.rng import stream
from raftviz.possible.plan import Goal, Log, PlannedTerm, find_plan
from raftviz.practice.runs import Run
from raftviz.protocols.base import NodeId
from raftviz.raft.types import Role
from raftviz.simulation import Simulation
from raftviz.utils.yielding import yield_between, yield_point

MAX_TERM = 30

States = Mapping[NodeId, Mapping[str, Any]]


def reason_not_to_search(given: States, options: Mapping[str, object]) -> str | None:
    """Return what puts a state beyond the search: "options", "commit", "term", or nothing."""
    if options:
        return "options"
    if any(each.get("commitIndex") for each in given.values()):
        return "commit"
    return "term" if any(each["term"] > MAX_TERM for each in given.values()) else None


def find_witness(given: States) -> Simulation | None:
    """Return a run that ends with the terms, logs and commit indexes in `given`, if one is found."""
    if reason_not_to_search(given, {}):
        return None
    goals = {node: Goal(tuple(state["log"]), state["term"]) for node, state in given.items()}
    plan = find_plan(goals)
    if plan is None:
        return None
    options = {"max_entries_per_append": 1} if _splits_inherited_entries(plan) else {}
    run = Run(stream(0, "witness"), list(given), options=options)
    values = count(1)  # Conflicting entries must not look like the same write.
    for planned in plan:
        _elect(run, planned, [node for node in goals if goals[node].term == planned.term])
        _write_and_replicate(run, planned, values)
        run.drop_messages()
    for node, goal in goals.items():
        if "commitIndex" in given[node] and run.state(node).volatile.commit_index:
            run.reboot(node)
        _reach_term(run, node, goal.term)
    run.drop_messages()
    reached = {node: Goal(tuple(run.log(node)), run.term(node)) for node in goals}
    return run.sim.fork() if reached == goals else None  # `run.sim` is released with `run`.


def _splits_inherited_entries(plan: Sequence[PlannedTerm]) -> bool:
    """Return whether a follower must get only some of the entries that its leader inherited."""
    before: Mapping[NodeId, Log] = {}
    for planned in plan:
        inherited = len(before.get(planned.leader, ()))
        for node, log in planned.logs.items():
            if log != before.get(node, ()) and len(log) < inherited:
                return True
        before = planned.logs
    return False


def _elect(run: Run, planned: PlannedTerm, staying: Sequence[NodeId]) -> None:
    """Elect a term's leader. The nodes that are `staying` in the term also hear of it."""
    _reach_term(run, planned.leader, planned.term)
    for node in run.others(planned.leader):
        if node in planned.voters or node in staying:
            run.do({"deliver": {"from": planned.leader, "to": node, "type": "RequestVote"}})
            run.deliver(node, planned.leader)


def _reach_term(run: Run, node: NodeId, term: int) -> None:
    """Let a node time out until it is in `term`. A reply from a later term saves some timeouts."""
    while run.term(node) < term:
        yield_point()
        run.drop_messages()
        is_leader = run.state(node).role is Role.LEADER
        own = run.term(node) if is_leader else run.term(node) + 1
        ahead = [each for each in run.nodes if own < run.term(each) < term]
        if is_leader and not ahead:
            run.reboot(node)
            continue
        run.do({"heartbeat" if is_leader else "timeout": node})
        if ahead:
            peer = max(ahead, key=run.term)
            run.deliver(node, peer)
            run.deliver(peer, node)


def _write_and_replicate(run: Run, planned: PlannedTerm, values: Iterator[int]) -> None:
    """Write a term's entries. Each follower is served as soon as the leader has what it needs."""
    leader = planned.leader
    inherited = len(run.log(leader))
    for length in yield_between(range(inherited, len(planned.logs[leader]) + 1)):
        if length > inherited:
            run.do({"write": {"key": "x", "value": next(values), "to": leader}})
        for node in run.others(leader):
            wanted = list(planned.logs[node])
            while len(wanted) <= length and run.log(node) != wanted:
                yield_point()
                run.deliver(leader, node)
                run.deliver(node, leader)

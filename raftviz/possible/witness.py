"""Search for a witness: a Raft run that starts with empty logs and ends in a given state.

Only the replayed run counts, so a poor plan can miss a witness but cannot invent one.
"""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from itertools import islice, product
from typing import Any

from raftviz.errors import Error
from raftviz.protocols.base import NodeId
from raftviz.simulation import Simulation
from raftviz.utils.yielding import yield_point

MAX_PLANS = 6
MAX_TERM = 30

Log = list[int]
States = Mapping[NodeId, Mapping[str, Any]]


def find_witness(given: States) -> Simulation | None:
    """Return a run that ends with the terms, logs and commit indexes in `given`, if one is found."""
    if any(each["term"] > MAX_TERM or each.get("commitIndex") for each in given.values()):
        return None
    # A term's leader holds the longest log that ends in that term.
    prefixes = [each["log"][: n + 1] for each in given.values() for n in range(len(each["log"]))]
    longest = {log[-1]: log for log in sorted(prefixes, key=lambda log: (log[-1], len(log)))}
    candidates = [_candidates(given, log) for log in longest.values()]
    for leaders in islice(product(*candidates), MAX_PLANS):
        with suppress(Error):  # A command that the cluster rejects only rules out this plan.
            run = _replay(given, list(zip(leaders, longest.values(), strict=True)))
            if all(_has_state(run, node, state) for node, state in given.items()):
                return run
    return None


def _candidates(given: States, log: Log) -> list[NodeId]:
    """Return the nodes that could have written `log`, starting with those that still hold it."""
    able = [
        node
        for node, state in given.items()
        if state["term"] >= log[-1] and not _starts_with(log[:-1], state["log"])
    ]
    return sorted(able, key=lambda node: not _starts_with(given[node]["log"], log))


def _replay(given: States, reigns: list[tuple[NodeId, Log]]) -> Simulation:
    """Let each leader write its log. Nodes get entries as late as they can, to stay able to vote."""
    run = Simulation(list(given), timers="manual", options={"max_entries_per_append": 1})
    needs = [(node, state["log"], state["term"]) for node, state in given.items()]
    needs += [(node, [each for each in log if each < log[-1]], log[-1] - 1) for node, log in reigns]
    for position, (leader, log) in enumerate(reigns):
        term = log[-1]
        _raise_term(run, leader, term)
        for voter in given:
            if voter != leader and given[voter]["term"] >= term:
                _exchange(run, leader, voter)
        for _ in range(log.count(term)):
            run.do({"write": {"key": "x", "value": term, "to": leader}})
        later = [each for _, each in reigns[position + 1 :]]
        for node, wanted, deadline in needs:
            can_wait = any(each[-1] <= deadline and _starts_with(each, wanted) for each in later)
            if node != leader and term <= deadline and _starts_with(log, wanted) and not can_wait:
                _replicate(run, leader, node, wanted)
    for node, state in given.items():
        _raise_term(run, node, state["term"])
    return run


def _raise_term(run: Simulation, node: NodeId, term: int) -> None:
    """Restart a node, which resets its commit index, and let it time out until it is in `term`."""
    run.do({"crash": node})
    run.do({"restart": node})
    for _ in range(term - run.state(node)["term"]):
        _drop_all(run)
        run.do({"timeout": node})


def _replicate(run: Simulation, leader: NodeId, node: NodeId, wanted: Log) -> None:
    """Send one AppendEntries at a time. Each index takes at most one rejection and one success."""
    for _ in range(2 * len(_log(run, leader))):
        if _starts_with(_log(run, node), wanted):
            return
        _drop_all(run)
        run.do({"heartbeat": leader})
        _exchange(run, leader, node)


def _exchange(run: Simulation, sender: NodeId, receiver: NodeId) -> None:
    yield_point()
    run.do({"deliver": {"from": sender, "to": receiver}})
    run.do({"deliver": {"from": receiver, "to": sender}})


def _drop_all(run: Simulation) -> None:
    yield_point()
    with suppress(Error):  # Nothing may be in flight.
        run.do({"drop": "all"})


def _has_state(run: Simulation, node: NodeId, state: Mapping[str, Any]) -> bool:
    found = run.state(node)
    return (found["term"], found["commitIndex"], _log(run, node)) == (
        state["term"],
        0,
        state["log"],
    )


def _log(run: Simulation, node: NodeId) -> Log:
    return [entry["term"] for entry in run.state(node)["log"]]


def _starts_with(log: Log, prefix: Log) -> bool:
    return log[: len(prefix)] == prefix

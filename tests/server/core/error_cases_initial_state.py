"""Triggers for errors in initial states and injected messages; see error_cases.py."""

from collections.abc import Callable
from typing import Any

from raftviz.errors import Error
from raftviz.simulation import Simulation

LEADER = {"state": "leader", "term": 2}


def node_state_case(**state: Any) -> Callable[[], Error]:
    """Return a case with an invalid initial state for node1."""
    return cluster_state_case(node1=state)


def cluster_state_case(**states: Any) -> Callable[[], Error]:
    """Return a case with invalid initial states in a three-node cluster."""
    return lambda: _catch_error(lambda: Simulation(nodes=3, given=states))


def message_case(**message: Any) -> Callable[[], Error]:
    """Return a case that injects an invalid message."""
    ends = {"from": "node1", "to": "node2"}
    return lambda: _catch_error(lambda: Simulation(nodes=3).do({"inject": {**ends, **message}}))


def entries_case(*entries: Any) -> Callable[[], Error]:
    """Return a case that injects an AppendEntries with invalid entries."""
    return message_case(type="AppendEntries", term=1, entries=list(entries))


def snapshot_case(**fields: Any) -> Callable[[], Error]:
    """Return a case that injects an InstallSnapshot with invalid fields."""
    last = {"lastIncludedIndex": 1, "lastIncludedTerm": 1}
    return message_case(type="InstallSnapshot", term=1, **last, **fields)


def _catch_error(act: Callable[[], object]) -> Error:
    try:
        act()
    except Error as error:
        return error
    raise AssertionError("expected an error")


CAUSES: dict[str, Callable[[], Error]] = {
    "a log that is none": node_state_case(log=1),
    "an entry that is none": node_state_case(log=["x"]),
    "an entry of no kind": node_state_case(log=[None]),
    "an entry out of its place": node_state_case(log=[{"term": 1, "index": 5}]),
    "an entry of a strange term": node_state_case(log=[{"term": "x"}]),
    "an entry of a term below 0": node_state_case(log=[{"term": -1}]),
    "an entry of two keys": node_state_case(log=[{"term": 1, "set": {"x": 1, "y": 2}}]),
    "a deletion of no key": node_state_case(log=[{"term": 1, "delete": 1}]),
    "a set of no kind": node_state_case(log=[{"term": 1, "set": 1}]),
    "an exchange of no kind": node_state_case(
        log=[{"term": 1, "cas": {"key": "x", "value": None}}]
    ),
    "members of no kind": node_state_case(log=[{"term": 1, "configuration": {"members": 1}}]),
    "a member of no kind": node_state_case(log=[{"term": 1, "configuration": {"members": [1]}}]),
    "a term that falls": node_state_case(log=[2, 1]),
    "a state that is none": cluster_state_case(node1=1),
    "a field of no state": node_state_case(terms=1),
    "a term that is none": node_state_case(term="x"),
    "a commit beyond the log": node_state_case(commitIndex=3),
    "a vote for nobody": node_state_case(votedFor="node9"),
    "members that are none": node_state_case(members=1),
    "members given twice": node_state_case(members=["node1", "node1"]),
    "a member that is a stranger": node_state_case(members=["node9"]),
    "a snapshot that is none": node_state_case(snapshot=1),
    "a field of no snapshot": node_state_case(snapshot={"terms": 1}),
    "a snapshot of no index": node_state_case(snapshot={"index": 0}),
    "a store that is none": node_state_case(snapshot={"index": 1, "term": 1, "stateMachine": 1}),
    "a value that is none": node_state_case(
        snapshot={"index": 1, "term": 1, "stateMachine": {"x": None}}
    ),
    "indexes that are none": node_state_case(**LEADER, matchIndex=1),
    "an index of a stranger": node_state_case(**LEADER, matchIndex={"node9": 0}),
    "an index beyond the log": node_state_case(**LEADER, matchIndex={"node2": 9}),
    "an index not above another": node_state_case(
        **LEADER, log=[1, 2], matchIndex={"node2": 2}, nextIndex={"node2": 1}
    ),
    "indexes of a follower": node_state_case(matchIndex={"node2": 0}),
    "a strange role": node_state_case(state="boss"),
    "a term before the log's": node_state_case(term=1, log=[2]),
    "a leader of no term": node_state_case(state="leader", term=0),
    "a leader who voted for another": node_state_case(**LEADER, votedFor="node2"),
    "two leaders of a term": cluster_state_case(node1=LEADER, node2=LEADER),
    "two entries in one place": cluster_state_case(
        node1={"log": [{"term": 1, "set": {"x": 1}}]}, node2={"log": [{"term": 1, "set": {"x": 2}}]}
    ),
    "equal entries after different ones": cluster_state_case(
        node1={"term": 2, "log": [1, 2, 2]}, node2={"term": 2, "log": [1, 1, 2]}
    ),
    "two committed entries in one place": cluster_state_case(
        node1={"term": 2, "log": [1, 2], "commitIndex": 2},
        node2={"term": 2, "log": [1, 1], "commitIndex": 2},
    ),
    "a message that there is not": message_case(type="RequestVotes", term=1),
    "a message of no type": message_case(term=1),
    "a reply that there is not": message_case(type="TimeoutNow", reply=True, term=1),
    "a field of no message": message_case(type="RequestVote", term=1, candidate=1),
    "entries with a gap": entries_case({"term": 1, "index": 5, "noop": True}),
    "an entry of nothing": entries_case({"term": 1, "index": 1}),
    "no entry in a message": entries_case(1),
    "a session of no kind": snapshot_case(sessions={"c": 1}),
}

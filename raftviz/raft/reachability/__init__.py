"""Detection of initial cluster states that no run of correct Raft can reach.

Every rule is an invariant of Raft, so a reachable state passes. Together the rules are the
induction hypothesis of Raft's safety proof (dissertation appendix B), so a state that passes leads
to no safety violation. A rule is skipped where snapshots hide the entries that it needs.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from raftviz.errors import ClusterError
from raftviz.protocols.base import NodeId, Note
from raftviz.protocols.rules import Rules
from raftviz.raft.reachability import commitment, elections, logs
from raftviz.raft.reachability.elections import OMITTED_VOTES
from raftviz.raft.reachability.state import ClusterState
from raftviz.raft.state import NodeState

__all__ = ["OMITTED_VOTES", "find_impossibility", "require_reachable"]

Given = Mapping[NodeId, Mapping[str, object]]


def require_reachable(
    rules: Rules, node_ids: Sequence[NodeId], given: Given
) -> tuple[Given, ClusterError | None]:
    """Return `given`, with any omitted votes that are needed to keep a term from having two leaders.

    Raise ClusterError if no run can reach the state. If the state is unreachable only because it
    omits terms, return that error instead, because such shorthand has always been accepted.
    """
    while error := find_impossibility(rules, node_ids, given):
        if error.kind != OMITTED_VOTES:
            remaining = find_impossibility(rules, node_ids, _with_terms(rules, node_ids, given))
            if remaining is None or remaining.kind == OMITTED_VOTES:
                return given, error
            raise remaining
        vote = {"votedFor": error.params["leader"]}
        given = {**given, **{node: {**given[node], **vote} for node in error.params["voters"]}}
    return given, None


def _with_terms(rules: Rules, node_ids: Sequence[NodeId], given: Given) -> Given:
    """Return `given` with every node that states neither a term nor a role in a later term.

    Such a node can have voted for any earlier leader.
    """
    states = _states(rules, node_ids, given).values()
    later = {"term": max(state.persistent.current_term for state in states) + 1}
    stated = {"term", "state", "votedFor", "leader"}
    return {
        node: fields if stated & fields.keys() else {**fields, **later}
        for node, fields in ((node, given.get(node, {})) for node in node_ids)
    }


def _states(rules: Rules, node_ids: Sequence[NodeId], given: Given) -> dict[NodeId, NodeState]:
    """Return the state in which `given` starts each node."""
    states = dict.fromkeys(node_ids, NodeState())
    for node, effects in rules.given(given).items():
        for effect in effects:
            if isinstance(effect, Note) and isinstance(effect.state, NodeState):
                states[node] = effect.state
    return states


def find_impossibility(
    rules: Rules, node_ids: Sequence[NodeId], given: Given
) -> ClusterError | None:
    """Return an error for the first invariant that `given` violates, or None.

    A node whose `votedFor` is omitted may count as a voter for the leader of its term. If that
    leaves room for a second leader and nothing else is wrong, the error's kind is OMITTED_VOTES.
    """
    states = _states(rules, node_ids, given)
    omitted = None
    for error in _errors(
        ClusterState(states, [node for node in given if "votedFor" in given[node]])
    ):
        if error.kind != OMITTED_VOTES:
            return error
        omitted = omitted or error
    return omitted


def _errors(cluster: ClusterState) -> Iterator[ClusterError]:
    yield from logs.check_term_starts(cluster)
    yield from logs.check_configurations(cluster)
    yield from elections.check_votes(cluster)
    yield from elections.check_leaders(cluster)
    yield from commitment.check_commits(cluster)
    yield from commitment.check_match_indexes(cluster)
    yield from logs.check_snapshots(cluster)
    yield from commitment.check_leader_commits(cluster)
    yield from elections.check_voter_logs(cluster)

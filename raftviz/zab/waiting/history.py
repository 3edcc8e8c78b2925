"""Explanations of why a ZAB node does not know that a transaction is committed."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from itertools import groupby

from raftviz.protocols.connections import count_with_status, heartbeat_command
from raftviz.protocols.waits import PhraseParam, Reason, Situation, Wait, phrase
from raftviz.zab.history import Index
from raftviz.zab.node import ZabNode
from raftviz.zab.waiting.cluster_view import ClusterView, is_leader, knows_committed, quorum_tally


def transaction_waits(cluster: ClusterView, no_leader: Reason | None) -> Iterator[Wait]:
    """Yield diagnoses that explain why each node does not know that its transactions are committed.

    Adjacent transactions with the same explanation share one diagnosis.
    """
    for node_id, node in cluster.nodes.items():
        first, last = node.state.volatile.commit_index + 1, node.history.last_index

        def why(index: Index, node: ZabNode = node) -> Reason:
            return explain_transaction(cluster, node, index, no_leader)

        for _, group in groupby(range(first, last + 1), lambda index: why(index).said):
            indexes = list(group)
            topic = ("entry", node_id, indexes[0], indexes[-1])
            over = _settled_predicate(node, indexes[-1])
            yield Wait(topic, why(indexes[-1]), over, main=cluster.leader is node)


def is_lost(cluster: ClusterView, node: ZabNode, index: Index) -> bool:
    """Return whether the node's transaction at `index` is missing from its leader's history."""
    leader = cluster.leader_of(node)
    if leader is None or leader is node or index <= leader.history.snapshot.last_index:
        return False
    own, leader_entry = node.entry(index), leader.entry(index)
    if own is None or (leader_entry is not None and leader_entry.zxid == own.zxid):
        return False
    # An injected bug can leave a gap in a history, which moves the transaction to another index.
    return all(each.zxid != own.zxid for each in leader.history.since(1))


def _settled_predicate(node: ZabNode, index: Index) -> Callable[[Situation], bool]:
    """Return a predicate that tests whether a node has committed or discarded a transaction."""
    held = node.entry(index)

    def over(later: Situation) -> bool:
        state = later.states[node.id]
        return bool(
            state.volatile.commit_index >= index or state.persistent.history.entry(index) != held
        )

    return over


def explain_transaction(
    cluster: ClusterView, node: ZabNode, index: Index, no_leader: Reason | None
) -> Reason:
    """Explain why a node does not know that its transaction at `index` is committed."""
    leader = cluster.leader_of(node)
    if leader is None:
        assert no_leader is not None
        known = cluster.situation.committed(index)
        own = node.entry(index)
        is_known = known is not None and own is not None and known.term == own.zxid.epoch
        key = "zab.waits.entry.known" if is_known else "zab.waits.entry.unled"
        return Reason((phrase(key, node=node.id), *no_leader.said), no_leader.ways)
    params: dict[str, PhraseParam] = {"node": node.id, "leader": leader.id}
    if is_lost(cluster, node, index):
        explanation = phrase("zab.waits.entry.lost", **params)
        ways = (cluster.catch_up_commands(leader.id, node.id),)
        return Reason((explanation, *cluster.explain_awaited(leader.id, [node.id])), ways)
    if leader is not node and knows_committed(leader, index):
        own, leader_entry = node.entry(index), leader.entry(index)
        other = own is not None and leader_entry is not None and own.zxid != leader_entry.zxid
        explanation = phrase("zab.waits.entry.other" if other else "zab.waits.entry.news", **params)
        ways = (cluster.catch_up_commands(leader.id, node.id),)
        return Reason((explanation, *cluster.explain_awaited(leader.id, [node.id])), ways)
    return _explain_at_leader(cluster, leader, node, index)


def _explain_at_leader(
    cluster: ClusterView, leader: ZabNode, node: ZabNode, index: Index
) -> Reason:
    """Explain a transaction for which the leader has not yet counted a majority of replicas."""
    assert is_leader(leader.state) and leader.state.leadership is not None
    stored = leader.state.leadership.match_index.items()
    tally = quorum_tally(leader, (leader.id, *(peer for peer, upto in stored if upto >= index)))
    params: dict[str, PhraseParam] = {
        "have": count_with_status(tally, "counted"),
        "needed": tally.needed,
    }
    explanation = [phrase("zab.waits.copies", node=leader.id, **params)]
    if (stalled := cluster.stall_reason(leader.id)) is not None:
        explanation.append(phrase(f"zab.waits.leader.{stalled}", node=leader.id, epoch=0))
    explanation += cluster.explain_lost_replicas(
        leader.id, (tally,), lambda peer: cluster.nodes[peer].history.last_index >= index
    )
    others = [peer for peer, status in tally.members.items() if status != "counted"]
    reconnect = cluster.quorum_commands(leader.id, (tally,), "counted")
    ways = (
        (
            *reconnect,
            heartbeat_command(leader.id),
            heartbeat_command(leader.id),
            *cluster.catch_up_commands(leader.id, node.id),
        ),
    )
    return Reason((*explanation, *cluster.explain_awaited(leader.id, others)), ways, (tally,))

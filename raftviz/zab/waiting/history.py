"""Explanations of why a ZAB node does not know that a transaction is committed."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from itertools import groupby

from raftviz.protocols.connections import beat, have
from raftviz.protocols.waits import Fact, Reason, Situation, Wait, said
from raftviz.zab.history import Index
from raftviz.zab.node import ZabNode
from raftviz.zab.waiting.cluster_view import Picture, count, knows, leads


def of_servers(picture: Picture, nobody: Reason | None) -> Iterator[Wait]:
    """Yield a `Wait` for the transactions that each node does not know are committed.

    Adjacent transactions with the same explanation share one wait.
    """
    for server, node in picture.nodes.items():
        first, last = node.state.volatile.commit_index + 1, node.history.last_index

        def why(index: Index, node: ZabNode = node) -> Reason:
            return reason(picture, node, index, nobody)

        for _, group in groupby(range(first, last + 1), lambda index: why(index).said):
            indexes = list(group)
            about = ("entry", server, indexes[0], indexes[-1])
            over = _is_settled(node, indexes[-1])
            yield Wait(about, why(indexes[-1]), over, main=picture.leader is node)


def is_lost(picture: Picture, node: ZabNode, index: Index) -> bool:
    """Return whether the node's transaction at `index` is missing from its leader's history."""
    leader = picture.leader_of(node)
    if leader is None or leader is node or index <= leader.history.snapshot.last_index:
        return False
    own, its = node.entry(index), leader.entry(index)
    if own is None or (its is not None and its.zxid == own.zxid):
        return False
    # An injected bug can leave a gap in a history, which moves the transaction to another index.
    return all(each.zxid != own.zxid for each in leader.history.since(1))


def _is_settled(node: ZabNode, index: Index) -> Callable[[Situation], bool]:
    """Return a predicate that tests whether a node has committed or discarded a transaction."""
    held = node.entry(index)

    def over(then: Situation) -> bool:
        state = then.states[node.id]
        return bool(
            state.volatile.commit_index >= index or state.persistent.history.entry(index) != held
        )

    return over


def reason(picture: Picture, node: ZabNode, index: Index, nobody: Reason | None) -> Reason:
    """Explain why a node does not know that its transaction at `index` is committed."""
    leader = picture.leader_of(node)
    if leader is None:
        assert nobody is not None
        known = picture.situation.confirmed(index)
        own = node.entry(index)
        is_known = known is not None and own is not None and known.term == own.zxid.epoch
        key = "zab.waits.entry.known" if is_known else "zab.waits.entry.unled"
        return Reason((said(key, node=node.id), *nobody.said), nobody.ways)
    facts: dict[str, Fact] = {"node": node.id, "leader": leader.id}
    if is_lost(picture, node, index):
        told = said("zab.waits.entry.lost", **facts)
        ways = (picture.taught(leader.id, node.id),)
        return Reason((told, *picture.awaited(leader.id, [node.id])), ways)
    if leader is not node and knows(leader, index):
        own, its = node.entry(index), leader.entry(index)
        other = own is not None and its is not None and own.zxid != its.zxid
        told = said("zab.waits.entry.other" if other else "zab.waits.entry.news", **facts)
        ways = (picture.taught(leader.id, node.id),)
        return Reason((told, *picture.awaited(leader.id, [node.id])), ways)
    return _at_leader(picture, leader, node, index)


def _at_leader(picture: Picture, leader: ZabNode, node: ZabNode, index: Index) -> Reason:
    """Explain a transaction for which the leader has not yet counted a majority of replicas."""
    assert leads(leader.state) and leader.state.leadership is not None
    stored = leader.state.leadership.match_index.items()
    counted = count(leader, (leader.id, *(peer for peer, upto in stored if upto >= index)))
    facts: dict[str, Fact] = {"have": have(counted, "counted"), "needed": counted.needed}
    told = [said("zab.waits.copies", node=leader.id, **facts)]
    if (still := picture.still(leader.id)) is not None:
        told.append(said(f"zab.waits.leader.{still}", node=leader.id, epoch=0))
    told += picture.forgotten(
        leader.id, (counted,), lambda peer: picture.nodes[peer].history.last_index >= index
    )
    others = [peer for peer, stands in counted.members.items() if stands != "counted"]
    together = picture.reunion(leader.id, (counted,), "counted")
    ways = ((*together, beat(leader.id), beat(leader.id), *picture.taught(leader.id, node.id)),)
    return Reason((*told, *picture.awaited(leader.id, others)), ways, (counted,))

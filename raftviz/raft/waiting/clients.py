"""Explanations of why a Raft client has not received a reply."""

from __future__ import annotations

from collections.abc import Iterator

from raftviz.protocols.connections import beat
from raftviz.protocols.waits import Asking, Reason, Wait, said
from raftviz.raft import commitment, reading
from raftviz.raft.core import Core
from raftviz.raft.state import LeaderState, PendingRead
from raftviz.raft.waiting import entries
from raftviz.raft.waiting.cluster_view import Picture, counts, term_of


def of_clients(picture: Picture, nobody: Reason | None) -> Iterator[Wait]:
    """Return a `Wait` for each client that awaits a reply."""
    return picture.unanswered(lambda asking: _reason(picture, asking, nobody))


def _reason(picture: Picture, asking: Asking, nobody: Reason | None) -> Reason:
    server, name = asking.to, asking.client
    still = picture.still(server)
    if asking.place == "away":
        return Reason((said("waits.client.again", client=name, node=server),))
    node = picture.nodes[server]
    if asking.place == "door" or still is not None:
        told = said(f"waits.client.{still or 'paused'}", client=name, node=server)
        together = picture.reunion(server, counts(node, {server: "counted"}), "counted")
        first = picture.revival(server)
        ways = (
            (*first, beat(server)),
            (*together, beat(server)),
            (*together, picture.write(), beat(server)),
        )
        return Reason((told,), ways)
    leader = node.state.leader
    for read in leader.reads if leader else ():
        if leader and (read.client, read.serial) == (name, asking.serial):
            return _of_read(picture, node, leader, read)
    for write in leader.writes if leader else ():
        if (write.client, write.serial) == (name, asking.serial):
            told = said("waits.write", client=name, node=server, index=write.index)
            why = entries.reason(picture, node, write.index, nobody)
            return Reason((told, *why.said), why.ways, why.counts, why.terms)
    return Reason((said("waits.client.arrived", client=name, node=server),))


def _of_read(picture: Picture, node: Core, leader: LeaderState, read: PendingRead) -> Reason:
    """Explain why a linearizable read is pending.

    It waits for an entry from the leader's term to commit (dissertation §6.4, step 1), then for a
    majority to confirm the leadership (step 3).
    """
    if not reading.committed_in_own_term(node):
        told = said("waits.read.term", client=read.client, node=node.id, term=term_of(node))
        first = commitment.first_of_own_term(node)
        if first is not None:
            why = entries.at_leader(picture, node, first, node.id)
            entry = said("waits.read.entry", node=node.id, index=first)
            return Reason((told, entry, *why.said), why.ways, why.counts, why.terms)
        alone = counts(node, {node.id: "counted"})
        together = picture.reunion(node.id, alone, "counted")
        return Reason(
            (told, said("waits.read.write")), ((*together, picture.write(), beat(node.id)),)
        )
    confirming = dict.fromkeys(reading.confirming(node, leader, read), "counted")
    confirmed = counts(node, confirming)
    others = [peer for peer in node.peers if peer not in confirming]
    told = said("waits.read.round", client=read.client, node=node.id)
    together = picture.reunion(node.id, confirmed, "counted")
    return Reason((told, *picture.awaited(node.id, others)), ((*together, beat(node.id)),))

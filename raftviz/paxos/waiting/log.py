"""Explanations of why a Multi-Paxos slot is not chosen, or why its node does not know that it is."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from functools import partial
from itertools import groupby
from typing import Any

from raftviz.paxos import learning
from raftviz.paxos.node import PaxosNode
from raftviz.paxos.slots import Index
from raftviz.paxos.waiting.cluster_view import (
    Picture,
    acceptances,
    ballot_of,
    forgotten,
    have_of,
    knows,
    knows_later,
    leads,
)
from raftviz.protocols.connections import beat, lacking
from raftviz.protocols.waits import Fact, Reason, Said, Wait, Way, said

WRITES_MAX = 5
"""Maximum number of writes to suggest for filling the log up to a given slot."""


def of_servers(picture: Picture, nobody: Reason | None) -> Iterator[Wait]:
    """Yield a `Wait` for the slots that each node does not know are chosen.

    Adjacent slots with the same explanation share one wait.
    """
    for server, node in picture.nodes.items():
        first, last = node.state.volatile.commit_index + 1, node.state.persistent.slots.last_index
        standing = partial(_standing, picture, node, _first_unsure(picture, node, last))
        for _, group in groupby(range(first, last + 1), standing):
            indexes = list(group)
            why = reason(picture, node, indexes[-1], nobody)
            about = ("entry", server, indexes[0], indexes[-1])
            over = knows_later(server, indexes[-1])
            yield Wait(about, why, over, main=picture.leader is node)


def _standing(picture: Picture, node: PaxosNode, unsure: Index, index: Index) -> tuple[Any, ...]:
    """Return a grouping key made of everything that a slot's explanation depends on."""
    if _is_news(picture, node, index):
        return (index < unsure,)
    chosen = picture.situation.confirmed(index)
    ballots = [
        held and held.ballot
        for held in (each.state.persistent.slots.entry(index) for each in picture.nodes.values())
    ]
    proposers = [each.state.proposer for each in picture.nodes.values() if leads(each.state)]
    counted = [proposer and proposer.acceptances.get(index) for proposer in proposers]
    lost = picture.has_lost(node, index)
    return chosen and chosen.term, ballots, counted, picture.who_knows(index), lost


def _is_news(picture: Picture, node: PaxosNode, index: Index) -> bool:
    """Return whether the node is not a leader and the leader knows that slot `index` is chosen."""
    return not leads(node.state) and picture.leader is not None and knows(picture.leader, index)


def _first_unsure(picture: Picture, node: PaxosNode, last: Index) -> Index:
    """Return the node's first uncommitted slot that was not accepted in the leader's ballot.

    The node cannot assume that its value there is the chosen one. Return `last` + 1 if no slot up
    to `last` qualifies.
    """
    leader = picture.leader
    for index in range(node.state.volatile.commit_index + 1, last + 1):
        held = node.state.persistent.slots.entry(index)
        if leader is None or not learning.is_the_chosen(held, ballot_of(leader)):
            return index
    return last + 1


def reason(picture: Picture, node: PaxosNode, index: Index, nobody: Reason | None) -> Reason:
    """Explain why a node does not know that slot `index` is chosen."""
    if leads(node.state):
        return _at_leader(picture, node, index)
    leader = picture.leader
    if leader is None:
        assert nobody is not None
        return _without_leader(picture, node, index, nobody)
    if _is_news(picture, node, index):
        return _news(picture, node, leader, index)
    held = node.state.persistent.slots.entry(index)
    facts = _under(leader, node)
    if leader.state.persistent.slots.entry(index) is None:
        missing = index - leader.state.persistent.slots.last_index
        writes: Way = (picture.write(),) * min(missing, WRITES_MAX)
        together = (*picture.together(leader.id), *picture.repairs(leader.id, node.id))
        ways = ((*together, *writes, beat(leader.id)),)
        return Reason((said("paxos.waits.slot.absent", **facts),), ways)
    why = _at_leader(picture, leader, index)
    told: tuple[Said, ...] = ()
    if held is None:
        told = (said("paxos.waits.slot.empty", node=node.id),)
    elif held.ballot != ballot_of(leader):
        told = (said("paxos.waits.slot.older", old=held.ballot, **facts),)
    (first, *rest) = why.ways
    taught = (*first, *picture.taught(leader.id, node.id))
    return replace(why, said=(*told, *why.said), ways=(taught, *rest))


def _under(leader: PaxosNode, node: PaxosNode) -> dict[str, Fact]:
    """Return the phrase parameters that name a node, its leader and the leader's ballot."""
    return {"node": node.id, "leader": leader.id, "term": ballot_of(leader)}


def _news(picture: Picture, node: PaxosNode, leader: PaxosNode, index: Index) -> Reason:
    """Explain a slot that the leader knows is chosen but the node does not.

    A value from an older ballot may not be the chosen one, so the node has to request it.
    """
    facts = _under(leader, node)
    told = [said("paxos.waits.slot.news", **facts)]
    unsure = _first_unsure(picture, node, index)
    if unsure <= index:
        held = node.state.persistent.slots.entry(unsure)
        key = "paxos.waits.slot.unsure" if held else "paxos.waits.slot.gap"
        told.append(said(key, index=unsure, old=held.ballot if held else 0, **facts))
    ways = (picture.taught(leader.id, node.id),)
    return Reason((*told, *picture.awaited(leader.id, [node.id])), ways)


def _at_leader(picture: Picture, leader: PaxosNode, index: Index) -> Reason:
    """Explain what a leader needs to commit a slot: more acceptances, or an earlier slot."""
    proposer, ballot = leader.state.proposer, ballot_of(leader)
    assert proposer is not None
    told: list[Said] = []
    first = index
    if leader.is_majority(proposer.acceptances.get(index, ())):
        first = next(
            slot
            for slot in range(leader.state.volatile.commit_index + 1, index + 1)
            if slot == index or not leader.is_majority(proposer.acceptances.get(slot, ()))
        )
        told.append(said("paxos.waits.slot.blocked", index=index, first=first))
    newest = picture.leader
    if newest is not None and picture.has_lost(leader, first):
        lost = said("paxos.waits.slot.lost", node=leader.id)
        awaited = picture.awaited(newest.id, [leader.id])
        return Reason((*told, lost, *awaited), (picture.taught(newest.id, leader.id),))
    counted = acceptances(picture, leader, first)
    if picture.situation.confirmed(first) is not None:
        told.append(said("paxos.waits.slot.uncounted", leader=leader.id))
    facts = have_of(counted, "counted")
    told.append(said("paxos.waits.acceptances", node=leader.id, term=ballot, **facts))
    if (still := picture.still(leader.id)) is not None:
        told.append(said(f"paxos.waits.leader.{still}", node=leader.id, term=ballot))
    told += forgotten(picture, leader, counted, first)
    told += picture.awaited(leader.id, lacking((counted,), "counted"))
    together = picture.reunion(leader.id, (counted,), "counted", also="there")
    ways: tuple[Way, ...] = ((*together, beat(leader.id)),)
    if newest is not None and newest is not leader:
        ways = (*ways, picture.taught(newest.id, leader.id))
    return Reason(tuple(told), ways, (acceptances(picture, leader, index),), (ballot, ballot))


def _without_leader(picture: Picture, node: PaxosNode, index: Index, nobody: Reason) -> Reason:
    """Explain a slot that waits for a new leader to discover and re-propose its value."""
    chosen = picture.situation.confirmed(index)
    others = picture.who_knows(index)
    if picture.has_lost(node, index):
        told = said("paxos.waits.slot.lost", node=node.id)
    elif others:
        told = said("paxos.waits.slot.unheard", node=node.id, others=others)
    elif chosen is not None:
        told = said("paxos.waits.slot.forgotten", term=chosen.term)
    else:
        told = said("paxos.waits.slot.open")
    ways = tuple((*way, *picture.taught(str(way[-1]["timeout"]), node.id)) for way in nobody.ways)
    return Reason((told, *nobody.said), ways)

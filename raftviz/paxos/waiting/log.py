"""Explanations of why a Multi-Paxos slot is not chosen, or is not yet known to be chosen."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from functools import partial
from itertools import groupby

from raftviz.paxos import learning
from raftviz.paxos.node import PaxosNode
from raftviz.paxos.slots import Index
from raftviz.paxos.waiting.cluster_view import (
    ClusterView,
    acceptance_tally,
    ballot_of,
    explain_lost_acceptances,
    is_leader,
    knows_chosen,
    knows_chosen_predicate,
    tally_params,
)
from raftviz.protocols.connections import heartbeat_command, missing_members
from raftviz.protocols.waits import CommandSequence, PhraseParam, Reason, Wait, WaitPhrase, phrase

MAX_WRITES = 5
"""Maximum number of writes to suggest for filling the log up to a given slot."""


def slot_waits(cluster: ClusterView, no_leader: Reason | None) -> Iterator[Wait]:
    """Yield diagnoses that explain why each node does not know that its slots are chosen.

    Adjacent slots with the same explanation share one diagnosis.
    """
    for node_id, node in cluster.nodes.items():
        first, last = node.state.volatile.commit_index + 1, node.state.persistent.slots.last_index
        group_key = partial(_group_key, cluster, node, _first_uncertain_slot(cluster, node, last))
        for _, group in groupby(range(first, last + 1), group_key):
            indexes = list(group)
            why = explain_slot(cluster, node, indexes[-1], no_leader)
            topic = ("entry", node_id, indexes[0], indexes[-1])
            over = knows_chosen_predicate(node_id, indexes[-1])
            yield Wait(topic, why, over, main=cluster.leader is node)


def _group_key(
    cluster: ClusterView, node: PaxosNode, uncertain: Index, index: Index
) -> tuple[object, ...]:
    """Return a key for grouping adjacent slots that are uncommitted for the same reason."""
    if _only_leader_knows(cluster, node, index):
        return (index < uncertain,)
    chosen = cluster.situation.committed(index)
    ballots = [
        held and held.ballot
        for held in (each.state.persistent.slots.entry(index) for each in cluster.nodes.values())
    ]
    proposers = [each.state.proposer for each in cluster.nodes.values() if is_leader(each.state)]
    counted = [proposer and proposer.acceptances.get(index) for proposer in proposers]
    lost = cluster.has_lost(node, index)
    return chosen and chosen.term, ballots, counted, cluster.informed_nodes(index), lost


def _only_leader_knows(cluster: ClusterView, node: PaxosNode, index: Index) -> bool:
    """Return whether the node is not a leader and the leader knows that slot `index` is chosen."""
    return (
        not is_leader(node.state)
        and cluster.leader is not None
        and knows_chosen(cluster.leader, index)
    )


def _first_uncertain_slot(cluster: ClusterView, node: PaxosNode, last: Index) -> Index:
    """Return the node's first uncommitted slot that was not accepted in the leader's ballot.

    The node cannot assume that its value there is the chosen one. Return `last` + 1 if no slot up
    to `last` qualifies.
    """
    leader = cluster.leader
    for index in range(node.state.volatile.commit_index + 1, last + 1):
        held = node.state.persistent.slots.entry(index)
        if leader is None or not learning.is_chosen_value(held, ballot_of(leader)):
            return index
    return last + 1


def explain_slot(
    cluster: ClusterView, node: PaxosNode, index: Index, no_leader: Reason | None
) -> Reason:
    """Explain why a node does not know that slot `index` is chosen."""
    if is_leader(node.state):
        return _explain_at_leader(cluster, node, index)
    leader = cluster.leader
    if leader is None:
        assert no_leader is not None
        return _explain_without_leader(cluster, node, index, no_leader)
    if _only_leader_knows(cluster, node, index):
        return _explain_unlearned(cluster, node, leader, index)
    held = node.state.persistent.slots.entry(index)
    params = _leader_params(leader, node)
    if leader.state.persistent.slots.entry(index) is None:
        missing = index - leader.state.persistent.slots.last_index
        writes: CommandSequence = (cluster.write_command(),) * min(missing, MAX_WRITES)
        reconnect = (
            *cluster.majority_commands(leader.id),
            *cluster.reconnect_commands(leader.id, node.id),
        )
        ways = ((*reconnect, *writes, heartbeat_command(leader.id)),)
        return Reason((phrase("paxos.waits.slot.absent", **params),), ways)
    why = _explain_at_leader(cluster, leader, index)
    explanation: tuple[WaitPhrase, ...] = ()
    if held is None:
        explanation = (phrase("paxos.waits.slot.empty", node=node.id),)
    elif held.ballot != ballot_of(leader):
        explanation = (phrase("paxos.waits.slot.older", old=held.ballot, **params),)
    (first, *rest) = why.ways
    catch_up = (*first, *cluster.catch_up_commands(leader.id, node.id))
    return replace(why, said=(*explanation, *why.said), ways=(catch_up, *rest))


def _leader_params(leader: PaxosNode, node: PaxosNode) -> dict[str, PhraseParam]:
    """Return the phrase parameters that name a node, its leader and the leader's ballot."""
    return {"node": node.id, "leader": leader.id, "term": ballot_of(leader)}


def _explain_unlearned(
    cluster: ClusterView, node: PaxosNode, leader: PaxosNode, index: Index
) -> Reason:
    """Explain a slot that the leader knows is chosen but the node does not.

    A value from an older ballot may not be the chosen one, so the node has to request it.
    """
    params = _leader_params(leader, node)
    explanation = [phrase("paxos.waits.slot.news", **params)]
    uncertain = _first_uncertain_slot(cluster, node, index)
    if uncertain <= index:
        held = node.state.persistent.slots.entry(uncertain)
        key = "paxos.waits.slot.unsure" if held else "paxos.waits.slot.gap"
        explanation.append(phrase(key, index=uncertain, old=held.ballot if held else 0, **params))
    ways = (cluster.catch_up_commands(leader.id, node.id),)
    return Reason((*explanation, *cluster.explain_awaited(leader.id, [node.id])), ways)


def _explain_at_leader(cluster: ClusterView, leader: PaxosNode, index: Index) -> Reason:
    """Explain what a leader needs to commit a slot: more acceptances, or an earlier slot."""
    proposer, ballot = leader.state.proposer, ballot_of(leader)
    assert proposer is not None
    explanation: list[WaitPhrase] = []
    first = index
    if leader.is_majority(proposer.acceptances.get(index, ())):
        first = next(
            slot
            for slot in range(leader.state.volatile.commit_index + 1, index + 1)
            if slot == index or not leader.is_majority(proposer.acceptances.get(slot, ()))
        )
        explanation.append(phrase("paxos.waits.slot.blocked", index=index, first=first))
    newest = cluster.leader
    if newest is not None and cluster.has_lost(leader, first):
        lost = phrase("paxos.waits.slot.lost", node=leader.id)
        awaited = cluster.explain_awaited(newest.id, [leader.id])
        return Reason(
            (*explanation, lost, *awaited), (cluster.catch_up_commands(newest.id, leader.id),)
        )
    tally = acceptance_tally(cluster, leader, first)
    if cluster.situation.committed(first) is not None:
        explanation.append(phrase("paxos.waits.slot.uncounted", leader=leader.id))
    params = tally_params(tally, "counted")
    explanation.append(phrase("paxos.waits.acceptances", node=leader.id, term=ballot, **params))
    if (stalled := cluster.stall_reason(leader.id)) is not None:
        explanation.append(phrase(f"paxos.waits.leader.{stalled}", node=leader.id, term=ballot))
    explanation += explain_lost_acceptances(cluster, leader, tally, first)
    explanation += cluster.explain_awaited(leader.id, missing_members((tally,), "counted"))
    reconnect = cluster.quorum_commands(leader.id, (tally,), "counted", preferred="there")
    ways: tuple[CommandSequence, ...] = ((*reconnect, heartbeat_command(leader.id)),)
    if newest is not None and newest is not leader:
        ways = (*ways, cluster.catch_up_commands(newest.id, leader.id))
    return Reason(
        tuple(explanation), ways, (acceptance_tally(cluster, leader, index),), (ballot, ballot)
    )


def _explain_without_leader(
    cluster: ClusterView, node: PaxosNode, index: Index, no_leader: Reason
) -> Reason:
    """Explain a slot that waits for a new leader to discover and re-propose its value."""
    chosen = cluster.situation.committed(index)
    others = cluster.informed_nodes(index)
    if cluster.has_lost(node, index):
        explanation = phrase("paxos.waits.slot.lost", node=node.id)
    elif others:
        explanation = phrase("paxos.waits.slot.unheard", node=node.id, others=others)
    elif chosen is not None:
        explanation = phrase("paxos.waits.slot.forgotten", term=chosen.term)
    else:
        explanation = phrase("paxos.waits.slot.open")
    ways = tuple(
        (*fix, *cluster.catch_up_commands(str(fix[-1]["timeout"]), node.id))
        for fix in no_leader.ways
    )
    return Reason((explanation, *no_leader.said), ways)

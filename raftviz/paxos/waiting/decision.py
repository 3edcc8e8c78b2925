"""Explanations of why single-decree Paxos has not chosen a value, or a node has not learned it."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import replace

from raftviz.paxos.ballots import proposer_position
from raftviz.paxos.decision import SLOT, SingleDecreeNode
from raftviz.paxos.node import PaxosNode
from raftviz.paxos.state import Role
from raftviz.paxos.waiting.cluster_view import (
    MAX_TIMEOUTS,
    ClusterView,
    acceptance_tally,
    ballot_of,
    explain_lost_acceptances,
    knows_chosen,
    knows_chosen_predicate,
    promise_tally,
    tally_params,
)
from raftviz.protocols.base import NodeId
from raftviz.protocols.connections import heartbeat_command, timeout_command
from raftviz.protocols.waits import CommandSequence, Reason, Situation, Wait, WaitPhrase, phrase


def has_pending_request(node: PaxosNode) -> bool:
    """Return whether a node has a client waiting for a value to be chosen or learned."""
    return isinstance(node, SingleDecreeNode) and node.has_pending_request


def cluster_wait(cluster: ClusterView) -> Wait:
    """Return the cluster-wide diagnosis, which says whether a value is chosen and learned."""
    uninformed = [
        node_id for node_id, node in cluster.nodes.items() if not knows_chosen(node, SLOT)
    ]
    chosen = cluster.situation.committed(SLOT)
    if not uninformed:
        node = next(iter(cluster.nodes.values()))
        held = node.state.persistent.slots.entry(SLOT)
        assert held is not None
        others = (each.state.persistent.slots.entry(SLOT) for each in cluster.nodes.values())
        if any(other is not None and other.value != held.value for other in others):
            divided = phrase("paxos.waits.divided")
            return Wait(("cluster",), Reason((divided,)), lambda _: False, main=True)
        ballot = held.ballot if chosen is None else chosen.term
        winner = node.members[proposer_position(ballot) - 1]
        key = "paxos.waits.decided" + (".shared" if cluster.shares_ballots else "")
        decided = phrase(key, node=winner, term=ballot)
        return Wait(("cluster",), Reason((decided,)), lambda _: False, main=True)
    if chosen is not None:
        why = explain_unlearned(cluster, cluster.nodes[uninformed[0]])
        return Wait(("cluster",), why, knows_chosen_predicate(uninformed[0], SLOT), main=True)
    why = explain_undecided(cluster)
    explanation = (phrase("paxos.waits.nothing"), *why.said)
    return Wait(("cluster",), replace(why, said=explanation), _any_node_knows, main=True)


def _any_node_knows(later: Situation) -> bool:
    return any(state.volatile.commit_index for state in later.states.values())


def explain_undecided(cluster: ClusterView) -> Reason:
    """Explain why no value is chosen: no requests, dueling proposers, or missing replies."""
    proposers = _active_proposers(cluster)
    if not proposers:
        best = min(cluster.nodes, key=lambda each: len(cluster.majority_commands(each)))
        reconnect = cluster.majority_commands(best)
        explanation = (
            phrase("paxos.waits.nothing.asked"),
            *(cluster.explain_unreachable(best) if reconnect else ()),
        )
        return Reason(explanation, ((*reconnect, cluster.write_command(best)),))
    first = proposers[0]
    why = explain_proposer(cluster, first)
    rivals = [node.id for node in proposers if not cluster.majority_commands(node.id)]
    if len(rivals) > 1:
        why = Reason((phrase("paxos.waits.duel", servers=rivals),), why.ways)
    # A read does not get a value chosen, so a write may be needed too.
    return replace(why, ways=tuple((*fix, cluster.write_command(first.id)) for fix in why.ways))


def _active_proposers(cluster: ClusterView) -> list[PaxosNode]:
    """Return the running nodes with waiting clients, those closest to reaching a majority first."""
    proposers = [
        node
        for node in cluster.nodes.values()
        if has_pending_request(node) and node.id not in cluster.situation.stalled
    ]
    return sorted(proposers, key=lambda node: len(cluster.majority_commands(node.id)))


def explain_proposer(cluster: ClusterView, node: PaxosNode) -> Reason:
    """Explain what a proposer still needs to get a value chosen."""
    again: CommandSequence = ({"timeout": node.id},)
    ways = (again, (*cluster.majority_commands(node.id), *again * MAX_TIMEOUTS))
    ballot = ballot_of(node)
    if node.state.role is Role.PREPARING:
        tally = promise_tally(cluster, node)
        explanation = phrase(
            "paxos.waits.promises.propose", node=node.id, **tally_params(tally, "granted")
        )
        return Reason(
            (explanation, *cluster.explain_missing(node.id, tally, "granted")), ways, (tally,)
        )
    if node.state.role is Role.PROPOSING:
        tally = acceptance_tally(cluster, node, SLOT)
        params = tally_params(tally, "counted")
        explanation = phrase("paxos.waits.acceptances", node=node.id, term=ballot, **params)
        lost = explain_lost_acceptances(cluster, node, tally, SLOT)
        missing = cluster.explain_missing(node.id, tally, "counted")
        return Reason((explanation, *lost, *missing), ways, (tally,), (ballot, ballot))
    other = node.members[proposer_position(ballot) - 1]
    key = "paxos.waits.opened" if other == node.id else "paxos.waits.overtaken"
    if cluster.shares_ballots:
        key = "paxos.waits.overtaken.shared"
    return Reason((phrase(key, node=node.id, other=other, term=ballot),), ways)


def explain_unlearned(cluster: ClusterView, node: PaxosNode) -> Reason:
    """Explain why a node has not learned the chosen value."""
    chosen = cluster.situation.committed(SLOT)
    announcers = [
        each.id
        for each in cluster.nodes.values()
        if node.id in each.state.unacknowledged and cluster.is_up(each.id)
    ]
    others = cluster.informed_nodes(SLOT)
    read_commands: CommandSequence = (
        *cluster.majority_commands(node.id),
        cluster.read_command(node.id),
        *(timeout_command(node.id),) * MAX_TIMEOUTS,
    )
    explanation: tuple[WaitPhrase, ...]
    if announcers:
        explanation = (phrase("paxos.waits.news", node=node.id, other=announcers[0]),)
        explanation = (*explanation, *cluster.explain_awaited(announcers[0], [node.id]))
        fix = (
            *cluster.reconnect_commands(announcers[0], node.id),
            heartbeat_command(announcers[0]),
        )
        return Reason(explanation, (fix, read_commands))
    proposers = [node] if has_pending_request(node) else []
    if others:
        explanation = (phrase("paxos.waits.news.asked", node=node.id, others=others),)
    else:
        explanation = (phrase("paxos.waits.news.nobody", term=chosen.term if chosen else 0),)
        proposers = proposers or _active_proposers(cluster)
    if proposers:
        why = explain_proposer(cluster, proposers[0])
        return replace(why, said=(*explanation, *why.said), ways=(*why.ways, read_commands))
    return Reason(explanation, (read_commands,))


def node_waits(cluster: ClusterView) -> Iterator[Wait]:
    """Yield a diagnosis of what each running node is waiting for."""
    for node_id, node in cluster.nodes.items():
        if node_id not in cluster.situation.stalled:
            yield _node_wait(cluster, node)


def _node_wait(cluster: ClusterView, node: PaxosNode) -> Wait:
    topic, unacknowledged = ("node", node.id), node.state.unacknowledged
    if unacknowledged:
        explanation = phrase("paxos.waits.telling", node=node.id, others=unacknowledged)
        ways = (
            (
                *(
                    each
                    for peer in unacknowledged
                    for each in cluster.reconnect_commands(node.id, peer)
                ),
                heartbeat_command(node.id),
            ),
        )
        why = Reason((explanation, *cluster.explain_awaited(node.id, list(unacknowledged))), ways)
        return Wait(topic, why, _all_acknowledged_predicate(node.id))
    if knows_chosen(node, SLOT):
        return Wait(topic, Reason((phrase("paxos.waits.knows", node=node.id),)), lambda _: False)
    if has_pending_request(node):
        return Wait(
            topic, explain_proposer(cluster, node), _no_pending_predicate(node.id), main=True
        )
    if cluster.situation.committed(SLOT) is not None:
        return Wait(topic, explain_unlearned(cluster, node), knows_chosen_predicate(node.id, SLOT))
    return Wait(topic, Reason((phrase("paxos.waits.acceptor", node=node.id),)), lambda _: False)


def _all_acknowledged_predicate(node_id: NodeId) -> Callable[[Situation], bool]:
    return lambda later: not later.states[node_id].unacknowledged


def _no_pending_predicate(node_id: NodeId) -> Callable[[Situation], bool]:
    """Return a predicate that tests whether a node has no waiting clients left."""
    return lambda later: not later.states[node_id].waiting


def slot_waits(cluster: ClusterView) -> Iterator[Wait]:
    """Yield a diagnosis for each node that has accepted a value but does not know if it is chosen."""
    for node_id, node in cluster.nodes.items():
        if knows_chosen(node, SLOT) or node.state.persistent.slots.entry(SLOT) is None:
            continue
        over = knows_chosen_predicate(node_id, SLOT)
        if cluster.situation.committed(SLOT) is None:
            why = explain_undecided(cluster)
            explanation = (phrase("paxos.waits.slot.open"), *why.said)
            read = (*cluster.majority_commands(node_id), cluster.read_command(node_id))
            why = replace(why, said=explanation, ways=tuple((*fix, *read) for fix in why.ways))
        else:
            why = explain_unlearned(cluster, node)
            if cluster.has_lost(node, SLOT):
                why = replace(why, said=(phrase("paxos.waits.slot.lost", node=node_id), *why.said))
        yield Wait(("entry", node_id, SLOT, SLOT), why, over)

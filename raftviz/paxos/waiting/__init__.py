"""Diagnosis of what is blocked in a Paxos cluster, and why. This is not part of the algorithm.

It runs only on demand and reuses the real handlers: to predict a reply, it sends the request to a
copy of the node.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace

from raftviz.paxos.node import PaxosNode
from raftviz.paxos.state import NodeState, PendingRequest
from raftviz.paxos.waiting import clients, decision, leaders, log
from raftviz.paxos.waiting.cluster_view import MAX_TIMEOUTS, ClusterView
from raftviz.protocols.base import NodeId
from raftviz.protocols.connections import heartbeat_command
from raftviz.protocols.waits import CommandSequence, Reason, Situation, Wait, WaitPhrase, phrase

Resume = Callable[[NodeId, NodeState], PaxosNode]
"""Function that creates a node from its id and state."""


def multi_paxos_waits(resume: Resume, situation: Situation) -> Iterator[Wait]:
    """Return everything that is blocked in a Multi-Paxos cluster."""
    cluster = ClusterView(resume, situation)
    no_leader = leaders.explain_no_leader(cluster) if cluster.leader is None else None

    def explain_pending(node: PaxosNode, waiting: PendingRequest) -> Reason:
        key = "paxos.waits.write" if waiting.key is None else "paxos.waits.read"
        if cluster.has_lost(node, waiting.index):
            key = "paxos.waits.unknown"
        summary = phrase(key, client=waiting.client, node=node.id, index=waiting.index)
        return _prepend_phrase(summary, log.explain_slot(cluster, node, waiting.index, no_leader))

    first = next(iter(cluster.nodes))
    timeouts: CommandSequence = ({"timeout": first},) * MAX_TIMEOUTS
    last_resort = (
        *cluster.heal_all_commands(),
        heartbeat_command(first),
        *timeouts,
        cluster.write_command(),
        heartbeat_command(first),
        heartbeat_command(first),
    )
    waits = (
        (leaders.cluster_wait(cluster, no_leader),),
        clients.client_waits(cluster, explain_pending),
        leaders.node_waits(cluster, no_leader),
        log.slot_waits(cluster, no_leader),
    )
    return _with_last_resort(last_resort, waits)


def single_decree_waits(resume: Resume, situation: Situation) -> Iterator[Wait]:
    """Return everything that is blocked in a single-decree Paxos cluster."""
    cluster = ClusterView(resume, situation)

    def explain_pending(node: PaxosNode, waiting: PendingRequest) -> Reason:
        key = "paxos.waits.decision" if waiting.key is None else "paxos.waits.decision.read"
        summary = phrase(key, client=waiting.client, node=node.id)
        return _prepend_phrase(summary, decision.explain_proposer(cluster, node))

    timeouts = ({"timeout": node_id} for node_id in cluster.nodes for _ in range(MAX_TIMEOUTS))
    last_resort = (
        *cluster.heal_all_commands(),
        *timeouts,
        *(heartbeat_command(node_id) for node_id in cluster.nodes),
    )
    waits = (
        (decision.cluster_wait(cluster),),
        clients.client_waits(cluster, explain_pending),
        decision.node_waits(cluster),
        decision.slot_waits(cluster),
    )
    return _with_last_resort(last_resort, waits)


def _prepend_phrase(summary: WaitPhrase, why: Reason) -> Reason:
    return replace(why, said=(summary, *why.said))


def _with_last_resort(
    last_resort: CommandSequence, waits: Iterable[Iterable[Wait]]
) -> Iterator[Wait]:
    """Yield all the waits, adding `last_resort` as a last resort to each that has suggested commands."""
    for each in (wait for part in waits for wait in part):
        ways = (*each.reason.ways, last_resort) if each.reason.ways else ()
        yield replace(each, reason=replace(each.reason, ways=ways))

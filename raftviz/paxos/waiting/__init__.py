"""Diagnosis of what is blocked in a Paxos cluster, and why. This is not part of the algorithm.

It runs only on demand and reuses the real handlers: to predict a reply, it sends the request to a
copy of the node.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace

from raftviz.paxos.node import PaxosNode
from raftviz.paxos.state import NodeState, Waiting
from raftviz.paxos.waiting import clients, decision, leaders, log
from raftviz.paxos.waiting.cluster_view import TIMEOUTS_MAX, Picture
from raftviz.protocols.base import NodeId
from raftviz.protocols.connections import beat
from raftviz.protocols.waits import Reason, Said, Situation, Wait, Way, said

Resume = Callable[[NodeId, NodeState], PaxosNode]
"""Function that creates a node from its id and state."""


def in_a_log(resume: Resume, situation: Situation) -> Iterator[Wait]:
    """Return everything that is blocked in a Multi-Paxos cluster."""
    picture = Picture(resume, situation)
    nobody = leaders.outlook(picture) if picture.leader is None else None

    def of_waiting(node: PaxosNode, waiting: Waiting) -> Reason:
        key = "paxos.waits.write" if waiting.key is None else "paxos.waits.read"
        if picture.has_lost(node, waiting.index):
            key = "paxos.waits.unknown"
        told = said(key, client=waiting.client, node=node.id, index=waiting.index)
        return _after(told, log.reason(picture, node, waiting.index, nobody))

    first = next(iter(picture.nodes))
    asked: Way = ({"timeout": first},) * TIMEOUTS_MAX
    rescue = (*picture.all_well(), beat(first), *asked, picture.write(), beat(first), beat(first))
    waits = (
        (leaders.of_the_cluster(picture, nobody),),
        clients.of_clients(picture, of_waiting),
        leaders.of_servers(picture, nobody),
        log.of_servers(picture, nobody),
    )
    return _with(rescue, waits)


def in_a_decision(resume: Resume, situation: Situation) -> Iterator[Wait]:
    """Return everything that is blocked in a single-decree Paxos cluster."""
    picture = Picture(resume, situation)

    def of_waiting(node: PaxosNode, waiting: Waiting) -> Reason:
        key = "paxos.waits.decision" if waiting.key is None else "paxos.waits.decision.read"
        told = said(key, client=waiting.client, node=node.id)
        return _after(told, decision.of_proposer(picture, node))

    asked = ({"timeout": server} for server in picture.nodes for _ in range(TIMEOUTS_MAX))
    rescue = (*picture.all_well(), *asked, *(beat(server) for server in picture.nodes))
    waits = (
        (decision.of_the_cluster(picture),),
        clients.of_clients(picture, of_waiting),
        decision.of_servers(picture),
        decision.of_slots(picture),
    )
    return _with(rescue, waits)


def _after(told: Said, why: Reason) -> Reason:
    return replace(why, said=(told, *why.said))


def _with(rescue: Way, waits: Iterable[Iterable[Wait]]) -> Iterator[Wait]:
    """Yield all the waits, adding `rescue` as a last resort to each that has suggested commands."""
    for each in (wait for part in waits for wait in part):
        ways = (*each.reason.ways, rescue) if each.reason.ways else ()
        yield replace(each, reason=replace(each.reason, ways=ways))

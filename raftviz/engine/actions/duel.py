"""The `duel` action: two nodes repeatedly preempt each other ("Paxos Made Simple" §2.4).

The livelock is staged using only ordinary client requests, timeouts and message delays.
"""

from __future__ import annotations

from collections.abc import Iterator

from raftviz.engine.actions import clients, messages
from raftviz.engine.actions.guards import require_running
from raftviz.engine.actions.timers import fire_timer
from raftviz.engine.core.cluster import Cluster
from raftviz.engine.core.events import InFlightMessage
from raftviz.engine.core.loop import run_next_message
from raftviz.engine.interface.base import NodeId
from raftviz.engine.interface.command_types import DelayArgs, WriteArgs
from raftviz.engine.interface.description import Purpose, leading_roles
from raftviz.engine.interface.node import ELECTION
from raftviz.errors import CommandError

TURNS = 4
CLIENTS = ("ann", "bob")
"""Clients that give a node a value to propose. Each writes its own name to the key "winner"."""


def duel(cluster: Cluster, nodes: list[NodeId], cause: int) -> Iterator[None]:
    """Make two nodes take turns preempting each other's proposals.

    Each node completes its first phase before the other's proposal arrives. The last node to try is
    left unopposed.
    """
    for node in nodes:
        require_running(cluster, node, "duel")
    if nodes[0] == nodes[1]:
        raise CommandError(kind="duel.alone", where="duel", node=nodes[0])
    last_turn = cluster.next_message
    for turn in range(TURNS):
        node, other = nodes if turn % 2 == 0 else reversed(nodes)
        _slow_down(cluster, _sent(cluster, other, Purpose.REPLICATE, last_turn), cause)
        last_turn = cluster.next_message
        if (node, ELECTION) in cluster.timers:
            fire_timer(cluster, node, ELECTION, cause, "duel")
        elif turn < len(CLIENTS) and not _is_leader(cluster, node):
            client = CLIENTS[turn]
            request: WriteArgs = {"key": "winner", "value": client, "to": node, "client": client}
            clients.write(cluster, request, cause)
            if not _sent(cluster, node, Purpose.CAMPAIGN, last_turn):
                raise CommandError(kind="duel.over", where="duel", node=node)
        while not _sent(cluster, node, Purpose.REPLICATE, last_turn) and run_next_message(cluster):
            yield


def _is_leader(cluster: Cluster, node: NodeId) -> bool:
    return cluster.rules.role(cluster.nodes[node].state) in leading_roles()


def _sent(cluster: Cluster, node: NodeId, purpose: Purpose, since: int) -> list[InFlightMessage]:
    """Return a node's in-flight requests with the given purpose and an id of at least `since`."""
    return [
        flight
        for flight in cluster.flights.values()
        if flight.source == node
        and flight.id >= since
        and not flight.message.REPLY
        and cluster.protocol.messages[flight.message.TYPE] is purpose
    ]


def _slow_down(cluster: Cluster, flights: list[InFlightMessage], cause: int) -> None:
    """Delay the given messages by the longest possible round-trip time."""
    for flight in flights:
        argument: DelayArgs = {
            "messages": {"id": flight.id},
            "by": cluster.network.max_latency_us() * 2 / 1000,
        }
        messages.delay(cluster, argument, cause)

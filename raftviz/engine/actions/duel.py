"""Two nodes that overtake each other in turn: every step is right, and nothing comes of it.

Nothing happens here that could not happen by itself: clients ask, timers run out, and some messages are slow
("Paxos Made Simple" §2.4).
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from raftviz.engine.actions import clients, messages
from raftviz.engine.actions.guards import running
from raftviz.engine.actions.timers import fire_timer
from raftviz.engine.core.cluster import Cluster
from raftviz.engine.core.events import Flight
from raftviz.engine.core.loop import run_next_message
from raftviz.errors import CommandError
from raftviz.protocols.base import NodeId
from raftviz.protocols.description import LEADER, Purpose
from raftviz.protocols.server import ELECTION

TURNS = 4
CLIENTS = ("ann", "bob")
"""Where a node has nothing to propose, one of them asks it to write down the winner: the client itself."""


def duel(cluster: Cluster, nodes: list[NodeId], cause: int) -> None:
    """Each in turn tries to get through, and does so before anybody hears what the other one has told last. At
    the end nobody is in the way of the last one any more.
    """
    for node in nodes:
        running(cluster, node, "duel")
    if nodes[0] == nodes[1]:
        raise CommandError(kind="duel.alone", where="duel", node=nodes[0])
    last_turn = cluster.next_message
    for turn in range(TURNS):
        node, other = nodes if turn % 2 == 0 else reversed(nodes)
        _slow_down(cluster, _sent(cluster, other, Purpose.TELLS, last_turn), cause)
        last_turn = cluster.next_message
        if (node, ELECTION) in cluster.timers:
            fire_timer(cluster, node, ELECTION, cause, "duel")
        elif turn < len(CLIENTS) and not _leads(cluster, node):
            client = CLIENTS[turn]
            wish = {"key": "winner", "value": client, "to": node, "client": client}
            clients.ACTIONS["write"](cluster, wish, cause)
            if not _sent(cluster, node, Purpose.ASKS, last_turn):
                raise CommandError(kind="duel.over", where="duel", node=node)
        while not _sent(cluster, node, Purpose.TELLS, last_turn) and run_next_message(cluster):
            pass


def _leads(cluster: Cluster, node: NodeId) -> bool:
    return cluster.rules.role(cluster.nodes[node].state) == LEADER


def _sent(cluster: Cluster, node: NodeId, purpose: Purpose, since: int) -> list[Flight]:
    """A node's requests of this purpose that are under way, from the message `since` on."""
    return [
        flight
        for flight in cluster.flights.values()
        if flight.source == node
        and flight.id >= since
        and not flight.message.REPLY
        and cluster.protocol.messages[flight.message.TYPE] is purpose
    ]


def _slow_down(cluster: Cluster, flights: list[Flight], cause: int) -> None:
    """They arrive only after a whole round trip of others."""
    for flight in flights:
        later = {"messages": {"id": flight.id}, "by": cluster.network.slowest_us() * 2 / 1000}
        messages.delay(cluster, later, cause)


ACTIONS: dict[str, Callable[[Cluster, Any, int], None]] = {"duel": duel}

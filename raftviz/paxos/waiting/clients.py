"""Explanations of why a Paxos client has not received a reply."""

from __future__ import annotations

from collections.abc import Callable, Iterator

from raftviz.paxos.node import PaxosNode
from raftviz.paxos.state import Waiting
from raftviz.paxos.waiting.cluster_view import Picture
from raftviz.protocols.connections import beat
from raftviz.protocols.waits import Asking, Reason, Wait, said

OfWaiting = Callable[[PaxosNode, Waiting], Reason]
"""Function that explains why a node has not yet replied to a request it received."""


def of_clients(picture: Picture, of_waiting: OfWaiting) -> Iterator[Wait]:
    """Return a `Wait` for each client that awaits a reply."""
    return picture.unanswered(lambda asking: _reason(picture, asking, of_waiting))


def _reason(picture: Picture, asking: Asking, of_waiting: OfWaiting) -> Reason:
    server, name = asking.to, asking.client
    if asking.place == "away":
        return Reason((said("waits.client.again", client=name, node=server),))
    still = picture.still(server)
    if asking.place == "door" or still is not None:
        told = said(f"paxos.waits.client.{still or 'paused'}", client=name, node=server)
        together = (*picture.revival(server), *picture.together(server))
        return Reason((told,), ((*together, beat(server), {"timeout": server}),))
    node = picture.nodes[server]
    for waiting in node.state.waiting:
        if (waiting.client, waiting.serial) == (name, asking.serial):
            return of_waiting(node, waiting)
    return Reason((said("paxos.waits.client.arrived", client=name, node=server),))

"""A cluster as an observer sees it all at once, for whoever asks what waits.

An occurrence is atomic, and its node has its last state before the first event is written. So to stand
at an event inside it means: what is visible is as after that event, what is not visible as at the end.
A node that waits for its disk stands inside an occurrence, too.
"""

from __future__ import annotations

from typing import Protocol

from raftviz.engine.core.cluster import Cluster
from raftviz.engine.core.network import Link
from raftviz.protocols.base import NodeId
from raftviz.protocols.waits import Asking, Confirmed, Situation


class KnownOnce(Protocol):
    """What was ever committed: up to `last`, by index the entry's term, the first who did it, and in which term."""

    @property
    def last(self) -> int:
        """The highest index among it."""
        ...

    def __call__(self, index: int) -> tuple[int, NodeId, int] | None:
        """The entry's term, the node, and that node's term; None for none."""
        ...


def situation(cluster: Cluster, known: KnownOnce, then: Cluster | None = None) -> Situation:
    """The situation of a cluster that stands between two occurrences; or, inside the last one, as it
    was when `then` was copied.
    """
    seen = cluster if then is None else then

    def confirmed(index: int) -> Confirmed | None:
        found = known(index)
        return None if found is None else Confirmed(*found)

    return Situation(
        states={
            node_id: shown
            if node_id in seen.blocked or cluster.shown[node_id] is not shown
            else cluster.nodes[node_id].state
            for node_id, shown in seen.shown.items()
        },
        own=seen.own,
        still=_still(seen),
        cuts=[key for key in seen.network.pairs() if not _passes(seen.network.link(key))],
        travelling=[
            flight
            for flight in cluster.flights.values()
            if flight.target in seen.nodes and flight.source in seen.nodes
        ],
        now_us=seen.now_us,
        due_us={key: timer.due_us for key, timer in seen.timers.items() if isinstance(key, tuple)},
        by_hand=cluster.manual,
        clients={name: _asking(seen, name) for name in seen.clients},
        confirmed=confirmed,
        last_confirmed=known.last,
    )


def _passes(link: Link) -> bool:
    """Whether anything gets through."""
    return not link.cut and link.loss < 1


def _still(cluster: Cluster) -> dict[NodeId, list[str]]:
    """Who does not go on, and why."""
    reasons = (("down", cluster.crashed), ("paused", cluster.paused), ("disk", cluster.stalled))
    found = {
        node_id: [why for why, table in reasons if table[node_id]] for node_id in cluster.node_ids
    }
    return {node_id: why for node_id, why in found.items() if why}


def _asking(cluster: Cluster, name: str) -> Asking:
    client = cluster.clients[name]
    place = "there"
    if client.next_attempt in cluster.agenda:
        place = "away"
    elif client.arrival in cluster.held.get(client.to, ()):
        place = "door"
    request = client.request
    outcome = "gave_up" if client.why == "gave_up" else client.outcome
    to = client.next_to if place == "away" and client.next_to else client.to
    return Asking(name, request.serial, to, request.operation, outcome, place)

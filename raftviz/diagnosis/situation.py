"""Construction of a `Situation`, the global snapshot of a cluster that a diagnosis inspects.

Steps are atomic, and a node reaches its final state before the step's first event is emitted. For
an event inside a step, the snapshot therefore combines the visible state after that event with the
internal state at the end of the step. A node that is blocked on its disk is also inside a step.
"""

from __future__ import annotations

from typing import Protocol

from raftviz.engine.core.cluster import Cluster
from raftviz.engine.core.network import Link
from raftviz.protocols.base import NodeId
from raftviz.protocols.node import ELECTION
from raftviz.protocols.waits import (
    CommittedEntry,
    LastRequest,
    Situation,
)


class CommitLookup(Protocol):
    """A lookup, by log index, of every entry that has ever been committed."""

    @property
    def last(self) -> int:
        """The highest index that has been committed."""
        ...

    def __call__(self, index: int) -> tuple[int, NodeId, int] | None:
        """Look up the committed log entry at `index`, or return None if it is uncommitted.

        The result is (entry term, first node to commit it, that node's term).
        """
        ...

    def is_copy(self, index: int, term: int) -> bool:
        """Return whether the entry with this index and term is the one committed at `index`."""
        ...


def situation(cluster: Cluster, known: CommitLookup, then: Cluster | None = None) -> Situation:
    """Build a global snapshot of a cluster that is between steps.

    If `then` is given, it is a copy taken during the last step, and the snapshot describes that
    moment.
    """
    seen = cluster if then is None else then

    def committed(index: int) -> CommittedEntry | None:
        found = known(index)
        return None if found is None else CommittedEntry(*found)

    flights = [
        flight
        for flight in cluster.flights.values()
        if flight.target in seen.nodes and flight.source in seen.nodes
    ]
    return Situation(
        states={
            node_id: shown
            if node_id in seen.blocked or cluster.shown[node_id] is not shown
            else cluster.nodes[node_id].state
            for node_id, shown in seen.shown.items()
        },
        node_rules=seen.node_rules,
        stalled=_impaired_nodes(seen),
        cuts=[key for key in seen.network.pairs() if not _can_deliver(seen.network.link(key))],
        in_flight=flights,
        now_us=seen.now_us,
        due_us={key: timer.due_us for key, timer in seen.timers.items() if isinstance(key, tuple)},
        manual_timers=cluster.manual,
        clients={name: _last_request(seen, name) for name in seen.clients},
        committed=committed,
        last_committed=known.last,
        voided=seen.voided,
        disks=dict(cluster.disks),
        blocked=tuple(seen.blocked),
        queued=[flight for flight in flights if flight.id in seen.held[flight.target]],
        final_states={node_id: cluster.nodes[node_id].state for node_id in seen.shown},
        is_committed_copy=known.is_copy,
        is_lossy=any(link.loss and _can_deliver(link) for link in seen.network.links.values()),
        is_slow=_is_slow(seen),
    )


def _is_slow(cluster: Cluster) -> bool:
    """Return whether an election timer can expire within a round trip at the highest latency."""
    trip_us = 2 * cluster.network.max_latency_us()
    return any(each.name == ELECTION and each.low_us <= trip_us for each in cluster.timers.values())


def _can_deliver(link: Link) -> bool:
    """Return whether a link can deliver any messages."""
    return not link.cut and link.loss < 1


def _impaired_nodes(cluster: Cluster) -> dict[NodeId, list[str]]:
    """Map each impaired node to its reasons: "down", "paused" or "disk"."""
    reasons = (("down", cluster.crashed), ("paused", cluster.paused), ("disk", cluster.stalled))
    found = {
        node_id: [why for why, table in reasons if table[node_id]] for node_id in cluster.node_ids
    }
    return {node_id: why for node_id, why in found.items() if why}


def _last_request(cluster: Cluster, name: str) -> LastRequest:
    client = cluster.clients[name]
    location = "there"
    if client.retry_key in cluster.scheduler:
        location = "away"
    elif client.arrival_key in cluster.held.get(client.to, ()):
        location = "door"
    request = client.request
    outcome = "gave_up" if client.why == "gave_up" else client.outcome
    to = client.next_to if location == "away" and client.next_to else client.to
    return LastRequest(name, request.serial, to, request.operation, outcome, location)

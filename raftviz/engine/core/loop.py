"""Occurrences: what happens next in virtual time. Each is atomic: it feeds a node or a client, carries out what
comes of it, and ends at a boundary.
"""

from __future__ import annotations

from raftviz.engine.core.clients import is_patience
from raftviz.engine.core.cluster import NEVER, Cluster
from raftviz.engine.core.effects import perform
from raftviz.engine.core.events import Flight
from raftviz.engine.core.messages import drop
from raftviz.engine.core.requests import occur
from raftviz.engine.core.scheduler import Key


def run_next(cluster: Cluster, latest_us: int = NEVER) -> bool:
    """Let the next occurrence happen; False where none is due by `latest_us`."""
    found = cluster.agenda.pop(latest_us)
    if found is None:
        return False
    due, key = found
    if due > cluster.now_us:
        cluster.now_us = due
    _occur(cluster, key)
    cluster.boundary()
    return True


def run_next_message(cluster: Cluster) -> bool:
    """Let the next message or request end its way, and what time alone does before; no timer
    fires. False where nothing is on its way.
    """
    if not on_its_way(cluster):
        return False
    found = cluster.agenda.pop_first(lambda key: _is_no_timer(cluster, key))
    assert found is not None
    due, key = found
    cluster.now_us = max(cluster.now_us, due)
    _occur(cluster, key)
    cluster.boundary()
    return True


def on_its_way(cluster: Cluster) -> bool:
    """Whether any message or request will end its way by itself (at a paused node it waits), or a node waits for
    time alone before it goes on.
    """
    return (
        any(flight in cluster.agenda for flight in cluster.flights)
        or any(
            client.arrival in cluster.agenda or client.next_attempt in cluster.agenda
            for client in cluster.clients.values()
        )
        or any(timer.awaited and key in cluster.agenda for key, timer in cluster.timers.items())
    )


def _is_no_timer(cluster: Cluster, key: Key) -> bool:
    """Whether an occurrence is a message or request, or only marks that time has passed."""
    if key in cluster.timers:
        return cluster.is_passive(key)
    return isinstance(key, int) or not is_patience(key)


def _occur(cluster: Cluster, key: Key) -> None:
    # Counted, as one at a paused node writes no event.
    cluster.occurrences += 1
    if isinstance(key, int):
        arrive(cluster, cluster.flights[key])
    elif key in cluster.timers:
        fire(cluster, key, None)
    else:
        occur(cluster, key)


def arrive(cluster: Cluster, flight: Flight) -> None:
    """A message ends its way: it dies at the cut, or reaches its target."""
    target = flight.target
    if flight.lost is not None:
        cut = cluster.cut_by.get((flight.source, target)) if flight.lost == "cut" else None
        drop(cluster, flight, flight.lost, cut or flight.cause)
    elif cluster.crashed[target]:
        drop(cluster, flight, "crash", flight.cause)
    elif cluster.stands_still(target):
        cluster.held[target] += (flight.id,)
    else:
        del cluster.flights[flight.id]
        seq = cluster.emit("message_delivered", target, flight.cause, flight)
        perform(cluster, target, cluster.nodes[target].receive(flight.source, flight.message), seq)


def fire(cluster: Cluster, key: Key, cause: int | None) -> None:
    """A timer fires: by itself, or because a command (`cause`) says so."""
    assert isinstance(key, tuple)
    node_id, name = key
    timer = cluster.timers[key]
    # That time has passed is so for a process that stands still, too.
    marks_time = cluster.is_passive(key) and not timer.awaited
    if cluster.stands_still(node_id) and not (marks_time and node_id not in cluster.blocked):
        cluster.held[node_id] += (key,)
        return
    del cluster.timers[key]
    cluster.agenda.cancel(key)
    seq = cluster.emit("timer_fired", node_id, cause or timer.cause, timer)
    perform(cluster, node_id, cluster.nodes[node_id].timer(name), seq)

"""Messages in flight: how each sets out, is lost or doubled, and gets another end of its way."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from raftviz.engine.core.cluster import Cluster
from raftviz.engine.core.events import Dropped, Flight, WhyDropped
from raftviz.protocols.base import Change, Message, NodeId


def send(cluster: Cluster, source: NodeId, target: NodeId, message: Message, cause: int) -> None:
    """A message sets out. The network decides at once when it arrives, or that it does not."""
    now = cluster.now_us
    latency, lost, twice = cluster.network.fate((source, target))
    number = cluster.next_message
    cluster.next_message = number + 1
    seq = cluster.last_seq + 1
    flight = Flight(number, source, target, message, now, now + latency, lost, seq)
    cluster.flights[number] = flight
    cluster.agenda.schedule(now + latency if lost is None else flight.ends_us(), number)
    cluster.emit("message_sent", source, cause, flight)
    if twice:
        duplicate(cluster, flight, seq)


def drop(cluster: Cluster, flight: Flight, why: WhyDropped, cause: int) -> None:
    """A message is lost."""
    del cluster.flights[flight.id]
    cluster.agenda.cancel(flight.id)
    cluster.emit("message_dropped", flight.target, cause, Dropped(flight, why))


def duplicate(cluster: Cluster, flight: Flight, cause: int) -> None:
    """A second copy of a message sets out now."""
    latency, _, _ = cluster.network.fate((flight.source, flight.target))
    now = cluster.now_us
    copy = replace(
        flight,
        id=cluster.next_message,
        sent_us=now,
        arrives_us=now + latency,
        cause=cluster.last_seq + 1,
    )
    cluster.next_message += 1
    cluster.flights[copy.id] = copy
    cluster.agenda.schedule(copy.ends_us(), copy.id)
    cluster.emit(
        "message_duplicated",
        flight.source,
        cause,
        {**flight.data(), "copy": copy.id},
        ((("messages", str(copy.id)), None, copy.view()),),
    )


def redirect(cluster: Cluster, flight: Flight, **settings: Any) -> Change:
    """Change where or when a message in flight ends; the change that shows it."""
    new = replace(flight, **settings)
    cluster.flights[flight.id] = new
    if flight.id in cluster.agenda:
        cluster.agenda.schedule(new.ends_us(), flight.id)
    return ("messages", str(flight.id)), flight.view(), new.view()

"""Actions that manipulate in-flight messages or inject new ones."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from raftviz.engine.actions.guards import has, known, running
from raftviz.engine.core import loop, messages
from raftviz.engine.core.clock import from_ms
from raftviz.engine.core.cluster import Cluster
from raftviz.engine.core.events import Flight
from raftviz.errors import CommandError, LimitError, Part

FLIGHTS_MAX = 1000


def chosen(cluster: Cluster, selector: str | dict[str, Any], where: str) -> list[Flight]:
    """Return the in-flight messages that match a selector, earliest due first.

    Raise CommandError if none match.
    """
    wanted = {} if isinstance(selector, str) else selector
    for end in ("from", "to"):
        if end in wanted:
            known(cluster, wanted[end], f"{where}.{end}")
    if "type" in wanted:
        has(cluster, wanted["type"], cluster.protocol.requests, f"{where}.type")
    under_way = sorted(cluster.flights.values(), key=lambda flight: (flight.ends_us(), flight.id))
    found = [flight for flight in under_way if _matches(flight, wanted)]
    if not found:
        told = _numbered if "id" in wanted else _told
        there: list[Part | str] = [told(flight) for flight in under_way[:6]]
        if len(under_way) > 6:
            there.append("…")
        raise CommandError(
            kind="flight.other" if there else "flight.none",
            where=where,
            there=there,
        )
    return found


def _told(flight: Flight) -> Part:
    kind, ends = flight.message.TYPE, {"from": flight.source, "to": flight.target}
    if flight.message.REPLY:
        return Part("flight.reply", type=kind, **ends)
    return Part("flight.request", type=kind, **ends)


def _numbered(flight: Flight) -> Part:
    what = _told(flight)
    return Part("flight.numbered", id=str(flight.id), what=what)


def _matches(flight: Flight, wanted: dict[str, Any]) -> bool:
    message = flight.message
    facts = {
        "id": flight.id,
        "type": message.TYPE,
        "from": flight.source,
        "to": flight.target,
        "term": message.term,
        "reply": message.REPLY,
    }
    return all(facts[name] == value for name, value in wanted.items())


def deliver(cluster: Cluster, selector: Any, cause: int) -> None:
    """Deliver the selected messages immediately. Those already marked as lost are dropped."""
    found = chosen(cluster, selector, "deliver")
    for flight in found:
        if flight.lost is None and cluster.stands_still(flight.target):
            running(cluster, flight.target, "deliver")
    for flight in found:
        cluster.agenda.cancel(flight.id)
        loop.arrive(cluster, flight)
        cluster.boundary()


def drop(cluster: Cluster, selector: Any, cause: int) -> None:
    """Drop the selected in-flight messages."""
    for flight in chosen(cluster, selector, "drop"):
        cluster.held[flight.target] = tuple(
            key for key in cluster.held[flight.target] if key != flight.id
        )
        messages.drop(cluster, flight, "user", cause)
        cluster.boundary()


def duplicate(cluster: Cluster, selector: Any, cause: int) -> None:
    """Send a second copy of each selected in-flight message."""
    found = chosen(cluster, selector, "duplicate")
    if len(cluster.flights) + len(found) > FLIGHTS_MAX:
        raise LimitError(
            kind="flight.many",
            where="duplicate",
            total=len(cluster.flights) + len(found),
            most=FLIGHTS_MAX,
        )
    for flight in found:
        messages.duplicate(cluster, flight, cause)
        cluster.boundary()


def delay(cluster: Cluster, argument: dict[str, Any], cause: int) -> None:
    """Postpone the arrival of the selected in-flight messages."""
    by_us = from_ms(argument["by"])
    for flight in chosen(cluster, argument["messages"], "delay"):
        change = messages.redirect(cluster, flight, arrives_us=flight.arrives_us + by_us)
        data = {**flight.data(), "by": by_us}
        cluster.emit("message_delayed", flight.target, cause, data, (change,))
        cluster.boundary()


def inject(cluster: Cluster, message: dict[str, Any], cause: int) -> None:
    """Deliver a handcrafted message to its recipient immediately."""
    for end in ("from", "to"):
        if not isinstance(message.get(end), str):
            raise CommandError(
                kind="missing",
                where="inject",
                name=end,
                known=list(cluster.node_ids),
            )
        known(cluster, message[end], f"inject.{end}")
    if message["from"] == message["to"]:
        raise CommandError(kind="inject.self", where="inject.to")
    running(cluster, message["to"], "inject")
    parsed = cluster.rules.parse_message(message)
    number = cluster.next_message
    cluster.next_message = number + 1
    seq = cluster.last_seq + 1
    now = cluster.now_us
    flight = Flight(number, message["from"], message["to"], parsed, now, now, None, seq)
    cluster.flights[number] = flight
    cluster.emit("message_sent", flight.source, cause, flight)
    loop.arrive(cluster, flight)
    cluster.boundary()


ACTIONS: dict[str, Callable[[Cluster, Any, int], None]] = {
    "deliver": deliver,
    "drop": drop,
    "duplicate": duplicate,
    "delay": delay,
    "inject": inject,
}

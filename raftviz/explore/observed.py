"""The cluster state that a schedule generator infers from events.

It is just enough to choose commands that are likely to be valid and useful. The simulation rejects
an invalid command without changing its state.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field

from raftviz.engine.core.events import Dropped, Event, Flight, Timer, TimerSet
from raftviz.protocols.description import LEADER

FIRED_BY_HAND = ("election", "heartbeat", "check_quorum", "transfer", "catch_up")
"""Timers that a command may fire early, as a fast clock would. The others certify that time has
passed, so firing them early would violate the protocol's assumptions.
"""


@dataclass(frozen=True, slots=True)
class Letter:
    """The fields of an in-flight message that a selector can match."""

    type: str
    reply: bool
    source: str
    target: str
    term: int


@dataclass(slots=True)
class Scene:
    """Cluster state inferred from events: leaders, faults, timers, in-flight messages and clients."""

    nodes: list[str] = field(default_factory=list)
    leads: dict[str, bool] = field(default_factory=dict)
    down: dict[str, None] = field(default_factory=dict)
    paused: dict[str, None] = field(default_factory=dict)
    stalled: dict[str, None] = field(default_factory=dict)
    timers: dict[tuple[str, str], None] = field(default_factory=dict)
    cuts: dict[tuple[str, str], None] = field(default_factory=dict)
    flights: dict[int, Letter] = field(default_factory=dict)
    clients: dict[str, None] = field(default_factory=dict)
    """The clients that have sent a request."""
    written: int = 0
    """The number of values generated so far, which keeps written values unique."""
    violations: list[Event] = field(default_factory=list)

    def see(self, events: Iterable[Event]) -> None:
        """Update the observed state from `events`, in order."""
        for event in events:
            learn = _LEARN.get(event.kind)
            if learn is not None:
                learn(self, event)

    @property
    def leaders(self) -> list[str]:
        """The nodes in the leader role, possibly for different terms."""
        return [node for node, leads in self.leads.items() if leads]

    @property
    def up(self) -> list[str]:
        """The nodes that are neither crashed nor paused."""
        return [node for node in self.nodes if node not in self.down and node not in self.paused]

    def out_of_reach(self, node: str) -> list[str]:
        """Return the nodes that are down or cut off from `node` in either direction."""
        return [
            other
            for other in self.nodes
            if other in self.down or (node, other) in self.cuts or (other, node) in self.cuts
        ]

    def value(self) -> int:
        """Return a new value that no client has written yet."""
        self.written += 1
        return self.written


def _command(scene: Scene, event: Event) -> None:
    data = event.payload
    assert isinstance(data, Mapping)
    start = data["command"].get("start")
    if start is not None:
        scene.nodes = list(start["nodes"])
        scene.leads = dict.fromkeys(scene.nodes, False)


def _role_changed(scene: Scene, event: Event) -> None:
    scene.leads[str(event.node)] = event.data["to"] == LEADER


def _crashed(scene: Scene, event: Event) -> None:
    node = str(event.node)
    scene.down[node] = None
    scene.leads[node] = False
    scene.paused.pop(node, None)
    for key in [key for key in scene.timers if key[0] == node]:
        del scene.timers[key]


def _restarted(scene: Scene, event: Event) -> None:
    scene.down.pop(str(event.node), None)


def _paused(scene: Scene, event: Event) -> None:
    halted = scene.stalled if event.data.get("disk") else scene.paused
    halted[str(event.node)] = None


def _resumed(scene: Scene, event: Event) -> None:
    halted = scene.stalled if event.data.get("disk") else scene.paused
    halted.pop(str(event.node), None)


def _node_added(scene: Scene, event: Event) -> None:
    scene.nodes.append(str(event.node))
    scene.leads[str(event.node)] = False


def _timer_set(scene: Scene, event: Event) -> None:
    payload = event.payload
    assert isinstance(payload, TimerSet)
    if payload.new.name in FIRED_BY_HAND:
        scene.timers[str(event.node), payload.new.name] = None


def _timer_fired(scene: Scene, event: Event) -> None:
    payload = event.payload
    assert isinstance(payload, Timer)
    scene.timers.pop((str(event.node), payload.name), None)


def _timer_cancelled(scene: Scene, event: Event) -> None:
    scene.timers.pop((str(event.node), event.data["name"]), None)


def _link_changed(scene: Scene, event: Event) -> None:
    data = event.data
    link = (data["from"], data["to"])
    if data["cut"]:
        scene.cuts[link] = None
    else:
        scene.cuts.pop(link, None)


def _sent(scene: Scene, event: Event) -> None:
    flight = event.payload
    assert isinstance(flight, Flight)
    message = flight.message
    scene.flights[flight.id] = Letter(
        message.TYPE, message.REPLY, flight.source, flight.target, message.term
    )


def _duplicated(scene: Scene, event: Event) -> None:
    data = event.data
    scene.flights[data["copy"]] = Letter(
        data["type"], data["reply"], data["from"], data["to"], data["term"]
    )


def _ended(scene: Scene, event: Event) -> None:
    payload = event.payload
    flight = payload.flight if isinstance(payload, Dropped) else payload
    assert isinstance(flight, Flight)
    scene.flights.pop(flight.id, None)


def _asked(scene: Scene, event: Event) -> None:
    scene.clients[event.data["client"]] = None


def _broken(scene: Scene, event: Event) -> None:
    scene.violations.append(event)


_LEARN: Mapping[str, Callable[[Scene, Event], None]] = {
    "command": _command,
    "role_changed": _role_changed,
    "crashed": _crashed,
    "restarted": _restarted,
    "paused": _paused,
    "resumed": _resumed,
    "node_added": _node_added,
    "timer_set": _timer_set,
    "timer_fired": _timer_fired,
    "timer_cancelled": _timer_cancelled,
    "link_changed": _link_changed,
    "message_sent": _sent,
    "message_duplicated": _duplicated,
    "message_delivered": _ended,
    "message_dropped": _ended,
    "client_request": _asked,
    "invariant_violated": _broken,
}

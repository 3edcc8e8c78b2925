"""The cluster: nodes, network, disks, clients and agenda, as they stand, and the events that led here.

How causes and effects work: an *occurrence* comes up in the agenda, or a command makes one (`occurrences`). It is the
input of one node, or befalls a client. The node answers with *effects*: write this, send that, set a timer. They are
carried out strictly in order (`effects`), and each writes an *event* with the changes that it makes to what can be
seen. An event names the one that caused it: what a node notes is caused by its input, what it applies by the
commitment, and a message, a timer or an answer by what was noted last before it. So from any event a chain of causes
leads back to a command, and "why?" has an answer.

An occurrence is atomic. Between two of them stands a `boundary`, where a run may stop, be copied or be refused more.
"""

from __future__ import annotations

import sys
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from raftviz.engine.core.clients import Actor, Client
from raftviz.engine.core.events import Changes, Event, Flight, Payload, Timer
from raftviz.engine.core.network import LinkKey, Network
from raftviz.engine.core.rng import Stream
from raftviz.engine.core.scheduler import Agenda, Key
from raftviz.errors import LimitError
from raftviz.protocols.base import Effect, Node, NodeId
from raftviz.protocols.bugs import OPTION, do_harm
from raftviz.protocols.description import Description
from raftviz.protocols.rules import Rules

NEVER = sys.maxsize


class Reached(Exception):
    """The event at which a replay was to stop has been written; the cluster stands between two
    occurrences.
    """


@dataclass(frozen=True, slots=True)
class Blocked:
    """The effects that a node has yet to see done, the first being a write to a disk that stalls."""

    effects: tuple[Effect, ...]
    cause: int
    noted: int
    committed: int


class Cluster:
    """All that a run depends on, but its journal's past."""

    __slots__ = (
        "actors",
        "agenda",
        "backups",
        "blocked",
        "clients",
        "clocks",
        "crashed",
        "cut_by",
        "disk_views",
        "disks",
        "events",
        "flights",
        "held",
        "judge",
        "keep",
        "keep_at",
        "last_seq",
        "limit_at",
        "manual",
        "mistaken",
        "network",
        "next_message",
        "node_ids",
        "nodes",
        "now_us",
        "observe",
        "occurrences",
        "own",
        "paused",
        "protocol",
        "rules",
        "shown",
        "stalled",
        "stop_at",
        "timeouts",
        "timers",
    )

    def __init__(
        self,
        node_ids: tuple[NodeId, ...],
        protocol: Description,
        rules: Rules,
        network: Network,
        timeouts: Stream,
        manual: bool,
    ) -> None:
        self.node_ids = node_ids
        self.protocol = protocol
        self.rules = rules
        self.own: dict[NodeId, Rules] = {}
        self.network = network
        self.timeouts = timeouts
        self.manual = manual
        self.mistaken = do_harm(rules.options().get(OPTION, ()))
        """Whether servers may have broken rules on purpose by now."""
        self.now_us = 0
        self.occurrences = 0
        self.agenda = Agenda()
        self.events: list[Event] = []
        """Those since the last keyframe; the journal has the earlier ones."""
        self.last_seq = 0
        """How many events there are in all: the number of the last one."""
        self.nodes: dict[NodeId, Node] = {node: rules.node(node) for node in node_ids}
        self.shown: dict[NodeId, Any] = {node: self.nodes[node].state for node in node_ids}
        self.disks: dict[NodeId, Any] = {}
        self.disk_views: dict[NodeId, dict[str, Any]] = {
            node: rules.disk_view(None) for node in node_ids
        }
        self.backups: dict[NodeId, Any] = {}
        self.crashed: dict[NodeId, bool] = dict.fromkeys(node_ids, False)
        self.paused: dict[NodeId, bool] = dict.fromkeys(node_ids, False)
        self.held: dict[NodeId, tuple[Key, ...]] = dict.fromkeys(node_ids, ())
        self.stalled: dict[NodeId, bool] = dict.fromkeys(node_ids, False)
        self.blocked: dict[NodeId, Blocked] = {}
        self.clocks: dict[NodeId, float] = {}
        self.timers: dict[Key, Timer] = {}
        self.flights: dict[int, Flight] = {}
        self.next_message = 1
        self.clients: dict[str, Client] = {}
        self.actors: dict[str, Actor] = {}
        self.cut_by: dict[LinkKey, int] = {}
        self.observe: Callable[[Event], None] | None = None
        self.judge: Callable[[str, int], None] | None = None
        self.keep: Callable[[], None] | None = None
        self.keep_at = 0
        self.stop_at = NEVER
        self.limit_at = NEVER

    def copy(self) -> Cluster:
        """An independent cluster that stands as this one does."""
        other = Cluster.__new__(Cluster)
        other.node_ids = self.node_ids
        other.protocol = self.protocol
        other.rules = self.rules
        other.own = self.own.copy()
        other.network = self.network.copy()
        other.timeouts = self.timeouts.copy()
        other.manual = self.manual
        other.mistaken = self.mistaken
        other.now_us = self.now_us
        other.occurrences = self.occurrences
        other.agenda = self.agenda.copy()
        other.events = []
        other.last_seq = self.last_seq
        other.nodes = {
            node_id: self.rules_of(node_id).resume(node_id, node.state)
            for node_id, node in self.nodes.items()
        }
        other.shown = self.shown.copy()
        other.disks = self.disks.copy()
        other.disk_views = self.disk_views.copy()
        other.backups = self.backups.copy()
        other.crashed = self.crashed.copy()
        other.paused = self.paused.copy()
        other.held = self.held.copy()
        other.stalled = self.stalled.copy()
        other.blocked = self.blocked.copy()
        other.clocks = self.clocks.copy()
        other.timers = self.timers.copy()
        other.flights = self.flights.copy()
        other.next_message = self.next_message
        other.clients = self.clients.copy()
        other.actors = self.actors.copy()
        other.cut_by = self.cut_by.copy()
        other.observe = None
        other.judge = None
        other.keep = None
        other.keep_at = 0
        other.stop_at = NEVER
        other.limit_at = NEVER
        return other

    def rules_of(self, node_id: NodeId) -> Rules:
        """The rules that a node follows: the cluster's, but for options of its own."""
        return self.own.get(node_id, self.rules)

    def own_options(self, node_id: NodeId) -> dict[str, Any]:
        """The options in which a node differs from the cluster."""
        if node_id not in self.own:
            return {}
        shared, theirs = self.rules.options(), self.own[node_id].options()
        return {name: value for name, value in theirs.items() if value != shared[name]}

    def add(self, node_id: NodeId) -> None:
        """One more server, which is a member of nothing yet."""
        durable = self.rules.newcomer()
        self.node_ids = (*self.node_ids, node_id)
        self.network.node_ids = self.node_ids
        self.nodes[node_id] = self.rules.node(node_id, durable)
        self.shown[node_id] = self.nodes[node_id].state
        self.disks[node_id] = durable
        self.disk_views[node_id] = self.rules.disk_view(durable)
        self.crashed[node_id] = self.paused[node_id] = self.stalled[node_id] = False
        self.held[node_id] = ()

    # Events.

    def emit(
        self,
        kind: str,
        node: NodeId | None,
        cause: int | None,
        payload: Payload,
        changes: Changes = (),
    ) -> int:
        """Write an event; its number."""
        self.last_seq = seq = self.last_seq + 1
        event = Event(seq, self.now_us, kind, node, cause, payload, changes, self.mistaken)
        self.events.append(event)
        if self.observe is not None:
            self.observe(event)
        return seq

    def boundary(self) -> None:
        """Between two occurrences: the place to stop, to refuse to go on, or to keep a copy."""
        if self.last_seq >= self.stop_at:
            raise Reached
        if self.last_seq > self.limit_at:
            raise LimitError(
                kind="events.command",
            )
        if self.keep is not None and self.last_seq >= self.keep_at:
            self.keep()

    def is_passive(self, key: Key) -> bool:
        """Whether a timer only marks that time has passed."""
        timer = self.timers.get(key)
        return timer is not None and timer.name not in self.protocol.timers

    def stands_still(self, node_id: NodeId) -> bool:
        """Whether a node takes nothing in: it is paused, or waits for its disk."""
        return self.paused[node_id] or node_id in self.blocked

"""The mutable state of a simulated cluster: nodes, network, disks, clients and scheduler.

The simulation advances in *steps* (see `loop`). A step delivers one input, from the scheduler or a
command, to a node or a client. A node responds with *effects*, such as persisting state, sending a
message or setting a timer. Effects run strictly in order (see `effects`), and each emits an *event*
that records its changes to the visible state.

Every event names its cause. A state change is caused by the node's input, applying an entry by its
commit, and a message, timer or reply by the preceding state change. Following causes from any event
leads back to a command.

Steps are atomic. A run can be stopped, copied or limited only at the `boundary` between two steps.
"""

from __future__ import annotations

import sys
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from raftviz.engine.core.clients import Actor, Client
from raftviz.engine.core.events import Changes, Event, InFlightMessage, Payload, Timer
from raftviz.engine.core.network import LinkKey, Network
from raftviz.engine.core.rng import Stream
from raftviz.engine.core.scheduler import Key, Scheduler
from raftviz.errors import LimitError
from raftviz.protocols.base import Effect, Node, NodeId
from raftviz.protocols.bugs import OPTION, can_violate_invariants
from raftviz.protocols.description import Description
from raftviz.protocols.rules import Rules

NEVER = sys.maxsize


class StopReached(Exception):
    """Raised at a step boundary once the event at which the run should stop has been emitted."""


@dataclass(frozen=True, slots=True)
class Blocked:
    """A node's pending effects, starting with a write that is blocked on a stalled disk."""

    effects: tuple[Effect, ...]
    cause: int
    noted: int
    committed: int


class Cluster:
    """All the state that determines how a run continues. Its history is in the journal."""

    __slots__ = (
        "actors",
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
        "has_bugs",
        "held",
        "last_seq",
        "limit_at",
        "manual",
        "network",
        "next_keyframe_at",
        "next_message",
        "node_ids",
        "node_rules",
        "nodes",
        "now_us",
        "observe",
        "paused",
        "protocol",
        "rules",
        "run_check",
        "save_keyframe",
        "scheduler",
        "shown",
        "stalled",
        "steps",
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
        self.node_rules: dict[NodeId, Rules] = {}
        self.network = network
        self.timeouts = timeouts
        self.manual = manual
        self.has_bugs = can_violate_invariants(rules.options().get(OPTION, ()))
        """Whether a harmful injected bug has been enabled at any point so far."""
        self.now_us = 0
        self.steps = 0
        self.scheduler = Scheduler()
        self.events: list[Event] = []
        """The events since the last keyframe. Earlier ones are in the journal."""
        self.last_seq = 0
        """The number of the latest event, which is also the total event count."""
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
        self.flights: dict[int, InFlightMessage] = {}
        self.next_message = 1
        self.clients: dict[str, Client] = {}
        self.actors: dict[str, Actor] = {}
        self.cut_by: dict[LinkKey, int] = {}
        self.observe: Callable[[Event], None] | None = None
        self.run_check: Callable[[str, int], None] | None = None
        self.save_keyframe: Callable[[], None] | None = None
        self.next_keyframe_at = 0
        self.stop_at = NEVER
        self.limit_at = NEVER

    def copy(self) -> Cluster:
        """Return an independent copy of the cluster, without its events and callbacks."""
        other = Cluster.__new__(Cluster)
        other.node_ids = self.node_ids
        other.protocol = self.protocol
        other.rules = self.rules
        other.node_rules = self.node_rules.copy()
        other.network = self.network.copy()
        other.timeouts = self.timeouts.copy()
        other.manual = self.manual
        other.has_bugs = self.has_bugs
        other.now_us = self.now_us
        other.steps = self.steps
        other.scheduler = self.scheduler.copy()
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
        other.run_check = None
        other.save_keyframe = None
        other.next_keyframe_at = 0
        other.stop_at = NEVER
        other.limit_at = NEVER
        return other

    def rules_of(self, node_id: NodeId) -> Rules:
        """Return a node's protocol rules, including any per-node option overrides."""
        return self.node_rules.get(node_id, self.rules)

    def option_overrides(self, node_id: NodeId) -> dict[str, Any]:
        """Return the options in which a node differs from the cluster."""
        if node_id not in self.node_rules:
            return {}
        shared, theirs = self.rules.options(), self.node_rules[node_id].options()
        return {name: value for name, value in theirs.items() if value != shared[name]}

    def add(self, node_id: NodeId) -> None:
        """Create a node that is not yet a member of any configuration."""
        durable = self.rules.newcomer()
        self.node_ids = (*self.node_ids, node_id)
        self.network.node_ids = self.node_ids
        self.nodes[node_id] = self.rules.node(node_id, durable)
        self.shown[node_id] = self.nodes[node_id].state
        self.disks[node_id] = durable
        self.disk_views[node_id] = self.rules.disk_view(durable)
        self.crashed[node_id] = self.paused[node_id] = self.stalled[node_id] = False
        self.held[node_id] = ()

    def emit(
        self,
        kind: str,
        node: NodeId | None,
        cause: int | None,
        payload: Payload,
        changes: Changes = (),
    ) -> int:
        """Record an event, notify the observer, and return the event's number."""
        self.last_seq = seq = self.last_seq + 1
        event = Event(seq, self.now_us, kind, node, cause, payload, changes, self.has_bugs)
        self.events.append(event)
        if self.observe is not None:
            self.observe(event)
        return seq

    def boundary(self) -> None:
        """Mark the end of a step: stop if requested, enforce the event limit, and save a due keyframe."""
        if self.last_seq >= self.stop_at:
            raise StopReached
        if self.last_seq > self.limit_at:
            raise LimitError(
                kind="events.command",
            )
        if self.save_keyframe is not None and self.last_seq >= self.next_keyframe_at:
            self.save_keyframe()

    def is_passive(self, key: Key) -> bool:
        """Return whether `key` is a passive timer, one that only marks the passage of time."""
        timer = self.timers.get(key)
        return timer is not None and timer.name not in self.protocol.timers

    def is_suspended(self, node_id: NodeId) -> bool:
        """Return whether a node cannot process input because it is paused or blocked on its disk."""
        return self.paused[node_id] or node_id in self.blocked

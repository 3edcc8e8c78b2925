"""Grouping of events into steps: one input to one node, with its state before and after.

Rules that read steps need no message types. They know a message by the step that sent it.

These differ from the engine's steps (see `Event.step`), because a rule needs a node's whole response.
In an imported trace, the receipt, the new state and the reply are three steps of the engine.
"""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from operator import itemgetter
from typing import Any

from raftviz.engine.changes import copy_view, empty_view, put
from raftviz.engine.core.events import Event, InFlightMessage
from raftviz.engine.interface import event_data as ev
from raftviz.utils.immutable import Immutable

LEADER, CANDIDATE, FOLLOWER = "leader", "candidate", "follower"

INPUTS = (ev.MESSAGE_DELIVERED, ev.TIMER_FIRED, ev.CLIENT_REQUEST, ev.RESTARTED, ev.RESUMED)
_TRAFFIC = (ev.MESSAGE_SENT, ev.MESSAGE_DELIVERED, ev.MESSAGE_DROPPED)
_term_of = itemgetter("term")


class NodeState(Immutable):
    """The state that a node has reported. `log` holds the term of each entry, even if compacted."""

    role: str
    term: int
    vote: str | None
    log: tuple[int, ...]
    commit: int
    applied: int
    match: Mapping[str, int]
    disk: ev.Disk
    timers: Mapping[str, Mapping[str, int]]
    crashed: bool
    suspended: bool
    """Whether the node is paused, or may be waiting for a stalled disk."""
    snapshot: int = 0
    """The index through which the log is compacted."""
    next_index: Mapping[str, int] = {}

    @classmethod
    def of(cls, view: Mapping[str, Any], *, compacted: tuple[int, ...] = ()) -> NodeState:
        """Return the state in a node's view, whose snapshot covers entries of the `compacted` terms."""
        vote = view["votedFor"]
        return cls(
            view["state"],
            view["term"],
            f"node{vote}" if isinstance(vote, int) else vote,
            compacted + tuple(map(_term_of, view["log"])),
            view["commitIndex"],
            view["lastApplied"],
            dict(view["matchIndex"] or {}),
            view["disk"].copy(),
            dict(view["timers"]),
            view["crashed"],
            view["paused"] or view["stalled"],
            len(compacted),
            dict(view["nextIndex"] or {}),
        )


@dataclass(slots=True)
class NodeStep:
    """A node's response to one input.

    `origin` is the step that sent the message, if the input is one. `seq` is the last event.
    """

    node: str
    input: Event
    origin: NodeStep | None
    before: NodeState
    after: NodeState
    seq: int
    timers_set: list[str] = field(default_factory=list)
    sent: bool = False
    denied_vote: bool = False
    """Whether the node sent a message that is recognizably the denial of a vote."""

    @property
    def message_type(self) -> str | None:
        """The program's own name for the message that it handled, or None for any other input."""
        if self.input.kind != ev.MESSAGE_DELIVERED:
            return None
        flight: Any = self.input.payload
        return str(flight.message.body["type"])

    @property
    def starts_election(self) -> bool:
        """Whether the node became a candidate for a new term, which PreVote does not do."""
        return self.after.role == CANDIDATE and self.after.term > self.before.term

    @property
    def resigns(self) -> bool:
        """Whether the node stopped being the leader without seeing a later term."""
        return self.before.role == LEADER != self.after.role and self.after.term == self.before.term

    @property
    def wins_election(self) -> bool:
        """Whether the node became the leader for a term."""
        was = (self.before.role, self.before.term)
        return self.after.role == LEADER and was != (LEADER, self.after.term)


class Observer:
    """A reader of a run's events that tracks the reported state and finds the steps."""

    def __init__(self) -> None:
        self.view = empty_view()
        """The cluster view, without messages."""
        self._states: dict[str, NodeState] = {}
        self._origins: dict[int, NodeStep | None] = {}
        self._compacted: dict[tuple[int, int], tuple[int, ...]] = {}
        """The terms of the entries that each snapshot covers, by its index and term."""

    @property
    def nodes(self) -> list[str]:
        """The names of all nodes."""
        return list(self.view["nodes"])

    def state(self, node: str) -> NodeState:
        """Return a node's state after the last event that was read."""
        if node not in self._states:
            view = self.view["nodes"][node]
            compacted = self._covered_by(**view["snapshot"]) if view["snapshot"] else ()
            self._states[node] = NodeState.of(view, compacted=compacted)
        return self._states[node]

    def _covered_by(self, index: int, term: int) -> tuple[int, ...]:
        """Return the terms of the entries in a snapshot, from a log that has or had them."""
        if (index, term) not in self._compacted:
            logs = [*self._compacted.values()]
            for view in self.view["nodes"].values():
                snapshot = view["snapshot"] or {"index": 0, "term": 0}
                compacted = self._compacted.get((snapshot["index"], snapshot["term"]), ())
                if len(compacted) == snapshot["index"]:
                    logs.append(NodeState.of(view, compacted=compacted).log)
            # If no log had that entry, a safety property reports the snapshot.
            found = (log[:index] for log in logs if log[index - 1 : index] == (term,))
            self._compacted[index, term] = next(found, ())
        return self._compacted[index, term]

    def steps(self, events: Iterable[Event]) -> Iterator[NodeStep]:
        """Read the events of whole commands, and yield each step before reading the next."""
        step: NodeStep | None = None
        for event in events:
            if step and (event.kind in INPUTS or event.kind in (ev.CRASHED, ev.COMMAND)):
                yield self._finish(step)
                step = None
            self._apply(event)
            if event.kind in INPUTS:
                step = self._begin(event)
            elif copied := event.data_if(ev.MESSAGE_DUPLICATED):
                self._origins[copied["copy"]] = self._origins.get(copied["message"])
            elif step and event.node == step.node:
                self._extend(step, event)
        if step:
            yield self._finish(step)

    def _apply(self, event: Event) -> None:
        if event.kind in _TRAFFIC:
            return
        if taken := event.data_if(ev.SNAPSHOT_TAKEN) or event.data_if(ev.SNAPSHOT_INSTALLED):
            self._covered_by(taken["index"], taken["term"])  # The entries are about to vanish.
        for path, _, new in event.changes:
            if path[0] != "messages":
                put(self.view, path, copy_view(new))
            if path[0] == "nodes" and len(path) > 1:
                self._states.pop(str(path[1]), None)

    def _begin(self, event: Event) -> NodeStep:
        node, flight = str(event.node), event.payload
        origin = self._origins.pop(flight.id, None) if isinstance(flight, InFlightMessage) else None
        state = self.state(node)
        return NodeStep(node, event, origin, state, state, event.seq)

    def _extend(self, step: NodeStep, event: Event) -> None:
        if event.kind != ev.MESSAGE_DROPPED:
            step.seq = event.seq
        if event.kind == ev.MESSAGE_SENT and isinstance(event.payload, InFlightMessage):
            self._origins[event.payload.id] = step
            step.sent = True
            message: Any = event.payload.message
            if message.TYPE == "RequestVote" and message.REPLY and not message.vote_granted:
                step.denied_vote = True
        elif timer := event.data_if(ev.TIMER_SET):
            step.timers_set.append(timer["name"])

    def _finish(self, step: NodeStep) -> NodeStep:
        step.after = self.state(step.node)
        return step

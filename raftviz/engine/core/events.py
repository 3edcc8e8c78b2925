"""Events: numbered, immutable records of what happened, each with its cause and state changes.

Most events concern messages and timers. For speed, these hold the message or timer object and
serialize it only on demand.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any, Literal

from raftviz.i18n.narration import Sentence, text
from raftviz.protocols.base import Change, Message, NodeId
from raftviz.utils.immutable import immutable

KINDS = (
    "command",
    "timer_set",
    "timer_fired",
    "timer_cancelled",
    "message_sent",
    "message_delivered",
    "message_dropped",
    "message_duplicated",
    "message_delayed",
    "role_changed",
    "term_changed",
    "persisted",
    "voted",
    "pre_voted",
    "vote_counted",
    "leader_known",
    "transfer_changed",
    "lease_changed",
    "log_appended",
    "log_truncated",
    "index_changed",
    "applied",
    "promised",
    "promise_counted",
    "accepted",
    "acceptance_counted",
    "chosen",
    "learned",
    "vote_changed",
    "vote_seen",
    "phase_changed",
    "epoch_accepted",
    "answer_counted",
    "snapshot_taken",
    "snapshot_installed",
    "configuration_changed",
    "learner_changed",
    "cluster_forced",
    "client_request",
    "client_reply",
    "client_timed_out",
    "client_gave_up",
    "crashed",
    "restarted",
    "disk_copied",
    "disk_restored",
    "paused",
    "resumed",
    "clock_changed",
    "node_added",
    "link_changed",
    "option_changed",
    "checked",
    "invariant_violated",
)


LossReason = Literal["cut", "loss"]
"""The reason a message is lost in transit."""
DropReason = Literal["cut", "loss", "crash", "user"]


@immutable
class InFlightMessage:
    """A message in flight from `source` to `target`.

    It was sent at `sent_us` and is due at `arrives_us`. If `lost` is set ("cut" or "loss"), it is
    dropped halfway. `cause` is the event that sent it.
    """

    id: int
    source: NodeId
    target: NodeId
    message: Message
    sent_us: int
    arrives_us: int
    lost: LossReason | None
    cause: int

    def ends_us(self) -> int:
        """Return the time at which the message arrives or is dropped."""
        if self.lost is None:
            return self.arrives_us
        return self.sent_us + (self.arrives_us - self.sent_us) // 2

    def data(self) -> dict[str, Any]:
        """Serialize the message as event data."""
        message = self.message
        return {
            "message": self.id,
            "type": message.TYPE,
            "reply": message.REPLY,
            "from": self.source,
            "to": self.target,
            "term": message.term,
            **message.fields(),
        }

    def view(self) -> dict[str, Any]:
        """Serialize the message for the cluster view, including its timing."""
        message = self.message
        return {
            "id": self.id,
            "type": message.TYPE,
            "reply": message.REPLY,
            "from": self.source,
            "to": self.target,
            "term": message.term,
            **message.fields(),
            "sent": self.sent_us,
            "arrives": self.arrives_us,
            "lost": self.lost,
        }


@immutable
class Dropped:
    """Event payload for a dropped message."""

    flight: InFlightMessage
    why: DropReason

    def data(self) -> dict[str, Any]:
        """Serialize the message and the reason it was dropped."""
        return {**self.flight.data(), "why": self.why}


@immutable
class Timer:
    """A running timer, with the range that its duration was drawn from.

    `due_us` is None if the timer fires only by command.
    """

    name: str
    set_us: int
    due_us: int | None
    low_us: int
    high_us: int
    cause: int
    awaited: bool = False
    """Whether the cluster counts as busy until this timer expires (see `SetTimer`)."""

    def view(self) -> dict[str, Any]:
        """Serialize the timer for the cluster view. Times are in microseconds."""
        return {
            "set": self.set_us,
            "due": self.due_us,
            "low": self.low_us,
            "high": self.high_us,
        }


@immutable
class TimerSet:
    """Event payload for a timer that was set, replacing `old`."""

    new: Timer
    old: Timer | None

    def data(self) -> dict[str, Any]:
        """Serialize the timer's name and due time."""
        return {"name": self.new.name, "due": self.new.due_us}


@immutable
class CheckResult:
    """Event payload for the result of a property check.

    The `message` is stored as a `Sentence` so that it can be translated, including after a replay.
    The event's data has it in English.
    """

    fields: Mapping[str, Any]

    def data(self) -> dict[str, Any]:
        """Serialize the result, rendering its message in English."""
        return {
            name: text(value) if isinstance(value, Sentence) else value
            for name, value in self.fields.items()
        }


Payload = InFlightMessage | Dropped | Timer | TimerSet | CheckResult | Mapping[str, Any]


def _sent(event: Event) -> tuple[Change, ...]:
    flight = event.payload
    assert isinstance(flight, InFlightMessage)
    return ((("messages", str(flight.id)), None, flight.view()),)


def _ended(event: Event) -> tuple[Change, ...]:
    payload = event.payload
    flight = payload.flight if isinstance(payload, Dropped) else payload
    assert isinstance(flight, InFlightMessage)
    return ((("messages", str(flight.id)), flight.view(), None),)


def _timer_set(event: Event) -> tuple[Change, ...]:
    payload = event.payload
    assert isinstance(payload, TimerSet) and event.node is not None
    old = payload.old.view() if payload.old else None
    return ((("nodes", event.node, "timers", payload.new.name), old, payload.new.view()),)


def _timer_fired(event: Event) -> tuple[Change, ...]:
    timer = event.payload
    assert isinstance(timer, Timer) and event.node is not None
    return ((("nodes", event.node, "timers", timer.name), timer.view(), None),)


_DERIVED: dict[str, Callable[[Event], tuple[Change, ...]]] = {
    "message_sent": _sent,
    "message_delivered": _ended,
    "message_dropped": _ended,
    "timer_set": _timer_set,
    "timer_fired": _timer_fired,
}


Changes = tuple[Change, ...] | Callable[[], tuple[Change, ...]]
"""Changes to the visible state, or a function that computes them on demand."""


class Event:
    """A record of one thing that happened in a simulation.

    `seq` is the event number, consecutive from 1. `time` is virtual time in microseconds. `kind` is
    one of `KINDS`, and `node` is the node involved, if any. `cause` is the `seq` of the event that
    led to this one, or None for a command. `mistaken` means that an injected bug was enabled by
    this point, so the protocol's guarantees may not hold.
    """

    __slots__ = ("_changes", "cause", "kind", "mistaken", "node", "payload", "seq", "time")

    def __init__(
        self,
        seq: int,
        time: int,
        kind: str,
        node: NodeId | None,
        cause: int | None,
        payload: Payload,
        changes: Changes = (),
        mistaken: bool = False,
    ) -> None:
        self.seq = seq
        self.time = time
        self.kind = kind
        self.node = node
        self.cause = cause
        self.payload = payload
        self._changes = changes
        self.mistaken = mistaken

    @property
    def data(self) -> dict[str, Any]:
        """The fields specific to this kind of event, as a JSON-compatible dict."""
        payload = self.payload
        if isinstance(payload, Timer):
            return {"name": payload.name}
        if isinstance(payload, (InFlightMessage, Dropped, TimerSet, CheckResult)):
            return payload.data()
        return dict(payload)

    @property
    def changes(self) -> tuple[Change, ...]:
        """The event's changes to the visible state, as (path, old, new) tuples."""
        derive = _DERIVED.get(self.kind)
        if derive:
            return derive(self)
        changes = self._changes
        if not isinstance(changes, tuple):
            self._changes = changes = changes()
        return changes

    def to_json(self) -> dict[str, Any]:
        """Serialize the event to a JSON-compatible dict, including its changes."""
        return {
            "seq": self.seq,
            "time": self.time,
            "kind": self.kind,
            "node": self.node,
            "cause": self.cause,
            "data": self.data,
            "changes": [[list(path), old, new] for path, old, new in self.changes],
        }

    def row(self) -> dict[str, Any]:
        """Return the event as a flat dict, without its changes."""
        return {
            "seq": self.seq,
            "time": self.time,
            "kind": self.kind,
            "node": self.node,
            "cause": self.cause,
            **self.data,
        }

    def __eq__(self, other: object) -> bool:
        """Compare by value, so that a replayed event equals the original."""
        if not isinstance(other, Event):
            return NotImplemented
        return self is other or (self.seq == other.seq and self.to_json() == other.to_json())

    def __hash__(self) -> int:
        return self.seq

    def __repr__(self) -> str:
        where = f" {self.node}" if self.node else ""
        return f"<{self.seq} {self.time}µs {self.kind}{where} {self.data}>"

"""Grouping of a run's events into atomic steps."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass

from raftviz.engine.core.events import Event
from raftviz.engine.interface import event_data as ev

OPENING = (
    "command",
    "timer_fired",
    "message_delivered",
    "message_dropped",
    "message_delayed",
    "client_request",
    "client_timed_out",
    "client_gave_up",
    "crashed",
    "restarted",
    "disk_copied",
    "disk_restored",
    "paused",
    "resumed",
    "link_changed",
    "option_changed",
    "clock_changed",
    "node_added",
    "cluster_forced",
    "checked",
)
"""Event kinds that start a step: inputs to a node and actions of the environment."""

LEAF_KINDS = (
    "message_sent",
    "message_duplicated",
    "timer_set",
    "timer_cancelled",
    "client_reply",
    "persisted",
)
"""Event kinds that cause nothing else in the same step, except a sent message's duplicate."""

CONTINUES = "persisted"
"""The event kind that starts a step in which a node resumes work after a disk stall."""


@dataclass(frozen=True, slots=True)
class AtomicStep:
    """A group of consecutive events that happen atomically."""

    events: tuple[Event, ...]

    @property
    def first(self) -> int:
        """The sequence number of the step's first event."""
        return self.events[0].seq

    @property
    def last(self) -> int:
        """The sequence number of the step's last event."""
        return self.events[-1].seq

    @property
    def is_start(self) -> bool:
        """Whether this step is the start of the run."""
        return _is_command(self.events[0], "start")

    @property
    def is_injected(self) -> bool:
        """Whether this step is a user injecting a message."""
        return _is_command(self.events[0], "inject")

    @property
    def opening(self) -> Event:
        """The event that began this atomic step. For a command, it is the first effect, if any."""
        return _opening(self.events)

    @property
    def is_continuation(self) -> bool:
        """Whether this step finishes work that a node began before its disk stalled."""
        return self.events[0].kind == CONTINUES

    @property
    def node(self) -> str | None:
        """The node that the step's opening event concerns, if any."""
        return self.opening.node


def _opening(events: Sequence[Event]) -> Event:
    return events[1] if events[0].kind == "command" and len(events) > 1 else events[0]


def _is_command(event: Event, name: str) -> bool:
    return event.kind == "command" and name in event.data_as(ev.COMMAND)["command"]


def steps(events: Iterable[Event]) -> Iterator[AtomicStep]:
    """Group `events` into consecutive atomic steps."""
    open_: list[Event] = []
    for event in events:
        if open_ and _starts_step(event, open_):
            yield AtomicStep(tuple(open_))
            open_ = []
        open_.append(event)
    if open_:
        yield AtomicStep(tuple(open_))


def _starts_step(event: Event, open_: list[Event]) -> bool:
    """Return whether `event` starts a new atomic step, given the current step's events `open_`."""
    first = open_[0]
    if event.kind == "invariant_violated":
        return False
    if event.kind == "command":
        return True
    if _is_command(first, "start"):
        return event.kind in OPENING
    if first.kind == "command" and len(open_) == 1:
        return event.cause != first.seq  # A command and its first effect form one step.
    if event.kind == "client_gave_up" and open_[-1].kind == "client_reply":
        return event.cause != open_[-1].seq  # The node that replied may not have finished its step.
    if event.kind in OPENING:
        return True
    return event.node != _opening(open_).node or _has_other_input(event, open_)


def _has_other_input(event: Event, open_: list[Event]) -> bool:
    """Return whether `event` results from an input other than the one that began the step.

    Two inputs have no event of their own: a queued request reaching a resumed node, and work
    continuing after a disk stall.
    """
    if event.kind == "client_reply" or event.cause is None:
        return False
    opening = open_[0]
    if event.cause < opening.seq:
        same = event.cause == opening.cause or opening.kind == CONTINUES
        return not same or event.kind == "message_duplicated"
    cause = open_[event.cause - opening.seq].kind
    if event.kind == "message_duplicated":
        return cause != "message_sent"  # Each duplicate that a user requests is a step.
    return cause in LEAF_KINDS

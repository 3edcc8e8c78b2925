"""Grouping of a run's events into atomic steps.

An action of the specification concerns one node or one link. So these steps divide those of the
engine (see `Event.step`) further, wherever a command has several such effects.
"""

from collections.abc import Iterable, Iterator, Sequence

from raftviz.engine.core.events import Event
from raftviz.engine.interface import event_data as ev
from raftviz.utils.immutable import Immutable

OPENING = (
    "timer_fired",
    "message_delivered",
    "message_dropped",
    "message_delayed",
    "client_request",
    "client_gave_up",
    "crashed",
    "restarted",
    "disk_restored",
    "link_changed",
    "option_changed",
    "node_added",
)
"""Event kinds that can begin a further effect within one step of the engine."""

CONTINUES = "persisted"
"""The event kind that starts a step in which a node resumes work after a disk stall."""


class AtomicStep(Immutable):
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
    first, last = open_[0], open_[-1]
    if event.step != first.step:
        return True
    if event.kind == "invariant_violated" or _is_command(first, "start"):
        return False
    if last.kind == "command":
        return event.cause != first.seq  # A command and its first effect form one step.
    if event.kind == "client_gave_up" and last.kind == "client_reply":
        return False  # The node that replied may not have finished its step.
    if event.kind == "message_duplicated":
        return event.cause == event.step  # Each duplicate that a user requests is a step.
    return event.kind in OPENING or last.kind == "resumed" or event.node != _opening(open_).node

"""Division of a run into steps: one input or command, with its consequences.

These are the steps of `static/js/queries/run/steps.js`, except that a step which has ended never grows. A
message that is due at the instant of a command therefore has its own step. So does each move of a
`duel`.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Iterator
from operator import attrgetter

from raftviz.engine.actions import STEPWISE
from raftviz.engine.core.events import Event
from raftviz.engine.event_log import EventLog
from raftviz.engine.interface import event_data as ev
from raftviz.utils.yielding import yield_point

_INPUTS = frozenset[str](
    (
        ev.MESSAGE_DELIVERED,
        ev.MESSAGE_DROPPED,
        ev.TIMER_FIRED,
        ev.CLIENT_REQUEST,
        ev.CLIENT_TIMED_OUT,
    )
)
_BATCH = 500


def steps(log: EventLog, after: int, end: int) -> Iterator[tuple[list[Event], bool]]:
    """Yield each step that starts after event `after` and ends by `end`, and whether it is whole.

    A fork can cut a command short. What remains is not whole, and must have no moment, because the
    fork shares these events with a run in which the step continued.
    """
    step: list[Event] = []
    command_end, is_whole = 0, True
    for event in _events(log, after, end + 1):
        if step and (
            event.time != step[0].time
            or event.kind == ev.COMMAND
            or event.seq == command_end + 1
            or (event.seq > command_end and _is_input(event, step[0]))
        ):
            yield step, is_whole or step[-1].seq != command_end
            step = []
        if event.kind == ev.COMMAND:
            command_end, is_whole = _command_end(log, event.seq)
        step.append(event)
    if step and step[-1].seq <= end:
        yield step, is_whole or step[-1].seq != command_end


def _is_input(event: Event, first: Event) -> bool:
    """Return whether an event begins a node's next step, after the one that began with `first`."""
    # A request that waited at a paused node has no event of its own, only an older cause.
    cause = event.cause or 0
    return event.kind in _INPUTS or (cause < first.seq and cause != first.cause)


def _events(log: EventLog, after: int, last: int) -> Iterator[Event]:
    """Yield the events up to `last`, which may be the first one that a fork withholds."""
    length = len(log)
    for first in range(after, min(last, length), _BATCH):
        yield_point()
        yield from log[first : min(first + _BATCH, last, length)]
    if last > length and log.withheld:
        yield EventLog(log.journal, log.cluster)[length]


def _command_end(log: EventLog, seq: int) -> tuple[int, bool]:
    """Return the last event that belongs to the command `seq`, and whether the command finished."""
    journal = log.journal
    if seq == 1:
        return journal.keyframes[0].seq, True
    position = bisect_left(journal.entries, seq, key=attrgetter("end_seq"))
    entry = journal.entries[position] if position < len(journal.entries) else None
    if entry is None or entry.command is None or entry.command.name in STEPWISE:
        return seq, True
    return entry.end_seq, entry.stop is None

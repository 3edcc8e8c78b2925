"""The judge, which follows a run's events and records the moves and the goals that they meet.

Goals are tested after each simulation step, never on a node that is halfway through an input. The
result therefore depends only on the events, not on how playback sliced them.
"""

from collections.abc import Callable, Sequence
from functools import partial
from typing import Any

from raftviz.checks import CHECK_SUITES, Monitor
from raftviz.course.challenges.entries import EntryHistory
from raftviz.course.challenges.goals import Goal, Observation
from raftviz.course.challenges.linearizability import LinearizabilityTracker
from raftviz.course.challenges.rules import MAX_EVENTS, Rules, count_moves
from raftviz.course.lessons.execution.expect import StepState
from raftviz.course.lessons.format.schema_parts import node_schema_for
from raftviz.engine.changes import copy_view, empty_view, put
from raftviz.engine.core.events import Dropped, Event, InFlightMessage
from raftviz.engine.interface import event_data as ev
from raftviz.engine.interface.base import Change
from raftviz.simulation import PROTOCOLS
from raftviz.utils.immutable import Immutable
from raftviz.utils.yielding import yield_between, yield_point

_MESSAGE_EVENTS = (ev.MESSAGE_SENT, ev.MESSAGE_DELIVERED, ev.MESSAGE_DROPPED)


class Progress(Immutable):
    """The event numbers of an attempt's moves, and of the events that met its goals."""

    moves: Sequence[int]
    met: Sequence[int]
    solved: bool
    dead_end: tuple[int, int] | None = None
    """The event at which the attempt reached a dead end, and that dead end's index."""


class Judge:
    """Judge of one run of a challenge with goals. It stops once the challenge is solved."""

    def __init__(self, rules: Rules, protocol: str) -> None:
        self._start = rules["start"]
        self._goals = [Goal(condition) for condition in rules["goals"]]
        self._dead_ends = [(goal, Goal(each)) for goal, each in rules.get("dead_ends", ())]
        self._reached: dict[int, int] = {}
        """The event at which each dead end's condition first held, earliest first."""
        self._value_types = node_schema_for(protocol).value_types
        self._view = empty_view()
        self._messages: dict[str, Callable[[], dict[str, Any]]] = {}
        """The serializer of each message in flight. A message can carry a whole log, so it is
        serialized only if a goal looks at it."""
        self._entries = EntryHistory(protocol)
        self._protocol = PROTOCOLS[protocol]
        self._monitor: Monitor | None = None
        """The safety monitor of a Paxos run, which knows what is chosen."""
        self._violations: list[str] = []
        self._client_events: list[Event] = []
        self._trackers = {
            local_reads: LinearizabilityTracker(self._client_events, local_reads)
            for local_reads in (False, True)
        }
        self._moves: list[int] = []
        self._met: list[int] = []
        self._seq = 0

    @property
    def solved(self) -> bool:
        """Whether all goals have been met."""
        return len(self._met) == len(self._goals)

    def follow(self, events: Sequence[Event], is_whole: bool = True) -> None:
        """Judge what is new in `events`, a run from its start. Its last step may not be whole yet."""
        step: list[Event] = []
        new = () if self.solved else events[self._seq : self._start + MAX_EVENTS]
        for event in yield_between(new):
            if step and _is_due(event):
                self._judge(step)
                if self.solved:
                    return
                step = []
            step.append(event)
        if step and is_whole and len(events) <= self._start + MAX_EVENTS:
            self._judge(step)

    def progress(self, seq: int) -> Progress:
        """Return the progress after event `seq`, which the judge must have followed."""
        met = [each for each in self._met if each <= seq]
        moves = [each for each in self._moves if each <= seq]
        dead_ends = (
            (at, index)
            for index, at in self._reached.items()
            if at <= seq and len(met) < self._dead_ends[index][0]
        )
        return Progress(moves, met, len(met) == len(self._goals), next(dead_ends, None))

    def _judge(self, step: Sequence[Event]) -> None:
        changes: list[Change] = []
        for event in step:
            yield_point()
            changes += self._apply(event)
            self._observe(event)
        self._seq = step[-1].seq
        self._entries.observe(step, changes, self._view["nodes"])
        if self._seq < self._start:
            return
        state = StepState(
            nodes=self._view["nodes"],
            messages=(),
            events=(),
            violations=self._violations,
            new_violations=(),
            value_types=self._value_types,
        )
        observed = Observation(
            state,
            [event for event in step if event.seq > self._start],
            self._messages.values(),
            self._entries,
            lambda: self._monitor.chosen(self._seq) if self._monitor else {},
            lambda local_reads: self._trackers[local_reads].outcome(),
        )
        while not self.solved and self._goals[len(self._met)].is_met(observed):
            self._met.append(self._seq)
        for index, (_, condition) in enumerate(self._dead_ends):
            if index not in self._reached and condition.is_met(observed):
                self._reached[index] = self._seq

    def _apply(self, event: Event) -> Sequence[Change]:
        """Update the view and the messages in flight, and return the changes to the view."""
        payload = event.payload
        flight = payload.flight if isinstance(payload, Dropped) else payload
        if isinstance(flight, InFlightMessage) and event.kind in _MESSAGE_EVENTS:
            if event.kind == ev.MESSAGE_SENT:
                self._messages[str(flight.id)] = flight.view
            else:
                self._messages.pop(str(flight.id), None)
            return ()
        changes = event.changes
        for path, _, new in changes:
            if path[0] == "messages":  # It was delayed or duplicated.
                self._messages[str(path[1])] = partial(copy_view, new)
            else:
                put(self._view, path, copy_view(new))
        return changes

    def _observe(self, event: Event) -> None:
        if event.seq == 1 and self._protocol.has_acceptors:
            self._monitor = Monitor(self._view["nodes"], CHECK_SUITES[self._protocol.check_suite])
        if self._monitor:
            self._monitor.observe(event)
        if command := event.data_if(ev.COMMAND):
            if event.seq > self._start and count_moves([command["command"]]):
                self._moves.append(event.seq)
        elif violation := event.data_if(ev.INVARIANT_VIOLATED):
            self._violations = list(dict.fromkeys([*self._violations, violation["property"]]))
        if event.kind in (ev.CLIENT_REQUEST, ev.CLIENT_REPLY) or event.seq <= self._start:
            self._client_events.append(event)  # The setup supplies the initial values.


def _is_due(event: Event) -> bool:
    """Return whether the goals must be tested before `event`.

    They are tested between steps, and also between the messages of one `deliver` or `drop` command.
    A move then meets a goal just as it would if the same messages arrived one by one.
    """
    return event.step == event.seq or event.kind in (ev.MESSAGE_DELIVERED, ev.MESSAGE_DROPPED)

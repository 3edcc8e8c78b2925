"""Readable commands for the time that passes between the actions of a recorded run.

A user acts at arbitrary instants, such as 117.932 ms after the previous action. A lesson should say
`settle`, `run_until` or `advance: 120` instead. That shifts the next action slightly, so a candidate
is accepted only if the rest of the run then has the same events in the same order.
"""

from collections.abc import Callable, Generator, Sequence
from contextlib import closing

from raftviz.engine.core.commands import TIME_COMMANDS
from raftviz.engine.core.events import Event
from raftviz.engine.interface import event_data as ev
from raftviz.engine.interface.command_types import Command
from raftviz.engine.interface.description import leading_roles
from raftviz.errors import Error
from raftviz.simulation import Simulation
from raftviz.utils.generators import batches
from raftviz.utils.immutable import Immutable

MAX_EVENTS = 20_000
"""Length of the longest run whose waits are rewritten."""

MAX_TRIAL_EVENTS = 200_000
"""Number of events that all trials together may simulate. Any remaining waits stay exact."""

_FORK_COST = 50
"""The cost of forking a simulation, in events."""

_MAX_ADVANCE_US = 10_000_000
_ROUND_US = 10_000
_UNITS_US = (100_000, 50_000, 10_000, 5_000, 1_000, 100)
_EVENTS_PER_SLICE = 400

#: Event fields that hold a time or an event number, which a rewritten wait may change.
_SHIFTING_FIELDS = frozenset({"due", "facts"})

Signature = tuple[str, str | None, dict[str, object]]


class Wait(Immutable):
    """An advance of virtual time to `until_us` in the original run."""

    until_us: int


class WaitRewriter:
    """Chooses the commands for each wait in `plan`, the sequence that produced the `original` events."""

    def __init__(self, plan: Sequence[Command | Wait], original: Sequence[Event]) -> None:
        self._plan = plan
        self._original = original
        self._expected: list[Signature] = []
        self._budget = MAX_TRIAL_EVENTS if len(original) <= MAX_EVENTS else 0
        self._shift_us = 0
        """How much later than in the original run the remaining waits end."""

    def iter_rewrite(
        self, simulation: Simulation, position: int, seen: int
    ) -> Generator[None, None, list[Command]]:
        """Return the commands for the item at `position` in the plan, yielding regularly.

        `simulation` has run everything before it, which produced `seen` events that are not time
        commands. It is left unchanged.
        """
        exact = self._commands(position, simulation, self._shift_us)
        if self._budget <= 0 or not isinstance(self._plan[position], Wait):
            return exact
        if not self._expected:
            for batch in batches(self._original, _EVENTS_PER_SLICE):
                self._expected += [signature(each) for each in batch if not is_time_command(each)]
                yield
        for candidate in (yield from self._candidates(simulation, exact, seen)):
            for keeps_shift in (False, True):
                if (yield from self._try(simulation, candidate, position, seen, keeps_shift)):
                    return candidate
        return exact

    def _commands(self, position: int, simulation: Simulation, shift_us: int) -> list[Command]:
        """Return the commands that reproduce an item of the plan literally."""
        item = self._plan[position]
        if not isinstance(item, Wait):
            return [item]
        return advances(max(0, item.until_us + shift_us - simulation.now_us))

    def _candidates(
        self, simulation: Simulation, exact: list[Command], seen: int
    ) -> Generator[None, None, list[list[Command]]]:
        """Return the command lists that might replace `exact`, the most readable first."""
        start = simulation.now_us
        with closing(self._trial(simulation, seen)) as probe:
            if not (yield from probe.iter_run(exact)):
                return []
            events, end = probe.events[:], probe.simulation.now_us
            yield from probe.iter_run([{"step": 1}])
            next_us = probe.events[len(events)].time if len(probe.events) > len(events) else None
        last = events[-1].time if events else start
        candidates: list[list[Command]] = [] if events else [[]]
        if events and not any(event.kind == ev.TIMER_FIRED for event in events):
            candidates.append([{"settle": True}])
        if (end - start) % _ROUND_US == 0:
            return candidates
        lead: list[Command] = []
        if milestone := _milestone(events, simulation):
            lead, start = [milestone[0]], milestone[1]
            if start == last:
                candidates.append(lead)
        for span in _round_spans(end - start):
            if span and last <= start + span and (next_us is None or start + span < next_us):
                candidates.append([*lead, *advances(span)])
        return candidates

    def _try(
        self,
        simulation: Simulation,
        candidate: list[Command],
        position: int,
        seen: int,
        keeps_shift: bool,
    ) -> Generator[None, None, bool]:
        """Return whether the run has the same events with `candidate` for the wait at `position`.

        Some actions restart a timer, and so shift everything after them. With `keeps_shift`, the
        later waits are shifted along with this one.
        """
        wait = self._plan[position]
        assert isinstance(wait, Wait)
        if self._budget <= 0:
            return False
        with closing(self._trial(simulation, seen)) as trial:
            if not (yield from trial.iter_run(candidate)):
                return False
            shift = trial.simulation.now_us - wait.until_us if keeps_shift else self._shift_us
            for later in range(position + 1, len(self._plan)):
                if not (yield from trial.iter_run(self._commands(later, trial.simulation, shift))):
                    return False
            if seen + len(trial.events) != len(self._expected):
                return False
        self._shift_us = shift
        return True

    def _trial(self, simulation: Simulation, seen: int) -> _Trial:
        self._spend(_FORK_COST)
        return _Trial(simulation.fork(), self._expected, seen, self._spend)

    def _spend(self, events: int) -> None:
        self._budget -= events


class _Trial:
    """A fork of the run that compares its new `events` with `expected`, starting at index `seen`."""

    def __init__(
        self,
        simulation: Simulation,
        expected: Sequence[Signature],
        seen: int,
        spend: Callable[[int], None],
    ) -> None:
        self.simulation = simulation
        self.events: list[Event] = []
        self._expected = expected
        self._seen = seen
        self._spend = spend
        self._matches = True
        simulation.on_event = self._observe

    def _observe(self, event: Event) -> None:
        self._spend(1)
        if is_time_command(event):
            return
        index = self._seen + len(self.events)
        self.events.append(event)
        if self._matches:
            self._matches = index < len(self._expected) and self._expected[index] == signature(
                event
            )

    def iter_run(self, commands: Sequence[Command]) -> Generator[None, None, bool]:
        """Run `commands`, and return whether they succeeded and produced the expected events."""
        try:
            for command in commands:
                with closing(self.simulation.redoing(command)) as work:
                    for _ in work:
                        if not self._matches:
                            return False
                        yield
                yield
        except Error:
            return False
        return self._matches

    def close(self) -> None:
        """Release the fork."""
        self.simulation.on_event = None
        self.simulation.release()


def is_time_command(event: Event) -> bool:
    """Return whether `event` records a command that only lets time pass."""
    return event.kind == ev.COMMAND and next(iter(event.data["command"])) in TIME_COMMANDS


def is_election_win(event: Event) -> bool:
    """Return whether `event` records that a node became the leader."""
    return event.kind == ev.ROLE_CHANGED and event.data_as(ev.ROLE_CHANGED)["to"] in leading_roles()


def committed_index(event: Event) -> int:
    """Return the commit index that `event` sets, or 0 if it sets none."""
    if event.kind != ev.INDEX_CHANGED:
        return 0
    change = event.data_as(ev.INDEX_CHANGED)
    return change["to"] if change["what"] == "commitIndex" else 0


def signature(event: Event) -> Signature:
    """Return what an event does, without the times and event numbers that a rewrite may change."""
    data = {key: value for key, value in event.data.items() if key not in _SHIFTING_FIELDS}
    return event.kind, event.node, data


def _milestone(events: Sequence[Event], before: Simulation) -> tuple[Command, int] | None:
    """Return a `run_until` command for the main outcome of `events` and its time, or None."""
    latest = before.now_us + _MAX_ADVANCE_US
    events = [event for event in events if event.time <= latest]
    if win := next(filter(is_election_win, events), None):
        return {"run_until": {"elected": True}}, win.time
    commit = max(events, key=committed_index, default=None)
    known = max(node.get("commitIndex") or 0 for node in before.view()["nodes"].values())
    if commit and committed_index(commit) > known:
        return {"run_until": {"committed": committed_index(commit)}}, commit.time
    return None


def _round_spans(span_us: int) -> list[int]:
    """Return round durations near `span_us`, the roundest and then the nearest first."""
    spans: list[int] = []
    for unit in _UNITS_US:
        below = span_us // unit * unit
        spans += sorted((below, below + unit), key=lambda each: abs(each - span_us))
    return list(dict.fromkeys([*spans, span_us]))


def advances(span_us: int) -> list[Command]:
    """Return `advance` commands that add up to `span_us`, each within the limit for drafts."""
    whole, rest = divmod(span_us, _MAX_ADVANCE_US)
    spans = [_MAX_ADVANCE_US] * whole + ([rest] if rest or not whole else [])
    return [{"advance": span // 1000 if span % 1000 == 0 else span / 1000} for span in spans]

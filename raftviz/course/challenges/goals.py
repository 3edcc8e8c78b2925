"""Evaluation of a goal's condition, which extends the lessons' `expect` language."""

from collections.abc import Callable, Collection, Hashable, Mapping, Sequence
from dataclasses import replace
from typing import Any, cast

from raftviz.course.challenges.entries import Entry, EntryHistory, is_write
from raftviz.course.lessons.execution import expect
from raftviz.course.lessons.format.challenge_schema import BOUNDS
from raftviz.course.lessons.format.document import Condition, Expect, Fields, as_list
from raftviz.engine.core.events import Event
from raftviz.engine.interface import event_data as ev
from raftviz.utils.immutable import Immutable
from raftviz.utils.yielding import yield_between, yield_point

_DURABLE = frozenset(
    {"log", "has", "lacks", "accepted", "term", "ballot", "promised", "epoch", "votedFor", "disk"}
)
"""The fields that a crashed node can match."""


class Observation(Immutable):
    """The run after one step. `linearizability(local_reads)` returns the check's outcome so far.

    `state` lacks the events, the messages and the chosen values, which are costly to serialize.
    """

    state: expect.StepState
    events: Sequence[Event]
    messages: Collection[Callable[[], Fields]]
    entries: EntryHistory
    chosen: Callable[[], Mapping[int, Sequence[ev.Entry]]]
    linearizability: Callable[[bool], str]


class Goal:
    """A condition under evaluation, which remembers the events, replies and entries it has seen."""

    def __init__(self, condition: Condition) -> None:
        self._condition = condition
        self._seen: set[tuple[str, int]] = set()
        self._scans: dict[Hashable, tuple[int, list[Any]]] = {}

    def is_met(self, observed: Observation) -> bool:
        """Return whether the condition holds. Call this once for every step, in order."""
        return self._holds(self._condition, observed)

    def _holds(self, condition: Condition, observed: Observation) -> bool:
        # No short circuit: each part must see every step's events.
        results = [self._test(key, wanted, observed) for key, wanted in condition.items()]
        return all(results)

    def _test(self, key: str, wanted: Any, observed: Observation) -> bool:
        yield_point()
        state, entries = observed.state, observed.entries
        match key:
            case "not":
                return not self._holds(wanted, observed)
            case "any_of":
                results = [self._holds(each, observed) for each in wanted]
                return any(results)
            case "event" | "reply":
                results = [self._has_seen(key, each, observed) for each in as_list(wanted)]
                return all(results)
            case "any":
                return all(self._count(each, observed) for each in as_list(wanted))
            case "count":
                return all(self._is_within_bounds(each, observed) for each in as_list(wanted))
            case "committed":
                return self._includes(key, entries.commits, wanted, is_write)
            case "overwritten":
                return self._includes(key, entries.overwritten, wanted, bool)
            case "lost_write":
                return self._includes(key, entries.lost, wanted, is_write)
            case "violations":
                violated = set(map(expect.normalize_property, state.violations))
                names = set(map(expect.normalize_property, wanted))
                return names <= violated if names else not violated
            case "linearizable":
                outcome = observed.linearizability(expect.counts_local_reads({key: wanted}))
                return outcome == ("ok" if expect.expects_linearizable(wanted) else "violated")
            case "leader":
                return _meets(key, wanted, state)
            case "messages":
                return len(wanted) == len(observed.messages) and _meets(
                    key, wanted, replace(state, messages=[view() for view in observed.messages])
                )
            case "chosen" if key not in state.nodes:
                return _meets(key, wanted, replace(state, chosen=observed.chosen()))
            case _:
                return key in state.nodes and self._node_matches(key, wanted, observed)

    def _has_seen(self, key: str, pattern: Fields, observed: Observation) -> bool:
        """Return whether this step or an earlier one had a matching event or reply."""
        marker = (key, id(pattern))
        if marker not in self._seen:
            kind = ev.CLIENT_REPLY if key == "reply" else pattern.get("kind")
            step = yield_between(observed.events)
            events = [event.to_json() for event in step if kind in (None, event.kind)]
            if events and _meets(key, pattern, replace(observed.state, events=events)):
                self._seen.add(marker)
        return marker in self._seen

    def _scan[Item](
        self, key: Hashable, items: Sequence[Item], test: Callable[[Item], bool]
    ) -> list[Item]:
        """Return the `items` that pass `test`, testing only those appended since the last call."""
        tested, found = self._scans.get(key, (0, []))
        found += filter(test, yield_between(items[tested:]))
        self._scans[key] = len(items), found
        return found

    def _includes(
        self, key: str, entries: Sequence[Entry], wanted: object, default: Callable[[Entry], bool]
    ) -> bool:
        """Return whether an entry matches `wanted`, or passes `default` if `wanted` is just true."""
        return bool(
            self._scan((key, id(wanted)), entries, lambda each: _matches(each, wanted, default))
        )

    def _has(self, name: str, wanted: object, observed: Observation) -> bool:
        """Return whether a node's log has an entry that matches `wanted`."""
        log, written = observed.state.nodes[name]["log"], observed.entries.written[name]
        found = self._scan(("has", name, id(wanted)), written, lambda at: _matches(at[1], wanted))
        while found:
            position, entry = found[-1]
            if position < len(log) and log[position] is entry:
                return True
            found.pop()  # It is gone. If it is written again, the scan finds it again.
        return False

    def _count(self, fields: Fields, observed: Observation) -> int:
        return sum(self._node_matches(name, fields, observed) for name in observed.state.nodes)

    def _is_within_bounds(self, wanted: Mapping[str, Any], observed: Observation) -> bool:
        fields = {key: value for key, value in wanted.items() if key not in BOUNDS}
        count = self._count(fields, observed)
        is_exact: bool = count == wanted.get("exactly", count)
        return is_exact and wanted.get("at_least", 0) <= count <= wanted.get("at_most", count)

    def _node_matches(self, name: str, fields: Fields, observed: Observation) -> bool:
        node = observed.state.nodes[name]
        if node["crashed"] and "crashed" not in fields and not fields.keys() <= _DURABLE:
            return False
        for field, wanted in fields.items():
            if field in ("has", "lacks"):
                found = (self._has(name, each, observed) for each in as_list(wanted))
                if not (all(found) if field == "has" else not any(found)):
                    return False
            elif not expect.node_field_matches(node, field, wanted, observed.state):
                return False
        return True


def _meets(key: str, wanted: object, state: expect.StepState) -> bool:
    return not expect.differences(cast("Expect", {key: wanted}), state)


def _matches(entry: Entry, wanted: object, default: Callable[[Entry], bool] = bool) -> bool:
    return default(entry) if wanted is True else expect.entry_matches(wanted, entry)

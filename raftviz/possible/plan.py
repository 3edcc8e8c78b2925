"""Plan a Raft run that ends with given logs and terms: who leads, who votes, and who gets what.

The logs show what each term's leader wrote. A plan never overwrites an entry: a node that keeps a
term's entries can lead that term in place of one that loses them. Once the leaders are chosen, each
node can vote in the most elections by receiving its entries as late as possible.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import combinations
from typing import NamedTuple

from raftviz.protocols.base import NodeId
from raftviz.utils.yielding import yield_point

MAX_STEPS = 3000
"""The search's budget. It counts steps, not time, so that every machine gives the same verdict."""
MAX_RELAYS = 2
"""How many leaders may append nothing, and only pass on entries from earlier terms."""

Log = tuple[int, ...]
Schedule = Sequence[tuple[int, Log]]
"""Each term that has a leader, in order, with that leader's log at the end of the term."""


class Goal(NamedTuple):
    """A node's state at the end of the run."""

    log: Log
    term: int


@dataclass(frozen=True, slots=True, kw_only=True)
class PlannedTerm:
    """A term's election, and every node's log at the end of that term."""

    term: int
    leader: NodeId
    voters: Sequence[NodeId]
    logs: Mapping[NodeId, Log]


def find_plan(goals: Mapping[NodeId, Goal]) -> list[PlannedTerm] | None:
    """Return a plan with as few leaders as possible, or None if the search finds none."""
    # Sorting makes the result independent of the order of the rows.
    ordered = dict(sorted(goals.items(), key=lambda item: (item[1], item[0])))
    budget = iter(range(MAX_STEPS))
    for schedule in _schedules(list(ordered.values())):
        search = _Search(ordered, schedule, budget)
        if not search.spend():
            break
        if (leaders := search.choose_leaders()) is not None:
            return list(search.describe(leaders))
    return None


def _schedules(goals: Sequence[Goal]) -> Iterator[Schedule]:
    """Yield the terms that left entries, first alone and then with relays in the other terms."""
    prefixes = sorted({goal.log[: end + 1] for goal in goals for end in range(len(goal.log))})
    written = {log[-1]: log for log in prefixes}
    inherited = {_before(log, term) for term, log in written.items()}
    relayed = sorted({*inherited, *written.values(), *(goal.log for goal in goals)} - {()})
    gaps = {term + step + 1 for term in written for step in range(MAX_RELAYS)} - set(written)
    relays = [
        (term, log)
        for term in sorted(gaps)
        for log in relayed
        if log[-1] < term <= max(goal.term for goal in goals)
    ]
    for count in range(MAX_RELAYS + 1):
        for chosen in combinations(relays, count):
            if len(dict(chosen)) == count:
                yield sorted([*written.items(), *chosen])


class _Search:
    """A backtracking search for the leaders of one schedule. Sets of terms hold their positions."""

    def __init__(
        self, goals: Mapping[NodeId, Goal], schedule: Schedule, budget: Iterator[int]
    ) -> None:
        self.goals = goals
        self.schedule = schedule
        self.budget = budget
        self.inherited = [_before(log, term) for term, log in schedule]
        self.majority = len(goals) // 2 + 1

    def spend(self) -> bool:
        """Take a step from the budget, and return whether one was left."""
        yield_point()
        return next(self.budget, None) is not None

    def choose_leaders(self, chosen: tuple[NodeId, ...] = ()) -> tuple[NodeId, ...] | None:
        """Return a leader for every term, given those `chosen` for the last terms, or None."""
        if not self.spend() or self._find_voters(chosen) is None:
            return None
        if len(chosen) == len(self.schedule):
            return chosen
        _, log = self.schedule[-len(chosen) - 1]
        holders = [node for node, goal in self.goals.items() if _starts_with(goal.log, log)]
        # Of several nodes with the same goal and duties, one is enough to try.
        distinct = {(self.goals[n], self._led(n, chosen)): n for n in reversed(holders)}
        # A node that leads two terms in a row needs a restart in between, so it comes last.
        for node in sorted(distinct.values(), key=lambda each: each in chosen[:1]):
            if (leaders := self.choose_leaders((node, *chosen))) is not None:
                return leaders
        return None

    def describe(self, leaders: Sequence[NodeId]) -> Iterator[PlannedTerm]:
        """Yield the plan for `leaders`, in which nodes get entries as early as their votes allow."""
        voters = [
            [leader, *(node for node in able if node != leader)][: self.majority]
            for leader, able in zip(leaders, self._find_voters(leaders) or (), strict=True)
        ]
        logs: dict[NodeId, Log] = dict.fromkeys(self.goals, ())
        for position, (term, offered) in enumerate(self.schedule):
            for node, goal in self.goals.items():
                later = [p for p in range(position + 1, len(voters)) if node in voters[p]]
                log = offered if term <= goal.term else ()
                while not _starts_with(goal.log, log) or not self._can_vote(log, *later):
                    log = log[:-1]
                logs[node] = max(logs[node], log, key=len)
            leader, *others = voters[position]
            yield PlannedTerm(term=term, leader=leader, voters=others, logs=dict(logs))

    def _led(self, node: NodeId, chosen: Sequence[NodeId]) -> frozenset[int]:
        first = len(self.schedule) - len(chosen)
        return frozenset(position for position, each in enumerate(chosen, first) if each == node)

    def _can_vote(self, log: Log, *positions: int) -> bool:
        return all(_recency(log) <= _recency(self.inherited[each]) for each in positions)

    def _find_voters(self, chosen: Sequence[NodeId]) -> list[list[NodeId]] | None:
        """Return the nodes that can vote in each term, or None if `chosen` cannot work."""
        voters: list[list[NodeId]] = [[] for _ in self.schedule]
        for node, goal in self.goals.items():
            logs = self._shortest_logs(goal, self._led(node, chosen))
            if logs is None:
                return None
            for position, log in enumerate(logs):
                if self._can_vote(log, position):
                    voters[position].append(node)
        return voters if all(len(each) >= self.majority for each in voters) else None

    def _shortest_logs(self, goal: Goal, led: frozenset[int]) -> list[Log] | None:
        """Return the shortest log that a node can have at each election up to its final term.

        Return None if it cannot both lead the terms in `led` and reach `goal`.
        """
        count = sum(term <= goal.term for term, _ in self.schedule)
        needed = limit = goal.log
        logs: list[Log] = []
        for position in reversed(range(count)):
            _, offered = self.schedule[position]
            if position in led:
                if not (_starts_with(offered, needed) and _starts_with(limit, offered)):
                    return None
                logs = [max(log, offered, key=len) for log in logs]
                needed = limit = self.inherited[position]
            elif _starts_with(offered, needed):
                needed = ()
            logs.insert(0, needed)
        return None if needed or max(led, default=-1) >= count else logs


def _before(log: Log, term: int) -> Log:
    return tuple(each for each in log if each < term)


def _starts_with(log: Log, prefix: Log) -> bool:
    return log[: len(prefix)] == prefix


def _recency(log: Log) -> tuple[Log, int]:
    """Return a key that orders logs as voters do (Raft §5.4.1)."""
    return log[-1:], len(log)

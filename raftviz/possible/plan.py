"""Plan a Raft run that ends with given logs and terms: who leads, who votes, and who gets what.

The logs show what each term's leader wrote. Once the leaders are chosen, the nodes are independent:
each can vote in the most elections by keeping its log as far behind as its later duties allow.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import combinations, takewhile
from typing import NamedTuple

from raftviz.protocols.base import NodeId
from raftviz.utils.yielding import yield_point

MAX_STEPS = 60_000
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
        if (leaders := search.choose_leaders(())) is not None:
            return search.describe(leaders)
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
        self.known_votes: dict[tuple[Goal, frozenset[int]], frozenset[int] | None] = {}

    def spend(self) -> bool:
        """Take a step from the budget, and return whether one was left."""
        yield_point()
        return next(self.budget, None) is not None

    def choose_leaders(self, chosen: tuple[NodeId, ...]) -> tuple[NodeId, ...] | None:
        """Return a leader for every term, given those `chosen` for the last terms, or None."""
        duties = {node: (goal, self._led(node, chosen)) for node, goal in self.goals.items()}
        votes = [self._possible_votes(*each) for each in duties.values()]
        if not self.spend() or None in votes or not self._has_majorities(votes):
            return None
        if len(chosen) == len(self.schedule):
            return chosen
        _, log = self.schedule[-len(chosen) - 1]
        distinct = {each: node for node, each in reversed(duties.items())}.values()
        # A node that still has the entries is the likeliest to have written them.
        for node in sorted(distinct, key=lambda each: (-self._kept(each, log), each in chosen)):
            if (leaders := self.choose_leaders((node, *chosen))) is not None:
                return leaders
        return None

    def describe(self, leaders: Sequence[NodeId]) -> list[PlannedTerm]:
        """Return the plan for `leaders`, in which nodes get their entries as early as they can."""
        led = {node: self._led(node, leaders) for node in self.goals}
        able = {node: self._possible_votes(goal, led[node]) for node, goal in self.goals.items()}
        voters = []
        for position, leader in enumerate(leaders):
            others = [node for node in able if node != leader and position in (able[node] or ())]
            log = self.schedule[position][1]
            voters.append(sorted(others, key=lambda n: -self._kept(n, log))[: self.majority - 1])
        paths = {}
        for node, goal in self.goals.items():
            votes = frozenset(position for position, each in enumerate(voters) if node in each)
            paths[node] = self._trace(goal, led[node], votes) or []
        return [
            PlannedTerm(
                term=term,
                leader=leaders[position],
                voters=voters[position],
                logs={node: path[position + 1] for node, path in paths.items()},
            )
            for position, (term, _) in enumerate(self.schedule)
        ]

    def _kept(self, node: NodeId, log: Log) -> int:
        return len(_shared(self.goals[node].log, log))

    def _led(self, node: NodeId, chosen: Sequence[NodeId]) -> frozenset[int]:
        first = len(self.schedule) - len(chosen)
        return frozenset(position for position, each in enumerate(chosen, first) if each == node)

    def _has_majorities(self, votes: Sequence[frozenset[int] | None]) -> bool:
        counts = Counter(position for each in votes for position in each or ())
        return all(counts[position] >= self.majority for position in range(len(self.schedule)))

    def _can_vote(self, goal: Goal, log: Log, position: int) -> bool:
        has_reached = goal.term >= self.schedule[position][0]
        return has_reached and _recency(log) <= _recency(self.inherited[position])

    def _possible_votes(self, goal: Goal, led: frozenset[int]) -> frozenset[int] | None:
        """Return the terms in which a node can vote, or None if it cannot lead those in `led`."""
        if (goal, led) not in self.known_votes:
            path = self._trace(goal, led, None)
            self.known_votes[goal, led] = path and frozenset(
                position
                for position, log in enumerate(path[:-1])
                if self._can_vote(goal, log, position)
            )
        return self.known_votes[goal, led]

    def _trace(
        self, goal: Goal, led: frozenset[int], votes: frozenset[int] | None
    ) -> list[Log] | None:
        """Return a node's log before each term and at the end, or None if it cannot reach `goal`.

        The log grows as early as `votes` allow. If they are None, it stays as far behind as it can.
        """
        dead_ends: set[tuple[int, Log]] = set()

        def extend(position: int, log: Log) -> list[Log] | None:
            if position == len(self.schedule) or self.schedule[position][0] > goal.term:
                is_done = log == goal.log and max(led, default=-1) < position
                return [log] * (len(self.schedule) - position + 1) if is_done else None
            if (position, log) in dead_ends:
                return None
            self.spend()
            offered = self.schedule[position][1]
            if position in led:
                choices = [offered] if log == self.inherited[position] else []
            elif votes and position in votes and not self._can_vote(goal, log, position):
                choices = []
            else:
                duty = min((each for each in led if each > position), default=None)
                choices = _next_logs(
                    log, offered, goal.log if duty is None else self.inherited[duty]
                )
            for choice in sorted(choices, key=_recency) if votes is None else choices:
                if rest := extend(position + 1, choice):
                    return [log, *rest]
            dead_ends.add((position, log))
            return None

        return extend(0, ())


def _next_logs(log: Log, offered: Log, wanted: Log) -> list[Log]:
    """Return the useful logs that a follower can have after a leader has `offered` its own.

    It can take what it wants, or nothing, or just enough to lose the entries that conflict.
    """
    matched = len(_shared(log, offered))
    useful = _shared(offered, wanted)
    logs = [useful, log] if len(useful) > matched else [log]
    return [*logs, offered[: matched + 1]] if matched < min(len(log), len(offered)) else logs


def _before(log: Log, term: int) -> Log:
    return tuple(each for each in log if each < term)


def _shared(first: Log, second: Log) -> Log:
    """Return the longest common prefix."""
    pairs = takewhile(lambda pair: pair[0] == pair[1], zip(first, second, strict=False))
    return tuple(term for term, _ in pairs)


def _recency(log: Log) -> tuple[Log, int]:
    """Return a key that orders logs as voters do (Raft §5.4.1)."""
    return log[-1:], len(log)

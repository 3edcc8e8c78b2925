"""Judges a run event by event: first what the rules say of the event, then it becomes history."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, NamedTuple

from raftviz.checks.common.base import Violation
from raftviz.checks.common.rule import Data
from raftviz.checks.common.suite import Pursuit, RuleBook
from raftviz.checks.raft.suite import RAFT
from raftviz.engine.core.events import Event


class KnownOnce:
    """What was committed by some event, as the history of any protocol tells it, though all nodes may have
    forgotten.
    """

    __slots__ = ("_history", "_upto", "last")

    def __init__(self, history: Any, upto: int) -> None:
        self._history = history
        self._upto = upto
        self.last = history.last_committed
        """The highest index among them; 0 for none."""
        while self.last and self(self.last) is None:
            self.last -= 1

    def __call__(self, index: int) -> tuple[int, str, int] | None:
        """The entry's term, the node that was the first to commit it, and in which term; None for none."""
        found = self._history.first_commitment(index)
        return None if found is None or found[0] > self._upto else found[1:]


class Monitor:
    """Checks one run. Feed it every event in order; it answers with what the event broke.

    The cost of an event does not depend on the length of the run, and an event that cannot break
    anything costs a look-up or two. `node_ids` are the members at the start, where the run's first
    event does not say who they are. `reached` tells which goals the run has come to, and by which
    event first. `book` is that of the run's protocol.
    """

    __slots__ = ("_book", "_history", "_pursued", "_sent", "_steps", "reached")

    def __init__(self, node_ids: Iterable[str], book: RuleBook = RAFT) -> None:
        self._book = book
        self._sent, self._steps = book.sent, book.steps  # asked for at every event
        self._history: Any = book.history(node_ids)
        self._pursued: dict[str, Pursuit[Any]] = dict(book.pursued)
        self.reached: dict[str, int] = {}

    def observe(self, event: Event) -> Sequence[Violation]:
        """Judge the next event; usually the answer is empty.

        Raises ValueError for an event that no run can hold, such as an entry after a gap.
        """
        kind = event.kind
        data: Any = event.payload
        if kind == "message_sent":
            found = self._sent(self._history, event, data)
            if found is None:
                return ()
            self._note([found])
            return [found]
        subject = data["what"] if kind == "index_changed" else kind
        step = self._steps.get(subject)
        if step is None:
            return ()
        history = self._history
        rules, record = step
        broken = []
        for rule in rules:  # a comprehension would cost a call for each event
            found = rule(history, event, data)
            if found is not None:
                broken.append(found)
        if subject in self._pursued:
            self._pursue(subject, event, data)
        if record is not None:
            record(history, event, data)
        if broken:
            self._note(broken)
        return broken

    def _note(self, broken: Sequence[Violation]) -> None:
        for violation in broken:
            if violation.node is not None:
                self._history.node(violation.node).told[violation.property] = None

    def _pursue(self, subject: str, event: Event, data: Data) -> None:
        """See whether the event reaches a goal, which is then pursued no longer."""
        history = self._history
        left = []
        for goal in self._pursued[subject]:
            name, reaches = goal
            if reaches(history, event, data):
                self.reached[name] = event.seq
            else:
                left.append(goal)
        if left:
            self._pursued[subject] = tuple(left)
        else:
            del self._pursued[subject]

    def committed(self, upto: int) -> KnownOnce:
        """What was committed by event `upto`."""
        return KnownOnce(self._history, upto)

    def mark(self) -> Seen:
        """What it has seen so far, remembered for little."""
        return Seen(self._book, self._history.mark(), self._pursued.copy(), self.reached.copy())

    def copy(self) -> Monitor:
        """An independent monitor that has seen the same events."""
        return self.mark().monitor()


class Seen(NamedTuple):
    """What a monitor had seen at one moment."""

    book: RuleBook
    history: Any
    pursued: Mapping[str, Pursuit[Any]]
    reached: Mapping[str, int]

    def monitor(self) -> Monitor:
        """A monitor that has seen the same."""
        monitor = Monitor((), self.book)
        monitor._history = self.history.history()
        monitor._pursued = dict(self.pursued)
        monitor.reached = dict(self.reached)
        return monitor

"""The facts about a run's past that several rules need."""

from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field
from typing import Any

from raftviz.engine.core.events import Event
from raftviz.engine.interface import event_data as ev
from raftviz.lab.stages.failure import Message
from raftviz.lab.stages.steps import LEADER, NodeState, NodeStep, Observer

Fields = dict[str, Any]
"""The data of a message that has the paper's fields."""


@dataclass(frozen=True, slots=True)
class Mistake:
    """A wrong step: the number of its telling event, and what the node did and should reread."""

    seq: int
    sentence: Message
    name: str
    """The kind of mistake, such as "deleted". Graders' scripts depend on it."""
    is_departure: bool = field(default=False, kw_only=True)
    """Whether the step is the failure's `departure`, which no rule of the diagnosis found."""


Rule = Callable[[NodeStep], Mistake | None]


def mistake(name: str, event: Event, case: str = "", /, **params: object) -> Mistake:
    """Return a mistake of the event's node, with the sentence `mistake.NAME[.CASE]`."""
    key = f"mistake.{name}.{case}" if case else f"mistake.{name}"
    return Mistake(event.seq, Message(key, {"node": event.node, **params}), name)


def term_at(state: NodeState, index: int) -> int | None:
    """Return the term of the entry at `index`, or None if the log has no such entry."""
    return state.log[index - 1] if 0 < index <= len(state.log) else None


def holds(state: NodeState, index: int, term: int | None) -> bool:
    """Return whether a node has an entry from `term` at `index`, or a snapshot that covers it."""
    return index <= state.snapshot or (term is not None and term_at(state, index) == term)


def fields_of(event: Event, kind: str, *, reply: bool = False) -> Fields | None:
    """Return the fields of the event's message, if it is the given one of the paper's messages."""
    data = event.data if event.kind in (ev.MESSAGE_SENT, ev.MESSAGE_DELIVERED) else {}
    matches = (data.get("type"), data.get("reply")) == (kind, reply) and not data.get("opaque")
    return data if matches else None


@dataclass(frozen=True, slots=True)
class Acknowledgment:
    """A successful AppendEntries reply, and the requests of which it may answer any one."""

    event: Event
    reply: Fields
    requests: Sequence[Fields]


@dataclass(slots=True)
class _OpenRequests:
    """The requests that a node has received since it last had answered them all."""

    requests: list[Fields] = field(default_factory=list)
    answered: int = 0


class History:
    """A reader of a run's steps that remembers each term's leader and pairs replies with requests."""

    def __init__(self, events: Sequence[Event]) -> None:
        self._events = events
        self._open: dict[tuple[str, str, int], _OpenRequests] = defaultdict(_OpenRequests)
        self.observer = Observer()
        self.leaders: dict[int, tuple[str, NodeState]] = {}
        """The leader of each term, with its last state as that leader."""
        self.acknowledgments: list[Acknowledgment] = []
        """Those that the current step sends."""
        self.indexes_agree = True
        """Whether AppendEntries numbers the entries as the reported logs do."""

    def steps(self, last: int) -> Iterator[NodeStep]:
        """Yield the steps that begin by event `last`, each after recording it.

        Stop at a term that decreases: that is the mistake, and the rules would misread its step.
        """
        for step in self.observer.steps(self._events):
            goes_back = step.after.term < step.before.term and step.input.kind != ev.RESTARTED
            if step.input.seq > last or goes_back:
                return
            if step.after.role == LEADER:
                leader, _ = self.leaders.get(step.after.term, (step.node, None))
                if leader == step.node:
                    self.leaders[step.after.term] = (leader, step.after)
            self._pair_replies(step)
            yield step

    def events(self, step: NodeStep, kind: str, **data: object) -> list[Event]:
        """Return a step's events of one kind whose data has the given values."""
        return [
            event
            for event in self._events[step.input.seq : step.seq]
            if (event.node, event.kind) == (step.node, kind) and data.items() <= event.data.items()
        ]

    def sent(self, step: NodeStep, kind: str, *, reply: bool = False) -> list[tuple[Event, Fields]]:
        """Return the messages of one of the paper's types that a step sends."""
        events = self.events(step, ev.MESSAGE_SENT)
        return [(each, data) for each in events if (data := fields_of(each, kind, reply=reply))]

    def _pair_replies(self, step: NodeStep) -> None:
        """Record a step's AppendEntries traffic. A node may reply in a later step."""
        self.acknowledgments = []
        if request := fields_of(step.input, "AppendEntries"):
            self._open[step.node, request["from"], request["term"]].requests.append(request)
            self.indexes_agree &= self._describes_log(request)
        for event, reply in self.sent(step, "AppendEntries", reply=True):
            # A node may leave a reply's term at Go's zero value.
            key = (step.node, reply["to"], reply["term"] or step.after.term)
            waiting = self._open[key]
            if reply["success"] and waiting.requests:
                self.acknowledgments.append(Acknowledgment(event, reply, tuple(waiting.requests)))
            waiting.answered += 1
            if waiting.answered >= len(waiting.requests):
                del self._open[key]

    def _describes_log(self, request: Fields) -> bool:
        """Return whether a request's indexes and terms are those of its leader's log."""
        name, leader = self.leaders.get(request["term"], (None, None))
        if leader is None or name != request["from"]:
            return False
        entries = [(request["prevLogIndex"], request["prevLogTerm"])]
        entries += [(entry["index"], entry["term"]) for entry in request["entries"]]
        return all(holds(leader, index, term) for index, term in entries)

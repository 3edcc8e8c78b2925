"""Why no order explains what clients saw, told by two events and one sentence of the catalogue.

The search knows which operation fits nowhere; here is looked for the one other operation that shows
it best. Only what is certain is said: where no single operation is to blame, the sentence says where
the longest order ends.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from raftviz.checks.linearizability.client_history import (
    GIVEN_CLIENT,
    MISMATCH,
    Operation,
    Value,
    same_value,
)
from raftviz.checks.linearizability.order_search import ANY, SearchStep
from raftviz.checks.linearizability.register import Register
from raftviz.i18n.narration import Sentence, sentence
from raftviz.i18n.narration import Value as Words

LONGEST_VALUE = 60
NEVER = 2**63
"""Later than every event."""


class Contradiction(NamedTuple):
    """`operation` does not fit; `facts` are the `seq` of the two events that contradict each other,
    the earlier one first; `node` gave the answer that shows it.
    """

    said: Sentence
    operation: Operation
    facts: tuple[int, int]
    node: str | None


def carried_out_twice(register: Register) -> Contradiction | None:
    """A write that was answered in two ways, which one execution cannot be; the first that shows."""
    first: Contradiction | None = None
    for operation in register.operations:
        returned, again = operation.returned, operation.again
        if returned is None or again is None:
            continue
        facts = (returned.seq, again.at.seq)
        if first is None or facts[1] < first.facts[1]:
            said = sentence(
                "broken.twice",
                who=_who(operation),
                deed=_deed(operation),
                answer=_answer(operation, operation.outcome, operation.result),
                second=_answer(operation, again.outcome, again.value),
            )
            first = Contradiction(said, operation, facts, again.node)
    return first


def contradiction(register: Register, blocked: int, order: Sequence[int]) -> Contradiction:
    """Why the operation at place `blocked` of the register fits nowhere. `order` is the longest order
    that was found without it, of places.
    """
    case = _Case(register, blocked)
    return (
        case.it_contradicts_itself()
        or case.nobody_wrote_it()
        or case.it_was_out_of_date()
        or case.it_was_taken_already()
        or case.no_order(order)
    )


class _Case:
    """An operation that found a value which its key cannot have held then."""

    def __init__(self, register: Register, blocked: int) -> None:
        self.register = register
        self.steps = register.steps
        self.blocked = blocked
        self.operation = register.operations[blocked]
        self.begin, end, self.value, _ = self.steps[blocked]
        assert end is not None and self.value != ANY  # others fit wherever they may
        self.end = end
        self.writers = [
            place
            for place, step in self._others()
            if step.becomes == self.value and step.begin < end and not step.only_looks
        ]
        self.sources = len(self.writers) + (register.start == self.value)

    def it_contradicts_itself(self) -> Contradiction | None:
        """It was refused for no reason."""
        if not self.operation.contradicts_itself:
            return None
        return self._told("refused", self.begin)

    def nobody_wrote_it(self) -> Contradiction | None:
        """There was no such value yet."""
        if self.sources:
            return None
        if self.operation.outcome == MISMATCH and self._found_its_own():
            return self._told("own", self.begin, again=_sent(self.operation))
        for other, step in self.register.failed:
            if step.becomes == self.value and step.end is not None and step.begin < self.end:
                return self._told("failed", step.end, **_done(other))
        for place, step in self._others():
            if step.becomes == self.value and step.begin > self.end:
                other = self.register.operations[place]
                return self._told("before", step.begin, **_done(other))
        had = "deleted" if _found(self.operation) is None else "written"
        return self._told(had, self.begin)

    def it_was_out_of_date(self) -> Contradiction | None:
        """Another operation had shown another value, and nothing can have brought this one back."""
        last_written = max((self._latest(place) for place in self.writers), default=0)
        shown_by, shown_at = None, 0
        for place, step in self._others():
            at = step.end or NEVER
            speaks = last_written < step.begin and shown_at < at < self.begin
            if speaks and step.leaves != self.value:
                shown_by, shown_at = place, at
        if shown_by is None:
            return None
        other = self.register.operations[shown_by]
        if not self.steps[shown_by].only_looks:
            return self._told_again("after", shown_at, **_done(other))
        key, value = "after_read" if other.reads else "after_found", _shown(_found(other))
        return self._told_again(key, shown_at, another=_name(other), noun=_noun(other), value=value)

    def it_was_taken_already(self) -> Contradiction | None:
        """A value that was there once was replaced by two operations that found it."""
        if self.sources > 1 or self.steps[self.blocked].only_looks:
            return None
        for place, step in self._others():
            end = step.end or NEVER
            if step.need == self.value and end < self.end and not step.only_looks:
                return self._told_again("taken", end, **_done(self.register.operations[place]))
        return None

    def no_order(self, order: Sequence[int]) -> Contradiction:
        """Several operations together leave no room for it."""
        writes = [place for place in order if not self.steps[place].only_looks]
        key = self.register.key
        if not writes:
            value = _shown(self.register.initial)
            return self._told("no_order.first", self.begin, key=key, value=value)
        last = writes[-1]
        other, step = self.register.operations[last], self.steps[last]
        left = other.left
        assert left is not None
        at = step.end if step.end is not None and step.end < self.end else step.begin
        return self._told_again("no_order", at, key=key, value=_shown(left.value), **_done(other))

    def _others(self) -> list[tuple[int, SearchStep]]:
        return [(place, step) for place, step in enumerate(self.steps) if place != self.blocked]

    def _found_its_own(self) -> bool:
        operation = self.operation
        return operation.attempts > 1 and same_value(_found(operation), operation.value)

    def _latest(self, place: int) -> int:
        """When a writer of the value had taken effect for certain."""
        ends = [self.steps[place].end or NEVER]
        if self.sources == 1:  # who found the value found what this one had written
            ends += [step.end for _, step in self._others() if step.need == self.value and step.end]
        return min(ends)

    def _told(self, way: str, other: int, /, **facts: Words) -> Contradiction:
        """The contradiction between the answer that does not fit and the event `other`, as the phrase
        found.<way> says it.
        """
        operation = self.operation
        does = sentence(
            "does.read" if operation.reads else "does.found",
            who=_who(operation),
            noun=_noun(operation),
            key=self.register.key,
            value=_shown(_found(operation)),
        )
        earlier, later = sorted((other, self.end))
        said = sentence(f"found.{way}", does=does, **facts)
        return Contradiction(said, operation, (earlier, later), operation.node)

    def _told_again(self, way: str, other: int, /, **facts: Words) -> Contradiction:
        """The same, and that something was sent more than once, which may be all the explanation
        there is.
        """
        told, again = self._told(way, other, **facts), self._sent_again()
        if again is None:
            return told
        return told._replace(said=sentence("broken.again", found=told.said, again=again))

    def _sent_again(self) -> Sentence | None:
        if self.operation.attempts > 1 and not self.operation.reads:
            return _sent(self.operation)
        for place in self.writers:
            other = self.register.operations[place]
            if other.attempts > 1:
                return sentence("again.other", times=_times(other.attempts), **_done(other))
        return None


def _found(operation: Operation) -> Value | None:
    return None if operation.found is None else operation.found.value


def _name(operation: Operation) -> Words:
    """The client, where it is named within a sentence."""
    if operation.client == GIVEN_CLIENT:
        return sentence("another.start")
    return sentence("another.client") if operation.client == "client" else operation.client


def _who(operation: Operation) -> Sentence:
    """The client, where it is named first."""
    if operation.client == GIVEN_CLIENT:
        return sentence("who.start")
    if operation.client == "client":
        return sentence("who.client")
    return sentence("who.named", name=operation.client)


def _kind(operation: Operation) -> str:
    return {"set": "write", "cas": "cas", "read": "read"}.get(operation.op, "delete")


def _noun(operation: Operation) -> Sentence:
    return sentence(f"noun.{_kind(operation)}")


def _deed(operation: Operation) -> Sentence:
    """What it was to do: "write of 2"."""
    return sentence(f"deed.{_kind(operation)}", value=_shown(operation.value))


def _done(operation: Operation) -> dict[str, Words]:
    """Whose it was, and what it was to do."""
    return {"another": _name(operation), "deed": _deed(operation)}


def _answer(operation: Operation, outcome: str, value: Value | None) -> Sentence:
    if operation.op != "cas":
        return sentence("answer.that", value=_shown(value))
    return sentence("answer.no" if outcome == MISMATCH else "answer.yes", value=_shown(value))


def _sent(operation: Operation) -> Sentence:
    return sentence("again.it", times=_times(operation.attempts))


def _times(count: int) -> Sentence:
    return sentence("times.twice" if count == 2 else "times.many", count=count)


def _shown(value: Value | None) -> str:
    """A value as the document writes it; text that could be taken for another value in quotes."""
    if value is None:
        return "null"
    if isinstance(value, bool):
        return "true" if value else "false"
    text = str(value)
    if isinstance(value, str) and (text in ("", "null", "true", "false") or _is_number(text)):
        text = f'"{text}"'
    return text if len(text) <= LONGEST_VALUE else text[: LONGEST_VALUE - 1] + "…"


def _is_number(text: str) -> bool:
    try:
        float(text)
    except ValueError:
        return False
    return True

"""What waits, and what would end it. The reasons are the protocol's; what helps is tried on a copy of the
cluster, so that nothing is promised that does not come true.

A cluster as an observer sees it all at once, for whoever asks what waits.

An occurrence is atomic, and its node has its last state before the first event is written. So to stand
at an event inside it means: what is visible is as after that event, what is not visible as at the end.
A node that waits for its disk stands inside an occurrence, too.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace
from typing import Protocol

from raftviz.engine.actions import ACTIONS, settle
from raftviz.engine.core.cluster import Cluster
from raftviz.engine.core.commands import validate
from raftviz.engine.core.network import PERFECT, Link
from raftviz.errors import CommandError, LimitError
from raftviz.protocols.base import NodeId
from raftviz.protocols.waits import (
    Asking,
    Confirmed,
    Reason,
    Situation,
    Topic,
    Wait,
    Way,
    WrittenCommand,
    said,
)


class KnownOnce(Protocol):
    """What was ever committed: up to `last`, by index the entry's term, the first who did it, and in which term."""

    @property
    def last(self) -> int:
        """The highest index among it."""
        ...

    def __call__(self, index: int) -> tuple[int, NodeId, int] | None:
        """The entry's term, the node, and that node's term; None for none."""
        ...


def situation(cluster: Cluster, known: KnownOnce, then: Cluster | None = None) -> Situation:
    """The situation of a cluster that stands between two occurrences; or, inside the last one, as it
    was when `then` was copied.
    """
    seen = cluster if then is None else then

    def confirmed(index: int) -> Confirmed | None:
        found = known(index)
        return None if found is None else Confirmed(*found)

    return Situation(
        states={
            node_id: shown
            if node_id in seen.blocked or cluster.shown[node_id] is not shown
            else cluster.nodes[node_id].state
            for node_id, shown in seen.shown.items()
        },
        own=seen.own,
        still=_still(seen),
        cuts=[key for key in seen.network.pairs() if not _passes(seen.network.link(key))],
        travelling=[
            flight
            for flight in cluster.flights.values()
            if flight.target in seen.nodes and flight.source in seen.nodes
        ],
        now_us=seen.now_us,
        due_us={key: timer.due_us for key, timer in seen.timers.items() if isinstance(key, tuple)},
        by_hand=cluster.manual,
        clients={name: _asking(seen, name) for name in seen.clients},
        confirmed=confirmed,
        last_confirmed=known.last,
    )


def _passes(link: Link) -> bool:
    """Whether anything gets through."""
    return not link.cut and link.loss < 1


def _still(cluster: Cluster) -> dict[NodeId, list[str]]:
    """Who does not go on, and why."""
    reasons = (("down", cluster.crashed), ("paused", cluster.paused), ("disk", cluster.stalled))
    found = {
        node_id: [why for why, table in reasons if table[node_id]] for node_id in cluster.node_ids
    }
    return {node_id: why for node_id, why in found.items() if why}


def _asking(cluster: Cluster, name: str) -> Asking:
    client = cluster.clients[name]
    place = "there"
    if client.next_attempt in cluster.agenda:
        place = "away"
    elif client.arrival in cluster.held.get(client.to, ()):
        place = "door"
    request = client.request
    outcome = "gave_up" if client.why == "gave_up" else client.outcome
    to = client.next_to if place == "away" and client.next_to else client.to
    return Asking(name, request.serial, to, request.operation, outcome, place)


EVENTS_MAX = 5_000
"""One try may write so many events."""

SHORTENED_MAX = 8
"""In a way of so many commands each is left out once, to see whether it takes it."""

BY_ITSELF = ("heartbeat", "timeout", "timer", "advance")
"""What time brings about, where timers run out by themselves."""


@dataclass(frozen=True, slots=True)
class WaitAnswer:
    """Something that waits, why, and what ends it.

    It `passes` where nobody has to do anything. Else `helps` are commands that end it, in this order, each
    given once what the one before has sent has arrived; none where nothing is known that would. It is
    `main` where it answers, too, why nothing goes on at all.
    """

    about: Topic
    reason: Reason
    passes: bool
    helps: Way
    main: bool


def answers(
    cluster: Cluster, known: KnownOnce, then: Cluster | None = None
) -> Iterator[WaitAnswer]:
    """All that waits in a cluster; inside its last occurrence, as it was when `then` was copied."""
    yield from _answers(cluster, situation(cluster, known, then), _Trials(cluster, known))


def _answers(cluster: Cluster, now: Situation, trials: _Trials) -> Iterator[WaitAnswer]:
    for wait in cluster.rules.waits(now):
        way = trials.way_out(wait)
        passes = way == () or (way is not None and not now.by_hand and _comes_by_itself(way))
        helps = () if way is None or passes else way
        reason = wait.reason
        if cluster.mistaken:
            reason = replace(reason, said=(*reason.said, said("waits.mistaken")))
        yield WaitAnswer(wait.about, reason, passes, helps, wait.main)
    yield from _standing_still(now, f"{cluster.protocol.phrases}waits")


def _comes_by_itself(way: Way) -> bool:
    return all(name in BY_ITSELF for command in way for name in command)


def _standing_still(now: Situation, stem: str) -> Iterator[WaitAnswer]:
    """Nodes and links that wait for a person, under any protocol; `stem` is what its phrases begin with."""
    for node, reasons in now.still.items():
        told = tuple(said(f"{stem}.{why}", node=node) for why in reasons)
        ends: dict[str, WrittenCommand] = {"down": {"restart": node}, "paused": {"resume": node}}
        helps = tuple(ends.get(why, {"resume": {"disk": node}}) for why in reasons)
        yield WaitAnswer(("node", node), Reason(told), False, helps, True)
    for source, target in now.cuts:
        cut = said(f"{stem}.cut", **{"from": source, "to": target})
        mend: WrittenCommand = {"heal": {"from": source, "to": target}}
        yield WaitAnswer(("link", source, target), Reason((cut,)), False, (mend,), False)


_NOTHING = repr(())
"""The way that is no command at all."""


class _Trials:
    """Copies of a cluster on which ways are tried. Ways that begin alike are tried once up to where they
    part; `before` are those of another moment, which may have been the same.
    """

    def __init__(self, cluster: Cluster, known: KnownOnce, before: _Trials | None = None) -> None:
        self._known = known
        self._tried: dict[str, tuple[Cluster, Situation] | None] = {}
        first = _to_try(cluster)
        # Whether a message is lost by chance is nothing to build a promise on.
        first.network.links = {
            key: link if link.cut or link.loss >= 1 else PERFECT
            for key, link in first.network.links.items()
        }
        self._tried[_NOTHING] = self._settled(first)
        if before is not None and self._comes_to_the_same(before):
            self._tried = before._tried

    def _comes_to_the_same(self, other: _Trials) -> bool:
        """Whether both clusters stand alike once all that is under way has arrived, as they do where one
        has only let some of it arrive.
        """
        ends = [each._tried[_NOTHING] for each in (self, other)]
        if None in ends:
            return False
        (one, now), (two, then) = (end for end in ends if end is not None)
        return (
            (one.now_us, one.occurrences, one.next_message)
            == (two.now_us, two.occurrences, two.next_message)
            and one.network.links == two.network.links
            and (now.states, now.still, now.clients) == (then.states, then.still, then.clients)
        )

    def way_out(self, wait: Wait) -> Way | None:
        """The first way that ends the wait, without what it does not take; an empty one where it ends with
        what is under way already; None where no way does.
        """
        for way in ((), *wait.reason.ways):
            for length in range(len(way) + 1):
                after = self._after(way[:length])
                if after is None:
                    break
                if wait.over(after[1]):
                    return self._shortened(wait, way[:length])
        return None

    def _shortened(self, wait: Wait, way: Way) -> Way:
        """The way without what is refused on it; a short one without each command that makes no difference."""
        way = self._accepted(way)
        if len(way) > SHORTENED_MAX:
            return way
        for place in reversed(range(len(way) - 1)):
            shorter = way[:place] + way[place + 1 :]
            after = self._after(shorter)
            if after is not None and wait.over(after[1]):
                way = shorter
        return self._accepted(way)

    def _accepted(self, way: Way) -> Way:
        """The way without what is refused on it."""
        return tuple(
            command
            for place, command in enumerate(way)
            if self._after(way[: place + 1]) is not self._after(way[:place])
        )

    def _after(self, way: Way) -> tuple[Cluster, Situation] | None:
        """How things stand once these commands were carried out; the same as before one that is refused, as
        it may not be needed any more. None where that has no end.
        """
        key = repr(way)
        if key not in self._tried:
            before = self._after(way[:-1])
            self._tried[key] = before and self._try(before, way[-1])
        return self._tried[key]

    def _try(
        self, before: tuple[Cluster, Situation], command: WrittenCommand
    ) -> tuple[Cluster, Situation] | None:
        cluster = _to_try(before[0])
        checked = validate(command)
        try:
            ACTIONS[checked.name](cluster, checked.argument, 1)
        except LimitError:
            return None
        except CommandError:
            return before
        return self._settled(cluster)

    def _settled(self, cluster: Cluster) -> tuple[Cluster, Situation] | None:
        try:
            settle(cluster, True, 1)
        except LimitError:
            return None
        return cluster, situation(cluster, self._known)


def _to_try(cluster: Cluster) -> Cluster:
    """A copy on which something is tried, within bounds."""
    copy = cluster.copy()
    copy.limit_at = copy.last_seq + EVENTS_MAX
    return copy


class Course:
    """What waits at one moment of a run after the other. What has not changed is not worked out anew."""

    def __init__(self) -> None:
        self._trials: _Trials | None = None
        self._stood: tuple[Cluster, int] | None = None
        self._now: Situation | None = None
        self._found: tuple[WaitAnswer, ...] = ()

    def at(
        self, cluster: Cluster, known: KnownOnce, then: Cluster | None = None
    ) -> tuple[WaitAnswer, ...]:
        """The answers at the next moment; the same object where they are the same."""
        stood = (cluster, cluster.last_seq)
        moved = self._trials is None or stood != self._stood
        if moved:
            self._trials, self._stood = _Trials(cluster, known, self._trials), stood
        assert self._trials is not None
        now = situation(cluster, known, then)
        if moved or self._now is None or not _is_same(now, self._now):
            found = tuple(_answers(cluster, now, self._trials))
            self._now = now
            if found != self._found:
                self._found = found
        return self._found


def _is_same(now: Situation, before: Situation) -> bool:
    """Whether two situations differ in nothing but what was known to be committed, which is told by the
    nodes' states, too.
    """
    return replace(now, confirmed=before.confirmed) == before

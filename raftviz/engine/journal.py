"""The command log, which is the truth, and the keyframes that make any moment cheap to reach.

A keyframe is a copy of the cluster between two occurrences. To stand at event n again: take the
keyframe before it and carry out what the command log says since.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from typing import Any

from raftviz.engine.actions import ACTIONS, RUNS_ALL, RUNS_MESSAGES_ONLY, run_to
from raftviz.engine.core.cluster import NEVER, Cluster, Reached
from raftviz.engine.core.commands import Command
from raftviz.engine.core.events import Event
from raftviz.engine.core.loop import run_next, run_next_message

KEYFRAME_EVENTS = 1000
"""A keyframe is kept about this often. Sessions of format 1 count on its place (session_formats)."""

BETWEEN_EVENTS = 400
"""As often another one is kept in between, so that a fork has little to carry out again."""

FAR = ((100_000, 16), (1_000_000, 128))
"""So many events back, only one keyframe of so many is kept whole. The others are made anew when they are needed."""

REMADE_BLOCKS = 64
"""Between how many keyframes events that were made anew are kept at hand."""


@dataclass(frozen=True, slots=True)
class Order:
    """An entry of the command log: a command, or time that passed until `run_to_us`.

    It was done when `end_seq` events stood, `end_occurrences` had happened by themselves, and the
    clock showed `end_us`. One that was cut short, because a fork was taken in its middle or a
    property fell, carries the event `stop` after which it ended.
    """

    command: Command | None
    run_to_us: int = 0
    end_seq: int = 0
    end_us: int = 0
    end_occurrences: int = 0
    stop: int | None = None

    def to_json(self) -> dict[str, Any]:
        """{"command": {…}} or {"run_to": µs}, with "stop" when cut short."""
        body: dict[str, Any] = (
            {"command": self.command.to_json()} if self.command else {"run_to": self.run_to_us}
        )
        return body if self.stop is None else {**body, "stop": self.stop}


@dataclass(slots=True)
class Keyframe:
    """The cluster after event `seq`, with `orders` of the command log done.

    `under_way` tells that the next order had begun. `beside` is what whoever keeps the journal wants to have
    from the same moment. `regular` is where the last keyframe stands, up to this one, that is not there for speed
    alone. `events` are those since the keyframe before; None once they are forgotten. So is `cluster` of most that
    are long ago.
    """

    seq: int
    cluster: Cluster | None
    orders: int
    under_way: bool
    beside: Any
    regular: int
    events: Sequence[Event] | None


class Journal:
    """Command log, keyframes and earlier events of one branch.

    `verdicts` are the events by which the checks said something, by their numbers: a replay repeats them.
    """

    __slots__ = ("_forgotten", "_remade", "_thinned", "beside", "keyframes", "orders", "verdicts")

    def __init__(self) -> None:
        self.orders: list[Order] = []
        self.keyframes: list[Keyframe] = []
        self.verdicts: dict[int, Event] = {}
        self.beside: Callable[[], Any] = lambda: None
        self._forgotten = 1
        self._thinned = [1] * len(FAR)
        self._remade: dict[int, Sequence[Event]] = {}

    def keep(self, cluster: Cluster, under_way: bool) -> None:
        """Keep a keyframe of the cluster as it stands, if the last one is long ago."""
        seq, keyframes = cluster.last_seq, self.keyframes
        regular = seq
        if keyframes:
            last = keyframes[-1]
            if seq - last.regular < KEYFRAME_EVENTS:
                cluster.keep_at = _next_at(last.seq, last.regular)
                if seq < cluster.keep_at:
                    return
                regular = last.regular
        cluster.keep_at = _next_at(seq, regular)
        events, cluster.events = cluster.events, []
        keyframes.append(
            Keyframe(
                seq, cluster.copy(), len(self.orders), under_way, self.beside(), regular, events
            )
        )

    def forget(self, keeping: int) -> None:
        """Let go of all events but the last `keeping` and those of the start. They are made anew when somebody
        asks for them.
        """
        keyframes = self.keyframes
        last = keyframes[-1].seq - keeping
        self._forgotten = min(self._forgotten, len(keyframes))
        while self._forgotten < len(keyframes) and keyframes[self._forgotten].seq <= last:
            keyframes[self._forgotten].events = None
            self._forgotten += 1
        for place, (back, whole) in enumerate(FAR):
            number = min(self._thinned[place], len(keyframes))
            while number < len(keyframes) and keyframes[number].seq <= keyframes[-1].seq - back:
                if number % whole:
                    keyframes[number].cluster = keyframes[number].beside = None
                number += 1
            self._thinned[place] = number

    def stand(self, number: int) -> tuple[Cluster, Any]:
        """A cluster that stands as it did at a keyframe, by its place among them, and what was kept beside an earlier
        one. Its events are those since that one.
        """
        keyframe = self.keyframes[number]
        base = next(kept for kept in reversed(self.keyframes[: number + 1]) if kept.cluster)
        assert base.cluster is not None
        cluster = base.cluster.copy()
        self.repeat_verdicts(cluster)
        if base is keyframe:
            return cluster, base.beside
        for place in range(base.orders, len(self.orders)):
            order = self.orders[place]
            ends_here = keyframe.under_way and place == keyframe.orders
            if place == keyframe.orders and not keyframe.under_way:
                break
            if place == base.orders and base.under_way:
                _go_on(cluster, order, keyframe.seq if ends_here else NEVER)
                if not ends_here:
                    cluster.now_us = order.end_us
            else:
                part = replace(order, stop=keyframe.seq) if ends_here else order
                self.carry_out(cluster, part, keeping=False)
            if ends_here:
                break
        return cluster, base.beside

    def events_before(self, number: int) -> Sequence[Event]:
        """The events between a keyframe, by its place among them, and the one before it."""
        keyframe = self.keyframes[number]
        if keyframe.events is not None:
            return keyframe.events
        if number not in self._remade:
            if len(self._remade) >= REMADE_BLOCKS:
                del self._remade[next(iter(self._remade))]
            before = self.keyframes[number - 1]
            cluster, _ = self.stand(number - 1)
            del cluster.events[:]
            self.replay(before, cluster, keyframe.seq)
            cluster.observe = cluster.judge = None  # They hold it, so it would stay in memory.
            self._remade[number] = cluster.events
        return self._remade[number]

    def repeat_verdicts(self, cluster: Cluster) -> None:
        """Let a replay write what the checks found the first time, where they found it."""

        def repeat(cause: int) -> None:
            found = self.verdicts.get(cluster.last_seq + 1)
            while found is not None and found.cause == cause:
                seq = cluster.emit(found.kind, found.node, cause, found.payload)
                if found.kind == "checked":
                    repeat(seq)
                found = self.verdicts.get(cluster.last_seq + 1)

        def observe(event: Event) -> None:
            if event.kind not in ("invariant_violated", "checked"):
                repeat(event.seq)

        cluster.observe = observe
        cluster.judge = lambda _, cause: repeat(cause)

    def continues(self, order: Order) -> Order | None:
        """Take off the last order if `order` only lets more time pass after it, so that passing
        time is one entry of the log however often it is asked for.
        """
        last = self.orders[-1] if self.orders else None
        if order.command is None and last and last.command is None and last.stop is None:
            return self.orders.pop()
        return None

    def add(self, done: Order, cluster: Cluster) -> None:
        """An order has been carried out. One that lets time pass may yet go on."""
        if done.command is None:
            self.keep(cluster, under_way=True)
        self.orders.append(done)
        if done.command is not None:
            self.keep(cluster, under_way=False)

    def until(self, seq: int) -> list[Keyframe]:
        """The keyframes that stand at or before event `seq`; the first also where `seq` is among the
        events with which the run starts, as these are one occurrence.
        """
        return self.keyframes[
            : max(1, bisect_right(self.keyframes, seq, key=lambda kept: kept.seq))
        ]

    def carry_out(self, cluster: Cluster, order: Order, keeping: bool) -> Order:
        """Do what an order says; the order with its end. Raises what the command raises."""
        if keeping:
            cluster.keep = self._keeper(cluster, order)
        cluster.stop_at = NEVER if order.stop is None else order.stop
        try:
            if order.command is None:
                run_to(cluster, order.run_to_us)
            else:
                seq = cluster.emit("command", None, None, {"command": order.command.to_json()})
                ACTIONS[order.command.name](cluster, order.command.argument, seq)
        except Reached:
            order = replace(order, stop=cluster.last_seq)
        finally:
            cluster.keep = None
            cluster.stop_at = NEVER
        reached = order.stop is not None and cluster.last_seq >= order.stop
        return _ended(order, cluster, order.stop if reached else None)

    def _keeper(self, cluster: Cluster, order: Order) -> Callable[[], None] | None:
        """Keyframes inside an order are kept where it only lets time pass, so that its rest is
        known without it.
        """
        name = order.command.name if order.command else None
        if name is None or name in RUNS_ALL or name in RUNS_MESSAGES_ONLY:
            return lambda: self.keep(cluster, under_way=True)
        return None

    def replay(self, keyframe: Keyframe, cluster: Cluster, at: int) -> list[Order]:
        """Bring a copy of the keyframe's cluster to the first boundary at or after event `at`;
        the orders that it has then carried out.
        """
        orders = self.orders[: keyframe.orders]
        for place in range(keyframe.orders, len(self.orders)):
            order = self.orders[place]
            if place == keyframe.orders and keyframe.under_way:
                began = orders[-1].end_seq if orders else self.keyframes[0].seq
                regular = keyframe.regular if keyframe.regular > began else None
                orders.append(_finish(cluster, order, at, regular))
                continue
            if cluster.last_seq >= at:
                break
            cut_short = order if order.end_seq <= at else replace(order, stop=at)
            done = self.carry_out(cluster, cut_short, keeping=False)
            if done.stop is not None:
                done = replace(done, stop=done.end_seq)
            orders.append(done)
        return orders


def _next_at(last: int, regular: int) -> int:
    """After which event a keyframe is due, when the last one and the last regular one stand where they do."""
    return min(last + BETWEEN_EVENTS, regular + KEYFRAME_EVENTS)


def _finish(cluster: Cluster, order: Order, at: int, regular: int | None) -> Order:
    """The rest of an order that was under way: occurrences until its end, or until `at`.

    Where a `regular` keyframe stands in the order, its time passes to the end as soon as nothing more
    occurs in it. Sessions of format 1 count on that.
    """
    whole = regular is None and order.end_seq <= at
    _go_on(cluster, order, NEVER if whole else at)
    if regular is not None:
        whole = regular < at and cluster.occurrences == order.end_occurrences
    if whole:
        cluster.now_us = order.end_us
        return order
    return _ended(order, cluster, cluster.last_seq)


def _go_on(cluster: Cluster, order: Order, until: int) -> None:
    """Let occurrences of an order that is under way follow, to its end or until event `until`."""
    name = order.command.name if order.command else None
    run = run_next_message if name in RUNS_MESSAGES_ONLY else run_next
    while cluster.occurrences < order.end_occurrences and cluster.last_seq < until:
        run(cluster)


def _ended(order: Order, cluster: Cluster, stop: int | None) -> Order:
    """The order, ended as the cluster stands."""
    return Order(
        order.command, order.run_to_us, cluster.last_seq, cluster.now_us, cluster.occurrences, stop
    )

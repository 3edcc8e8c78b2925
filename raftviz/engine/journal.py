"""The command log, which is the source of truth, and keyframes for fast seeking.

A keyframe is a copy of the cluster between two steps. To restore the state at an event, copy the
preceding keyframe and replay the command log from there.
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
"""Approximate number of events between regular keyframes.

Format 1 sessions depend on their exact positions (see `raftviz.session.migrations`).
"""

BETWEEN_EVENTS = 400
"""Approximate number of events between extra keyframes, which keep forks fast."""

FAR = ((100_000, 16), (1_000_000, 128))
"""Thinning rules (age in events, n): beyond that age, only every nth keyframe retains its cluster.

The others are rebuilt on demand.
"""

REMADE_BLOCKS = 64
"""Maximum number of recomputed event blocks to cache."""


@dataclass(frozen=True, slots=True)
class Order:
    """A command log entry: either a command or an advance of time to `run_to_us`.

    The `end_` fields hold the event count, time and step count at its completion. If it was cut
    short by a fork or a property violation, `stop` is the event after which it ended.
    """

    command: Command | None
    run_to_us: int = 0
    end_seq: int = 0
    end_us: int = 0
    end_occurrences: int = 0
    stop: int | None = None

    def to_json(self) -> dict[str, Any]:
        """Serialize as {"command": {…}} or {"run_to": µs}, plus "stop" if the entry was cut short."""
        body: dict[str, Any] = (
            {"command": self.command.to_json()} if self.command else {"run_to": self.run_to_us}
        )
        return body if self.stop is None else {**body, "stop": self.stop}


@dataclass(slots=True)
class Keyframe:
    """A checkpoint of the cluster after event `seq`, with `orders` log entries completed.

    `under_way` means that the next entry had started. `beside` is extra state that the journal's
    owner saved at the same moment. `regular` is the event number of the latest regular keyframe,
    possibly this one. `events` are those since the previous keyframe, or None once evicted.
    `cluster` is None for most old keyframes.
    """

    seq: int
    cluster: Cluster | None
    orders: int
    under_way: bool
    beside: Any
    regular: int
    events: Sequence[Event] | None


class Journal:
    """The command log, keyframes and past events of one branch.

    `verdicts` holds the events emitted by property checks, by event number, so that a replay can
    repeat them.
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
        """Save a keyframe of the cluster if enough events have passed since the last one."""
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
        """Evict all but the startup events and roughly the last `keeping`, and thin out old keyframes.

        Evicted data is recomputed on demand.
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
        """Restore the cluster at keyframe `number`, replaying from an earlier one if it was thinned out.

        Return the cluster, which holds any replayed events, and the extra state saved with the
        keyframe it was copied from.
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
        """Return the events between keyframe `number` and the previous one, recomputing evicted ones."""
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
            cluster.observe = cluster.judge = None  # Break the reference cycle.
            self._remade[number] = cluster.events
        return self._remade[number]

    def repeat_verdicts(self, cluster: Cluster) -> None:
        """Install callbacks that make a replay re-emit the original check results at the same points."""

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
        """Pop and return the last log entry if `order` only extends its advance of time, else None.

        This merges consecutive `run_to` calls into a single entry.
        """
        last = self.orders[-1] if self.orders else None
        if order.command is None and last and last.command is None and last.stop is None:
            return self.orders.pop()
        return None

    def add(self, done: Order, cluster: Cluster) -> None:
        """Append an executed entry to the command log, and save a keyframe if one is due.

        An advance of time counts as still in progress, because it may be extended.
        """
        if done.command is None:
            self.keep(cluster, under_way=True)
        self.orders.append(done)
        if done.command is not None:
            self.keep(cluster, under_way=False)

    def until(self, seq: int) -> list[Keyframe]:
        """Return the keyframes at or before event `seq`.

        The first keyframe is always included, because the startup events form a single step.
        """
        return self.keyframes[
            : max(1, bisect_right(self.keyframes, seq, key=lambda kept: kept.seq))
        ]

    def carry_out(self, cluster: Cluster, order: Order, keeping: bool) -> Order:
        """Execute a log entry on `cluster`, and return the entry with its end position filled in.

        Keyframes are saved along the way if `keeping` is set. Errors from the command propagate.
        """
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
        """Return a callback that saves keyframes during an entry, or None if that is not possible.

        It is possible only for entries that just run scheduled items, which can be resumed from a
        keyframe alone.
        """
        name = order.command.name if order.command else None
        if name is None or name in RUNS_ALL or name in RUNS_MESSAGES_ONLY:
            return lambda: self.keep(cluster, under_way=True)
        return None

    def replay(self, keyframe: Keyframe, cluster: Cluster, at: int) -> list[Order]:
        """Replay the log on a copy of a keyframe's cluster until the step with event `at` is complete.

        Return the command log up to that point.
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
    """Return the event at which the next keyframe is due, given the latest and latest regular ones."""
    return min(last + BETWEEN_EVENTS, regular + KEYFRAME_EVENTS)


def _finish(cluster: Cluster, order: Order, at: int, regular: int | None) -> Order:
    """Resume an entry that was in progress at a keyframe, until it ends or reaches event `at`.

    If a `regular` keyframe lies inside the entry, time jumps to the entry's end as soon as no steps
    remain. Format 1 sessions depend on this.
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
    """Run the remaining steps of an entry in progress, stopping early at event `until`."""
    name = order.command.name if order.command else None
    run = run_next_message if name in RUNS_MESSAGES_ONLY else run_next
    while cluster.occurrences < order.end_occurrences and cluster.last_seq < until:
        run(cluster)


def _ended(order: Order, cluster: Cluster, stop: int | None) -> Order:
    """Return a copy of a log entry that ends at the cluster's current position."""
    return Order(
        order.command, order.run_to_us, cluster.last_seq, cluster.now_us, cluster.occurrences, stop
    )

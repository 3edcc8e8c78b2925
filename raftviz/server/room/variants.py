"""Variants: reruns of a branch under other rules or another protocol, for side-by-side comparison.

A variant is not a branch. It changes no room and is sent only to the client that requests it.
Variants are cached, and extended as the original run grows. Rooms that share a lesson's run also
share its variants.
"""

from __future__ import annotations

import weakref
from bisect import bisect_right
from collections import OrderedDict
from collections.abc import Callable, Generator, Iterable, Mapping
from dataclasses import fields
from typing import Any

from raftviz.engine.core.events import Event
from raftviz.engine.stats import Counter, Counts
from raftviz.errors import LimitError
from raftviz.protocols.description import Description
from raftviz.server.core.errors import Code, Refusal, told
from raftviz.server.core.limits import Limits
from raftviz.server.core.time_slicing import in_turns
from raftviz.server.room.branches import REMEMBERED, Branch
from raftviz.server.room.event_store import EventTexts
from raftviz.server.wire.messages import Compare
from raftviz.server.wire.serialize import Encoded, encode_event
from raftviz.simulation import Simulation
from raftviz.variants import Rerun, rule_set

WAIT_SECONDS = 30.0
PIECE = 200
"""Number of events to process between two yields."""

PROTOCOL = "protocol:"
"""Prefix that marks a variant name as a protocol instead of a rule set."""

_Key = tuple["weakref.ref[Simulation]", str]

Steps = Mapping[str, list[tuple[int, float | str | None]]]
"""For each statistic in `Counts`, its changes as (event number, new value) pairs."""


class _Course:
    """The history of a run's statistics, recorded as changes."""

    def __init__(self, protocol: Description) -> None:
        self.seen = 0
        self._counter = Counter(protocol)
        self._steps: dict[str, list[tuple[int, float | str | None]]] = {
            field.name: [] for field in fields(Counts)
        }

    def observe(self, events: Iterable[Event]) -> Generator[None, None, None]:
        """Update the statistics from the next events, yielding regularly."""
        for event in events:
            self._counter.observe(event)
            counts = self._counter.counts()
            for name, steps in self._steps.items():
                value = getattr(counts, name)
                if not steps or steps[-1][1] != value:
                    steps.append((event.seq, value))
            self.seen = event.seq
            if event.seq % PIECE == 0:
                yield

    def after(self, seq: int) -> Steps:
        """Return the changes to each statistic after event `seq`."""
        return {
            name: steps[bisect_right(steps, seq, key=lambda step: step[0]) :]
            for name, steps in self._steps.items()
        }


class _Kept:
    """A cached, serialized variant. `reached` is the original's event count and time in µs at the
    last update.
    """

    def __init__(self, original: Simulation, chosen: Mapping[str, Any]) -> None:
        self._rerun = Rerun(original, **chosen, hold=True)
        self.reached = (0, 0)
        self.events = EventTexts()
        self.now_us = 0
        self.quiet = False
        """Whether the variant has nothing pending."""
        self.skipped: list[dict[str, Any]] = []
        self.added: list[int] = []
        """Extra commands that accompany the preceding command."""
        self.parts: list[tuple[int, Mapping[str, str]]] = []
        """Node mappings, each with the event of the original run from which it applies."""
        self.here = _Course(original.description)
        self.there = _Course(self._rerun.simulation.description)

    def go_on(self, original: Simulation, most: int) -> Generator[None, None, None]:
        """Replay the commands that the original has run since the last update, yielding regularly."""
        reached = _reached(original)
        for _ in self._rerun.go_on(most):
            yield
        simulation = self._rerun.simulation
        events = simulation.events

        def lookup(seq: int) -> Event:
            return events[seq - 1]

        fresh = events[len(self.events) :]
        for event in fresh:
            self.events.append(encode_event(event, lookup))
            if event.seq % PIECE == 0:
                yield
        yield from self.there.observe(fresh)
        yield from self.here.observe(original.events[self.here.seen : reached[0]])
        self.skipped += [
            {
                "seq": each.seq,
                "command": dict(each.command),
                "reason": each.reason,
                "error": told(each.error, remedied=False),
                "now": each.now_us,
            }
            for each in self._rerun.skipped[len(self.skipped) :]
        ]
        self.added = self._rerun.added.copy()
        self.parts = [(each.seq, each.nodes) for each in self._rerun.parts]
        simulation.forget(keeping=REMEMBERED)
        self.now_us = simulation.now_us
        self.quiet = simulation.nothing_pending
        self.reached = reached

    def release(self) -> None:
        """Free the variant's memory when it is evicted."""
        self._rerun.simulation.release()


class VariantAnswers:
    """LRU cache that computes the variants for all rooms."""

    def __init__(
        self,
        limits: Limits,
        clock: Callable[[], float],
        sleep: Callable[[float], None],
        make_event: Callable[[], Any],
    ) -> None:
        self._limits = limits
        self._clock = clock
        self._sleep = sleep
        self._make_event = make_event
        self._kept: OrderedDict[_Key, _Kept] = OrderedDict()
        self._under_way: dict[_Key, Any] = {}

    def answer(self, branch: Branch, asked: Compare) -> dict[str, Any]:
        """Return a response with the branch's run under the requested rule set or "protocol:NAME".

        Events and statistics that the client already has are omitted. Raises Error.
        """
        chosen = _chosen(asked.rules)
        key = (weakref.ref(branch.simulation), asked.rules)
        while key in self._under_way:
            self._under_way[key].wait(WAIT_SECONDS)
        kept = self._kept.get(key)
        follows = kept is not None and asked.upto > 0
        if branch.last > self._limits.variant_events and not follows:
            raise self._too_long(self._limits.variant_events)
        if kept is None or kept.reached != _reached(branch.simulation):
            kept = self._go_on(key, kept, branch.simulation, chosen)
        if key in self._kept:
            self._kept.move_to_end(key)
        return {
            "ok": True,
            "branch": branch.id,
            "rules": asked.rules,
            "upto": kept.reached[0],
            "until": kept.reached[1],
            "now": kept.now_us,
            "quiet": kept.quiet,
            "skipped": kept.skipped.copy(),
            "added": kept.added,
            "parts": kept.parts,
            "counts": {"here": kept.here.after(asked.upto), "there": kept.there.after(asked.have)},
            "events": Encoded(kept.events[asked.have :]),
        }

    def _go_on(
        self, key: _Key, kept: _Kept | None, simulation: Simulation, chosen: dict[str, Any]
    ) -> _Kept:
        """Compute or extend a variant, while other requests for the same variant wait. Raises
        Error.
        """
        if len(self._under_way) >= self._limits.variants_at_once:
            raise Refusal(
                Code.BUSY,
                kind="variant.busy",
                where="variant",
            )
        limits = self._limits
        most = limits.variant_events if kept is None else limits.variant_events_followed
        done = self._under_way[key] = self._make_event()
        self._kept.pop(key, None)  # A variant that fails cannot be resumed.
        try:
            kept = kept or _Kept(simulation, chosen)
            in_turns(
                kept.go_on(simulation, most),
                limits.variant_seconds,
                self._clock,
                self._sleep,
                lambda: self._too_long(most),
            )
        except LimitError:
            raise self._too_long(most) from None
        finally:
            del self._under_way[key]
            done.set()
        self._keep(key, kept)
        return kept

    def _keep(self, key: _Key, kept: _Kept) -> None:
        """Cache a variant, evicting those whose original is gone and, if over the limit, the least
        recently used.
        """
        self._kept[key] = kept
        for each in [each for each in self._kept if each[0]() is None]:
            self._kept.pop(each).release()
        while sum(len(each.events) for each in self._kept.values()) > self._limits.variants_kept:
            self._kept.popitem(last=False)[1].release()

    def _too_long(self, most: int) -> Refusal:
        return Refusal(
            Code.LIMIT,
            kind="variant.long",
            where="variant",
            most=most,
        )


def _chosen(rules: str) -> dict[str, Any]:
    """Translate a variant name into keyword arguments for `Rerun`. Raises OptionError for an
    unknown rule set.
    """
    if rules.startswith(PROTOCOL):
        return {"options": {}, "protocol": rules.removeprefix(PROTOCOL)}
    return {"options": rule_set(rules).options}


def _reached(simulation: Simulation) -> tuple[int, int]:
    return len(simulation.events), simulation.now_us

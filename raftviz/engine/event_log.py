"""All events of a run as one sequence: earlier ones stand with the keyframes, the latest with the cluster."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Iterator, Sequence
from typing import overload

from raftviz.engine.core.cluster import Cluster
from raftviz.engine.core.events import Event
from raftviz.engine.journal import Journal


class EventLog(Sequence[Event]):
    """The events of a run. It grows with the run.

    `withheld` is how many of the last ones are left out: those by which the cluster has ended an occurrence
    within which the run stands.
    """

    __slots__ = ("_near", "cluster", "journal", "withheld")

    def __init__(self, journal: Journal, cluster: Cluster) -> None:
        self.journal = journal
        self.cluster = cluster
        self.withheld = 0
        self._near = 0

    def __len__(self) -> int:
        return self.cluster.last_seq - self.withheld

    @overload
    def __getitem__(self, place: int) -> Event: ...
    @overload
    def __getitem__(self, place: slice) -> list[Event]: ...
    def __getitem__(self, place: int | slice) -> Event | list[Event]:
        if isinstance(place, slice):
            first, end, step = place.indices(len(self))
            if step != 1:
                return [self[at] for at in range(first, end, step)]
            return [event for part in self._parts(first, end) for event in part]
        at = place + len(self) if place < 0 else place
        if not 0 <= at < len(self):
            raise IndexError(f"there are {len(self)} events, and none at {place}")
        block, before = self._block_with(at)
        return block[at - before]

    def __iter__(self) -> Iterator[Event]:
        at = 0
        while at < len(self):
            for part in self._parts(at, len(self)):
                yield from part
                at += len(part)

    def __eq__(self, other: object) -> bool:
        return list(self) == list(other) if isinstance(other, (EventLog, list)) else NotImplemented

    __hash__ = None  # type: ignore[assignment]

    def __add__(self, other: Sequence[Event]) -> list[Event]:
        return [*self, *other]

    def __radd__(self, other: Sequence[Event]) -> list[Event]:
        return [*other, *self]

    def __reduce__(self) -> tuple[type[list[Event]], tuple[list[Event]]]:
        """Pickled or copied are the events as they stand, without the run."""
        return list, (self.copy(),)

    def copy(self) -> list[Event]:
        """The events so far, as a list that does not grow."""
        return list(self)

    def __repr__(self) -> str:
        return repr(list(self))

    def _parts(self, first: int, end: int) -> Iterator[Sequence[Event]]:
        """The events at the places from `first` up to `end`, as they stand together."""
        while first < end:
            block, before = self._block_with(first)
            yield block[first - before : end - before]
            first = before + len(block)

    def _block_with(self, at: int) -> tuple[Sequence[Event], int]:
        """The events that stand together with the one at a place, and how many there are before them."""
        before = self.cluster.last_seq - len(self.cluster.events)
        if at >= before:
            return self.cluster.events, before
        number = self._keyframe_after(at)
        before = self.journal.keyframes[number - 1].seq if number else 0
        return self.journal.events_before(number), before

    def _keyframe_after(self, at: int) -> int:
        """The number of the first keyframe that has the event at a place before it. Whoever looks back asks for
        one event after the other, so it is mostly the same as the last time.
        """
        keyframes, near = self.journal.keyframes, self._near
        if (
            near >= len(keyframes)
            or keyframes[near].seq <= at
            or (near and keyframes[near - 1].seq > at)
        ):
            self._near = near = bisect_left(keyframes, at + 1, key=lambda kept: kept.seq)
        return near

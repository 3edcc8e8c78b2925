"""The scheduler: a priority queue ordered by integer (time, sequence).

Each item is identified by a key, such as a timer's (node, name) or a message id. Scheduling a key
again replaces its entry. Stale entries stay in the heap and are skipped when they reach the top.
"""

from __future__ import annotations

from collections.abc import Callable
from heapq import heapify, heappop, heappush

Key = tuple[str, str] | int

SCRIPT: Key = ("", "script")
"""The key under which `Cluster.script` is scheduled."""


class Scheduler:
    """A priority queue of scheduled items that supports cancellation."""

    __slots__ = ("_heap", "_live", "_sequence")

    def __init__(self) -> None:
        self._heap: list[tuple[int, int, Key]] = []
        self._live: dict[Key, int] = {}
        self._sequence = 0

    def __len__(self) -> int:
        return len(self._live)

    def __contains__(self, key: object) -> bool:
        return key in self._live

    def schedule(self, time_us: int, key: Key) -> None:
        """Schedule `key` for `time_us`, replacing any earlier entry for it."""
        self._sequence = sequence = self._sequence + 1
        self._live[key] = sequence
        heappush(self._heap, (time_us, sequence, key))

    def cancel(self, key: Key) -> None:
        """Remove `key` from the schedule, if present."""
        self._live.pop(key, None)

    def next_time(self) -> int | None:
        """Return the due time of the next item, or None if nothing is scheduled."""
        heap, live = self._heap, self._live
        while heap:
            time_us, sequence, key = heap[0]
            if live.get(key) == sequence:
                return time_us
            heappop(heap)
        return None

    def pop(self, latest_us: int) -> tuple[int, Key] | None:
        """Pop the next scheduled (time, key), or return None if nothing is due by `latest_us`."""
        due = self.next_time()
        if due is None or due > latest_us:
            return None
        key = heappop(self._heap)[2]
        del self._live[key]
        return due, key

    def pop_first(self, predicate: Callable[[Key], bool]) -> tuple[int, Key] | None:
        """Pop the earliest scheduled (time, key) whose key satisfies `predicate`, or return None."""
        skipped = []
        found = None
        while self.next_time() is not None:
            item = heappop(self._heap)
            if predicate(item[2]):
                del self._live[item[2]]
                found = (item[0], item[2])
                break
            skipped.append(item)
        for item in skipped:
            heappush(self._heap, item)
        return found

    def copy(self) -> Scheduler:
        """Return an independent copy of the scheduler, without canceled or replaced entries."""
        other = Scheduler.__new__(Scheduler)
        live = self._live
        other._heap = [item for item in self._heap if live.get(item[2]) == item[1]]
        heapify(other._heap)
        other._live = live.copy()
        other._sequence = self._sequence
        return other

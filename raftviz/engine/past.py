"""The cluster as it stood at any moment of a run."""

from __future__ import annotations

from collections.abc import Callable

from raftviz.engine.core.cluster import Cluster
from raftviz.engine.core.events import Event
from raftviz.engine.journal import Journal


def stand_at(journal: Journal, seq: int) -> tuple[Cluster, Cluster | None]:
    """The cluster at the first boundary from event `seq` on, and a copy as it was right after that event;
    None where that is a boundary itself, as after a command that has yet to do something.
    """
    keyframes = journal.until(seq)
    keyframe = keyframes[-1]
    cluster, _ = journal.stand(len(keyframes) - 1)
    if keyframe.seq >= seq:
        cluster.observe = None
        return cluster, None
    repeat, seen = cluster.observe, list[tuple[Event, Cluster]]()

    def observe(event: Event) -> None:
        if event.seq == seq:
            seen.append((event, cluster.copy()))
        if repeat is not None:
            repeat(event)

    cluster.observe = observe
    journal.replay(keyframe, cluster, seq)
    cluster.observe = None
    event, then = seen[0]
    if event.kind == "command":
        return then, None
    cluster.now_us = event.time  # though more time may have passed before the next one
    return cluster, None if cluster.last_seq == seq else then


Visit = Callable[[int, Cluster, Cluster | None], None]
"""What is done at each event: its number, and what `stand_at` would return."""


def walk(journal: Journal, last: int, visit: Visit) -> None:
    """Stand at each event of a run once, from the first one up to `last`."""
    keyframe = journal.until(1)[-1]
    cluster, _ = journal.stand(0)
    repeat = cluster.observe
    seen: list[tuple[Event, Cluster]] = []

    def stand() -> None:
        """Between two occurrences: visit the events of the last one."""
        inside, seen[:] = seen.copy(), []
        for event, then in inside:
            if event.seq > last:
                break
            if event.kind == "command":
                visit(event.seq, then, None)
            else:
                visit(event.seq, cluster, None if event.seq == cluster.last_seq else then)

    def observe(event: Event) -> None:
        seen.append((event, cluster.copy()))
        cluster.keep = stand
        if repeat is not None:
            repeat(event)

    for seq in range(1, min(keyframe.seq, last) + 1):
        visit(seq, cluster, None)
    cluster.observe = observe
    journal.replay(keyframe, cluster, last)
    stand()

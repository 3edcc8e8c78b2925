"""The recap that a snapshot carries: those moments before it that a page still shows.

A branch indexes its moments as it serializes its events. After a long run is reopened, the old
events are not serialized, and most of them are idle. Only the blocks around the last action and
around later changes to the cluster are then read.
"""

from __future__ import annotations

import json
from bisect import bisect_left, bisect_right
from collections.abc import Callable, Iterator
from functools import cache
from itertools import islice

from raftviz.protocols.description import leading_roles
from raftviz.server.room.event_store import BLOCK, EventStore
from raftviz.server.wire.serialize import RecapMoment, WireEvent
from raftviz.simulation import Simulation

_MAX_CHANGED_BLOCKS = 4
"""Number of blocks with changes that are read from each end of a range that is not serialized."""

_MAX_SEARCHED_EVENTS = 50_000
"""How far back the search goes. A reopened room must replay the events that it looks at."""

_MAX_MOMENTS = 20
"""Maximum number of recent moments, and of losses, that a recap considers."""


def recap(simulation: Simulation, store: EventStore, seq: int) -> list[RecapMoment]:
    """Return the latest moment up to event `seq`, and the losses since the last action until then.

    If the latest moment is a verdict, the latest other one is included for pages that withhold it.
    """
    action = simulation.last_action(seq)
    last = min(seq, store.skipped)
    _serialize_changes(simulation, store, max(action, last - _MAX_SEARCHED_EVENTS), last)
    losses = store.losses[bisect_left(store.losses, action) : bisect_right(store.losses, seq)]
    found = {each: _read(store, each) for each in losses[-_MAX_MOMENTS:]}
    end = bisect_right(store.moments, seq)
    for each in reversed(store.moments[max(0, end - _MAX_MOMENTS) : end]):
        moment = _read(store, each)
        if each < action:
            moment.pop("loss", None)
        if each == store.moments[end - 1] or "verdict" not in moment:
            found[each] = moment
        if "verdict" not in moment:
            break
    return [found[each] for each in sorted(found)]


def _read(store: EventStore, seq: int) -> RecapMoment:
    event: WireEvent = json.loads(store[seq - 1])
    return {"seq": seq, "time": event["time"], **event["moment"]}


def _serialize_changes(simulation: Simulation, store: EventStore, first: int, last: int) -> None:
    """Serialize those deferred blocks with events `first` to `last` that are likely to have moments."""
    low, high = (first - 1) // BLOCK, (last - 1) // BLOCK
    if first > last or store.searched == (low, high):
        return
    state = cache(lambda block: _lasting_state(simulation, block * BLOCK))
    changed = {low}
    for backward in (False, True):
        changed.update(islice(_changed(state, low + 1, high, backward), _MAX_CHANGED_BLOCKS))
    # A change can have consequences that leave this state as it is, such as a failed election.
    for block in sorted({high, *changed, *(min(each + 1, high) for each in changed)}):
        for _ in store.fill(block * BLOCK, (block + 1) * BLOCK):
            pass
    store.searched = low, high


def _changed(state: Callable[[int], object], low: int, end: int, backward: bool) -> Iterator[int]:
    """Bisect for the blocks from `low` up to `end` after which `state` is not what it was before."""
    if low >= end or state(low) == state(end):
        return
    if end - low == 1:
        yield low
        return
    # Changes tend to follow the action closely, so the first part is the smaller one.
    middle = low + max(1, (end - low) // 8)
    parts = [(low, middle), (middle, end)]
    for part in reversed(parts) if backward else parts:
        yield from _changed(state, *part, backward)


def _lasting_state(simulation: Simulation, seq: int) -> object:
    """Return the part of the state that neither heartbeats nor failing elections change."""
    view, leading = simulation.view_at(seq), leading_roles()
    return view["clients"], [
        (
            node["state"] in leading and node.get("term", True),
            node.get("log"),
            node.get("commitIndex"),
        )
        for node in view["nodes"].values()
    ]

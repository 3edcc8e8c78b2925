"""On-demand explanations of what a cluster is waiting for, serialized for the browser."""

from __future__ import annotations

import json
import math
import weakref
from collections import OrderedDict
from collections.abc import Callable, Generator
from typing import Any

from raftviz.engine.diagnosis import WaitAnswer
from raftviz.narrate import say_wait, say_way_out, wait_sources, wire
from raftviz.server.core.errors import internal
from raftviz.server.core.time_slicing import in_turns
from raftviz.server.room.branches import Branch
from raftviz.server.wire.serialize import Encoded
from raftviz.simulation import Simulation

BAKED_MAX = 5_000
"""Offline pages include explanations up to this event. Computing them takes up to about ten
seconds.
"""

KEPT_MAX = 200
"""Number of cached results. A whole class tends to ask about the same moment."""

Told = list[dict[str, Any]]


def told(answer: WaitAnswer) -> dict[str, Any]:
    """Serialize one explanation of a wait, with its narration keys. Empty and false fields are
    omitted.
    """
    reason = answer.reason
    ends = say_way_out(answer.passes, answer.helps)
    full = {
        "about": list(answer.about),
        "say": wire(say_wait(reason.said)),
        "sources": wait_sources(reason.said),
        "ends": ends and wire(ends),
        "helps": [dict(command) for command in answer.helps],
        "counts": [
            {"needed": count.needed, "members": dict(count.members)} for count in reason.counts
        ],
        "terms": list(reason.terms or ()),
        "main": answer.main,
    }
    return {name: value for name, value in full.items() if value}


def why_quiet(simulation: Simulation) -> list[Any]:
    """Return the serialized sentence that explains why the cluster is idle."""
    (cluster,) = (each for each in simulation.waiting() if each.about == ("cluster",))
    return wire(say_wait(cluster.reason.said))


class WaitAnswers:
    """Cache of wait explanations for all rooms. Rooms that share a lesson's run also share its
    entries.
    """

    def __init__(self, clock: Callable[[], float], sleep: Callable[[float], None]) -> None:
        self._clock = clock
        self._sleep = sleep
        self._kept: OrderedDict[tuple[Any, int, int], Told] = OrderedDict()

    def answer(self, branch: Branch, seq: int) -> dict[str, Any]:
        """Return a response that explains everything waiting on `branch` after event `seq`.

        Raises Error if there is no such event.
        """
        simulation = branch.simulation
        at_head = seq == len(simulation.events)
        key = (weakref.ref(simulation), seq, simulation.now_us if at_head else 0)
        found = self._kept.get(key)
        if found is None:
            found = in_turns(_work(branch, seq), math.inf, self._clock, self._sleep, internal)
            self._kept[key] = found
            if len(self._kept) > KEPT_MAX:
                self._kept.popitem(last=False)
        return {"ok": True, "branch": branch.id, "seq": seq, "waits": found}


def baked(branch: Branch) -> dict[str, Any]:
    """Precompute a branch's wait explanations for an offline page.

    `waits` holds each distinct explanation once. `changes` lists which of them apply from which
    event on, up to event `last`.
    """
    last = min(len(branch.simulation.events), BAKED_MAX)
    places: dict[str, int] = {}
    changes = []
    for seq, answers in branch.simulation.waiting_throughout(last):
        texts = [json.dumps(told(each), separators=(",", ":")) for each in answers]
        changes.append([seq, [places.setdefault(text, len(places)) for text in texts]])
    return {"last": last, "waits": Encoded(list(places)), "changes": changes}


def _work(branch: Branch, seq: int) -> Generator[None, None, Told]:
    found = []
    for answer in branch.simulation.waiting_by_turns(seq):
        found.append(told(answer))
        yield
    return found

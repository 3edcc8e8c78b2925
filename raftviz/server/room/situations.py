"""The sentence about a cluster's situation that a frame carries for the caption.

A cluster is *steady* from the first event that follows its last change by `STEADY_US`. The page
finds the same event (`static/js/views/parts/steady.js`) and keeps the sentence with it, so the
caption follows the cursor and survives a fork. Rooms do not store the sentence: a page that missed
the frame sends a `brief` `why` request.
"""

from __future__ import annotations

import logging

from raftviz.narrate import describe_wait, wire
from raftviz.server.room.branches import RETAINED_EVENTS, Branch
from raftviz.server.wire.broadcasts import SituationUpdate
from raftviz.server.wire.serialize import Say
from raftviz.simulation import Simulation

STEADY_US = 100_000

ROUTINE_PREFIXES = ("message_", "timer_", "command")
"""The kinds of event that are not changes. What a command changes has events of its own."""

_log = logging.getLogger("raftviz.room")


def describe_situation(simulation: Simulation, seq: int) -> Say | None:
    """Serialize the first sentence about the cluster after event `seq`, if there is one."""
    said = simulation.situation_phrase(seq)
    return wire(describe_wait([said])) if said else None


class SituationTracker:
    """Observer of a room's frames, which describes the cluster each time it becomes steady."""

    def __init__(self) -> None:
        self._branch: Branch | None = None
        self._changed_us: int | None = None
        """The time of the last change, until the cluster is steady."""

    def update(self, branch: Branch, last: int) -> SituationUpdate | None:
        """Read the unsent events up to `last`. Return the situation if they end newly steady."""
        simulation = branch.simulation
        needs_replay = branch.last - branch.sent > RETAINED_EVENTS
        if needs_replay or branch is not self._branch:
            self._branch, self._changed_us = branch, None
        if needs_replay or not simulation.description.explains_waits:
            return None
        steady = None
        for event in simulation.event_log[branch.sent : last]:
            if not event.kind.startswith(ROUTINE_PREFIXES):
                steady, self._changed_us = None, event.time
            elif self._changed_us is not None and event.time - self._changed_us >= STEADY_US:
                steady, self._changed_us = event.seq, None
        if steady is None:
            return None
        try:
            # Nothing has changed since `steady`, and the latest event needs no replay.
            say = describe_situation(simulation, last)
        except Exception:  # A fault in a diagnosis must not hold back the room's frames.
            _log.exception("describing the situation failed")
            say = None
        return {"seq": steady, "say": say}

"""How a room begins, whatever it begins as, and how its session is described to the browser."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from raftviz.checks import RULE_BOOKS
from raftviz.engine.core.clock import from_ms
from raftviz.server.core.limits import Limits
from raftviz.server.room.branches import Branch
from raftviz.session import cluster
from raftviz.simulation import Simulation


@dataclass(frozen=True, slots=True)
class RoomStart:
    """How a room begins: its description for the browser, and its first branch; where a saved session
    goes on also the others, and which of them is looked at.
    """

    session: dict[str, Any]
    branch: Branch
    others: tuple[Branch, ...] = ()
    active: str | None = None


def copy_of(session: dict[str, Any], branch: Branch, seq: int, limits: Limits) -> RoomStart:
    """Return the beginning of a room that goes on from event `seq` of another room's branch."""
    simulation = branch.simulation.fork(at=seq)
    simulation.max_events = limits.events_at_once
    own = Branch("main", "Main", simulation, encoded=branch.encoded.until(seq))
    return RoomStart(describe("sandbox", session["title"], simulation), own)


def describe(kind: str, title: str, simulation: Simulation) -> dict[str, Any]:
    """Return what the browser must know of a session besides its events. Times are in microseconds."""
    promises = RULE_BOOKS[simulation.description.judged_by].promises
    return {
        "kind": kind,
        "title": title,
        "nodes": list(simulation.node_ids),
        "seed": simulation.seed,
        "timers": simulation.timers,
        "timing": {name: _microseconds(value) for name, value in simulation.timing.items()},
        "options": dict(simulation.options),
        "cluster": cluster(simulation),
        "properties": [
            {"name": each.name, "text": each.text, "source": each.source} for each in promises
        ],
    }


def _microseconds(milliseconds: Any) -> int | list[int]:
    """Turn a time, or a range of times, of the lessons' unit into the wire's."""
    if isinstance(milliseconds, list):
        return [from_ms(value) for value in milliseconds]
    return from_ms(milliseconds)

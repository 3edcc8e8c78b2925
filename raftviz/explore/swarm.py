"""Random schedule configurations for swarm testing (Groce, Zhang, Eide, Chen, Regehr 2012).

Faults can mask each other: if nodes crash constantly, no log grows long enough to conflict. Each
schedule therefore gets only a few fault groups, with its own weights, cluster size, options and
length.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from raftviz.engine.core.rng import Stream
from raftviz.explore import initial_states, moves
from raftviz.explore.capabilities import knows, options_of
from raftviz.explore.moves import Move, WeightedMoves, WrittenCommand
from raftviz.explore.observed import Scene
from raftviz.explore.sampling import one_of, weighted
from raftviz.protocols.description import Description
from raftviz.simulation import PROTOCOLS, USUAL

SIDES: WeightedMoves = ((moves.partition, 6), (moves.heal, 1))
LINKS: WeightedMoves = ((moves.isolate, 3), (moves.cut, 3), (moves.heal, 3))
MESSAGES: WeightedMoves = (
    (moves.deliver, 8),
    (moves.drop, 2),
    (moves.delay, 3),
    (moves.duplicate, 2),
    (moves.pass_moment, 2),
)
LATE: WeightedMoves = (
    (moves.delay, 3),
    (moves.duplicate, 2),
    (moves.drop, 1),
    (moves.pass_moment, 2),
)
SLOW: WeightedMoves = ((moves.worsen_link, 5),)
CRASHES: WeightedMoves = ((moves.crash, 2), (moves.restart, 3))
BOUNCES: WeightedMoves = ((moves.bounce, 3),)
HALTS: WeightedMoves = ((moves.halt, 3),)
DISKS: WeightedMoves = ((moves.stall, 3), (moves.bounce, 1))

TROUBLES_BY_HAND: Sequence[tuple[WeightedMoves, int]] = (
    (SIDES, 6), (LINKS, 3), (MESSAGES, 4), (LATE, 2), (CRASHES, 2), (BOUNCES, 3), (HALTS, 1),
    (DISKS, 1),
)  # fmt: skip
TROUBLES_BY_ITSELF: Sequence[tuple[WeightedMoves, int]] = (
    (SIDES, 3), (LINKS, 3), (LATE, 2), (SLOW, 4), (CRASHES, 2), (BOUNCES, 2), (HALTS, 1), (DISKS, 1),
)  # fmt: skip
"""Fault groups with their weights, for manual timers and for automatic timers."""

GAPS: WeightedMoves = ((moves.lose_write, 3), (moves.isolate, 2), (moves.heal, 1))
MORE_TROUBLES: Mapping[str, Sequence[tuple[WeightedMoves, int]]] = {"multipaxos": ((GAPS, 4),)}
"""Additional fault groups by protocol, such as those that create gaps in the log."""

READS: WeightedMoves = ((moves.read, 4),)
RETRIES: WeightedMoves = ((moves.retry, 4),)
ALONE: WeightedMoves = ((moves.act_alone, 1), (moves.write, 2))
MEMBERS: WeightedMoves = ((moves.remove_node, 4), (moves.add_node, 3), (moves.reconfigure, 2))
COMPARES: WeightedMoves = ((moves.cas, 2), (moves.delete, 1))
SNAPSHOTS: WeightedMoves = ((moves.snapshot, 3),)
TRANSFERS: WeightedMoves = ((moves.transfer, 2),)
OTHER_TIMERS: WeightedMoves = ((moves.other_timer, 2),)
EXTRAS: Sequence[tuple[WeightedMoves, float]] = (
    (READS, 0.4), (MEMBERS, 0.25), (SNAPSHOTS, 0.15), (TRANSFERS, 0.15), (COMPARES, 0.1),
    (OTHER_TIMERS, 0.1), (RETRIES, 0.2),
)  # fmt: skip
"""Optional move groups for a wide schedule, each with its probability of being enabled."""

SMALL_EXTRAS: Sequence[tuple[tuple[WeightedMoves, ...], int]] = (
    ((), 8), ((MEMBERS,), 4), ((READS,), 2), ((READS, RETRIES), 2), ((SNAPSHOTS,), 1),
    ((TRANSFERS,), 1),
)  # fmt: skip
"""Alternative sets of extra move groups for a small schedule, with their weights."""

ALTERED: Mapping[str, Sequence[Any]] = {
    "pre_vote": (True, False),
    "noop_on_election": (True, False),
    "conflict_hints": (True, False),
    "max_entries_per_append": (None, 1, 2),
    "max_inflight": (None, 1, 3),
    "snapshot_threshold": (None, 2, 5),
}
"""Options that may change during a run, with their possible values."""

OPTIONS: Mapping[str, Sequence[Any]] = {
    "pre_vote": (True,),
    "check_quorum": (True,),
    "leader_stickiness": (True,),
    "noop_on_election": (True,),
    "conflict_hints": (True,),
    "client_sessions": (True,),
    "membership": ("joint",),
    "max_entries_per_append": (1, 2),
    "max_inflight": (1, 3),
    "snapshot_threshold": (1, 2, 4),
}
"""Options that a cluster may start with, and values that depart from the paper's Figure 2."""

LEASE = {"read_mode": "lease", "check_quorum": True, "leader_stickiness": True}

DRIFTS = (0.5, 0.8, 1, 1.25, 2)
SMALL_DRIFTS = (0.97, 1, 1.03)
"""Clock rates. With leases, rates stay within the drift bound (dissertation §6.4.1)."""

FAULTS: Mapping[str, WeightedMoves] = {
    "wipe": ((moves.wipe, 2),),
    "restore": ((moves.backup, 3), (moves.restore, 3)),
    "force_new_cluster": ((moves.force_new_cluster, 1),),
}
"""Faults that no protocol tolerates, by command name. They are enabled only on request."""


def faults(protocol: str) -> list[str]:
    """Return the names in `FAULTS` that `protocol` supports."""
    return [name for name, kind in FAULTS.items() if knows(PROTOCOLS[protocol], kind)]


ACTS = (moves.timeout, moves.heartbeat, moves.write, moves.read, moves.cas, moves.delete,
        moves.retry, moves.transfer, moves.add_node, moves.remove_node, moves.reconfigure)  # fmt: skip
"""Moves that send messages, and may therefore be followed by `settle`."""


@dataclass(frozen=True, slots=True)
class Swarm:
    """The configuration from which one schedule is generated.

    `cluster` holds the `Simulation` keyword arguments, and `length` is the number of moves. `tidy`
    is the percent chance that all messages are delivered after a move that sends any.
    """

    cluster: dict[str, Any]
    length: int
    tidy: int
    moves: tuple[tuple[Move, int], ...]
    judged: bool
    """Whether the schedule ends with a linearizability check."""

    def next(self, scene: Scene, chance: Stream) -> list[WrittenCommand]:
        """Pick a move at random by weight, and return its commands."""
        move = weighted(chance, self.moves)
        commands = move(scene, chance)
        if commands and move in ACTS and chance.between(1, 100) <= self.tidy:
            commands = [*commands, {"settle": True}]
        return commands


def draw(
    chance: Stream,
    seed: int,
    nodes: int | None,
    fixed: Mapping[str, Any],
    faults: Sequence[str] = (),
    protocol: str = USUAL,
) -> Swarm:
    """Draw a random schedule configuration with the given `nodes`, `fixed` options and `faults`.

    Most configurations are small, because most bugs appear with few nodes and few kinds of faults,
    and anything more gets in the way. The others are wide, for bugs that need more.
    """
    small = fixed.get("read_mode") != "lease" and chance.chance(0.6)
    make = _small if small else _wide
    made = make(chance, nodes, fixed, PROTOCOLS[protocol])
    made.cluster["seed"] = seed
    if protocol != USUAL:
        made.cluster["protocol"] = protocol
    return replace(made, moves=(*made.moves, *(move for name in faults for move in FAULTS[name])))


def _small(
    chance: Stream, nodes: int | None, fixed: Mapping[str, Any], protocol: Description
) -> Swarm:
    """Draw a small configuration: three fresh nodes, manual timers, and one or two fault groups."""
    choice = [each for each in SMALL_EXTRAS if all(knows(protocol, kind) for kind in each[0])]
    extras = weighted(chance, choice)
    options: dict[str, Any] = {}
    if RETRIES in extras:
        # Without sessions, a retried command may legitimately execute twice (dissertation §6.3).
        options["client_sessions"] = True
        if not fixed.get("client_sessions", True):
            extras = (READS,)
    by_hand = (*TROUBLES_BY_HAND, *MORE_TROUBLES.get(protocol.name, ()))
    kinds = [*_troubles(chance, by_hand, [(1, 3), (2, 1)]), *extras]
    cluster = {"nodes": nodes or 3, "options": {**options, **fixed}}
    on = [*_basic_by_hand(chance), *_weighed(chance, kinds)]
    return _made(chance, cluster, on, True, (60, 100))


def _wide(
    chance: Stream, nodes: int | None, fixed: Mapping[str, Any], protocol: Description
) -> Swarm:
    """Draw a wide configuration with a random size, options, timer mode and initial state."""
    free = all(
        name in protocol.options and fixed.get(name, value) == value
        for name, value in LEASE.items()
    )
    lease = fixed.get("read_mode") == "lease" or (free and chance.chance(0.1))
    # Manual timers can fire early, which breaks the timing assumption of leases.
    by_hand = not lease and chance.chance(0.6)
    basic = _basic_by_hand(chance) if by_hand else [(moves.pass_time, 6), (moves.write, 3)]
    choice = TROUBLES_BY_HAND if by_hand else TROUBLES_BY_ITSELF
    choice = (*choice, *MORE_TROUBLES.get(protocol.name, ()))
    kinds = _troubles(chance, choice, [(1, 4), (2, 3), (3, 1)])
    if not by_hand and chance.chance(0.25):
        kinds.append(((moves.clock(SMALL_DRIFTS if lease else DRIFTS), 2),))
    options = {**_options(chance, options_of(protocol, OPTIONS)), **(LEASE if lease else {})}
    for kind, likely in EXTRAS:
        if not knows(protocol, kind):
            continue
        if not chance.chance(likely) and not (lease and kind is READS):
            continue
        if kind is RETRIES:
            if not fixed.get("client_sessions", True):
                continue
            options["client_sessions"] = True
            if not by_hand:
                kinds.append(ALONE)
        kinds.append(kind)
    altered = {
        name: values for name, values in options_of(protocol, ALTERED).items() if name not in fixed
    }
    if altered and chance.chance(0.15):
        kinds.append(((moves.option(altered), 2),))
    size = nodes or weighted(chance, [(3, 5), (4, 1), (5, 4)])
    cluster: dict[str, Any] = {"nodes": size, "options": {**options, **fixed}}
    begin = initial_states.BEGINNINGS.get(protocol.name)
    if begin is not None and size >= 3 and chance.chance(0.3):
        cluster["given"] = begin(chance, size)
    on = [*basic, *_weighed(chance, kinds)]
    return _made(chance, cluster, on, by_hand, (20, 40, 80) if by_hand else (10, 20, 40))


def _made(
    chance: Stream,
    cluster: dict[str, Any],
    on: WeightedMoves,
    by_hand: bool,
    lengths: Sequence[int],
) -> Swarm:
    """Build a schedule configuration from the enabled moves, drawing its remaining settings."""
    cluster["timers"] = "manual" if by_hand else "auto"
    cluster["timing"] = {"latency": [10, 10] if by_hand else one_of(chance, ([10, 20], [1, 80]))}
    reads = any(move is moves.read for move, _ in on)
    return Swarm(
        cluster,
        length=one_of(chance, lengths),
        tidy=one_of(chance, (0, 50, 90, 100)) if by_hand else 0,
        moves=tuple(on),
        judged=reads and cluster["options"].get("read_mode") != "local",
    )


def _basic_by_hand(chance: Stream) -> list[tuple[Move, int]]:
    """Draw the basic weighted moves that every schedule with manual timers needs."""
    found: list[tuple[Move, int]] = [
        (moves.timeout, 5),
        (moves.write, one_of(chance, (1, 1, 2, 4))),
    ]
    if chance.chance(0.5):
        found.append((moves.heartbeat, 2))
    if chance.chance(0.5):
        found.append((moves.settle, 2))
    return found


def _weighed(chance: Stream, kinds: Sequence[WeightedMoves]) -> list[tuple[Move, int]]:
    """Flatten move groups and randomly rescale their weights, always keeping each first move."""
    found = []
    for kind in kinds:
        for place, (move, weight) in enumerate(kind):
            times = one_of(chance, (0, 1, 1, 2) if place else (1, 1, 2))
            if times:
                found.append((move, weight * times))
    return found


def _troubles(
    chance: Stream, choice: Sequence[tuple[WeightedMoves, int]], how_many: Sequence[tuple[int, int]]
) -> list[WeightedMoves]:
    """Draw distinct fault groups by weight. `how_many` lists (count, weight) pairs."""
    left, found = list(choice), []
    for _ in range(weighted(chance, how_many)):
        kind = weighted(chance, left)
        left = [(other, weight) for other, weight in left if other is not kind]
        found.append(kind)
    return found


def _options(chance: Stream, choices: Mapping[str, Sequence[Any]]) -> dict[str, Any]:
    """Draw up to three options from `choices`, each with a random value."""
    found: dict[str, Any] = {}
    if not choices:
        return found
    for _ in range(weighted(chance, [(0, 4), (1, 3), (2, 2), (3, 1)])):
        name = one_of(chance, list(choices))
        found[name] = one_of(chance, choices[name])
    return found

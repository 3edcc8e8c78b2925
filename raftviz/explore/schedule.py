"""Schedules: a cluster and the commands that befall it, and what comes of carrying them out."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from raftviz.checks import LINEARIZABILITY
from raftviz.engine.core import rng
from raftviz.engine.core.events import Event, Judged
from raftviz.engine.core.rng import Stream
from raftviz.errors import Error
from raftviz.explore import recovery, swarm, tree
from raftviz.explore.moves import WrittenCommand
from raftviz.explore.observed import Scene
from raftviz.i18n.narration import Sentence
from raftviz.simulation import USUAL, Simulation

EVENTS_MOST = 20_000
"""One command of a schedule causes no more than so many events, or is left out."""

JUDGE: WrittenCommand = {"check": "linearizability"}

TREES = 50
"""Every so manieth schedule is the outcome of a tree, which writes as many events as some ten to forty others."""

TRIED_OUT = 5
"""Where any promise may fall, every so manieth schedule is mended at its end and tried out."""


@dataclass(frozen=True, slots=True)
class Aim:
    """What is looked for, and in which clusters.

    `nodes` and `options` are as given; None and what is not there are drawn for each schedule.
    `properties` are the names of those of which one is to fall; none means any. `faults` are things
    that no protocol tolerates and that may happen all the same (swarm.FAULTS).
    """

    seed: int = 1
    nodes: int | None = None
    options: Mapping[str, Any] = field(default_factory=dict)
    properties: tuple[str, ...] = ()
    faults: tuple[str, ...] = ()
    protocol: str = USUAL


@dataclass(frozen=True, slots=True)
class Schedule:
    """`cluster` is what Simulation takes."""

    cluster: dict[str, Any]
    commands: tuple[WrittenCommand, ...]


@dataclass(frozen=True, slots=True)
class Broken:
    """A property that fell: its name, what happened, and after how many commands."""

    property: str
    message: str
    commands: int
    said: Sentence | None = None
    """The message for any language."""


@dataclass(frozen=True, slots=True)
class Trial:
    """What came of a schedule: it, without the commands that could not be carried out and without
    what would have come after the property fell; and all that fell.
    """

    schedule: Schedule
    broken: tuple[Broken, ...]
    found: Broken | None
    """What was aimed at."""
    events: int
    reached: tuple[str, ...]
    """The goals (checks.GOALS) that it came to."""
    ending: recovery.Ending | None = None
    """How the cluster was mended and tried out, where it turned out to be stuck."""


def explore(number: int, aim: Aim) -> Trial:
    """Draw schedule `number` and carry it out; the same every time."""
    chance = rng.stream(aim.seed, f"schedule {number}")
    if number % TREES == 0 and _may_fall_in_a_tree(aim):
        return _grow(number, aim, chance)
    made = swarm.draw(chance, number, aim.nodes, aim.options, aim.faults, aim.protocol)
    scene = Scene()

    def commands() -> Iterator[WrittenCommand]:
        for _ in range(made.length):
            yield from made.next(scene, chance)
        if made.judged:
            yield JUDGE

    tried = _asks_for_progress(aim.properties) or (not aim.properties and number % TRIED_OUT == 0)
    return _carry_out(made.cluster, commands(), scene, aim.properties, tried)


def _may_fall_in_a_tree(aim: Aim) -> bool:
    """Whether a tree, which has neither reads nor faults, and timers that fire by command, is of any use."""
    return (
        not aim.faults
        and aim.options.get("read_mode") != "lease"
        and aim.properties != (LINEARIZABILITY.name,)
        and not _asks_for_progress(aim.properties)
    )


def _grow(number: int, aim: Aim, chance: Stream) -> Trial:
    """The branch of a tree in which a promise fell, or its last one; with the events of the whole tree."""
    cluster: dict[str, Any] = {
        "nodes": aim.nodes or 3, "seed": number, "timers": "manual", "options": dict(aim.options),
    }  # fmt: skip
    if aim.protocol != USUAL:
        cluster["protocol"] = aim.protocol
    grown = tree.grow(cluster, aim.properties, number // TREES - 1, chance)
    schedule = Schedule(cluster, grown.done)
    if grown.found:
        return replace(play(schedule, aim.properties), events=grown.events)
    return Trial(schedule, (), None, grown.events, tuple(grown.reached))


def play(schedule: Schedule, properties: tuple[str, ...] = ()) -> Trial:
    """Carry out a schedule, until one of these falls; none means any."""
    tried = _asks_for_progress(properties)
    return _carry_out(schedule.cluster, schedule.commands, Scene(), properties, tried)


def _asks_for_progress(properties: Sequence[str]) -> bool:
    return any(name in recovery.PROMISED for name in properties)


def _carry_out(
    cluster: dict[str, Any],
    commands: Iterable[WrittenCommand],
    scene: Scene,
    properties: Sequence[str],
    tried: bool,
) -> Trial:
    sim = Simulation(**cluster, max_events=EVENTS_MOST)
    scene.see(sim.events)
    done: list[WrittenCommand] = []
    broken: list[Broken] = []
    found: Broken | None = None
    for command in commands:
        try:
            events = sim.do(command)
        except Error:
            continue
        scene.see(events)
        done.append(command)
        for event in scene.violations[len(broken) :]:
            broken.append(_broken(event, len(done)))
            if found is None and (not properties or broken[-1].property in properties):
                found = broken[-1]
        if found is not None:
            break
    ending, more = None, 0
    if tried and not broken and sim.timers == "manual":
        ending, more = recovery.try_out(sim)
        if ending is not None and (not properties or ending.property in properties):
            found = Broken(ending.property, ending.message, len(done), ending.said)
            broken.append(found)
    return Trial(
        Schedule(cluster, tuple(done)),
        tuple(broken),
        found,
        len(sim.events) + more,
        tuple(sim.reached),
        ending if found is not None else None,
    )


def _broken(event: Event, commands: int) -> Broken:
    data = event.data
    said = event.payload.told["message"] if isinstance(event.payload, Judged) else None
    return Broken(
        data["property"], data["message"], commands, said if isinstance(said, Sentence) else None
    )

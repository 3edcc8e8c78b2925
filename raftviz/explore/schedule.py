"""Generation and execution of schedules, which are cluster settings plus a list of commands."""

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
"""Maximum number of events per command. A command that would exceed it is skipped."""

JUDGE: WrittenCommand = {"check": "linearizability"}

TREES = 50
"""Every Nth schedule is a tree search, which costs as many events as 10 to 40 other schedules."""

TRIED_OUT = 5
"""When no property is specified, every Nth schedule ends with the liveness checks."""


@dataclass(frozen=True, slots=True)
class Aim:
    """Search parameters: the properties to violate and the clusters to try.

    `nodes` and `options` are fixed if given, and otherwise drawn for each schedule. An empty
    `properties` means any property. `faults` enables faults that no protocol tolerates (see
    `swarm.FAULTS`).
    """

    seed: int = 1
    nodes: int | None = None
    options: Mapping[str, Any] = field(default_factory=dict)
    properties: tuple[str, ...] = ()
    faults: tuple[str, ...] = ()
    protocol: str = USUAL


@dataclass(frozen=True, slots=True)
class Schedule:
    """A sequence of commands, and the `Simulation` keyword arguments of the cluster to run them on."""

    cluster: dict[str, Any]
    commands: tuple[WrittenCommand, ...]


@dataclass(frozen=True, slots=True)
class Broken:
    """A property violation, with its message and the number of commands that led to it."""

    property: str
    message: str
    commands: int
    said: Sentence | None = None
    """The message in translatable form."""


@dataclass(frozen=True, slots=True)
class Trial:
    """The result of running a schedule.

    `schedule` omits rejected commands and those after the target violation. `broken` lists all
    violations.
    """

    schedule: Schedule
    broken: tuple[Broken, ...]
    found: Broken | None
    """The first violation of a target property, if any."""
    events: int
    reached: tuple[str, ...]
    """The names of the coverage goals that the run reached."""
    ending: recovery.Ending | None = None
    """Details of the liveness violation, if the cluster stalled."""


def explore(number: int, aim: Aim) -> Trial:
    """Generate and run schedule `number`, deterministically for a given `aim`."""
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
    """Return whether `aim` suits a tree search, which has manual timers and no reads or faults."""
    return (
        not aim.faults
        and aim.options.get("read_mode") != "lease"
        and aim.properties != (LINEARIZABILITY.name,)
        and not _asks_for_progress(aim.properties)
    )


def _grow(number: int, aim: Aim, chance: Stream) -> Trial:
    """Run a tree search, and return its last branch with the event count of the whole tree."""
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
    """Run `schedule` until one of `properties` is violated, or any property if none is given."""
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

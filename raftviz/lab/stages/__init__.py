"""The written scenes of the lab's stages, and the checks that grade them.

A verdict depends only on the stage, the cluster settings and the commands. `judge` therefore works
on any list of commands, such as a shrunk or a randomly generated one.
No stage forges a message or edits a disk.
"""

from collections.abc import Iterable, Mapping
from dataclasses import replace
from typing import Any

from raftviz.engine.core.events import Event
from raftviz.engine.interface import event_data as ev
from raftviz.engine.interface.command_types import Command
from raftviz.i18n.console import console_text
from raftviz.lab.stages import (
    clients,
    elections,
    persistence,
    replication,
    slow_service,
    snapshots,
    wire,
)
from raftviz.lab.stages.failure import Failure, distinct, finding
from raftviz.lab.stages.grave import HARM
from raftviz.lab.stages.recovery import recover
from raftviz.lab.stages.run import FAULT, PROPERTIES, CheckedRun, Inapplicable, Result
from raftviz.lab.stages.scale import Scale, measure
from raftviz.lab.stages.scene import Director, SceneOver, StageScene
from raftviz.lab.stages.snapshots import SNAPSHOTS, has_snapshots
from raftviz.simulation import programs

__all__ = [
    "FAULT",
    "PROPERTIES",
    "SCENES",
    "SNAPSHOTS",
    "CheckedRun",
    "Failure",
    "Inapplicable",
    "Result",
    "Scale",
    "StageScene",
    "distinct",
    "has_snapshots",
    "judge",
    "measure",
    "play_scene",
    "recover",
    "rejudge",
    "run_scene",
    "scene_title",
]

SCENES: tuple[StageScene, ...] = tuple(
    scene
    for module in (wire, elections, replication, persistence, clients, snapshots, slow_service)
    for scene in module.SCENES
)
"""All scenes, in the order in which they run within a stage."""

_BY_NAME = {scene.name: scene for scene in SCENES}


def scene_title(name: str, lang: str) -> str:
    """Return the title of a written scene, or the name itself for any other."""
    return console_text(f"scene.{name.replace('-', '_')}", lang) if name in _BY_NAME else name


def play_scene(
    program: programs.Program,
    scene: StageScene,
    seed: int = 1,
    ordered: bool = False,
    *,
    strict: bool = False,
) -> Result:
    """Play a scene on a program until it ends or a check fails, and its sequels if harm may follow.

    The result is `Inapplicable` if the scene misses its situation, or if a program with a clock
    differs in a repeat.
    """
    result = _play(program, scene, seed, ordered, strict)
    for play in scene.sequels:
        if strict or not _may_lead_to_harm(result):
            break
        sequel = _play(program, replace(scene, play=play), seed, ordered, strict)
        if sequel.failure and (result.failure is None or _shows_harm(sequel.failure)):
            result = sequel.with_warnings(result.warnings)
        elif result.failure is None:
            result = result.with_warnings(sequel.warnings)
    return result


def _may_lead_to_harm(result: Result) -> bool:
    """Return whether a result has only warnings, or a grave mistake whose harm has not shown."""
    if result.failure is None:
        return bool(result.warnings)
    return result.failure.mistake_key in HARM and not _shows_harm(result.failure)


def _shows_harm(failure: Failure) -> bool:
    return failure.check in HARM.get(str(failure.mistake_key), ())


def _play(
    program: programs.Program, scene: StageScene, seed: int, ordered: bool, strict: bool
) -> Result:
    low, high = measure(program, seed).latency
    timing = {"latency": [low if scene.jitter else high, high]}
    cluster = {"nodes": scene.nodes, "seed": seed, "ordered": ordered, "timers": "auto"}
    if scene.repeat:
        program.reset()
    run = CheckedRun(program, scene.stage, scene.name, {**cluster, "timing": timing}, strict=strict)
    director = Director(run)
    try:
        scene.play(director)
        applies = director.is_on_script
    except SceneOver:
        applies = False
    if scene.repeat:
        applies &= _compare_with_repeat(run, scene.repeat)
    result = run.result()
    if scene.repeat and result.failure and result.failure.check == "lab.repeat":
        # The reproduction has merged waits, so only a run of it can number the differing event.
        again = rejudge(program, result.failure)
        return again if again.failure else result
    if applies or result.failure:
        return result
    return Inapplicable(*result).with_warnings(result.warnings)


def run_scene(
    program: programs.Program,
    scene: StageScene,
    seed: int = 1,
    ordered: bool = False,
    *,
    strict: bool = False,
) -> Failure | None:
    """Play a scene on a program, and return its failure, or None if it passes."""
    return play_scene(program, scene, seed, ordered, strict=strict).failure


def judge(
    source: programs.Program | programs.Tree,
    stage: int,
    scene: str,
    cluster: Mapping[str, Any],
    commands: Iterable[Command],
    partial: bool = False,
    *,
    strict: bool = False,
) -> Result:
    """Run commands under a stage's checks until one fails. Refused commands are skipped."""
    program = source.program if isinstance(source, programs.Tree) else source
    repeat = _BY_NAME[scene].repeat if scene in _BY_NAME else None
    if repeat and program:
        program.reset()
        source = program
    run = CheckedRun(source, stage, scene, cluster, partial, strict=strict)
    run.play(commands)
    if repeat:
        _compare_with_repeat(run, repeat)
    return run.outcome()


def rejudge(
    source: programs.Program | programs.Tree,
    failure: Failure,
    commands: Iterable[Command] | None = None,
    cluster: Mapping[str, Any] | None = None,
) -> Result:
    """Judge a failure's reproduction again, optionally with other commands or cluster settings."""
    commands = failure.commands if commands is None else commands
    cluster = cluster or failure.cluster
    return judge(
        source,
        failure.stage,
        failure.scene,
        cluster,
        commands,
        failure.partial,
        strict=failure.strict,
    )


def _compare_with_repeat(run: CheckedRun, processes: str) -> bool:
    """Repeat a run in "fresh" or "reused" processes, and return False if an answer differs.

    A difference is also a finding, unless the program has a clock.
    """
    tree = run.simulation.tree
    if run.failure or tree.program is None:
        return True
    if processes == "fresh":
        tree.program.reset()
    repeat = CheckedRun(tree.program, run.stage, run.scene, run.cluster, strict=run.strict)
    repeat.play(run.commands)
    difference = tree.difference(repeat.simulation.tree)
    if difference and not run.has_clock:
        events, detail = run.simulation.event_log, difference.params["detail"]
        pairs = zip(events, repeat.simulation.event_log)
        one, other = next((pair for pair in pairs if pair[0] != pair[1]), (events[-1], None))
        if other and _set_same_timer(one, other):
            facts = {"node": one.node, "timer": one.data["name"], "detail": detail}
            run.finding = finding("lab.repeat", "stage.repeat.random", one.seq, **facts)
        else:
            run.finding = finding("lab.repeat", f"stage.repeat.{processes}", one.seq, detail=detail)
    return difference is None


def _set_same_timer(one: Event, other: Event) -> bool:
    return one.kind == other.kind == ev.TIMER_SET and one.data["name"] == other.data["name"]

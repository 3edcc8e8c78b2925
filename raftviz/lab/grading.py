"""Running the stages on a program: each stage's written scenes, and then its random schedules.

The work is divided into tasks that each start fresh processes. The division does not depend on the
number of workers, so neither does the result.
"""

import gc
from collections.abc import Callable, Generator, Hashable, Iterable, Iterator, Mapping, Sequence
from contextlib import closing
from dataclasses import dataclass, field, replace
from functools import partial
from typing import Literal, NamedTuple

from raftviz.explore.search import Report, first_failure
from raftviz.explore.workers import map_in_order
from raftviz.lab import course_network, stages, triage
from raftviz.lab.doubts import Doubt, reads_state
from raftviz.lab.reproduce import Reproduction, shorten
from raftviz.lab.schedules import SEARCH, ProgramTarget
from raftviz.lab.stages.failure import Message
from raftviz.protocols.raft.checks.program import NEEDS
from raftviz.simulation import programs
from raftviz.simulation.programs.faults import UNCHECKED

STAGES = range(stages.SNAPSHOTS + 1)
SEARCH_STAGE = 5

SHORT_SEARCH = 20
"""The number of schedules in each of stages 1 to 4 and 6."""

TASK_SCHEDULES = 75
"""The number of schedules in one task: a quarter of stage 5, and about as long as another stage."""

STARTING, RUNNING, SHRINKING = "starting", "running", "shrinking"
"""The activities, other than scenes and the search, that a progress callback is given."""

Status = Literal["passed", "failed", "skipped"]

Progress = Callable[[int, str, int, int], None]
"""A callback for the stage, the current scene or activity, and how many of how many are done."""


def _no_progress(stage: int, activity: str, done: int, total: int) -> None:
    pass


@dataclass(frozen=True, slots=True)
class Skip:
    """The reason why a scene or a whole stage has no verdict.

    Only an "inapplicable" scene leaves its stage passed. An "unchecked" stage ends a full test.
    """

    kind: Literal["inapplicable", "unimplemented", "unchecked"]
    reason: Message


@dataclass(frozen=True, slots=True)
class Settings:
    """The options of a test. `schedules` is the length of stage 5."""

    seed: int = 1
    ordered: bool = False
    workers: int = 1
    schedules: int = 300
    progress: Progress = _no_progress
    skips: Mapping[int, Skip] = field(default_factory=dict, kw_only=True)
    """The stages that are not to be run, with their reasons."""
    keep_going: bool = field(default=False, kw_only=True)
    """Whether to run the stages after a failure too, and shrink each distinct failure only once."""
    is_mit: bool = field(default=False, kw_only=True)
    """Whether a stall is only a warning if it needs a fault that MIT's tests never produce."""
    parts: Mapping[int, str] = field(default_factory=dict, kw_only=True)
    """The part of a course's assignment that each stage tests, such as "3A"."""
    strict: bool = field(default=False, kw_only=True)
    """Whether a departure from Figure 2 fails a stage even if no harm follows."""
    doubts: Mapping[int, Doubt] = field(default_factory=dict, kw_only=True)
    """The stages whose checks read fields that are not confirmed."""


@dataclass(slots=True)
class StageResult:
    """The outcome of one stage. `scenes` includes its search, and `schedules` counts those run."""

    stage: int
    scenes: dict[str, Status]
    schedules: int = 0
    finding: Reproduction | None = None
    not_checked: tuple[str, ...] = ()
    """The stage's properties for which the program reports too little."""
    skips: dict[str, Skip] = field(default_factory=dict, kw_only=True)
    """The reason for each skipped scene, unless it merely follows a failure."""
    same_as: int | None = field(default=None, kw_only=True)
    """The earlier stage that failed in the same way. If it is set, `finding` may not be shrunk."""
    needs: tuple[str, ...] = field(default=(), kw_only=True)
    """The faults that `finding` needs, of those that MIT's tests never produce."""
    assumption: Message | None = field(default=None, kw_only=True)
    """What raftviz assumed about the program, and must say next to a failure."""
    part: str | None = field(default=None, kw_only=True)
    warnings: tuple[stages.Failure, ...] = field(default=(), kw_only=True)
    """The first departure from each rule that did not fail the stage. They are not shrunk."""
    labgob_warnings: tuple[Message, ...] = field(default=(), kw_only=True)
    """The warnings from an MIT solution's trial run, which fail nothing even with `strict`."""
    is_mit: bool = field(default=False, kw_only=True)
    """Whether the report is for a student who also runs MIT's tests."""
    advice: tuple[Message, ...] = field(default=(), kw_only=True)
    """The lines about the program's confinement, which can explain why it exited."""

    @classmethod
    def skipped(cls, stage: int) -> StageResult:
        """Return the result of a stage that has not run."""
        names = [scene.name for scene in _scenes(stage)] + [SEARCH] * (stage > 0)
        return cls(stage, dict.fromkeys(names, "skipped"))

    def skip(self, skip: Skip, scene: str | None = None) -> None:
        """Record why a scene has no verdict, or by default, why the remaining scenes have none."""
        for name in [scene] if scene else self._remaining():
            self.scenes[name], self.skips[name] = "skipped", skip

    def warn(self, warnings: Iterable[stages.Failure]) -> None:
        """Add the warnings whose checks have none yet."""
        known = {each.check for each in self.warnings}
        self.warnings += stages.distinct(each for each in warnings if each.check not in known)

    @property
    def status(self) -> Status:
        """Whether the stage failed, passed in all scenes that apply, or neither."""
        if self.finding:
            return "failed"
        return "skipped" if self._remaining() or self.stage_skip else "passed"

    @property
    def stage_skip(self) -> Skip | None:
        """The reason why the stage as a whole has no verdict, if one was recorded."""
        if self.finding:
            return None
        skips = [skip for skip in self.skips.values() if skip.kind != "inapplicable"]
        if not skips and self.skips.keys() == self.scenes.keys():
            skips = list(self.skips.values())
        return skips[0] if skips else None

    @property
    def outcome(self) -> str:
        """The status, or for a stage that was skipped for a reason, the kind of that reason."""
        return skip.kind if (skip := self.stage_skip) else self.status

    def _remaining(self) -> list[str]:
        skipped = (name for name, status in self.scenes.items() if status == "skipped")
        return [name for name in skipped if name not in self.skips]


def run_stages(
    program: programs.Program,
    numbers: Iterable[int] | None = None,
    settings: Settings | None = None,
) -> Iterator[StageResult]:
    """Run the stages in `numbers`, and yield the result of each as soon as it is known.

    By default, run all stages, but skip those after the first one that fails or cannot be checked,
    unless the settings say to keep going.
    """
    settings, stopped = settings or Settings(), False
    stops_early = numbers is None and not settings.keep_going
    first_stages: dict[Hashable, int] = {}
    chosen = list(STAGES if numbers is None else numbers)
    runnable = [stage for stage in chosen if stage not in settings.skips]
    with closing(_play_stages(program, runnable, settings)) as played:
        for stage in chosen:
            result = StageResult.skipped(stage)
            if stage in settings.skips:
                result.skip(settings.skips[stage])
            elif not stopped:
                result = next(played)
                weigh_doubt(result, settings)
                stopped = stops_early and result.outcome in ("failed", "unchecked")
                if stopped or stage == runnable[-1]:
                    played.close()  # End the workers, so that shrinking has the machine to itself.
                if settings.keep_going:
                    _shrink_if_new(program, result, settings, first_stages)
                else:
                    _shrink(program, result, settings)
            result.part = settings.parts.get(stage)
            yield result


def require_snapshots(result: StageResult) -> StageResult:
    """Return the result of a stage that was asked for by number, so that stage 6 is not optional."""
    if (result.stage, result.outcome) != (stages.SNAPSHOTS, "inapplicable"):
        return result
    skip = Skip("unimplemented", Message("lab.skip.snapshots_required", {}))
    return replace(result, skips=dict.fromkeys(result.skips, skip))


def explore_program(program: programs.Program, stage: int, settings: Settings) -> StageResult:
    """Search a program that may be unfinished, with the faults of `stage` that it supports."""
    result = StageResult(min(stage, SEARCH_STAGE), {SEARCH: "skipped"})
    if not _hangs_at_start(program, result, settings):
        if stage == stages.SNAPSHOTS and stages.has_snapshots(program):
            result.stage = stage
        _explore(program, result, settings)
    weigh_doubt(result, settings)
    _shrink(program, result, settings)
    return result


def _explore(program: programs.Program, result: StageResult, settings: Settings) -> None:
    def on_progress(report: Report) -> None:
        settings.progress(stage, SEARCH, report.schedules, count)

    stage, count = result.stage, settings.schedules
    probe = probe_program(program, stage, settings)
    result.warn(probe.warnings)
    if finding := Reproduction.of(probe):
        _record(result, SEARCH, finding)
        return
    saves = "save" in probe.simulation.reported
    target = search_target(program, stage, settings, exploring=True, saves=saves)
    report = Report()
    on_progress(report)
    program.reset()  # The workers start their own processes.
    trial = first_failure(target, report, settings.workers, on_progress, max_schedules=count)
    result.schedules = report.schedules
    result.warn(report.warnings)
    _record(result, SEARCH, Reproduction.of(trial.result) if trial else None)
    result.not_checked = not_checked(probe.simulation, stage)


def search_target(
    program: programs.Program,
    stage: int,
    settings: Settings,
    *,
    exploring: bool = False,
    saves: bool = True,
) -> ProgramTarget:
    """Return a stage's random schedules, judged as the settings say."""
    target = course_network.CourseTarget if settings.is_mit else ProgramTarget
    seed, ordered = settings.seed, settings.ordered
    return target(program, stage, seed, ordered, exploring, saves, strict=settings.strict)


def probe_program(
    program: programs.Program, stage: int, settings: Settings, partial: bool = True
) -> stages.Result:
    """Run a cluster without faults, to learn which parts of the wire protocol a program uses."""
    timing = {"latency": stages.measure(program, settings.seed).latency}
    cluster = {"nodes": 3, "seed": settings.seed, "ordered": settings.ordered, "timers": "auto"}
    run = stages.CheckedRun(
        program, stage, SEARCH, {**cluster, "timing": timing}, partial, strict=settings.strict
    )
    stages.recover(run)
    return run.result()


def not_checked(simulation: programs.ProgramSimulation, stage: int) -> tuple[str, ...]:
    """Return the properties of `stage` that the program could have had checked, but did not."""
    names = stages.PROPERTIES[stage] & NEEDS.keys()
    return tuple(name for name in simulation.not_checked if name in names)


def unchecked(found: Reproduction) -> Skip:
    """Return the reason for which a program has said that it cannot be checked."""
    return Skip("unchecked", Message("lab.skip.unchecked", {"reason": found.detail}))


def weigh_doubt(result: StageResult, settings: Settings) -> None:
    """Withdraw a failure that rests on unconfirmed fields alone, or say what else it rests on."""
    doubt, found = settings.doubts.get(result.stage), result.finding
    if doubt is None:
        return
    result.warnings = ()
    if found is None or not reads_state(found):
        return
    if doubt.stall:
        result.finding = replace(found, caveat=doubt.caveat())
        return
    result.finding, result.scenes[found.failure.scene] = None, "skipped"
    result.skip(Skip("unchecked", doubt.reason(found.failure)))


def _scenes(stage: int) -> list[stages.StageScene]:
    return [scene for scene in stages.SCENES if scene.stage == stage]


class _Task(NamedTuple):
    """A whole stage, or some of the `total` schedules of stage 5, which has no scenes."""

    stage: int
    schedules: range
    total: int


def _tasks(stage: int, settings: Settings) -> list[_Task]:
    total = settings.schedules if stage == SEARCH_STAGE else SHORT_SEARCH * (stage > 0)
    numbers = range(1, total + 1)
    starts = range(0, max(total, 1), TASK_SCHEDULES)
    return [_Task(stage, numbers[start : start + TASK_SCHEDULES], total) for start in starts]


def _play_stages(
    program: programs.Program, numbers: Sequence[int], settings: Settings
) -> Generator[StageResult]:
    """Yield each stage's result with its failure unshrunk, while workers run the later stages."""
    # Stage 0 is short and runs here while the workers load, so a broken program starts only once.
    tasks = [task for stage in numbers if stage > 0 for task in _tasks(stage, settings)]
    workers = min(settings.workers, len(tasks))
    shared = replace(settings, progress=_no_progress) if workers > 1 else settings
    decided: set[int] = set()
    wanted = (task for task in tasks if task.stage not in decided)
    with map_in_order(partial(_run_task, program, shared), wanted, workers, _tune_gc) as results:
        for stage in numbers:
            if stage == 0:
                yield _run_task(program, settings, *_tasks(stage, settings))
                continue
            if workers > 1:
                program.reset()
            warnings: tuple[stages.Failure, ...] = ()
            own = (result for result in results if result.stage == stage)
            for task in _tasks(stage, settings):
                activity = SEARCH if stage == SEARCH_STAGE else RUNNING
                settings.progress(stage, activity, task.schedules.start - 1, task.total)
                result = next(own)
                result.warn(warnings)
                warnings = result.warnings
                if result.status != "passed":
                    break
            decided.add(stage)
            yield result


def _tune_gc() -> None:
    """Spare a worker from scanning its modules, and a run's events while they are in use."""
    gc.freeze()
    gc.set_threshold(200_000, 1, 1)


def _run_task(program: programs.Program, settings: Settings, task: _Task) -> StageResult:
    """Run a task until its first failure."""
    stage, result = task.stage, StageResult.skipped(task.stage)
    if task.schedules.start > 1:
        program.reset()
    elif _hangs_at_start(program, result, settings) or not _play_scenes(program, result, settings):
        return result
    target = search_target(program, stage, settings)
    for number in task.schedules:
        settings.progress(stage, SEARCH, number - 1, task.total)
        result.schedules = number
        trial = target.explore(number)
        result.warn(trial.warnings)
        _record(result, SEARCH, Reproduction.of(trial.result))
        if result.status != "passed":
            return result
    if task.total in task.schedules:
        result.not_checked = not_checked(probe_program(program, stage, settings).simulation, stage)
    return result


def _play_scenes(program: programs.Program, result: StageResult, settings: Settings) -> bool:
    """Play a stage's scenes until one fails, and return whether the stage goes on."""
    if result.stage == stages.SNAPSHOTS and stages.has_snapshots(program) is False:
        result.skip(Skip("inapplicable", Message("lab.no_snapshots", {})))
        return False
    scenes = _scenes(result.stage)
    for done, scene in enumerate(scenes):
        settings.progress(result.stage, scene.name, done, len(scenes))
        played = stages.play_scene(
            program, scene, settings.seed, settings.ordered, strict=settings.strict
        )
        if settings.is_mit:
            played = course_network.excuse_stall(program, played)
        result.warn(played.warnings)
        _record(result, scene.name, Reproduction.of(played))
        if isinstance(played, stages.Inapplicable):
            key = "lab.skip.unrepeatable" if scene.repeat else "lab.skip.situation"
            result.skip(Skip("inapplicable", Message(key, {})), scene.name)
        if result.finding or result.stage_skip:
            return False
    return True


def _hangs_at_start(program: programs.Program, result: StageResult, settings: Settings) -> bool:
    """Record a failure if a lone node does not answer `start`, and return whether it did not.

    A whole cluster would wait for each node in turn, which takes minutes. This also ends all
    processes, so that a stage gives the same result whether or not others ran before it.
    """
    scene = next(iter(result.scenes))
    settings.progress(result.stage, STARTING, 0, 1)
    cluster = {"nodes": 1, "seed": settings.seed, "ordered": settings.ordered, "timers": "auto"}
    found = Reproduction.of(stages.judge(program, result.stage, scene, cluster, ()))
    program.reset()
    if found is None or found.fault not in ("timeout", UNCHECKED):
        return False
    _record(result, scene, found)
    return True


def _record(result: StageResult, scene: str, found: Reproduction | None) -> None:
    """Record the outcome of a scene. A program that cannot be checked ends the stage."""
    if found and found.fault == UNCHECKED:
        result.scenes[scene] = "skipped"
        result.skip(unchecked(found))
        return
    result.scenes[scene] = "failed" if found else "passed"
    result.finding = found


def _shrink(program: programs.Program, result: StageResult, settings: Settings) -> None:
    if found := result.finding:
        settings.progress(result.stage, SHRINKING, 0, len(found.failure.commands))
        result.finding = shorten(program, found)
        result.needs = course_network.faults_to_report(program, found, result.finding)


def _shrink_if_new(
    program: programs.Program,
    result: StageResult,
    settings: Settings,
    first_stages: dict[Hashable, int],
) -> None:
    """Shrink a failure unless `first_stages` has one like it, and record where it first occurred."""
    if result.finding is None:
        return
    identity = triage.identity(result.finding)
    if identity not in first_stages:
        _shrink(program, result, settings)
        # A shorter run may reveal the wrong step of an earlier failure.
        shrunk = triage.identity(result.finding) if triage.diagnosis(result.finding) else identity
        first_stages[identity] = first_stages.setdefault(shrunk, result.stage)
    if first_stages[identity] != result.stage:
        result.same_as = first_stages[identity]

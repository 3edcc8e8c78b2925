"""The search loop, which runs numbered schedules in parallel batches until one violates a property.

The result does not depend on the number or speed of the workers: it is always the lowest-numbered
failing schedule, shrunk in the main process.
"""

from __future__ import annotations

import multiprocessing
import signal
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field

from raftviz.checks import CHECK_SUITES
from raftviz.explore.recovery import Stall
from raftviz.explore.schedule import Schedule, ScheduleViolation, SearchConfig, Trial, explore, play
from raftviz.explore.shrink import shrink
from raftviz.simulation import PROTOCOLS

BATCH_SIZE = 20
"""Number of schedules that a worker runs before it reports back."""


@dataclass(frozen=True, slots=True)
class Finding:
    """A violation found by the search: the number of the failing schedule and its shrunk version."""

    number: int
    commands: int
    """The number of commands before shrinking."""
    schedule: Schedule
    broken: tuple[ScheduleViolation, ...]
    """All violations in the shrunk schedule, in order."""
    found: ScheduleViolation
    """The violation of the target property."""
    ending: Stall | None = None
    """Details of the liveness violation, if the cluster stalled."""
    mistakes: tuple[str, ...] = ()
    """The injected bugs that are each necessary for the violation."""


@dataclass(slots=True)
class Report:
    """The result of a search: schedule and event counts, coverage goal hits, and any finding."""

    schedules: int = 0
    events: int = 0
    reached: dict[str, int] = field(default_factory=dict)
    finding: Finding | None = None


@dataclass(frozen=True, slots=True)
class _Batch:
    """A worker's results for consecutive schedules, starting at number `first`."""

    first: int
    trials: tuple[tuple[int, tuple[str, ...]], ...]
    """The event count and the reached goals of each schedule."""
    trial: Trial | None


def search(
    aim: SearchConfig,
    events: int,
    workers: int = 1,
    progress: Callable[[Report], None] = lambda report: None,
) -> Report:
    """Run schedules 1, 2, 3, … until one violates a property in `aim` or the budget is used up.

    `events` is the event budget for all schedules together. `progress` is called with the report
    after each batch, in order.
    """
    goals = CHECK_SUITES[PROTOCOLS[aim.protocol].check_suite].goals
    report = Report(reached={goal.name: 0 for goal in goals})
    with _batches(aim, workers, events) as batches:
        for batch in batches:
            within_budget = _add(report, batch, events)
            progress(report)
            if not within_budget:
                break
            if batch.trial is not None:
                number = batch.first + len(batch.trials) - 1
                report.finding = _shrink_to_finding(batch.trial, number, aim)
                break
    return report


def _add(report: Report, batch: _Batch, max_events: int) -> bool:
    """Add the event and coverage counts of a batch of test runs to the search's `report`.

    Stop and return False if the total would exceed `max_events` events. Otherwise return True.
    """
    for events, reached in batch.trials:
        if report.events + events > max_events:
            return False
        report.schedules += 1
        report.events += events
        for goal in reached:
            report.reached[goal] = report.reached.get(goal, 0) + 1
    return True


def _shrink_to_finding(trial: Trial, number: int, aim: SearchConfig) -> Finding:
    assert trial.found is not None
    best = shrink(trial, trial.found.property, tuple(aim.options), aim.faults)
    assert best.found is not None
    return Finding(
        number,
        len(trial.schedule.commands),
        best.schedule,
        best.broken,
        best.found,
        best.ending,
        _required_bugs(best.schedule, best.found.property),
    )


def _required_bugs(schedule: Schedule, property: str) -> tuple[str, ...]:
    """Return the injected bugs that are each necessary for `schedule` to violate `property`."""
    cluster = schedule.cluster
    bugs = cluster["options"].get("bugs", ())
    needed = []
    for name in bugs:
        others = {**cluster["options"], "bugs": [other for other in bugs if other != name]}
        without = Schedule({**cluster, "options": others}, schedule.commands)
        if play(without, (property,)).found is None:
            needed.append(name)
    return tuple(needed)


@contextmanager
def _batches(aim: SearchConfig, workers: int, max_events: int) -> Iterator[Iterator[_Batch]]:
    """Provide an endless iterator of batch results in order, using a process pool if `workers` > 1."""
    tasks = ((aim, first, max_events) for first in _batch_starts())
    if workers <= 1:
        yield map(_run_batch, tasks)
        return
    # Spawn fresh interpreters, so that workers inherit no monkey patches or open resources.
    context = multiprocessing.get_context("spawn")
    with _sigint_ignored():
        pool = context.Pool(workers, _ignore_sigint)
    with pool:
        yield _in_order(pool.apply_async, tasks, ahead=3 * workers)


@contextmanager
def _sigint_ignored() -> Iterator[None]:
    """Ignore SIGINT within the block, so that workers started in it inherit that setting.

    Ctrl-C reaches every process in the terminal, but only the parent should react and stop the
    workers.
    """
    if threading.current_thread() is not threading.main_thread():
        yield  # Only the main thread can set signal handlers.
        return
    before = signal.signal(signal.SIGINT, signal.SIG_IGN)
    try:
        yield
    finally:
        signal.signal(signal.SIGINT, before)


def _ignore_sigint() -> None:
    """Ignore SIGINT in a worker process, including one started later to replace a dead worker."""
    signal.signal(signal.SIGINT, signal.SIG_IGN)


def _in_order(
    start: Callable[..., multiprocessing.pool.AsyncResult[_Batch]],
    tasks: Iterator[tuple[SearchConfig, int, int]],
    ahead: int,
) -> Iterator[_Batch]:
    """Yield batch results in submission order, keeping at most `ahead` batches pending."""
    running = [start(_run_batch, (next(tasks),)) for _ in range(ahead)]
    while True:
        batch = running.pop(0).get()
        running.append(start(_run_batch, (next(tasks),)))
        yield batch


def _batch_starts() -> Iterator[int]:
    first = 1
    while True:
        yield first
        first += BATCH_SIZE


def _run_batch(task: tuple[SearchConfig, int, int]) -> _Batch:
    """Simulate a batch of random fault schedules, and return their results.

    Stop early if a property that the search targets is violated, or if the event budget is used up.
    """
    aim, first, max_events = task
    trials: list[tuple[int, tuple[str, ...]]] = []
    for number in range(first, first + BATCH_SIZE):
        try:
            trial = explore(number, aim)
        except Exception as error:
            error.add_note(f"This is schedule {number} from seed {aim.seed}.")
            raise
        trials.append((trial.events, tuple(trial.reached)))
        if trial.found is not None:
            return _Batch(first, tuple(trials), trial)
        if sum(events for events, _ in trials) > max_events:
            break
    return _Batch(first, tuple(trials), None)

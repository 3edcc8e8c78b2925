"""Running draft lessons from the editor.

A draft is untrusted input. It is only parsed as lesson data, and its commands are subject to the
same limits as commands received over the socket.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Generator
from typing import Any

from raftviz import lessons
from raftviz.errors import Error, LessonError
from raftviz.lessons import Lesson, Run
from raftviz.server.content.library import ServedLessons
from raftviz.server.core.errors import Code, Refusal, failure, told
from raftviz.server.core.limits import Limits, check_command_size, check_command_span
from raftviz.server.core.time_slicing import in_turns
from raftviz.server.http.visitors import Allowances, Rate, Visitor
from raftviz.server.room.branches import Branch
from raftviz.server.room.start import RoomStart
from raftviz.server.wire.serialize import Encoded, wire_failure

FILE = "lesson.yaml"
"""File name that error messages use for a draft."""

LOOK_SECONDS = 0.05
"""Interval at which a queued draft polls for a free slot."""


def drafted(text: str, limits: Limits) -> Generator[None, None, Run]:
    """Parse and run the lesson in `text`, yielding regularly, and return the finished run.

    Raises LessonError, with the line number, or RequestError.
    """
    lesson = lessons.loads(text, FILE)
    _within(lesson, limits)
    simulation = lesson.start()
    simulation.max_events = limits.events_at_once
    work = lessons.running(lesson, simulation)
    done = 0
    while True:
        try:
            done += next(work) is not None
        except StopIteration as end:
            run: Run = end.value
            return run
        if len(simulation.events) > limits.draft_events:
            step = lesson.steps[min(done, len(lesson.steps) - 1)]
            problem = Error(kind="draft.events", most=limits.draft_events)
            raise lesson.error(problem, (*step.path, "do"))
        yield


def _within(lesson: Lesson, limits: Limits) -> None:
    """Raise LessonError if any command in the lesson exceeds the limits for socket commands."""
    for step in lesson.steps:
        asked = step.predict.after if step.predict else ()
        for commands, place in ((step.do, ("do",)), (asked, ("predict", "after"))):
            for command in commands:
                try:
                    check_command_size(command, limits)
                    check_command_span(command, limits)
                except Refusal as refusal:
                    raise lesson.error(refusal, (*step.path, *place)) from None


def begun(run: Run) -> RoomStart:
    """Return the initial room state for the finished run of a draft."""
    start = ServedLessons([run.lesson], [run]).start(run.lesson.id)
    kept = start.branch
    branch = Branch(
        kept.id, kept.name, kept.simulation, lesson=True, shared=False, encoded=kept.encoded
    )
    return RoomStart({**start.session, "draft": True}, branch)


class DraftRunner:
    """Runner for draft lessons, with a rate limit per browser and IP address and a time limit per
    draft.
    """

    def __init__(
        self, limits: Limits, clock: Callable[[], float], sleep: Callable[[float], None]
    ) -> None:
        self._limits = limits
        self._clock = clock
        self._sleep = sleep
        self._allowances = Allowances(
            Rate(limits.drafts_per_second, limits.drafts_burst),
            Rate(limits.address_drafts_per_second, limits.address_drafts_burst),
        )
        self._running = 0
        self._queue: deque[object] = deque()

    def start(self, text: str) -> RoomStart:
        """Run the draft in `text` and return the initial room state. Raises Error."""
        return begun(self._run(text))

    def attempt(self, text: str, visitor: Visitor) -> dict[str, Any]:
        """Run a draft for the editor and return the response.

        On success the response has the session, its events, each step's line number, failed
        expectations and warnings. On failure it has the error and its line number.
        """
        try:
            self._charge(visitor)
            run = self._run(text)
        except Error as error:
            line = error.line if isinstance(error, LessonError) else None
            response = failure(error, placed=False)
            return {**response, "error": {**response["error"], "line": line}}
        start = begun(run)
        return {
            "ok": True,
            "session": start.session,
            "events": Encoded(start.branch.encoded),
            "lines": [run.lesson.line(step.path) for step in run.lesson.steps],
            "failures": [
                {"step": each.step, "message": str(each), **wire_failure(each)}
                for each in run.failures
            ],
            "warnings": [
                {"line": each.line, **told(each, placed=False)} for each in run.lesson.warnings
            ],
        }

    def _run(self, text: str) -> Run:
        """Wait for a free slot, then run the draft in time slices. Raises Error."""
        seconds = self._limits.draft_seconds
        self._wait_for_turn()
        self._running += 1
        try:
            return in_turns(
                drafted(text, self._limits),
                seconds,
                self._clock,
                self._sleep,
                lambda: Refusal(
                    Code.LIMIT,
                    kind="draft.slow",
                    where=FILE,
                    seconds=f"{seconds:g}",
                ),
            )
        finally:
            self._running -= 1

    def _wait_for_turn(self) -> None:
        """Wait in FIFO order for a free slot, so that drafts do not slow down the rooms.

        Raises RequestError on timeout.
        """
        until = self._clock() + self._limits.drafts_wait_seconds
        mine = object()
        self._queue.append(mine)
        try:
            while self._queue[0] is not mine or self._running >= self._limits.drafts_at_once:
                if self._clock() >= until:
                    raise Refusal(
                        Code.BUSY,
                        kind="drafts.busy",
                    )
                self._sleep(LOOK_SECONDS)
        finally:
            self._queue.remove(mine)

    def _charge(self, visitor: Visitor) -> None:
        """Count one attempt against the visitor's rate limit. Raises RequestError if the limit is
        exceeded.
        """
        wait, rate = self._allowances.take(visitor, self._clock())
        if wait > 0:
            raise Refusal(
                Code.LIMIT,
                kind="drafts.fast",
                most=f"{rate.second:g}",
            )

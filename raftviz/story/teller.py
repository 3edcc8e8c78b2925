"""The teller, which turns a run's steps into moments."""

from __future__ import annotations

from collections.abc import Callable

from raftviz.engine.changes import View
from raftviz.engine.event_log import EventLog
from raftviz.story.moment import StoryMoment
from raftviz.story.notable import headline
from raftviz.story.steps import steps


class Teller:
    """A reader of a run's moments."""

    def __init__(self, log: EventLog, view_at: Callable[[int], View], start: int = 0) -> None:
        self._log, self.seq = log, start

    def read(self, end: int) -> list[StoryMoment]:
        """Return the moments after the previous `end`, up to event `end`."""
        log, found = self._log, []
        first = log.journal.until(self.seq)[-1].seq
        for step, is_whole in steps(log, first if first <= self.seq else 0, end):
            last = step[-1]
            if is_whole and last.seq > self.seq and (beat := headline(step, lambda n: log[n - 1])):
                found.append(
                    StoryMoment(last.seq, last.time, "event", beat.nodes, beat.said[0], beat.about)
                )
        self.seq = end
        return found

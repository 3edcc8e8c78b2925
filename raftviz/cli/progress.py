"""Progress reporting: one updating line on a terminal, and an occasional new line elsewhere."""

import sys
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import partial

from rich.cells import cell_len

from raftviz.i18n.console import console_text
from raftviz.utils.yielding import pacer

REDRAW_INTERVAL_SECONDS = 0.2
LOG_INTERVAL_SECONDS = 5.0
"""Interval between progress lines when standard error is not a terminal."""
STALE_SECONDS = 1.0
"""Age at which a task's own progress text gives way to the elapsed time."""


class ProgressLine:
    """A rate-limited progress line on standard error, which stays silent for quick tasks."""

    def __init__(self, clock: Callable[[], float] = time.monotonic) -> None:
        self._clock = clock
        self._terminal = sys.stderr.isatty()
        self._interval = REDRAW_INTERVAL_SECONDS if self._terminal else LOG_INTERVAL_SECONDS
        self._started = clock()
        self._next = self._started + self._interval
        self._elapsed_due = self._started
        self._width = 0

    def update(self, get_text: Callable[[], str], now: bool = False) -> None:
        """Call `get_text` and print its result as the progress text, but only if an update is due.

        With `now`, a terminal is updated even if it was updated a moment ago.
        """
        self._elapsed_due = self._clock() + STALE_SECONDS
        if self._clock() >= self._next or (now and self._terminal):
            self._print(get_text())
            self._next = self._clock() + self._interval

    def show_elapsed(self, lang: str) -> None:
        """Print the time since the task began, if an update is due and the task has given none lately."""
        now = self._clock()
        if now >= self._next and now >= self._elapsed_due:
            self._print(console_text("progress.elapsed", lang, seconds=int(now - self._started)))
            # `_next` stays due, or the elapsed time would crowd out a task's rare updates.
            self._elapsed_due = now + self._interval

    def _print(self, text: str) -> None:
        if self._terminal:
            width = cell_len(text)  # A Chinese character takes two columns.
            sys.stderr.write(f"\r{text}{' ' * (self._width - width)}")
            self._width = width
        else:
            sys.stderr.write(f"raftviz: {text}\n")
        sys.stderr.flush()

    def end(self) -> None:
        """Erase the progress line from the terminal."""
        if self._width:
            sys.stderr.write(f"\r{' ' * self._width}\r")
            sys.stderr.flush()
            self._width = 0


@contextmanager
def showing_progress(lang: str) -> Iterator[ProgressLine]:
    """Provide a progress line, and erase it after the block, which must not print.

    While the block reports nothing, its yield points show for how long it has been running.
    """
    progress = ProgressLine()
    try:
        with pacer.set(partial(progress.show_elapsed, lang)):
            yield progress
    finally:
        progress.end()

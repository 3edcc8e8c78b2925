"""How far long work is, told beside the output: on one line of a terminal, elsewhere on a line now and then."""

from __future__ import annotations

import sys
import time
from collections.abc import Callable

REDRAWN_SECONDS = 0.2
SILENT_SECONDS = 5.0
"""Where nobody sees a line change, a new one is written this often."""


class ProgressLine:
    """Tells on standard error, and nothing about work that is over in a moment."""

    def __init__(self, clock: Callable[[], float] = time.monotonic) -> None:
        self._clock = clock
        self._terminal = sys.stderr.isatty()
        self._every = REDRAWN_SECONDS if self._terminal else SILENT_SECONDS
        self._next = clock() + self._every
        self._width = 0

    def tell(self, words: Callable[[], str]) -> None:
        """Say how far it is, if it is time to; `words` are asked for only then."""
        if self._clock() < self._next:
            return
        told = words()
        if self._terminal:
            sys.stderr.write(f"\r{told.ljust(self._width)}")
            self._width = len(told)
        else:
            sys.stderr.write(f"raftviz: {told}\n")
        sys.stderr.flush()
        self._next = self._clock() + self._every

    def end(self) -> None:
        """Clear the line."""
        if self._width:
            sys.stderr.write(f"\r{' ' * self._width}\r")
            sys.stderr.flush()
            self._width = 0

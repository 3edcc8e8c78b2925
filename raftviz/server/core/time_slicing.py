"""Cooperative time slicing, so that long tasks do not block the server."""

from __future__ import annotations

from collections.abc import Callable, Generator
from typing import TypeVar

from raftviz.errors import Error

SLICE_SECONDS = 0.010
"""Length of a time slice, after which a task yields to the others."""

Result = TypeVar("Result")


def run_sliced(
    work: Generator[object, None, Result],
    seconds: float,
    clock: Callable[[], float],
    sleep: Callable[[float], None],
    timeout_error: Callable[[], Error],
) -> Result:
    """Run the generator `work` and return its result, yielding to other tasks between slices.

    Raises `timeout_error()` if the work takes more than `seconds`, not counting time spent in other
    tasks.
    """
    spent, started = 0.0, clock()
    while True:
        try:
            next(work)
        except StopIteration as done:
            result: Result = done.value
            return result
        elapsed = clock() - started
        if spent + elapsed > seconds:
            work.close()
            raise timeout_error()
        if elapsed > SLICE_SECONDS:
            spent += elapsed
            sleep(0)
            started = clock()

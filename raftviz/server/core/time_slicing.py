"""Cooperative time slicing, so that long tasks do not block the server."""

from __future__ import annotations

from collections.abc import Callable, Generator
from typing import Any, TypeVar

from raftviz.errors import Error

TURN_SECONDS = 0.010
"""Length of a time slice, after which a task yields to the others."""

Result = TypeVar("Result")


def in_turns(
    work: Generator[Any, None, Result],
    seconds: float,
    clock: Callable[[], float],
    sleep: Callable[[float], None],
    too_long: Callable[[], Error],
) -> Result:
    """Run the generator `work` to completion, yielding to other tasks between time slices, and
    return its result.

    Raises `too_long()` if the work takes more than `seconds`, not counting time spent in other
    tasks.
    """
    spent, begun = 0.0, clock()
    while True:
        try:
            next(work)
        except StopIteration as done:
            result: Result = done.value
            return result
        turn = clock() - begun
        if spent + turn > seconds:
            work.close()
            raise too_long()
        if turn > TURN_SECONDS:
            spent += turn
            sleep(0)
            begun = clock()

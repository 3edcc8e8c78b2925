"""When Python looks for garbage."""

from __future__ import annotations

import gc
from collections.abc import Iterator
from contextlib import contextmanager


@contextmanager
def later() -> Iterator[None]:
    """Let the search for unreachable cycles wait until the work inside is done.

    A run keeps nearly all that it makes and makes no cycles, so every search within it would go through a
    journal that grows, and find nothing.
    """
    if not gc.isenabled():
        yield
        return
    gc.disable()
    try:
        yield
    finally:
        gc.enable()


def seldom() -> None:
    """Leave alone what there is now, and hardly ever look through all that is new.

    For a process that looks by itself when runs have ended, as the server does.
    """
    gc.collect()
    gc.freeze()
    gc.set_threshold(20_000, 20, 1_000_000)

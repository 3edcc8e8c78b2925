"""Tuning of Python's cyclic garbage collector."""

from __future__ import annotations

import gc
from collections.abc import Iterator
from contextlib import contextmanager


@contextmanager
def pause_gc() -> Iterator[None]:
    """Disable the cyclic garbage collector for the duration of the `with` block.

    A run retains almost everything it allocates and creates no cycles, so collections would scan a
    growing journal and free nothing.
    """
    if not gc.isenabled():
        yield
        return
    gc.disable()
    try:
        yield
    finally:
        gc.enable()


def reduce_gc_frequency() -> None:
    """Freeze all existing objects and make full garbage collections very rare.

    Intended for processes that trigger collection themselves when runs end, such as the server.
    """
    gc.collect()
    gc.freeze()
    # A collection cannot be interrupted, so the middle generation must stay small.
    gc.set_threshold(20_000, 3, 1_000_000)

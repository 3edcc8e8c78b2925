"""Filling a shared cache once, although many jobs ask for the same value at the same time."""

from __future__ import annotations

import threading
from collections.abc import Callable, Hashable
from typing import TypeVar

from raftviz.server.core.jobs import current_job, wait_for

Key = TypeVar("Key", bound=Hashable)
Value = TypeVar("Value")

_computing: dict[tuple[int, Hashable], threading.Event] = {}


def compute_once(cache: dict[Key, Value], key: Key, compute: Callable[[], Value]) -> Value:
    """Return `cache[key]`, calling `compute` to fill it if it is missing.

    `compute` may yield, and a whole class may ask meanwhile. The other jobs wait for the first, and
    the next one takes over if it fails or is canceled.
    """
    slot = (id(cache), key)
    while slot in _computing:
        wait_for(_computing[slot])
    if key not in cache:
        job = current_job()
        done = _computing[slot] = job.make_event() if job else threading.Event()
        try:
            cache[key] = compute()
        finally:
            del _computing[slot]
            done.set()
    return cache[key]

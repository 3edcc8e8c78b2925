"""Cached runs of library lessons, shared by read-only tests."""

from __future__ import annotations

from functools import cache

from raftviz import lessons


@cache
def played(name: str) -> lessons.Run:
    """Return the cached run of a lesson. Callers must not modify it."""
    return lessons.run(lessons.find(name))

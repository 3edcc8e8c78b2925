"""Immutable collections whose versions share most of their memory.

Each event keeps the node's state before and after it. If every change copied the log or the state
machine, a run would take quadratic time and memory.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from itertools import chain, islice
from typing import Any
from zlib import crc32

from raftviz.engine.interface.base import Value
from raftviz.utils.immutable import Immutable

_WIDTH = 32
"""The number of items in a leaf, and of leaves in a branch."""


def _chunks[Item](items: tuple[Item, ...]) -> tuple[tuple[Item, ...], ...]:
    return tuple([items[at : at + _WIDTH] for at in range(0, len(items), _WIDTH)])


def _replaced[Item](items: tuple[Item, ...], at: int, item: Item) -> tuple[Item, ...]:
    return (*items[:at], item, *items[at + 1 :])


class Vector[Item](Immutable):
    """A sequence that is stored as branches of leaves, all full except for the last."""

    _branches: tuple[tuple[tuple[Item, ...], ...], ...] = ()
    _length: int = 0

    def __len__(self) -> int:
        return self._length

    def __getitem__(self, at: int) -> Item:
        """Return the item at a position, which must not be negative."""
        return self._leaf(at)[at % _WIDTH]

    def __iter__(self) -> Iterator[Item]:
        return chain.from_iterable(chain.from_iterable(self._branches))

    def _leaf(self, at: int) -> tuple[Item, ...]:
        return self._branches[at // _WIDTH**2][at // _WIDTH % _WIDTH]

    def between(self, start: int, end: int | None = None) -> list[Item]:
        """Return the items that the slice `start:end` of a list would have."""
        end = self._length if end is None else min(end, self._length)
        if start >= end:
            return []
        first = start - start % _WIDTH
        items = chain.from_iterable(map(self._leaf, range(first, end, _WIDTH)))
        return list(islice(items, start - first, end - first))

    def replace_from(self, start: int, items: Sequence[Item]) -> Vector[Item]:
        """Return a vector with the first `start` items of this one, followed by `items`."""
        branches, leaves = divmod(start // _WIDTH, _WIDTH)
        head = self._branches[branches][:leaves] if leaves else ()
        tail = _chunks((*self.between(start - start % _WIDTH, start), *items))
        return Vector(self._branches[:branches] + _chunks(head + tail), start + len(items))

    def shared_length(self, other: Vector[Item]) -> int:
        """Return the number of leading items that both vectors keep in the same leaves."""
        length, maximum = 0, min(len(self), len(other))
        for step in (_WIDTH**2, _WIDTH):  # A shared leaf implies that all earlier ones are shared.
            while length + step <= maximum and (
                self._leaf(length + step - 1) is other._leaf(length + step - 1)
            ):
                length += step
        return length


_Bucket = dict[str, tuple[int, Value]]
"""Each key's position in the order of insertion, and its value."""
_EMPTY_BRANCH: tuple[Any, ...] = ({},) * _WIDTH


def _bucket_of(key: str) -> tuple[int, int]:
    return divmod(crc32(key.encode(errors="replace")) % _WIDTH**2, _WIDTH)


class Table(Immutable):
    """A key-value table that keeps the order of insertion. The value None means absent."""

    _branches: tuple[tuple[_Bucket, ...], ...] = (_EMPTY_BRANCH,) * _WIDTH
    _writes: int = 0

    def get(self, key: str) -> Value | None:
        """Return the value of a key."""
        branch, leaf = _bucket_of(key)
        found = self._branches[branch][leaf].get(key)
        return None if found is None else found[1]

    def with_value(self, key: str, value: Value | None) -> Table:
        """Return a table in which `key` has `value`."""
        branch, leaf = _bucket_of(key)
        bucket = self._branches[branch][leaf].copy()
        position, _ = bucket.pop(key, (self._writes, None))
        if value is not None:
            bucket[key] = (position, value)
        leaves = _replaced(self._branches[branch], leaf, bucket)
        return Table(_replaced(self._branches, branch, leaves), self._writes + 1)

    def to_dict(self, unless_shared_with: Table | None = None) -> dict[str, Value]:
        """Return the items, optionally without most of those that another table also has."""
        found: _Bucket = {}
        for branch, other in _unshared(self._branches, (unless_shared_with or Table())._branches):
            for bucket, _ in _unshared(branch, other):
                found |= bucket
        return {key: found[key][1] for key in sorted(found, key=found.__getitem__)}


def _unshared[Item](ours: Iterable[Item], theirs: Iterable[Item]) -> list[tuple[Item, Item]]:
    return [(one, other) for one, other in zip(ours, theirs, strict=True) if one is not other]

"""The events of a branch as JSON texts: the latest as they are, older ones packed in blocks that forks share, and the
oldest of a long branch in a file, so that it takes no more memory however long it goes on.
"""

from __future__ import annotations

import tempfile
import zlib
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from typing import overload

BLOCK = 1_000
"""How many events are packed together."""

BLOCKS_IN_MEMORY = 50
"""How many packed blocks stay in memory."""

IN_MEMORY = 55_000
"""So many events of a branch are in memory, at most."""

PLAIN = 4_000
"""How many of the latest events are never packed: clients that lack a few of them ask for these."""


class _Shelf:
    """A file for old blocks that is gone with whoever uses it."""

    def __init__(self) -> None:
        self._file = tempfile.TemporaryFile()  # noqa: SIM115 (closed in __del__)

    def put(self, block: bytes) -> tuple[int, int]:
        """Keep a block; return where it is. Raises OSError where the disk is full."""
        at = self._file.seek(0, 2)
        self._file.write(block)
        self._file.flush()
        return at, len(block)

    def get(self, place: tuple[int, int]) -> bytes:
        """Return a block."""
        self._file.seek(place[0])
        return self._file.read(place[1])

    def __del__(self) -> None:
        with suppress(AttributeError):  # There was no place for a file.
            self._file.close()


class EventTexts(Sequence[str]):
    """The JSON text of each event, that of event 1 first. It only grows.

    Where a long run is carried out anew, most of its old events are never asked for, and to write one takes longer than
    to let it happen. So they can be left out, and `write` then returns the texts of the events at some places.
    """

    __slots__ = ("_packed", "_plain", "_shelf", "_shelved", "_unpacked", "write")

    def __init__(self, texts: Sequence[str] = ()) -> None:
        self.write: Callable[[int, int], list[str]] | None = None
        self._packed: list[bytes | tuple[int, int] | None] = []
        """None for a block that was left out."""
        self._shelf: _Shelf | None = None
        self._shelved = 0
        """How many of the packed blocks, the oldest, are on the shelf."""
        self._plain: list[str] = []
        self._unpacked: tuple[int, list[str]] = (-1, [])
        for text in texts:
            self.append(text)

    def append(self, text: str) -> None:
        """Add the next event."""
        self._plain.append(text)
        if len(self._plain) >= PLAIN + BLOCK:
            self._packed.append(_pack(self._plain[:BLOCK]))
            del self._plain[:BLOCK]
            if len(self._packed) - self._shelved > BLOCKS_IN_MEMORY:
                self._put_away()

    def _put_away(self) -> None:
        """Put the oldest block that is in memory on the shelf; where the disk is full, it stays."""
        with suppress(OSError):
            self._shelf = self._shelf or _Shelf()
            block = self._packed[self._shelved]
            if isinstance(block, bytes):
                self._packed[self._shelved] = self._shelf.put(block)
            self._shelved += 1

    def leave_out(self, count: int) -> None:
        """Leave out the texts of the next events, up to about the first `count` of all."""
        missing = count // BLOCK - len(self._packed)
        if missing > 0:
            self._plain.clear()
            self._packed += [None] * missing
            self._shelved = len(self._packed)

    @property
    def whole(self) -> bool:
        """Whether none is left out."""
        return None not in self._packed

    def fill(self, first: int, end: int) -> Iterator[None]:
        """Write what was left out between two places, piece by piece."""
        for number in range(first // BLOCK, min(-(-end // BLOCK), len(self._packed))):
            if self._packed[number] is None:
                self._write(number)
                yield

    def _write(self, number: int) -> None:
        assert self.write is not None
        block = _pack(self.write(number * BLOCK, (number + 1) * BLOCK))
        self._packed[number] = block
        with suppress(OSError):
            self._shelf = self._shelf or _Shelf()
            self._packed[number] = self._shelf.put(block)

    def until(self, count: int) -> EventTexts:
        """The first `count` events, for another branch. What is packed is shared."""
        other = EventTexts()
        whole = min(count // BLOCK, len(self._packed))
        other._packed = self._packed[:whole]
        other._shelf = self._shelf
        other._shelved = min(self._shelved, whole)
        other._plain = self[whole * BLOCK : count]
        return other

    def __len__(self) -> int:
        return len(self._packed) * BLOCK + len(self._plain)

    @overload
    def __getitem__(self, place: int) -> str: ...
    @overload
    def __getitem__(self, place: slice) -> list[str]: ...
    def __getitem__(self, place: int | slice) -> str | list[str]:
        packed = len(self._packed) * BLOCK
        if not isinstance(place, slice):
            at = place + len(self) if place < 0 else place
            return self._plain[at - packed] if at >= packed else self[at : at + 1][0]
        first, end, step = place.indices(len(self))
        if first >= packed:
            return self._plain[first - packed : end - packed : step]
        found: list[str] = []
        for number in range(first // BLOCK, min(-(-end // BLOCK), len(self._packed))):
            before = number * BLOCK
            found += self._block(number)[max(0, first - before) : end - before]
        return (found + self._plain[: max(0, end - packed)])[::step]

    def __iter__(self) -> Iterator[str]:
        for number in range(len(self._packed)):
            yield from self._block(number)
        yield from self._plain

    def __eq__(self, other: object) -> bool:
        return list(self) == list(other) if isinstance(other, EventTexts) else NotImplemented

    __hash__ = None  # type: ignore[assignment]

    def _block(self, number: int) -> list[str]:
        """The events of a packed block; the last one asked for is kept at hand."""
        if self._unpacked[0] != number:
            if self._packed[number] is None:
                self._write(number)
            block = self._packed[number]
            if not isinstance(block, bytes):
                assert self._shelf is not None and block is not None
                block = self._shelf.get(block)
            text = zlib.decompress(block).decode("ascii")
            self._unpacked = number, text.split("\n")
        return self._unpacked[1]


def _pack(texts: Sequence[str]) -> bytes:
    return zlib.compress("\n".join(texts).encode("ascii"), 1)  # compact JSON has no line breaks

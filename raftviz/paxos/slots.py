"""What an acceptor has accepted, slot by slot: a log that may have gaps, its beginning perhaps a snapshot.

Unlike Raft's log it is never cut; a slot is overwritten by a higher ballot. Versions share their blocks, so
that keeping an old one costs little however long the log is.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import field
from typing import Any

from raftviz.paxos.ballots import Ballot
from raftviz.protocols.base import Value
from raftviz.protocols.machine import Cas, ClientSession, Delete, Noop, Set
from raftviz.protocols.replica import Applied
from raftviz.utils.immutable import immutable

Index = int
Command = Set | Delete | Cas | Noop

BLOCK = 64


@immutable
class Entry:
    """A value for a slot, and the ballot in which it was accepted last.

    Under `client_sessions` a client's command says whose it is and which of its commands.
    """

    ballot: Ballot
    index: Index
    command: Command
    client: str | None = None
    serial: int = 0

    @property
    def value(self) -> tuple[Command, str | None, int]:
        """What is proposed and chosen: all but the ballot and the slot."""
        return self.command, self.client, self.serial

    def under(self, ballot: Ballot) -> Entry:
        """The same value in another ballot."""
        return Entry(ballot, self.index, self.command, self.client, self.serial)

    def view(self) -> dict[str, Any]:
        """The entry in wire names; its ballot is called `term` there, as in every protocol."""
        view = {"index": self.index, "term": self.ballot, **self.command.view()}
        return (
            view if self.client is None else {**view, "client": self.client, "serial": self.serial}
        )


@immutable
class Snapshot:
    """What the slots up to `last_index` came to, all of them chosen."""

    last_index: Index = 0
    last_ballot: Ballot = 0
    state_machine: Mapping[str, Value] = field(default_factory=dict)
    sessions: Mapping[str, ClientSession] = field(default_factory=dict)

    @property
    def applied(self) -> Applied:
        """What a server has applied that has nothing but this."""
        return Applied(self.last_index, self.last_index, self.state_machine, self.sessions)


Block = tuple[Entry | None, ...]


@immutable
class Slots:
    """A snapshot, and the slots after it up to the last one that holds something."""

    snapshot: Snapshot = field(default_factory=Snapshot)
    blocks: tuple[Block, ...] = ()
    """All of them full but the last one."""

    @property
    def last_index(self) -> Index:
        """The last slot that holds something."""
        rest = (len(self.blocks) - 1) * BLOCK + len(self.blocks[-1]) if self.blocks else 0
        return self.snapshot.last_index + rest

    def __iter__(self) -> Iterator[Entry | None]:
        return (entry for block in self.blocks for entry in block)

    def entry(self, index: Index) -> Entry | None:
        """What was accepted for a slot; None for a gap, and where only the snapshot knows."""
        place = index - self.snapshot.last_index - 1
        if place < 0 or index > self.last_index:
            return None
        return self.blocks[place // BLOCK][place % BLOCK]

    def since(self, index: Index) -> tuple[Entry, ...]:
        """What the slots from `index` on hold, gaps left out."""
        first = max(index, self.snapshot.last_index + 1)
        found = (self.entry(each) for each in range(first, self.last_index + 1))
        return tuple(entry for entry in found if entry is not None)

    def with_entry(self, entry: Entry) -> Slots:
        """The same with this entry in its slot."""
        number, place = divmod(entry.index - self.snapshot.last_index - 1, BLOCK)
        if number < 0:
            raise IndexError(entry.index)
        blocks = self.blocks
        while len(blocks) <= number:
            last = blocks[-1] if blocks else None
            if last is not None and len(last) < BLOCK:
                blocks = (*blocks[:-1], last + (None,) * (BLOCK - len(last)))
            blocks = (*blocks, ())
        block = blocks[number]
        block += (None,) * (place - len(block))
        block = (*block[:place], entry, *block[place + 1 :])
        return Slots(self.snapshot, (*blocks[:number], block, *blocks[number + 1 :]))

    def resting_on(self, snapshot: Snapshot) -> Slots:
        """The same with a snapshot in place of its beginning; later slots are as they were."""
        return filled(snapshot, self.since(snapshot.last_index + 1))


def filled(snapshot: Snapshot, entries: Iterable[Entry]) -> Slots:
    """Slots that hold these entries."""
    slots = Slots(snapshot)
    for entry in entries:
        slots = slots.with_entry(entry)
    return slots

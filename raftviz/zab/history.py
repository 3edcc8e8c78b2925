"""A server's history: transactions, each under its zxid, their beginning perhaps a snapshot.

Versions of a history share one list. Appending to the newest one extends it in place; appending to an older one
copies first. So keeping an old version costs nothing, and none ever changes.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import field
from typing import Any, NamedTuple

from raftviz.protocols.base import Value
from raftviz.protocols.machine import Cas, ClientSession, Delete, Noop, Set
from raftviz.protocols.replica import Applied
from raftviz.utils.immutable import immutable

Epoch = int
Index = int
Command = Set | Delete | Cas | Noop


class Zxid(NamedTuple):
    """The number of a transaction: the epoch of the leader that proposed it, then a counter that starts anew
    with each epoch. So zxids are ordered.
    """

    epoch: Epoch = 0
    counter: int = 0


@immutable
class Transaction:
    """A command at its place in the history.

    Under `client_sessions` a client's command says whose it is and which of its commands.
    """

    zxid: Zxid
    index: Index
    command: Command
    client: str | None = None
    serial: int = 0

    def view(self) -> dict[str, Any]:
        """The transaction in wire names; its epoch is called `term` there, as in every protocol."""
        view = {
            "index": self.index,
            "term": self.zxid.epoch,
            "counter": self.zxid.counter,
            **self.command.view(),
        }
        return (
            view if self.client is None else {**view, "client": self.client, "serial": self.serial}
        )


@immutable
class Snapshot:
    """What the transactions up to `last_index` came to, all of them committed."""

    last_index: Index = 0
    last_zxid: Zxid = Zxid()
    state_machine: Mapping[str, Value] = field(default_factory=dict)
    sessions: Mapping[str, ClientSession] = field(default_factory=dict)

    @property
    def applied(self) -> Applied:
        """What a server has applied that has nothing but this."""
        return Applied(self.last_index, self.last_index, self.state_machine, self.sessions)

    def view(self) -> dict[str, Any]:
        """Where it ends, in wire names."""
        return {"index": self.last_index, "term": self.last_zxid.epoch}


class History:
    """A snapshot, and the transactions after it."""

    __slots__ = ("_transactions", "last_index", "last_zxid", "snapshot")

    def __init__(
        self, snapshot: Snapshot | None = None, transactions: Iterable[Transaction] = ()
    ) -> None:
        self._transactions = list(transactions)
        self._end(snapshot or Snapshot(), len(self._transactions))

    def _end(self, snapshot: Snapshot, count: int) -> None:
        """Hold the first `count` transactions of the list."""
        self.snapshot = snapshot
        self.last_index = snapshot.last_index + count
        self.last_zxid = self._transactions[count - 1].zxid if count else snapshot.last_zxid

    def _version(self, transactions: list[Transaction], count: int) -> History:
        other = History.__new__(History)
        other._transactions = transactions
        other._end(self.snapshot, count)
        return other

    @property
    def _count(self) -> int:
        return self.last_index - self.snapshot.last_index

    def __iter__(self) -> Iterator[Transaction]:
        return iter(self._transactions[: self._count])

    def shares_with(self, other: History) -> bool:
        """Whether both are versions of one list, so that one begins the other."""
        return self._transactions is other._transactions

    def entry(self, index: Index) -> Transaction | None:
        """The transaction at `index`; None where there is none, and where only the snapshot knows."""
        place = index - self.snapshot.last_index - 1
        return self._transactions[place] if 0 <= place < self._count else None

    def since(self, index: Index) -> tuple[Transaction, ...]:
        """The transactions from `index` on, as far as the snapshot does not cover them."""
        first = max(0, index - self.snapshot.last_index - 1)
        return tuple(self._transactions[first : self._count])

    def last_not_above(self, zxid: Zxid) -> Index | None:
        """Where the last transaction stands whose zxid is not above this one; None where only the snapshot
        knows.
        """
        if zxid < self.snapshot.last_zxid:
            return None
        place = bisect_right(
            self._transactions, zxid, 0, self._count, key=lambda transaction: transaction.zxid
        )
        return self.snapshot.last_index + place

    def appended(self, transaction: Transaction) -> History:
        """The history with one more transaction."""
        transactions, count = self._transactions, self._count
        if len(transactions) != count:
            transactions = transactions[:count]
        transactions.append(transaction)
        return self._version(transactions, count + 1)

    def kept(self, index: Index) -> History:
        """The history up to `index`."""
        return self._version(self._transactions, index - self.snapshot.last_index)

    def resting_on(self, snapshot: Snapshot) -> History:
        """The history with a snapshot in place of its beginning. What follows stays if the snapshot's last
        transaction is in it.
        """
        last = self.entry(snapshot.last_index)
        keeps = last is not None and last.zxid == snapshot.last_zxid
        return History(snapshot, self.since(snapshot.last_index + 1) if keeps else ())

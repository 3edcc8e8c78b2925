"""What the checks remember of a run of ZAB: enough that each event is judged without looking back.

A history of transactions is known by the number of its prefix (prefixes.py), so that a server's whole history is
one number, and two histories are compared at once.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from raftviz.checks.common.past import Past
from raftviz.checks.common.prefixes import EMPTY, UNKNOWN, EntryKey, Prefixes

Zxid = tuple[int, int]
"""The epoch and the counter of a transaction."""


def zxid_of(entry: Mapping[str, Any]) -> Zxid:
    """An entry's zxid."""
    return entry["term"], entry["counter"]


def shown(zxid: Zxid) -> str:
    """As people write it: 2-1."""
    return f"{zxid[0]}-{zxid[1]}"


def transaction_of(entry: Mapping[str, Any]) -> EntryKey:
    """An entry without its place. `True`, `1` and `"1"` stay apart."""
    return repr({name: part for name, part in entry.items() if name != "index"})


class Fact(NamedTuple):
    """Something that a server did: which event it was, and the history that it concerned."""

    seq: int
    node: str
    prefix: int


class Committed(NamedTuple):
    """A transaction that some server knew to be committed: who was first, when, and in which epoch."""

    seq: int
    node: str
    prefix: int
    epoch: int


class Disk(NamedTuple):
    """What is on a server's disk since event `seq`; `base` is the end of its snapshot. It is `whole` if no transaction
    is missing between others.
    """

    seq: int = 1
    epoch: int = 0
    accepted: int = 0
    prefix: int = EMPTY
    base: int = 0
    whole: bool = True


NOTHING = Disk()
"""A disk that was never written to."""


@dataclass(slots=True)
class Server:
    """What is known of one server."""

    epoch: int = 0
    """Its currentEpoch."""
    accepted: int = 0
    """Its acceptedEpoch."""
    accepted_seq: int = 1
    leads: bool = False
    prefix: int = EMPTY
    """Its history, as it has it in memory."""
    delivered: int = EMPTY
    """What it has delivered of that."""
    disk: Disk = NOTHING
    copied: Disk = NOTHING
    """What its disk held when that was copied last."""
    told: dict[str, None] = field(default_factory=dict)
    """Properties that it has broken: of some, once is enough."""


class History(Past):
    """All servers, and what any of them did that no later event may contradict."""

    GROWING = (
        "broadcast", "committed", "delivered", "ends", "first", "leaders", "opened", "zxids",
    )  # fmt: skip
    SHARED = ("prefixes",)
    __slots__ = (*GROWING, *SHARED)

    nodes: dict[str, Server]

    def __init__(self, node_ids: Iterable[str]) -> None:
        self.nodes = {node_id: Server() for node_id in node_ids}
        self.prefixes = Prefixes()
        self.zxids: dict[int, Zxid] = {}
        """Prefix → the zxid of its last transaction."""
        self.first: dict[int, int] = {}
        """Prefix → the event that first showed it."""
        self.ends: dict[Zxid, int] = {}
        """(epoch, index) → the first history that ended so."""
        self.leaders: dict[int, Fact] = {}
        """Epoch → its first leader."""
        self.opened: dict[int, Fact] = {}
        """Epoch → its first broadcast, and what its leader had delivered by then."""
        self.broadcast: dict[Zxid, Fact] = {}
        """Zxid → who broadcast it first, and the history that ended with it."""
        self.delivered: dict[int, Fact] = {}
        """Index → the first history that was delivered up to there."""
        self.committed: dict[int, Committed] = {}

    @property
    def needed(self) -> int:
        """How many servers are a majority."""
        return len(self.nodes) // 2 + 1

    @property
    def last_committed(self) -> int:
        """The highest index that any server ever knew to be committed."""
        return next(reversed(self.committed), 0)

    @property
    def last_delivered(self) -> int:
        """The highest index that any server ever delivered."""
        return next(reversed(self.delivered), 0)

    def first_commitment(self, index: int) -> tuple[int, int, str, int] | None:
        """The event by which a transaction was first known to be committed there, its epoch, who knew it, and in
        which epoch.
        """
        found = self.committed.get(index)
        return found and (found.seq, self.prefixes.term(found.prefix), found.node, found.epoch)

    def node(self, node_id: str) -> Server:
        """What is known of a server."""
        return self.nodes[node_id]

    def index(self, prefix: int) -> int:
        """How long a history is."""
        return self.prefixes.index(prefix)

    def extended(self, prefix: int, entry: Mapping[str, Any], seq: int) -> int:
        """The history with one more transaction, as seen at event `seq`."""
        if self.prefixes.sealed:
            known = self.ends.get((entry["term"], entry["index"]))
            if known in self.prefixes.sealed:
                return known  # nothing can be told of what a given snapshot covers
        found = self.prefixes.extend(prefix, transaction_of(entry), entry, seq)
        self.zxids.setdefault(found, zxid_of(entry))
        self.first.setdefault(found, seq)
        return found

    def ending(self, index: int, epoch: int) -> int:
        """The history that a snapshot covers whose last transaction is this."""
        found = self.ends.get((epoch, index))
        return self.prefixes.seal(index, epoch) if found is None else found

    def parts(self, prefix: int, after: int) -> list[tuple[int, int]]:
        """The ends of a history beyond index `after`, in order: (index, prefix)."""
        found = []
        while (index := self.index(prefix)) > after:
            found.append((index, prefix))
            prefix = self.prefixes.parent(prefix)
        return found[::-1]

    def holds(self, prefix: int, part: int) -> bool:
        """Whether a history begins with `part`, as far as one can tell where a given snapshot covers some of it."""
        held = self.prefixes.at(prefix, self.index(part))
        covered = held == UNKNOWN and bool(self.prefixes.sealed)
        return held == part or (covered and self.index(prefix) >= self.index(part))

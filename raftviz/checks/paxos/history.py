"""What the checks remember of a run of Paxos: enough that each event is judged without looking back.

An acceptance counts from when it is on the disk, as nobody hears of it earlier.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from raftviz.checks.common.past import Past

Value = str
"""What an entry holds beside its slot and ballot: equal where the same is proposed."""

NOOP = repr({"noop": True})


def value_of(entry: Mapping[str, Any]) -> Value:
    """An entry's value. `True`, `1` and `"1"` stay apart."""
    return repr({name: part for name, part in entry.items() if name not in ("index", "term")})


def command_of(entry: Mapping[str, Any]) -> Value:
    """The same without whose command it is."""
    apart = ("index", "term", "client", "serial")
    return repr({name: part for name, part in entry.items() if name not in apart})


class Proposed(NamedTuple):
    """The value of a slot in a ballot, and the event that first showed it."""

    value: Value
    seq: int


class Chosen(NamedTuple):
    """A value that a majority has accepted in one ballot, the event that made it so, and its node."""

    value: Value
    ballot: int
    seq: int
    node: str


class Unsaved(NamedTuple):
    """An acceptance that is not on the disk yet."""

    slot: int
    ballot: int
    value: Value


@dataclass(slots=True)
class Acceptor:
    """What is known of one node. The `…_seq` fields name the event that a value came from."""

    promised: int = 0
    """The highest ballot that it has promised."""
    durable: int = 0
    """The same, as far as it is on its disk."""
    pledged: int = 0
    """The highest ballot that it has promised to somebody."""
    pledged_seq: int = 1
    base: int = 0
    """Up to which slot the snapshot on its disk reaches."""
    last_applied: int = 0
    applied_seq: int = 1
    unsaved: tuple[Unsaved, ...] = ()
    told: dict[str, None] = field(default_factory=dict)
    """Properties that it has broken: of some, once is enough."""

    def saved(self, last_index: int) -> tuple[Unsaved, ...]:
        """What a disk has taken in whose last slot this is."""
        return tuple(each for each in self.unsaved if each.slot <= last_index)


class History(Past):
    """All nodes, and what any of them did that no later event may contradict."""

    GROWING = ("accepted", "applied", "asked", "backed", "ballots", "chosen", "proposed")
    __slots__ = GROWING

    nodes: dict[str, Acceptor]

    def __init__(self, node_ids: Iterable[str]) -> None:
        self.nodes = {node_id: Acceptor() for node_id in node_ids}
        self.proposed: dict[tuple[int, int], Proposed] = {}
        """(slot, ballot) → what was proposed there."""
        self.accepted: dict[tuple[int, int, str], None] = {}
        """Every (slot, ballot, node) of which an acceptance was on the disk."""
        self.backed: dict[tuple[Unsaved, str], None] = {}
        """The same with the value: by a mistake, a ballot may have two."""
        self.ballots: dict[int, None] = {}
        """Every ballot in which anything was proposed."""
        self.chosen: dict[int, Chosen] = {}
        self.applied: dict[int, Proposed] = {}
        """slot → what was applied there first."""
        self.asked: dict[Value, int] = {}
        """What clients have asked for, and the event of the first time."""

    @property
    def needed(self) -> int:
        """How many nodes are a majority."""
        return len(self.nodes) // 2 + 1

    @property
    def last_committed(self) -> int:
        """The highest slot of which a value is chosen, whether anybody knows that or not."""
        return max(self.chosen, default=0)

    def first_commitment(self, index: int) -> tuple[int, int, str, int] | None:
        """The event by which a slot's value was chosen, the ballot, whose acceptance made the majority, and
        the ballot of that.
        """
        found = self.chosen.get(index)
        return found and (found.seq, found.ballot, found.node, found.ballot)

    def node(self, node_id: str) -> Acceptor:
        """What is known of a node."""
        return self.nodes[node_id]

    def last_acceptance(self, node_id: str, index: int, below: int) -> int:
        """The highest ballot under `below` in which a node has accepted something for a slot; 0 for none."""
        ballots = (ballot for ballot in self.ballots if ballot < below)
        return max(
            (ballot for ballot in ballots if (index, ballot, node_id) in self.accepted), default=0
        )

    def has_majority(self, saved: Unsaved, node_id: str) -> bool:
        """Whether an acceptance makes a majority for its value in its ballot, once it is on the node's disk."""
        by = sum(other == node_id or (saved, other) in self.backed for other in self.nodes)
        return by >= self.needed

"""Incremental state for the Paxos checks, which never rescan past events.

An acceptance counts only once it is persisted, because no other node can learn of it earlier.
"""

from ast import literal_eval
from collections.abc import Iterable
from typing import NamedTuple

from raftviz.checks.common.entry_keys import key_function
from raftviz.checks.common.past import BaseHistory, NodeRecord
from raftviz.engine.interface import event_data as ev
from raftviz.engine.interface.roles import Roles

Value = str
"""A comparable form of an entry's content, without its slot and ballot."""

NOOP = repr({"noop": True})


class Proposed(NamedTuple):
    """A value for a slot, and the event in which it first appeared."""

    value: Value
    seq: int


class Chosen(NamedTuple):
    """A value accepted by a quorum in one ballot, with the event and node that completed it."""

    value: Value
    ballot: int
    seq: int
    node: str


class Unsaved(NamedTuple):
    """An acceptance that has not been persisted yet."""

    slot: int
    ballot: int
    value: Value


class Acceptor(NodeRecord):
    """The checker's record of one node. Each `*_seq` field is the event that set a value."""

    promised: int = 0
    """The highest ballot that the node has promised."""
    durable: int = 0
    """The highest promise on the node's disk."""
    pledged: int = 0
    """The highest promise that the node has sent in a message."""
    pledged_seq: int = 1
    base: int = 0
    """The last slot covered by the snapshot on the node's disk."""
    last_applied: int = 0
    applied_seq: int = 1
    unsaved: tuple[Unsaved, ...] = ()

    def saved(self, last_index: int) -> tuple[Unsaved, ...]:
        """Return the pending acceptances that a disk write up to slot `last_index` persists."""
        for each in self.unsaved:
            if each.slot > last_index:
                return tuple(saved for saved in self.unsaved if saved.slot <= last_index)
        return self.unsaved


class History(BaseHistory):
    """The state of every node, and the past proposals and decisions of a Paxos run."""

    APPEND_ONLY = (
        "accepted",
        "applied",
        "requested",
        "backed",
        "ballots",
        "chosen",
        "choices",
        "proposed",
    )
    SHARED = ("roles",)
    __slots__ = (*APPEND_ONLY, *SHARED, "command_of", "value_of")

    nodes: dict[str, Acceptor]

    def __init__(self, node_ids: Iterable[str]) -> None:
        self.nodes = {node_id: Acceptor() for node_id in node_ids}
        self.value_of = key_function("index", "term")
        self.command_of = key_function("index", "term", "client", "serial")
        self.roles = Roles.from_options(tuple(self.nodes), {})
        self.proposed: dict[tuple[int, int], Proposed] = {}
        """(slot, ballot) → the first value proposed."""
        self.accepted: dict[tuple[int, int, str], None] = {}
        """The (slot, ballot, node) of every persisted acceptance."""
        self.backed: dict[tuple[Unsaved, str], None] = {}
        """Every persisted acceptance with its value, because a bug can give one ballot two values.
        """
        self.ballots: dict[int, None] = {}
        """Every ballot in which a value was proposed."""
        self.chosen: dict[int, Chosen] = {}
        """Slot → the first value chosen."""
        self.choices: dict[tuple[int, Value], Chosen] = {}
        """(slot, value) → how it was chosen. A slot has several only if Agreement is violated."""
        self.applied: dict[int, Proposed] = {}
        """Slot → the first value applied."""
        self.requested: dict[Value, int] = {}
        """Client command → the event that first requested it."""

    @property
    def last_committed(self) -> int:
        """The highest slot with a chosen value, even if no node has learned it."""
        return max(self.chosen, default=0)

    def first_commitment(self, index: int) -> tuple[int, int, str, int] | None:
        """Return how a slot's value was chosen, as (event, ballot, node, ballot), or None.

        The node is the one whose acceptance completed the quorum.
        """
        found = self.chosen.get(index)
        return found and (found.seq, found.ballot, found.node, found.ballot)

    def choose(self, index: int, chosen: Chosen) -> None:
        """Record that a value is chosen for a slot, unless it already was."""
        self.chosen.setdefault(index, chosen)
        self.choices.setdefault((index, chosen.value), chosen)

    def chosen_entries(self, upto: int) -> dict[int, list[ev.Entry]]:
        """Return the entries that were chosen by event `upto`, by slot, in the order of choice."""
        found: dict[int, list[ev.Entry]] = {}
        for (index, value), chosen in self.choices.items():
            if chosen.seq <= upto:
                entry: ev.Entry = {"index": index, "term": chosen.ballot}
                found.setdefault(index, []).append(entry | literal_eval(value))
        return dict(sorted(found.items()))

    def is_committed_copy(self, index: int, term: int) -> bool:
        """Return whether the value proposed for a slot in the ballot `term` is the chosen one."""
        chosen, proposed = self.chosen.get(index), self.proposed.get((index, term))
        return chosen is not None and proposed is not None and proposed.value == chosen.value

    def node(self, node_id: str) -> Acceptor:
        """Return the checker's record of a node."""
        return self.nodes[node_id]

    def last_acceptance(self, node_id: str, index: int, below: int) -> int:
        """Return the highest ballot under `below` that a node accepted for a slot, or 0."""
        last = 0
        for ballot in self.ballots:
            if last < ballot < below and (index, ballot, node_id) in self.accepted:
                last = ballot
        return last

    def has_quorum(self, saved: Unsaved, node_id: str | None) -> bool:
        """Return whether a value has a quorum in its ballot, once any `node_id` persists `saved`."""
        by = 0
        for other in self.roles.acceptors:
            by += other == node_id or (saved, other) in self.backed
        return by >= self.roles.commit_quorum

"""Operations shared by all Paxos handlers: ballots, acceptor storage and role changes.

An acceptor must record its response in stable storage before sending it ("Paxos Made Simple" §2.5).
`send` ensures this.
"""

from __future__ import annotations

from abc import abstractmethod
from dataclasses import replace
from typing import ClassVar

from raftviz.paxos import bugs
from raftviz.paxos.ballots import Ballot, proposer_position
from raftviz.paxos.slots import Entry, Index, Slots, Snapshot, build_slots
from raftviz.paxos.state import NodeState, PersistentState, Role
from raftviz.protocols import event_data as ev
from raftviz.protocols.base import NodeId
from raftviz.protocols.machine import ClientSession
from raftviz.protocols.replica import Replica


class Core(Replica[NodeState, Entry]):
    """A Paxos node's state and basic operations. The handlers are functions that take a `Core`.

    The abstract methods are where single-decree Paxos and Multi-Paxos differ.
    """

    __slots__ = ()

    IDLE_ROLE: ClassVar[Role]
    """The role of a node that is not running a ballot of its own."""

    @abstractmethod
    def propose(self) -> None:
        """Start phase 2, after a majority has promised the node's ballot."""

    @abstractmethod
    def abandon_ballot(self, why: str) -> None:
        """Abandon the node's own ballot, because it has promised a higher one."""

    @abstractmethod
    def defer_to(self, proposer: NodeId, leads: bool) -> None:
        """Defer to another proposer's ballot. `leads` is true if a majority has promised it."""

    # Ballots.

    @property
    def position(self) -> int:
        """The node's 1-based position among the members, which is the last digit of its ballots."""
        return 1 if bugs.SHARED_BALLOTS in self.bugs else self.members.index(self.id) + 1

    @property
    def ballot(self) -> Ballot:
        """The node's own active ballot, which is the last one it promised unless a bug is injected."""
        proposer = self.state.proposer
        return (
            proposer.stale_ballot
            if proposer and proposer.stale_ballot
            else self.state.persistent.promised
        )

    def owner_data(self, ballot: Ballot) -> ev.Owner:
        """Return event data naming the ballot's owner, if a bug made this node borrow it."""
        owner = self.members[proposer_position(ballot) - 1]
        return {} if owner == self.id else {"owner": owner}

    # Acceptor state.

    def state_to_persist(self, persistent: PersistentState) -> PersistentState:
        """Return the state to write to disk, minus any promise or acceptance that a bug drops."""
        promised, slots = persistent.promised, persistent.slots
        if bugs.FORGET_PROMISE in self.bugs:
            promised = max(
                (entry.ballot for entry in slots.since(1)), default=slots.snapshot.last_ballot
            )
        if bugs.FORGET_ACCEPTANCE in self.bugs:
            slots = build_slots(slots.snapshot, slots.since(1)[:-1])
        omitted_by_bug = (
            bugs.FORGET_ACCEPTANCE if slots.last_index < persistent.slots.last_index else ""
        )
        if promised < persistent.promised:
            omitted_by_bug = bugs.FORGET_PROMISE
        return PersistentState(promised, slots, omitted_by_bug)

    def raise_promise(self, ballot: Ballot, by: NodeId) -> None:
        """Promise a ballot higher than all earlier ones, and clear the known leader."""
        persistent = self.state.persistent
        owner: ev.Owner = self.owner_data(ballot) if by == self.id else {}
        self.note(
            ev.PROMISED,
            {"from": persistent.promised, "to": ballot, "by": by, **owner},
            replace(self.state, persistent=PersistentState(ballot, persistent.slots)),
        )
        self.set_leader(None)

    def accept(self, entry: Entry, by: NodeId, why: str, bug_data: ev.AcceptanceBug) -> None:
        """Store an entry that the proposer `by` asked this node to accept."""
        persistent = self.state.persistent
        data: ev.Accepted = {
            "index": entry.index,
            "term": entry.ballot,
            "entry": entry.view(),
            "by": by,
            "why": why,
            **bug_data,
        }
        if entry.ballot < persistent.promised:
            data["promised"] = persistent.promised
        self.note(ev.ACCEPTED, data, self.with_slots(persistent.slots.with_entry(entry)))

    def store_learned(self, entry: Entry, source: NodeId) -> None:
        """Store an entry that `source` reported as chosen."""
        self.note(
            ev.LEARNED,
            {"index": entry.index, "term": entry.ballot, "entry": entry.view(), "from": source},
            self.with_slots(self.state.persistent.slots.with_entry(entry)),
        )

    def with_slots(self, slots: Slots) -> NodeState:
        """Return a copy of the node's state with new slots."""
        promised = self.state.persistent.promised
        return replace(self.state, persistent=PersistentState(promised, slots))

    # Learner state.

    def entry(self, index: Index) -> Entry | None:
        """Return the entry stored in slot `index`, or None if there is none."""
        return self.state.persistent.slots.entry(index)

    @property
    def snapshot_index(self) -> Index:
        """The last slot that the node's snapshot covers."""
        return self.state.persistent.slots.snapshot.last_index

    def compacted(self, last: Entry) -> NodeState:
        """Return the state in which a snapshot replaces the applied slots, which end with `last`."""
        applied = self.state.volatile
        snapshot = Snapshot(last.index, last.ballot, applied.state_machine, applied.sessions)
        return self.with_slots(self.state.persistent.slots.with_snapshot(snapshot))

    def is_duplicate(self, entry: Entry, session: ClientSession) -> bool:
        """Return whether the client's session shows that the entry's command was already executed."""
        return bugs.RETRY_TWICE not in self.bugs and super().is_duplicate(entry, session)

    def become(self, role: Role, why: str, state: NodeState) -> None:
        """Set the node's state and role, and emit an event if the role changed."""
        if role is self.state.role:
            self.state = state
            return
        data: ev.RoleChanged = {
            "from": self.state.role.value,
            "to": role.value,
            "term": state.persistent.promised,
            "why": why,
        }
        if state.proposer is not None and state.proposer.stale_ballot:
            data |= {"term": state.proposer.stale_ballot, "promised": state.persistent.promised}
        self.note(ev.ROLE_CHANGED, data, replace(state, role=role))

"""The messages of both phases ("Paxos Made Simple" §2.2), and the one by which values are learned (§2.3).

A log needs no others than a single decision does: one Prepare stands for all slots from one on (§3), and one
Accept may bring values for several. An answer names the ballot that it answers, or, where it refuses, the
higher one that was promised.
"""

from __future__ import annotations

from typing import Any, ClassVar

from raftviz.paxos.ballots import Ballot
from raftviz.paxos.slots import Entry, Index, Snapshot
from raftviz.utils.immutable import immutable


def _snapshot(snapshot: Snapshot | None) -> dict[str, Any]:
    if snapshot is None:
        return {}
    return {"snapshot": {"index": snapshot.last_index, "term": snapshot.last_ballot}}


def _chosen(index: Index | None) -> dict[str, Any]:
    return {} if index is None else {"chosen": index}


@immutable
class Prepare:
    """Phase 1a: promise me not to accept anything in a lower ballot, and tell what you accepted."""

    TYPE: ClassVar[str] = "Prepare"
    REPLY: ClassVar[bool] = False
    ballot: Ballot
    first: Index | None = None
    """The first slot that the proposer does not know to be chosen; None where there is only one."""

    @property
    def term(self) -> int:
        """The ballot."""
        return self.ballot

    def fields(self) -> dict[str, Any]:
        """All but the ballot, in wire names."""
        return {} if self.first is None else {"firstSlot": self.first}


@immutable
class Promise:
    """Phase 1b: a promise that brings along what was accepted from the slot asked for on, or a refusal."""

    TYPE: ClassVar[str] = "Prepare"
    REPLY: ClassVar[bool] = True
    ballot: Ballot
    promised: bool
    chosen: Index | None = None
    """Up to which slot its sender knows all to be chosen; None where there is only one slot."""
    entries: tuple[Entry, ...] = ()
    snapshot: Snapshot | None = None

    @property
    def term(self) -> int:
        """The ballot."""
        return self.ballot

    def fields(self) -> dict[str, Any]:
        """All but the ballot, in wire names."""
        if not self.promised:
            return {"promised": False}
        entries = [entry.view() for entry in self.entries]
        return {
            "promised": True,
            **_chosen(self.chosen),
            "entries": entries,
            **_snapshot(self.snapshot),
        }


@immutable
class Accept:
    """Phase 2a: accept these values in this ballot. Without any it is a leader's heartbeat."""

    TYPE: ClassVar[str] = "Accept"
    REPLY: ClassVar[bool] = False
    ballot: Ballot
    entries: tuple[Entry, ...] = ()
    chosen: Index | None = None
    """Up to which slot the leader knows all to be chosen; None where there is only one slot."""

    @property
    def term(self) -> int:
        """The ballot."""
        return self.ballot

    def fields(self) -> dict[str, Any]:
        """All but the ballot, in wire names."""
        return {"entries": [entry.view() for entry in self.entries], **_chosen(self.chosen)}


@immutable
class Accepted:
    """Phase 2b: which slots were accepted, or a refusal."""

    TYPE: ClassVar[str] = "Accept"
    REPLY: ClassVar[bool] = True
    ballot: Ballot
    accepted: bool
    slots: tuple[Index, ...] = ()
    lacks: Index | None = None
    """The first slot that the leader calls chosen, and whose value its sender cannot be sure of."""
    broken: Ballot | None = None
    """The higher ballot that was promised, where it accepts all the same, by a deliberate mistake."""

    @property
    def term(self) -> int:
        """The ballot."""
        return self.ballot

    def fields(self) -> dict[str, Any]:
        """All but the ballot, in wire names."""
        if not self.accepted:
            return {"accepted": False}
        lacks = {} if self.lacks is None else {"lacks": self.lacks}
        broken = {} if self.broken is None else {"promised": self.broken}
        return {"accepted": True, "slots": list(self.slots), **lacks, **broken}


@immutable
class Learn:
    """These values are chosen; each comes with the ballot that it has at the sender."""

    TYPE: ClassVar[str] = "Learn"
    REPLY: ClassVar[bool] = False
    ballot: Ballot
    entries: tuple[Entry, ...] = ()
    snapshot: Snapshot | None = None

    @property
    def term(self) -> int:
        """The ballot."""
        return self.ballot

    def fields(self) -> dict[str, Any]:
        """All but the ballot, in wire names."""
        return {"entries": [entry.view() for entry in self.entries], **_snapshot(self.snapshot)}


@immutable
class Learned:
    """The sender knows what was chosen; only a single decision asks for that."""

    TYPE: ClassVar[str] = "Learn"
    REPLY: ClassVar[bool] = True
    ballot: Ballot

    @property
    def term(self) -> int:
        """The ballot."""
        return self.ballot

    def fields(self) -> dict[str, Any]:
        """It has no other field than the ballot."""
        return {}


PaxosMessage = Prepare | Promise | Accept | Accepted | Learn | Learned

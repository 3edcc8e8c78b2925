"""Messages for both Paxos phases ("Paxos Made Simple" §2.2) and for learning (§2.3).

Multi-Paxos uses the same messages: one Prepare covers all slots from a given one onward (§3), and
one Accept can carry several values. A reply carries the request's ballot or, if it is a rejection,
the higher ballot that was promised.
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
    """Phase 1a: asks an acceptor to reject lower ballots and to report what it has accepted."""

    TYPE: ClassVar[str] = "Prepare"
    REPLY: ClassVar[bool] = False
    ballot: Ballot
    first: Index | None = None
    """The first slot that the proposer does not know is chosen. None in single-decree Paxos."""

    @property
    def term(self) -> int:
        """The ballot, under the name that all protocols share."""
        return self.ballot

    def fields(self) -> dict[str, Any]:
        """Return all fields except the ballot, in wire format."""
        return {} if self.first is None else {"firstSlot": self.first}


@immutable
class Promise:
    """Phase 1b: a promise with the entries accepted in the requested slots, or a rejection."""

    TYPE: ClassVar[str] = "Prepare"
    REPLY: ClassVar[bool] = True
    ballot: Ballot
    promised: bool
    chosen: Index | None = None
    """The sender's commit index: all slots up to it are chosen. None in single-decree Paxos."""
    entries: tuple[Entry, ...] = ()
    snapshot: Snapshot | None = None

    @property
    def term(self) -> int:
        """The ballot, under the name that all protocols share."""
        return self.ballot

    def fields(self) -> dict[str, Any]:
        """Return all fields except the ballot, in wire format."""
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
    """Phase 2a: asks an acceptor to accept entries in a ballot. With none, it is a heartbeat."""

    TYPE: ClassVar[str] = "Accept"
    REPLY: ClassVar[bool] = False
    ballot: Ballot
    entries: tuple[Entry, ...] = ()
    chosen: Index | None = None
    """The leader's commit index: all slots up to it are chosen. None in single-decree Paxos."""

    @property
    def term(self) -> int:
        """The ballot, under the name that all protocols share."""
        return self.ballot

    def fields(self) -> dict[str, Any]:
        """Return all fields except the ballot, in wire format."""
        return {"entries": [entry.view() for entry in self.entries], **_chosen(self.chosen)}


@immutable
class Accepted:
    """Phase 2b: the slots that an acceptor accepted, or a rejection."""

    TYPE: ClassVar[str] = "Accept"
    REPLY: ClassVar[bool] = True
    ballot: Ballot
    accepted: bool
    slots: tuple[Index, ...] = ()
    first_missing: Index | None = None
    """The first slot that the leader reports chosen but whose value the sender is unsure of."""
    broken_promise: Ballot | None = None
    """The higher promised ballot, if an injected bug made the sender accept despite it."""

    @property
    def term(self) -> int:
        """The ballot, under the name that all protocols share."""
        return self.ballot

    def fields(self) -> dict[str, Any]:
        """Return all fields except the ballot, in wire format."""
        if not self.accepted:
            return {"accepted": False}
        lacks = {} if self.first_missing is None else {"lacks": self.first_missing}
        broken = {} if self.broken_promise is None else {"promised": self.broken_promise}
        return {"accepted": True, "slots": list(self.slots), **lacks, **broken}


@immutable
class Learn:
    """Announces chosen values. Each entry carries the ballot that the sender has stored for it."""

    TYPE: ClassVar[str] = "Learn"
    REPLY: ClassVar[bool] = False
    ballot: Ballot
    entries: tuple[Entry, ...] = ()
    snapshot: Snapshot | None = None

    @property
    def term(self) -> int:
        """The ballot, under the name that all protocols share."""
        return self.ballot

    def fields(self) -> dict[str, Any]:
        """Return all fields except the ballot, in wire format."""
        return {"entries": [entry.view() for entry in self.entries], **_snapshot(self.snapshot)}


@immutable
class Learned:
    """Acknowledges a Learn message. Used only in single-decree Paxos."""

    TYPE: ClassVar[str] = "Learn"
    REPLY: ClassVar[bool] = True
    ballot: Ballot

    @property
    def term(self) -> int:
        """The ballot, under the name that all protocols share."""
        return self.ballot

    def fields(self) -> dict[str, Any]:
        """Return an empty dict, because the ballot is the message's only field."""
        return {}


PaxosMessage = Prepare | Promise | Accept | Accepted | Learn | Learned

"""ZAB messages, with ZooKeeper's names.

ZAB assumes FIFO channels, but the simulated network can reorder messages. Every message therefore
carries its sender's epoch, and each proposal names the transaction before it.
"""

from __future__ import annotations

from typing import Any, ClassVar, Literal

from raftviz.protocols.base import NodeId
from raftviz.utils.immutable import immutable
from raftviz.zab.history import Epoch, Index, Snapshot, Transaction, Zxid

SenderState = Literal["looking", "follower", "leader"]
"""The state of a notification's sender: still electing, or past a majority vote."""
SyncMode = Literal["diff", "trunc", "snap"]


def _last(zxid: Zxid) -> dict[str, int]:
    return {"lastEpoch": zxid.epoch, "lastCounter": zxid.counter}


def _entries(entries: tuple[Transaction, ...]) -> dict[str, Any]:
    return {"entries": [entry.view() for entry in entries]}


@immutable
class Vote:
    """A vote for `node`, with the epoch, zxid and index at which that node's history ends."""

    node: NodeId
    epoch: Epoch = 0
    """The candidate's currentEpoch: the last epoch whose leader it synchronized with."""
    zxid: Zxid = Zxid()
    index: Index = 0

    def view(self) -> dict[str, Any]:
        """Return the vote in wire format."""
        return {
            "node": self.node,
            "epoch": self.epoch,
            "index": self.index,
            "lastEpoch": self.zxid.epoch,
            "counter": self.zxid.counter,
        }


@immutable
class Notification:
    """Phase 0: announces the sender's vote."""

    TYPE: ClassVar[str] = "Notification"
    REPLY: ClassVar[bool] = False
    term: Epoch
    round: int
    vote: Vote
    state: SenderState

    def fields(self) -> dict[str, Any]:
        """Return all fields except the epoch, in wire format."""
        return {"round": self.round, "vote": self.vote.view(), "state": self.state}


@immutable
class FollowerInfo:
    """Phase 1: asks to follow the receiver, and reports the sender's accepted epoch."""

    TYPE: ClassVar[str] = "FollowerInfo"
    REPLY: ClassVar[bool] = False
    term: Epoch
    round: int
    accepted_epoch: Epoch

    def fields(self) -> dict[str, Any]:
        """Return all fields except the epoch, in wire format."""
        return {"round": self.round, "acceptedEpoch": self.accepted_epoch}


@immutable
class LeaderInfo:
    """Phase 1: the prospective leader proposes a new epoch."""

    TYPE: ClassVar[str] = "LeaderInfo"
    REPLY: ClassVar[bool] = False
    term: Epoch

    def fields(self) -> dict[str, Any]:
        """Return an empty dict, because the epoch is the message's only field."""
        return {}


@immutable
class EpochAccepted:
    """Phase 1: a follower accepts the new epoch and reports where its history ends."""

    TYPE: ClassVar[str] = "LeaderInfo"
    REPLY: ClassVar[bool] = True
    term: Epoch
    current_epoch: Epoch
    last: Zxid
    counts: bool
    """Whether the reply counts toward the quorum. Not if another leader may hold the same epoch."""

    def fields(self) -> dict[str, Any]:
        """Return all fields except the epoch, in wire format."""
        return {"currentEpoch": self.current_epoch, **_last(self.last), "counts": self.counts}


@immutable
class NewLeader:
    """Phase 2: makes a follower keep its history up to index `keep` and append `entries`."""

    TYPE: ClassVar[str] = "NewLeader"
    REPLY: ClassVar[bool] = False
    term: Epoch
    how: SyncMode
    keep: Index
    entries: tuple[Transaction, ...] = ()
    snapshot: Snapshot | None = None

    def fields(self) -> dict[str, Any]:
        """Return all fields except the epoch, in wire format."""
        snapshot = {} if self.snapshot is None else {"snapshot": self.snapshot.view()}
        return {"how": self.how, "keep": self.keep, **_entries(self.entries), **snapshot}


@immutable
class UpToDate:
    """Phase 2: announces that a majority has the leader's history, which is thus committed."""

    TYPE: ClassVar[str] = "UpToDate"
    REPLY: ClassVar[bool] = False
    term: Epoch
    commit_index: Index

    def fields(self) -> dict[str, Any]:
        """Return all fields except the epoch, in wire format."""
        return {"commitIndex": self.commit_index}


@immutable
class Proposal:
    """Phase 3: proposes a transaction that directly follows the one with zxid `after`."""

    TYPE: ClassVar[str] = "Proposal"
    REPLY: ClassVar[bool] = False
    term: Epoch
    after: Zxid
    entry: Transaction

    def fields(self) -> dict[str, Any]:
        """Return all fields except the epoch, in wire format."""
        before = {"prevEpoch": self.after.epoch, "prevCounter": self.after.counter}
        return {**before, **_entries((self.entry,))}


@immutable
class Commit:
    """Phase 3: announces that all transactions up to `commit_index` are committed."""

    TYPE: ClassVar[str] = "Commit"
    REPLY: ClassVar[bool] = False
    term: Epoch
    commit_index: Index

    def fields(self) -> dict[str, Any]:
        """Return all fields except the epoch, in wire format."""
        return {"commitIndex": self.commit_index}


@immutable
class Ping:
    """Phase 3: the leader's heartbeat, with the transactions the follower has not acknowledged."""

    TYPE: ClassVar[str] = "Ping"
    REPLY: ClassVar[bool] = False
    term: Epoch
    commit_index: Index
    entries: tuple[Transaction, ...] = ()

    def fields(self) -> dict[str, Any]:
        """Return all fields except the epoch, in wire format."""
        return {"commitIndex": self.commit_index, **_entries(self.entries)}


@immutable
class Stored:
    """Acknowledges that all transactions up to `last` are on the sender's disk."""

    REPLY: ClassVar[bool] = True
    term: Epoch
    last: Zxid
    match_index: Index
    bug: str = ""
    """The name of the injected bug that makes this acknowledgment false, if any."""

    def fields(self) -> dict[str, Any]:
        """Return all fields except the epoch, in wire format."""
        lacks = {"lacks": self.bug} if self.bug else {}
        return {**_last(self.last), "matchIndex": self.match_index, **lacks}


@immutable
class HistoryStored(Stored):
    """Phase 2: acknowledges NewLeader. The sender has stored the leader's whole history."""

    TYPE: ClassVar[str] = "NewLeader"


@immutable
class ProposalStored(Stored):
    """Phase 3: acknowledges a Proposal."""

    TYPE: ClassVar[str] = "Proposal"


@immutable
class Pong(Stored):
    """Phase 3: the reply to a Ping. If it carries a later epoch, it is a rejection."""

    TYPE: ClassVar[str] = "Ping"


ZabMessage = (
    Notification
    | FollowerInfo
    | LeaderInfo
    | EpochAccepted
    | NewLeader
    | HistoryStored
    | UpToDate
    | Proposal
    | ProposalStored
    | Commit
    | Ping
    | Pong
)

"""The messages of ZAB, by ZooKeeper's names.

The network keeps no order, as ZAB asks of its channels, so every message names the epoch in which its sender
speaks, and a proposal the transaction before it.
"""

from __future__ import annotations

from typing import Any, ClassVar, Literal

from raftviz.protocols.base import NodeId
from raftviz.utils.immutable import immutable
from raftviz.zab.history import Epoch, Index, Snapshot, Transaction, Zxid

Speaks = Literal["looking", "follower", "leader"]
"""What the sender of a notification does: it still looks, or the one that it votes for has its majority."""
How = Literal["diff", "trunc", "snap"]


def _last(zxid: Zxid) -> dict[str, int]:
    return {"lastEpoch": zxid.epoch, "lastCounter": zxid.counter}


def _entries(entries: tuple[Transaction, ...]) -> dict[str, Any]:
    return {"entries": [entry.view() for entry in entries]}


@immutable
class Vote:
    """For `node`, whose history goes this far."""

    node: NodeId
    epoch: Epoch = 0
    """The last epoch whose leader it took its history from."""
    zxid: Zxid = Zxid()
    index: Index = 0

    def view(self) -> dict[str, Any]:
        """The vote in wire names."""
        return {
            "node": self.node,
            "epoch": self.epoch,
            "index": self.index,
            "lastEpoch": self.zxid.epoch,
            "counter": self.zxid.counter,
        }


@immutable
class Notification:
    """Phase 0: whom the sender votes for."""

    TYPE: ClassVar[str] = "Notification"
    REPLY: ClassVar[bool] = False
    term: Epoch
    round: int
    vote: Vote
    state: Speaks

    def fields(self) -> dict[str, Any]:
        """All but the epoch, in wire names."""
        return {"round": self.round, "vote": self.vote.view(), "state": self.state}


@immutable
class FollowerInfo:
    """Phase 1: the sender would follow."""

    TYPE: ClassVar[str] = "FollowerInfo"
    REPLY: ClassVar[bool] = False
    term: Epoch
    round: int
    accepted_epoch: Epoch

    def fields(self) -> dict[str, Any]:
        """All but the epoch, in wire names."""
        return {"round": self.round, "acceptedEpoch": self.accepted_epoch}


@immutable
class LeaderInfo:
    """Phase 1: a new epoch."""

    TYPE: ClassVar[str] = "LeaderInfo"
    REPLY: ClassVar[bool] = False
    term: Epoch

    def fields(self) -> dict[str, Any]:
        """It has no other field than the epoch."""
        return {}


@immutable
class EpochAccepted:
    """Phase 1: the sender accepts no older epoch any more, and tells how far its history goes."""

    TYPE: ClassVar[str] = "LeaderInfo"
    REPLY: ClassVar[bool] = True
    term: Epoch
    current_epoch: Epoch
    last: Zxid
    counts: bool
    """Not where it has accepted this epoch before, perhaps from another leader."""

    def fields(self) -> dict[str, Any]:
        """All but the epoch, in wire names."""
        return {"currentEpoch": self.current_epoch, **_last(self.last), "counts": self.counts}


@immutable
class NewLeader:
    """Phase 2: keep your history up to `keep`, and go on with these transactions."""

    TYPE: ClassVar[str] = "NewLeader"
    REPLY: ClassVar[bool] = False
    term: Epoch
    how: How
    keep: Index
    entries: tuple[Transaction, ...] = ()
    snapshot: Snapshot | None = None

    def fields(self) -> dict[str, Any]:
        """All but the epoch, in wire names."""
        snapshot = {} if self.snapshot is None else {"snapshot": self.snapshot.view()}
        return {"how": self.how, "keep": self.keep, **_entries(self.entries), **snapshot}


@immutable
class UpToDate:
    """Phase 2: a majority has the history, so it is committed."""

    TYPE: ClassVar[str] = "UpToDate"
    REPLY: ClassVar[bool] = False
    term: Epoch
    commit_index: Index

    def fields(self) -> dict[str, Any]:
        """All but the epoch, in wire names."""
        return {"commitIndex": self.commit_index}


@immutable
class Proposal:
    """Phase 3: one more transaction, which follows that of the zxid `after`."""

    TYPE: ClassVar[str] = "Proposal"
    REPLY: ClassVar[bool] = False
    term: Epoch
    after: Zxid
    entry: Transaction

    def fields(self) -> dict[str, Any]:
        """All but the epoch, in wire names."""
        before = {"prevEpoch": self.after.epoch, "prevCounter": self.after.counter}
        return {**before, **_entries((self.entry,))}


@immutable
class Commit:
    """Phase 3: all up to here is committed."""

    TYPE: ClassVar[str] = "Commit"
    REPLY: ClassVar[bool] = False
    term: Epoch
    commit_index: Index

    def fields(self) -> dict[str, Any]:
        """All but the epoch, in wire names."""
        return {"commitIndex": self.commit_index}


@immutable
class Ping:
    """Phase 3: the leader is there. It brings along what the follower has not said to have."""

    TYPE: ClassVar[str] = "Ping"
    REPLY: ClassVar[bool] = False
    term: Epoch
    commit_index: Index
    entries: tuple[Transaction, ...] = ()

    def fields(self) -> dict[str, Any]:
        """All but the epoch, in wire names."""
        return {"commitIndex": self.commit_index, **_entries(self.entries)}


@immutable
class Stored:
    """All up to this transaction is on the sender's disk."""

    REPLY: ClassVar[bool] = True
    term: Epoch
    last: Zxid
    match_index: Index
    lacks: str = ""
    """The deliberate mistake by which that is not so."""

    def fields(self) -> dict[str, Any]:
        """All but the epoch, in wire names."""
        lacks = {"lacks": self.lacks} if self.lacks else {}
        return {**_last(self.last), "matchIndex": self.match_index, **lacks}


@immutable
class HistoryStored(Stored):
    """Phase 2: so is the leader's whole history."""

    TYPE: ClassVar[str] = "NewLeader"


@immutable
class ProposalStored(Stored):
    """Phase 3: the answer to a proposal."""

    TYPE: ClassVar[str] = "Proposal"


@immutable
class Pong(Stored):
    """Phase 3: the answer to a ping. From a later epoch it is a refusal."""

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

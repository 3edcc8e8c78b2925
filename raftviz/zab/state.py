"""A server's state: what a crash spares, what it finds out again, and where it stands in the four phases.

It is one immutable value, replaced whole, so what changed is found by identity.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import field, replace
from enum import Enum

from raftviz.protocols.base import NodeId
from raftviz.protocols.replica import Applied
from raftviz.utils.immutable import immutable
from raftviz.zab.history import Epoch, History, Index, Zxid
from raftviz.zab.messages import Vote


class Role(Enum):
    """What a server does for others: to be elected is not yet to lead."""

    LOOKING = "looking"
    FOLLOWER = "follower"
    LEADER = "leader"


class Phase(Enum):
    """Where a server stands on the way from an election to the next one."""

    ELECTION = "election"
    DISCOVERY = "discovery"
    SYNCHRONIZATION = "synchronization"
    BROADCAST = "broadcast"


@immutable
class PersistentState:
    """On disk before anybody hears of it."""

    accepted_epoch: Epoch = 0
    """No leader of an older epoch is followed any more."""
    current_epoch: Epoch = 0
    """The last epoch whose leader the history was taken from."""
    history: History = field(default_factory=History)
    left_out: str = ""
    """On a disk: the deliberate mistake by which it does not hold all that it should."""


@immutable
class Follower:
    """What a leader knows of a server that would follow it."""

    round: int
    """In which round it began to."""
    accepted_epoch: Epoch
    last: tuple[Epoch, Zxid] | None = None
    """How far its history went when it accepted the epoch: its currentEpoch, and its last zxid."""
    told: bool = False
    """Whether NewLeader was sent to it."""


@immutable
class Search:
    """The search for a leader. Past phase 0 the vote is for whom the server follows, itself if it leads."""

    phase: Phase = Phase.ELECTION
    round: int = 0
    vote: Vote | None = None
    seen: Mapping[NodeId, Vote] = field(default_factory=dict)
    """The latest votes of the others in this round."""
    agreed: tuple[NodeId, ...] = ()
    """Who agrees, this server among them: in phase 0 with its vote, in phases 1 and 2 to its epoch and history."""
    asked: Mapping[NodeId, Follower] = field(default_factory=dict)
    """Who would follow this server already, though it does not know of its majority."""
    accepted_from: NodeId | None = None
    """Whose epoch was accepted last."""


@immutable
class Leadership:
    """What a server keeps that has been voted for by a majority."""

    followers: Mapping[NodeId, Follower] = field(default_factory=dict)
    synchronised: tuple[NodeId, ...] = ()
    """Who has answered NewLeader."""
    match_index: Mapping[NodeId, Index] = field(default_factory=dict)
    """Up to where each server has stored the history of this epoch."""
    heard: tuple[NodeId, ...] = ()
    """Who has answered since the leader made sure of its majority."""


@immutable
class Waiting:
    """A client that waits for the transaction at `index`: for what it wrote, or for the value of `key`."""

    client: str
    serial: int
    index: Index
    key: str | None = None


@immutable
class NodeState:
    """All of a server's state. Parts that did not change keep their identity."""

    role: Role = Role.LOOKING
    persistent: PersistentState = field(default_factory=PersistentState)
    volatile: Applied = field(default_factory=Applied)
    search: Search = field(default_factory=Search)
    leadership: Leadership | None = None
    waiting: tuple[Waiting, ...] = ()


def restarted(persistent: PersistentState) -> NodeState:
    """The state of a server that starts with what its disk held. What is committed it has to learn again, but
    for what its snapshot covers.
    """
    if persistent.left_out:
        persistent = replace(persistent, left_out="")
    return NodeState(persistent=persistent, volatile=persistent.history.snapshot.applied)

"""A server's state: what an acceptor must remember in stable storage ("Paxos Made Simple" §2.5), and the rest.

It is one immutable value, replaced whole, so what changed is found by identity.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import field
from enum import Enum

from raftviz.paxos.ballots import Ballot
from raftviz.paxos.messages import Promise
from raftviz.paxos.slots import Command, Index, Slots
from raftviz.protocols.base import NodeId
from raftviz.protocols.replica import Applied
from raftviz.utils.immutable import immutable


class Role(Enum):
    """What a server is busy with; it is an acceptor and a learner all the time."""

    FOLLOWER = "follower"
    """In a log of decisions: waits for a leader."""
    LEADER = "leader"
    """In a log of decisions: the distinguished proposer ("Paxos Made Simple" §2.4)."""
    ACCEPTOR = "acceptor"
    """In a single decision: has no ballot of its own open."""
    PROPOSING = "proposing"
    """In a single decision: has proposed a value."""
    PREPARING = "preparing"
    """Asks for promises."""


@immutable
class PersistentState:
    """On disk before anybody hears of it."""

    promised: Ballot = 0
    """No lower ballot is accepted or promised any more. Of a proposer it is the own one."""
    slots: Slots = field(default_factory=Slots)
    left_out: str = ""
    """On a disk: the deliberate mistake by which it does not hold all that it should."""


@immutable
class Proposer:
    """The answers to the own open ballot."""

    promises: Mapping[NodeId, Promise] = field(default_factory=dict)
    acceptances: Mapping[Index, tuple[NodeId, ...]] = field(default_factory=dict)
    """Who has accepted each open slot."""
    closed: Ballot = 0
    """The own ballot where that is closed and used all the same, by a deliberate mistake."""


@immutable
class Waiting:
    """A client that waits for its answer: for what it wrote, or for the value of `key`."""

    client: str
    serial: int
    command: Command | None
    key: str | None = None
    index: Index = 0
    """In a log: the slot that its command was proposed for."""
    since: Ballot = 0
    """In a single decision: the highest ballot that was promised when it asked."""


@immutable
class NodeState:
    """All of a server's state. Parts that did not change keep their identity."""

    role: Role
    persistent: PersistentState = field(default_factory=PersistentState)
    volatile: Applied = field(default_factory=Applied)
    proposer: Proposer | None = None
    waiting: tuple[Waiting, ...] = ()
    untold: tuple[NodeId, ...] = ()
    """In a single decision: who has not confirmed yet that it knows what was chosen."""


def restarted(role: Role, persistent: PersistentState) -> NodeState:
    """The state of a server that starts with what its disk held. That something is chosen it has to
    learn again, but for what its snapshot covers.
    """
    return NodeState(role, persistent, persistent.slots.snapshot.applied)

"""Message dispatch shared by the single-decree and Multi-Paxos nodes."""

from __future__ import annotations

from abc import abstractmethod
from dataclasses import replace

from raftviz.paxos import accepting, bugs, learning, preparing
from raftviz.paxos.ballots import Ballot
from raftviz.paxos.core import Core
from raftviz.paxos.messages import Accept, Accepted, Learn, Learned, PaxosMessage, Prepare, Promise
from raftviz.paxos.state import Role
from raftviz.protocols.base import ClientRequest, Effect, NodeId


class PaxosNode(Core):
    """Base class for the single-decree and Multi-Paxos nodes."""

    __slots__ = ()

    @abstractmethod
    def start(self) -> list[Effect]:
        """Start the node's process and return the effects that set its initial timers."""

    @abstractmethod
    def timer(self, name: str) -> list[Effect]:
        """Handle the expiry of the timer `name` and return the resulting effects."""

    @abstractmethod
    def request(self, request: ClientRequest) -> list[Effect]:
        """Handle a client request and return the resulting effects."""

    @abstractmethod
    def receive_accepted(self, source: NodeId, reply: Accepted) -> None:
        """Handle an acceptor's phase 2b reply to this node's proposal."""

    def receive_learn(self, source: NodeId, message: Learn) -> None:
        """Store and commit the chosen values announced in a Learn message."""
        learning.learn(self, source, message.entries, message.snapshot)

    def receive_learned(self, source: NodeId) -> None:
        """Handle a peer's acknowledgment of a Learn message. The default does nothing."""

    def receive(self, source: NodeId, message: PaxosMessage) -> list[Effect]:
        """Dispatch a message to its handler and return the resulting effects.

        A higher ballot in any message is promised first. That ends the node's own ballot, and late
        replies to it are ignored.
        """
        if message.ballot > self.state.persistent.promised:
            own = self.ballot
            self.raise_promise(message.ballot, source)
            if self.state.role is not self.IDLE_ROLE and not self._keeps_stale_ballot(own):
                self.abandon_ballot("higher_ballot")
        match message:
            case Prepare():
                preparing.receive_prepare(self, source, message)
            case Promise():
                preparing.receive_promise(self, source, message)
            case Accept():
                accepting.receive_accept(self, source, message)
            case Accepted():
                self.receive_accepted(source, message)
            case Learn():
                self.receive_learn(source, message)
            case Learned():
                self.receive_learned(source)
        return self.take_effects()

    def _keeps_stale_ballot(self, ballot: Ballot) -> bool:
        """Return whether an injected bug makes the node keep using its superseded ballot."""
        proposer = self.state.proposer
        if self.state.role is Role.PREPARING and proposer and bugs.USE_CLOSED_BALLOT in self.bugs:
            self.state = replace(self.state, proposer=replace(proposer, stale_ballot=ballot))
            return True
        return self.state.role is Role.LEADER and bugs.KEEP_LEADING in self.bugs

"""Global view of a Paxos cluster: its promises, its leader and its chosen values."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from raftviz.paxos import bugs
from raftviz.paxos.ballots import Ballot
from raftviz.paxos.messages import Prepare, Promise
from raftviz.paxos.node import PaxosNode
from raftviz.paxos.slots import Index
from raftviz.paxos.state import NodeState, Role
from raftviz.protocols.base import NodeId
from raftviz.protocols.connections import Connections, beat, have, lacking, of_peers, sent
from raftviz.protocols.waits import Count, Said, Situation, Way

TIMEOUTS_MAX = 3
"""Maximum number of phase 1 attempts needed. A node may first have to learn of a higher ballot."""


class Picture(Connections):
    """A `Situation` with a Paxos node for each state, and the queries that all diagnoses share."""

    def __init__(
        self, resume: Callable[[NodeId, NodeState], PaxosNode], situation: Situation
    ) -> None:
        super().__init__(situation)
        self.resume = resume
        self.nodes = {server: resume(server, state) for server, state in situation.states.items()}
        leaders = [
            node for node in self.nodes.values() if leads(node.state) and self.is_up(node.id)
        ]
        self.leader = max(leaders, key=ballot_of, default=None)
        """The leader with the highest ballot among the nodes that are up, or None."""

    @property
    def shares_ballots(self) -> bool:
        """Whether the `shared-ballots` bug is injected, so that ballots have no unique owner."""
        return any(bugs.SHARED_BALLOTS in node.bugs for node in self.nodes.values())

    def leader_of(self, node: PaxosNode, leader: PaxosNode) -> PaxosNode:
        """Return the leader that is relevant to `node`.

        This is `leader`, unless a bug gave its ballot a second leader that `node` is or follows.
        """
        known = node.state.volatile.leader_id
        own = node if leads(node.state) or known is None else self.nodes[known]
        rivals = leads(own.state) and self.is_up(own.id) and ballot_of(own) == ballot_of(leader)
        return own if rivals else leader

    def refusal(self, asker: NodeId, peer: NodeId) -> str:
        """Return "paxos.ballot" if a copy of `peer` rejects `asker`'s ballot, otherwise "silent"."""
        copy = self.resume(peer, self.nodes[peer].state)
        answers = sent(peer, copy.receive(asker, Prepare(ballot_of(self.nodes[asker]), 1)))
        refuses = any(isinstance(each, Promise) and not each.promised for *_, each in answers)
        return "paxos.ballot" if refuses else "silent"

    def between(self, server: NodeId) -> tuple[Said, ...]:
        """Return phrases that explain which peers a node cannot reach, and why.

        If the node itself is stalled, they list all stalled nodes.
        """
        if server in self.situation.still:
            return self.obstacles("", self.situation.still)
        return self.obstacles(server, [peer for peer in self.nodes if self.repairs(server, peer)])

    def missing(self, asker: NodeId, counted: Count, yes: str) -> tuple[Said, ...]:
        """Return phrases that explain why a proposer lacks replies from some acceptors.

        A proposer does not retransmit within a ballot, so silence from a reachable peer means a
        lost message.
        """
        others = lacking((counted,), yes)
        asked = (peer for peer in others if peer != asker)
        lost = [peer for peer in asked if self.obstacle(asker, peer) == "silent"]
        told = self.obstacles(asker, others)
        return (*told, of_peers("paxos.lost", lost, asker)) if lost else told

    def awaited(self, leader: NodeId, peers: list[NodeId]) -> tuple[Said, ...]:
        """Return phrases that explain why the leader is still waiting for each peer.

        If some peers need only another heartbeat, also say when it is due.
        """
        others = [peer for peer in peers if peer != leader]
        silent = any(self.obstacle(leader, peer) == "silent" for peer in others)
        return (*self.obstacles(leader, others), *(self.next_heartbeat(leader) if silent else ()))

    def who_knows(self, index: Index) -> list[NodeId]:
        """Return the nodes that are up and know that all slots up to `index` are chosen."""
        return [
            server
            for server, node in self.nodes.items()
            if knows(node, index) and self.is_up(server)
        ]

    def has_lost(self, node: PaxosNode, index: Index) -> bool:
        """Return whether a node's entry in slot `index` differs from the chosen value.

        Every entry from the choosing ballot or a later one holds the chosen value (P2b).
        """
        chosen = self.situation.confirmed(index)
        held = node.state.persistent.slots.entry(index)
        if chosen is None or held is None or held.ballot >= chosen.term:
            return False
        others = (each.state.persistent.slots.entry(index) for each in self.nodes.values())
        return any(
            other is not None and other.ballot >= chosen.term and other.value != held.value
            for other in others
        )

    def together(self, server: NodeId) -> Way:
        """Return the commands that let a node communicate with a majority."""
        return self.reunion(server, (count(self.nodes[server], {server: "yes"}),), "yes")

    def all_well(self) -> Way:
        """Return the commands that revive every node and heal every link."""
        revivals = (each for server in self.nodes for each in self.revival(server))
        return (*revivals, *(({"heal": True},) if self.situation.cuts else ()))

    def taught(self, leader: NodeId, peer: NodeId) -> Way:
        """Return the commands that make a leader send a peer its commit index and missing values."""
        return (*self.repairs(leader, peer), beat(leader), beat(leader))


def ballot_of(node: PaxosNode) -> Ballot:
    """Return the highest ballot that a node has promised. For a proposer, this is its own."""
    return node.state.persistent.promised


def leads(state: NodeState) -> bool:
    """Return whether a node considers itself the leader."""
    return state.role is Role.LEADER


def knows(node: PaxosNode, index: Index) -> bool:
    """Return whether a node knows that all slots up to `index` are chosen."""
    return node.state.volatile.commit_index >= index


def knows_later(server: NodeId, index: Index) -> Callable[[Situation], bool]:
    """Return a predicate that tests whether a node knows all slots up to `index` are chosen."""

    def over(then: Situation) -> bool:
        chosen: Index = then.states[server].volatile.commit_index
        return chosen >= index

    return over


def count(node: PaxosNode, standing: Mapping[NodeId, str], other: str = "none") -> Count:
    """Return a quorum tally with each member's status from `standing`, defaulting to `other`."""
    return Count(node.needed, {each: standing.get(each, other) for each in node.members})


def promises(picture: Picture, node: PaxosNode) -> Count:
    """Return the tally of promises for a proposer's ballot: "granted", "refused" or "open"."""
    proposer = node.state.proposer
    granted = proposer.promises if proposer else {}
    refused = [
        peer
        for peer in node.peers
        if peer not in granted and picture.refusal(node.id, peer) != "silent"
    ]
    standing = {**dict.fromkeys(refused, "refused"), **dict.fromkeys(granted, "granted")}
    return count(node, standing, "open")


def acceptances(picture: Picture, node: PaxosNode, index: Index) -> Count:
    """Return the tally of acceptances for slot `index` in a proposer's ballot.

    An acceptance is "counted" if the proposer has heard of it, and "there" if it has not.
    """
    proposer = node.state.proposer
    standing = {}
    for server, other in picture.nodes.items():
        held = other.state.persistent.slots.entry(index)
        if held is not None and held.ballot == ballot_of(node):
            standing[server] = "there"
    counted = proposer.acceptances.get(index, ()) if proposer else ()
    return count(node, {**standing, **dict.fromkeys(counted, "counted")})


def forgotten(picture: Picture, node: PaxosNode, counted: Count, index: Index) -> tuple[Said, ...]:
    """Return a phrase naming the acceptors that a proposer counts although they lost the entry."""
    slots = {server: other.state.persistent.slots for server, other in picture.nodes.items()}
    return picture.forgotten(node.id, (counted,), lambda peer: slots[peer].last_index >= index)


def have_of(counted: Count, yes: str) -> dict[str, int]:
    """Return a tally's `have` and `needed` counts as phrase parameters."""
    return {"have": have(counted, yes), "needed": counted.needed}

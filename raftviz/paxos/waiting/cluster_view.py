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
from raftviz.protocols.connections import (
    count_with_status,
    missing_members,
    peers_phrase,
    sent_messages,
    timeout_command,
)
from raftviz.protocols.replica_view import ReplicaView
from raftviz.protocols.waits import CommandSequence, Situation, Tally, WaitPhrase

MAX_TIMEOUTS = 3
"""Maximum number of phase 1 attempts needed. A node may first have to learn of a higher ballot."""


class ClusterView(ReplicaView[PaxosNode]):
    """A `Situation` with a Paxos node for each state, and the queries that all diagnoses share."""

    PHRASES = "paxos"

    def __init__(
        self, resume: Callable[[NodeId, NodeState], PaxosNode], situation: Situation
    ) -> None:
        super().__init__(resume, situation)
        leaders = [
            node for node in self.nodes.values() if is_leader(node.state) and self.is_up(node.id)
        ]
        self.leader = max(leaders, key=ballot_of, default=None)
        """The leader with the highest ballot among the nodes that are up, or None."""

    @property
    def shares_ballots(self) -> bool:
        """Whether the `shared-ballots` bug is injected, so that ballots have no unique owner."""
        return any(bugs.SHARED_BALLOTS in node.bugs for node in self.nodes.values())

    def leader_of(self, node: PaxosNode, leader: PaxosNode) -> PaxosNode:
        """Return the leader against which `node` is diagnosed.

        This is `leader`, unless a bug gave its ballot a second leader that `node` is or follows.
        """
        known = node.state.volatile.leader_id
        own = node if is_leader(node.state) or known is None else self.nodes[known]
        rivals = is_leader(own.state) and self.is_up(own.id) and ballot_of(own) == ballot_of(leader)
        return own if rivals else leader

    def rejection_reason(self, sender_id: NodeId, peer: NodeId) -> str:
        """Return the reason code "paxos.ballot" if `peer` would reject the ballot of `sender_id`.

        Otherwise return "silent". The test runs on a copy of `peer`.
        """
        copy = self.resume(peer, self.nodes[peer].state)
        replies = sent_messages(
            peer, copy.receive(sender_id, Prepare(ballot_of(self.nodes[sender_id]), 1))
        )
        rejects = any(isinstance(each, Promise) and not each.promised for *_, each in replies)
        return "paxos.ballot" if rejects else "silent"

    def explain_missing(
        self, sender_id: NodeId, tally: Tally, wanted: str
    ) -> tuple[WaitPhrase, ...]:
        """Return phrases that explain why a proposer lacks replies from some acceptors.

        A proposer does not retransmit within a ballot, so silence from a reachable peer means a
        lost message.
        """
        others = missing_members((tally,), wanted)
        asked = (peer for peer in others if peer != sender_id)
        lost = [peer for peer in asked if self.obstacle(sender_id, peer) == "silent"]
        phrases = self.explain_obstacles(sender_id, others)
        return (*phrases, peers_phrase("paxos.lost", lost, sender_id)) if lost else phrases

    def informed_nodes(self, index: Index) -> list[NodeId]:
        """Return the nodes that are up and know that all slots up to `index` are chosen."""
        return [
            node_id
            for node_id, node in self.nodes.items()
            if knows_chosen(node, index) and self.is_up(node_id)
        ]

    def has_lost(self, node: PaxosNode, index: Index) -> bool:
        """Return whether a node's entry in slot `index` differs from the chosen value.

        Every entry from the choosing ballot or a later one holds the chosen value (P2b).
        """
        chosen = self.situation.committed(index)
        held = node.state.persistent.slots.entry(index)
        if chosen is None or held is None or held.ballot >= chosen.term:
            return False
        others = (each.state.persistent.slots.entry(index) for each in self.nodes.values())
        return any(
            other is not None and other.ballot >= chosen.term and other.value != held.value
            for other in others
        )

    def serve_commands(self, node_id: NodeId) -> CommandSequence:
        """Return the commands that let a stalled node serve its requests, if need be in a new ballot."""
        return (*super().serve_commands(node_id), timeout_command(node_id))


def ballot_of(node: PaxosNode) -> Ballot:
    """Return the highest ballot that a node has promised. For a proposer, this is its own."""
    return node.state.persistent.promised


def is_leader(state: NodeState) -> bool:
    """Return whether a node considers itself the leader."""
    return state.role is Role.LEADER


def knows_chosen(node: PaxosNode, index: Index) -> bool:
    """Return whether a node knows that all slots up to `index` are chosen."""
    return node.state.volatile.commit_index >= index


def knows_chosen_predicate(node_id: NodeId, index: Index) -> Callable[[Situation], bool]:
    """Return a predicate that tests whether a node knows all slots up to `index` are chosen."""

    def over(later: Situation) -> bool:
        chosen: Index = later.states[node_id].volatile.commit_index
        return chosen >= index

    return over


def quorum_tally(node: PaxosNode, statuses: Mapping[NodeId, str], default: str = "none") -> Tally:
    """Return a quorum tally with each member's status from `statuses`, defaulting to `default`."""
    return Tally(node.quorum_size, {each: statuses.get(each, default) for each in node.members})


def promise_tally(cluster: ClusterView, node: PaxosNode) -> Tally:
    """Return the tally of promises for a proposer's ballot: "granted", "refused" or "open"."""
    proposer = node.state.proposer
    granted = proposer.promises if proposer else {}
    rejected = [
        peer
        for peer in node.peers
        if peer not in granted and cluster.rejection_reason(node.id, peer) != "silent"
    ]
    statuses = {**dict.fromkeys(rejected, "refused"), **dict.fromkeys(granted, "granted")}
    return quorum_tally(node, statuses, "open")


def acceptance_tally(cluster: ClusterView, node: PaxosNode, index: Index) -> Tally:
    """Return the tally of acceptances for slot `index` in a proposer's ballot.

    An acceptance is "counted" if the proposer has heard of it, and "there" if it has not.
    """
    proposer = node.state.proposer
    statuses = {}
    for node_id, other in cluster.nodes.items():
        held = other.state.persistent.slots.entry(index)
        if held is not None and held.ballot == ballot_of(node):
            statuses[node_id] = "there"
    counted = proposer.acceptances.get(index, ()) if proposer else ()
    return quorum_tally(node, {**statuses, **dict.fromkeys(counted, "counted")})


def explain_lost_acceptances(
    cluster: ClusterView, node: PaxosNode, tally: Tally, index: Index
) -> tuple[WaitPhrase, ...]:
    """Return a phrase naming the acceptors that a proposer counts although they lost the entry."""
    slots = {node_id: other.state.persistent.slots for node_id, other in cluster.nodes.items()}
    return cluster.explain_lost_replicas(
        node.id, (tally,), lambda peer: slots[peer].last_index >= index
    )


def tally_params(tally: Tally, wanted: str) -> dict[str, int]:
    """Return the message parameters "have" and "needed" for a quorum tally.

    "have" is the number of members whose status is `wanted`, and "needed" is the quorum size.
    """
    return {"have": count_with_status(tally, wanted), "needed": tally.needed}

"""Global view of a ZAB cluster: its actual or prospective leader, and each node's history."""

from __future__ import annotations

from collections.abc import Callable, Collection

from raftviz.protocols.base import NodeId
from raftviz.protocols.connections import (
    heartbeat_command,
    missing_members,
)
from raftviz.protocols.replica_view import ReplicaView
from raftviz.protocols.waits import CommandSequence, Situation, Tally, WaitPhrase
from raftviz.zab.history import Index
from raftviz.zab.node import ZabNode
from raftviz.zab.state import NodeState, Phase, Role


class ClusterView(ReplicaView[ZabNode]):
    """A `Situation` with a ZAB node for each state, and the queries that all diagnoses share."""

    PHRASES = "zab"

    def __init__(
        self, resume: Callable[[NodeId, NodeState], ZabNode], situation: Situation
    ) -> None:
        super().__init__(resume, situation)
        up = [node for node in self.nodes.values() if self.is_up(node.id)]
        self.leader = max(
            (node for node in up if is_leader(node.state)), key=epoch_of, default=None
        )
        """The leader with the latest epoch among the nodes that are up, or None."""
        self.elected = next((node for node in up if node.state.leadership is not None), None)
        """A node that has won a majority of votes, or None. Used while there is no leader."""

    def leader_of(self, node: ZabNode) -> ZabNode | None:
        """Return the leader against which `node` is diagnosed, or None if the cluster has none.

        This is the latest leader, unless a bug gave its epoch a second leader that `node` is or
        follows.
        """
        vote = node.state.search.vote
        own = node if is_leader(node.state) or vote is None else self.nodes[vote.node]
        leader = self.leader
        if leader is None or not (is_leader(own.state) and self.is_up(own.id)):
            return leader
        return own if epoch_of(own) == epoch_of(leader) else leader

    def rejection_reason(self, sender_id: NodeId, peer: NodeId) -> str:
        """Return the reason code "zab.epoch" if `peer` accepted a later epoch than `sender_id`.

        Otherwise return "silent".
        """
        accepted = self.nodes[peer].state.persistent.accepted_epoch
        sender_state = self.nodes[sender_id].state
        has_epoch = (
            sender_state.leadership is not None and sender_state.search.phase is not Phase.DISCOVERY
        )
        return "zab.epoch" if has_epoch and accepted > epoch_of(self.nodes[sender_id]) else "silent"

    def explain_missing(self, node_id: NodeId, tally: Tally) -> tuple[WaitPhrase, ...]:
        """Return phrases that explain why a node has not heard from the uncounted members."""
        return self.explain_obstacles(node_id, missing_members((tally,), "counted"))

    def election_commands(self) -> CommandSequence:
        """Return the commands that make each node in turn start an election."""
        return tuple({"timeout": node_id} for node_id in self.nodes)

    def last_resort_commands(self) -> CommandSequence:
        """Return last-resort commands that revive all nodes, heal all links and elect a leader."""
        heartbeats = tuple(heartbeat_command(node_id) for node_id in self.nodes)
        return (
            *self.heal_all_commands(),
            *heartbeats,
            *self.election_commands(),
            self.write_command(),
            *heartbeats,
            *heartbeats,
        )


def is_leader(state: NodeState) -> bool:
    """Return whether a node considers itself the leader."""
    return state.role is Role.LEADER


def epoch_of(node: ZabNode) -> int:
    """Return a node's currentEpoch: the last epoch whose leader it synchronized with."""
    return node.state.persistent.current_epoch


def knows_committed(node: ZabNode, index: Index) -> bool:
    """Return whether a node knows that all transactions up to `index` are committed."""
    return node.state.volatile.commit_index >= index


def quorum_tally(node: ZabNode, counted: Collection[NodeId]) -> Tally:
    """Return a tally of all members, marked "counted" if they are in `counted` and else "none"."""
    return Tally(
        node.quorum_size, {each: "counted" if each in counted else "none" for each in node.members}
    )

"""Global view of a ZAB cluster: its actual or prospective leader, and each node's history."""

from __future__ import annotations

from collections.abc import Callable, Collection

from raftviz.protocols.base import NodeId
from raftviz.protocols.connections import Connections, beat, lacking
from raftviz.protocols.waits import Count, Said, Situation, Way
from raftviz.zab.history import Index
from raftviz.zab.node import ZabNode
from raftviz.zab.state import NodeState, Phase, Role


class Picture(Connections):
    """A `Situation` with a ZAB node for each state, and the queries that all diagnoses share."""

    def __init__(
        self, resume: Callable[[NodeId, NodeState], ZabNode], situation: Situation
    ) -> None:
        super().__init__(situation)
        self.nodes = {server: resume(server, state) for server, state in situation.states.items()}
        up = [node for node in self.nodes.values() if self.is_up(node.id)]
        self.leader = max((node for node in up if leads(node.state)), key=epoch_of, default=None)
        """The leader with the latest epoch among the nodes that are up, or None."""
        self.elected = next((node for node in up if node.state.leadership is not None), None)
        """A node that has won a majority of votes, or None. Used while there is no leader."""

    def leader_of(self, node: ZabNode) -> ZabNode | None:
        """Return the leader that is relevant to `node`, or None if the cluster has none.

        This is the latest leader, unless a bug gave its epoch a second leader that `node` is or
        follows.
        """
        vote = node.state.search.vote
        own = node if leads(node.state) or vote is None else self.nodes[vote.node]
        leader = self.leader
        if leader is None or not (leads(own.state) and self.is_up(own.id)):
            return leader
        return own if epoch_of(own) == epoch_of(leader) else leader

    def refusal(self, asker: NodeId, peer: NodeId) -> str:
        """Return "zab.epoch" if `peer` accepted a later epoch than `asker`'s, else "silent"."""
        accepted = self.nodes[peer].state.persistent.accepted_epoch
        asking = self.nodes[asker].state
        has_epoch = asking.leadership is not None and asking.search.phase is not Phase.DISCOVERY
        return "zab.epoch" if has_epoch and accepted > epoch_of(self.nodes[asker]) else "silent"

    def between(self, server: NodeId) -> tuple[Said, ...]:
        """Return phrases that explain which peers a node cannot reach, and why.

        If the node itself is stalled, they list all stalled nodes.
        """
        if server in self.situation.still:
            return self.obstacles("", self.situation.still)
        return self.obstacles(server, [peer for peer in self.nodes if self.repairs(server, peer)])

    def awaited(self, leader: NodeId, peers: Collection[NodeId]) -> tuple[Said, ...]:
        """Return phrases that explain why the leader is still waiting for each peer.

        If some peers need only another heartbeat, also say when it is due.
        """
        others = [peer for peer in peers if peer != leader]
        silent = any(self.obstacle(leader, peer) == "silent" for peer in others)
        return (*self.obstacles(leader, others), *(self.next_heartbeat(leader) if silent else ()))

    def missing(self, server: NodeId, counted: Count) -> tuple[Said, ...]:
        """Return phrases that explain why a node has not heard from the uncounted members."""
        return self.obstacles(server, lacking((counted,), "counted"))

    def together(self, server: NodeId) -> Way:
        """Return the commands that let a node communicate with a majority."""
        return self.reunion(server, (count(self.nodes[server], (server,)),), "counted")

    def taught(self, leader: NodeId, peer: NodeId) -> Way:
        """Return the commands that make a leader send a peer its commit index and missing history."""
        return (*self.repairs(leader, peer), beat(leader), beat(leader))

    def election(self) -> Way:
        """Return the commands that make each node in turn start an election."""
        return tuple({"timeout": server} for server in self.nodes)

    def rescue(self) -> Way:
        """Return last-resort commands that revive all nodes, heal all links and elect a leader."""
        revivals = (each for server in self.nodes for each in self.revival(server))
        healed: Way = ({"heal": True},) if self.situation.cuts else ()
        beats = tuple(beat(server) for server in self.nodes)
        return (*revivals, *healed, *beats, *self.election(), self.write(), *beats, *beats)


def leads(state: NodeState) -> bool:
    """Return whether a node considers itself the leader."""
    return state.role is Role.LEADER


def epoch_of(node: ZabNode) -> int:
    """Return a node's currentEpoch: the last epoch whose leader it synchronized with."""
    return node.state.persistent.current_epoch


def knows(node: ZabNode, index: Index) -> bool:
    """Return whether a node knows that all transactions up to `index` are committed."""
    return node.state.volatile.commit_index >= index


def count(node: ZabNode, counted: Collection[NodeId]) -> Count:
    """Return a quorum tally in which the given members are "counted" and the rest are "none"."""
    return Count(
        node.needed, {each: "counted" if each in counted else "none" for each in node.members}
    )

"""The whole cluster as nobody in it sees it: who leads, who could, and who has which history."""

from __future__ import annotations

from collections.abc import Callable, Collection

from raftviz.protocols.base import NodeId
from raftviz.protocols.connections import Connections, beat, lacking
from raftviz.protocols.waits import Count, Said, Situation, Way
from raftviz.zab.history import Index
from raftviz.zab.node import ZabNode
from raftviz.zab.state import NodeState, Phase, Role


class Picture(Connections):
    """A situation, its nodes as the rules work with them, and what follows for all questions."""

    def __init__(
        self, resume: Callable[[NodeId, NodeState], ZabNode], situation: Situation
    ) -> None:
        super().__init__(situation)
        self.nodes = {server: resume(server, state) for server, state in situation.states.items()}
        up = [node for node in self.nodes.values() if self.is_up(node.id)]
        self.leader = max((node for node in up if leads(node.state)), key=epoch_of, default=None)
        """Of those that lead, the one of the latest epoch."""
        self.elected = next((node for node in up if node.state.leadership is not None), None)
        """Who has the votes of a majority, where nobody leads."""

    def leader_of(self, node: ZabNode) -> ZabNode | None:
        """Whose word counts for a server. By a mistake, an epoch may have two leaders: then its own."""
        vote = node.state.search.vote
        own = node if leads(node.state) or vote is None else self.nodes[vote.node]
        leader = self.leader
        if leader is None or not (leads(own.state) and self.is_up(own.id)):
            return leader
        return own if epoch_of(own) == epoch_of(leader) else leader

    def refusal(self, asker: NodeId, peer: NodeId) -> str:
        """A peer may have accepted a later epoch than that of the asker, and then follows it no more."""
        accepted = self.nodes[peer].state.persistent.accepted_epoch
        asking = self.nodes[asker].state
        has_epoch = asking.leadership is not None and asking.search.phase is not Phase.DISCOVERY
        return "zab.epoch" if has_epoch and accepted > epoch_of(self.nodes[asker]) else "silent"

    def between(self, server: NodeId) -> tuple[Said, ...]:
        """What keeps a server from talking with the others; if it does not run itself, who else does not."""
        if server in self.situation.still:
            return self.obstacles("", self.situation.still)
        return self.obstacles(server, [peer for peer in self.nodes if self.repairs(server, peer)])

    def awaited(self, leader: NodeId, peers: Collection[NodeId]) -> tuple[Said, ...]:
        """What stands between a leader and each of these; and when it sends again, if that is all that some of
        them wait for.
        """
        others = [peer for peer in peers if peer != leader]
        silent = any(self.obstacle(leader, peer) == "silent" for peer in others)
        return (*self.obstacles(leader, others), *(self.next_heartbeat(leader) if silent else ()))

    def missing(self, server: NodeId, counted: Count) -> tuple[Said, ...]:
        """What stands between a server and those that it has not counted."""
        return self.obstacles(server, lacking((counted,), "counted"))

    def together(self, server: NodeId) -> Way:
        """What lets a server talk with a majority."""
        return self.reunion(server, (count(self.nodes[server], (server,)),), "counted")

    def taught(self, leader: NodeId, peer: NodeId) -> Way:
        """A leader tells a peer what is committed, and what that lacks of it."""
        return (*self.repairs(leader, peer), beat(leader), beat(leader))

    def election(self) -> Way:
        """Everybody that can looks for a leader, one after the other."""
        return tuple({"timeout": server} for server in self.nodes)

    def rescue(self) -> Way:
        """All that may stand in the way is set right: everybody runs, hears everybody, and has a leader."""
        revivals = (each for server in self.nodes for each in self.revival(server))
        healed: Way = ({"heal": True},) if self.situation.cuts else ()
        beats = tuple(beat(server) for server in self.nodes)
        return (*revivals, *healed, *beats, *self.election(), self.write(), *beats, *beats)


def leads(state: NodeState) -> bool:
    """Whether a server takes itself for the leader."""
    return state.role is Role.LEADER


def epoch_of(node: ZabNode) -> int:
    """The epoch whose leader's history a server has."""
    return node.state.persistent.current_epoch


def knows(node: ZabNode, index: Index) -> bool:
    """Whether a server knows everything up to there to be committed."""
    return node.state.volatile.commit_index >= index


def count(node: ZabNode, counted: Collection[NodeId]) -> Count:
    """Who is counted, and how many decide."""
    return Count(
        node.needed, {each: "counted" if each in counted else "none" for each in node.members}
    )

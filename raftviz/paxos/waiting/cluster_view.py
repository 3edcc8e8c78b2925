"""The whole cluster as nobody in it sees it: who has promised what, who leads, and what is chosen."""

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
"""So often at most a server has to ask for promises, as it may first have to hear of a higher ballot."""


class Picture(Connections):
    """A situation, its nodes as the rules work with them, and what follows for all questions."""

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
        """Of those that lead, the one of the highest ballot."""

    @property
    def shares_ballots(self) -> bool:
        """Whether a ballot's number does not tell whose it is, by a deliberate mistake."""
        return any(bugs.SHARED_BALLOTS in node.bugs for node in self.nodes.values())

    def leader_of(self, node: PaxosNode, leader: PaxosNode) -> PaxosNode:
        """Whose word counts for a server. By a mistake, a ballot may have two leaders: then its own."""
        known = node.state.volatile.leader_id
        own = node if leads(node.state) or known is None else self.nodes[known]
        rivals = leads(own.state) and self.is_up(own.id) and ballot_of(own) == ballot_of(leader)
        return own if rivals else leader

    def refusal(self, asker: NodeId, peer: NodeId) -> str:
        """It may have promised a higher "ballot"; what it would say to the asker's, a copy of it is asked."""
        copy = self.resume(peer, self.nodes[peer].state)
        answers = sent(peer, copy.receive(asker, Prepare(ballot_of(self.nodes[asker]), 1)))
        refuses = any(isinstance(each, Promise) and not each.promised for *_, each in answers)
        return "paxos.ballot" if refuses else "silent"

    def between(self, server: NodeId) -> tuple[Said, ...]:
        """What keeps a server from talking with the others; if it does not run itself, who else does not."""
        if server in self.situation.still:
            return self.obstacles("", self.situation.still)
        return self.obstacles(server, [peer for peer in self.nodes if self.repairs(server, peer)])

    def missing(self, asker: NodeId, counted: Count, yes: str) -> tuple[Said, ...]:
        """What stands between a proposer and those whose answer it lacks; it asks nobody twice in a ballot."""
        others = lacking((counted,), yes)
        asked = (peer for peer in others if peer != asker)
        lost = [peer for peer in asked if self.obstacle(asker, peer) == "silent"]
        told = self.obstacles(asker, others)
        return (*told, of_peers("paxos.lost", lost, asker)) if lost else told

    def awaited(self, leader: NodeId, peers: list[NodeId]) -> tuple[Said, ...]:
        """What stands between a leader and each of these; and when it sends again, if that is all that some of
        them wait for.
        """
        others = [peer for peer in peers if peer != leader]
        silent = any(self.obstacle(leader, peer) == "silent" for peer in others)
        return (*self.obstacles(leader, others), *(self.next_heartbeat(leader) if silent else ()))

    def who_knows(self, index: Index) -> list[NodeId]:
        """Who knows the slots up to there to be chosen, and runs."""
        return [
            server
            for server, node in self.nodes.items()
            if knows(node, index) and self.is_up(server)
        ]

    def has_lost(self, node: PaxosNode, index: Index) -> bool:
        """Whether a server holds a value for a slot of which another one is chosen. From the ballot of the
        choice on, all hold the chosen one (P2b).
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
        """What lets a server talk with a majority."""
        return self.reunion(server, (count(self.nodes[server], {server: "yes"}),), "yes")

    def all_well(self) -> Way:
        """Everybody runs, and hears everybody."""
        revivals = (each for server in self.nodes for each in self.revival(server))
        return (*revivals, *(({"heal": True},) if self.situation.cuts else ()))

    def taught(self, leader: NodeId, peer: NodeId) -> Way:
        """A leader tells a peer what is chosen, and what that lacks of it."""
        return (*self.repairs(leader, peer), beat(leader), beat(leader))


def ballot_of(node: PaxosNode) -> Ballot:
    """The highest ballot that a server has promised; of a proposer it is the own one."""
    return node.state.persistent.promised


def leads(state: NodeState) -> bool:
    """Whether a server takes itself for the leader."""
    return state.role is Role.LEADER


def knows(node: PaxosNode, index: Index) -> bool:
    """Whether a server knows all slots up to there to be chosen."""
    return node.state.volatile.commit_index >= index


def knows_later(server: NodeId, index: Index) -> Callable[[Situation], bool]:
    """The same of a later situation."""

    def over(then: Situation) -> bool:
        chosen: Index = then.states[server].volatile.commit_index
        return chosen >= index

    return over


def count(node: PaxosNode, standing: Mapping[NodeId, str], other: str = "none") -> Count:
    """How each server stands to the matter, and how many decide."""
    return Count(node.needed, {each: standing.get(each, other) for each in node.members})


def promises(picture: Picture, node: PaxosNode) -> Count:
    """Who has promised a proposer its open ballot, and who refuses."""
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
    """Who has accepted a proposer's value for a slot in its ballot: "counted", or "there" where the proposer
    has not heard of it.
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
    """Whom a proposer still counts although they have lost since what they had accepted."""
    slots = {server: other.state.persistent.slots for server, other in picture.nodes.items()}
    return picture.forgotten(node.id, (counted,), lambda peer: slots[peer].last_index >= index)


def have_of(counted: Count, yes: str) -> dict[str, int]:
    """How many there are, and how many it takes, as sentences name them."""
    return {"have": have(counted, yes), "needed": counted.needed}

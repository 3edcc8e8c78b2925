"""The whole cluster as nobody in it sees it: who leads, what keeps others from following, and what would."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping

from raftviz.protocols.base import NodeId
from raftviz.protocols.connections import Connections, beat, of_peers, sent, talk
from raftviz.protocols.server import HEARTBEAT
from raftviz.protocols.waits import Count, Said, Situation, Way
from raftviz.raft.core import LEADER_CONTACT, Core
from raftviz.raft.log import Log
from raftviz.raft.messages import AppendEntriesReply
from raftviz.raft.node import RaftNode
from raftviz.raft.quorum import majority
from raftviz.raft.state import NodeState
from raftviz.raft.types import Index, Role, Term

EXCHANGE_MAX = 2_000
"""What two servers do to each other in so many steps, they go on doing."""


class Picture(Connections):
    """A situation, its nodes as the rules work with them, and what follows for all questions."""

    def __init__(
        self, resume: Callable[[NodeId, NodeState], RaftNode], situation: Situation
    ) -> None:
        super().__init__(situation)
        self.resume = resume
        self.nodes = {server: resume(server, state) for server, state in situation.states.items()}
        leaders = [
            node for node in self.nodes.values() if node.state.leader and self.is_up(node.id)
        ]
        self.leader = max(leaders, key=term_of, default=None)
        """Of those that lead, the one of the latest term."""

    def refusal(self, asker: NodeId, peer: NodeId) -> str:
        """It may be in a later "term"."""
        later = asker in self.nodes and term_of(self.nodes[peer]) > term_of(self.nodes[asker])
        return "term" if later else "silent"

    def awaited(self, leader: NodeId, peers: Iterable[NodeId]) -> tuple[Said, ...]:
        """What stands between a leader and each of these; and when it sends again, if that is all that
        some of them wait for.
        """
        others = [peer for peer in peers if peer != leader]
        silent = [peer for peer in others if self.obstacle(leader, peer) == "silent"]
        outcomes = {peer: self._outcome(leader, peer) for peer in silent}
        told = self.obstacles(leader, others)
        for why in ("refuses", "starved"):
            if stuck := [peer for peer in silent if outcomes[peer] == why]:
                told = (*told, of_peers(why, stuck, leader))
        if "agree" not in outcomes.values():
            return told
        return (*told, *self.next_heartbeat(leader))

    def _outcome(self, leader: NodeId, peer: NodeId) -> str:
        """What comes of heartbeats between two that hear each other, as copies of both try it: the logs
        "agree"; or the peer "refuses" for ever; or it is "starved", as it gets nothing of what it lacks.
        """
        pair = {each: self.resume(each, self.nodes[each].state) for each in (leader, peer)}
        first = sent(leader, pair[leader].timer(HEARTBEAT))
        outcome = "starved"
        letters = talk(pair.__getitem__, first, lambda _, target: target in pair)
        for number, (*_, message) in enumerate(letters):
            if number == EXCHANGE_MAX:
                return "agree"
            if isinstance(message, AppendEntriesReply):
                outcome = "starved" if message.success else "refuses"
        one, other = (log_end(node) for node in pair.values())
        return "agree" if one == other else outcome

    def patience(self) -> Way:
        """The time after which nobody thinks of having heard a leader lately, which keeps from voting."""
        heard = [
            due - self.situation.now_us
            for (_, name), due in self.situation.due_us.items()
            if name == LEADER_CONTACT and due is not None
        ]
        return ({"advance": max(0, -(-max(heard) // 1000))},) if heard else ()

    def rescue(self) -> Way:
        """What sets right all that may stand in the way of anything: everybody runs and hears everybody,
        one of those with the latest log leads, and commits an entry of its term.
        """
        best = max(self.nodes.values(), key=log_end, default=None)
        if best is None:
            return ()
        revivals = (each for server in self.nodes for each in self.revival(server))
        mended: Way = ({"heal": True},) if self.situation.cuts else ()
        stands: Way = (beat(best.id), *({"timeout": best.id},) * 3)
        told: Way = (self.write(), beat(best.id), beat(best.id))
        return (*revivals, *mended, *self.patience(), *stands, *told)


def log_end(node: Core) -> tuple[int, int]:
    """By what logs are compared: their last entry's term, then its index (Raft §5.4.1)."""
    log = node.state.persistent.log
    return log.last_term, log.last_index


def term_of(node: Core) -> int:
    """The term that a server is in."""
    return node.state.persistent.current_term


def confirmed_term(situation: Situation, index: Index) -> Term | None:
    """The term of what was ever committed at an index; None where that is not known."""
    found = situation.confirmed(index)
    return None if found is None else found.term


def held_term(situation: Situation, log: Log, index: Index) -> Term | None:
    """The term of a log's entry. Of one that only the snapshot covers no server knows it any more; but it is
    committed, and so of the term that was committed there.
    """
    term = log.term_at(index)
    if term is None and index < log.snapshot.last_included_index:
        return confirmed_term(situation, index)
    return term


def leads(state: NodeState) -> bool:
    """Whether a server takes itself for the leader."""
    return state.role is Role.LEADER


def counts(node: Core, standing: Mapping[NodeId, str], other: str = "none") -> tuple[Count, ...]:
    """The members of each half of a server's configuration, how each stands to the matter, and how many
    of them decide.
    """
    return tuple(
        Count(
            max(majority(len(half)) - node.missing, 1),
            {member: standing.get(member, other) for member in half},
        )
        for half in node.configuration.halves
    )

"""The answer about a whole cluster, for the protocols in which a leader commits with a quorum.

Its first sentence also serves as a caption. It therefore depends only on the nodes' states and on
lasting faults, and not on the messages that happen to be in flight.
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import replace

from raftviz.diagnosis.connections import (
    Connections,
    answered_predicate,
    heartbeat_command,
    peers_phrase,
)
from raftviz.diagnosis.faults import describe_faults, mentions
from raftviz.diagnosis.summary import ClusterWait, Prospect, Summary
from raftviz.protocols.base import NodeId
from raftviz.protocols.waits import (
    CommandSequence,
    LastRequest,
    Reason,
    Situation,
    Wait,
    WaitPhrase,
    phrase,
)

MAX_SENTENCES = 3

LEADERLESS = "waits.cluster.leaderless"
NO_QUORUM = phrase("waits.cluster.no_quorum")
_BY_CHANCE = ("loss", "slow")


class Overview(ABC):
    """Which side of a cluster can commit, and what holds back the rest.

    `leaders` are the nodes that are up and consider themselves the leader.
    """

    def __init__(self, links: Connections, leaders: Sequence[NodeId]) -> None:
        self._links = links
        self._now = links.situation
        self._leaders = leaders
        self._working = [node for node in self._now.states if node not in self._now.stalled]
        self._obeys_quorums = not {"bugs", "rules"}.intersection(self._now.voided)

    @abstractmethod
    def voters(self, node: NodeId) -> Collection[NodeId]:
        """Return the nodes that count toward a node's quorums."""

    @abstractmethod
    def is_commit_quorum(self, node: NodeId, side: Collection[NodeId]) -> bool:
        """Return whether `side` is enough for `node` to commit as its leader."""

    @abstractmethod
    def is_election_quorum(self, node: NodeId, side: Collection[NodeId]) -> bool:
        """Return whether `node` may become the leader, and `side` is enough to elect it."""

    @abstractmethod
    def describe_leader(self, leader: NodeId, key: str) -> WaitPhrase:
        """Return the protocol's own phrase for a key such as "idle" or "leader.paused"."""

    def without_leader(self, election: Wait) -> Wait:
        """Return the wait for an election, with any lasting faults before its details."""
        electors = self._electors()
        faults = self._describe_faults(electors)
        headline, *details = election.reason.said
        details = [each for each in details if not mentions(faults, each)]
        if faults and self._lacks_quorum():
            headline, details = NO_QUORUM, [*self._describe_stale(), *details]
        elif faults and electors and not self._leaders:
            headline = phrase(LEADERLESS, nodes=electors)
            # That says who can elect a leader, so the timer that they wait for matters most.
            details.sort(key=lambda each: each.cause != "timer")
        said = (headline, *faults, *details)[:MAX_SENTENCES]
        reason, summary = replace(election.reason, said=said), self._summarize(headline, None)
        return ClusterWait(
            election.about, reason, election.over, main=True, is_election=True, summary=summary
        )

    def with_leader(
        self, leader: NodeId, last_index: int, unblock: CommandSequence, busy: str | None = None
    ) -> Wait:
        """Return the wait of a cluster whose leader's log ends at `last_index`.

        `unblock` lets the leader commit again. `busy` is the key that says why it takes no requests.
        """
        write = (*unblock, self._links.write_command())
        fixes: tuple[CommandSequence, ...] = ((*unblock, heartbeat_command(leader)), write)
        over = _commits_past_predicate(last_index)
        if leader in self._now.stalled or self._is_stranded(leader):
            said = self._explain_blocked(leader)
            if request := self._pending_write(leader):
                over = answered_predicate(request.client)
        else:
            headline = self.describe_leader(leader, busy) if busy else self._describe_side(leader)
            faults = list(describe_faults(self._now, leader))
            if headline.cause in _BY_CHANCE:
                faults = [each for each in faults if not mentions([headline], each)]
            said = [headline, *faults[:1], *self._describe_stale(), *faults[1:]]
            if repairs := self._links.heal_all_commands():
                fixes, over = (repairs,), lambda later: not (later.cuts or later.stalled)
            elif request := self._pending_write(leader):
                over = answered_predicate(request.client)
        reason = Reason(tuple(said[:MAX_SENTENCES]), fixes)
        summary = self._summarize(said[0], leader)
        return ClusterWait(("cluster",), reason, over, main=True, summary=summary)

    def _summarize(self, headline: WaitPhrase, leader: NodeId | None) -> Summary:
        if leader and (leader in self._now.stalled or self._is_stranded(leader)):
            leader = None
        side = self._side(leader) if leader else self._electors()
        outlook: Prospect = "commits" if leader else "electing" if side else "blocked"
        if not self._obeys_quorums:
            outlook = "unsure"
        faults = (each for each in self._describe_faults(side) if not mentions([headline], each))
        stale = tuple(filter(self._is_stranded, filter(self._links.can_act, self._leaders)))
        return Summary((headline, *faults)[:2], outlook, leader, tuple(side), stale)

    def _describe_side(self, leader: NodeId) -> WaitPhrase:
        """Say that a leader's side can commit or, if that is uncertain, what is known."""
        now, side = self._now, self._side(leader)
        if now.is_lossy or now.is_slow:
            return phrase(f"waits.cluster.leads.{'loss' if now.is_lossy else 'slow'}", node=leader)
        if now.voided:
            return phrase("waits.cluster.leads", node=leader)
        if rejecting := self._rejecting(leader):
            return phrase("waits.cluster.leads.rejected", node=leader, peers=rejecting)
        # A node that has lost touch with the leader, but is still heard, may depose it.
        outside = [node for node in self._working if self._links.reconnect_commands(leader, node)]
        if any(self._links.can_reach(node, each) for node in outside for each in side):
            return phrase("waits.cluster.leads.cut", node=leader, peers=outside)
        if now.cuts or now.stalled:
            return phrase("waits.cluster.commits", node=leader, nodes=side)
        if request := self._pending_write(leader):
            return phrase("waits.cluster.writing", node=leader, write=_label(request))
        return self.describe_leader(leader, "idle")

    def _explain_blocked(self, leader: NodeId) -> list[WaitPhrase]:
        """Explain a leader that is stalled or lacks a quorum, and say who could replace it."""
        electors = self._electors()
        faults = self._describe_faults(electors)
        if self._lacks_quorum():
            return [NO_QUORUM, *faults, *self._describe_stale()]
        why = self._links.stall_reason(leader)
        said = [self.describe_leader(leader, f"leader.{why or 'alone'}")]
        said += [each for each in faults if not why or each != peers_phrase(why, [leader], "")]
        if rejecting := self._rejecting(leader):
            reason = self._links.rejection_reason(leader, rejecting[0])
            said.append(peers_phrase(reason, rejecting, leader))
            if not why:  # It may reach enough nodes, but too few of them accept it.
                said[0] = phrase("waits.cluster.stale", node=leader)
        is_heard = self._links.can_act(leader) and any(
            self._links.can_reach(leader, node) for node in electors
        )
        if electors and not is_heard:
            said.append(phrase("waits.cluster.electors", nodes=electors))
        return said

    def _describe_faults(self, electors: Sequence[NodeId]) -> list[WaitPhrase]:
        """Describe the faults as `electors` see them. Without a quorum, luck makes no difference."""
        faults = list(describe_faults(self._now, electors[0] if electors else None))
        certain = [each for each in faults if each.cause not in _BY_CHANCE]
        return certain if certain and self._lacks_quorum() else faults

    def _describe_stale(self) -> Iterator[WaitPhrase]:
        """Yield a phrase for each node that acts as a leader without a quorum."""
        for node in filter(self._is_stranded, self._leaders):
            if request := self._pending_write(node):
                yield phrase("waits.cluster.stale.write", node=node, write=_label(request))
            else:
                yield phrase("waits.cluster.stale", node=node)

    def _side(self, node: NodeId) -> list[NodeId]:
        """Return a node and the working voters that it can exchange messages with."""
        voters, cuts = self.voters(node), self._now.cuts
        return [
            peer
            for peer in self._now.states
            if peer == node
            or (peer in voters and self._links.can_reach(node, peer) and (peer, node) not in cuts)
        ]

    def _rejecting(self, leader: NodeId) -> list[NodeId]:
        """Return the nodes on a leader's side that have moved past it."""
        peers = (node for node in self._side(leader) if node != leader)
        return [node for node in peers if self._links.rejection_reason(leader, node) != "silent"]

    def _is_stranded(self, leader: NodeId) -> bool:
        supporters = {*self._side(leader)} - {*self._rejecting(leader)}
        return self._obeys_quorums and not self.is_commit_quorum(leader, supporters)

    def _lacks_quorum(self) -> bool:
        """Return whether no node could commit, even as the leader."""
        # A leader may be able to commit without its own disk.
        nodes = (*self._working, *filter(self._links.can_act, self._leaders))
        return self._obeys_quorums and not any(
            self.is_commit_quorum(node, self._side(node)) for node in nodes
        )

    def _electors(self) -> list[NodeId]:
        """Return the largest side that is enough to elect a leader, or an empty list."""
        sides = {node: self._side(node) for node in self._working if self._obeys_quorums}
        enough = (side for node, side in sides.items() if self.is_election_quorum(node, side))
        return max(enough, key=len, default=[])

    def _pending_write(self, node: NodeId) -> LastRequest | None:
        for request in self._now.clients.values():
            is_here = (request.to, request.outcome, request.location) == (node, "waiting", "there")
            if is_here and request.operation["op"] == "set":
                return request
        return None


def _label(write: LastRequest) -> str:
    value = write.operation.get("value")
    return f"{write.operation['key']}={str(value).lower() if isinstance(value, bool) else value}"


def _commits_past_predicate(index: int) -> Callable[[Situation], bool]:
    return lambda later: any(state.volatile.commit_index > index for state in later.states.values())

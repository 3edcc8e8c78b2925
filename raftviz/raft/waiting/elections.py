"""Explanations of who could become leader and which votes a candidate lacks.

Votes are predicted by sending requests to copies of the voters.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass

from raftviz.protocols.base import NodeId
from raftviz.protocols.connections import beat, have, lacking, of_peers, sent, talk
from raftviz.protocols.server import ELECTION
from raftviz.protocols.waits import Count, Reason, Said, Situation, Wait, Way, said
from raftviz.raft import membership
from raftviz.raft.core import Core
from raftviz.raft.messages import PreVote, PreVoteReply, RequestVote, RequestVoteReply
from raftviz.raft.node import RaftNode
from raftviz.raft.state import NodeState
from raftviz.raft.types import Role
from raftviz.raft.waiting.cluster_view import Picture, counts, leads, term_of

TIMEOUTS_MAX = 3
"""Maximum number of election attempts to simulate. A node may first have to learn of a later term.
"""

REFUSALS = {
    "refused_log_behind": "ahead",
    "refused_already_voted": "voted",
    "refused_leader_stickiness": "loyal",
    "refused_leader_alive": "loyal",
    "refused_stale_term": "term",
}
"""Mapping from the reason for a denied vote to the name of its phrase."""


@dataclass(frozen=True, slots=True)
class Campaign:
    """The result of a simulated election.

    It records whether the node `wins`, the number of `timeouts` needed, and each voter's last
    reply.
    """

    node: Core
    wins: bool
    timeouts: int
    answers: Mapping[NodeId, str]


def campaign(picture: Picture, server: NodeId) -> Campaign:
    """Simulate an election for a node, using copies of all nodes and the current connectivity."""
    nodes: dict[NodeId, RaftNode] = {}

    def copy_of(each: NodeId) -> RaftNode:
        if each not in nodes:
            nodes[each] = picture.resume(each, picture.nodes[each].state)
        return nodes[each]

    def hears(source: NodeId, target: NodeId) -> bool:
        return target in picture.nodes and picture.reaches(source, target)

    candidate = copy_of(server)
    answers: dict[NodeId, str] = {}
    for timeouts in range(1, TIMEOUTS_MAX + 1):
        before, answers = answers, {}
        for source, _, message in talk(copy_of, sent(server, candidate.timer(ELECTION)), hears):
            if leads(candidate.state):
                break
            if isinstance(message, RequestVoteReply | PreVoteReply):
                answers[source] = message.reason
        if leads(candidate.state):
            return Campaign(picture.nodes[server], True, timeouts, answers)
        if answers == before:
            break
    return Campaign(picture.nodes[server], False, TIMEOUTS_MAX, answers)


def outlook(picture: Picture) -> Reason:
    """Explain, for a cluster without a leader, which node could be elected and what that requires."""
    found = [
        campaign(picture, server)
        for server, node in picture.nodes.items()
        if server not in picture.situation.still and membership.may_campaign(node)
    ]
    winners = sorted((each for each in found if each.wins), key=lambda each: each.timeouts)
    ways: tuple[Way, ...] = tuple(ways_to_a_majority(picture))
    if winners:
        ways = (({"timeout": winners[0].node.id},) * winners[0].timeouts,)
    campaigning = [each.node.id for each in found if each.node.state.candidate is not None]
    if campaigning and picture.is_under_way:
        return Reason((of_peers("campaigns", campaigning, ""),), ways)
    if winners:
        told = said("waits.leader.timer", node=winners[0].node.id)
        return Reason((told, *picture.next_election()), ways)
    if not found:
        still = [each for each in picture.nodes if each in picture.situation.still]
        return Reason((said("waits.leader.none"), *picture.obstacles("", still)), ways)
    best = max(found, key=lambda each: list(each.answers.values()).count("granted"))
    standing = {**best.answers, best.node.id: "granted"}
    key = "waits.leader.halves" if best.node.configuration.old else "waits.leader.votes"
    told = said(key, members=best.node.configuration.voters)
    others = lacking(counts(best.node, standing), "granted")
    return Reason((told, *_refusals(picture, best.node, others, best.answers)), ways)


def ways_to_a_majority(picture: Picture) -> list[Way]:
    """Return, for each eligible node, commands that connect it to a quorum and start an election.

    The shortest sequence comes first. Each begins by waiting out recent leader contact, which
    blocks voting.
    """
    ways = [
        (
            *picture.patience(),
            *picture.reunion(server, counts(node, {server: "granted"}), "granted"),
            *({"timeout": server},) * TIMEOUTS_MAX,
        )
        for server, node in picture.nodes.items()
        if membership.may_campaign(node)
    ]
    return sorted(ways, key=len)


def of_the_cluster(picture: Picture, nobody: Reason) -> Wait:
    """Return the cluster-wide `Wait` for a cluster that has no leader."""

    def over(then: Situation) -> bool:
        return any(leads(state) and each not in then.still for each, state in then.states.items())

    told = (said("waits.leader"), *nobody.said)
    return Wait(("cluster",), Reason(told, nobody.ways), over, main=True)


def _refusals(
    picture: Picture, node: Core, others: Sequence[NodeId], answers: Mapping[NodeId, str]
) -> tuple[Said, ...]:
    """Return phrases that explain why the nodes in `others` do not vote for `node`."""
    refused: dict[str, list[NodeId]] = {}
    for other in others:
        if answers.get(other) in REFUSALS:
            why = REFUSALS[answers[other]]
            if why == "loyal":
                why = _loyalty(picture.nodes[other].state)
            refused.setdefault(why, []).append(other)
    silent = [other for other in others if answers.get(other) not in REFUSALS]
    told = (of_peers(why, who, node.id) for why, who in refused.items())
    return (*told, *picture.obstacles(node.id, silent))


def _loyalty(state: NodeState) -> str:
    """Return a code for why a node denies all votes.

    It is "leads" for a leader, "loyal" after recent leader contact, or "bound" if the node may have
    acknowledged a lease before it restarted or before its current term.
    """
    if leads(state):
        return "leads"
    return "loyal" if state.volatile.leader_id is not None else "bound"


def of_candidates(picture: Picture, nobody: Reason | None) -> Iterator[Wait]:
    """Yield a `Wait` for each candidate or pre-candidate, explaining which votes it lacks."""
    for server, node in picture.nodes.items():
        votes = node.state.candidate
        if votes is None or not picture.is_up(server):
            continue
        refused = dict.fromkeys(votes.votes_refused, "refused")
        standing = {**refused, **dict.fromkeys(votes.votes_granted, "granted")}
        counted = counts(node, standing, "open")
        missing = lacking(counted, "granted")
        if not missing:
            continue  # it has won and is about to become leader
        silent = [each for each in missing if picture.obstacle(server, each) == "silent"]
        asked = [each for each in missing if each != server and (each in refused or each in silent)]
        answers = {each: _asked_again(picture, node, each) for each in asked}
        lost = [each for each in silent if answers.get(each) == "granted"]
        others = [each for each in missing if each not in lost]
        told = (*_votes(node, counted), *_refusals(picture, node, others, answers))
        if lost:
            told = (*told, of_peers("lost", lost, server))
        again: Way = ({"timeout": server},)
        leader = picture.leader.id if picture.leader else server
        ways = (
            (*picture.repairs(leader, server), beat(leader)) if picture.leader else again,
            again,
            *(nobody.ways if nobody else ()),
            (*picture.reunion(server, counted, "granted"), *again * TIMEOUTS_MAX),
        )
        reason = Reason(told, ways, counted)
        yield Wait(("node", server), reason, _leads_or_follows(server), main=True)


def _asked_again(picture: Picture, node: Core, voter: NodeId) -> str:
    """Send the candidate's request to a copy of `voter`, and return the reason in the reply."""
    log, term = node.state.persistent.log, term_of(node)
    request: RequestVote | PreVote = RequestVote(term, node.id, log.last_index, log.last_term)
    if node.state.role is Role.PRECANDIDATE:
        request = PreVote(term + 1, node.id, log.last_index, log.last_term)
    copy = picture.resume(voter, picture.nodes[voter].state)
    for _, _, message in sent(voter, copy.receive(node.id, request)):
        if isinstance(message, RequestVoteReply | PreVoteReply):
            return message.reason
    return ""


def _votes(node: Core, counted: Sequence[Count]) -> Iterator[Said]:
    """Yield a phrase with the votes received and needed, for each member set that lacks a majority."""
    stem = "waits.votes.pre" if node.state.role is Role.PRECANDIDATE else "waits.votes"
    halves = ("",) if len(counted) == 1 else (".new", ".old")
    for half, count in zip(halves, counted, strict=True):
        there = have(count, "granted")
        if there < count.needed:
            yield said(f"{stem}{half}", node=node.id, have=there, needed=count.needed)


def _leads_or_follows(server: NodeId) -> Callable[[Situation], bool]:
    def over(then: Situation) -> bool:
        state = then.states[server]
        return leads(state) or state.volatile.leader_id is not None

    return over

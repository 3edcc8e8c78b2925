"""Explanations of which node could become leader and which votes a candidate lacks.

Votes are predicted by sending requests to copies of the voters.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from math import inf

from raftviz.engine.interface.base import NodeId
from raftviz.engine.interface.node import ELECTION
from raftviz.engine.interface.waits import (
    CommandSequence,
    GlobalState,
    Reason,
    Tally,
    Wait,
    WaitPhrase,
    phrase,
)
from raftviz.explain.diagnosis.connections import (
    count_with_status,
    heartbeat_command,
    missing_members,
    peers_phrase,
    sent_messages,
    simulate_exchange,
    timeout_command,
)
from raftviz.explain.diagnosis.electorate import Electorate
from raftviz.explain.diagnosis.overview import CONFIGURATION_IN_FLIGHT
from raftviz.protocols.raft.algorithm import membership
from raftviz.protocols.raft.algorithm.core import Core
from raftviz.protocols.raft.algorithm.messages import (
    PreVote,
    PreVoteReply,
    RequestVote,
    RequestVoteReply,
)
from raftviz.protocols.raft.algorithm.node import RaftNode
from raftviz.protocols.raft.algorithm.state import NodeState
from raftviz.protocols.raft.algorithm.types import Role
from raftviz.protocols.raft.diagnosis.cluster_view import (
    ClusterView,
    current_term,
    election_tallies,
    is_leader,
    log_end,
)
from raftviz.utils.immutable import Immutable

MAX_TIMEOUTS = 3
"""Maximum number of election attempts to simulate. A node may first have to learn of a later term.
"""

_VOTE_MESSAGES = (PreVote, PreVoteReply, RequestVote, RequestVoteReply)

DENIAL_PHRASES = {
    "refused_log_behind": "ahead",
    "refused_already_voted": "voted",
    "refused_leader_stickiness": "loyal",
    "refused_leader_alive": "loyal",
    "refused_stale_term": "term",
}
"""Mapping from the reason for a denied vote to the name of its phrase."""


class ElectionResult(Immutable):
    """The result of a simulated election.

    It records whether the node `wins`, how many `timeouts` it needs, and each voter's last reply.
    """

    node: Core
    wins: bool
    timeouts: int
    replies: Mapping[NodeId, str]


def simulate_election(cluster: ClusterView, node_id: NodeId) -> ElectionResult:
    """Simulate an election for a node, using copies of all nodes and the current connectivity."""
    nodes: dict[NodeId, RaftNode] = {}

    def copy_of(each: NodeId) -> RaftNode:
        if each not in nodes:
            nodes[each] = cluster.resume(each, cluster.nodes[each].state)
        return nodes[each]

    def can_reach(source: NodeId, target: NodeId) -> bool:
        is_cut = (source, target) in cluster.situation.cuts
        return target in cluster.nodes and cluster.can_act(target) and not is_cut

    # A node with a stalled disk cannot vote, but it can grant a pre-vote, which needs no write.
    stalled = cluster.situation.stalled
    candidate = copy_of(node_id)
    replies: dict[NodeId, str] = {}
    for timeouts in range(1, MAX_TIMEOUTS + 1):
        before, replies = replies, {}
        for source, _, message in simulate_exchange(
            copy_of, sent_messages(node_id, candidate.timer(ELECTION)), can_reach, stalled
        ):
            if is_leader(candidate.state):
                break
            if isinstance(message, RequestVoteReply | PreVoteReply) and source not in stalled:
                replies[source] = message.reason
        if is_leader(candidate.state):
            return ElectionResult(cluster.nodes[node_id], True, timeouts, replies)
        if replies == before:
            break
    return ElectionResult(cluster.nodes[node_id], False, MAX_TIMEOUTS, replies)


def explain_no_leader(cluster: ClusterView, electorate: Electorate) -> Reason:
    """Explain, for a cluster without a leader, which node could be elected and what that requires."""
    if cluster.situation.headline_only:
        return Reason(())
    eligible = [
        node_id
        for node_id, node in cluster.nodes.items()
        if node_id not in cluster.situation.stalled
        and node_id not in cluster.superseded
        and membership.may_campaign(node)
    ]
    # The simulation adds what passes with time: later terms, and recent contact with a leader.
    found = (simulate_election(cluster, each) for each in eligible if each in electorate.electable)
    due = cluster.election_deadlines()
    winners = [each for each in found if each.wins]
    winners.sort(key=lambda each: (due.get(each.node.id, inf), each.timeouts))
    fixes: tuple[CommandSequence, ...] = tuple(election_commands(cluster))
    if winners:
        fixes = ((timeout_command(winners[0].node.id),) * winners[0].timeouts,)
    if cluster.has_configuration_in_flight:
        return Reason((CONFIGURATION_IN_FLIGHT,), fixes)
    winning = [each.node.id for each in winners]
    if campaigning := [each for each in eligible if _is_winning(cluster, electorate, each)]:
        awaited = () if {*campaigning} & {*winning} else cluster.explain_winning_timer(winning)
        return Reason((peers_phrase("campaigns", campaigning, ""), *awaited), fixes)
    if winners:
        explanation = phrase("waits.leader.timer", node=winners[0].node.id)
        return Reason((explanation, *cluster.explain_next_election(winning)), fixes)
    if not eligible:
        stalled = [each for each in cluster.nodes if each in cluster.situation.stalled]
        return Reason((phrase("waits.leader.none"), *cluster.explain_obstacles("", stalled)), fixes)
    return Reason(_explain_no_winner(cluster, electorate, eligible), fixes)


def _is_winning(cluster: ClusterView, electorate: Electorate, node_id: NodeId) -> bool:
    """Return whether a node can win the election that it is in, and its messages are in flight."""
    state = cluster.nodes[node_id].state
    if state.candidate is None or not cluster.is_exchanging(node_id, _VOTE_MESSAGES):
        return False
    is_pre_vote = state.role is Role.PRECANDIDATE
    if is_pre_vote and node_id not in electorate.electable:
        return False
    granting = (
        each.source
        for each in cluster.replies_to(node_id)
        if isinstance(each.message, RequestVoteReply)
        and each.message.vote_granted
        and each.message.term == state.persistent.current_term
    )
    return electorate.can_still_win(node_id, {*state.candidate.votes_granted, *granting})


def _explain_no_winner(
    cluster: ClusterView, electorate: Electorate, eligible: Sequence[NodeId]
) -> tuple[WaitPhrase, ...]:
    """Return phrases for the votes that a candidate needs, and why the closest one lacks them."""
    configurations = {cluster.nodes[electorate.authority(each)].configuration for each in eligible}
    is_shared = len(configurations) == 1
    contenders = [each for each in eligible if each in electorate.electable] or eligible
    if not is_shared:
        # Of two nodes with as many supporters, the one with the better log has the newer members.
        informed = [each for each in contenders if electorate.authority(each) == each] or contenders
        contenders = sorted(informed, key=lambda each: log_end(cluster.nodes[each]), reverse=True)
    best = simulate_election(cluster, electorate.closest_to_winning(contenders))
    authority = cluster.nodes[electorate.authority(best.node.id)]
    statuses = {**best.replies, best.node.id: "granted"}
    others = missing_members(election_tallies(authority, statuses), "granted")
    denials = _explain_denials(cluster.without_messages(), best.node, others, best.replies)
    members = authority.configuration.voters
    is_refused = any(DENIAL_PHRASES.get(each) == "loyal" for each in best.replies.values())
    if is_refused and best.node.id in electorate.electable:
        return (phrase("waits.leader.loyal"), *denials)  # It has the links and the log to win.
    if authority.configuration.old:
        return (phrase("waits.leader.halves", members=members), *denials)
    if is_shared:
        return (phrase("waits.leader.votes", members=members), *denials)
    return (phrase("waits.leader.votes.own", node=authority.id, members=members), *denials)


def election_commands(cluster: ClusterView) -> list[CommandSequence]:
    """Return, for each eligible node, commands that connect it to a quorum and start an election.

    The shortest sequence comes first. Each begins by waiting out recent leader contact, which
    blocks voting.
    """
    fixes = [
        (
            *cluster.expire_contact_commands(),
            *cluster.quorum_commands(
                node_id, election_tallies(node, {node_id: "granted"}), "granted"
            ),
            # A superseded leader has no election timer until a reply makes it step down.
            *((heartbeat_command(node_id),) if node_id in cluster.superseded else ()),
            *(timeout_command(node_id),) * MAX_TIMEOUTS,
        )
        for node_id in cluster.in_timeout_order(cluster.nodes)
        if membership.may_campaign(node := cluster.nodes[node_id])
    ]
    return sorted((*fixes, *_with_successors(cluster, fixes)), key=len)


def _with_successors(
    cluster: ClusterView, fixes: Sequence[CommandSequence]
) -> Iterator[CommandSequence]:
    """Extend each fix that elects a node which is leaving, so that a member succeeds it.

    For example, a and b have the joint configuration from {a, b, c} to {c, d}. Only they can win,
    and the winner steps down once it has finished the change. Then c or d must be elected.
    """
    for fix in fixes:
        winner = cluster.nodes[fix[-1]["timeout"]]
        members = winner.configuration.members
        if winner.id not in members:
            yield from ((*fix, *(timeout_command(each),) * MAX_TIMEOUTS) for each in members)


def leaderless_wait(cluster: ClusterView, no_leader: Reason) -> Wait:
    """Return the cluster-wide diagnosis that explains why the cluster has no leader."""
    superseded = max(map(current_term, cluster.superseded.values()), default=0)

    def over(later: GlobalState) -> bool:
        return any(
            is_leader(state)
            and state.persistent.current_term > superseded
            and each not in later.stalled
            for each, state in later.states.items()
        )

    summary = tuple(map(cluster.explain_superseded, cluster.superseded))
    explanation = (*(summary or (phrase("waits.leader"),)), *no_leader.phrases)
    return Wait(("cluster",), Reason(explanation, no_leader.fixes), over, main=True)


def _explain_denials(
    cluster: ClusterView, node: Core, others: Sequence[NodeId], replies: Mapping[NodeId, str]
) -> tuple[WaitPhrase, ...]:
    """Return phrases that explain why the nodes in `others` do not vote for `node`."""
    denied: dict[str, list[NodeId]] = {}
    for other in others:
        if replies.get(other) in DENIAL_PHRASES:
            why = DENIAL_PHRASES[replies[other]]
            if why == "loyal":
                why = _stickiness_reason(cluster.nodes[other].state)
            denied.setdefault(why, []).append(other)
    silent = [other for other in others if replies.get(other) not in DENIAL_PHRASES]
    explanation = (peers_phrase(why, group, node.id) for why, group in denied.items())
    return (*explanation, *cluster.explain_obstacles(node.id, silent))


def _stickiness_reason(state: NodeState) -> str:
    """Return a code for why a node denies all votes.

    It is "leads" for a leader, "loyal" after recent leader contact, or "bound" if the node may have
    acknowledged a lease before it restarted or before its current term.
    """
    if is_leader(state):
        return "leads"
    return "loyal" if state.volatile.leader_id is not None else "bound"


def candidate_waits(cluster: ClusterView, no_leader: Reason | None) -> Iterator[Wait]:
    """Yield a diagnosis for each candidate or pre-candidate, explaining which votes it lacks."""
    for node_id, node in cluster.nodes.items():
        votes = node.state.candidate
        if votes is None or not cluster.is_up(node_id):
            continue
        denied = dict.fromkeys(votes.votes_refused, "refused")
        statuses = {**denied, **dict.fromkeys(votes.votes_granted, "granted")}
        tallies = election_tallies(node, statuses, "open")
        missing = missing_members(tallies, "granted")
        if not missing:
            continue  # it has won and is about to become leader
        silent = [each for each in missing if cluster.obstacle(node_id, each) == "silent"]
        asked = [each for each in missing if each != node_id and (each in denied or each in silent)]
        replies = {each: _simulate_vote(cluster, node, each) for each in asked}
        lost = [each for each in silent if replies.get(each) == "granted"]
        others = [each for each in missing if each not in lost]
        is_hopeless = bool(cluster.explain_shortfall(node_id, tallies, "granted"))
        view = cluster.without_messages() if is_hopeless else cluster
        explanation = (
            *_explain_votes(node, tallies),
            *_explain_denials(view, node, others, replies),
        )
        if lost and node_id not in cluster.situation.stalled:  # else it may not have asked yet
            explanation = (*explanation, peers_phrase("lost", lost, node_id))
        again: CommandSequence = ({"timeout": node_id},)
        leader = cluster.leader_of(node_id)
        fixes = (
            (*cluster.reconnect_commands(leader.id, node_id), heartbeat_command(leader.id))
            if leader
            else again,
            again,
            *(no_leader.fixes if no_leader else ()),
            (*cluster.quorum_commands(node_id, tallies, "granted"), *again * MAX_TIMEOUTS),
        )
        reason = Reason(explanation, fixes, tallies)
        yield Wait(("node", node_id), reason, _has_leader_predicate(node_id), main=True)


def _simulate_vote(cluster: ClusterView, node: Core, voter: NodeId) -> str:
    """Simulate a candidate's vote request on a copy of `voter`, and return the reply's reason code."""
    log, term = node.state.persistent.log, current_term(node)
    request: RequestVote | PreVote = RequestVote(term, node.id, log.last_index, log.last_term)
    if node.state.role is Role.PRECANDIDATE:
        request = PreVote(term + 1, node.id, log.last_index, log.last_term)
    copy = cluster.resume(voter, cluster.nodes[voter].state)
    for _, _, message in sent_messages(voter, copy.receive(node.id, request)):
        if isinstance(message, RequestVoteReply | PreVoteReply):
            return message.reason
    return ""


def _explain_votes(node: Core, tallies: Sequence[Tally]) -> Iterator[WaitPhrase]:
    """Yield a phrase with the votes received and needed, for each member set that lacks a quorum."""
    stem = "waits.votes.pre" if node.state.role is Role.PRECANDIDATE else "waits.votes"
    suffixes = ("",) if len(tallies) == 1 else (".new", ".old")
    for suffix, count in zip(suffixes, tallies, strict=True):
        granted = count_with_status(count, "granted")
        if granted < count.needed:
            yield phrase(f"{stem}{suffix}", node=node.id, have=granted, needed=count.needed)


def _has_leader_predicate(node_id: NodeId) -> Callable[[GlobalState], bool]:
    def over(later: GlobalState) -> bool:
        state = later.states[node_id]
        return is_leader(state) or state.volatile.leader_id is not None

    return over

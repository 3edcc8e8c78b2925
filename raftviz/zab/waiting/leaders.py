"""Explanations of ZAB leader election, and of what each node is waiting for."""

from __future__ import annotations

from collections.abc import Callable, Iterator

from raftviz.protocols.base import NodeId
from raftviz.protocols.connections import all_delivered, count_with_status, heartbeat_command
from raftviz.protocols.waits import (
    CommandSequence,
    PhraseParam,
    Reason,
    Situation,
    Tally,
    Wait,
    WaitPhrase,
    phrase,
)
from raftviz.zab.node import ZabNode
from raftviz.zab.state import Phase
from raftviz.zab.waiting.cluster_view import (
    ClusterView,
    epoch_of,
    is_leader,
    knows_committed,
    quorum_tally,
)


def explain_no_leader(cluster: ClusterView) -> Reason:
    """Explain, for a cluster without a leader, which node could become one and what that requires."""
    running = [node_id for node_id in cluster.nodes if node_id not in cluster.situation.stalled]
    best = min(running or cluster.nodes, key=lambda each: len(cluster.majority_commands(each)))
    reconnect = cluster.majority_commands(best)
    ways: tuple[CommandSequence, ...] = ((*reconnect, *cluster.election_commands()),)
    if reconnect:
        members = cluster.nodes[best].members
        explanation = phrase("zab.waits.leader.majority", members=members)
        return Reason((explanation, *cluster.explain_unreachable(best)), ways)
    if cluster.elected is not None:
        why = _explain_prospective_leader(cluster, cluster.elected)
        return Reason(why.said, ways, why.counts)
    explanation = phrase("zab.waits.leader.timer")
    return Reason((explanation, *cluster.explain_next_election()), ways)


def _explain_prospective_leader(cluster: ClusterView, node: ZabNode) -> Reason:
    """Explain which replies a prospective leader still needs after winning the vote."""
    agreed = node.state.search.agreed
    tally = quorum_tally(node, agreed)
    params: dict[str, PhraseParam] = {
        "node": node.id,
        "have": max(1, count_with_status(tally, "counted")),
        "needed": node.quorum_size,
    }
    explanation = phrase(f"zab.waits.answers.{node.phase.value}", **params)
    return Reason((explanation, *cluster.explain_missing(node.id, tally)), (), (tally,))


def cluster_wait(cluster: ClusterView, no_leader: Reason | None) -> Wait:
    """Return the cluster-wide diagnosis: there is no leader, or the leader is blocked or idle."""
    leader = cluster.leader
    if leader is None:
        assert no_leader is not None
        explanation = (phrase("zab.waits.leader"), *no_leader.said)
        return Wait(
            ("cluster",), Reason(explanation, no_leader.ways), _has_running_leader, main=True
        )
    params: dict[str, PhraseParam] = {"node": leader.id, "epoch": epoch_of(leader)}
    reconnect, stalled = cluster.majority_commands(leader.id), cluster.stall_reason(leader.id)
    unreachable = [peer for peer in leader.peers if cluster.reconnect_commands(leader.id, peer)]
    rejecting = [peer for peer in leader.peers if cluster.obstacle(leader.id, peer) == "zab.epoch"]
    arriving = not reconnect and cluster.has_in_flight
    if stalled is not None:
        reason = [phrase(f"zab.waits.leader.{stalled}", **params)]
    elif len(unreachable) + len(rejecting) > len(leader.members) - leader.quorum_size:
        others = cluster.explain_obstacles(leader.id, rejecting)
        reason = [
            phrase("zab.waits.leader.alone", **params),
            *cluster.explain_unreachable(leader.id),
            *others,
        ]
    else:
        reason = [phrase("zab.waits.messages" if arriving else "zab.waits.idle", **params)]
    index = max(node.state.volatile.commit_index for node in cluster.nodes.values())
    over = all_delivered if arriving else _commits_past_predicate(index)
    ways = ((*reconnect, heartbeat_command(leader.id)), (*reconnect, cluster.write_command()))
    return Wait(("cluster",), Reason(tuple(reason), ways), over, main=True)


def _has_running_leader(later: Situation) -> bool:
    return any(
        is_leader(state) and each not in later.stalled for each, state in later.states.items()
    )


def _commits_past_predicate(index: int) -> Callable[[Situation], bool]:
    return lambda later: any(state.volatile.commit_index > index for state in later.states.values())


def node_waits(cluster: ClusterView, no_leader: Reason | None) -> Iterator[Wait]:
    """Yield a diagnosis of what each running node is waiting for."""
    for node_id, node in cluster.nodes.items():
        if node_id not in cluster.situation.stalled:
            yield (
                _leader_wait(cluster, node)
                if is_leader(node.state)
                else _follower_wait(cluster, node, no_leader)
            )


def _leader_wait(cluster: ClusterView, node: ZabNode) -> Wait:
    """Return the diagnosis for a leader, saying that it is idle or superseded by a newer leader."""
    leader = cluster.leader_of(node)
    assert leader is not None
    topic = ("node", node.id)
    if leader is node:
        manual = (phrase("timer.hand"),) if cluster.situation.manual_timers else ()
        explanation = phrase("zab.waits.leader.idle", node=node.id)
        return Wait(topic, Reason((explanation, *manual)), lambda _: False)
    epochs = {"own": epoch_of(node), "epoch": epoch_of(leader)}
    explanation = phrase("zab.waits.leader.old", node=node.id, leader=leader.id, **epochs)
    reason = Reason(
        (explanation, *cluster.explain_awaited(leader.id, [node.id])),
        (cluster.catch_up_commands(leader.id, node.id),),
    )
    return Wait(topic, reason, lambda later: not is_leader(later.states[node.id]))


def _follower_wait(cluster: ClusterView, node: ZabNode, no_leader: Reason | None) -> Wait:
    """Return the diagnosis of what a node that is not an established leader awaits in its phase."""
    node_id, leader = node.id, cluster.leader_of(node)
    topic = ("node", node_id)
    ways: tuple[CommandSequence, ...] = no_leader.ways if no_leader else ()
    if leader is not None:
        ways = (cluster.catch_up_commands(leader.id, node_id), ({"timeout": node_id},))
    search = node.state.search
    counts: tuple[Tally, ...] = ()
    explanation: tuple[WaitPhrase, ...]
    vote = search.vote.node if search.vote else ""
    if node.state.leadership is not None:
        why = _explain_prospective_leader(cluster, node)
        return Wait(
            topic, Reason(why.said, ways, why.counts), _has_leader_predicate(node_id), main=True
        )
    if search.phase is Phase.ELECTION:
        tally = quorum_tally(node, search.agreed)
        params: dict[str, PhraseParam] = {
            "node": node_id,
            "have": count_with_status(tally, "counted"),
            "needed": node.quorum_size,
        }
        explanation = (phrase("zab.waits.fresh", node=node_id),)
        if vote:
            key = "zab.waits.votes.self" if vote == node_id else "zab.waits.votes"
            explanation = (
                phrase(key, vote=vote, **params),
                *cluster.explain_missing(node_id, tally),
            )
            counts = (tally,)
    elif search.phase is not Phase.BROADCAST:
        key = f"zab.waits.follower.{search.phase.value}"
        explanation = (
            phrase(key, node=node_id, leader=vote),
            *cluster.explain_obstacles(node_id, [vote]),
        )
    elif leader is None or vote != leader.id:
        key = "zab.waits.fresh" if vote == node_id else "zab.waits.follower.lost"
        explanation = (phrase(key, node=node_id, leader=vote),)
    else:
        return _broadcast_phase_wait(cluster, node, leader)
    reason = Reason((*explanation, *cluster.explain_next_election()), ways, counts)
    return Wait(topic, reason, _has_leader_predicate(node_id), main=bool(counts))


def _broadcast_phase_wait(cluster: ClusterView, node: ZabNode, leader: ZabNode) -> Wait:
    node_id, last = node.id, leader.state.volatile.commit_index
    params: dict[str, PhraseParam] = {"node": node_id, "leader": leader.id}
    if knows_committed(node, last):
        manual = (phrase("timer.hand"),) if cluster.situation.manual_timers else ()
        explanation = phrase("zab.waits.follower.idle", **params)
        return Wait(("node", node_id), Reason((explanation, *manual)), lambda _: False)
    held = node.state.volatile.commit_index
    key = "zab.waits.follower.behind" if held else "zab.waits.follower.new"
    explanation = phrase(key, have=held, last=last, **params)
    reason = Reason(
        (explanation, *cluster.explain_awaited(leader.id, [node_id])),
        (cluster.catch_up_commands(leader.id, node_id),),
    )
    return Wait(
        ("node", node_id), reason, lambda later: later.states[node_id].volatile.commit_index >= last
    )


def _has_leader_predicate(node_id: NodeId) -> Callable[[Situation], bool]:
    """Return a predicate that tests whether a node is, or follows, a running leader."""

    def over(later: Situation) -> bool:
        leader = later.states[node_id].volatile.leader_id
        return (
            leader in later.states
            and leader not in later.stalled
            and is_leader(later.states[leader])
        )

    return over

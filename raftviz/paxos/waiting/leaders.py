"""Explanations of Multi-Paxos leader election, and of what each node is waiting for."""

from __future__ import annotations

from collections.abc import Callable, Iterator

from raftviz.paxos.node import PaxosNode
from raftviz.paxos.state import Role
from raftviz.paxos.waiting.cluster_view import (
    MAX_TIMEOUTS,
    ClusterView,
    ballot_of,
    is_leader,
    knows_chosen,
    knows_chosen_predicate,
    promise_tally,
    tally_params,
)
from raftviz.protocols.base import NodeId
from raftviz.protocols.connections import (
    all_delivered,
    heartbeat_command,
    peers_phrase,
    sent_messages,
    simulate_exchange,
    timeout_command,
)
from raftviz.protocols.node import ELECTION
from raftviz.protocols.waits import CommandSequence, Reason, Situation, Wait, phrase


def timeouts_to_lead(cluster: ClusterView, node_id: NodeId) -> int | None:
    """Return how many phase 1 attempts a node needs to become leader, or None if it cannot.

    The attempts are simulated on copies of all nodes.
    """
    copies = {each: cluster.resume(each, node.state) for each, node in cluster.nodes.items()}
    candidate = copies[node_id]
    for timeouts in range(1, MAX_TIMEOUTS + 1):
        messages = sent_messages(node_id, candidate.timer(ELECTION))
        for _ in simulate_exchange(copies.__getitem__, messages, cluster.can_reach):
            if is_leader(candidate.state):
                break
        if is_leader(candidate.state):
            return timeouts
    return None


def explain_no_leader(cluster: ClusterView) -> Reason:
    """Explain, for a cluster without a leader, which node could become one and what that requires."""
    running = [node_id for node_id in cluster.nodes if node_id not in cluster.situation.stalled]
    found = {node_id: timeouts_to_lead(cluster, node_id) for node_id in running}
    winners = {node_id: times for node_id, times in found.items() if times is not None}
    first = min(winners, key=winners.__getitem__, default=None)
    ways = tuple(
        sorted(
            (
                (*cluster.majority_commands(each), *_timeout_commands(each, MAX_TIMEOUTS))
                for each in cluster.nodes
            ),
            key=len,
        )
    )
    if first is not None:
        ways = (_timeout_commands(first, winners[first]),)
    preparing = [each for each in running if cluster.nodes[each].state.role is Role.PREPARING]
    if preparing and cluster.has_in_flight:
        return Reason((peers_phrase("paxos.asks", preparing, ""),), ways)
    if first is not None:
        explanation = phrase("paxos.waits.leader.timer", node=first)
        return Reason((explanation, *cluster.explain_next_election()), ways)
    if not running:
        explanation = phrase("paxos.waits.leader.none")
        return Reason((explanation, *cluster.explain_unreachable(next(iter(cluster.nodes)))), ways)
    best = min(running, key=lambda each: len(cluster.majority_commands(each)))
    explanation = phrase("paxos.waits.leader.promises", members=cluster.nodes[best].members)
    return Reason((explanation, *cluster.explain_unreachable(best)), ways)


def _timeout_commands(node_id: NodeId, times: int) -> CommandSequence:
    return (timeout_command(node_id),) * times


def cluster_wait(cluster: ClusterView, no_leader: Reason | None) -> Wait:
    """Return the cluster-wide diagnosis: there is no leader, or the leader is blocked or idle."""
    if no_leader is not None:
        explanation = (phrase("paxos.waits.leader"), *no_leader.said)
        return Wait(
            ("cluster",), Reason(explanation, no_leader.ways), _has_running_leader, main=True
        )
    leader = cluster.leader
    assert leader is not None
    params = {"node": leader.id, "term": str(ballot_of(leader))}
    reconnect = cluster.majority_commands(leader.id)
    stalled = cluster.stall_reason(leader.id)
    arriving = not reconnect and cluster.has_in_flight
    if stalled is not None:
        reason = [phrase(f"paxos.waits.leader.{stalled}", **params)]
    elif reconnect:
        reason = [
            phrase("paxos.waits.leader.alone", **params),
            *cluster.explain_unreachable(leader.id),
        ]
    else:
        reason = [phrase("paxos.waits.messages" if arriving else "paxos.waits.idle", **params)]
    index = max(node.state.volatile.commit_index for node in cluster.nodes.values())
    over = all_delivered if arriving else _chooses_past_predicate(index)
    ways = ((*reconnect, heartbeat_command(leader.id)), (*reconnect, cluster.write_command()))
    return Wait(("cluster",), Reason(tuple(reason), ways), over, main=True)


def _has_running_leader(later: Situation) -> bool:
    return any(
        is_leader(state) and each not in later.stalled for each, state in later.states.items()
    )


def _chooses_past_predicate(index: int) -> Callable[[Situation], bool]:
    return lambda later: any(state.volatile.commit_index > index for state in later.states.values())


def node_waits(cluster: ClusterView, no_leader: Reason | None) -> Iterator[Wait]:
    """Yield a diagnosis of what each running node is waiting for."""
    for node_id, node in cluster.nodes.items():
        if node_id in cluster.situation.stalled:
            continue
        if node.state.role is Role.PREPARING:
            yield _preparing_wait(cluster, node, no_leader)
        elif no_leader is not None:
            explanation = phrase("paxos.waits.follower", node=node_id)
            why = Reason((explanation, *no_leader.said), no_leader.ways)
            yield Wait(("node", node_id), why, _has_leader_predicate(node_id))
        elif cluster.leader is not None:
            yield _wait_under_leader(cluster, node, cluster.leader_of(node, cluster.leader))


def _preparing_wait(cluster: ClusterView, node: PaxosNode, no_leader: Reason | None) -> Wait:
    """Return the diagnosis for a proposer in phase 1, explaining which promises it lacks."""
    node_id, leader = node.id, cluster.leader
    tally = promise_tally(cluster, node)
    explanation = phrase(
        "paxos.waits.promises.lead", node=node_id, **tally_params(tally, "granted")
    )
    again = _timeout_commands(node_id, 1)
    ways = (
        (*cluster.reconnect_commands(leader.id, node_id), heartbeat_command(leader.id))
        if leader
        else again,
        again,
        *(no_leader.ways if no_leader else ()),
        (*cluster.majority_commands(node_id), *_timeout_commands(node_id, MAX_TIMEOUTS)),
    )
    reason = Reason(
        (explanation, *cluster.explain_missing(node_id, tally, "granted")), ways, (tally,)
    )
    return Wait(("node", node_id), reason, _has_leader_predicate(node_id), main=True)


def _has_leader_predicate(node_id: NodeId) -> Callable[[Situation], bool]:
    """Return a predicate that tests whether a node is, or follows, a running leader.

    A late message from a former leader does not count.
    """

    def over(later: Situation) -> bool:
        leader = later.states[node_id].volatile.leader_id
        return (
            leader in later.states
            and leader not in later.stalled
            and is_leader(later.states[leader])
        )

    return over


def _wait_under_leader(cluster: ClusterView, node: PaxosNode, leader: PaxosNode) -> Wait:
    """Return the diagnosis for a node in a cluster that has a leader.

    It says that the node is a stale leader, is lagging or is idle.
    """
    node_id, last = node.id, leader.state.volatile.commit_index
    topic = ("node", node_id)
    if node is not leader and is_leader(node.state):
        params = {"own": ballot_of(node), "term": ballot_of(leader)}
        explanation = phrase("paxos.waits.leader.old", node=node_id, leader=leader.id, **params)
        why = Reason(
            (explanation, *cluster.explain_awaited(leader.id, [node_id])),
            (cluster.catch_up_commands(leader.id, node_id),),
        )
        return Wait(topic, why, lambda later: not is_leader(later.states[node_id]))
    if not knows_chosen(node, last):
        held = node.state.volatile.commit_index
        key = "paxos.waits.follower.behind" if held else "paxos.waits.follower.new"
        explanation = phrase(key, node=node_id, leader=leader.id, have=held, last=last)
        why = Reason(
            (explanation, *cluster.explain_awaited(leader.id, [node_id])),
            (cluster.catch_up_commands(leader.id, node_id),),
        )
        return Wait(topic, why, knows_chosen_predicate(node_id, last))
    manual = (phrase("timer.hand"),) if cluster.situation.manual_timers else ()
    key = "paxos.waits.leader.idle" if node is leader else "paxos.waits.follower.idle"
    return Wait(
        topic, Reason((phrase(key, node=node_id, leader=leader.id), *manual)), lambda _: False
    )

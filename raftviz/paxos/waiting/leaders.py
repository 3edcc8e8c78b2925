"""Explanations of Multi-Paxos leader election, and of what each node is waiting for."""

from __future__ import annotations

from collections.abc import Callable, Iterator

from raftviz.paxos.node import PaxosNode
from raftviz.paxos.state import Role
from raftviz.paxos.waiting.cluster_view import (
    TIMEOUTS_MAX,
    Picture,
    ballot_of,
    have_of,
    knows,
    knows_later,
    leads,
    promises,
)
from raftviz.protocols.base import NodeId
from raftviz.protocols.connections import beat, has_arrived, of_peers, sent, talk
from raftviz.protocols.server import ELECTION
from raftviz.protocols.waits import Reason, Situation, Wait, Way, said


def timeouts_to_lead(picture: Picture, server: NodeId) -> int | None:
    """Return how many phase 1 attempts a node needs to become leader, or None if it cannot.

    The attempts are simulated on copies of all nodes.
    """
    copies = {each: picture.resume(each, node.state) for each, node in picture.nodes.items()}
    candidate = copies[server]
    for timeouts in range(1, TIMEOUTS_MAX + 1):
        letters = sent(server, candidate.timer(ELECTION))
        for _ in talk(copies.__getitem__, letters, picture.reaches):
            if leads(candidate.state):
                break
        if leads(candidate.state):
            return timeouts
    return None


def outlook(picture: Picture) -> Reason:
    """Explain, for a cluster without a leader, which node could become one and what that requires."""
    running = [server for server in picture.nodes if server not in picture.situation.still]
    found = {server: timeouts_to_lead(picture, server) for server in running}
    winners = {server: times for server, times in found.items() if times is not None}
    first = min(winners, key=winners.__getitem__, default=None)
    ways = tuple(
        sorted(
            ((*picture.together(each), *_asked_for(each, TIMEOUTS_MAX)) for each in picture.nodes),
            key=len,
        )
    )
    if first is not None:
        ways = (_asked_for(first, winners[first]),)
    asking = [each for each in running if picture.nodes[each].state.role is Role.PREPARING]
    if asking and picture.is_under_way:
        return Reason((of_peers("paxos.asks", asking, ""),), ways)
    if first is not None:
        told = said("paxos.waits.leader.timer", node=first)
        return Reason((told, *picture.next_election()), ways)
    if not running:
        told = said("paxos.waits.leader.none")
        return Reason((told, *picture.between(next(iter(picture.nodes)))), ways)
    best = min(running, key=lambda each: len(picture.together(each)))
    told = said("paxos.waits.leader.promises", members=picture.nodes[best].members)
    return Reason((told, *picture.between(best)), ways)


def _asked_for(server: NodeId, times: int) -> Way:
    return ({"timeout": server},) * times


def of_the_cluster(picture: Picture, nobody: Reason | None) -> Wait:
    """Return the cluster-wide `Wait`: the cluster has no leader, or its leader is blocked or idle."""
    if nobody is not None:
        told = (said("paxos.waits.leader"), *nobody.said)
        return Wait(("cluster",), Reason(told, nobody.ways), _somebody_leads, main=True)
    leader = picture.leader
    assert leader is not None
    facts = {"node": leader.id, "term": str(ballot_of(leader))}
    together = picture.together(leader.id)
    still = picture.still(leader.id)
    arriving = not together and picture.is_under_way
    if still is not None:
        reason = [said(f"paxos.waits.leader.{still}", **facts)]
    elif together:
        reason = [said("paxos.waits.leader.alone", **facts), *picture.between(leader.id)]
    else:
        reason = [said("paxos.waits.messages" if arriving else "paxos.waits.idle", **facts)]
    index = max(node.state.volatile.commit_index for node in picture.nodes.values())
    over = has_arrived if arriving else _chooses_more(index)
    ways = ((*together, beat(leader.id)), (*together, picture.write()))
    return Wait(("cluster",), Reason(tuple(reason), ways), over, main=True)


def _somebody_leads(then: Situation) -> bool:
    return any(leads(state) and each not in then.still for each, state in then.states.items())


def _chooses_more(index: int) -> Callable[[Situation], bool]:
    return lambda then: any(state.volatile.commit_index > index for state in then.states.values())


def of_servers(picture: Picture, nobody: Reason | None) -> Iterator[Wait]:
    """Yield a `Wait` for each running node."""
    for server, node in picture.nodes.items():
        if server in picture.situation.still:
            continue
        if node.state.role is Role.PREPARING:
            yield _of_the_asking(picture, node, nobody)
        elif nobody is not None:
            told = said("paxos.waits.follower", node=server)
            why = Reason((told, *nobody.said), nobody.ways)
            yield Wait(("node", server), why, _has_a_leader(server))
        elif picture.leader is not None:
            yield _under(picture, node, picture.leader_of(node, picture.leader))


def _of_the_asking(picture: Picture, node: PaxosNode, nobody: Reason | None) -> Wait:
    """Return the `Wait` for a node in phase 1, explaining which promises it lacks."""
    server, leader = node.id, picture.leader
    counted = promises(picture, node)
    told = said("paxos.waits.promises.lead", node=server, **have_of(counted, "granted"))
    again = _asked_for(server, 1)
    ways = (
        (*picture.repairs(leader.id, server), beat(leader.id)) if leader else again,
        again,
        *(nobody.ways if nobody else ()),
        (*picture.together(server), *_asked_for(server, TIMEOUTS_MAX)),
    )
    reason = Reason((told, *picture.missing(server, counted, "granted")), ways, (counted,))
    return Wait(("node", server), reason, _has_a_leader(server), main=True)


def _has_a_leader(server: NodeId) -> Callable[[Situation], bool]:
    """Return a predicate that tests whether a node is, or follows, a running leader.

    A late message from a former leader does not count.
    """

    def over(then: Situation) -> bool:
        leader = then.states[server].volatile.leader_id
        return leader in then.states and leader not in then.still and leads(then.states[leader])

    return over


def _under(picture: Picture, node: PaxosNode, leader: PaxosNode) -> Wait:
    """Return the `Wait` for a node while a leader exists: it is a stale leader, lagging or idle."""
    server, last = node.id, leader.state.volatile.commit_index
    about = ("node", server)
    if node is not leader and leads(node.state):
        facts = {"own": ballot_of(node), "term": ballot_of(leader)}
        told = said("paxos.waits.leader.old", node=server, leader=leader.id, **facts)
        why = Reason(
            (told, *picture.awaited(leader.id, [server])), (picture.taught(leader.id, server),)
        )
        return Wait(about, why, lambda then: not leads(then.states[server]))
    if not knows(node, last):
        held = node.state.volatile.commit_index
        key = "paxos.waits.follower.behind" if held else "paxos.waits.follower.new"
        told = said(key, node=server, leader=leader.id, have=held, last=last)
        why = Reason(
            (told, *picture.awaited(leader.id, [server])), (picture.taught(leader.id, server),)
        )
        return Wait(about, why, knows_later(server, last))
    hand = (said("timer.hand"),) if picture.situation.by_hand else ()
    key = "paxos.waits.leader.idle" if node is leader else "paxos.waits.follower.idle"
    return Wait(about, Reason((said(key, node=server, leader=leader.id), *hand)), lambda _: False)

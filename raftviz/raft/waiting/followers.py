"""Explanations of why a follower lags behind, and of what an idle cluster is waiting for."""

from __future__ import annotations

from collections.abc import Callable, Iterator

from raftviz.protocols.base import NodeId
from raftviz.protocols.connections import beat, has_arrived
from raftviz.protocols.waits import Reason, Situation, Wait, Way, said
from raftviz.raft.core import TRANSFER, Core
from raftviz.raft.types import Index, Term
from raftviz.raft.waiting.cluster_view import Picture, counts, held_term, leads, term_of
from raftviz.raft.waiting.elections import TIMEOUTS_MAX
from raftviz.raft.waiting.entries import agreement_with


def of_followers(picture: Picture, nobody: Reason | None) -> Iterator[Wait]:
    """Yield a `Wait` for each running member, saying whether it is leaderless, lagging or idle."""
    for server, node in picture.nodes.items():
        if server in picture.situation.still or not node.configuration.members:
            continue
        if node is picture.leader:
            yield _at_ease(picture, server, "waits.leader.idle", server)
            continue
        if nobody is not None and node.state.candidate is None:
            why = Reason((said("waits.follower", node=server), *nobody.said), nobody.ways)
            yield Wait(("node", server), why, _has_a_leader(server))
        elif nobody is None:
            yield from _of_follower(picture, node)


def _has_a_leader(server: NodeId, term: Term = 0) -> Callable[[Situation], bool]:
    """Return a predicate that tests whether a node follows a running leader of `term` or later.

    A late message from a former leader does not count.
    """

    def over(then: Situation) -> bool:
        leader = then.states[server].volatile.leader_id
        if leader not in then.states or leader in then.still:
            return False
        state = then.states[leader]
        return leads(state) and state.persistent.current_term >= term

    return over


def _of_follower(picture: Picture, node: Core) -> Iterator[Wait]:
    """Yield a `Wait` saying whether a follower lags, does not follow the leader, or is idle."""
    leader = picture.leader
    if (
        leader is None
        or leader.state.leader is None
        or node.id not in leader.state.leader.next_index
    ):
        return
    log = leader.state.persistent.log
    same = agreement_with(picture.situation, node.state.persistent.log, log)
    follows = node.state.volatile.leader_id
    if same == log.last_index and follows == leader.id:
        yield _at_ease(picture, node.id, "waits.follower.idle", leader.id)
        return
    together = picture.repairs(leader.id, node.id)
    told_again: Way = (beat(leader.id), beat(leader.id))
    if same == log.last_index:
        if leads(node.state) and term_of(node) == term_of(leader):
            yield _at_ease(picture, node.id, "waits.leader.idle", node.id)
        elif node.state.candidate is None:
            yield _astray(picture, node, leader, (*together, *told_again))
        return
    told = said(
        "waits.follower.behind", node=node.id, leader=leader.id, have=same, last=log.last_index
    )
    anew: Way = ({"remove_node": node.id}, {"add_node": node.id})
    ways = ((*together, *told_again), (*together, *anew, *told_again))
    why = Reason((told, *picture.awaited(leader.id, [node.id])), ways)
    yield Wait(("node", node.id), why, _holds(node.id, log.last_index, log.last_term))


def _astray(picture: Picture, node: Core, leader: Core, way: Way) -> Wait:
    """Return the `Wait` for a node that has all the leader's entries but has not heard from it.

    The node is the leader of an earlier term, follows another leader, or follows none.
    """
    term, follows = term_of(leader), node.state.volatile.leader_id
    if leads(node.state):
        told = said(
            "waits.follower.leads", node=node.id, now=term_of(node), leader=leader.id, term=term
        )
    elif follows is None:
        told = said("waits.follower.none", node=node.id, leader=leader.id, term=term)
    else:
        told = said(
            "waits.follower.other", node=node.id, other=follows, leader=leader.id, term=term
        )
    again: Way = ({"timeout": leader.id},) * TIMEOUTS_MAX
    why = Reason(
        (told, *picture.awaited(leader.id, [node.id])), (way, (*way, *again, beat(leader.id)))
    )
    return Wait(("node", node.id), why, _has_a_leader(node.id, term))


def _at_ease(picture: Picture, server: NodeId, key: str, leader: NodeId) -> Wait:
    """Return the `Wait` for a healthy node, which is only waiting for its next timer."""
    hand = (said("timer.hand"),) if picture.situation.by_hand else ()
    why = Reason((said(key, node=server, leader=leader), *hand))
    return Wait(("node", server), why, lambda _: False)


def _holds(server: NodeId, index: Index, term: int) -> Callable[[Situation], bool]:
    """Return a predicate that tests whether a node holds the entry with this index and term."""

    def over(then: Situation) -> bool:
        log = then.states[server].persistent.log
        return log.last_index >= index and held_term(then, log, index) in (term, None)

    return over


def of_the_idle(picture: Picture) -> Wait:
    """Return the cluster-wide `Wait` for a cluster whose leader is blocked or idle."""
    leader = picture.leader
    assert leader is not None
    alone = counts(leader, {leader.id: "counted"})
    together = picture.reunion(leader.id, alone, "counted")
    still = picture.still(leader.id)
    others = [each for each in leader.peers if picture.repairs(leader.id, each)]
    facts = {"node": leader.id, "term": str(term_of(leader))}
    ways: tuple[Way, ...] = ((*together, picture.write()),)
    if still is not None:
        told = [said(f"waits.leader.{still}", **facts)]
    elif leader.state.leader is not None and leader.state.leader.transfer_to is not None:
        told = [said("waits.leader.transfer", **facts)]
        ways = (({"timer": {"node": leader.id, "name": TRANSFER}}, *ways[0]),)
    elif together:
        told = [said("waits.leader.alone", **facts), *picture.obstacles(leader.id, others)]
    elif picture.is_under_way:
        told = [said("waits.idle.messages")]
    else:
        told = [said("waits.idle", **facts)]
    why = Reason(tuple(told), ways)
    over = _commits_more(max(node.state.volatile.commit_index for node in picture.nodes.values()))
    if not together and picture.is_under_way:
        over = has_arrived
    return Wait(("cluster",), why, over, main=True)


def _commits_more(index: Index) -> Callable[[Situation], bool]:
    return lambda then: any(state.volatile.commit_index > index for state in then.states.values())

"""Explanations of what blocks a membership change, a joining node or a leadership transfer."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence

from raftviz.protocols.base import NodeId
from raftviz.protocols.connections import beat
from raftviz.protocols.waits import Reason, Situation, Wait, said
from raftviz.raft import membership
from raftviz.raft.core import TRANSFER, Core
from raftviz.raft.state import LeaderState, MembershipChange, NodeState
from raftviz.raft.waiting import entries
from raftviz.raft.waiting.cluster_view import Picture, leads, log_end


def of_changes(picture: Picture, nobody: Reason | None) -> Iterator[Wait]:
    """Yield a `Wait` for the membership change in progress, if any.

    The change is read from the leader or, if there is none, from the node with the most up-to-date
    log.
    """
    running = [node for node in picture.nodes.values() if node.id not in picture.situation.still]
    node = picture.leader or max(running, key=log_end, default=None)
    if node is None:
        return
    leader = node.state.leader
    members = node.configuration.members
    if leader is not None and leader.change is not None:
        members = leader.change.members
        why = _catching_up(picture, node, leader, leader.change)
    elif not membership.is_settled(node.state):
        index = node.state.persistent.log.configuration_index
        if nobody is not None and index <= picture.situation.last_confirmed:
            return  # the change was committed, but no node remembers that
        configuration = node.configuration
        joint = ".joint" if configuration.old else ""
        told = said(
            f"waits.members{joint}",
            members=configuration.members,
            old=configuration.old,
            index=index,
        )
        found = entries.reason(picture, node, index, nobody)
        more = (each for each in found.said if each.key != "waits.entry")  # redundant here
        why = Reason((told, *more), found.ways, found.counts, found.terms)
    else:
        return
    yield Wait(("members",), why, _are_in_force(members), main=True)


def _are_in_force(members: Sequence[NodeId]) -> Callable[[Situation], bool]:
    """Return a predicate that tests whether any node has committed exactly these members."""

    def knows(state: NodeState) -> bool:
        now = state.persistent.log.configuration
        return now is not None and now.members == tuple(members) and membership.is_settled(state)

    return lambda then: any(knows(state) for state in then.states.values())


def _catching_up(
    picture: Picture, node: Core, leader: LeaderState, change: MembershipChange
) -> Reason:
    """Explain a membership change that waits for new nodes to catch up (dissertation §4.2.1)."""
    behind = [each for each in change.joining if leader.match_index[each] < change.target]
    told = said(
        "waits.members.joining",
        members=change.joining,
        node=node.id,
        have=min(leader.match_index[each] for each in change.joining),
        last=change.target,
    )
    repairs = tuple(each for server in behind for each in picture.repairs(node.id, server))
    ways = ((*repairs, beat(node.id), beat(node.id)),)
    return Reason((told, *picture.awaited(node.id, behind)), ways)


def of_outsiders(picture: Picture) -> Iterator[Wait]:
    """Yield a `Wait` for each node outside the leader's cluster: not yet added, or removed."""
    leader = picture.leader
    if leader is None or leader.state.leader is None:
        return
    for server, node in picture.nodes.items():
        if server != leader.id and server not in leader.state.leader.next_index:
            key = "waits.outside.left" if node.configuration.members else "waits.outside"
            told = said(key, node=server, leader=leader.id)
            together = picture.repairs(leader.id, server)
            between = picture.obstacles(leader.id, [server]) if together else ()
            why = Reason((told, *between), ((*together, {"add_node": server}),))
            yield Wait(("node", server), why, _follows(server))


def _follows(server: NodeId) -> Callable[[Situation], bool]:
    """Return a predicate that tests whether the latest leader can replicate to a node.

    The node must be a reachable follower, because a leader gives up on a learner that does not
    reply.
    """

    def over(then: Situation) -> bool:
        leaders = [each for each, state in then.states.items() if leads(state)]
        leader = max(leaders, key=lambda each: _term(then, each), default=server)
        return (
            leader != server
            and server in then.states[leader].leader.next_index
            and then.still.keys().isdisjoint((leader, server))
            and {(leader, server), (server, leader)}.isdisjoint(then.cuts)
        )

    return over


def _term(then: Situation, server: NodeId) -> int:
    term: int = then.states[server].persistent.current_term
    return term


def of_transfers(picture: Picture) -> Iterator[Wait]:
    """Yield a `Wait` for the leadership transfer in progress, if any (dissertation §3.10)."""
    leader = picture.leader
    state = leader.state.leader if leader else None
    if leader is None or state is None or state.transfer_to is None:
        return
    target, last = state.transfer_to, leader.state.persistent.log.last_index
    match = state.match_index.get(target, 0)
    key = "waits.transfer" if match == last else "waits.transfer.behind"
    told = said(key, leader=leader.id, node=target, have=match, last=last)
    ways = (
        (*picture.repairs(leader.id, target), beat(leader.id)),
        ({"timer": {"node": leader.id, "name": TRANSFER}},),
    )

    def over(then: Situation) -> bool:
        now = then.states[leader.id]
        return not leads(now) or now.leader.transfer_to is None

    why = Reason((told, *picture.awaited(leader.id, [target])), ways)
    yield Wait(("node", leader.id), why, over, main=True)

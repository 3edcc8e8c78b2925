"""Explanations of ZAB leader election, and of what each node is waiting for."""

from __future__ import annotations

from collections.abc import Callable, Iterator

from raftviz.protocols.base import NodeId
from raftviz.protocols.connections import beat, has_arrived, have
from raftviz.protocols.waits import Count, Fact, Reason, Said, Situation, Wait, Way, said
from raftviz.zab.node import ZabNode
from raftviz.zab.state import Phase
from raftviz.zab.waiting.cluster_view import Picture, count, epoch_of, knows, leads


def outlook(picture: Picture) -> Reason:
    """Explain, for a cluster without a leader, which node could become one and what that requires."""
    running = [server for server in picture.nodes if server not in picture.situation.still]
    best = min(running or picture.nodes, key=lambda each: len(picture.together(each)))
    together = picture.together(best)
    ways: tuple[Way, ...] = ((*together, *picture.election()),)
    if together:
        members = picture.nodes[best].members
        told = said("zab.waits.leader.majority", members=members)
        return Reason((told, *picture.between(best)), ways)
    if picture.elected is not None:
        why = _of_the_elected(picture, picture.elected)
        return Reason(why.said, ways, why.counts)
    told = said("zab.waits.leader.timer")
    return Reason((told, *picture.next_election()), ways)


def _of_the_elected(picture: Picture, node: ZabNode) -> Reason:
    """Explain which replies a prospective leader still needs after winning the vote."""
    agreed = node.state.search.agreed
    counted = count(node, agreed)
    facts: dict[str, Fact] = {
        "node": node.id,
        "have": max(1, have(counted, "counted")),
        "needed": node.needed,
    }
    told = said(f"zab.waits.answers.{node.phase.value}", **facts)
    return Reason((told, *picture.missing(node.id, counted)), (), (counted,))


def of_the_cluster(picture: Picture, nobody: Reason | None) -> Wait:
    """Return the cluster-wide `Wait`: the cluster has no leader, or its leader is blocked or idle."""
    leader = picture.leader
    if leader is None:
        assert nobody is not None
        told = (said("zab.waits.leader"), *nobody.said)
        return Wait(("cluster",), Reason(told, nobody.ways), _somebody_leads, main=True)
    facts: dict[str, Fact] = {"node": leader.id, "epoch": epoch_of(leader)}
    together, still = picture.together(leader.id), picture.still(leader.id)
    lacking = [peer for peer in leader.peers if picture.repairs(leader.id, peer)]
    refusing = [peer for peer in leader.peers if picture.obstacle(leader.id, peer) == "zab.epoch"]
    arriving = not together and picture.is_under_way
    if still is not None:
        reason = [said(f"zab.waits.leader.{still}", **facts)]
    elif len(lacking) + len(refusing) > len(leader.members) - leader.needed:
        others = picture.obstacles(leader.id, refusing)
        reason = [said("zab.waits.leader.alone", **facts), *picture.between(leader.id), *others]
    else:
        reason = [said("zab.waits.messages" if arriving else "zab.waits.idle", **facts)]
    index = max(node.state.volatile.commit_index for node in picture.nodes.values())
    over = has_arrived if arriving else _commits_more(index)
    ways = ((*together, beat(leader.id)), (*together, picture.write()))
    return Wait(("cluster",), Reason(tuple(reason), ways), over, main=True)


def _somebody_leads(then: Situation) -> bool:
    return any(leads(state) and each not in then.still for each, state in then.states.items())


def _commits_more(index: int) -> Callable[[Situation], bool]:
    return lambda then: any(state.volatile.commit_index > index for state in then.states.values())


def of_servers(picture: Picture, nobody: Reason | None) -> Iterator[Wait]:
    """Yield a `Wait` for each running node."""
    for server, node in picture.nodes.items():
        if server not in picture.situation.still:
            yield (
                _under(picture, node)
                if leads(node.state)
                else _of_a_follower(picture, node, nobody)
            )


def _under(picture: Picture, node: ZabNode) -> Wait:
    """Return the `Wait` for a leader, which is either idle or superseded by a newer leader."""
    leader = picture.leader_of(node)
    assert leader is not None
    about = ("node", node.id)
    if leader is node:
        hand = (said("timer.hand"),) if picture.situation.by_hand else ()
        told = said("zab.waits.leader.idle", node=node.id)
        return Wait(about, Reason((told, *hand)), lambda _: False)
    epochs = {"own": epoch_of(node), "epoch": epoch_of(leader)}
    told = said("zab.waits.leader.old", node=node.id, leader=leader.id, **epochs)
    reason = Reason(
        (told, *picture.awaited(leader.id, [node.id])), (picture.taught(leader.id, node.id),)
    )
    return Wait(about, reason, lambda then: not leads(then.states[node.id]))


def _of_a_follower(picture: Picture, node: ZabNode, nobody: Reason | None) -> Wait:
    """Return the `Wait` for a node that is not an established leader, according to its phase."""
    server, leader = node.id, picture.leader_of(node)
    about = ("node", server)
    ways: tuple[Way, ...] = nobody.ways if nobody else ()
    if leader is not None:
        ways = (picture.taught(leader.id, server), ({"timeout": server},))
    search = node.state.search
    counts: tuple[Count, ...] = ()
    told: tuple[Said, ...]
    vote = search.vote.node if search.vote else ""
    if node.state.leadership is not None:
        why = _of_the_elected(picture, node)
        return Wait(about, Reason(why.said, ways, why.counts), _has_a_leader(server), main=True)
    if search.phase is Phase.ELECTION:
        counted = count(node, search.agreed)
        facts: dict[str, Fact] = {
            "node": server,
            "have": have(counted, "counted"),
            "needed": node.needed,
        }
        told = (said("zab.waits.fresh", node=server),)
        if vote:
            key = "zab.waits.votes.self" if vote == server else "zab.waits.votes"
            told = (said(key, vote=vote, **facts), *picture.missing(server, counted))
            counts = (counted,)
    elif search.phase is not Phase.BROADCAST:
        key = f"zab.waits.follower.{search.phase.value}"
        told = (said(key, node=server, leader=vote), *picture.obstacles(server, [vote]))
    elif leader is None or vote != leader.id:
        key = "zab.waits.fresh" if vote == server else "zab.waits.follower.lost"
        told = (said(key, node=server, leader=vote),)
    else:
        return _in_the_broadcast(picture, node, leader)
    reason = Reason((*told, *picture.next_election()), ways, counts)
    return Wait(about, reason, _has_a_leader(server), main=bool(counts))


def _in_the_broadcast(picture: Picture, node: ZabNode, leader: ZabNode) -> Wait:
    server, last = node.id, leader.state.volatile.commit_index
    facts: dict[str, Fact] = {"node": server, "leader": leader.id}
    if knows(node, last):
        hand = (said("timer.hand"),) if picture.situation.by_hand else ()
        told = said("zab.waits.follower.idle", **facts)
        return Wait(("node", server), Reason((told, *hand)), lambda _: False)
    held = node.state.volatile.commit_index
    key = "zab.waits.follower.behind" if held else "zab.waits.follower.new"
    told = said(key, have=held, last=last, **facts)
    reason = Reason(
        (told, *picture.awaited(leader.id, [server])), (picture.taught(leader.id, server),)
    )
    return Wait(
        ("node", server), reason, lambda then: then.states[server].volatile.commit_index >= last
    )


def _has_a_leader(server: NodeId) -> Callable[[Situation], bool]:
    """Return a predicate that tests whether a node is, or follows, a running leader."""

    def over(then: Situation) -> bool:
        leader = then.states[server].volatile.leader_id
        return leader in then.states and leader not in then.still and leads(then.states[leader])

    return over

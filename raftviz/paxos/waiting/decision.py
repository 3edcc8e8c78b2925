"""Explanations of why single-decree Paxos has not chosen a value, or a node has not learned it."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import replace

from raftviz.paxos.ballots import place_of
from raftviz.paxos.decision import SLOT, DecisionNode
from raftviz.paxos.node import PaxosNode
from raftviz.paxos.state import Role
from raftviz.paxos.waiting.cluster_view import (
    TIMEOUTS_MAX,
    Picture,
    acceptances,
    ballot_of,
    forgotten,
    have_of,
    knows,
    knows_later,
    promises,
)
from raftviz.protocols.base import NodeId
from raftviz.protocols.connections import beat
from raftviz.protocols.waits import Reason, Said, Situation, Wait, Way, said


def is_trying(node: PaxosNode) -> bool:
    """Return whether a node has a client waiting for a value to be chosen or learned."""
    return isinstance(node, DecisionNode) and node.is_open


def of_the_cluster(picture: Picture) -> Wait:
    """Return the cluster-wide `Wait`, which says whether a value is chosen and learned."""
    ignorant = [server for server, node in picture.nodes.items() if not knows(node, SLOT)]
    chosen = picture.situation.confirmed(SLOT)
    if not ignorant:
        node = next(iter(picture.nodes.values()))
        held = node.state.persistent.slots.entry(SLOT)
        assert held is not None
        others = (each.state.persistent.slots.entry(SLOT) for each in picture.nodes.values())
        if any(other is not None and other.value != held.value for other in others):
            divided = said("paxos.waits.divided")
            return Wait(("cluster",), Reason((divided,)), lambda _: False, main=True)
        ballot = held.ballot if chosen is None else chosen.term
        winner = node.members[place_of(ballot) - 1]
        key = "paxos.waits.decided" + (".shared" if picture.shares_ballots else "")
        decided = said(key, node=winner, term=ballot)
        return Wait(("cluster",), Reason((decided,)), lambda _: False, main=True)
    if chosen is not None:
        why = news(picture, picture.nodes[ignorant[0]])
        return Wait(("cluster",), why, knows_later(ignorant[0], SLOT), main=True)
    why = undecided(picture)
    told = (said("paxos.waits.nothing"), *why.said)
    return Wait(("cluster",), replace(why, said=told), _somebody_knows, main=True)


def _somebody_knows(then: Situation) -> bool:
    return any(state.volatile.commit_index for state in then.states.values())


def undecided(picture: Picture) -> Reason:
    """Explain why no value is chosen: no requests, dueling proposers, or missing replies."""
    trying = _who_tries(picture)
    if not trying:
        best = min(picture.nodes, key=lambda each: len(picture.together(each)))
        together = picture.together(best)
        told = (said("paxos.waits.nothing.asked"), *(picture.between(best) if together else ()))
        return Reason(told, ((*together, picture.write(best)),))
    first = trying[0]
    why = of_proposer(picture, first)
    rivals = [node.id for node in trying if not picture.together(node.id)]
    if len(rivals) > 1:
        why = Reason((said("paxos.waits.duel", servers=rivals),), why.ways)
    # A read does not get a value chosen, so a write may be needed too.
    return replace(why, ways=tuple((*way, picture.write(first.id)) for way in why.ways))


def _who_tries(picture: Picture) -> list[PaxosNode]:
    """Return the running nodes with waiting clients, those closest to reaching a majority first."""
    trying = [
        node
        for node in picture.nodes.values()
        if is_trying(node) and node.id not in picture.situation.still
    ]
    return sorted(trying, key=lambda node: len(picture.together(node.id)))


def of_proposer(picture: Picture, node: PaxosNode) -> Reason:
    """Explain what a proposer still needs to get a value chosen."""
    again: Way = ({"timeout": node.id},)
    ways = (again, (*picture.together(node.id), *again * TIMEOUTS_MAX))
    ballot = ballot_of(node)
    if node.state.role is Role.PREPARING:
        counted = promises(picture, node)
        told = said("paxos.waits.promises.propose", node=node.id, **have_of(counted, "granted"))
        return Reason((told, *picture.missing(node.id, counted, "granted")), ways, (counted,))
    if node.state.role is Role.PROPOSING:
        counted = acceptances(picture, node, SLOT)
        facts = have_of(counted, "counted")
        told = said("paxos.waits.acceptances", node=node.id, term=ballot, **facts)
        gone = forgotten(picture, node, counted, SLOT)
        missing = picture.missing(node.id, counted, "counted")
        return Reason((told, *gone, *missing), ways, (counted,), (ballot, ballot))
    other = node.members[place_of(ballot) - 1]
    key = "paxos.waits.opened" if other == node.id else "paxos.waits.overtaken"
    if picture.shares_ballots:
        key = "paxos.waits.overtaken.shared"
    return Reason((said(key, node=node.id, other=other, term=ballot),), ways)


def news(picture: Picture, node: PaxosNode) -> Reason:
    """Explain why a node has not learned the chosen value."""
    chosen = picture.situation.confirmed(SLOT)
    tellers = [
        each.id
        for each in picture.nodes.values()
        if node.id in each.state.untold and picture.is_up(each.id)
    ]
    others = picture.who_knows(SLOT)
    asked: Way = (
        *picture.together(node.id),
        picture.read(node.id),
        *({"timeout": node.id},) * TIMEOUTS_MAX,
    )
    told: tuple[Said, ...]
    if tellers:
        told = (said("paxos.waits.news", node=node.id, other=tellers[0]),)
        told = (*told, *picture.awaited(tellers[0], [node.id]))
        way = (*picture.repairs(tellers[0], node.id), beat(tellers[0]))
        return Reason(told, (way, asked))
    trying = [node] if is_trying(node) else []
    if others:
        told = (said("paxos.waits.news.asked", node=node.id, others=others),)
    else:
        told = (said("paxos.waits.news.nobody", term=chosen.term if chosen else 0),)
        trying = trying or _who_tries(picture)
    if trying:
        why = of_proposer(picture, trying[0])
        return replace(why, said=(*told, *why.said), ways=(*why.ways, asked))
    return Reason(told, (asked,))


def of_servers(picture: Picture) -> Iterator[Wait]:
    """Yield a `Wait` for each running node."""
    for server, node in picture.nodes.items():
        if server not in picture.situation.still:
            yield _of_server(picture, node)


def _of_server(picture: Picture, node: PaxosNode) -> Wait:
    about, untold = ("node", node.id), node.state.untold
    if untold:
        told = said("paxos.waits.telling", node=node.id, others=untold)
        ways = (
            (*(each for peer in untold for each in picture.repairs(node.id, peer)), beat(node.id)),
        )
        why = Reason((told, *picture.awaited(node.id, list(untold))), ways)
        return Wait(about, why, _has_told_all(node.id))
    if knows(node, SLOT):
        return Wait(about, Reason((said("paxos.waits.knows", node=node.id),)), lambda _: False)
    if is_trying(node):
        return Wait(about, of_proposer(picture, node), _is_done(node.id), main=True)
    if picture.situation.confirmed(SLOT) is not None:
        return Wait(about, news(picture, node), knows_later(node.id, SLOT))
    return Wait(about, Reason((said("paxos.waits.acceptor", node=node.id),)), lambda _: False)


def _has_told_all(server: NodeId) -> Callable[[Situation], bool]:
    return lambda then: not then.states[server].untold


def _is_done(server: NodeId) -> Callable[[Situation], bool]:
    """Return a predicate that tests whether a node has no waiting clients left."""
    return lambda then: not then.states[server].waiting


def of_slots(picture: Picture) -> Iterator[Wait]:
    """Yield a `Wait` for each node that has accepted a value but does not know if it is chosen."""
    for server, node in picture.nodes.items():
        if knows(node, SLOT) or node.state.persistent.slots.entry(SLOT) is None:
            continue
        over = knows_later(server, SLOT)
        if picture.situation.confirmed(SLOT) is None:
            why = undecided(picture)
            told = (said("paxos.waits.slot.open"), *why.said)
            read = (*picture.together(server), picture.read(server))
            why = replace(why, said=told, ways=tuple((*way, *read) for way in why.ways))
        else:
            why = news(picture, node)
            if picture.has_lost(node, SLOT):
                why = replace(why, said=(said("paxos.waits.slot.lost", node=server), *why.said))
        yield Wait(("entry", server, SLOT, SLOT), why, over)

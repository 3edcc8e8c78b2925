"""Explanations of why a log entry is not committed, or why its node does not know that it is."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from functools import partial

from raftviz.protocols.base import Message, NodeId
from raftviz.protocols.connections import beat, have, lacking
from raftviz.protocols.waits import (
    Confirmed,
    Count,
    Reason,
    Said,
    Situation,
    Wait,
    Way,
    WrittenCommand,
    said,
)
from raftviz.raft import commitment
from raftviz.raft.core import Core
from raftviz.raft.log import Log
from raftviz.raft.messages import AppendEntriesReply
from raftviz.raft.types import Index, Term
from raftviz.raft.waiting.cluster_view import Picture, confirmed_term, counts, held_term, term_of
from raftviz.raft.waiting.elections import ways_to_a_majority


def of_nodes(picture: Picture, nobody: Reason | None) -> Iterator[Wait]:
    """Yield a `Wait` for the entries that each node does not know are committed.

    Adjacent entries with the same explanation share one wait.
    """
    for server, node in picture.nodes.items():
        log = node.state.persistent.log
        first = max(node.state.volatile.commit_index, log.snapshot.last_included_index) + 1
        if first > log.last_index:
            continue
        ends = {end for end in _ends(picture, log) if first <= end < log.last_index}
        for last in (*sorted(ends), log.last_index):
            why = reason(picture, node, last, nobody)
            over = known(server, last, log.term_at(last), or_gone=_is_lost(picture, node, last))
            main = picture.leader is not None and picture.leader.id == server
            yield Wait(("entry", server, first, last), why, over, main)
            first = last + 1


def known(
    server: NodeId, index: Index, term: Term | None, or_gone: bool
) -> Callable[[Situation], bool]:
    """Return a predicate that tests whether a node knows that the given entry is committed.

    If the node no longer holds the entry, the predicate returns `or_gone`.
    """

    def over(then: Situation) -> bool:
        state = then.states[server]
        log = state.persistent.log
        if log.last_index < index or held_term(then, log, index) not in (term, None):
            return or_gone
        committed: bool = state.volatile.commit_index >= index
        return committed

    return over


def _is_lost(picture: Picture, node: Core, index: Index) -> bool:
    """Return whether the node's entry at `index` will be discarded.

    That is the case if a different entry was committed there or the leader does not hold it.
    """
    term = node.state.persistent.log.term_at(index)
    confirmed = picture.situation.confirmed(index)
    replaced = confirmed is not None and confirmed.term != term
    if picture.leader is None:
        return replaced
    return not _holds(picture, picture.leader, index, term) and (replaced or confirmed is None)


def _holds(picture: Picture, node: Core, index: Index, term: Term | None) -> bool:
    """Return whether a node's log contains the entry with this index and term."""
    log = node.state.persistent.log
    return log.last_index >= index and held_term(picture.situation, log, index) in (term, None)


def _ends(picture: Picture, log: Log) -> Iterator[Index]:
    """Yield the log indexes after which the explanation for an uncommitted entry may change."""
    situation = picture.situation
    yield situation.last_confirmed
    yield agreement(situation, log, partial(confirmed_term, situation), situation.last_confirmed)
    if picture.leader is not None and picture.leader.state.leader is not None:
        state = picture.leader.state
        yield agreement_with(situation, log, state.persistent.log)
        yield state.volatile.commit_index
        yield from picture.leader.state.leader.match_index.values()
    first = max(situation.last_confirmed, log.snapshot.last_included_index)
    for index in range(first + 1, log.last_index):
        if log.term_at(index) != log.term_at(index + 1):
            yield index


def agreement(
    situation: Situation, log: Log, term_at: Callable[[Index], Term | None], last: Index
) -> Index:
    """Return the last index at which `log` matches another log, whose terms `term_at` provides.

    Equal terms at an index imply equal prefixes (Log Matching, Raft §5.3), which allows a binary
    search. An unknown term counts as a match.
    """
    low, high = 0, min(last, log.last_index)
    while low < high:
        middle = (low + high + 1) // 2
        own, other = held_term(situation, log, middle), term_at(middle)
        if own is None or other is None or own == other:
            low = middle
        else:
            high = middle - 1
    return low


def agreement_with(situation: Situation, log: Log, leaders: Log) -> Index:
    """Return the last index at which `log` matches the leader's log."""
    return agreement(situation, log, partial(held_term, situation, leaders), leaders.last_index)


def reason(picture: Picture, node: Core, index: Index, nobody: Reason | None) -> Reason:
    """Explain why a node does not know that its entry at `index` is committed."""
    lost = _is_lost(picture, node, index)
    if nobody is not None:
        if lost:
            return Reason((said("waits.entry.lost", node=node.id), *nobody.said), nobody.ways)
        return _without_leader(picture, node, index, nobody)
    leader = picture.leader
    assert leader is not None
    if lost:
        return _without_a_future(picture, node, leader, index)
    if not _holds(picture, leader, index, node.state.persistent.log.term_at(index)):
        return _unknown_to_the_leader(picture, node, leader, index)
    if index <= leader.state.volatile.commit_index:
        if leader.state.leader is not None and node.id not in leader.state.leader.next_index:
            left = said("waits.entry.outside", node=node.id, leader=leader.id)
            return Reason((left,), (({"add_node": node.id}, beat(leader.id), beat(leader.id)),))
        news = said("waits.entry.news", node=node.id, leader=leader.id)
        ways = ((*picture.repairs(leader.id, node.id), beat(leader.id), beat(leader.id)),)
        return Reason((news, *picture.awaited(leader.id, [node.id])), ways)
    return at_leader(picture, leader, index, node.id)


def _without_a_future(picture: Picture, node: Core, leader: Core, index: Index) -> Reason:
    """Explain that a node's entry will be discarded once the leader's entries reach the node."""
    if picture.situation.confirmed(index) is not None:
        told = said("waits.entry.lost", node=node.id)
    else:
        absent = leader.state.persistent.log.last_index < index
        key = "waits.entry.absent" if absent else "waits.entry.replaced"
        told = said(key, node=node.id, leader=leader.id, term=term_of(leader))
    together = picture.repairs(leader.id, node.id)
    ways = ((*together, beat(leader.id), beat(leader.id)), (*together, picture.write()))
    return Reason((told, *picture.awaited(leader.id, [node.id])), ways)


def _unknown_to_the_leader(picture: Picture, node: Core, leader: Core, index: Index) -> Reason:
    """Explain a committed entry that the current leader does not hold.

    Either the leader's term is older than the term that committed the entry, or safety was
    violated.
    """
    confirmed = picture.situation.confirmed(index)
    assert confirmed is not None
    told = said(
        "waits.entry.missed",
        node=confirmed.node,
        term=confirmed.found_in,
        leader=leader.id,
        now=term_of(leader),
    )
    return Reason((told,), _elected(picture, node, ways_to_a_majority(picture)))


def _without_leader(picture: Picture, node: Core, index: Index, nobody: Reason) -> Reason:
    """Explain an entry that cannot be committed until a leader is elected."""
    confirmed = picture.situation.confirmed(index)
    term = node.state.persistent.log.term_at(index)
    knows = [
        each.id
        for each in picture.nodes.values()
        if each.state.volatile.commit_index >= index and _holds(picture, each, index, term)
    ]
    if confirmed is None:
        told = said("waits.entry.nobody")
    elif knows:
        told = said("waits.entry.unheard", node=node.id, others=knows)
    else:
        told = said("waits.entry.forgotten", node=confirmed.node, term=confirmed.found_in)
    return Reason((told, *nobody.said), _elected(picture, node, nobody.ways))


def _elected(picture: Picture, node: Core, ways: Iterable[Way]) -> tuple[Way, ...]:
    """Extend each election command sequence so that the new leader commits and notifies `node`."""
    found = []
    for way in ways:
        leader = way[-1]["timeout"]
        first = beat(leader) if node.options.noop_on_election else picture.write()
        found.append((*way, *picture.repairs(leader, node.id), first, beat(leader)))
    return tuple(found)


def at_leader(picture: Picture, leader: Core, index: Index, asked: NodeId) -> Reason:
    """Explain what the leader needs to commit its entry at `index` (Fig. 2, Leaders 4).

    `asked` is the node that should learn of the commit. It may itself be the leader of an older
    term and able to commit the entry first.
    """
    target = commitment.committing(leader, index)
    if target is None and _can_still_commit(picture, picture.nodes[asked], index):
        leader, target = picture.nodes[asked], index
    term, now = leader.state.persistent.log.term_at(index) or 0, term_of(leader)
    upto = index if target is None else target
    copies = _copies(picture, leader, upto)
    held = _is_held(leader, copies)
    told: list[Said] = []
    confirmed = picture.situation.confirmed(index)
    if confirmed is not None and confirmed.term == term:
        told.append(_known_once(confirmed, leader))
    elif target is not None and target > index:
        told.append(
            said("waits.entry.together", term=term, leader=leader.id, now=now, later=target)
        )
    else:
        told.append(said("waits.entry"))
    if (still := picture.still(leader.id)) is not None:
        told.append(said(f"waits.leader.{still}", node=leader.id, term=now))
    if not held:
        told += _missing_copies(copies)
    elif target is not None:
        counted = leader.state.leader and commitment.agreed_index(leader, leader.state.leader)
        key = "waits.entry.now" if counted and counted >= target else "waits.entry.answer"
        told.append(said(key, leader=leader.id))
    told += picture.forgotten(
        leader.id,
        copies,
        lambda peer: picture.nodes[peer].state.persistent.log.last_index >= upto,
    )
    if target is None:
        key = "waits.entry.term" if held else "waits.entry.term.too"
        told.append(said(key, term=term, leader=leader.id, now=now))
    if target is not None or not held:
        told += picture.awaited(leader.id, lacking(copies, "counted"))
    shown = _copies(picture, leader, index)
    return Reason(tuple(told), _ways(picture, leader, copies, target, asked), shown, (term, now))


def _can_still_commit(picture: Picture, node: Core, index: Index) -> bool:
    """Return whether the leader of an older term can still commit its own entry at `index`.

    It needs a majority of nodes that already hold the entry or have not seen the later term (Raft
    §5.4.3).
    """
    term = term_of(node)
    if node.state.leader is None or node.state.persistent.log.term_at(index) != term:
        return False
    match = node.state.leader.match_index
    took = {
        each.source
        for each in picture.situation.travelling
        if each.target == node.id and each.lost is None and _confirms(each.message, term, index)
    }
    return node.is_quorum(
        [
            member
            for member in (node.id, *node.peers)
            if member == node.id
            or member in took
            or match.get(member, 0) >= index
            or (
                term_of(picture.nodes[member]) <= term
                and picture.reaches(node.id, member)
                and picture.reaches(member, node.id)
            )
        ]
    )


def _confirms(message: Message, term: Term, index: Index) -> bool:
    """Return whether a message is a successful AppendEntries reply in `term` that covers `index`."""
    return (
        isinstance(message, AppendEntriesReply)
        and (message.success, message.term) == (True, term)
        and message.match_index >= index
    )


def _known_once(confirmed: Confirmed, leader: Core) -> Said:
    """Return the phrase saying that an entry is committed without the leader knowing it yet."""
    node, term = confirmed.node, confirmed.found_in
    return said("waits.entry.known", node=node, term=term, leader=leader.id)


def _ways(
    picture: Picture, leader: Core, copies: tuple[Count, ...], target: Index | None, asked: NodeId
) -> tuple[Way, ...]:
    """Return command sequences that commit an entry and notify the node `asked`.

    Each reconnects a quorum, commits with a heartbeat or a write, and announces the commit with
    another heartbeat. The second holds an election first, in case other nodes are in a later term.
    """
    wanted = copies if target is not None else counts(leader, {leader.id: "counted"})
    first: WrittenCommand = beat(leader.id) if target is not None else picture.write()
    repairs = picture.reunion(leader.id, wanted, "counted", also="there")
    also = (each for each in picture.repairs(leader.id, asked) if each not in repairs)
    together = (*repairs, *also)
    again: WrittenCommand = {"timeout": leader.id}
    return (
        (*together, first, beat(leader.id)),
        (*together, beat(leader.id), again, again, picture.write(), beat(leader.id)),
    )


def _copies(picture: Picture, leader: Core, index: Index) -> tuple[Count, ...]:
    """Return the replica tallies for the leader's entry at `index`: "counted", "there" or "none"."""
    state = leader.state
    assert state.leader is not None
    term = state.persistent.log.term_at(index)
    standing = {leader.id: "counted"}
    for member in leader.peers:
        if state.leader.match_index.get(member, 0) >= index:
            standing[member] = "counted"
        elif _holds(picture, picture.nodes[member], index, term):
            standing[member] = "there"
    return counts(leader, standing)


def _is_held(leader: Core, copies: tuple[Count, ...]) -> bool:
    """Return whether a quorum stores the entry, even if the leader has not counted those replicas."""
    return leader.is_quorum(
        [member for count in copies for member, stands in count.members.items() if stands != "none"]
    )


def _missing_copies(copies: tuple[Count, ...]) -> Iterator[Said]:
    """Yield a phrase with the replicas present and needed, for member sets without a majority."""
    there = [len(count.members) - have(count, "none") for count in copies]
    lacks = [held < count.needed for held, count in zip(there, copies, strict=True)]
    if lacks == [True, True]:
        yield said(
            "waits.entry.copies.both",
            have=there[0],
            needed=copies[0].needed,
            old=there[1],
            others=copies[1].needed,
        )
        return
    halves = ("copies",) if len(copies) == 1 else ("copies.new", "copies.old")
    for half, held, count, few in zip(halves, there, copies, lacks, strict=True):
        if few:
            yield said(f"waits.entry.{half}", have=held, needed=count.needed)

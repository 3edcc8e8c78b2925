"""Explanations of why a log entry is not committed, or is not yet known to be committed."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from functools import partial

from raftviz.protocols.base import Message, NodeId
from raftviz.protocols.command_types import Command
from raftviz.protocols.connections import count_with_status, heartbeat_command, missing_members
from raftviz.protocols.waits import (
    CommandSequence,
    CommittedEntry,
    Reason,
    Situation,
    Tally,
    Wait,
    WaitPhrase,
    phrase,
)
from raftviz.raft import commitment
from raftviz.raft.core import Core
from raftviz.raft.log import Log
from raftviz.raft.messages import AppendEntriesReply
from raftviz.raft.types import Index, Term
from raftviz.raft.waiting.cluster_view import (
    ClusterView,
    committed_term,
    current_term,
    entry_term,
    quorum_tallies,
)
from raftviz.raft.waiting.elections import election_commands


def entry_waits(cluster: ClusterView, no_leader: Reason | None) -> Iterator[Wait]:
    """Yield diagnoses that explain why each node does not know that its entries are committed.

    Adjacent entries with the same explanation share one diagnosis.
    """
    for node_id, node in cluster.nodes.items():
        log = node.state.persistent.log
        first = max(node.state.volatile.commit_index, log.snapshot.last_included_index) + 1
        if first > log.last_index:
            continue
        ends = {end for end in _group_boundaries(cluster, log) if first <= end < log.last_index}
        for last in (*sorted(ends), log.last_index):
            why = explain_entry(cluster, node, last, no_leader)
            over = committed_predicate(
                node_id, last, log.term_at(last), if_discarded=_is_lost(cluster, node, last)
            )
            main = cluster.leader is not None and cluster.leader.id == node_id
            yield Wait(("entry", node_id, first, last), why, over, main)
            first = last + 1


def committed_predicate(
    node_id: NodeId, index: Index, term: Term | None, if_discarded: bool
) -> Callable[[Situation], bool]:
    """Return a predicate that tests whether a node knows that the given entry is committed.

    If the node no longer holds the entry, the predicate returns `if_discarded`.
    """

    def over(later: Situation) -> bool:
        state = later.states[node_id]
        log = state.persistent.log
        if log.last_index < index or entry_term(later, log, index) not in (term, None):
            return if_discarded
        committed: bool = state.volatile.commit_index >= index
        return committed

    return over


def _is_lost(cluster: ClusterView, node: Core, index: Index) -> bool:
    """Return whether the node's entry at `index` will be discarded.

    That is the case if a different entry was committed there or the leader does not hold it.
    """
    term = node.state.persistent.log.term_at(index)
    committed_entry = cluster.situation.committed(index)
    replaced = committed_entry is not None and committed_entry.term != term
    if cluster.leader is None:
        return replaced
    return not _has_entry(cluster, cluster.leader, index, term) and (
        replaced or committed_entry is None
    )


def _has_entry(cluster: ClusterView, node: Core, index: Index, term: Term | None) -> bool:
    """Return whether a node's log contains the entry with this index and term."""
    log = node.state.persistent.log
    return log.last_index >= index and entry_term(cluster.situation, log, index) in (term, None)


def _group_boundaries(cluster: ClusterView, log: Log) -> Iterator[Index]:
    """Yield the indexes that split a log into ranges that are uncommitted for the same reason.

    Each index is the last of its range.
    """
    situation = cluster.situation
    yield situation.last_committed
    yield last_matching_index(
        situation, log, partial(committed_term, situation), situation.last_committed
    )
    if cluster.leader is not None and cluster.leader.state.leader is not None:
        state = cluster.leader.state
        yield last_index_matching_leader(situation, log, state.persistent.log)
        yield state.volatile.commit_index
        yield from cluster.leader.state.leader.match_index.values()
    first = max(situation.last_committed, log.snapshot.last_included_index)
    for index in range(first + 1, log.last_index):
        if log.term_at(index) != log.term_at(index + 1):
            yield index


def last_matching_index(
    situation: Situation, log: Log, term_at: Callable[[Index], Term | None], last: Index
) -> Index:
    """Return the last index at which `log` matches another log, whose terms `term_at` provides.

    Equal terms at an index imply equal prefixes (Log Matching, Raft §5.3), which allows a binary
    search. An unknown term counts as a match.
    """
    low, high = 0, min(last, log.last_index)
    while low < high:
        middle = (low + high + 1) // 2
        own, other = entry_term(situation, log, middle), term_at(middle)
        if own is None or other is None or own == other:
            low = middle
        else:
            high = middle - 1
    return low


def last_index_matching_leader(situation: Situation, log: Log, leader_log: Log) -> Index:
    """Return the last index at which `log` matches the leader's log."""
    return last_matching_index(
        situation, log, partial(entry_term, situation, leader_log), leader_log.last_index
    )


def explain_entry(
    cluster: ClusterView, node: Core, index: Index, no_leader: Reason | None
) -> Reason:
    """Explain why a node does not know that its entry at `index` is committed."""
    lost = _is_lost(cluster, node, index)
    if no_leader is not None:
        if lost:
            return Reason(
                (phrase("waits.entry.lost", node=node.id), *no_leader.said), no_leader.ways
            )
        return _explain_without_leader(cluster, node, index, no_leader)
    leader = cluster.leader
    assert leader is not None
    if lost:
        return _explain_discarded(cluster, node, leader, index)
    if not _has_entry(cluster, leader, index, node.state.persistent.log.term_at(index)):
        return _explain_missing_on_leader(cluster, node, leader, index)
    if index <= leader.state.volatile.commit_index:
        if leader.state.leader is not None and node.id not in leader.state.leader.next_index:
            left = phrase("waits.entry.outside", node=node.id, leader=leader.id)
            return Reason(
                (left,),
                (
                    (
                        {"add_node": node.id},
                        heartbeat_command(leader.id),
                        heartbeat_command(leader.id),
                    ),
                ),
            )
        unannounced = phrase("waits.entry.news", node=node.id, leader=leader.id)
        ways = (
            (
                *cluster.reconnect_commands(leader.id, node.id),
                heartbeat_command(leader.id),
                heartbeat_command(leader.id),
            ),
        )
        return Reason((unannounced, *cluster.explain_awaited(leader.id, [node.id])), ways)
    return explain_at_leader(cluster, leader, index, node.id)


def _explain_discarded(cluster: ClusterView, node: Core, leader: Core, index: Index) -> Reason:
    """Explain that a node's entry will be discarded once the leader's entries reach the node."""
    if cluster.situation.committed(index) is not None:
        explanation = phrase("waits.entry.lost", node=node.id)
    else:
        absent = leader.state.persistent.log.last_index < index
        key = "waits.entry.absent" if absent else "waits.entry.replaced"
        explanation = phrase(key, node=node.id, leader=leader.id, term=current_term(leader))
    reconnect = cluster.reconnect_commands(leader.id, node.id)
    ways = (
        (*reconnect, heartbeat_command(leader.id), heartbeat_command(leader.id)),
        (*reconnect, cluster.write_command()),
    )
    return Reason((explanation, *cluster.explain_awaited(leader.id, [node.id])), ways)


def _explain_missing_on_leader(
    cluster: ClusterView, node: Core, leader: Core, index: Index
) -> Reason:
    """Explain a committed entry that the current leader does not hold.

    Either the leader's term is older than the term that committed the entry, or safety was
    violated.
    """
    committed_entry = cluster.situation.committed(index)
    assert committed_entry is not None
    explanation = phrase(
        "waits.entry.missed",
        node=committed_entry.node,
        term=committed_entry.commit_term,
        leader=leader.id,
        now=current_term(leader),
    )
    return Reason((explanation,), _with_commit_commands(cluster, node, election_commands(cluster)))


def _explain_without_leader(
    cluster: ClusterView, node: Core, index: Index, no_leader: Reason
) -> Reason:
    """Explain an entry that cannot be committed until a leader is elected."""
    committed_entry = cluster.situation.committed(index)
    term = node.state.persistent.log.term_at(index)
    informed = [
        each.id
        for each in cluster.nodes.values()
        if each.state.volatile.commit_index >= index and _has_entry(cluster, each, index, term)
    ]
    if committed_entry is None:
        explanation = phrase("waits.entry.nobody")
    elif informed:
        explanation = phrase("waits.entry.unheard", node=node.id, others=informed)
    else:
        explanation = phrase(
            "waits.entry.forgotten", node=committed_entry.node, term=committed_entry.commit_term
        )
    return Reason(
        (explanation, *no_leader.said), _with_commit_commands(cluster, node, no_leader.ways)
    )


def _with_commit_commands(
    cluster: ClusterView, node: Core, ways: Iterable[CommandSequence]
) -> tuple[CommandSequence, ...]:
    """Return each command sequence in `ways`, which elects a leader, with follow-up commands.

    They make the new leader commit an entry and announce the commit to `node`.
    """
    found = []
    for fix in ways:
        leader = fix[-1]["timeout"]
        first = (
            heartbeat_command(leader) if node.options.noop_on_election else cluster.write_command()
        )
        found.append(
            (*fix, *cluster.reconnect_commands(leader, node.id), first, heartbeat_command(leader))
        )
    return tuple(found)


def explain_at_leader(cluster: ClusterView, leader: Core, index: Index, subject: NodeId) -> Reason:
    """Explain what the leader needs to commit its entry at `index` (Fig. 2, Leaders 4).

    `subject` is the node that should learn of the commit. It may itself be the leader of an older
    term and able to commit the entry first.
    """
    target = commitment.commit_target(leader, index)
    if target is None and _can_still_commit(cluster, cluster.nodes[subject], index):
        leader, target = cluster.nodes[subject], index
    term, leader_term = leader.state.persistent.log.term_at(index) or 0, current_term(leader)
    upto = index if target is None else target
    replicas = _replica_tallies(cluster, leader, upto)
    held = _is_on_quorum(leader, replicas)
    explanation: list[WaitPhrase] = []
    committed_entry = cluster.situation.committed(index)
    if committed_entry is not None and committed_entry.term == term:
        explanation.append(_already_committed_phrase(committed_entry, leader))
    elif target is not None and target > index:
        explanation.append(
            phrase(
                "waits.entry.together", term=term, leader=leader.id, now=leader_term, later=target
            )
        )
    else:
        explanation.append(phrase("waits.entry"))
    if (stalled := cluster.stall_reason(leader.id)) is not None:
        explanation.append(phrase(f"waits.leader.{stalled}", node=leader.id, term=leader_term))
    if not held:
        explanation += _explain_missing_replicas(replicas)
    elif target is not None:
        counted = leader.state.leader and commitment.quorum_index(leader, leader.state.leader)
        key = "waits.entry.now" if counted and counted >= target else "waits.entry.answer"
        explanation.append(phrase(key, leader=leader.id))
    explanation += cluster.explain_lost_replicas(
        leader.id,
        replicas,
        lambda peer: cluster.nodes[peer].state.persistent.log.last_index >= upto,
    )
    if target is None:
        key = "waits.entry.term" if held else "waits.entry.term.too"
        explanation.append(phrase(key, term=term, leader=leader.id, now=leader_term))
    if target is not None or not held:
        explanation += cluster.explain_awaited(leader.id, missing_members(replicas, "counted"))
    shown = _replica_tallies(cluster, leader, index)
    return Reason(
        tuple(explanation),
        _commit_commands(cluster, leader, replicas, target, subject),
        shown,
        (term, leader_term),
    )


def _can_still_commit(cluster: ClusterView, node: Core, index: Index) -> bool:
    """Return whether the leader of an older term can still commit its own entry at `index`.

    It needs a majority of nodes that already hold the entry or have not seen the later term (Raft
    §5.4.3).
    """
    term = current_term(node)
    if node.state.leader is None or node.state.persistent.log.term_at(index) != term:
        return False
    match = node.state.leader.match_index
    acknowledging = {
        each.source
        for each in cluster.situation.in_flight
        if each.target == node.id and each.lost is None and _acknowledges(each.message, term, index)
    }
    return node.is_quorum(
        [
            member
            for member in (node.id, *node.peers)
            if member == node.id
            or member in acknowledging
            or match.get(member, 0) >= index
            or (
                current_term(cluster.nodes[member]) <= term
                and cluster.can_reach(node.id, member)
                and cluster.can_reach(member, node.id)
            )
        ]
    )


def _acknowledges(message: Message, term: Term, index: Index) -> bool:
    """Return whether a message is a successful AppendEntries reply in `term` that covers `index`."""
    return (
        isinstance(message, AppendEntriesReply)
        and (message.success, message.term) == (True, term)
        and message.match_index >= index
    )


def _already_committed_phrase(committed_entry: CommittedEntry, leader: Core) -> WaitPhrase:
    """Return the phrase saying that an entry is committed without the leader knowing it yet."""
    node, term = committed_entry.node, committed_entry.commit_term
    return phrase("waits.entry.known", node=node, term=term, leader=leader.id)


def _commit_commands(
    cluster: ClusterView,
    leader: Core,
    replicas: tuple[Tally, ...],
    target: Index | None,
    subject: NodeId,
) -> tuple[CommandSequence, ...]:
    """Return command sequences that commit an entry and notify the node `subject`.

    Each reconnects a quorum, commits with a heartbeat or a write, and announces the commit with
    another heartbeat. The second holds an election first, in case other nodes are in a later term.
    """
    wanted = replicas if target is not None else quorum_tallies(leader, {leader.id: "counted"})
    first: Command = heartbeat_command(leader.id) if target is not None else cluster.write_command()
    to_quorum = cluster.quorum_commands(leader.id, wanted, "counted", preferred="there")
    to_subject = (
        each for each in cluster.reconnect_commands(leader.id, subject) if each not in to_quorum
    )
    reconnect = (*to_quorum, *to_subject)
    again: Command = {"timeout": leader.id}
    return (
        (*reconnect, first, heartbeat_command(leader.id)),
        (
            *reconnect,
            heartbeat_command(leader.id),
            again,
            again,
            cluster.write_command(),
            heartbeat_command(leader.id),
        ),
    )


def _replica_tallies(cluster: ClusterView, leader: Core, index: Index) -> tuple[Tally, ...]:
    """Return quorum tallies of the nodes that hold the leader's entry at `index`.

    A node is "counted" if the leader knows it has the entry, "there" if it has it without the
    leader knowing, and otherwise "none".
    """
    state = leader.state
    assert state.leader is not None
    term = state.persistent.log.term_at(index)
    statuses = {leader.id: "counted"}
    for member in leader.peers:
        if state.leader.match_index.get(member, 0) >= index:
            statuses[member] = "counted"
        elif _has_entry(cluster, cluster.nodes[member], index, term):
            statuses[member] = "there"
    return quorum_tallies(leader, statuses)


def _is_on_quorum(leader: Core, replicas: tuple[Tally, ...]) -> bool:
    """Return whether a quorum stores the entry, even if the leader has not counted those replicas."""
    return leader.is_quorum(
        [
            member
            for count in replicas
            for member, status in count.members.items()
            if status != "none"
        ]
    )


def _explain_missing_replicas(replicas: tuple[Tally, ...]) -> Iterator[WaitPhrase]:
    """Yield a phrase saying how many replicas a log entry has and how many it needs.

    Only member sets that lack a majority are reported.
    """
    present = [len(count.members) - count_with_status(count, "none") for count in replicas]
    lacks = [held < count.needed for held, count in zip(present, replicas, strict=True)]
    if lacks == [True, True]:
        yield phrase(
            "waits.entry.copies.both",
            have=present[0],
            needed=replicas[0].needed,
            old=present[1],
            others=replicas[1].needed,
        )
        return
    suffixes = ("copies",) if len(replicas) == 1 else ("copies.new", "copies.old")
    for suffix, held, count, too_few in zip(suffixes, present, replicas, lacks, strict=True):
        if too_few:
            yield phrase(f"waits.entry.{suffix}", have=held, needed=count.needed)

"""AppendEntries: how a follower answers it, and what a leader makes of the answers (Raft §5.3; Fig. 2,
AppendEntries RPC, Leaders 1 and 3).
"""

from __future__ import annotations

from dataclasses import replace

from raftviz.protocols.base import NodeId
from raftviz.raft import (
    appending,
    backtracking,
    bugs,
    commitment,
    leadership,
    lease,
    membership,
    reading,
    sending,
)
from raftviz.raft.core import Core
from raftviz.raft.messages import AppendEntries, AppendEntriesReply, InstallSnapshotReply
from raftviz.raft.state import LeaderState
from raftviz.raft.types import Index, LogEntry, Role


def heartbeat_timeout(node: Core) -> None:
    """Leaders 1: repeat during idle periods to prevent election timeouts (Raft §5.2)."""
    if node.state.role is Role.LEADER:
        node.restart_heartbeat_timer()
        lease.begin_round(node)
        sending.send_to_all(node, empty=bugs.LEADER_COMMIT_WITHOUT_MIN in node.bugs)


def receive_append_entries(node: Core, source: NodeId, request: AppendEntries) -> None:
    """AppendEntries receiver 1 to 5. The term rule has been applied."""
    state = node.state
    term = state.persistent.current_term
    stale = request.term < term
    if stale and bugs.ACCEPT_STALE_TERM not in node.bugs:  # receiver 1
        refuse(node, source, request, "stale_term")
        return
    if state.role is Role.LEADER and not stale:
        # Two leaders of one term: Election Safety (Raft §5.2) excludes it; only a forged message
        # comes here, and a leader never overwrites its log (Leader Append-Only, §5.3).
        refuse(node, source, request, "is_leader")
        return
    if not stale:
        if state.role is not Role.FOLLOWER:  # Candidates 3
            node.become_follower("leader_heard")
        node.hear_leader(request.leader_id)
        node.restart_election_timer()

    previous = request.prev_log_index
    log = node.state.persistent.log
    previous_term = log.term_at(previous)
    # What a snapshot covers is committed, so that the logs agree there.
    covered = previous < log.snapshot.last_included_index
    if previous_term is None and not covered:  # receiver 2, nor could entries leave a hole
        refuse(node, source, request, "prev_missing")
        return
    if (
        previous_term != request.prev_log_term
        and not covered
        and bugs.SKIP_PREV_LOG_CHECK not in node.bugs
    ):  # receiver 2
        refuse(node, source, request, "prev_conflict")
        return
    if bugs.TRUNCATE_ALWAYS in node.bugs and not covered and previous < log.last_index:
        appending.truncate(node, previous + 1, "always")
    if request.entries:
        store(node, request.entries)
    last_new = previous + len(request.entries)
    commit_index = min(request.leader_commit, last_new)
    if bugs.LEADER_COMMIT_WITHOUT_MIN in node.bugs:
        commit_index = min(request.leader_commit, node.state.persistent.log.last_index)
    if commit_index > node.state.volatile.commit_index:  # receiver 5
        node.set_commit_index(commit_index, "leader_commit")
    node.send(
        source,
        AppendEntriesReply(
            node.state.persistent.current_term,
            True,
            last_new,
            request.term,
            previous,
            request.round,
        ),
    )


def store(node: Core, entries: tuple[LogEntry, ...]) -> None:
    """Receiver 3 and 4: on the first conflict delete that entry and all that follow it; appending.append
    what is not there yet. Entries that agree stay, and so does what follows them.
    """
    for entry in entries:
        log = node.state.persistent.log
        term = log.term_at(entry.index)
        if term == entry.term or entry.index <= log.snapshot.last_included_index:
            continue
        if term is not None:
            appending.truncate(node, entry.index, "conflict")
        appending.append(node, entry, "append_entries")


def refuse(node: Core, source: NodeId, request: AppendEntries, why: str) -> None:
    """Reply false (receiver 1 and 2), with the hints of §5.3 where the option is on: the term of
    the conflicting entry and the first index that the follower holds of that term.
    """
    persistent = node.state.persistent
    log = persistent.log
    conflict_index: Index | None = None
    conflict_term = None
    if node.options.conflict_hints and why == "prev_missing":
        conflict_index = log.last_index + 1
    elif node.options.conflict_hints and why == "prev_conflict":
        conflict_term = log.term_at(request.prev_log_index)
        conflict_index = log.first_index_of_term_at(request.prev_log_index)
    node.send(
        source,
        AppendEntriesReply(
            persistent.current_term,
            False,
            0,
            request.term,
            request.prev_log_index,
            request.round,
            conflict_index,
            conflict_term,
            why,
        ),
    )


def receive_append_reply(node: Core, source: NodeId, reply: AppendEntriesReply) -> None:
    """Leaders 3: on success update nextIndex and matchIndex; on a failed consistency check
    decrement nextIndex and retry.

    An answer to a request of another term says nothing about this one; a refusal for a stale
    term must not touch nextIndex.
    """
    leader = contact(node, source, reply)
    if leader is None:
        return
    if reply.success:
        news = receive_agreement(node, leader, source, reply.match_index, reply.round)
        limit = node.options.max_entries_per_append
        whole = limit is None or reply.match_index - reply.prev_log_index < limit
        go_on_with(node, source, rest_is_under_way=whole or not news)
    elif reply.reason != "is_leader":
        backtracking.receive_refusal(node, leader, source, reply)
    conclude_round(node)


def contact(
    node: Core, source: NodeId, reply: AppendEntriesReply | InstallSnapshotReply
) -> LeaderState | None:
    """A follower has answered: for CheckQuorum, and as an acknowledgement of the round that its
    answer names. None where it is no answer to this leader in this term.
    """
    leader = node.state.leader
    term = node.state.persistent.current_term
    if leader is None or reply.term != term or reply.request_term != term:
        return None
    if source not in leader.next_index:
        return None
    if node.options.check_quorum:
        leadership.note_answer(node, source)
        leader = node.state.leader or leader
    if reply.round > leader.acked_round[source]:
        leader = replace(leader, acked_round={**leader.acked_round, source: reply.round})
        node.state = node.state.with_leader(leader)
    return leader


def conclude_round(node: Core) -> None:
    """What an acknowledgement may have decided: a lease, and reads that wait for a majority."""
    lease.win_round(node)
    if node.state.leader is not None and node.state.leader.reads:
        reading.answer_reads(node)


def receive_agreement(
    node: Core, leader: LeaderState, peer: NodeId, index: Index, round_: int
) -> bool:
    """The follower holds everything up to `index`; whether the leader did not know that."""
    if index > leader.match_index[peer]:
        advance_match_index(node, leader, peer, index)
        return True
    moved = backtracking.agrees_again(node, leader, peer, index, round_)
    sending.acknowledge(node, peer, index)
    if peer in leader.learners and bugs.EMPTY_LOG_NEVER_JOINS not in node.bugs:
        membership.caught_up(node)  # before the first entry there is nothing to catch up with
    return moved


def go_on_with(node: Core, peer: NodeId, rest_is_under_way: bool) -> None:
    """A follower agrees: send it what it still lacks, or the leadership if it waits for that.

    Without pipelining a request carries all that the follower lacks, and each new entry sends one,
    so the rest is under way unless the last request was cut short by `max_entries_per_append`.
    """
    leader = node.state.leader
    if leader is None or peer not in leader.next_index:
        return
    if leader.next_index[peer] <= node.state.persistent.log.last_index:
        due = not rest_is_under_way or bugs.RESEND_ON_EVERY_ANSWER in node.bugs
        # What this answer led to (a commitment, a change of members) may have sent it already.
        if node.options.max_inflight is not None or (due and not node.has_sent(peer)):
            sending.replicate(node, peer)
    elif leader.transfer_to == peer:
        leadership.hand_over_if_ready(node, peer)


def advance_match_index(node: Core, leader: LeaderState, peer: NodeId, index: Index) -> None:
    """The follower holds everything up to `index`. matchIndex never falls, as an older answer may
    come later.
    """
    if peer in leader.doubts:
        leader = backtracking.trusted(leader, peer)
    node.note(
        "index_changed",
        {
            "what": "matchIndex",
            "peer": peer,
            "from": leader.match_index[peer],
            "to": index,
            "why": "success",
        },
        node.state.with_leader(
            leader.with_indexes(
                {**leader.next_index, peer: max(leader.next_index[peer], index + 1)},
                {**leader.match_index, peer: index},
            )
        ),
    )
    sending.acknowledge(node, peer, index)
    commitment.advance_commit_index(node)
    membership.caught_up(node)

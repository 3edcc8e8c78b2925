"""Injectable Raft bugs, all seen in real implementations, and the property that each violates.

The `bugs` option enables them by name, for lessons that demonstrate a safety violation. Each is a
branch at the point where the algorithm would go wrong, so the surrounding code is the same Raft
that the checks and tests verify.
"""

from __future__ import annotations

from typing import Final

from raftviz.protocols.bugs import BugTable

COMMIT_OLD_TERMS: Final = "commit-old-terms"
FORGET_VOTE: Final = "forget-vote"
FORGET_LOG_TAIL: Final = "forget-log-tail"
VOTE_WITHOUT_LOG_CHECK: Final = "vote-without-log-check"
VOTE_TWICE: Final = "vote-twice"
MAJORITY_MINUS_ONE: Final = "majority-minus-one"
ACCEPT_STALE_TERM: Final = "accept-stale-term"
TRUNCATE_ALWAYS: Final = "truncate-always"
SKIP_PREV_LOG_CHECK: Final = "skip-prev-log-check"
LEADER_COMMIT_WITHOUT_MIN: Final = "leader-commit-without-min"
APPLY_BEFORE_COMMIT: Final = "apply-before-commit"
LONGEST_LOG_WINS: Final = "longest-log-wins"
OVERLAPPING_CONFIGURATIONS: Final = "overlapping-configurations"
RETRY_TWICE: Final = "retry-twice"
STALE_LOCAL_READ: Final = "stale-local-read"
RESEND_ON_EVERY_ANSWER: Final = "resend-on-every-answer"
WAIT_FOR_LOST_PROBE: Final = "wait-for-lost-probe"
NEVER_REFILL: Final = "never-refill"
REFUSAL_HIDES_VOTE: Final = "refusal-hides-vote"
EMPTY_LOG_NEVER_JOINS: Final = "empty-log-never-joins"

BUGS: Final[BugTable] = {
    COMMIT_OLD_TERMS: (
        "Leader Completeness",
        "A leader commits an entry of an older term by counting its copies (Raft §5.4.2, Fig. 8).",
    ),
    FORGET_VOTE: (
        "Election Safety",
        "votedFor is not written to the disk, and a restart forgets it (Fig. 2, State).",
    ),
    FORGET_LOG_TAIL: (
        "Leader Completeness",
        "The last entry is acknowledged before it is on the disk (Fig. 2, State; dissertation §3.8).",
    ),
    VOTE_WITHOUT_LOG_CHECK: (
        "Leader Completeness",
        "A vote is given whatever the candidate's log holds (Fig. 2, RequestVote receiver 2).",
    ),
    VOTE_TWICE: (
        "Election Safety",
        "A server votes for whoever asks, though it has voted in that term (Raft §5.2).",
    ),
    MAJORITY_MINUS_ONE: (
        "Election Safety",
        "One server less than a majority is taken for one.",
    ),
    ACCEPT_STALE_TERM: (
        "Leader Append-Only",
        "AppendEntries of an older term are obeyed (Fig. 2, AppendEntries receiver 1).",
    ),
    TRUNCATE_ALWAYS: (
        "Leader Completeness",
        "Entries after prevLogIndex are deleted without a conflict, so that an older, shorter "
        "request takes newer ones away (Fig. 2, AppendEntries receiver 3).",
    ),
    SKIP_PREV_LOG_CHECK: (
        "Log Matching",
        "Entries are taken though the one before them differs (Fig. 2, AppendEntries receiver 2).",
    ),
    LEADER_COMMIT_WITHOUT_MIN: (
        "State Machine Safety",
        "commitIndex follows leaderCommit past the last new entry (Fig. 2, AppendEntries receiver 5). "
        "Heartbeats carry no entries then, so that it shows.",
    ),
    APPLY_BEFORE_COMMIT: (
        "State Machine Safety",
        "Entries are applied as soon as they are in the log (Fig. 2, All Servers 1).",
    ),
    LONGEST_LOG_WINS: (
        "Leader Completeness",
        "Logs are compared by their length alone, not by their last terms first (Raft §5.4.1).",
    ),
    OVERLAPPING_CONFIGURATIONS: (
        "Election Safety",
        "A change of members begins while another is under way, or before an entry of the leader's "
        "term is committed (dissertation §4.1, corrected in 2015).",
    ),
    RETRY_TWICE: (
        "Linearizability",
        "A command that a client repeats is executed again (dissertation §6.3).",
    ),
    STALE_LOCAL_READ: (
        "Linearizability",
        "A leader answers reads without asking whether it still leads (dissertation §6.4).",
    ),
    RESEND_ON_EVERY_ANSWER: (
        "Few messages",
        "Each answer makes the leader send again what is already under way, so that quick writes "
        "flood the network (Fig. 2, Leaders 3).",
    ),
    WAIT_FOR_LOST_PROBE: (
        "Everyone catches up",
        "Under max_inflight a leader waits for ever for the answer to a request that was lost "
        "(dissertation §10.2.2).",
    ),
    NEVER_REFILL: (
        "Everyone catches up",
        "A leader never sends again what a server has once acknowledged, so one that has lost its "
        "disk stays empty (Fig. 2, Leaders 3).",
    ),
    REFUSAL_HIDES_VOTE: (
        "A majority elects",
        "A late refusal, which answers an older request, makes a candidate ignore the vote that "
        "follows it (Fig. 2, Candidates 2).",
    ),
    EMPTY_LOG_NEVER_JOINS: (
        "Changes end",
        "A server that joins before the first entry is written never counts as caught up "
        "(dissertation §4.2.1).",
    ),
}
"""All injectable Raft bugs.

Among the properties of Figure 3 and those visible to clients, the listed one is the first violated
in the bug's scenario (tests/bugs). Single-node invariants may be violated earlier, and other
properties later. A bug that is safe but stalls the cluster violates a property in
`checks.liveness`.
"""

FIXED_BUGS: Final = (
    RESEND_ON_EVERY_ANSWER,
    WAIT_FOR_LOST_PROBE,
    NEVER_REFILL,
    REFUSAL_HIDES_VOTE,
    EMPTY_LOG_NEVER_JOINS,
)
"""Bugs that earlier versions had unintentionally.

A saved session lists those that were already fixed when it was saved. It is replayed with the
others enabled, so that it produces the same run.
"""

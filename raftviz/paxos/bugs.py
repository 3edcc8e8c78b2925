"""Injectable Paxos bugs, common in implementations and coursework, and the property each violates.

The `bugs` option enables them by name. Each is a branch at the point where the algorithm would go
wrong. With none enabled, the algorithm is the paper's.
"""

from __future__ import annotations

from typing import Final

from raftviz.protocols.bugs import BugTable
from raftviz.protocols.replica import MAJORITY_MINUS_ONE

FORGET_PROMISE: Final = "forget-promise"
FORGET_ACCEPTANCE: Final = "forget-acceptance"
ACCEPT_BELOW_PROMISE: Final = "accept-below-promise"
OWN_VALUE_FIRST: Final = "own-value-first"
MOST_COPIES_WIN: Final = "most-copies-win"
SHARED_BALLOTS: Final = "shared-ballots"
USE_CLOSED_BALLOT: Final = "use-closed-ballot"
KEEP_LEADING: Final = "keep-leading"
TRUST_CHOSEN_INDEX: Final = "trust-chosen-index"
APPLY_OVER_GAP: Final = "apply-over-gap"
DROP_GAP: Final = "drop-gap"
LEAVE_GAP: Final = "leave-gap"
RETRY_TWICE: Final = "retry-twice"
STALE_LOCAL_READ: Final = "stale-local-read"

SINGLE_DECREE_BUGS: Final[BugTable] = {
    FORGET_PROMISE: (
        "Promise kept",
        "A promise is kept in memory alone, and a restart forgets it (Paxos Made Simple §2.5).",
    ),
    FORGET_ACCEPTANCE: (
        "Same commands",
        "The last value is said to be accepted before it is on the disk (Paxos Made Simple §2.5).",
    ),
    ACCEPT_BELOW_PROMISE: (
        "Promise kept",
        "A value is accepted though a higher ballot was promised (Paxos Made Simple §2.2, P1a).",
    ),
    OWN_VALUE_FIRST: (
        "Chosen stays",
        "A proposer that has a value of its own proposes it, whatever the promises report "
        "(Paxos Made Simple §2.2, P2c).",
    ),
    MOST_COPIES_WIN: (
        "Chosen stays",
        "Of the values that are reported, the one with the most copies is proposed, not that of the highest "
        "ballot (Paxos Made Simple §2.2, P2c).",
    ),
    SHARED_BALLOTS: (
        "One value per ballot",
        "All proposers count their ballots alike, so that two may open the same one (Paxos Made Simple §2.5).",
    ),
    USE_CLOSED_BALLOT: (
        "Promise kept",
        "Who prepares goes on with its ballot though it has promised a higher one since.",
    ),
    MAJORITY_MINUS_ONE: (
        "Same commands",
        "One server less than a majority is taken for one.",
    ),
}
"""Injectable bugs for single-decree Paxos."""

MULTI_PAXOS_BUGS: Final[BugTable] = {
    **SINGLE_DECREE_BUGS,
    KEEP_LEADING: (
        "One value per ballot",
        "A leader that hears of a higher ballot goes on leading in it, as if it were its own.",
    ),
    TRUST_CHOSEN_INDEX: (
        "Same commands",
        "A slot that the leader calls chosen counts as such with whatever value it holds, though that was "
        "accepted in another ballot.",
    ),
    APPLY_OVER_GAP: (
        "Learned is chosen",
        "Once a slot is chosen, all before it are applied, chosen or not (Paxos Made Simple §3).",
    ),
    DROP_GAP: (
        "Chosen stays",
        "A new leader moves values up into empty slots, where a no-op belongs (Paxos Made Simple §3).",
    ),
    LEAVE_GAP: (
        "Writes go through",
        "A new leader leaves empty slots empty, so that nothing after them is ever applied "
        "(Paxos Made Simple §3).",
    ),
    RETRY_TWICE: (
        "Linearizability",
        "A command that a client repeats is executed again.",
    ),
    STALE_LOCAL_READ: (
        "Linearizability",
        "A leader answers reads without asking whether it still leads.",
    ),
}
"""Injectable bugs for Multi-Paxos."""

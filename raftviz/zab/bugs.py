"""Injectable ZAB bugs, common in implementations and coursework, and the property each violates.

The `bugs` option enables them by name. Each is a branch at the point where the algorithm would go
wrong. With none enabled, the algorithm is ZooKeeper's.
"""

from __future__ import annotations

from typing import Final

from raftviz.protocols.bugs import BugTable
from raftviz.protocols.replica import MAJORITY_MINUS_ONE

SHARE_EPOCH: Final = "share-epoch"
CUT_AGAIN: Final = "cut-again"
STORE_AFTER_GAP: Final = "store-after-gap"
STORE_TOO_EARLY: Final = "store-too-early"
FORGET_LOG_TAIL: Final = "forget-log-tail"
STALE_LOCAL_READ: Final = "stale-local-read"
RESYNC_ON_EVERY_PING: Final = "resync-on-every-ping"

BUGS: Final[BugTable] = {
    SHARE_EPOCH: (
        "Leadership",
        "A server that has accepted an epoch from one leader counts for another one that opens the same epoch.",
    ),
    CUT_AGAIN: (
        "Total order and agreement",
        "A server that hears NewLeader twice cuts its history again, and with it what was stored since.",
    ),
    STORE_AFTER_GAP: (
        "Stored before acknowledged",
        "A transaction is stored though the one before it is missing.",
    ),
    STORE_TOO_EARLY: (
        "Old epochs are closed",
        "A server stores what a leader proposes before it has taken over that leader's history.",
    ),
    FORGET_LOG_TAIL: (
        "Stored before acknowledged",
        "The last transaction is acknowledged before it is on the disk.",
    ),
    MAJORITY_MINUS_ONE: (
        "Leadership",
        "One server less than a majority is taken for one.",
    ),
    STALE_LOCAL_READ: (
        "Linearizability",
        "A leader answers reads without asking whether it still leads. ZooKeeper reads so on purpose, and promises "
        "less for it.",
    ),
    RESYNC_ON_EVERY_PING: (
        "Few messages",
        "Every Ping restarts the synchronization of a returning node, which gets the same history many times.",
    ),
}
"""Mapping from bug name to (the property it violates, a description of the bug)."""

FIXED_BUGS: Final = (RESYNC_ON_EVERY_PING,)
"""Bugs that earlier versions had unintentionally. Their saved sessions replay with these enabled."""

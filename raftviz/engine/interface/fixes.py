"""The table of fixes: every change to the rules that would make an older run replay differently.

A stored run is a list of commands, so it must replay under the rules that it was made with. It lists
the fixes that it has, and the old behavior runs in place of each of the others.
"""

from typing import Literal

from raftviz.utils.immutable import Immutable

FixKind = Literal["bug", "engine", "check"]
"""The part that a fix changed, which decides how a run does without it.

A protocol's "bug" is injected through the option `bugs`. The "engine" and a "check" look for the
fix's name in `without_fixes`.
"""


class Fix(Immutable):
    """One row of the table.

    `protocols` is empty if the fix applies to all of them. `scope` has the commands and options through
    which the fix can change a run, and is empty if it can change any run. `is_implied` means that every
    solution and published lesson has the fix without listing it, so a new fix never sets it.
    """

    name: str
    release: str
    protocols: tuple[str, ...]
    kind: FixKind
    scope: tuple[str, ...] = ()
    is_implied: bool = False


REQUEST_QUEUE = "request-queue"
"""The fix that delivers a queued client request only once, and only to a node that is not blocked."""
OPTION_SWITCH = "option-switch"
"""The fix that adapts a node's timers, volatile state and disk when its options change."""
DUEL_ORDER = "duel-order"
"""The fix that lets a proposer's Accepts lose to its rival's ballot before `duel` makes it retry."""
CLIENT_ZXID = "ignore-client-zxid"
"""The fixed ZAB bug that served a client from a state older than it had seen."""
BROADCAST_BEFORE_SYNC = "broadcast-before-sync"
"""The fixed ZAB bug that let a returning node serve clients before it was synchronized."""
NEGATIVE_INDEX = "stop-at-negative-index"
"""The fixed Raft bug that stopped a node whose changed rule gave a negative index."""
RESTORED_ENTRIES = "restored-entries"
"""The fix that stopped Raft's checks from reporting deleted entries that the same message restores."""
STALE_PRIMARY = "stale-primary"
"""The check of a primary that lacks a write after an epoch was reused or a disk was lost."""

FIXES = (
    Fix("resend-on-every-answer", "0.2.0", ("raft",), "bug", is_implied=True),
    Fix("wait-for-lost-probe", "0.2.0", ("raft",), "bug", is_implied=True),
    Fix("never-refill", "0.2.0", ("raft",), "bug", is_implied=True),
    Fix("refusal-hides-vote", "0.2.0", ("raft",), "bug", is_implied=True),
    Fix("empty-log-never-joins", "0.2.0", ("raft",), "bug", is_implied=True),
    Fix("resync-on-every-ping", "0.3.0", ("zab",), "bug", is_implied=True),
    Fix(REQUEST_QUEUE, "0.3.0", (), "engine", is_implied=True),
    Fix(OPTION_SWITCH, "0.4.0", (), "engine", scope=("option",)),
    Fix("Durability", "0.5.0", ("2pc",), "check", is_implied=True),
    Fix(STALE_PRIMARY, "0.5.0", ("primary-backup",), "check", is_implied=True),
    Fix(CLIENT_ZXID, "0.5.0", ("zab",), "bug", scope=("read", "sync")),
    Fix(NEGATIVE_INDEX, "0.6.0", ("raft",), "bug", scope=("rules",)),
    Fix(RESTORED_ENTRIES, "0.8.0", ("raft",), "check", scope=("bugs", "rules", "option")),
    Fix(DUEL_ORDER, "0.12.0", ("paxos", "multipaxos"), "engine", scope=("duel",)),
    Fix(BROADCAST_BEFORE_SYNC, "0.12.0", ("zab",), "bug"),
)
"""All fixes, oldest first. A row describes released files, so append new rows and change none."""


def fixes_of(protocol: str, *kinds: FixKind) -> list[Fix]:
    """Return a protocol's fixes of the given kinds, kind by kind and oldest first."""
    own = [fix for fix in FIXES if not fix.protocols or protocol in fix.protocols]
    return [fix for kind in kinds for fix in own if fix.kind == kind]


def fixed_bugs(protocol: str) -> tuple[str, ...]:
    """Return the names of the bugs that earlier versions of a protocol had, oldest first."""
    return tuple(fix.name for fix in fixes_of(protocol, "bug"))

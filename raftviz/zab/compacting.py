"""Log compaction for ZAB: replaces committed and applied transactions with a snapshot."""

from __future__ import annotations

from raftviz.errors import CommandError
from raftviz.zab.core import Core
from raftviz.zab.history import Snapshot


def take_snapshot(node: Core) -> None:
    """Snapshot the state machine and discard the transactions that the snapshot covers.

    Raises CommandError if there is nothing to compact.
    """
    history, volatile = node.history, node.state.volatile
    index = volatile.last_applied
    last = history.entry(index)
    if last is None:
        kind = "snapshot.since" if history.snapshot.last_index else "snapshot.yet"
        raise CommandError(kind=kind, where="snapshot", node=node.id)
    snapshot = Snapshot(index, last.zxid, volatile.state_machine, volatile.sessions)
    node.note(
        "snapshot_taken",
        {"index": index, "term": last.zxid.epoch, "why": "asked"},
        node.with_persistent(history=history.with_snapshot(snapshot)),
    )

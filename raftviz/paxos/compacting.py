"""Log compaction for Multi-Paxos: replaces chosen and applied slots with a snapshot."""

from __future__ import annotations

from raftviz.errors import CommandError
from raftviz.paxos.core import Core
from raftviz.paxos.slots import Snapshot


def take_snapshot(node: Core) -> None:
    """Snapshot the state machine and discard the slots that the snapshot covers.

    Raises CommandError if there is nothing to compact.
    """
    slots, volatile = node.state.persistent.slots, node.state.volatile
    index = volatile.last_applied
    entry = slots.entry(index)
    if entry is None:
        kind = "snapshot.since" if slots.snapshot.last_index else "snapshot.yet"
        raise CommandError(kind=kind, where="snapshot", node=node.id)
    snapshot = Snapshot(index, entry.ballot, volatile.state_machine, volatile.sessions)
    node.note(
        "snapshot_taken",
        {"index": index, "term": entry.ballot, "why": "asked"},
        node.with_slots(slots.with_snapshot(snapshot)),
    )

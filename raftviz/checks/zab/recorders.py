"""Recorders, which update the ZAB history after an event has been checked."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from raftviz.checks.common.rule import Data
from raftviz.checks.zab.history import (
    EMPTY_DISK,
    Committed,
    Disk,
    History,
    NodeHistory,
    Observation,
    zxid_of,
)
from raftviz.engine.core.events import Event


def _role_changed(history: History, event: Event, data: Data) -> None:
    node = history.node(str(event.node))
    node.is_leader = data["to"] == "leader"
    if node.is_leader:
        history.leaders.setdefault(data["term"], _observation(event, node.prefix))


def _observation(event: Event, prefix: int) -> Observation:
    return Observation(event.seq, str(event.node), prefix)


def _term_changed(history: History, event: Event, data: Data) -> None:
    history.node(str(event.node)).epoch = data["to"]


def _epoch_accepted(history: History, event: Event, data: Data) -> None:
    node = history.node(str(event.node))
    node.accepted, node.accepted_seq = data["to"], event.seq


# Logs.


def _log_appended(history: History, event: Event, data: Data) -> None:
    """Record an appended transaction. The first node to append it counts as its broadcaster."""
    node, entry = history.node(str(event.node)), data["entry"]
    zxid = zxid_of(entry)
    node.prefix = history.extended(node.prefix, entry, event.seq)
    history.ends.setdefault((entry["term"], entry["index"]), node.prefix)
    history.broadcast.setdefault(zxid, _observation(event, node.prefix))
    if node.is_leader and zxid[0] == node.epoch:
        history.opened.setdefault(zxid[0], _observation(event, node.delivered))


def _log_truncated(history: History, event: Event, data: Data) -> None:
    node = history.node(str(event.node))
    node.prefix = history.prefixes.at(node.prefix, data["from"] - 1)


def _snapshot_taken(history: History, event: Event, data: Data) -> None:
    """Record an initial snapshot. Other snapshots cover only what the node has already delivered."""
    if data["why"] == "given":
        _snapshot_installed(history, event, data)


def _snapshot_installed(history: History, event: Event, data: Data) -> None:
    node = history.node(str(event.node))
    covered = history.snapshot_prefix(data["index"], data["term"])
    history.ends.setdefault((data["term"], data["index"]), covered)
    node.prefix = covered
    _deliver(history, event, node, covered)


# Committing and delivering.


def _commit_index_changed(history: History, event: Event, data: Data) -> None:
    node = history.node(str(event.node))
    upto = history.prefixes.at(node.prefix, data["to"])
    for index, prefix in history.parts(upto, history.last_committed):
        known = Committed(event.seq, str(event.node), prefix, node.epoch)
        history.committed[index] = known
    if data.get("why") == "given":
        _deliver(history, event, node, upto)


def _applied(history: History, event: Event, data: Data) -> None:
    node = history.node(str(event.node))
    upto = history.extended(node.delivered, data["entry"], event.seq)
    _deliver(history, event, node, upto)


def _deliver(history: History, event: Event, node: NodeHistory, upto: int) -> None:
    node.delivered = upto
    for index, prefix in history.parts(upto, history.last_delivered):
        history.delivered[index] = _observation(event, prefix)


# Disks and crashes.


def _persisted(history: History, event: Event, data: Data) -> None:
    node = history.node(str(event.node))
    prefix = history.prefixes.parent(node.prefix) if "leftOut" in data else node.prefix
    whole = data["lastIndex"] == history.index(prefix)
    node.disk = Disk(
        event.seq, data["term"], data["acceptedEpoch"], prefix, data["snapshotIndex"], whole
    )


def _crashed(history: History, event: Event, data: Data) -> None:
    node = history.node(str(event.node))
    if data.get("wiped"):
        node.disk = EMPTY_DISK._replace(seq=event.seq)
    _start_from_disk(history, event, node)


def _disk_copied(history: History, event: Event, data: Data) -> None:
    node = history.node(str(event.node))
    node.backup = node.disk


def _disk_restored(history: History, event: Event, data: Data) -> None:
    node = history.node(str(event.node))
    node.disk = node.backup._replace(seq=event.seq)
    _start_from_disk(history, event, node)


def _start_from_disk(history: History, event: Event, node: NodeHistory) -> None:
    """Reset a node's record to its persisted state, with only its snapshot delivered."""
    disk = node.disk
    node.is_leader = False
    node.epoch, node.accepted, node.accepted_seq = disk.epoch, disk.accepted, event.seq
    node.prefix = disk.prefix
    node.delivered = history.prefixes.at(disk.prefix, disk.base)


RECORDERS: Mapping[str, Callable[[History, Event, Data], None]] = {
    "role_changed": _role_changed,
    "term_changed": _term_changed,
    "epoch_accepted": _epoch_accepted,
    "log_appended": _log_appended,
    "log_truncated": _log_truncated,
    "snapshot_taken": _snapshot_taken,
    "snapshot_installed": _snapshot_installed,
    "commitIndex": _commit_index_changed,
    "applied": _applied,
    "persisted": _persisted,
    "crashed": _crashed,
    "disk_copied": _disk_copied,
    "disk_restored": _disk_restored,
}

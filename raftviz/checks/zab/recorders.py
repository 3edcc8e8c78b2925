"""Recorders, which update the ZAB history after an event has been checked."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from raftviz.checks.common.rule import Data
from raftviz.checks.zab.history import NOTHING, Committed, Disk, Fact, History, Server, zxid_of
from raftviz.engine.core.events import Event


def _role_changed(history: History, event: Event, data: Data) -> None:
    server = history.node(str(event.node))
    server.leads = data["to"] == "leader"
    if server.leads:
        history.leaders.setdefault(data["term"], _fact(event, server.prefix))


def _fact(event: Event, prefix: int) -> Fact:
    return Fact(event.seq, str(event.node), prefix)


def _term_changed(history: History, event: Event, data: Data) -> None:
    history.node(str(event.node)).epoch = data["to"]


def _epoch_accepted(history: History, event: Event, data: Data) -> None:
    server = history.node(str(event.node))
    server.accepted, server.accepted_seq = data["to"], event.seq


# Logs.


def _log_appended(history: History, event: Event, data: Data) -> None:
    """Record an appended transaction. The first node to append it counts as its broadcaster."""
    server, entry = history.node(str(event.node)), data["entry"]
    zxid = zxid_of(entry)
    server.prefix = history.extended(server.prefix, entry, event.seq)
    history.ends.setdefault((entry["term"], entry["index"]), server.prefix)
    history.broadcast.setdefault(zxid, _fact(event, server.prefix))
    if server.leads and zxid[0] == server.epoch:
        history.opened.setdefault(zxid[0], _fact(event, server.delivered))


def _log_truncated(history: History, event: Event, data: Data) -> None:
    server = history.node(str(event.node))
    server.prefix = history.prefixes.at(server.prefix, data["from"] - 1)


def _snapshot_taken(history: History, event: Event, data: Data) -> None:
    """Record an initial snapshot. Other snapshots cover only what the node has already delivered."""
    if data["why"] == "given":
        _snapshot_installed(history, event, data)


def _snapshot_installed(history: History, event: Event, data: Data) -> None:
    server = history.node(str(event.node))
    covered = history.ending(data["index"], data["term"])
    history.ends.setdefault((data["term"], data["index"]), covered)
    server.prefix = covered
    _deliver(history, event, server, covered)


# Committing and delivering.


def _commit_index_changed(history: History, event: Event, data: Data) -> None:
    server = history.node(str(event.node))
    upto = history.prefixes.at(server.prefix, data["to"])
    for index, prefix in history.parts(upto, history.last_committed):
        known = Committed(event.seq, str(event.node), prefix, server.epoch)
        history.committed[index] = known
    if data.get("why") == "given":
        _deliver(history, event, server, upto)


def _applied(history: History, event: Event, data: Data) -> None:
    server = history.node(str(event.node))
    upto = history.extended(server.delivered, data["entry"], event.seq)
    _deliver(history, event, server, upto)


def _deliver(history: History, event: Event, server: Server, upto: int) -> None:
    server.delivered = upto
    for index, prefix in history.parts(upto, history.last_delivered):
        history.delivered[index] = _fact(event, prefix)


# Disks and crashes.


def _persisted(history: History, event: Event, data: Data) -> None:
    server = history.node(str(event.node))
    prefix = history.prefixes.parent(server.prefix) if "leftOut" in data else server.prefix
    whole = data["lastIndex"] == history.index(prefix)
    server.disk = Disk(
        event.seq, data["term"], data["acceptedEpoch"], prefix, data["snapshotIndex"], whole
    )


def _crashed(history: History, event: Event, data: Data) -> None:
    server = history.node(str(event.node))
    if data.get("wiped"):
        server.disk = NOTHING._replace(seq=event.seq)
    _start_from_disk(history, event, server)


def _disk_copied(history: History, event: Event, data: Data) -> None:
    server = history.node(str(event.node))
    server.copied = server.disk


def _disk_restored(history: History, event: Event, data: Data) -> None:
    server = history.node(str(event.node))
    server.disk = server.copied._replace(seq=event.seq)
    _start_from_disk(history, event, server)


def _start_from_disk(history: History, event: Event, server: Server) -> None:
    """Reset a node's record to its persisted state, with only its snapshot delivered."""
    disk = server.disk
    server.leads = False
    server.epoch, server.accepted, server.accepted_seq = disk.epoch, disk.accepted, event.seq
    server.prefix = disk.prefix
    server.delivered = history.prefixes.at(disk.prefix, disk.base)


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

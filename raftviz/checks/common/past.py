"""Cheap snapshots of a checker's history.

The history's tables are append-only, so a snapshot needs to store only their lengths.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from itertools import islice
from typing import Any, ClassVar, NamedTuple


class BaseHistory:
    """Base class for the history that a protocol's checks keep. `nodes` has a record per node."""

    __slots__ = ("nodes",)

    APPEND_ONLY: ClassVar[Sequence[str]]
    """Names of the append-only tables."""
    SHARED: ClassVar[Sequence[str]] = ()
    """Names of the attributes that all snapshots share."""
    nodes: dict[str, Any]

    def mark(self) -> HistorySnapshot:
        """Return a snapshot of the history."""
        tables = {name: (table := getattr(self, name), len(table)) for name in self.APPEND_ONLY}
        shared = {name: getattr(self, name) for name in self.SHARED}
        return HistorySnapshot(type(self), _copy_nodes(self.nodes), tables, shared)


def _copy_nodes(nodes: Mapping[str, Any]) -> dict[str, Any]:
    return {
        node_id: replace(node, reported=node.reported.copy()) for node_id, node in nodes.items()
    }


class HistorySnapshot(NamedTuple):
    """A snapshot of a history: its node records and the length of each table."""

    kind: type[Any]
    nodes: Mapping[str, Any]
    tables: Mapping[str, tuple[dict[Any, Any], int]]
    shared: Mapping[str, Any]

    def history(self) -> Any:
        """Rebuild an independent history from the snapshot."""
        found = self.kind(())
        found.nodes = _copy_nodes(self.nodes)
        for name, (table, length) in self.tables.items():
            setattr(found, name, dict(islice(table.items(), length)))
        for name, part in self.shared.items():
            setattr(found, name, part)
        return found

"""A history that may be gone back to: an earlier moment is remembered for little, as its tables only grow."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from itertools import islice
from typing import Any, ClassVar, NamedTuple


class Past:
    """What the checks of a protocol remember of a run. `nodes` has a record for each server."""

    __slots__ = ("nodes",)

    GROWING: ClassVar[Sequence[str]]
    """Tables that are only added to."""
    SHARED: ClassVar[Sequence[str]] = ()
    """What all moments have together."""
    nodes: dict[str, Any]

    def mark(self) -> Mark:
        """The history as it stands."""
        tables = {name: (table := getattr(self, name), len(table)) for name in self.GROWING}
        shared = {name: getattr(self, name) for name in self.SHARED}
        return Mark(type(self), _copies(self.nodes), tables, shared)


def _copies(nodes: Mapping[str, Any]) -> dict[str, Any]:
    return {node_id: replace(node, told=node.told.copy()) for node_id, node in nodes.items()}


class Mark(NamedTuple):
    """A history as it was at one moment: of each table how long it was."""

    kind: type[Any]
    nodes: Mapping[str, Any]
    tables: Mapping[str, tuple[dict[Any, Any], int]]
    shared: Mapping[str, Any]

    def history(self) -> Any:
        """The history of then, for a run that goes on from there."""
        found = self.kind(())
        found.nodes = _copies(self.nodes)
        for name, (table, length) in self.tables.items():
            setattr(found, name, dict(islice(table.items(), length)))
        for name, part in self.shared.items():
            setattr(found, name, part)
        return found

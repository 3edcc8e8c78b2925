"""ZAB as the simulation drives it: makes nodes, and puts their state into wire names."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, ClassVar

from raftviz.protocols.base import NodeId
from raftviz.protocols.bugs import OPTION, Mistakes
from raftviz.protocols.default_rules import UsualRules
from raftviz.protocols.table import Row
from raftviz.protocols.waits import Situation, Wait
from raftviz.zab import bugs, view, waiting
from raftviz.zab.node import ZabNode
from raftviz.zab.state import NodeState, PersistentState, restarted


class ZabRules(UsualRules):
    """ZAB for one cluster."""

    NAME: ClassVar[str] = "zab"
    OPTIONS: ClassVar[Sequence[str]] = ("client_sessions", OPTION)
    MISTAKES: ClassVar[Mistakes] = bugs.BUGS

    @staticmethod
    def rows(ordinals: Mapping[NodeId, int | str]) -> Sequence[Row]:
        """The table of what is visible; `ordinals` say how votes show nodes."""
        return view.rows(ordinals)

    def node(self, node_id: NodeId, durable: PersistentState | None = None) -> ZabNode:
        """A fresh node, or one that restarts with what its disk held."""
        return self.resume(node_id, restarted(durable or PersistentState()))

    def newcomer(self) -> PersistentState:
        """An empty disk. Nobody joins as yet: no order for that is described."""
        return PersistentState()

    def resume(self, node_id: NodeId, state: NodeState) -> ZabNode:
        """A node standing at `state`."""
        return ZabNode(node_id, self._members, self._options, self._timing, state)

    def disk_view(self, durable: PersistentState | None) -> dict[str, Any]:
        """What a disk holds, in short."""
        return view.disk_view(durable or PersistentState())

    def term(self, state: NodeState) -> int:
        """The epoch whose leader the node took its history from."""
        return state.persistent.current_epoch

    def waits(self, situation: Situation) -> Iterable[Wait]:
        """All that waits in a cluster that stands so."""
        return waiting.waits(self.resume, situation)

"""Paxos as the simulation drives it: makes nodes, and puts their state into wire names."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, ClassVar

from raftviz.paxos import bugs, view, waiting
from raftviz.paxos.decision import DecisionNode
from raftviz.paxos.multi import MultiPaxosNode
from raftviz.paxos.node import PaxosNode
from raftviz.paxos.state import NodeState, PersistentState, restarted
from raftviz.protocols.base import NodeId
from raftviz.protocols.bugs import OPTION, Mistakes
from raftviz.protocols.default_rules import UsualRules
from raftviz.protocols.table import Row
from raftviz.protocols.waits import Situation, Wait


class MultiPaxosRules(UsualRules):
    """A log of decisions for one cluster."""

    NAME: ClassVar[str] = "multipaxos"
    NODE: ClassVar[type[PaxosNode]] = MultiPaxosNode
    OPTIONS: ClassVar[Sequence[str]] = ("client_sessions", OPTION)
    MISTAKES: ClassVar[Mistakes] = bugs.OF_A_LOG

    @staticmethod
    def rows(ordinals: Mapping[NodeId, int | str]) -> Sequence[Row]:
        """What is visible; nobody votes."""
        return view.FIELDS

    def node(self, node_id: NodeId, durable: PersistentState | None = None) -> PaxosNode:
        """A fresh node, or one that restarts with what its disk held."""
        return self.resume(node_id, restarted(self.NODE.AT_REST, durable or PersistentState()))

    def newcomer(self) -> PersistentState:
        """An empty disk. Nobody joins as yet: no order for that is described."""
        return PersistentState()

    def resume(self, node_id: NodeId, state: NodeState) -> PaxosNode:
        """A node standing at `state`."""
        return self.NODE(node_id, self._members, self._options, self._timing, state)

    def disk_view(self, durable: PersistentState | None) -> dict[str, Any]:
        """What a disk holds, in short."""
        return view.disk_view(durable or PersistentState())

    def term(self, state: NodeState) -> int:
        """The ballot that the node has promised."""
        return state.persistent.promised

    def waits(self, situation: Situation) -> Iterable[Wait]:
        """All that waits in a cluster that stands so."""
        return waiting.in_a_log(self.resume, situation)


class PaxosRules(MultiPaxosRules):
    """One single decision for one cluster."""

    NAME = "paxos"
    NODE = DecisionNode
    OPTIONS = (OPTION,)
    MISTAKES = bugs.OF_A_DECISION

    def serves(self, state: NodeState) -> bool:
        """Anybody proposes what a client asks for."""
        return True

    def waits(self, situation: Situation) -> Iterable[Wait]:
        """All that waits in a cluster that stands so."""
        return waiting.in_a_decision(self.resume, situation)

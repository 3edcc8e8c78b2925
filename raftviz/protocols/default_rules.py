"""Rules that are the same for every protocol whose servers start with nothing and apply what is committed in
order: what is asked of a cluster of them, and how its options change.
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Iterable, Mapping, Sequence
from typing import Any, ClassVar, NoReturn

from raftviz.errors import ClusterError, CommandError, OptionError, Part, named
from raftviz.protocols import table
from raftviz.protocols.base import Change, ClientRequest, Effect, Node, NodeId
from raftviz.protocols.bugs import OPTION, Mistakes
from raftviz.protocols.description import LEADER, Timing
from raftviz.protocols.options import Options
from raftviz.protocols.table import Row
from raftviz.protocols.waits import Situation, Wait


class UsualRules(ABC):
    """A protocol set up for one cluster (protocols.rules.Rules)."""

    NAME: ClassVar[str]
    OPTIONS: ClassVar[Sequence[str]]
    MISTAKES: ClassVar[Mistakes] = {}

    def __init__(
        self,
        members: tuple[NodeId, ...],
        ordinals: Mapping[NodeId, int | str],
        options: Options,
        timing: Timing,
    ) -> None:
        self._members = members
        self._ordinals = ordinals
        self._options = options
        self._timing = timing
        self._rows = self.rows(ordinals)

    @classmethod
    def of(
        cls,
        members: tuple[NodeId, ...],
        ordinals: Mapping[NodeId, int | str],
        options: Mapping[str, Any],
        timing: Timing,
    ) -> UsualRules:
        """The rules of a cluster (protocols.description.MakeRules)."""
        changed = Options().changed(options, cls.OPTIONS, cls.MISTAKES, cls.NAME)
        return cls(members, ordinals, changed, timing)

    @staticmethod
    @abstractmethod
    def rows(ordinals: Mapping[NodeId, int | str]) -> Sequence[Row]:
        """The table of what is visible; `ordinals` say how votes show nodes."""

    @abstractmethod
    def node(self, node_id: NodeId, durable: Any = None) -> Node:
        """A fresh node, or one that restarts with what its disk held."""

    @abstractmethod
    def newcomer(self) -> Any:
        """An empty disk. Nobody joins as yet: no order for that is described."""

    @abstractmethod
    def resume(self, node_id: NodeId, state: Any) -> Node:
        """A node standing at `state`."""

    @abstractmethod
    def disk_view(self, durable: Any) -> dict[str, Any]:
        """What a disk holds, in short."""

    @abstractmethod
    def term(self, state: Any) -> int:
        """What the protocol has for a term."""

    @abstractmethod
    def waits(self, situation: Situation) -> Iterable[Wait]:
        """All that waits in a cluster that stands so."""

    def given(self, given: Mapping[NodeId, Mapping[str, Any]]) -> dict[NodeId, list[Effect]]:
        """Nodes start with nothing. Raises ClusterError where they are to start with something."""
        if given:
            protocol = named("protocol", self.NAME)
            raise ClusterError(kind="protocol.given", where="given", protocol=protocol)
        return {}

    def view(self, state: Any) -> dict[str, Any]:
        """A node's visible state in wire names."""
        return table.view(self._rows, state)

    def changes(self, node_id: NodeId, old: Any, new: Any) -> tuple[Change, ...]:
        """What differs visibly between two states."""
        return table.changes(self._rows, node_id, old, new)

    def role(self, state: Any) -> str:
        """The node's role in wire names."""
        role: str = state.role.value
        return role

    def commit_index(self, state: Any) -> int:
        """Up to where the node knows all to be committed."""
        index: int = state.volatile.commit_index
        return index

    def serves(self, state: Any) -> bool:
        """A client that has nobody in mind asks the leader."""
        return self.role(state) == LEADER

    def held_back(self, state: Any, request: ClientRequest) -> str | None:
        """No request waits for more than the answers of other nodes."""
        return None

    def parse_message(self, fields: Mapping[str, Any]) -> NoReturn:
        """Messages cannot be made by hand yet. Raises CommandError."""
        protocol = named("protocol", self.NAME)
        raise CommandError(kind="protocol.inject", where="inject", protocol=protocol)

    def options(self) -> dict[str, Any]:
        """The options in force."""
        options = {name: getattr(self._options, name) for name in self.OPTIONS}
        return {**options, OPTION: list(self._options.bugs)} if OPTION in options else options

    def with_options(self, options: Mapping[str, Any], states: Sequence[Any]) -> UsualRules:
        """The same rules with some options changed. Raises OptionError."""
        changed = self._options.changed(options, self.OPTIONS, self.MISTAKES, self.NAME)
        return type(self)(self._members, self._ordinals, changed, self._timing)

    def with_own(self, options: Mapping[str, Any]) -> UsualRules:
        """One node may make mistakes of its own. All else must be alike at all nodes, or their state machines
        would come to differ. Raises OptionError.
        """
        changed = self.with_options(options, ())
        for name in options:
            if name != OPTION:
                reason = Part(f"option.shared.{name}")
                raise OptionError(
                    kind="option.shared", where=f"options.{name}", name=name, reason=reason
                )
        return changed

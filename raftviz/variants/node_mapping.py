"""Mapping of nodes from the original run to a variant with a different protocol.

If the variant elects a different leader, the two leaders swap: a command aimed at the leader still
hits the leader, and one aimed at a follower still hits a follower. A recovery command targets the
same node as the fault that it ends.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from raftviz.protocols.base import NodeId
from raftviz.protocols.description import LEADER
from raftviz.simulation import Simulation

GO = {"crash": "down", "wipe": "down", "isolate": "cut off", "pause": "paused"}
"""Commands that make a node unavailable, and the resulting condition."""
COME_BACK = {"restart": "down", "heal": "cut off", "resume": "paused"}
"""Commands that make a node available again, and the condition they end."""
OF_TIMERS = ("timeout", "heartbeat")
"""Commands that fire a timer on the named node."""


class StandIns:
    """Translator of the node names in commands from the original run to the variant."""

    def __init__(self, ours: Simulation, theirs: Simulation) -> None:
        self._ours = ours
        self._theirs = theirs
        self._seen = 0
        self._leaders: dict[NodeId, int] = {}
        """The original run's leaders after event `_seen`, with their terms."""
        self._away: dict[NodeId, NodeId] = {}
        """Unavailable nodes in the original run, mapped to their counterparts in the variant."""
        self._how: set[tuple[NodeId, str]] = set()
        self._named: dict[NodeId, NodeId] = {}
        """The mapping used by the last command that named any nodes."""
        self._named_by = 0

    @property
    def parts(self) -> dict[NodeId, NodeId]:
        """The nodes that map to a different node, currently or in the last command that named any."""
        parts = {node: self._there(node, leads=False) for node in self._ours.node_ids} | self._named
        return {here: there for here, there in parts.items() if here != there}

    def translate(self, command: Mapping[str, Any], seq: int) -> Mapping[str, Any]:
        """Return the command at event `seq` with its node names mapped to the variant."""
        ((name, argument),) = command.items()
        if name == "partition" or (name == "heal" and argument is True):  # Resets every link.
            self._named = {}
            for node in list(self._away):
                self._end(node, "cut off")
        if name == "partition":
            return {name: self._sides(argument, seq)}
        if name in OF_TIMERS:
            return {name: self.like(argument, seq)}
        if not isinstance(argument, str) or name not in (*GO, *COME_BACK):
            return command
        there = self.like(argument, seq) if name in GO else self._there(argument, leads=False)
        if name in GO:
            self._away[argument] = there
            self._how.add((argument, GO[name]))
        else:
            self._end(argument, COME_BACK[name])
        return {name: there}

    def _sides(self, sides: list[list[NodeId]], seq: int) -> list[list[NodeId]]:
        """Map the groups of a partition so that both runs' leaders are in the same group.

        Nodes that do not exist in the variant are dropped.
        """
        leader = self._leader_before(seq)
        if leader is not None and leader not in self._away:
            there = self._there(leader, leads=True)
            if there != leader:
                self._away[leader] = there
                self._how.add((leader, "cut off"))
        known = self._theirs.node_ids
        found = [
            [self._there(node, leads=False) for node in side if node in known] for side in sides
        ]
        return [side for side in found if side]

    def like(self, node: NodeId, seq: int) -> NodeId:
        """Return the variant's counterpart of `node` at event `seq` of the original run."""
        leader = self._leader_before(seq)
        there = self._there(node, node == leader)
        if leader and node != leader and node not in self._away and there == self._theirs.leader:
            follower = self._free(leader)
            there = follower if follower in self._theirs.node_ids else there
        if self._named_by != seq:
            self._named, self._named_by = {}, seq
        self._named[node] = there
        return there

    def leads(self, node: NodeId, seq: int) -> bool:
        """Return whether `node` was the leader of the original run just before event `seq`."""
        return node == self._leader_before(seq)

    def _there(self, node: NodeId, leads: bool) -> NodeId:
        if node in self._away:
            return self._away[node]
        leader = self._theirs.leader
        if leads and leader is not None and leader not in self._away.values():
            return leader
        return self._free(node)

    def _free(self, node: NodeId) -> NodeId:
        """Return `node`. If it already replaces an unavailable node, follow the mapping to an unused one."""
        places = {there: here for here, there in self._away.items()}
        while node in places:
            node = places[node]
        return node

    def _end(self, node: NodeId, how: str) -> None:
        self._how.discard((node, how))
        if not any((node, other) in self._how for other in GO.values()):
            self._away.pop(node, None)

    def _leader_before(self, seq: int) -> NodeId | None:
        leaders = self._leaders
        for event in self._ours.events[self._seen : seq - 1]:
            if event.node is not None and event.kind in ("role_changed", "crashed"):
                leaders.pop(event.node, None)
                if event.data.get("to") == LEADER:
                    leaders[event.node] = event.data["term"]
        self._seen = seq - 1
        return max(leaders, key=lambda node: leaders[node], default=None)

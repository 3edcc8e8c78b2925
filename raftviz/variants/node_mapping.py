"""Who has which part in a run under another protocol.

Another node may lead there. Then it and the leader of our run have changed places: what is done to the leader here is
done to the leader there, and what is done to a follower to a follower. Whoever goes away is the one that comes back.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from raftviz.protocols.base import NodeId
from raftviz.protocols.description import LEADER
from raftviz.simulation import Simulation

GO = {"crash": "down", "wipe": "down", "isolate": "cut off", "pause": "paused"}
"""Commands that take a node away, and how it is then."""
COME_BACK = {"restart": "down", "heal": "cut off", "resume": "paused"}
"""Commands that end this."""
OF_TIMERS = ("timeout", "heartbeat")
"""Commands that name the node whose timer fires."""


class StandIns:
    """Says of the commands of one run which node they take away, or bring back, in another one."""

    def __init__(self, ours: Simulation, theirs: Simulation) -> None:
        self._ours = ours
        self._theirs = theirs
        self._seen = 0
        self._leaders: dict[NodeId, int] = {}
        """Who leads in our run after event `_seen`, and in which term."""
        self._away: dict[NodeId, NodeId] = {}
        """Who is away in our run, and who is there in its place."""
        self._how: set[tuple[NodeId, str]] = set()
        self._named: dict[NodeId, NodeId] = {}
        """The nodes that the last command meant that meant any, and who had their parts there."""
        self._named_by = 0

    @property
    def parts(self) -> dict[NodeId, NodeId]:
        """The nodes whose part another one has there, or had in the last command that meant any."""
        parts = {node: self._there(node, leads=False) for node in self._ours.node_ids} | self._named
        return {here: there for here, there in parts.items() if here != there}

    def translate(self, command: Mapping[str, Any], seq: int) -> Mapping[str, Any]:
        """The command of our event `seq` with the node that it means there; most are the same."""
        ((name, argument),) = command.items()
        if name == "partition" or (name == "heal" and argument is True):  # all links are set anew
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
        """The sides of a partition: their leader is on that of ours. Some nodes may only be there here."""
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
        """Who has a node's part there when our event `seq` comes."""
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
        """Whether a node led here when our event `seq` came."""
        return node == self._leader_before(seq)

    def _there(self, node: NodeId, leads: bool) -> NodeId:
        if node in self._away:
            return self._away[node]
        leader = self._theirs.leader
        if leads and leader is not None and leader not in self._away.values():
            return leader
        return self._free(node)

    def _free(self, node: NodeId) -> NodeId:
        """This node; where it is away there already, the one whose place it took is not."""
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

"""What waits in a cluster, and for what: asked of the rules' own functions and states, when somebody wants to
know. Nothing here is part of the algorithm.

It gets the states of all nodes, and what no node can know: who is up, which links are cut, what is in
flight, what was ever committed. A vote is not predicted; a copy of the voter is asked. It costs nothing
until somebody asks.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import replace

from raftviz.protocols.base import NodeId
from raftviz.protocols.waits import Situation, Wait
from raftviz.raft.node import RaftNode
from raftviz.raft.state import NodeState
from raftviz.raft.waiting import clients, elections, entries, followers, members
from raftviz.raft.waiting.cluster_view import Picture


def waits(resume: Callable[[NodeId, NodeState], RaftNode], situation: Situation) -> Iterator[Wait]:
    """All that waits; `resume` makes a node that stands at a state."""
    picture = Picture(resume, situation)
    rescue = picture.rescue()
    for wait in _all(picture):
        ways = (*wait.reason.ways, rescue) if wait.reason.ways else ()
        yield replace(wait, reason=replace(wait.reason, ways=ways))


def _all(picture: Picture) -> Iterator[Wait]:
    nobody = elections.outlook(picture) if picture.leader is None else None
    if nobody is not None:
        yield elections.of_the_cluster(picture, nobody)
    else:
        yield followers.of_the_idle(picture)
    yield from clients.of_clients(picture, nobody)
    yield from members.of_changes(picture, nobody)
    yield from members.of_transfers(picture)
    yield from elections.of_candidates(picture, nobody)
    yield from members.of_outsiders(picture)
    yield from followers.of_followers(picture, nobody)
    yield from entries.of_nodes(picture, nobody)

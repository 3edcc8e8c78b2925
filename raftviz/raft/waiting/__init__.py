"""Diagnosis of what is blocked in a Raft cluster, and why. This is not part of the algorithm.

It runs only on demand, with every node's state and the global facts that no node can know: which
nodes are up, which links are cut, what is in flight and what was ever committed. It reuses the real
handlers: to predict a vote, it sends the request to a copy of the voter.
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
    """Yield everything that is blocked in a Raft cluster. `resume` creates a node from a state."""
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

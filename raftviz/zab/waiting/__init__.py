"""Diagnosis of what is blocked in a ZAB cluster, and why.

It runs only on demand, on the nodes' real states, and is not part of the algorithm.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import replace

from raftviz.protocols.base import NodeId
from raftviz.protocols.waits import Situation, Wait
from raftviz.zab.node import ZabNode
from raftviz.zab.state import NodeState
from raftviz.zab.waiting import clients, history, leaders
from raftviz.zab.waiting.cluster_view import ClusterView


def waits(resume: Callable[[NodeId, NodeState], ZabNode], situation: Situation) -> Iterator[Wait]:
    """Yield everything that is blocked in a ZAB cluster. `resume` creates a node from a state."""
    cluster = ClusterView(resume, situation)
    no_leader = leaders.explain_no_leader(cluster) if cluster.leader is None else None
    parts = (
        (leaders.cluster_wait(cluster, no_leader),),
        clients.client_waits(cluster, no_leader),
        leaders.node_waits(cluster, no_leader),
        history.transaction_waits(cluster, no_leader),
    )
    for each in (wait for part in parts for wait in part):
        ways = (*each.reason.ways, cluster.last_resort_commands()) if each.reason.ways else ()
        yield replace(each, reason=replace(each.reason, ways=ways))

"""Explanations of why a Paxos client has not received a reply."""

from __future__ import annotations

from collections.abc import Callable, Iterator

from raftviz.paxos.node import PaxosNode
from raftviz.paxos.state import PendingRequest
from raftviz.paxos.waiting.cluster_view import ClusterView
from raftviz.protocols.connections import heartbeat_command
from raftviz.protocols.waits import LastRequest, Reason, Wait, phrase

ExplainPending = Callable[[PaxosNode, PendingRequest], Reason]
"""Function that explains why a node has not yet replied to a request it received."""


def client_waits(cluster: ClusterView, explain_pending: ExplainPending) -> Iterator[Wait]:
    """Return a `Wait` for each client that awaits a reply."""
    return cluster.client_waits(lambda request: _explain_request(cluster, request, explain_pending))


def _explain_request(
    cluster: ClusterView, request: LastRequest, explain_pending: ExplainPending
) -> Reason:
    node_id, name = request.to, request.client
    if request.location == "away":
        return Reason((phrase("waits.client.again", client=name, node=node_id),))
    stalled = cluster.stall_reason(node_id)
    if request.location == "door" or stalled is not None:
        summary = phrase(f"paxos.waits.client.{stalled or 'paused'}", client=name, node=node_id)
        reconnect = (*cluster.revive_commands(node_id), *cluster.majority_commands(node_id))
        return Reason((summary,), ((*reconnect, heartbeat_command(node_id), {"timeout": node_id}),))
    node = cluster.nodes[node_id]
    for waiting in node.state.waiting:
        if (waiting.client, waiting.serial) == (name, request.serial):
            return explain_pending(node, waiting)
    return Reason((phrase("paxos.waits.client.arrived", client=name, node=node_id),))

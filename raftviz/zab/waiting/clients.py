"""Explanations of why a ZAB client has not received a reply."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from raftviz.protocols.connections import heartbeat_command
from raftviz.protocols.waits import LastRequest, PhraseParam, Reason, Wait, phrase
from raftviz.zab.waiting import history
from raftviz.zab.waiting.cluster_view import ClusterView


def client_waits(cluster: ClusterView, no_leader: Reason | None) -> Iterator[Wait]:
    """Return a `Wait` for each client that awaits a reply."""
    return cluster.client_waits(lambda request: _explain_request(cluster, request, no_leader))


def _explain_request(
    cluster: ClusterView, request: LastRequest, no_leader: Reason | None
) -> Reason:
    node_id, name = request.to, request.client
    if request.location == "away":
        return Reason((phrase("waits.client.again", client=name, node=node_id),))
    stalled = cluster.stall_reason(node_id)
    if request.location == "door" or stalled is not None:
        summary = phrase(f"zab.waits.client.{stalled or 'paused'}", client=name, node=node_id)
        ways = (
            (
                *cluster.revive_commands(node_id),
                *cluster.majority_commands(node_id),
                heartbeat_command(node_id),
            ),
        )
        return Reason((summary,), ways)
    node = cluster.nodes[node_id]
    for waiting in node.state.waiting:
        if (waiting.client, waiting.serial) != (name, request.serial):
            continue
        params: dict[str, PhraseParam] = {"client": name, "node": node_id, "index": waiting.index}
        if history.is_lost(cluster, node, waiting.index):
            summary = phrase("zab.waits.unknown", **params)
        else:
            summary = phrase(
                "zab.waits.write" if waiting.key is None else "zab.waits.read", **params
            )
        why = history.explain_transaction(cluster, node, waiting.index, no_leader)
        return replace(why, said=(summary, *why.said))
    return Reason((phrase("zab.waits.client.arrived", client=name, node=node_id),))

"""Explanations of why a Raft client has not received a reply."""

from __future__ import annotations

from collections.abc import Iterator

from raftviz.protocols.connections import heartbeat_command
from raftviz.protocols.waits import LastRequest, Reason, Wait, phrase
from raftviz.raft import commitment, reading
from raftviz.raft.core import Core
from raftviz.raft.state import LeaderState, PendingRead
from raftviz.raft.waiting import entries
from raftviz.raft.waiting.cluster_view import ClusterView, current_term, quorum_tallies


def client_waits(cluster: ClusterView, no_leader: Reason | None) -> Iterator[Wait]:
    """Return a diagnosis for each client that awaits a reply, explaining the delay."""
    return cluster.client_waits(lambda request: _explain_request(cluster, request, no_leader))


def _explain_request(
    cluster: ClusterView, request: LastRequest, no_leader: Reason | None
) -> Reason:
    node_id, name = request.to, request.client
    stalled = cluster.stall_reason(node_id)
    if request.location == "away":
        return Reason((phrase("waits.client.again", client=name, node=node_id),))
    node = cluster.nodes[node_id]
    # A node with a stalled disk keeps running until it has to write.
    running = stalled is None or (stalled == "disk" and node_id not in cluster.situation.blocked)
    if request.location == "door" or not running:
        summary = phrase(f"waits.client.{stalled or 'paused'}", client=name, node=node_id)
        reconnect = cluster.quorum_commands(
            node_id, quorum_tallies(node, {node_id: "counted"}), "counted"
        )
        first = cluster.revive_commands(node_id)
        ways = (
            (*first, heartbeat_command(node_id)),
            (*reconnect, heartbeat_command(node_id)),
            (*reconnect, cluster.write_command(), heartbeat_command(node_id)),
        )
        return Reason((summary,), ways)
    leader = node.state.leader
    for read in leader.reads if leader else ():
        if leader and (read.client, read.serial) == (name, request.serial):
            return _explain_read(cluster, node, leader, read)
    for write in leader.writes if leader else ():
        if (write.client, write.serial) == (name, request.serial):
            summary = phrase("waits.write", client=name, node=node_id, index=write.index)
            why = entries.explain_entry(cluster, node, write.index, no_leader)
            return why.with_summary(summary)
    return Reason((phrase("waits.client.arrived", client=name, node=node_id),))


def _explain_read(
    cluster: ClusterView, node: Core, leader: LeaderState, read: PendingRead
) -> Reason:
    """Explain why a linearizable read is pending.

    It waits for an entry from the leader's term to commit (dissertation §6.4, step 1), then for a
    majority to confirm the leadership (step 3).
    """
    alone = quorum_tallies(node, {node.id: "counted"})
    reconnect = cluster.quorum_commands(node.id, alone, "counted")
    if node.id in cluster.superseded:
        summary = phrase("waits.read.superseded", client=read.client, node=node.id)
        return Reason(
            (summary, cluster.explain_superseded(node.id)),
            ((*reconnect, heartbeat_command(node.id)),),
        )
    if not reading.has_committed_in_term(node):
        summary = phrase(
            "waits.read.term", client=read.client, node=node.id, term=current_term(node)
        )
        first = commitment.first_index_in_current_term(node)
        if first is not None:
            why = entries.explain_at_leader(cluster, node, first, node.id)
            entry = phrase("waits.read.entry", node=node.id, index=first)
            return why.with_summary(summary, entry)
        blocked = reconnect or leader.transfer_to is not None
        return Reason(
            (summary, phrase("waits.read.write.quorum" if blocked else "waits.read.write")),
            ((*reconnect, cluster.write_command(), heartbeat_command(node.id)),),
        )
    confirming = dict.fromkeys(reading.confirming_nodes(node, leader, read), "counted")
    tallies = quorum_tallies(node, confirming)
    others = [peer for peer in node.peers if peer not in confirming]
    summary = phrase("waits.read.round", client=read.client, node=node.id)
    reconnect = cluster.quorum_commands(node.id, tallies, "counted")
    return Reason(
        (summary, *cluster.explain_awaited(node.id, others)),
        ((*reconnect, heartbeat_command(node.id)),),
    )

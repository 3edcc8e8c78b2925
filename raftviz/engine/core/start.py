"""Cluster startup and the first event of a run."""

from __future__ import annotations

from collections.abc import Mapping

from raftviz.engine.core import view as visible
from raftviz.engine.core.cluster import Cluster
from raftviz.engine.core.effects import perform
from raftviz.protocols import event_data as ev


def start_cluster(
    cluster: Cluster, start: Mapping[str, object], given: Mapping[str, Mapping[str, object]]
) -> None:
    """Emit a run's first event, which records the configuration `start`, and start all nodes.

    `given` maps nodes to their initial state. Raise ClusterError, before emitting anything, if the
    protocol rejects that state.
    """
    effects = cluster.rules.given(given)
    config = dict(start)
    if given:
        config["given"] = {node_id: dict(fields) for node_id, fields in given.items()}
    options = tuple(
        (("options", name), None, value) for name, value in visible.options(cluster).items()
    )
    nodes = tuple(
        (("nodes", node_id), None, {**visible.node_view(cluster, node_id), "timers": {}})
        for node_id in cluster.node_ids
    )
    cause = cluster.emit(ev.COMMAND, None, None, {"command": {"start": config}}, options + nodes)
    for node_id, states in effects.items():
        perform(cluster, node_id, states, cause)
        cluster.nodes[node_id] = cluster.rules.resume(node_id, cluster.shown[node_id])
    for node_id, node in cluster.nodes.items():
        perform(cluster, node_id, node.start(), cause)

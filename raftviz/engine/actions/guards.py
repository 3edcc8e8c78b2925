"""What commands ask before they act: is there such a node, is it up, does its protocol know such a thing?"""

from __future__ import annotations

from collections.abc import Sequence

from raftviz.engine.core.cluster import Cluster
from raftviz.errors import CommandError, meant, named, shown
from raftviz.protocols.base import NodeId


def known(cluster: Cluster, node_id: NodeId, where: str) -> NodeId:
    """The node, if there is one of that name. Raises CommandError."""
    if node_id not in cluster.nodes:
        raise CommandError(
            kind="node",
            where=where,
            id=shown(node_id),
            **meant(node_id, cluster.node_ids),
        )
    return node_id


def running(cluster: Cluster, node_id: NodeId, where: str) -> NodeId:
    """The node, if it is neither crashed nor paused. Raises CommandError."""
    known(cluster, node_id, where)
    if cluster.crashed[node_id]:
        raise CommandError(
            kind="down",
            where=where,
            node=node_id,
        )
    if cluster.paused[node_id]:
        raise CommandError(
            kind="paused",
            where=where,
            node=node_id,
        )
    if node_id in cluster.blocked:
        raise CommandError(
            kind="blocked",
            where=where,
            node=node_id,
        )
    return node_id


def has(cluster: Cluster, name: str, known: Sequence[str], where: str) -> str:
    """The name, if it is among those that the cluster's protocol knows. Raises CommandError."""
    if name not in known:
        raise CommandError(
            kind="protocol.lacks",
            where=where,
            name=name,
            protocol=named("protocol", cluster.protocol.name),
            **(meant(name, known) if known else {}),
        )
    return name


def obeys(cluster: Cluster, order: str) -> None:
    """Make sure that the cluster's protocol knows an order. No other one would do in its place. Raises CommandError."""
    has(cluster, order, [order] if order in cluster.protocol.orders else [], order)

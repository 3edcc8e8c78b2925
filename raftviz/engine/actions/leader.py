"""Resolution of leader-relative commands to concrete node names, before they are run and logged."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from raftviz.engine.core.cluster import Cluster
from raftviz.engine.core.commands import COMMANDS, MESSAGE, NODE, ROLES, Command
from raftviz.errors import CommandError
from raftviz.protocols import description
from raftviz.protocols.base import NodeId
from raftviz.validation import Schema, fitting

LEADER = "leader"
"""The alias that a command can use for the current leader."""


def leading(cluster: Cluster) -> NodeId | None:
    """Return the non-crashed leader with the highest term, or None."""
    rules = cluster.rules
    return _highest(cluster, lambda state: rules.role(state) == description.LEADER)


def serving(cluster: Cluster) -> NodeId | None:
    """Return the default target for client requests: the serving node with the highest term."""
    return _highest(cluster, cluster.rules.serves)


def _highest(cluster: Cluster, wanted: Callable[[Any], bool]) -> NodeId | None:
    rules, nodes = cluster.rules, cluster.nodes
    found = [
        node_id
        for node_id in cluster.node_ids
        if not cluster.crashed[node_id] and wanted(nodes[node_id].state)
    ]
    return max(found, key=lambda node_id: rules.term(nodes[node_id].state), default=None)


def sides(cluster: Cluster, sizes: list[int]) -> list[list[NodeId]]:
    """Split the nodes into two groups of the given sizes, with the leader, if any, in the first."""
    here, there = sizes
    nodes = list(cluster.node_ids)
    if here + there != len(nodes):
        raise CommandError(kind="split.sizes", where="split", count=len(nodes), sum=here + there)
    start = nodes.index(leading(cluster) or nodes[0])
    ring = nodes[start:] + nodes[:start]
    return [ring[:here], ring[here:]]


def by_name(cluster: Cluster, command: Command) -> Command:
    """Return the command with concrete node names, so that its log entry is unambiguous.

    The alias `leader` becomes the current leader, unless a node has or is being given that name. A
    `split` becomes a `partition`. Raise CommandError if the alias is used and there is no leader.
    """
    if command.name == "split":
        return Command("partition", sides(cluster, command.argument))
    if LEADER in cluster.nodes or command == Command("add_node", LEADER):
        return command

    def named(name: NodeId, where: str) -> NodeId:
        if name != LEADER:
            return name
        found = leading(cluster)
        if found is None:
            raise CommandError(
                kind="leader.none",
                where=where,
            )
        return found

    shape = COMMANDS[command.name].argument
    return Command(command.name, _named(shape, command.argument, command.name, named))


def _named(shape: Schema, value: Any, where: str, named: Callable[[NodeId, str], NodeId]) -> Any:
    """Return a command argument with `named` applied to every node name that its schema identifies."""
    if "anyOf" in shape:
        return _named(fitting(value, shape), value, where, named)
    if shape is NODE:
        return named(value, where)
    if isinstance(value, list):
        item = shape["items"]
        return [_named(item, each, f"{where}[{i}]", named) for i, each in enumerate(value)]
    if shape is ROLES:
        return {named(node, where): role for node, role in value.items()}
    if shape is MESSAGE:
        ends = {end: named(value[end], f"{where}.{end}") for end in ("from", "to") if end in value}
        return {**value, **ends}
    found = {
        key: _named(each, value[key], f"{where}.{key}", named)
        for key, each in shape.get("properties", {}).items()
        if key in value
    }
    return {**value, **found} if found else value

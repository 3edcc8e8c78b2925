"""Actions for client requests: writes, reads and retries."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from raftviz.engine.actions.guards import require_node, require_supported
from raftviz.engine.actions.leader import current_leader, serving_node
from raftviz.engine.core import requests
from raftviz.engine.core.clients import DEFAULT_CLIENT, MAX_CLIENTS, Actor
from raftviz.engine.core.clock import from_ms
from raftviz.engine.core.cluster import Cluster
from raftviz.errors import CommandError, LimitError, format_user_value, suggestion_params
from raftviz.protocols.base import ClientRequest, NodeId

CLIENT_COMMANDS = ("write", "delete", "cas", "read", "retry")
"""Client request commands, which can name their target node with `to`."""

DEFAULT_TIMEOUT_MS = 500
DEFAULT_TRIES = 10


def target_node(cluster: Cluster, argument: dict[str, Any], where: str) -> NodeId:
    """Return the target node of a command, or raise CommandError if there is none.

    The target is `to` if given. Otherwise it is a node that serves clients for a client request,
    and the leader for an administrative command.
    """
    if "to" in argument:
        return require_node(cluster, argument["to"], f"{where}.to")
    is_client_request = where in CLIENT_COMMANDS
    found = serving_node(cluster) if is_client_request else current_leader(cluster)
    if found is None:
        raise CommandError(
            kind="leader.client" if is_client_request else "leader",
            where=where,
            node=cluster.node_ids[0],
        )
    return found


def _client_name(cluster: Cluster, argument: dict[str, Any], where: str) -> str:
    """Return the name of the command's client. Raise LimitError if there would be too many clients."""
    name: str = argument.get("client", DEFAULT_CLIENT)
    others = dict.fromkeys((*cluster.clients, *cluster.actors))
    if name not in others and len(others) >= MAX_CLIENTS:
        raise LimitError(
            kind="clients",
            where=f"{where}.client",
            of=len(others),
        )
    return name


def _client_target(
    cluster: Cluster, client_id: str, argument: dict[str, Any], where: str
) -> NodeId:
    """Return the node to send a client's request to. An autonomous client guesses the leader."""
    actor = cluster.actors.get(client_id)
    if actor is None or "to" in argument:
        return target_node(cluster, argument, where)
    return actor.leader or cluster.node_ids[0]


def _operation(op: str) -> Callable[[Cluster, dict[str, Any], int], None]:
    def act(cluster: Cluster, argument: dict[str, Any], cause: int) -> None:
        where = "write" if op == "set" else op
        client_id = _client_name(cluster, argument, where)
        to = _client_target(cluster, client_id, argument, where)
        old = cluster.clients.get(client_id)
        operation = {"op": op, "key": argument["key"]}
        if op in ("set", "cas"):
            operation["value"] = argument["value"]
        if op == "cas":
            operation["expected"] = argument.get("expected")
        if op == "read":
            modes = cluster.protocol.read_modes
            default = cluster.rules.options().get("read_mode", modes[0])
            mode = require_supported(cluster, argument.get("mode") or default, modes, "read.mode")
            if mode == "lease" and default != "lease":
                raise CommandError(
                    kind="read.lease",
                    where="read.mode",
                )
            operation["mode"] = mode
        serial = old.request.serial + 1 if old else 1
        requests.send_request(
            cluster, client_id, ClientRequest(client_id, serial, operation), to, cause
        )
        cluster.boundary()

    return act


def retry(cluster: Cluster, argument: dict[str, Any], cause: int) -> None:
    """Resend a client's last request with the same serial number."""
    client_id = argument.get("client", DEFAULT_CLIENT)
    client = cluster.clients.get(client_id)
    if client is None:
        others = list(cluster.clients)
        raise CommandError(
            kind="retry",
            where="retry",
            client=format_user_value(client_id),
            **(
                suggestion_params(client_id, others)
                if others
                else {"remedy": "write or read first"}
            ),
        )
    to = _client_target(cluster, client_id, argument, "retry")
    requests.send_request(cluster, client_id, client.request, to, cause)
    cluster.boundary()


def client(cluster: Cluster, argument: dict[str, Any], cause: int) -> None:
    """Make a client autonomous, starting with its next request (dissertation §6.2).

    An autonomous client follows redirects, and tries another node after `timeout_key` ms without a
    reply. A `timeout_key` of 0 turns this off.
    """
    name = _client_name(cluster, argument, "client")
    timeout_us = from_ms(argument.get("patience", DEFAULT_TIMEOUT_MS))
    if timeout_us:
        cluster.actors[name] = Actor(timeout_us, argument.get("tries", DEFAULT_TRIES))
    elif name in cluster.actors:
        del cluster.actors[name]
        if name in cluster.clients:
            cluster.scheduler.cancel(cluster.clients[name].timeout_key)
            cluster.scheduler.cancel(cluster.clients[name].retry_key)


ACTIONS: dict[str, Callable[[Cluster, Any, int], None]] = {
    "write": _operation("set"),
    "delete": _operation("delete"),
    "cas": _operation("cas"),
    "read": _operation("read"),
    "retry": retry,
    "client": client,
}

"""Actions for client requests: writes, reads and retries."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from raftviz.engine.actions.guards import has, known
from raftviz.engine.actions.leader import leading, serving
from raftviz.engine.core import requests
from raftviz.engine.core.clients import CLIENTS_MAX, DEFAULT_CLIENT, Actor
from raftviz.engine.core.clock import from_ms
from raftviz.engine.core.cluster import Cluster
from raftviz.errors import CommandError, LimitError, meant, shown
from raftviz.protocols.base import ClientRequest, NodeId

OF_CLIENTS = ("write", "delete", "cas", "read", "retry")
"""Client request commands, which can name their target node with `to`."""

DEFAULT_PATIENCE_MS = 500
DEFAULT_TRIES = 10


def asked_node(cluster: Cluster, argument: dict[str, Any], where: str) -> NodeId:
    """Return the target node of a command, or raise CommandError if there is none.

    The target is `to` if given. Otherwise it is a node that serves clients for a client request,
    and the leader for an administrative command.
    """
    if "to" in argument:
        return known(cluster, argument["to"], f"{where}.to")
    of_client = where in OF_CLIENTS
    found = serving(cluster) if of_client else leading(cluster)
    if found is None:
        raise CommandError(
            kind="leader.client" if of_client else "leader",
            where=where,
            node=cluster.node_ids[0],
        )
    return found


def _client(cluster: Cluster, argument: dict[str, Any], where: str) -> str:
    """Return the name of the command's client. Raise LimitError if there would be too many clients."""
    name: str = argument.get("client", DEFAULT_CLIENT)
    others = dict.fromkeys((*cluster.clients, *cluster.actors))
    if name not in others and len(others) >= CLIENTS_MAX:
        raise LimitError(
            kind="clients",
            where=f"{where}.client",
            of=len(others),
        )
    return name


def _server(cluster: Cluster, client_id: str, argument: dict[str, Any], where: str) -> NodeId:
    """Return the node to send a client's request to. An autonomous client guesses the leader."""
    actor = cluster.actors.get(client_id)
    if actor is None or "to" in argument:
        return asked_node(cluster, argument, where)
    return actor.leader or cluster.node_ids[0]


def _operation(op: str) -> Callable[[Cluster, dict[str, Any], int], None]:
    def act(cluster: Cluster, argument: dict[str, Any], cause: int) -> None:
        where = "write" if op == "set" else op
        client_id = _client(cluster, argument, where)
        to = _server(cluster, client_id, argument, where)
        old = cluster.clients.get(client_id)
        operation = {"op": op, "key": argument["key"]}
        if op in ("set", "cas"):
            operation["value"] = argument["value"]
        if op == "cas":
            operation["expected"] = argument.get("expected")
        if op == "read":
            modes = cluster.protocol.read_modes
            usual = cluster.rules.options().get("read_mode", modes[0])
            mode = has(cluster, argument.get("mode") or usual, modes, "read.mode")
            if mode == "lease" and usual != "lease":
                raise CommandError(
                    kind="read.lease",
                    where="read.mode",
                )
            operation["mode"] = mode
        serial = old.request.serial + 1 if old else 1
        requests.ask(cluster, client_id, ClientRequest(client_id, serial, operation), to, cause)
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
            client=shown(client_id),
            **(meant(client_id, others) if others else {"remedy": "write or read first"}),
        )
    to = _server(cluster, client_id, argument, "retry")
    requests.ask(cluster, client_id, client.request, to, cause)
    cluster.boundary()


def client(cluster: Cluster, argument: dict[str, Any], cause: int) -> None:
    """Make a client autonomous, starting with its next request (dissertation §6.2).

    An autonomous client follows redirects, and tries another node after `patience` ms without a
    reply. A `patience` of 0 turns this off.
    """
    name = _client(cluster, argument, "client")
    patience_us = from_ms(argument.get("patience", DEFAULT_PATIENCE_MS))
    if patience_us:
        cluster.actors[name] = Actor(patience_us, argument.get("tries", DEFAULT_TRIES))
    elif name in cluster.actors:
        del cluster.actors[name]
        if name in cluster.clients:
            cluster.agenda.cancel(cluster.clients[name].patience)
            cluster.agenda.cancel(cluster.clients[name].next_attempt)


ACTIONS: dict[str, Callable[[Cluster, Any, int], None]] = {
    "write": _operation("set"),
    "delete": _operation("delete"),
    "cas": _operation("cas"),
    "read": _operation("read"),
    "retry": retry,
    "client": client,
}

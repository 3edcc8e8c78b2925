"""Sending client requests and delivering them to nodes."""

from __future__ import annotations

from dataclasses import replace

from raftviz.engine.core.clients import Client, client_of, is_patience, is_request, request_data
from raftviz.engine.core.cluster import Cluster
from raftviz.engine.core.effects import perform
from raftviz.engine.core.replies import answer, lose_patience
from raftviz.engine.core.scheduler import Key
from raftviz.protocols.base import ClientRequest, NodeId, Reply


def ask(cluster: Cluster, client_id: str, request: ClientRequest, to: NodeId, cause: int) -> None:
    """Send or resend a client's request to the node `to`."""
    old = cluster.clients.get(client_id)
    again = old is not None and old.request.serial == request.serial
    new = Client(
        client_id,
        request,
        to,
        "waiting",
        None,
        None,
        None,
        cluster.now_us,
        None,
        seq=cluster.last_seq + 1,
    )
    if old is not None:
        cluster.agenda.cancel(old.next_attempt)
        if again:
            attempt = old.attempt + 1 if old.waits else 1
            uncertain = old.uncertain or old.outcome in ("ok", "unknown")
            new = replace(
                new, attempt=attempt, uncertain=uncertain, redirected=old.redirected and old.waits
            )
    cluster.clients[client_id] = new
    actor = cluster.actors.get(client_id)
    if actor is not None:
        cluster.agenda.schedule(cluster.now_us + actor.patience_us, new.patience)
    change = (("clients", client_id), old.view() if old else None, new.view())
    effects, data = None, request_data(new)
    if not cluster.crashed[to] and not cluster.stands_still(to):
        effects = cluster.nodes[to].request(request)
        waits = cluster.rules.held_back(cluster.nodes[to].state, request)
        data = {**data, "waits": waits} if waits else data
    seq = cluster.emit("client_request", to, cause, data, (change,))
    if cluster.crashed[to]:
        reply = Reply(client_id, request.serial, "failed", why="unreachable")
        answer(cluster, to, reply, seq)
    elif effects is None:
        cluster.held[to] += (new.arrival,)
    else:
        perform(cluster, to, effects, seq)


def occur(cluster: Cluster, key: Key) -> None:
    """Run a client's scheduled item: the arrival of its request, a retry or a timeout."""
    client = cluster.clients[client_of(key)]
    if not client.waits:
        return
    if is_patience(key):
        lose_patience(cluster, client)
    elif not is_request(key):
        if client.next_to is not None:
            ask(cluster, client.id, client.request, client.next_to, client.seq)
    elif key == client.arrival:
        request = client.request
        effects = cluster.nodes[client.to].request(request)
        perform(cluster, client.to, effects, client.seq)

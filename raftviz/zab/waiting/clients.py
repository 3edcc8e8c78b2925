"""Explanations of why a ZAB client has not received a reply."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from raftviz.protocols.connections import beat
from raftviz.protocols.waits import Asking, Fact, Reason, Wait, said
from raftviz.zab.waiting import history
from raftviz.zab.waiting.cluster_view import Picture


def of_clients(picture: Picture, nobody: Reason | None) -> Iterator[Wait]:
    """Return a `Wait` for each client that awaits a reply."""
    return picture.unanswered(lambda asking: _reason(picture, asking, nobody))


def _reason(picture: Picture, asking: Asking, nobody: Reason | None) -> Reason:
    server, name = asking.to, asking.client
    if asking.place == "away":
        return Reason((said("waits.client.again", client=name, node=server),))
    still = picture.still(server)
    if asking.place == "door" or still is not None:
        told = said(f"zab.waits.client.{still or 'paused'}", client=name, node=server)
        ways = ((*picture.revival(server), *picture.together(server), beat(server)),)
        return Reason((told,), ways)
    node = picture.nodes[server]
    for waiting in node.state.waiting:
        if (waiting.client, waiting.serial) != (name, asking.serial):
            continue
        facts: dict[str, Fact] = {"client": name, "node": server, "index": waiting.index}
        if history.is_lost(picture, node, waiting.index):
            told = said("zab.waits.unknown", **facts)
        else:
            told = said("zab.waits.write" if waiting.key is None else "zab.waits.read", **facts)
        why = history.reason(picture, node, waiting.index, nobody)
        return replace(why, said=(told, *why.said))
    return Reason((said("zab.waits.client.arrived", client=name, node=server),))

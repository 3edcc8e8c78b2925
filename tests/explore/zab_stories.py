"""A short scenario for each injected bug of ZAB."""

from __future__ import annotations

from tests.explore.stories import (
    CHECK_LINEARIZABILITY,
    HEAL,
    READ,
    SETTLE,
    Command,
    deliver_to,
    isolate,
    lead,
    write,
)


def start_elections(*nodes: int) -> list[Command]:
    return [{"timeout": f"node{node}"} for node in nodes]


def mute(source: int, target: int) -> Command:
    return {"cut": {"from": f"node{source}", "to": f"node{target}"}}


def accepts(node: int, *others: int) -> list[Command]:
    """Return commands that make a node find node1 through it and `others`, and accept its epoch."""
    return [
        *start_elections(node),
        *(deliver_to(peer, type="Notification") for peer in (1, *others)),
        deliver_to(node, type="Notification"),
        deliver_to(1, type="FollowerInfo"),
        deliver_to(node, type="LeaderInfo"),
    ]


HISTORY = {"type": "NewLeader", "to": "node2"}
PASS: Command = {"advance": 100}

ZAB_STORIES: dict[str, list[Command]] = {
    "share-epoch": [
        # node1 and node2 each propose epoch 1 with node3's vote, but node3 receives neither
        # proposal.
        isolate(2), *start_elections(1), deliver_to(3), mute(1, 3), SETTLE, HEAL,
        isolate(1), *start_elections(3), deliver_to(2), deliver_to(3), mute(2, 3), SETTLE, HEAL,
        # node3 accepts node1's epoch, follows node2, and returns to node1.
        isolate(2), *accepts(3), mute(1, 3), SETTLE, HEAL,
        isolate(1), *lead(3), HEAL, isolate(2), *lead(3),
    ],
    "cut-again": [
        {"crash": "node2"}, *lead(1), {"restart": "node2"}, *accepts(2, 3), deliver_to(1, type="LeaderInfo"),
        {"delay": {"messages": HISTORY, "by": 500}}, {"duplicate": HISTORY}, PASS,
        {"crash": "node3"}, write(1, 1), PASS, SETTLE,
        {"crash": "node1"}, {"restart": "node3"}, *start_elections(2, 3), SETTLE, write(2, 2), SETTLE, write(2, 3),
        SETTLE,
    ],
    "store-after-gap": [*lead(1), write(1, 1), {"drop": {"to": "node3"}}, write(1, 2), SETTLE],
    "store-too-early": [
        {"crash": "node3"}, *lead(1), {"restart": "node3"}, *accepts(3, 2), deliver_to(1, type="LeaderInfo"),
        write(1, 1), deliver_to(3, type="Proposal"),
    ],
    "epoch-before-history": [
        {"crash": "node3"}, *lead(1), write(1, 1), SETTLE, {"crash": "node1"}, {"restart": "node3"},
        *start_elections(2, 3), {"advance": 155}, {"crash": "node2"}, {"crash": "node3"},
        {"restart": "node1"}, {"restart": "node3"}, *lead(1), write(3, 2), SETTLE,
    ],
    "forget-log-tail": [*lead(1), write(1, 1), SETTLE],
    "majority-minus-one": [isolate(2), *start_elections(1, 2), SETTLE],
    "stale-local-read": [
        *lead(1), isolate(1), *start_elections(2, 3), SETTLE, write(2, 2), SETTLE, READ, CHECK_LINEARIZABILITY,
    ],
}  # fmt: skip

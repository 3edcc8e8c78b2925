"""A short scenario for each injected bug of Paxos and Multi-Paxos."""

from __future__ import annotations

from collections.abc import Callable

from tests.explore.stories import (
    CHECK_LINEARIZABILITY,
    HEAL,
    READ,
    SETTLE,
    Command,
    bounce,
    deliver_to,
    isolate,
    lead,
    write,
)


def by(client: str, value: int) -> Command:
    return {"write": {"key": "x", "value": value, "client": client}}


LOST = {"drop": {"from": "node1"}}
LEFT_ALONE = [*lead(1), isolate(1), write(1, 1), *lead(2), write(2, 2), SETTLE, HEAL]
"""Commands that leave node1 with a value in a slot for which the others chose a different one."""


def unasked(
    start: Callable[[int], Command], request: Callable[[int], list[Command]]
) -> list[Command]:
    """Return commands in which node5 accepts ballot 12 without being asked to promise it, then 11."""
    return [
        start(1), {"deliver": {"to": ["node4", "node5"]}}, LOST, deliver_to(1), *request(1),
        start(2), {"drop": {"from": "node2", "to": ["node1", "node5"]}}, {"deliver": {"from": "node2"}},
        deliver_to(2, type="Prepare"), *request(2), {"deliver": {"from": "node2", "to": ["node3", "node5"]}},
        {"deliver": {"from": "node1", "to": "node5"}}, {"drop": "all"},
        {"partition": [["node1", "node4", "node5"]]}, start(4), SETTLE,
    ]  # fmt: skip


DECISION: dict[str, list[Command]] = {
    "forget-promise": [write(3, 3), deliver_to(2), *bounce(2), isolate(3), write(1, 1), SETTLE],
    "forget-acceptance": [
        isolate(3), write(1, 1), SETTLE, *bounce(2), HEAL, isolate(1), write(2, 2), SETTLE,
    ],
    "accept-below-promise": [write(1, 1), deliver_to(2), deliver_to(1), write(2, 2), SETTLE],
    "own-value-first": [isolate(3), write(1, 1), SETTLE, HEAL, write(3, 3), SETTLE],
    "most-copies-win": [
        write(1, 1), deliver_to(2), deliver_to(1), isolate(1), write(3, 3), SETTLE, HEAL, isolate(3), *lead(1),
    ],
    "shared-ballots": [write(1, 1), write(2, 2), SETTLE],
    "use-closed-ballot": [
        write(1, 1), deliver_to(3), write(2, 2), deliver_to(1, type="Prepare", reply=False), deliver_to(1),
    ],
    "majority-minus-one": [write(1, 1), write(2, 2)],
    "accept-without-promise": unasked(lambda node: write(node, node), lambda node: []),
    "restart-with-promised-ballot": [
        write(1, 1), deliver_to(2), deliver_to(1), isolate(1), write(3, 3), SETTLE, {"timeout": "node1"},
        *bounce(1), HEAL, isolate(3), write(1, 1), SETTLE,
    ],
}  # fmt: skip

LOG: dict[str, list[Command]] = {
    "forget-promise": [
        isolate(1), *lead(3), *bounce(2), HEAL, isolate(3), *lead(1), write(1, 1), SETTLE,
    ],
    "forget-acceptance": [
        *lead(1), isolate(3), write(1, 1), SETTLE, *bounce(2), HEAL, isolate(1), *lead(2), write(2, 2), SETTLE,
    ],
    "accept-below-promise": [*lead(1), {"timeout": "node2"}, write(1, 1), SETTLE],
    "own-value-first": [*LEFT_ALONE, isolate(2), {"heartbeat": "node1"}, SETTLE, *lead(1)],
    "most-copies-win": [*LEFT_ALONE, isolate(2), {"heartbeat": "node1"}, SETTLE, *lead(1)],
    "shared-ballots": [{"timeout": "node1"}, {"timeout": "node2"}, SETTLE, write(1, 1), write(2, 2)],
    "use-closed-ballot": [
        {"timeout": "node1"}, deliver_to(3), {"timeout": "node2"}, deliver_to(1, type="Prepare", reply=False),
        deliver_to(1), write(1, 1),
    ],
    "majority-minus-one": [{"timeout": "node1"}, {"timeout": "node2"}, write(1, 1), write(2, 2)],
    "accept-without-promise": unasked(lambda node: lead(node)[0], lambda node: [write(node, node)]),
    "restart-with-promised-ballot": [
        *LEFT_ALONE, isolate(2), {"heartbeat": "node1"}, SETTLE, isolate(1), {"timeout": "node1"}, *bounce(1),
        HEAL, isolate(2), *lead(1),
    ],
    "keep-leading": [*lead(1), *lead(2), write(1, 1), write(2, 2)],
    "trust-chosen-index": [*LEFT_ALONE, {"heartbeat": "node2"}, SETTLE],
    "apply-over-gap": [*lead(1), write(1, 1), LOST, write(1, 2), SETTLE],
    "drop-gap": [*lead(1), write(1, 1), LOST, write(1, 2), SETTLE, isolate(1), *lead(2), write(2, 3)],
    "leave-gap": [*lead(1), write(1, 1), LOST, write(1, 2), SETTLE, isolate(1), *lead(2)],
    "retry-twice": [
        *lead(1), by("ann", 1), SETTLE, by("bob", 2), SETTLE, {"retry": {"client": "ann"}}, SETTLE, READ,
        SETTLE, CHECK_LINEARIZABILITY,
    ],
    "stale-local-read": [*lead(1), isolate(1), *lead(2), write(2, 2), SETTLE, READ, CHECK_LINEARIZABILITY],
}  # fmt: skip

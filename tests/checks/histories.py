"""A compact notation for client histories, and a brute-force linearizability check.

"c1 set 1; c2 read; c1 ok; c2 ok 1" lists events in order. A client sends a request (`set V`, `cas E
V`, `delete`, `read`, or `local` for a local read), retries it (`again`), or gets a reply (`ok`, `ok
V`, `mismatch V`, `failed`, `unknown`, or `late N …` for a reply to its request N). The key defaults
to x (override: `c1 y set 1`) and the node to n1 (override: `c1 again @n2`).
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence
from itertools import permutations
from typing import Any

from raftviz.checks import ClientHistory, Operation, Verdict
from raftviz.engine.core.events import Event

REQUEST_VERBS = ("set", "cas", "delete", "read", "local")


class Script:
    """Builder for client events, numbered as in a real run."""

    def __init__(self) -> None:
        self.events: list[Event] = []
        self.emit("command", None, {"command": {"start": {}}})
        self._serials: dict[str, int] = {}
        self._asked: dict[tuple[str, int], dict[str, Any]] = {}

    def emit(self, kind: str, node: str | None, data: dict[str, Any]) -> None:
        seq = len(self.events) + 1
        cause = None if kind == "command" else 1
        self.events.append(Event(seq, 10 * seq, kind, node, cause, data))

    def ask(self, client: str, request: dict[str, Any], node: str = "n1") -> None:
        serial = self._serials[client] = self._serials.get(client, 0) + 1
        self._asked[client, serial] = request
        self._send(client, node)

    def again(self, client: str, node: str = "n1") -> None:
        self._send(client, node)

    def _send(self, client: str, node: str) -> None:
        serial = self._serials[client]
        request = self._asked[client, serial]
        data = {"client": client, "serial": serial, "request": request, "to": node}
        self.emit("client_request", node, data)

    def answer(
        self,
        client: str,
        outcome: str,
        value: object = None,
        node: str = "n1",
        serial: int | None = None,
    ) -> None:
        why = None
        if outcome == "mismatch":
            outcome, why = "failed", "cas_mismatch"
        elif outcome == "failed":
            why = "not_leader"
        data = {
            "client": client,
            "serial": serial or self._serials[client],
            "outcome": outcome,
            "value": value,
            "why": why,
            "hint": None,
        }
        self.emit("client_reply", node, data)


def parse_script(text: str) -> Script:
    """Parse history notation into a script."""
    script = Script()
    for phrase in text.split(";"):
        client, *tokens = phrase.split()
        node = tokens.pop()[1:] if tokens[-1].startswith("@") else "n1"
        serial = None
        if tokens[0] == "late":
            serial = int(tokens[1])
            tokens = tokens[2:]
        key = "x" if tokens[0] in (*REQUEST_VERBS, "again", *REPLY_VERBS) else tokens.pop(0)
        verb, values = tokens[0], [json.loads(word) for word in tokens[1:]]
        if verb == "again":
            script.again(client, node)
        elif verb in REPLY_VERBS:
            script.answer(client, verb, values[0] if values else None, node, serial)
        else:
            script.ask(client, request(verb, key, *values), node)
    return script


REPLY_VERBS = ("ok", "mismatch", "failed", "unknown")


def request(verb: str, key: str, *values: Any) -> dict[str, Any]:
    """Build a client request in the form that events use."""
    if verb in ("read", "local"):
        return {"op": "read", "key": key, "mode": "local" if verb == "local" else "linearizable"}
    asked: dict[str, Any] = {"op": verb, "key": key}
    if verb == "cas":
        asked["expected"] = values[0]
    if values:
        asked["value"] = values[-1]
    return asked


def history(text: str) -> ClientHistory:
    return ClientHistory.of(parse_script(text).events)


# Brute-force reference check that tries every order.


def apply_request(asked: dict[str, Any], held: object) -> tuple[bool, object, object]:
    """Apply a request to a register, and return (success, response, new value)."""
    if asked["op"] == "set":
        return True, asked["value"], asked["value"]
    if asked["op"] == "delete":
        return True, held, None
    if asked["op"] == "cas":
        if same(asked["expected"], held):
            return True, asked["value"], asked["value"]
        return False, held, held
    return True, held, held


def same(one: object, other: object) -> bool:
    return type(one) is type(other) and one == other


def is_explained(order: Sequence[Operation], initial: object = None) -> bool:
    """Return whether running one key's operations in this order gives the replies that clients saw."""
    held = initial
    for operation in order:
        asked = {"op": operation.op, "value": operation.value, "expected": operation.expected}
        done, answer, held = apply_request(asked, held)
        if operation.returned is None:
            continue
        if operation.outcome != ("ok" if done else "mismatch"):
            return False
        # other operations echo their own value
        observes = operation.op in ("read", "delete") or not done
        if observes and not same(answer, operation.result):
            return False
    return True


def respects_time(order: Sequence[Operation]) -> bool:
    """Return whether an order respects real time: no operation follows one that began after it
    ended.
    """
    return not any(
        later.returned is not None and later.returned.seq < earlier.invoked.seq
        for position, earlier in enumerate(order)
        for later in order[position + 1 :]
    )


def choices(operations: Sequence[Operation], by: int) -> Iterator[list[Operation]]:
    """Yield each set of operations that may have taken effect.

    Operations with no reply by event `by` are optional.
    """
    ended = [op for op in operations if op.returned is not None and op.returned.seq <= by]
    loose = [op for op in operations if op not in ended]
    for number in range(1 << len(loose)):
        yield ended + [op for bit, op in enumerate(loose) if number >> bit & 1]


def is_linearizable_brute_force(
    operations: Sequence[Operation], initial: object = None, by: int = 2**63
) -> bool:
    """Return whether any order of one key's operations is a valid linearization, by brute force.

    Operations with no reply by event `by` may be left out.
    """
    return any(
        respects_time(order) and is_explained(order, initial)
        for chosen in choices(operations, by)
        for order in permutations(chosen)
    )


def assert_explains(verdict: Verdict, past: ClientHistory) -> None:
    """Assert that a verdict's order is a valid linearization of the history."""
    assert respects_time(verdict.order)
    for key in dict.fromkeys(operation.key for operation in past.operations):
        mine = [operation for operation in verdict.order if operation.key == key]
        assert is_explained(mine, past.initial.get(key))
    ended = [op for op in past.operations if op.returned is not None]
    assert all(op in verdict.order for op in ended)

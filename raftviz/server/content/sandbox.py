"""Sandbox rooms: a new cluster with the size, protocol and options that the user chooses."""

from __future__ import annotations

import secrets
from typing import Any

from raftviz.errors import Part
from raftviz.server.core.errors import Code, Refusal
from raftviz.server.core.limits import Limits
from raftviz.server.http.locale import word
from raftviz.server.room.branches import Branch
from raftviz.server.room.start import RoomStart, describe
from raftviz.server.wire.messages import read
from raftviz.simulation import USUAL, Simulation, known_protocol
from raftviz.validation import any_fields, fields, of_type, whole

FEWEST_NODES, MOST_NODES = 3, 9
USUAL_NODES = 5
NODE_BOUNDS: dict[str, Any] = {"fewest": FEWEST_NODES, "most": MOST_NODES}

_SANDBOX = fields(
    {},
    {
        "nodes": whole(0, words=Part("message.nodes", **NODE_BOUNDS)),
        "seed": whole(0, words=Part("message.seed")),
        "protocol": of_type("string"),
        "options": any_fields(Part("message.options"), least=0, most=1000),
        "timing": any_fields(Part("message.timing"), least=0, most=1000),
    },
)


def sandbox_title(nodes: int, protocol: str, language: str) -> str:
    """Return a sandbox's title in `language`. The title names the protocol unless it is the
    default.
    """
    if protocol == USUAL:
        return word("sandbox.title", language, count=nodes)
    name = word(f"protocol.{protocol}", language)
    return word("sandbox.title.protocol", language, protocol=name, count=nodes)


def start_sandbox(wish: dict[str, Any], limits: Limits) -> RoomStart:
    """Validate a sandbox configuration and return the initial room state.

    `nodes`, `seed`, `protocol`, `options` and `timing` are all optional. Raises RequestError for a
    node count that the page cannot display, and raftviz.Error for unknown options or timing.
    """
    wish = read("sandbox", wish, _SANDBOX)
    nodes = wish.get("nodes", USUAL_NODES)
    if not FEWEST_NODES <= nodes <= MOST_NODES:
        raise Refusal(
            Code.BAD_REQUEST,
            kind="value.nodes",
            where="nodes",
            name="nodes",
            count=nodes,
            of=str(nodes),
            **NODE_BOUNDS,
        )
    protocol = wish.get("protocol", USUAL)
    known_protocol(protocol, "protocol")
    simulation = Simulation(
        nodes=nodes,
        seed=wish["seed"] if "seed" in wish else secrets.randbelow(1_000_000),
        protocol=protocol,
        options=wish.get("options", {}),
        timing=wish.get("timing", {}),
        timers="auto",
        max_events=limits.events_at_once,
    )
    session = describe("sandbox", sandbox_title(nodes, protocol, "en"), simulation)
    return RoomStart(session, Branch("main", "Main", simulation))

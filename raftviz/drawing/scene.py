"""Helpers shared by all drawings: node positions, statuses, colors, links and in-flight messages."""

from __future__ import annotations

import math
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from raftviz.engine.state_lines import entry_text
from raftviz.protocols.description import Description, RoleKind

#: The page's color name for each kind of role.
_COLOR_BY_ROLE_KIND = {
    RoleKind.PASSIVE: "follower",
    RoleKind.CAMPAIGNING: "candidate",
    RoleKind.LEADING: "leader",
}
_TENTATIVE = "precandidate"

#: The one-character symbol for a node, by color name.
SYMBOLS = {
    "leader": "◉",
    "candidate": "◌",
    "precandidate": "◌",
    "follower": "○",
    "crashed": "✕",
    "paused": "‖",
}

#: The page's colors, for a white background.
COLORS = {
    "leader": "#1b7f5a",
    "candidate": "#cf8207",
    "precandidate": "#b3873a",
    "follower": "#52739f",
    "crashed": "#9b9d9f",
    "paused": "#9b9d9f",
    "cut": "#c2332a",
    "message": "#2559d6",
}


Point = tuple[float, float]
"""An (x, y) position, with y pointing down."""


def ring_position(index: int, count: int) -> Point:
    """Return the position of node `index` of `count` on a unit circle, clockwise from the top."""
    angle = 2 * math.pi * index / count - math.pi / 2
    return math.cos(angle), math.sin(angle)


def node_status(node: Mapping[str, Any]) -> str:
    """Return a node's status: "crashed", "paused" or the name of its role."""
    if node["crashed"]:
        return "crashed"
    return "paused" if node["paused"] else str(node["state"])


def color_name(node: Mapping[str, Any], protocol: Description | None) -> str:
    """Return the name of a node's color, based on its kind of role or on being crashed or paused.

    Without a `protocol`, the role name is used as the color name.
    """
    status = node_status(node)
    if protocol is None or status != node["state"]:
        return status
    role = protocol.role(status)
    return _TENTATIVE if role.tentative else _COLOR_BY_ROLE_KIND[role.kind]


def label(name: str, protocol: Description | None) -> str:
    """Return the display label of the node field `name` under `protocol`."""
    fields = protocol.fields if protocol else ()
    return next((field.display_name for field in fields if field.name == name), name)


def short_term(term: int, protocol: Description | None) -> str:
    """Abbreviate a term, such as "t3", or "b11" for a ballot."""
    return f"{label('term', protocol)[0]}{term}"


def short_entry(entry: Mapping[str, Any]) -> str:
    """Abbreviate a log entry's operation, such as "x=1"."""
    return entry_text(entry).strip("()").removeprefix("set, ")


def is_cut(view: Mapping[str, Any], start: str, end: str) -> bool:
    """Return whether the link from node `start` to node `end` is cut."""
    link = view["links"].get(f"{start}>{end}")
    return bool(link and link["cut"])


def pairs(names: Sequence[str]) -> Iterator[tuple[str, str]]:
    """Yield each unordered pair of `names` once."""
    for i, first in enumerate(names):
        for second in names[i + 1 :]:
            yield first, second


@dataclass(frozen=True, slots=True)
class DrawnMessage:
    """An in-flight message between two nodes. `progress` is its progress, from 0 to 1."""

    kind: str
    reply: bool
    start: str
    end: str
    progress: float


def in_flight_messages(view: Mapping[str, Any]) -> list[DrawnMessage]:
    """Return the messages in flight between nodes, in the order in which they were sent."""
    found = []
    for message in view["messages"].values():
        if message["from"] in view["nodes"] and message["to"] in view["nodes"]:
            sent, arrives = message["sent"], message["arrives"]
            progress = (view["time"] - sent) / (arrives - sent) if arrives > sent else 0.5
            found.append(
                DrawnMessage(
                    message["type"],
                    bool(message["reply"]),
                    message["from"],
                    message["to"],
                    min(1.0, max(0.0, progress)),
                )
            )
    return found


def max_commit_index(view: Mapping[str, Any]) -> int:
    """Return the highest commitIndex of any node in `view`."""
    return max(int(node["commitIndex"]) for node in view["nodes"].values())

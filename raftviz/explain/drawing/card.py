"""SVG thumbnails of a cluster: a small card for each node, with its name, role, term and log.

A thumbnail has no words, so it serves every language. Several views become frames of one image,
with all but one hidden, so that a page can animate them.
"""

import math
import textwrap
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from html import escape
from typing import Any

from raftviz.engine.interface.description import Description
from raftviz.explain.drawing import arrangement
from raftviz.explain.drawing.network import draw_faults, draw_message, draw_routes, message_position
from raftviz.explain.drawing.node_card import draw_chip, draw_fields, draw_frame, draw_log, head_ink
from raftviz.explain.drawing.pen import Box, Pen, point, shorten
from raftviz.explain.drawing.roles import fixed_roles
from raftviz.explain.drawing.scene import (
    DrawnMessage,
    card_role,
    committed_indexes,
    in_flight_messages,
    last_indexes,
    short_term,
    term_color,
)

WIDTH, HEIGHT = 320, 176

_AREA = Box(8, 8, WIDTH - 16, HEIGHT - 16)
_HEAD_HEIGHT, _ROW_HEAD_WIDTH = 21, 90
_CLIENT_WIDTH, _CLIENT_HEIGHT = 46, 18
_TEXT_BARS = (Box(60, 50, 120, 16), Box(60, 84, 200, 8), Box(60, 102, 200, 8), Box(60, 120, 140, 8))
_WARNING_LENGTH, _WARNING_LINE = 46, 14
"""The characters in a line of a warning, and the line's height."""


@dataclass(frozen=True, slots=True)
class Frame:
    """A cluster view (`Simulation.view()`) and the 1-based number of its lesson step."""

    step: int
    view: Mapping[str, Any]


def card(
    frames: Sequence[Frame],
    shown: int,
    title: str,
    theme: str = "light",
    protocol: Description | None = None,
    *,
    rows: bool = False,
    verdicts: bool = True,
    warning: str = "",
    max_entries: int | None = None,
) -> str:
    """Render `frames` as one SVG thumbnail in which only the frame for step `shown` is visible.

    `protocol` is the description of the protocol that the cluster runs. The cards form a ring,
    unless `rows` is true or there are too many. Without `verdicts`, an old leader looks like any other.
    A `warning` is written below the cluster, and makes the picture taller. A card shows the last
    `max_entries` indexes of the longest log: by default, only as many as a thumbnail has room for.
    """
    pen = Pen(theme)
    rows = rows or any(len(frame.view["nodes"]) > arrangement.MAX_RING for frame in frames)
    lines = textwrap.wrap(warning, _WARNING_LENGTH, break_on_hyphens=False)
    height = HEIGHT + _WARNING_LINE * len(lines)
    parts = _opening(pen, title, height)
    for number, line in enumerate(lines):
        parts.append(pen.text(_AREA.x, HEIGHT + 8 + _WARNING_LINE * number, line, "danger"))
    for frame in frames:
        visibility = "" if frame.step == shown else ' visibility="hidden"'
        drawn = "".join(
            _frame(pen, frame.view, rows, protocol, verdicts, max_entries)
            if frame.view["nodes"]
            else ()
        )
        parts.append(f'<g class="frame" data-step="{frame.step}"{visibility}>{drawn}</g>')
    return "".join([*parts, "</svg>"])


def slide_card(picture: str | None, title: str, theme: str = "light") -> str:
    """Render a slide as an SVG thumbnail: the data URL `picture`, or else bars that stand for text."""
    pen = Pen(theme)
    if picture:
        content = [f'<image href="{escape(picture)}" width="{WIDTH}" height="{HEIGHT}"/>']
    else:
        content = [pen.rect(bar, 4, "ink-3") for bar in _TEXT_BARS]
    return "".join([*_opening(pen, title, HEIGHT), *content, "</svg>"])


def _opening(pen: Pen, title: str, height: int) -> list[str]:
    """Return a thumbnail's opening tag, title and background."""
    return [
        f'<svg xmlns="http://www.w3.org/2000/svg" class="picture" viewBox="0 0 {WIDTH} {height}"'
        f' width="{WIDTH}" height="{height}" role="img" font-family="Inter, system-ui, sans-serif"'
        f' font-size="11" font-weight="650" stroke-width="1.2" stroke-linecap="round">',
        f"<title>{escape(title)}</title>",
        pen.rect(Box(0, 0, WIDTH, height), 0, "stage", part="ground"),
    ]


def _frame(
    pen: Pen,
    view: Mapping[str, Any],
    rows: bool,
    protocol: Description | None,
    verdicts: bool,
    max_entries: int | None,
) -> Iterator[str]:
    if rows:
        layout = arrangement.rows(view, _AREA, 40, 34)
        indexes = last_indexes(
            view, 4, max_entries or (8 if len(view["nodes"]) <= 7 else 5), protocol
        )
    else:
        width, height = (108, 50) if len(view["nodes"]) <= 3 else (90, 42)
        layout = arrangement.ring(view, _AREA, width, height)
        indexes = last_indexes(view, 3, max_entries or 5, protocol)
        yield from _clients(pen, view, layout)
    messages = _messages_at_midpoint(view)
    yield from draw_routes(pen, view, layout, messages)
    yield from draw_faults(pen, view, layout)
    for each in messages:
        yield draw_message(pen, each, message_position(view, layout, each), protocol)
    for name, box in layout.boxes.items():
        role = card_role(view, name, protocol, verdicts)
        yield f'<g class="picture-{role}">'
        yield from _node(pen, view, name, role, box, indexes, rows, protocol)
        yield "</g>"


def _node(
    pen: Pen,
    view: Mapping[str, Any],
    name: str,
    role: str,
    box: Box,
    indexes: range,
    is_row: bool,
    protocol: Description | None,
) -> Iterator[str]:
    node, fixed = view["nodes"][name], fixed_roles(view, name, protocol)
    if is_row:
        head = Box(box.x, box.y, _ROW_HEAD_WIDTH, box.height)
        inset = min(5, box.height / 6)
        log = Box(
            head.right + 5, box.y + inset, box.width - head.width - 10, box.height - 2 * inset
        )
    else:
        head = Box(box.x, box.y, box.width, _HEAD_HEIGHT)
        log = Box(box.x + 5, head.bottom + 3, box.width - 10, box.height - head.height - 8)
    hue = term_color(node.get("term", 0), protocol)
    yield from draw_frame(pen, box, head, role, fixed.dashed, hue)
    term = short_term(node.get("term", 0), protocol)
    width, height, y = 8 + 6 * len(term), min(14, head.height - 2), head.center[1]
    chip = Box(head.right - width - 4, y - height / 2, width, height)
    x = head.x + 6
    if role == "crashed":
        yield pen.cross(x + 4, y, "sign")
    elif role == "paused":
        yield pen.path(f"M{point(x + 2, y - 4)}v8m5-8v8", "danger", 2.2, part="sign")
    if role in ("crashed", "paused"):
        x += 12
    yield pen.text(x, y + 3.8, shorten(name, max(5, int((chip.x - x) / 7))), head_ink(role))
    if fixed.has_term:
        yield draw_chip(pen, chip, term, hue, 10)
    if "log" in node:
        committed = committed_indexes(node, indexes)
        yield from draw_log(pen, node, log, indexes, committed, protocol)
    else:
        yield from draw_fields(pen, node, log, protocol)


def _clients(pen: Pen, view: Mapping[str, Any], layout: arrangement.Arrangement) -> Iterator[str]:
    """Yield SVG for the waiting clients that fit, each linked to the node that it is waiting for."""
    places = (
        Box(x, y, _CLIENT_WIDTH, _CLIENT_HEIGHT)
        for y in (_AREA.y + 4, (HEIGHT - _CLIENT_HEIGHT) / 2)
        for x in (_AREA.x, _AREA.right - _CLIENT_WIDTH)
    )
    free = [box for box in places if not any(map(box.overlaps, layout.boxes.values()))]
    for client in view["clients"].values():
        if client["outcome"] != "waiting" or client["to"] not in layout.boxes:
            continue
        target = layout.boxes[client["to"]].center
        wall = layout.wall[0][0] if layout.wall else 0
        beside = [box for box in free if (box.x > wall) == (target[0] > wall)]
        if not beside:
            continue
        distances = [math.dist(box.center, target) for box in beside]
        box = beside[distances.index(min(distances))]
        free.remove(box)
        x, y = box.center
        yield pen.path(f"M{point(x, y)}L{point(*target)}", "ink-3", part="asks", dashes="1 4")
        yield pen.rect(box, _CLIENT_HEIGHT / 2, "card", "line-strong", part="client")
        yield pen.text(x, y + 3.6, shorten(str(client["id"]), 6), "ink-3", anchor="middle")


def _messages_at_midpoint(view: Mapping[str, Any]) -> list[DrawnMessage]:
    """Return the in-flight messages to draw, as they will be halfway to the next delivery."""
    flights = [each for each in view["messages"].values() if each["to"] in view["nodes"]]
    ahead = [each["arrives"] - view["time"] for each in flights if each["arrives"] > view["time"]]
    later = view["time"] + min(ahead) // 2 if ahead else view["time"]
    return in_flight_messages({**view, "time": later})

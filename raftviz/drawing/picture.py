"""A self-contained SVG drawing of a cluster: the ring of nodes, links and messages, above the logs."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from html import escape
from typing import Any

from raftviz.drawing.scene import (
    COLORS,
    DrawnMessage,
    Point,
    color_name,
    in_flight_messages,
    is_cut,
    label,
    max_commit_index,
    node_status,
    pairs,
    ring_position,
    short_entry,
    short_term,
)
from raftviz.protocols.description import Description

WIDTH, RING = 640, 380
ROW, CELL, LEFT = 26, 92, 90
VISIBLE_ENTRIES = 5
"""Number of log entries shown, counted from the end."""
MAX_LABELED_MESSAGES = 6
"""Messages are labeled only if at most this many are in flight."""

_MIDDLE = (WIDTH / 2, RING / 2 + 4)
_TERM_COLORS = (
    "#d9dbde",
    "#8fcaf0",
    "#f3c26d",
    "#8ed6b6",
    "#e5aecb",
    "#f0e285",
    "#f2a98c",
    "#b9b5ee",
)

#: The text color, and a white outline that keeps text readable over lines.
_TEXT_COLOR = "#191c20"
_HALO = {"paint_order": "stroke", "stroke": "#fff", "stroke_width": 4}


def svg(view: Mapping[str, Any], protocol: Description | None = None) -> str:
    """Render a cluster view (`Simulation.view()`) as an SVG image with a white background.

    `protocol` is the description of the protocol that the cluster runs.
    """
    names = list(view["nodes"])
    height = RING + 30 + ROW * len(names)
    text = "; ".join(_describe_node(name, node, protocol) for name, node in view["nodes"].items())
    sent = in_flight_messages(view)
    title = f"A {len(names)}-node cluster at {view['time'] / 1000:g} ms"
    parts = [
        f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {WIDTH} {height}" width="{WIDTH}"'
        f' height="{height}" role="img" font-family="Inter, system-ui, sans-serif" font-size="12">',
        f"<title>{escape(title)}</title><desc>{escape(text)}</desc>",
        f'<rect width="{WIDTH}" height="{height}" rx="10" fill="#fff" stroke="#e3e0d7"/>',
        _text(14, 22, f"{view['time'] / 1000:g} ms", "#626973"),
        *_links(view, names),
        *(_message(each, names, len(sent) <= MAX_LABELED_MESSAGES) for each in sent),
        *(_node(view, name, names, protocol) for name in names),
        *_logs(view, names, protocol),
        "</svg>",
    ]
    return "".join(parts)


def _describe_node(name: str, node: Mapping[str, Any], protocol: Description | None) -> str:
    term = f"{label('term', protocol)} {node['term']}"
    return f"{name} is a {node_status(node)} in {term}, commitIndex {node['commitIndex']}"


def _text(x: float, y: float, text: str, color: str = _TEXT_COLOR, **more: Any) -> str:
    marks = "".join(f' {key.replace("_", "-")}="{value}"' for key, value in more.items())
    return f'<text x="{x:.1f}" y="{y:.1f}" fill="{color}"{marks}>{escape(text)}</text>'


def _radius(count: int) -> float:
    return 38 if count <= 5 else 30


def _position(name: str, names: list[str]) -> Point:
    x, y = ring_position(names.index(name), len(names))
    reach = 128 if len(names) <= 5 else 140
    return _MIDDLE[0] + x * reach * 1.25, _MIDDLE[1] + y * reach


def _lane(start: str, end: str, names: list[str]) -> tuple[Point, Point]:
    """Return the endpoints of the line between two nodes, offset to give each direction a lane."""
    (x1, y1), (x2, y2) = _position(start, names), _position(end, names)
    distance = ((x2 - x1) ** 2 + (y2 - y1) ** 2) ** 0.5
    ux, uy = (x2 - x1) / distance, (y2 - y1) / distance
    gap, side = _radius(len(names)) + 3, 4
    return (
        (x1 + ux * gap - uy * side, y1 + uy * gap + ux * side),
        (x2 - ux * gap - uy * side, y2 - uy * gap + ux * side),
    )


def _links(view: Mapping[str, Any], names: list[str]) -> Iterator[str]:
    for first, second in pairs(names):
        for start, end in ((first, second), (second, first)):
            (x1, y1), (x2, y2) = _lane(start, end, names)
            closed = is_cut(view, start, end)
            color = COLORS["cut"] if closed else "#dcd9cf"
            dashes = ' stroke-dasharray="5 4"' if closed else ""
            yield f'<path d="M{x1:.1f} {y1:.1f}L{x2:.1f} {y2:.1f}" stroke="{color}"{dashes}/>'
            if closed:
                x, y = (x1 + x2) / 2, (y1 + y2) / 2
                cross = f"M{x - 4:.1f} {y - 4:.1f}l8 8m0 -8l-8 8"
                yield f'<path d="{cross}" stroke="{COLORS["cut"]}" stroke-width="2"/>'


def _message(each: DrawnMessage, names: list[str], named: bool) -> str:
    (x1, y1), (x2, y2) = _lane(each.start, each.end, names)
    x, y = x1 + (x2 - x1) * each.progress, y1 + (y2 - y1) * each.progress
    color, inside = COLORS["message"], "#fff" if each.reply else COLORS["message"]
    text = escape(f"{each.kind}{' reply' if each.reply else ''} to {each.end}")
    # Put the label on the side where the nearest node does not cover it.
    near = _position(each.start if each.progress < 0.5 else each.end, names)
    side, anchor = (-10, "end") if x < near[0] else (10, "start")
    return (
        f'<circle cx="{x:.1f}" cy="{y:.1f}" r="5" fill="{inside}" stroke="{color}" stroke-width="2">'
        f"<title>{text}</title></circle>"
        + (
            _text(x + side, y - 1, each.kind, color, text_anchor=anchor, font_size=9, **_HALO)
            if named
            else ""
        )
    )


def _term_color(term: int, protocol: Description | None) -> str:
    """Return the color of a term, or of the node that owns it if the protocol has per-node terms."""
    owner = term % 10 if protocol and protocol.owned_terms else term
    return _TERM_COLORS[owner % len(_TERM_COLORS)]


def _uses_term_color(node: Mapping[str, Any], protocol: Description | None) -> bool:
    """Return whether a node is drawn in its term's color instead of its role's."""
    return bool(protocol and protocol.owned_terms and color_name(node, protocol) == "candidate")


def _node(
    view: Mapping[str, Any], name: str, names: list[str], protocol: Description | None
) -> str:
    node = view["nodes"][name]
    x, y = _position(name, names)
    size, kind = _radius(len(names)), color_name(node, protocol)
    owns = _uses_term_color(node, protocol)
    color = _term_color(node["term"], protocol) if owns else COLORS[kind]
    text_color = _TEXT_COLOR if owns else "#fff"
    dashes = ' stroke-dasharray="6 4"' if "candidate" in kind else ""
    vote = node.get("votedFor")
    voted = (
        f"{label('votedFor', protocol)} {'–' if vote is None else vote} · "
        if "votedFor" in node
        else ""
    )
    ring = f'<circle cx="{x:.1f}" cy="{y:.1f}" r="{size + 4}" fill="none" stroke="{color}" stroke-width="2"/>'
    return "".join(
        [
            ring if kind == "leader" else "",
            f'<circle cx="{x:.1f}" cy="{y:.1f}" r="{size}" fill="{color}"'
            f' stroke="{_TEXT_COLOR if dashes else color}"{dashes}/>',
            _text(x, y - 6, name[:10], text_color, text_anchor="middle", font_weight=600),
            _text(x, y + 8, node_status(node), text_color, text_anchor="middle", font_size=10),
            _text(
                x,
                y + 21,
                f"{label('term', protocol)} {node['term']}",
                text_color,
                text_anchor="middle",
                font_size=10,
            ),
            _text(
                x,
                y + size + 17,
                f"{voted}commit {node['commitIndex']}",
                "#454b53",
                text_anchor="middle",
                font_size=10,
                **_HALO,
            ),
        ]
    )


def _logs(view: Mapping[str, Any], names: list[str], protocol: Description | None) -> Iterator[str]:
    """Yield SVG for each node's log as a row, with dashed borders for uncommitted entries."""
    last = max(
        (_first_index(node) + len(node["log"]) - 1 for node in view["nodes"].values()), default=0
    )
    start = max(1, last - VISIBLE_ENTRIES + 1)
    for index in range(start, start + VISIBLE_ENTRIES):
        x = LEFT + (index - start + 0.5) * (CELL + 8)
        yield _text(x, RING + 22, str(index), "#626973", text_anchor="middle", font_size=10)
    committed = max_commit_index(view)
    for row, name in enumerate(names):
        node = view["nodes"][name]
        y = RING + 28 + row * ROW
        color = (
            _TEXT_COLOR if _uses_term_color(node, protocol) else COLORS[color_name(node, protocol)]
        )
        yield _text(14, y + 15, name[:12], color, font_weight=600)
        for offset, entry in enumerate(node["log"]):
            index = _first_index(node) + offset
            if index >= start:
                is_committed = index <= node["commitIndex"]
                yield _cell(LEFT + (index - start) * (CELL + 8), y, entry, is_committed, protocol)
        if node["snapshot"] and node["snapshot"]["index"] >= start:
            text = f"snapshot 1–{node['snapshot']['index']}"
            yield _text(LEFT, y + 15, text, "#84386f", font_size=10)
    if committed:
        yield _text(WIDTH - 14, 22, f"committed up to {committed}", "#17704f", text_anchor="end")


def _first_index(node: Mapping[str, Any]) -> int:
    """Return the index of a node's first log entry after its snapshot."""
    return int(node["snapshot"]["index"]) + 1 if node["snapshot"] else 1


def _cell(
    x: float, y: float, entry: Mapping[str, Any], is_committed: bool, protocol: Description | None
) -> str:
    """Return SVG for one log entry, colored by its term, or for an empty slot."""
    dashes = "" if is_committed else ' stroke-dasharray="3 3"'
    term = entry.get("term")
    fill = "#fff" if term is None else _term_color(term, protocol)
    named = "" if term is None else short_term(term, protocol)
    return (
        f'<rect x="{x:.1f}" y="{y:.1f}" width="{CELL}" height="{ROW - 5}" rx="4" fill="{fill}"'
        f' stroke="{_TEXT_COLOR}"{dashes}/>'
        + _text(x + 6, y + 15, short_entry(entry)[:11], font_size=10)
        + _text(x + CELL - 5, y + 15, named, text_anchor="end", font_size=9)
    )

"""A self-contained SVG drawing of a cluster: the ring of nodes, links and messages, above the logs."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from html import escape
from typing import Any

from raftviz.drawing.facts import (
    INKS,
    Flying,
    Point,
    committed_to,
    cut,
    flying,
    how,
    ink_of,
    label,
    pairs,
    place,
    short_entry,
    short_term,
)
from raftviz.protocols.description import Description

WIDTH, RING = 640, 380
ROW, CELL, LEFT = 26, 92, 90
SEEN = 5
"""Number of log entries shown, counted from the end."""
NAMED = 6
"""Messages are labeled only if at most this many are in flight."""

_MIDDLE = (WIDTH / 2, RING / 2 + 4)
_TERMS = ("#d9dbde", "#8fcaf0", "#f3c26d", "#8ed6b6", "#e5aecb", "#f0e285", "#f2a98c", "#b9b5ee")

#: The text color, and a white outline that keeps text readable over lines.
_INK = "#191c20"
_HALO = {"paint_order": "stroke", "stroke": "#fff", "stroke_width": 4}


def svg(view: Mapping[str, Any], protocol: Description | None = None) -> str:
    """Render a cluster view (`Simulation.view()`) as an SVG image with a white background.

    `protocol` is the description of the protocol that the cluster runs.
    """
    names = list(view["nodes"])
    height = RING + 30 + ROW * len(names)
    words = "; ".join(_said(name, node, protocol) for name, node in view["nodes"].items())
    sent = flying(view)
    title = f"A cluster of {len(names)} at {view['time'] / 1000:g} ms"
    parts = [
        f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {WIDTH} {height}" width="{WIDTH}"'
        f' height="{height}" role="img" font-family="Inter, system-ui, sans-serif" font-size="12">',
        f"<title>{escape(title)}</title><desc>{escape(words)}</desc>",
        f'<rect width="{WIDTH}" height="{height}" rx="10" fill="#fff" stroke="#e3e0d7"/>',
        _text(14, 22, f"{view['time'] / 1000:g} ms", "#626973"),
        *_links(view, names),
        *(_message(each, names, len(sent) <= NAMED) for each in sent),
        *(_node(view, name, names, protocol) for name in names),
        *_logs(view, names, protocol),
        "</svg>",
    ]
    return "".join(parts)


def _said(name: str, node: Mapping[str, Any], protocol: Description | None) -> str:
    term = f"{label('term', protocol)} {node['term']}"
    return f"{name} is a {how(node)} in {term}, commitIndex {node['commitIndex']}"


def _text(x: float, y: float, words: str, ink: str = _INK, **more: Any) -> str:
    marks = "".join(f' {key.replace("_", "-")}="{value}"' for key, value in more.items())
    return f'<text x="{x:.1f}" y="{y:.1f}" fill="{ink}"{marks}>{escape(words)}</text>'


def _radius(count: int) -> float:
    return 38 if count <= 5 else 30


def _at(name: str, names: list[str]) -> Point:
    x, y = place(names.index(name), len(names))
    reach = 128 if len(names) <= 5 else 140
    return _MIDDLE[0] + x * reach * 1.25, _MIDDLE[1] + y * reach


def _lane(start: str, end: str, names: list[str]) -> tuple[Point, Point]:
    """Return the endpoints of the line between two nodes, offset to give each direction a lane."""
    (x1, y1), (x2, y2) = _at(start, names), _at(end, names)
    far = ((x2 - x1) ** 2 + (y2 - y1) ** 2) ** 0.5
    ux, uy = (x2 - x1) / far, (y2 - y1) / far
    gap, side = _radius(len(names)) + 3, 4
    return (
        (x1 + ux * gap - uy * side, y1 + uy * gap + ux * side),
        (x2 - ux * gap - uy * side, y2 - uy * gap + ux * side),
    )


def _links(view: Mapping[str, Any], names: list[str]) -> Iterator[str]:
    for first, second in pairs(names):
        for start, end in ((first, second), (second, first)):
            (x1, y1), (x2, y2) = _lane(start, end, names)
            closed = cut(view, start, end)
            ink = INKS["cut"] if closed else "#dcd9cf"
            dashes = ' stroke-dasharray="5 4"' if closed else ""
            yield f'<path d="M{x1:.1f} {y1:.1f}L{x2:.1f} {y2:.1f}" stroke="{ink}"{dashes}/>'
            if closed:
                x, y = (x1 + x2) / 2, (y1 + y2) / 2
                cross = f"M{x - 4:.1f} {y - 4:.1f}l8 8m0 -8l-8 8"
                yield f'<path d="{cross}" stroke="{INKS["cut"]}" stroke-width="2"/>'


def _message(each: Flying, names: list[str], named: bool) -> str:
    (x1, y1), (x2, y2) = _lane(each.start, each.end, names)
    x, y = x1 + (x2 - x1) * each.way, y1 + (y2 - y1) * each.way
    ink, inside = INKS["message"], "#fff" if each.reply else INKS["message"]
    words = escape(f"{each.kind}{' reply' if each.reply else ''} to {each.end}")
    # Put the label on the side where the nearest node does not cover it.
    near = _at(each.start if each.way < 0.5 else each.end, names)
    side, anchor = (-10, "end") if x < near[0] else (10, "start")
    return (
        f'<circle cx="{x:.1f}" cy="{y:.1f}" r="5" fill="{inside}" stroke="{ink}" stroke-width="2">'
        f"<title>{words}</title></circle>"
        + (
            _text(x + side, y - 1, each.kind, ink, text_anchor=anchor, font_size=9, **_HALO)
            if named
            else ""
        )
    )


def _term_ink(term: int, protocol: Description | None) -> str:
    """Return the color of a term, or of the node that owns it if the protocol has per-node terms."""
    owner = term % 10 if protocol and protocol.owned_terms else term
    return _TERMS[owner % len(_TERMS)]


def _asks_with_own_term(node: Mapping[str, Any], protocol: Description | None) -> bool:
    """Return whether a node is drawn in its term's color instead of its role's."""
    return bool(protocol and protocol.owned_terms and ink_of(node, protocol) == "candidate")


def _node(
    view: Mapping[str, Any], name: str, names: list[str], protocol: Description | None
) -> str:
    node = view["nodes"][name]
    x, y = _at(name, names)
    size, kind = _radius(len(names)), ink_of(node, protocol)
    owns = _asks_with_own_term(node, protocol)
    ink = _term_ink(node["term"], protocol) if owns else INKS[kind]
    words = _INK if owns else "#fff"
    dashes = ' stroke-dasharray="6 4"' if "candidate" in kind else ""
    vote = node.get("votedFor")
    voted = (
        f"{label('votedFor', protocol)} {'–' if vote is None else vote} · "
        if "votedFor" in node
        else ""
    )
    ring = f'<circle cx="{x:.1f}" cy="{y:.1f}" r="{size + 4}" fill="none" stroke="{ink}" stroke-width="2"/>'
    return "".join(
        [
            ring if kind == "leader" else "",
            f'<circle cx="{x:.1f}" cy="{y:.1f}" r="{size}" fill="{ink}"'
            f' stroke="{_INK if dashes else ink}"{dashes}/>',
            _text(x, y - 6, name[:10], words, text_anchor="middle", font_weight=600),
            _text(x, y + 8, how(node), words, text_anchor="middle", font_size=10),
            _text(
                x,
                y + 21,
                f"{label('term', protocol)} {node['term']}",
                words,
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
    last = max((_first(node) + len(node["log"]) - 1 for node in view["nodes"].values()), default=0)
    start = max(1, last - SEEN + 1)
    for index in range(start, start + SEEN):
        x = LEFT + (index - start + 0.5) * (CELL + 8)
        yield _text(x, RING + 22, str(index), "#626973", text_anchor="middle", font_size=10)
    committed = committed_to(view)
    for row, name in enumerate(names):
        node = view["nodes"][name]
        y = RING + 28 + row * ROW
        ink = _INK if _asks_with_own_term(node, protocol) else INKS[ink_of(node, protocol)]
        yield _text(14, y + 15, name[:12], ink, font_weight=600)
        for offset, entry in enumerate(node["log"]):
            index = _first(node) + offset
            if index >= start:
                known = index <= node["commitIndex"]
                yield _cell(LEFT + (index - start) * (CELL + 8), y, entry, known, protocol)
        if node["snapshot"] and node["snapshot"]["index"] >= start:
            words = f"snapshot 1–{node['snapshot']['index']}"
            yield _text(LEFT, y + 15, words, "#84386f", font_size=10)
    if committed:
        yield _text(WIDTH - 14, 22, f"committed up to {committed}", "#17704f", text_anchor="end")


def _first(node: Mapping[str, Any]) -> int:
    """Return the index of a node's first log entry after its snapshot."""
    return int(node["snapshot"]["index"]) + 1 if node["snapshot"] else 1


def _cell(
    x: float, y: float, entry: Mapping[str, Any], known: bool, protocol: Description | None
) -> str:
    """Return SVG for one log entry, colored by its term, or for an empty slot."""
    dashes = "" if known else ' stroke-dasharray="3 3"'
    term = entry.get("term")
    fill = "#fff" if term is None else _term_ink(term, protocol)
    named = "" if term is None else short_term(term, protocol)
    return (
        f'<rect x="{x:.1f}" y="{y:.1f}" width="{CELL}" height="{ROW - 5}" rx="4" fill="{fill}"'
        f' stroke="{_INK}"{dashes}/>'
        + _text(x + 6, y + 15, short_entry(entry)[:11], font_size=10)
        + _text(x + CELL - 5, y + 15, named, text_anchor="end", font_size=9)
    )

"""SVG thumbnails for lesson cards, showing nodes, links and messages but no logs or numbers.

Elements have CSS classes so that an embedding page can recolor them. On their own, they use the
colors of the given theme. Several views become frames of one image, with all but one hidden, so
that a page can animate them.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from html import escape
from typing import Any

from raftviz.drawing.scene import (
    DrawnMessage,
    Point,
    color_name,
    in_flight_messages,
    is_cut,
    pairs,
    ring_position,
)
from raftviz.protocols.description import Description

WIDTH, HEIGHT = 320, 176
MAX_NAME_LENGTH = 8
"""Maximum number of characters shown of a name."""

#: Fallback colors by theme, matching static/css/tokens.css.
COLORS: Mapping[str, Mapping[str, str]] = {
    "light": {
        "ground": "#f5f4ef",
        "lane": "#dcd9cf",
        "cut": "#c2332a",
        "message": "#2559d6",
        "leader": "#1b7f5a",
        "candidate": "#cf8207",
        "precandidate": "#f6dfb4",
        "follower": "#52739f",
        "crashed": "#ecebe8",
        "paused": "#ecebe8",
        "on-leader": "#ffffff",
        "on-candidate": "#241500",
        "on-precandidate": "#241500",
        "on-follower": "#ffffff",
        "on-crashed": "#5b6067",
        "on-paused": "#5b6067",
        "client": "#454b53",
    },
    "dark": {
        "ground": "#121519",
        "lane": "#323944",
        "cut": "#f2766d",
        "message": "#7ba6ff",
        "leader": "#3dba8a",
        "candidate": "#eea83c",
        "precandidate": "#6b5430",
        "follower": "#87a5d0",
        "crashed": "#2a2f36",
        "paused": "#2a2f36",
        "on-leader": "#03150d",
        "on-candidate": "#1d1200",
        "on-precandidate": "#fff3dc",
        "on-follower": "#0a1420",
        "on-crashed": "#a7aeb8",
        "on-paused": "#a7aeb8",
        "client": "#c3c9d1",
    },
}

_EDGE = 34
"""Distance from the image's edge to the center of an outer node."""
_CLIENT_AREA_WIDTH = 60
"""Width of the area for clients, to the left of the nodes."""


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
) -> str:
    """Render `frames` as one SVG thumbnail in which only the frame for step `shown` is visible.

    `protocol` is the description of the protocol that the cluster runs.
    """
    has_clients = any(frame.view["clients"] for frame in frames)
    colors = COLORS[theme]
    parts = [
        f'<svg xmlns="http://www.w3.org/2000/svg" class="picture" viewBox="0 0 {WIDTH} {HEIGHT}"'
        f' width="{WIDTH}" height="{HEIGHT}" role="img" font-family="Inter, system-ui, sans-serif"'
        f' font-size="10" font-weight="650" text-anchor="middle">',
        f"<title>{escape(title)}</title>",
        f'<rect class="picture-ground" width="{WIDTH}" height="{HEIGHT}" fill="{colors["ground"]}"/>',
    ]
    for frame in frames:
        visibility = "" if frame.step == shown else ' visibility="hidden"'
        drawn = "".join(_FrameRenderer(frame.view, colors, has_clients, protocol).parts())
        parts.append(f'<g class="frame" data-step="{frame.step}"{visibility}>{drawn}</g>')
    return "".join([*parts, "</svg>"])


class _FrameRenderer:
    """Layout and SVG rendering of a single frame."""

    def __init__(
        self,
        view: Mapping[str, Any],
        colors: Mapping[str, str],
        has_clients: bool,
        protocol: Description | None,
    ) -> None:
        self.view = view
        self.protocol = protocol
        self.colors = colors
        self.names = list(view["nodes"])
        count = len(self.names)
        self.radius = 24 if count <= 3 else 21 if count <= 5 else 17
        units = [ring_position(i, count) for i in range(count)]
        left = min(x for x, _ in units)
        right = max(x for x, _ in units)
        top = min(y for _, y in units)
        bottom = max(y for _, y in units)
        start = (_CLIENT_AREA_WIDTH if has_clients else 0) + _EDGE
        span = min(WIDTH - _EDGE - start, 216)
        middle = (start + WIDTH - _EDGE) / 2
        high = HEIGHT - 2 * _EDGE

        def across(value: float, low: float, high: float) -> float:
            return (value - low) / (high - low) if high > low else 0.5

        self.positions = {
            name: (
                middle + (across(x, left, right) - 0.5) * span,
                _EDGE + across(y, top, bottom) * high,
            )
            for name, (x, y) in zip(self.names, units, strict=True)
        }

    def parts(self) -> Iterator[str]:
        yield from self._links()
        yield from self._clients()
        for each in _messages_at_midpoint(self.view):
            yield self._message(each)
        for name in self.names:
            yield self._node(name)

    def _lane(self, start: str, end: str) -> tuple[Point, Point]:
        (x1, y1), (x2, y2) = self.positions[start], self.positions[end]
        distance = ((x2 - x1) ** 2 + (y2 - y1) ** 2) ** 0.5
        gap = self.radius + 5
        ux, uy = (x2 - x1) / distance, (y2 - y1) / distance
        return (x1 + ux * gap, y1 + uy * gap), (x2 - ux * gap, y2 - uy * gap)

    def _links(self) -> Iterator[str]:
        """Yield SVG for the link between each pair of nodes, dashed and crossed if it is cut."""
        for first, second in pairs(self.names):
            forward_cut, backward_cut = (
                is_cut(self.view, first, second),
                is_cut(self.view, second, first),
            )
            (x1, y1), (x2, y2) = self._lane(first, second)
            x, y = (x1 + x2) / 2, (y1 + y2) / 2
            if not (forward_cut and backward_cut):
                yield self._line("lane", x1, y1, x2, y2)
            if forward_cut:
                yield self._line("cut", x1, y1, x, y)
            if backward_cut:
                yield self._line("cut", x2, y2, x, y)
            if forward_cut or backward_cut:
                cross = f"M{x - 4:.1f} {y - 4:.1f}l8 8m0 -8l-8 8"
                yield f'<path class="picture-cross" d="{cross}" stroke="{self.colors["cut"]}" stroke-width="2.4"/>'

    def _line(self, kind: str, x1: float, y1: float, x2: float, y2: float) -> str:
        dashes = ' stroke-dasharray="4 4"' if kind == "cut" else ""
        return (
            f'<path class="picture-{kind}" d="M{x1:.1f} {y1:.1f}L{x2:.1f} {y2:.1f}"'
            f' stroke="{self.colors[kind]}" stroke-width="1.6"{dashes}/>'
        )

    def _clients(self) -> Iterator[str]:
        """Yield SVG for up to three clients, each linked to the node that it is waiting for."""
        clients = list(self.view["clients"].values())[:3]
        for i, client in enumerate(clients):
            x, y = _CLIENT_AREA_WIDTH / 2 + 4, HEIGHT * (i + 1) / (len(clients) + 1)
            color = self.colors["client"]
            if client["outcome"] == "waiting" and client["to"] in self.positions:
                to_x, to_y = self.positions[client["to"]]
                yield (
                    f'<path class="picture-asks" d="M{x + 27:.1f} {y:.1f}L{to_x:.1f} {to_y:.1f}"'
                    f' stroke="{color}" stroke-width="1.4" stroke-dasharray="2 3"/>'
                )
            yield (
                f'<rect class="picture-client" x="{x - 25:.1f}" y="{y - 11:.1f}" width="50" height="22"'
                f' rx="6" fill="{self.colors["ground"]}" stroke="{color}" stroke-width="1.4"/>'
                f'<text class="picture-client-name" x="{x:.1f}" y="{y + 3.5:.1f}" fill="{color}">'
                f"{escape(str(client['id'])[: MAX_NAME_LENGTH - 1])}</text>"
            )

    def _message(self, each: DrawnMessage) -> str:
        """Return SVG for a message as a dot: filled for a request, and hollow for a reply."""
        (x1, y1), (x2, y2) = self._lane(each.start, each.end)
        distance = ((x2 - x1) ** 2 + (y2 - y1) ** 2) ** 0.5
        progress = 0.15 + 0.7 * each.progress
        if is_cut(self.view, each.start, each.end):
            progress *= 0.7  # Stay before the cross, where the message will be dropped.
        x = x1 + (x2 - x1) * progress - (y2 - y1) / distance * 4
        y = y1 + (y2 - y1) * progress + (x2 - x1) / distance * 4
        color = self.colors["message"]
        inside = self.colors["ground"] if each.reply else color
        kind = "reply" if each.reply else "request"
        return (
            f'<circle class="picture-{kind}" cx="{x:.1f}" cy="{y:.1f}" r="4.6" fill="{inside}"'
            f' stroke="{color}" stroke-width="2"/>'
        )

    def _node(self, name: str) -> str:
        node = self.view["nodes"][name]
        x, y = self.positions[name]
        role, size = color_name(node, self.protocol), self.radius
        fill, on = self.colors[role], self.colors[f"on-{role}"]
        parts = [f'<g class="picture-{role}">']
        if role == "leader":
            parts.append(
                f'<circle class="picture-ring" cx="{x:.1f}" cy="{y:.1f}" r="{size + 4}" fill="none"'
                f' stroke="{fill}" stroke-width="2.2"/>'
            )
        if role in ("crashed", "paused"):
            edge = f' stroke="{on}" stroke-width="1.4" stroke-dasharray="3 3"'
        elif role in ("candidate", "precandidate"):
            edge = f' stroke="{on}" stroke-width="1.8" stroke-dasharray="5 3"'
        else:
            edge = ""
        parts.append(
            f'<circle class="picture-disc" cx="{x:.1f}" cy="{y:.1f}" r="{size}" fill="{fill}"{edge}/>'
        )
        icon = {"crashed": "M-5 0l10 10m0 -10l-10 10", "paused": "M-3.5 0v10m7 -10v10"}.get(role)
        if icon:
            parts.append(
                f'<path class="picture-sign" transform="translate({x:.1f} {y + 2:.1f})" d="{icon}"'
                f' stroke="{on}" stroke-width="2"/>'
            )
        low = -3.0 if icon else 3.5
        parts.append(
            f'<text class="picture-name" x="{x:.1f}" y="{y + low:.1f}" fill="{on}">'
            f"{escape(name[:MAX_NAME_LENGTH])}</text></g>"
        )
        return "".join(parts)


def _messages_at_midpoint(view: Mapping[str, Any]) -> list[DrawnMessage]:
    """Return the in-flight messages to draw, as they will be halfway to the next delivery."""
    flights = [each for each in view["messages"].values() if each["to"] in view["nodes"]]
    ahead = [each["arrives"] - view["time"] for each in flights if each["arrives"] > view["time"]]
    later = view["time"] + min(ahead) // 2 if ahead else view["time"]
    return in_flight_messages({**view, "time": later})

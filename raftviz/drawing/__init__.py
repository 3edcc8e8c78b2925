"""Drawings of a cluster view: SVG for notebooks and lesson cards, and text art for terminals.

from raftviz.drawing import Frame, card, letters, svg

svg(simulation.view())  # a self-contained <svg>
card([Frame(1, simulation.view())], 1, "Three nodes")  # a thumbnail in the page's colors
letters(simulation.view())  # a Drawing: lines of text spans, each with a color name
"""

from __future__ import annotations

from raftviz.drawing.card import Frame, card
from raftviz.drawing.letters import Drawing, InkedText, letters
from raftviz.drawing.picture import svg

Piece = InkedText
"""Backward-compatible alias of `InkedText`."""

__all__ = ["Drawing", "Frame", "InkedText", "Piece", "card", "letters", "svg"]

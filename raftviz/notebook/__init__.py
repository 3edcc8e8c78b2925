"""Notebook support: an embedded player, and the displays that results load on demand."""

from raftviz.notebook.embedding import player

__all__ = ["player"]

"""Narration: one plain sentence per event, stating the rule that applied and citing its source."""

from __future__ import annotations

from raftviz.i18n.narration import (
    Sentence,
    catalog,
    language,
    languages,
    sentence,
    sources,
    text,
    wire,
)
from raftviz.narrate.commands import say_command
from raftviz.narrate.dispatch import say
from raftviz.narrate.spoken import require_language
from raftviz.narrate.waits import say_help, say_topic, say_wait, say_way_out, wait_sources
from raftviz.narrate.why import why

# Backward-compatible aliases.
catalogue = catalog
spoken = require_language

__all__ = [
    "Sentence",
    "catalog",
    "catalogue",
    "language",
    "languages",
    "require_language",
    "say",
    "say_command",
    "say_help",
    "say_topic",
    "say_wait",
    "say_way_out",
    "sentence",
    "sources",
    "spoken",
    "text",
    "wait_sources",
    "why",
    "wire",
]

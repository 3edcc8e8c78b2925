"""What the checks say of a run, as sentences: a promise that fell, and a verdict that somebody asked for."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from raftviz.engine.core.events import Event, Judged
from raftviz.i18n.narration import Sentence, Value, sentence
from raftviz.narrate.context import Lookup
from raftviz.narrate.formatting import clipped, promise

#: What Raft promises in the paper's own list; what is checked beside it has other sources.
FIGURE_3 = (
    "Election Safety", "Leader Append-Only", "Log Matching", "Leader Completeness", "State Machine Safety",
)  # fmt: skip


def violated(event: Event, data: dict[str, Any], lookup: Lookup) -> Sentence:
    """A promise fell."""
    name = data["property"]
    key = "invariant_violated"
    if name not in FIGURE_3:
        key += ".clients" if name == "Linearizability" else ".other"
    return sentence(key, property=promise(name), message=_message(event))


def checked(event: Event, data: dict[str, Any], lookup: Lookup) -> Sentence:
    """A verdict on the run so far. What it says goes along in any case: the page shows it by itself."""
    message = _message(event)
    key = "checked.ok" if data["ok"] else "checked.broken"
    said = sentence(key, property=promise(data["property"]), message=message)
    return replace(said, params={**said.params, "message": message})


def _message(event: Event) -> Value:
    """What the checks say. An event that was not made by them has a text of its own."""
    payload = event.payload
    return clipped(
        payload.told["message"] if isinstance(payload, Judged) else event.data["message"]
    )

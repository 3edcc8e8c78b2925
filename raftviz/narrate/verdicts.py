"""Narration of property violations and of checks that the user requested."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from raftviz.engine.core.events import Event, Judged
from raftviz.i18n.narration import Sentence, Value, sentence
from raftviz.narrate.context import Lookup
from raftviz.narrate.formatting import clipped, promise

#: The safety properties in Figure 3 of the Raft paper. Other properties cite different sources.
FIGURE_3 = (
    "Election Safety", "Leader Append-Only", "Log Matching", "Leader Completeness", "State Machine Safety",
)  # fmt: skip


def violated(event: Event, data: dict[str, Any], lookup: Lookup) -> Sentence:
    """Narrate a property violation."""
    name = data["property"]
    key = "invariant_violated"
    if name not in FIGURE_3:
        key += ".clients" if name == "Linearizability" else ".other"
    return sentence(key, property=promise(name), message=_message(event))


def checked(event: Event, data: dict[str, Any], lookup: Lookup) -> Sentence:
    """Narrate the result of a requested check.

    The `message` parameter is always included, because the page displays it separately.
    """
    message = _message(event)
    key = "checked.ok" if data["ok"] else "checked.broken"
    said = sentence(key, property=promise(data["property"]), message=message)
    return replace(said, params={**said.params, "message": message})


def _message(event: Event) -> Value:
    """Return a check event's translatable message, or its plain text if it has no translatable one."""
    payload = event.payload
    return clipped(
        payload.told["message"] if isinstance(payload, Judged) else event.data["message"]
    )

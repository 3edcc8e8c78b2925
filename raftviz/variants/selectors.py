"""Translation of message selectors for a variant with a different protocol.

Message types, ids and terms differ between protocols, so messages are matched by purpose, sender
and recipient.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from raftviz.protocols.base import NodeId
from raftviz.simulation import Simulation

SELECTOR_COMMANDS = ("deliver", "drop", "duplicate")
"""Commands whose argument is a message selector."""
COMMON_FIELDS = ("from", "to", "reply")
"""Message fields that all protocols share."""


class SelectorTranslator:
    """Translator of message selectors from the original run to the variant."""

    def __init__(self, original: Simulation, variant: Simulation) -> None:
        self._original = original
        self._variant = variant
        self._sent: dict[int, Mapping[str, Any]] = {}
        """The original run's messages up to event `_seen`, by id."""
        self._seen = 0
        purposes = {purpose: type_ for type_, purpose in variant.description.messages.items()}
        self._types = {
            type_: purposes.get(purpose, type_)
            for type_, purpose in original.description.messages.items()
        }

    def translate(
        self, command: Mapping[str, Any], map_node: Callable[[NodeId], NodeId]
    ) -> Mapping[str, Any]:
        """Return the command with its message selector, if any, translated for the variant.

        `map_node` maps a node of the original run to its counterpart.
        """
        ((name, argument),) = command.items()
        if name in SELECTOR_COMMANDS:
            return {name: self._selector(argument, map_node)}
        if name == "delay":
            return {name: {**argument, "messages": self._selector(argument["messages"], map_node)}}
        return command

    def _selector(
        self, selector: str | Mapping[str, Any], map_node: Callable[[NodeId], NodeId]
    ) -> str | Mapping[str, Any]:
        """Translate a selector. If no in-flight message matches, try again with the mapped nodes."""
        if isinstance(selector, str):
            return selector
        one = "id" in selector
        criteria: Mapping[str, Any] = selector
        if one:
            message = self._message(selector["id"])
            criteria = {name: message[name] for name in (*COMMON_FIELDS, "type")}
        wanted = {name: value for name, value in criteria.items() if name != "term"}
        if "type" in wanted:
            wanted["type"] = self._types[wanted["type"]]
        found = self._in_flight(wanted)
        if found is None:
            parts = {name: map_node(wanted[name]) for name in ("from", "to") if name in wanted}
            found = self._in_flight(wanted | parts)
            wanted = wanted if found is None else wanted | parts
        if found is not None and one:
            return {"id": found}
        return wanted or selector

    def _in_flight(self, wanted: Mapping[str, Any]) -> int | None:
        """Return the id of the variant's oldest in-flight message that matches `wanted`, or None."""
        for candidate in self._variant.view()["messages"].values():
            if wanted and wanted.items() <= candidate.items():
                number: int = candidate["id"]
                return number
        return None

    def _message(self, number: int) -> Mapping[str, Any]:
        """Return the data of the original run's message with the given id."""
        events = self._original.events[self._seen :]
        self._seen += len(events)
        for event in events:
            if event.kind in ("message_sent", "message_duplicated"):
                data = event.data
                self._sent[data.get("copy", data["message"])] = data
        return self._sent[number]

"""Messages in flight that a command names, as another protocol calls them.

A run that is carried out under another protocol has messages of other types, with other numbers and other
terms. What stays is what a message is for, who sent it, and to whom.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from raftviz.protocols.base import NodeId
from raftviz.simulation import Simulation

PLAIN = ("deliver", "drop", "duplicate")
"""Commands whose argument says which messages are meant."""
ENDS = ("from", "to", "reply")
"""What a message has under every protocol."""


class Translator:
    """Says of the commands of one run which messages they mean in another one."""

    def __init__(self, ours: Simulation, theirs: Simulation) -> None:
        self._ours = ours
        self._theirs = theirs
        self._sent: dict[int, Mapping[str, Any]] = {}
        """All messages of our run up to event `_seen`, by their numbers."""
        self._seen = 0
        purposes = {purpose: type_ for type_, purpose in theirs.description.messages.items()}
        self._types = {
            type_: purposes.get(purpose, type_)
            for type_, purpose in ours.description.messages.items()
        }

    def translate(
        self, command: Mapping[str, Any], like: Callable[[NodeId], NodeId]
    ) -> Mapping[str, Any]:
        """The command as the other run understands it; most are the same. `like` says who has a node's part there."""
        ((name, argument),) = command.items()
        if name in PLAIN:
            return {name: self._selector(argument, like)}
        if name == "delay":
            return {name: {**argument, "messages": self._selector(argument["messages"], like)}}
        return command

    def _selector(
        self, selector: str | Mapping[str, Any], like: Callable[[NodeId], NodeId]
    ) -> str | Mapping[str, Any]:
        """Where nothing in flight there fits, it may be between the nodes that have these parts."""
        if isinstance(selector, str):
            return selector
        one = "id" in selector
        meant: Mapping[str, Any] = selector
        if one:
            message = self._message(selector["id"])
            meant = {name: message[name] for name in (*ENDS, "type")}
        wanted = {name: value for name, value in meant.items() if name != "term"}
        if "type" in wanted:
            wanted["type"] = self._types[wanted["type"]]
        found = self._in_flight(wanted)
        if found is None:
            parts = {name: like(wanted[name]) for name in ("from", "to") if name in wanted}
            found = self._in_flight(wanted | parts)
            wanted = wanted if found is None else wanted | parts
        if found is not None and one:
            return {"id": found}
        return wanted or selector

    def _in_flight(self, wanted: Mapping[str, Any]) -> int | None:
        """The oldest message there that has all this."""
        for there in self._theirs.view()["messages"].values():
            if wanted and wanted.items() <= there.items():
                number: int = there["id"]
                return number
        return None

    def _message(self, number: int) -> Mapping[str, Any]:
        """A message of our run."""
        events = self._ours.events[self._seen :]
        self._seen += len(events)
        for event in events:
            if event.kind in ("message_sent", "message_duplicated"):
                data = event.data
                self._sent[data.get("copy", data["message"])] = data
        return self._sent[number]

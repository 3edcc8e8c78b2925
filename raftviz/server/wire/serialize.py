"""JSON encoding of events and socket messages.

Each event is encoded as JSON once and the text is stored, so frames, welcome responses and resyncs
only join existing strings. `Encoded` passes them through Socket.IO without encoding them again.
"""

from __future__ import annotations

import base64
import json
import secrets
import zlib
from collections.abc import Callable, Mapping, Sequence
from typing import Any, NoReturn, NotRequired, TypedDict

from raftviz.engine.core.events import Event
from raftviz.narrate import describe_event, wire
from raftviz.server.core.errors import ErrorCode, RequestError

_PLACEHOLDER = secrets.token_hex(16)
"""Unguessable placeholder for pre-encoded arrays while the surrounding message is encoded."""


Say = list[object]
"""A narration sentence: its catalog key and its parameters."""


class WireEvent(TypedDict):
    """An event as the browser receives it. Each change is a path and its new value."""

    seq: int
    time: int
    kind: str
    node: str | None
    cause: int | None
    data: Mapping[str, object]
    changes: list[list[object]]
    say: NotRequired[Say]


class Encoded:
    """A JSON array whose items are already JSON strings."""

    __slots__ = ("items",)

    def __init__(self, items: Sequence[str]) -> None:
        self.items = items

    def __len__(self) -> int:
        return len(self.items)

    def text(self) -> str:
        """Return the array as a JSON string."""
        return f"[{','.join(self.items)}]"

    def decode(self) -> list[Any]:
        """Parse the array into Python values."""
        return list(json.loads(self.text()))


def json_size(value: object) -> int:
    """Return the size in bytes of a value as compact UTF-8 JSON, plus one for a list separator."""
    text = json.dumps(value, ensure_ascii=False, separators=(",", ":"))
    return len(text.encode("utf-8", "backslashreplace")) + 1


def wire_event(event: Event, lookup: Callable[[int], Event]) -> WireEvent:
    """Convert an event to wire format, with its narration and without its changes' old values.

    `lookup` returns an event by sequence number, so that the narrator can inspect causes.
    """
    payload: WireEvent = {
        "seq": event.seq,
        "time": event.time,
        "kind": event.kind,
        "node": event.node,
        "cause": event.cause,
        "data": event.data,
        "changes": [[list(path), new] for path, _, new in event.changes],
    }
    sentence = describe_event(event, lookup)
    if sentence is not None:
        payload["say"] = wire(sentence)
    return payload


def encode_event(event: Event, lookup: Callable[[int], Event]) -> str:
    """Return an event's wire form as a compact JSON string."""
    return json.dumps(wire_event(event, lookup), separators=(",", ":"), allow_nan=False)


class Json:
    """JSON codec for Socket.IO packets.

    It supports `Encoded` arrays and rejects NaN and infinities.
    """

    @staticmethod
    def dumps(value: object, **options: Any) -> str:
        """Encode `value` as JSON, inserting `Encoded` arrays verbatim."""
        encoded: list[Encoded] = []

        def placeholder(part: object) -> str:
            if isinstance(part, Encoded):
                encoded.append(part)
                return f"{_PLACEHOLDER}{len(encoded)}"
            raise TypeError(f"{type(part).__name__} is not JSON serializable")

        text = json.dumps(value, default=placeholder, allow_nan=False, **options)
        for number, part in enumerate(encoded, start=1):
            text = text.replace(f'"{_PLACEHOLDER}{number}"', part.text(), 1)
        return text

    @staticmethod
    def loads(text: str | bytes, **options: Any) -> Any:
        """Decode JSON. Raises ValueError for NaN and infinities."""
        return json.loads(text, parse_constant=_reject_constant, **options)


def inflate_json(text: str, max_bytes: int) -> Any:
    """Decode base64-encoded, zlib-compressed JSON.

    Raises RequestError if the data is corrupt or expands to more than `max_bytes` bytes.
    """
    try:
        unpacker = zlib.decompressobj()
        data = unpacker.decompress(base64.b64decode(text, validate=True), max_bytes)
        if unpacker.unconsumed_tail:
            raise RequestError(
                ErrorCode.LIMIT, kind="session.inflated", where="session", most=max_bytes
            )
        return Json.loads(data)
    except (ValueError, zlib.error):
        raise RequestError(ErrorCode.BAD_REQUEST, kind="session.damaged", where="session") from None


def _reject_constant(name: str) -> NoReturn:
    raise ValueError(f"{name} is not JSON")

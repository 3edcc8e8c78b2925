"""Frames as few bytes: each is packed once for all who get it, with words that its reader knows already.

Events are much alike, so a frame says little that the frames before it did not say. A text of typical events, the
dictionary, stands for those before: the page fetches it once, and each frame can still be read by itself.
"""

from __future__ import annotations

import hashlib
import json
import zlib
from collections.abc import Iterable
from functools import cached_property
from typing import Any

from raftviz.server.wire.serialize import Encoded, Json, encode_event
from raftviz.simulation import Simulation

WINDOW = 32 * 1024
"""As far back as deflate looks, bytes."""

ID_BYTES = 4
"""What a frame begins with: the dictionary's id, by which a page of an earlier version sees that it has another."""


class FramePacker:
    """Packs frames. The dictionary is made when it is first needed."""

    @cached_property
    def dictionary(self) -> bytes:
        """Typical events as a frame has them, the commonest last: these take the fewest bytes to refer to."""
        simulation = Simulation(nodes=5, seed=2, timers="auto")
        simulation.run_to(400_000)
        simulation.do({"write": {"key": "x", "value": 1}})
        simulation.run_to(simulation.now_us + 60_000)
        simulation.do({"cut": ["node1", "node2"]})
        simulation.run_to(simulation.now_us + 260_000)
        events = simulation.events
        texts = [encode_event(event, lambda seq: events[seq - 1]) for event in events]
        return _json(short(map(json.loads, texts)))[-WINDOW:]

    @cached_property
    def id(self) -> str:
        """What tells the dictionary from that of another version."""
        return hashlib.sha256(self.dictionary).hexdigest()[: 2 * ID_BYTES]

    def pack(self, frame: dict[str, Any]) -> bytes:
        """Return a frame as a page unpacks it."""
        events = frame["events"]
        told = {
            **frame,
            "events": short(events.decode() if isinstance(events, Encoded) else events),
        }
        packer = zlib.compressobj(6, zlib.DEFLATED, -zlib.MAX_WBITS, 8, zdict=self.dictionary)
        return bytes.fromhex(self.id) + packer.compress(_json(told)) + packer.flush()


def short(events: Iterable[dict[str, Any]]) -> list[list[Any]]:
    """Events without names, and by what they differ: [µs since the one before, kind, node, events since its cause,
    data, changes, sentence]. Their numbers follow from the frame's. What repeats itself takes next to nothing.
    """
    told = []
    time = 0
    for event in events:
        cause = event["cause"]
        parts = [
            event["time"] - time,
            event["kind"],
            event["node"],
            None if cause is None else event["seq"] - cause,
            event["data"],
            event["changes"],
        ]
        time = event["time"]
        told.append([*parts, event["say"]] if "say" in event else parts)
    return told


def whole(events: Iterable[list[Any]], first: int) -> list[dict[str, Any]]:
    """Undo `short`, for events of which the first has the number `first`."""
    told = []
    time = 0
    for seq, (since, kind, node, back, data, changes, *say) in enumerate(events, first):
        time += since
        cause = None if back is None else seq - back
        event = {"seq": seq, "time": time, "kind": kind, "node": node, "cause": cause}
        told.append({**event, "data": data, "changes": changes, **({"say": say[0]} if say else {})})
    return told


def unpack(packed: bytes, dictionary: bytes) -> dict[str, Any]:
    """Return the frame that `FramePacker.pack` packed, as programs in Python may read it."""
    text = zlib.decompressobj(-zlib.MAX_WBITS, zdict=dictionary).decompress(packed[ID_BYTES:])
    frame = dict(json.loads(text))
    return {**frame, "events": whole(frame["events"], frame["first"])}


def _json(value: object) -> bytes:
    return Json.dumps(value, separators=(",", ":")).encode()

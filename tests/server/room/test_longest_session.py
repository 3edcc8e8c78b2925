"""Whatever a room lets come about can be saved, and opened again."""

from __future__ import annotations

import base64
import json
import re
import zlib
from collections.abc import Callable
from typing import Any
from unittest.mock import patch

import pytest

from raftviz.server.core.limits import Limits
from raftviz.server.room import branches, event_store
from raftviz.server.wire.requests import Fork, HistoryPoint, Rename
from raftviz.server.wire.serialize import encode_event
from tests.conventions.files import ROOT
from tests.server.process import Client
from tests.server.room_helpers import SteeredRoom, sandbox

LIMITS = Limits()


def constant(script: str, name: str) -> int:
    """A number that a script of the page names."""
    text = (ROOT / "static" / "js" / script).read_text(encoding="utf-8")
    found = re.search(rf"export const {name} = ([\d_]+);", text)
    assert found is not None
    return int(found[1])


LONGEST_SESSION = constant("export/links.js", "MAX_SESSION_BYTES")
LONGEST_REQUEST = constant("net/protocol.js", "MAX_REQUEST_BYTES")


def written(value: Any) -> int:
    """How many bytes a browser sends for a value."""
    return len(json.dumps(value, ensure_ascii=False, separators=(",", ":")).encode())


def saved(steered: SteeredRoom) -> dict[str, Any]:
    """What a browser gets as a file."""
    file: dict[str, Any] = json.loads(json.dumps(steered.room.save(None)["session"]))
    return file


def deflated(value: Any) -> str:
    """A long session as the page sends it."""
    text = json.dumps(value, ensure_ascii=False, separators=(",", ":")).encode()
    return base64.b64encode(zlib.compress(text)).decode()


def test_the_page_sends_what_the_server_takes() -> None:
    assert LIMITS.session_bytes > LONGEST_SESSION
    assert LIMITS.message_bytes > LONGEST_REQUEST


def test_the_page_knows_how_many_earlier_events_come_at_once() -> None:
    assert constant("compare/other_run.js", "EARLIER_EVENTS") == LIMITS.events_per_page


def test_a_long_session_is_opened_again(join: Callable[..., Client]) -> None:
    steered = sandbox()
    for number in range(1, LIMITS.branches):
        steered.ask(Fork(HistoryPoint("main", 1)))
        steered.do({"crash": "node3"})
        steered.ask(Rename(f"b{number}", "名" * 60))
    for number in range(1_000):
        steered.do({"write": {"key": f"k{number}", "value": "字" * 200, "to": "node1"}})
    file = saved(steered)
    assert written(file) > LIMITS.message_bytes, "it is too long for a message as it is"
    request = deflated(file)
    assert len(request) < LONGEST_REQUEST
    opened = join().open(deflated=request)
    assert opened["session"]["replayed"] == {"differs": []}
    assert len(opened["branches"]) == LIMITS.branches


@pytest.mark.parametrize(
    ("text", "words"),
    [
        ("no base64!", "damaged"),
        (base64.b64encode(b"never deflated").decode(), "damaged"),
        (deflated([])[:-6], "damaged"),
        (deflated("x" * (LIMITS.session_bytes + 1)), "longer than 8,000,000 bytes"),
    ],
)
def test_a_session_that_cannot_be_inflated_is_refused(
    text: str, words: str, join: Callable[..., Client]
) -> None:
    assert words in join().error("open", {"protocol": 1, "deflated": text})["message"]


@pytest.mark.integration
def test_a_room_is_never_used_up() -> None:
    """Old events make way: what a room takes of the memory has an end, though what happened in it has none."""
    steered = sandbox()
    room = steered.room
    with (
        patch.object(event_store, "BLOCKS_IN_MEMORY", 2),
        patch.object(branches, "IN_MEMORY", 8_000),
    ):
        while room.active.last < 12_000:
            steered.do({"advance": 9_000})
        assert room.quota.events == 8_000
        first = room.active.encoded[0:3]
    assert [json.loads(each)["seq"] for each in first] == [1, 2, 3]
    assert room.active.encoded[5_000] == encode_event(
        room.active.simulation.events[5_000], lambda seq: room.active.simulation.events[seq - 1]
    )
    earlier = room.active.before(room.active.last, LIMITS)
    assert len(earlier["events"]) == room.active.last - 1
    fork = steered.do({"crash": "node1"}, "main", 100)
    assert fork["first"] >= 101

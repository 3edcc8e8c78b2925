"""Serialization of events, responses and lesson steps for the browser.

Each event is encoded as JSON once and the text is stored, so frames, welcome responses and resyncs
only join existing strings. `Encoded` passes them through Socket.IO without encoding them again.
"""

from __future__ import annotations

import base64
import json
import secrets
import zlib
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any

from raftviz.engine.core.events import Event
from raftviz.lessons import Failure, Lesson, Run, StepResult, template
from raftviz.lessons.model import Screen
from raftviz.narrate import say, wire
from raftviz.server.core.errors import ErrorCode, RequestError

_PLACEHOLDER = secrets.token_hex(16)
"""Unguessable placeholder for pre-encoded arrays while the surrounding message is encoded."""


MIN_PACK_CHARACTERS = 8 * 1024
"""Responses are compressed if their events have at least this many characters."""

_FAST_PACK_CHARACTERS = 1024 * 1024
"""Above this many characters, compression favors speed over size."""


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


def wire_event(event: Event, lookup: Callable[[int], Event]) -> dict[str, Any]:
    """Convert an event to its wire form, dropping old values from its changes and adding its
    narration.

    `lookup` returns an event by sequence number, so that the narrator can inspect causes.
    """
    payload = event.to_json()
    payload["changes"] = [[path, new] for path, _, new in payload["changes"]]
    sentence = say(event, lookup)
    if sentence is not None:
        payload["say"] = wire(sentence)
    return payload


def encode_event(event: Event, lookup: Callable[[int], Event]) -> str:
    """Return an event's wire form as a compact JSON string."""
    return json.dumps(wire_event(event, lookup), separators=(",", ":"), allow_nan=False)


class Json:
    """JSON codec for Socket.IO packets. It supports `Encoded` arrays and rejects NaN and
    infinities.
    """

    @staticmethod
    def dumps(value: Any, **options: Any) -> str:
        """Encode `value` as JSON, inserting `Encoded` arrays verbatim."""
        encoded: list[Encoded] = []

        def set_aside(part: Any) -> str:
            if isinstance(part, Encoded):
                encoded.append(part)
                return f"{_PLACEHOLDER}{len(encoded)}"
            raise TypeError(f"{type(part).__name__} does not go over the wire")

        text = json.dumps(value, default=set_aside, allow_nan=False, **options)
        for number, part in enumerate(encoded, start=1):
            text = text.replace(f'"{_PLACEHOLDER}{number}"', part.text(), 1)
        return text

    @staticmethod
    def loads(text: str | bytes, **options: Any) -> Any:
        """Decode JSON. Raises ValueError for NaN and infinities."""
        return json.loads(text, parse_constant=_reject_constant, **options)


def pack(response: dict[str, Any]) -> dict[str, Any]:
    """Compress a response with many events into `{"ok": True, "packed": text}`. Return others
    unchanged.

    `text` is the response as base64-encoded, zlib-compressed JSON. WebSocket compression is
    disabled because it would let clients send decompression bombs.
    """
    events = response.get("events")
    if not isinstance(events, Encoded) or sum(map(len, events.items)) < MIN_PACK_CHARACTERS:
        return response
    text = Json.dumps(response, separators=(",", ":")).encode()
    packed = zlib.compress(text, 1 if len(text) > _FAST_PACK_CHARACTERS else 6)
    return {"ok": True, "packed": base64.b64encode(packed).decode("ascii")}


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


def _reject_constant(name: str) -> Any:
    raise ValueError(f"{name} is not JSON")


def closing_texts(lesson: Lesson) -> dict[str, str]:
    """Return a lesson's closing texts as HTML: the recap and the suggestions to try."""
    return {
        "recap": template.html(lesson.recap),
        "try": template.html(lesson.try_it),
    }


def notes(run: Run) -> list[dict[str, Any]]:
    """Return each step's presenter notes as HTML, with the step's planned duration."""
    return [
        {"html": template.html(step.notes), "seconds": step.seconds} for step in run.lesson.steps
    ]


def wire_step(step: StepResult) -> dict[str, Any]:
    """Serialize one step of a lesson run for the browser. `start` is the step's first event."""
    differs = step.differs_html
    ask = step.ask
    predict = step.predict
    return {
        "index": step.index,
        "title": step.title,
        "html": step.say_html,
        "sources": list(step.sources),
        "differs": differs and {"document": differs.document, "paper": differs.paper},
        "start": step.start_seq + 1,
        "end": step.end_seq,
        "lines": list(step.lines),
        "failures": [wire_failure(each) for each in step.failures],
        "ask": ask
        and {
            "question": ask.question,
            "choices": list(ask.choices),
            "answer": ask.answer,
            "why": ask.why,
            **({"wrong": list(ask.wrong)} if ask.wrong else {}),
        },
        "predict": predict
        and {
            "question": predict.question,
            "field": predict.field,
            "answer": predict.answer,
            "choices": list(predict.choices),
            "after": list(predict.after),
            "why": predict.why,
            **({"wrong": list(predict.wrong)} if predict.wrong else {}),
        },
        **_screen(step.screen),
    }


def wire_failure(failure: Failure) -> dict[str, Any]:
    """Serialize a failed lesson expectation for the browser."""
    return {
        "file": Path(failure.file).name,
        "line": failure.line,
        "node": failure.node,
        "field": failure.field,
        "expected": failure.expected,
        "got": failure.got,
    }


def _screen(screen: Screen) -> dict[str, Any]:
    """Serialize a step's display settings, omitting those that are unset."""
    settings: dict[str, Any] = {
        "shows": None if screen.shows is None else list(screen.shows),
        "hides": list(screen.hides) or None,
        "focus": screen.focus,
        "panel": screen.panel,
        "mark": list(screen.mark) or None,
        "beside": screen.beside,
    }
    return {name: value for name, value in settings.items() if value is not None}


def outcome(run: Run, step: int) -> dict[str, Any] | None:
    """Return the events that resolve the prediction in a step (0-based), or None if the step has no
    prediction.

    The prediction's commands run on a fork, so `run` is unchanged.
    """
    predict = run.steps[step].predict
    if predict is None:
        return None
    start = run.steps[step].end_seq
    fork = run.simulation.fork(at=start)
    for command in predict.after:
        fork.do(command)
    events = fork.events

    def lookup(seq: int) -> Event:
        return events[seq - 1]

    encoded = [encode_event(event, lookup) for event in events[start:]]
    return {"events": Encoded(encoded), "now": fork.now_us}

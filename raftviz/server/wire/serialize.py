"""Events as the browser gets them: the one place where an event becomes JSON.

An event is encoded once, when it happens, and the text is kept: a frame, an answer to a client that
joins, and a resync all join the same texts. `Encoded` carries them through Socket.IO unopened.

A lesson's steps and ends as the wire tells them, and what becomes of a prediction.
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
from raftviz.server.core.errors import Code, Refusal

_MARK = secrets.token_hex(16)
"""Stands for encoded texts while the message around them is encoded; nobody can guess it."""


WORTH_PACKING = 8 * 1024
"""Characters from which on an answer's events are worth packing."""

_FAST_FROM = 1024 * 1024
"""Characters from which on packing quickly matters more than packing well."""


class Encoded:
    """A JSON array whose items are JSON texts already."""

    __slots__ = ("items",)

    def __init__(self, items: Sequence[str]) -> None:
        self.items = items

    def __len__(self) -> int:
        return len(self.items)

    def text(self) -> str:
        """Return the array as JSON."""
        return f"[{','.join(self.items)}]"

    def decode(self) -> list[Any]:
        """Return the array as Python values."""
        return list(json.loads(self.text()))


def written_bytes(value: object) -> int:
    """How many bytes a value takes in a list of a saved session, as a browser writes it."""
    text = json.dumps(value, ensure_ascii=False, separators=(",", ":"))
    return len(text.encode("utf-8", "backslashreplace")) + 1


def wire_event(event: Event, lookup: Callable[[int], Event]) -> dict[str, Any]:
    """Return the event as the wire tells it: without old values, with the key of its sentence.

    `lookup` gives the event of a number; the narrator looks at causes.
    """
    told = event.to_json()
    told["changes"] = [[path, new] for path, _, new in told["changes"]]
    sentence = say(event, lookup)
    if sentence is not None:
        told["say"] = wire(sentence)
    return told


def encode_event(event: Event, lookup: Callable[[int], Event]) -> str:
    """Return `wire_event` as compact JSON."""
    return json.dumps(wire_event(event, lookup), separators=(",", ":"), allow_nan=False)


class Json:
    """The JSON module of our packets: the standard one, plus `Encoded`, minus NaN and infinities."""

    @staticmethod
    def dumps(value: Any, **options: Any) -> str:
        """Encode; arrays of the type `Encoded` are put in as they are."""
        encoded: list[Encoded] = []

        def set_aside(part: Any) -> str:
            if isinstance(part, Encoded):
                encoded.append(part)
                return f"{_MARK}{len(encoded)}"
            raise TypeError(f"{type(part).__name__} does not go over the wire")

        text = json.dumps(value, default=set_aside, allow_nan=False, **options)
        for number, part in enumerate(encoded, start=1):
            text = text.replace(f'"{_MARK}{number}"', part.text(), 1)
        return text

    @staticmethod
    def loads(text: str | bytes, **options: Any) -> Any:
        """Decode; NaN and infinities are not JSON and raise ValueError."""
        return json.loads(text, parse_constant=_refuse_constant, **options)


def pack(answer: dict[str, Any]) -> dict[str, Any]:
    """Return the answer as `{"ok": True, "packed": text}` where its events are many, else as it is.

    The text is the answer's JSON, deflated (zlib) and in base64. Websocket frames are not compressed
    otherwise: a client's own compressed frames would be too easy a way to fill our memory.
    """
    events = answer.get("events")
    if not isinstance(events, Encoded) or sum(map(len, events.items)) < WORTH_PACKING:
        return answer
    text = Json.dumps(answer, separators=(",", ":")).encode()
    packed = zlib.compress(text, 1 if len(text) > _FAST_FROM else 6)
    return {"ok": True, "packed": base64.b64encode(packed).decode("ascii")}


def inflated(text: str, most: int) -> Any:
    """Return a JSON value that came deflated and in base64. Raises Refusal where it is damaged, or longer than `most`
    bytes: so it cannot fill the memory.
    """
    try:
        unpacker = zlib.decompressobj()
        whole = unpacker.decompress(base64.b64decode(text, validate=True), most)
        if unpacker.unconsumed_tail:
            raise Refusal(Code.LIMIT, kind="session.inflated", where="session", most=most)
        return Json.loads(whole)
    except (ValueError, zlib.error):
        raise Refusal(Code.BAD_REQUEST, kind="session.damaged", where="session") from None


def _refuse_constant(name: str) -> Any:
    raise ValueError(f"{name} is not JSON")


def ends(lesson: Lesson) -> dict[str, str]:
    """Return what a lesson says at its end, as HTML: what was learnt, and what to try."""
    return {
        "recap": template.html(lesson.recap),
        "try": template.html(lesson.try_it),
    }


def notes(run: Run) -> list[dict[str, Any]]:
    """Return what whoever presents a lesson is told at each step, and how long it is meant to take."""
    return [
        {"html": template.html(step.notes), "seconds": step.seconds} for step in run.lesson.steps
    ]


def wire_step(step: StepResult) -> dict[str, Any]:
    """Return one step of a lesson that was run as the wire tells it; `start` is its first event."""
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
    """Return an expectation that does not hold as the wire tells it."""
    return {
        "file": Path(failure.file).name,
        "line": failure.line,
        "node": failure.node,
        "field": failure.field,
        "expected": failure.expected,
        "got": failure.got,
    }


def _screen(screen: Screen) -> dict[str, Any]:
    """Return what a step wishes of the screen, without what it does not say."""
    wishes: dict[str, Any] = {
        "shows": None if screen.shows is None else list(screen.shows),
        "hides": list(screen.hides) or None,
        "focus": screen.focus,
        "panel": screen.panel,
        "mark": list(screen.mark) or None,
        "beside": screen.beside,
    }
    return {name: wish for name, wish in wishes.items() if wish is not None}


def outcome(run: Run, step: int) -> dict[str, Any] | None:
    """Return the events by which a prediction comes true, as they would follow on a step of a run (from 0).

    The run itself stays as it is. None where the step predicts nothing.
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

    told = [encode_event(event, lookup) for event in events[start:]]
    return {"events": Encoded(told), "now": fork.now_us}

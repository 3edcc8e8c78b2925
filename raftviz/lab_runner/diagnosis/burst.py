"""Finding the request and reply that keep an endless exchange going."""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Sequence

from raftviz.engine.core.events import Event, InFlightMessage
from raftviz.lab.faults import quote
from raftviz.lab.messages import ProgramMessage
from raftviz.lab_runner.stages.failure import Message
from raftviz.lab_runner.stages.run import BURST_EVENTS_SHOWN
from raftviz.lab_runner.stages.steps import Observer
from raftviz.protocols import event_data as ev


def describe_burst(events: Sequence[Event]) -> Message | None:
    """Quote the most frequent request and reply at the end of a run, if there are any."""
    pairs: Counter[tuple[str, str]] = Counter()
    for step in Observer().steps(events):
        if step.origin and step.seq > len(events) - BURST_EVENTS_SHOWN:
            request = step.origin.input
            if request.kind == ev.MESSAGE_DELIVERED and not request.data["reply"]:
                pairs[_quote_message(request), _quote_message(step.input)] += 1
    if not pairs:
        return None
    first, second = max(reversed(pairs), key=lambda pair: pairs[pair])
    return Message("lab.exchange", {"request": first, "reply": second})


def _quote_message(event: Event) -> str:
    assert isinstance(event.payload, InFlightMessage)
    message = event.payload.message
    assert isinstance(message, ProgramMessage)
    body = {name: value for name, value in message.body.items() if name not in ("type", "_rpc")}
    fields = quote(json.dumps(body, ensure_ascii=False))
    return f"{event.data['from']} -> {event.data['to']}: {message.body['type']} {fields}"

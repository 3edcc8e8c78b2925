"""Rules: functions that check one event against the history without modifying it."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any, TypeVar

from raftviz.checks.common.base import Property, Violation
from raftviz.engine.core.events import Event
from raftviz.i18n.narration import Value, sentence

Data = Mapping[str, Any]
"""An event's data fields."""

H = TypeVar("H")
"""The history type of a protocol's check suite."""

Rule = Callable[[H, Event, Data], Violation | None]
"""A function of (history, event, event data) that returns a violation or None."""


def violation_of(
    prop: Property, event: Event, earlier: int, key: str, /, **params: Value
) -> Violation:
    """Build a violation of `prop` by `event`, which conflicts with the event numbered `earlier`.

    `key` is the catalog key of the message. Its {node} placeholder gets the event's node, and
    `params` fill the rest.
    """
    phrase = sentence(key, node=str(event.node), **params)
    return Violation.of(prop, phrase, event.node, (earlier, event.seq))

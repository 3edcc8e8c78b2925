"""What a rule is: it looks at an event and at what happened before it, and changes nothing."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any, TypeVar

from raftviz.checks.common.base import Property, Violation
from raftviz.engine.core.events import Event
from raftviz.i18n.narration import Value, sentence

Data = Mapping[str, Any]
"""An event's data, in wire names."""

H = TypeVar("H")
"""The history type of a protocol's check suite."""

Rule = Callable[[H, Event, Data], Violation | None]
"""Takes what happened before, the event, and its data; tells what the event broke."""


def broken(promise: Property, event: Event, earlier: int, key: str, /, **facts: Value) -> Violation:
    """The violation that `event` is, in contradiction to the event numbered `earlier`. The phrase `key`
    says so; its place {node} is for the event's own node, and `facts` fill the others.
    """
    said = sentence(key, node=str(event.node), **facts)
    return Violation.of(promise, said, event.node, (earlier, event.seq))

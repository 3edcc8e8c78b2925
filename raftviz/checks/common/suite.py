"""What judges the runs of a protocol: promises, goals, and what is done with each event."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from raftviz.checks.common.base import Property, Violation
from raftviz.checks.common.rule import Data, H
from raftviz.engine.core.events import Event, Flight

Judging = Callable[[Any, Event, Data], Violation | None]
Recording = Callable[[Any, Event, Data], None]

Pursuit = tuple[tuple[str, Callable[[H, Event, Data], bool]], ...]
"""Goals not reached yet, as (name, predicate) pairs."""


@dataclass(frozen=True, slots=True)
class RuleBook:
    """What a monitor goes by. An event's subject is its kind, and for `index_changed` the index that
    changed.

    Each book has a history of its own making, which its rules and recorders know, and nobody else.
    """

    promises: Sequence[Property]
    """What must hold after every event."""
    goals: Sequence[Property]
    """What runs should come to."""
    steps: Mapping[str, tuple[Sequence[Judging], Recording | None]]
    """By subject: the rules that judge an event, and how it becomes history."""
    pursued: Mapping[str, Pursuit[Any]]
    """By subject: the goals that an event may reach."""
    sent: Callable[[Any, Event, Flight], Violation | None]
    """Judges a message that sets out, and takes it into the history."""
    history: Callable[[Iterable[str]], Any]
    """Makes the history of a run that has only begun, of the nodes that are there from the start."""

"""The structure of a protocol's check suite."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from raftviz.checks.common.base import Property, Violation
from raftviz.checks.common.rule import Data, H
from raftviz.engine.core.events import Event, InFlightMessage

Checker = Callable[[Any, Event, Data], Violation | None]
Recorder = Callable[[Any, Event, Data], None]

PendingGoals = tuple[tuple[str, Callable[[H, Event, Data], bool]], ...]
"""Goals not reached yet, as (name, predicate) pairs."""


@dataclass(frozen=True, slots=True)
class CheckSuite:
    """The properties, goals, rules and recorders that a `Monitor` uses for one protocol.

    Rules are looked up by an event's *subject*: its kind or, for `index_changed`, the name of the
    index. Each suite has its own history type, which only its rules and recorders interpret.
    """

    promises: Sequence[Property]
    """The safety properties."""
    goals: Sequence[Property]
    """The coverage goals."""
    steps: Mapping[str, tuple[Sequence[Checker], Recorder | None]]
    """For each subject, the rules that check an event and the function that records it."""
    pursued: Mapping[str, PendingGoals[Any]]
    """For each subject, the goals that an event can reach."""
    sent: Callable[[Any, Event, InFlightMessage], Violation | None]
    """Checks and records a sent message."""
    history: Callable[[Iterable[str]], Any]
    """Creates an empty history from the names of the initial nodes."""

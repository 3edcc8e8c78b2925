"""The rule book of Raft: its rules, goals and history put together.

The promises of Raft that must hold at every moment, and which rules judge which kind of event.

An event's *subject* is its kind, and for `index_changed` the index that changed.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from raftviz.checks.common.base import Property, Violation
from raftviz.checks.common.rule import Rule
from raftviz.checks.common.suite import RuleBook
from raftviz.checks.raft import clients, durability, figure3, membership, node_invariants
from raftviz.checks.raft.durability import is_plainly_durable, message_tells_what_is_durable
from raftviz.checks.raft.goals import GOALS, PURSUED
from raftviz.checks.raft.history import History
from raftviz.checks.raft.recorders import RECORDERS, message_sent
from raftviz.engine.core.events import Event, Flight

_ROOMS = (figure3, node_invariants, durability, membership, clients)

PROPERTIES: Sequence[Property] = tuple(promise for room in _ROOMS for promise in room.PROPERTIES)
"""Every promise; those of Figure 3 come first."""

SUBJECTS: Sequence[str] = tuple(dict.fromkeys(subject for room in _ROOMS for subject in room.RULES))
"""What the rules judge, beside messages."""

RULES: Mapping[str, Sequence[Rule[History]]] = {
    subject: tuple(rule for room in _ROOMS for rule in room.RULES.get(subject, ()))
    for subject in SUBJECTS
}
"""The rules that judge an event, in the order in which they speak."""


def _sent(history: History, event: Event, flight: Flight) -> Violation | None:
    """A message sets out: a third of all events, nearly all of them harmless."""
    node = history.node(flight.source)
    if is_plainly_durable(node, flight.message) or event.cause == history.injected:
        return None
    found = message_tells_what_is_durable(history, event, flight)
    if flight.message.TYPE != "PreVote":
        message_sent(node, flight.message)
    return found


RAFT = RuleBook(
    promises=PROPERTIES,
    goals=GOALS,
    steps={
        subject: (RULES.get(subject, ()), RECORDERS.get(subject))
        for subject in dict.fromkeys((*RULES, *RECORDERS, *PURSUED))
    },
    pursued=PURSUED,
    sent=_sent,
    history=History,
)

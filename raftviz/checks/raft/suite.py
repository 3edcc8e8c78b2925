"""The check suite for Raft, which combines the properties, rules, goals and recorders.

Rules are looked up by an event's *subject*: its kind or, for `index_changed`, the name of the
index.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from raftviz.checks.common.base import Property, Violation
from raftviz.checks.common.rule import Rule
from raftviz.checks.common.suite import CheckSuite
from raftviz.checks.raft import clients, durability, figure3, membership, node_invariants
from raftviz.checks.raft.durability import is_plainly_durable, persists_before_sending
from raftviz.checks.raft.goals import GOALS, GOALS_BY_SUBJECT
from raftviz.checks.raft.history import History
from raftviz.checks.raft.recorders import RECORDERS, message_sent
from raftviz.engine.core.events import Event, InFlightMessage

_MODULES = (figure3, node_invariants, durability, membership, clients)

PROPERTIES: Sequence[Property] = tuple(promise for room in _MODULES for promise in room.PROPERTIES)
"""All safety properties, starting with those of Figure 3."""

SUBJECTS: Sequence[str] = tuple(
    dict.fromkeys(subject for room in _MODULES for subject in room.RULES)
)
"""The event subjects that have rules. Sent messages are checked separately."""

RULES: Mapping[str, Sequence[Rule[History]]] = {
    subject: tuple(rule for room in _MODULES for rule in room.RULES.get(subject, ()))
    for subject in SUBJECTS
}
"""The rules for each event subject, in the order in which they run."""


def _sent(history: History, event: Event, flight: InFlightMessage) -> Violation | None:
    """Check and record a sent message. These are a third of all events, so most take a fast path."""
    node = history.node(flight.source)
    if is_plainly_durable(node, flight.message) or event.cause == history.injected:
        return None
    found = persists_before_sending(history, event, flight)
    if flight.message.TYPE != "PreVote":
        message_sent(node, flight.message)
    return found


RAFT = CheckSuite(
    promises=PROPERTIES,
    goals=GOALS,
    steps={
        subject: (RULES.get(subject, ()), RECORDERS.get(subject))
        for subject in dict.fromkeys((*RULES, *RECORDERS, *GOALS_BY_SUBJECT))
    },
    pursued=GOALS_BY_SUBJECT,
    sent=_sent,
    history=History,
)

"""The rule book of Raft: its rules, goals and history put together."""

from __future__ import annotations

from raftviz.checks.common.base import Violation
from raftviz.checks.common.suite import RuleBook
from raftviz.checks.raft.durability import is_plainly_durable, message_tells_what_is_durable
from raftviz.checks.raft.goals import GOALS, PURSUED
from raftviz.checks.raft.history import History
from raftviz.checks.raft.recorders import RECORDERS, message_sent
from raftviz.checks.raft.safety import PROPERTIES, RULES
from raftviz.engine.core.events import Event, Flight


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

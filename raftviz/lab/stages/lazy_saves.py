"""The durability checks for a node that saves its term only when something depends on it.

Figure 2 saves the term before every message. Safety needs that only before a node grants a vote,
leads, or acknowledges an entry from that term.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import cast

from raftviz.checks import Monitor, Violation
from raftviz.engine.core.events import Event, InFlightMessage
from raftviz.lab.stages.failure import Finding, finding
from raftviz.lab.stages.steps import LEADER, NodeStep, Observer
from raftviz.protocols.raft.checks.durability import PERSISTED_BEFORE_ANSWERED
from raftviz.protocols.raft.checks.history import History
from raftviz.protocols.raft.checks.node_invariants import TERMS_NEVER_DECREASE
from raftviz.protocols.raft.checks.program import PROGRAM, ProgramMessage

_PROPERTIES = (PERSISTED_BEFORE_ANSWERED.name, TERMS_NEVER_DECREASE.name)
_EXCUSABLE = ("broken.durable.term", "broken.durable.vote", "broken.term")


class LazySaves:
    """A filter for the findings of one run, which excuses an unsaved term that nobody relies on."""

    def __init__(self, observer: Observer) -> None:
        self._observer = observer
        self._monitor: Monitor | None = None
        """A second monitor, because the run's own reports each node only once. Few runs need it."""
        self._checked = 0
        self._binding_term: dict[str, int] = defaultdict(int)
        """The last term in which each node sent something as the leader or as another's voter."""

    def review_step(self, step: NodeStep, findings: Sequence[Finding]) -> Iterator[Finding]:
        """Record a step, and yield its findings, with those that nobody relies on as warnings."""
        node, state = step.node, step.after
        needed = max(step.before.disk["term"], self._binding_term[node], *state.log[-1:])
        for found in findings:
            is_spare_term = found.key == "stage.restored.term" and state.term >= needed
            is_own_vote = found.key == "stage.saved.vote" and found.facts["other"] == node
            # A winner that waits for its stalled disk has not acted as the leader yet.
            is_waiting = state.suspended and not step.sent
            yield _warning(found) if is_spare_term or (is_own_vote and is_waiting) else found
        if step.sent and (state.role == LEADER or state.vote not in (None, node)):
            self._binding_term[node] = state.term

    def review_violations(self, log: Sequence[Event], findings: list[Finding]) -> list[Finding]:
        """Return the violations of a run's latest command, judged by the weaker rule."""
        if self._monitor is None:
            if not any(each.key in _EXCUSABLE for each in findings):
                return findings
            suite = replace(PROGRAM, sent=_check_binding_message)
            self._monitor = Monitor(self._observer.nodes, suite)
        confirmed = [
            Finding(violation.property, violation.sentence, event.seq)
            for event in log[self._checked :]
            for violation in self._monitor.observe(event)
            if violation.property in _PROPERTIES and violation.sentence
        ]
        self._checked = len(log)
        sentences = [each.sentence for each in confirmed]
        reviewed = [
            _warning(each) if each.key in _EXCUSABLE and each.sentence not in sentences else each
            for each in findings
        ]
        known = [each.sentence for each in findings]
        return reviewed + [each for each in confirmed if each.sentence not in known]


def _check_binding_message(
    history: History, event: Event, flight: InFlightMessage
) -> Violation | None:
    """Check a sent message as usual, unless its sender may safely forget the term that it carries."""
    message, node = cast("ProgramMessage", flight.message), history.node(flight.source)
    if message.TYPE == "RequestVote" and not message.REPLY:
        return None  # A candidate's own vote is checked when it wins.
    if message.REPLY and message.term > node.durable.term:
        if message.TYPE == "InstallSnapshot" or not message.success:
            return None  # A snapshot holds only committed entries, so no commit depends on it.
        last_term = history.prefixes.term(history.prefix(node, node.last_index))
        is_old_log = message.match_index <= node.safe and last_term <= node.durable.term
        if message.TYPE == "AppendEntries" and is_old_log:
            return None
    return PROGRAM.sent(history, event, flight)


def _warning(found: Finding) -> Finding:
    facts = {name: found.facts[name] for name in ("node", "term")}
    is_lost = found.key in ("broken.term", "stage.restored.term")
    key = "warning.unsaved_term.lost" if is_lost else "warning.unsaved_term"
    warning = finding("lab.unsaved_term", key, found.seq, **facts)
    return replace(warning, is_warning=True)

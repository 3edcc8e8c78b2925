"""The limits of a trace as evidence.

A trace shows only some moments of a run, and nothing of the disks. This module decides which
properties it supports at all, and which apparent violations a correct Raft could also produce.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass, field

from raftviz.checks.raft.figure3 import (
    COMMITTED_ENTRIES_STAY,
    ELECTION_SAFETY,
    LEADER_APPEND_ONLY,
    LEADER_COMPLETENESS,
    LOG_MATCHING,
    STATE_MACHINE_SAFETY,
)
from raftviz.checks.raft.node_invariants import (
    COMMIT_WITHIN_LOG,
    ONE_VOTE_PER_TERM,
    TERMS_NEVER_DECREASE,
)
from raftviz.lab.traces.trace import Step
from raftviz.lab.wire import Report, SendAction
from raftviz.protocols.base import NodeId

_NEEDS = {
    ELECTION_SAFETY.name: ({"state"}, 2),
    LEADER_APPEND_ONLY.name: ({"log"}, 1),
    LOG_MATCHING.name: ({"log"}, 2),
    LEADER_COMPLETENESS.name: ({"log", "commitIndex"}, 2),
    STATE_MACHINE_SAFETY.name: ({"apply"}, 2),
    COMMITTED_ENTRIES_STAY.name: ({"log", "commitIndex"}, 2),
    TERMS_NEVER_DECREASE.name: ({"state"}, 1),
    ONE_VOTE_PER_TERM.name: ({"votedFor"}, 1),
    COMMIT_WITHIN_LOG.name: ({"log", "commitIndex"}, 1),
}
"""The reports that each property needs, and the number of nodes that must give them."""
_ETCD = (ELECTION_SAFETY.name, ONE_VOTE_PER_TERM.name)


def supported(source: str, steps: Sequence[Step]) -> tuple[str, ...]:
    """Return the names of the properties that can be checked from `steps`."""
    reported: dict[NodeId, set[str]] = {}
    for step in steps:
        parts = reported.setdefault(step.node, set())
        parts.add(step.kind)
        if step.kind == "state":
            report: Report = step.value
            fields = {
                "log": report.log,
                "commitIndex": report.commit_index,
                "votedFor": report.voted_for,
            }
            parts.update(name for name, value in fields.items() if value is not None)
    return tuple(
        name
        for name, (needs, count) in _NEEDS.items()
        if sum(needs <= parts for parts in reported.values()) >= count
        and (source != "etcd" or name in _ETCD)
    )


@dataclass(slots=True)
class _Node:
    """The facts that one node's steps have shown so far."""

    report: Report = field(default_factory=lambda: Report("follower", 0, None))
    commit_index: int = 0
    restarts: int = 0
    has_reported: bool = False
    """Whether the node has reported its state since it last started."""
    sent_term: int = 0
    """The highest term that the node has acted on, and so must have saved."""
    sent_votes: set[int] = field(default_factory=set)
    """The terms of the votes that the node has acted on."""
    vote_restarts: dict[int, int] = field(default_factory=dict)
    """The value of `restarts` at the first vote of each term."""
    log: list[int] = field(default_factory=list)
    """The terms of the entries."""
    log_term: int = -1
    """The node's term when it last reported its log, or -1 if it has not since it started."""
    elections: list[tuple[int, int]] = field(default_factory=list)
    """The (position, term) of the elections since then."""
    commits: list[tuple[int, int]] = field(default_factory=list)
    """The (position, index) of the commits since then."""


class Evidence:
    """The weak points of a trace. Steps are identified by their positions."""

    def __init__(self, steps: Sequence[Step]) -> None:
        self._steps = steps
        self._maybe_unsaved: set[tuple[str, int]] = set()
        self._maybe_stale: set[int] = set()
        self._previous_log_term: dict[int, int] = {}
        nodes: dict[NodeId, _Node] = defaultdict(_Node)
        for position, step in enumerate(steps):
            node = nodes[step.node]
            if step.kind == "state":
                self._observe_state(node, position, step.value)
            elif step.kind == "sent":
                _observe_send(node, step.value)
            elif step.kind == "restarted":
                node.restarts += 1
                node.report = node.report._replace(role="follower")
                node.has_reported, node.commit_index, node.log_term = False, 0, -1
                node.elections, node.commits = [], []

    def doubt(self, name: str, earlier: int | None, position: int) -> tuple[str, int] | None:
        """Return why a violation of the property `name` is unproven, with the step at fault.

        The violation is at `position` and conflicts with the step `earlier`. The reason is
        "unsaved", "stale" or "between". Return None if the trace proves the violation.
        """
        if (name, position) in self._maybe_unsaved:
            return "unsaved", position
        if name in (
            LEADER_APPEND_ONLY.name,
            LEADER_COMPLETENESS.name,
            COMMITTED_ENTRIES_STAY.name,
            COMMIT_WITHIN_LOG.name,
        ):
            for each in (position, earlier):
                if each is not None and each in self._maybe_stale:
                    return "stale", each
        # Until it reaches the term of the commit, a node may still obey an older leader.
        if name == COMMITTED_ENTRIES_STAY.name and earlier is not None:
            committed_in: int = self._steps[earlier].value.term
            if self._previous_log_term[position] < committed_in:
                return "between", position
        return None

    def _observe_state(self, node: _Node, position: int, report: Report) -> None:
        """Note where a crash may have erased a term or vote before anyone could rely on it."""
        old = node.report
        if not node.has_reported and node.sent_term <= report.term:
            self._maybe_unsaved.add((TERMS_NEVER_DECREASE.name, position))
        if report.voted_for is not None:
            restarts = node.vote_restarts.setdefault(report.term, node.restarts)
            if restarts != node.restarts and report.term not in node.sent_votes:
                self._maybe_unsaved.add((ONE_VOTE_PER_TERM.name, position))
        if report.role == "leader":
            node.sent_term = max(node.sent_term, report.term)
            node.sent_votes.add(report.term)
        if report.log is None:
            is_elected = report.role == "leader" and (old.role, old.term) != ("leader", report.term)
            self._observe_omitted_log(node, position, report, is_elected)
        else:
            self._observe_log(node, position, report, [entry["term"] for entry in report.log])
        node.report, node.has_reported = report, True
        if report.commit_index is not None:
            node.commit_index = report.commit_index

    def _observe_omitted_log(
        self, node: _Node, position: int, report: Report, is_elected: bool
    ) -> None:
        """Note an election or commit that relies on the log being unchanged since its last report."""
        index = report.commit_index or 0
        if is_elected:
            self._maybe_stale.add(position)
            node.elections.append((position, report.term))
        elif index > len(node.log):
            self._maybe_stale.add(position)
        # An entry from the node's current term cannot have been replaced.
        elif index > node.commit_index and node.log[index - 1] != report.term:
            self._maybe_stale.add(position)
            node.commits.append((position, index))

    def _observe_log(self, node: _Node, position: int, report: Report, terms: list[int]) -> None:
        """Clear the earlier steps for which this report confirms that the log had not changed."""
        log, kept = node.log, report.log_from - 1
        same = next(
            (
                at
                for at, (old, new) in enumerate(zip(log[kept:], terms, strict=False))
                if old != new
            ),
            min(len(log) - kept, len(terms)),
        )
        kept, added = kept + same, terms[same:]
        oldest = min(added, default=report.term)
        for step, term in node.elections:
            commit_index = self._steps[step].value.commit_index or 0
            if commit_index <= kept == len(log) and term == report.term <= oldest:
                self._maybe_stale.discard(step)
        self._maybe_stale.difference_update(step for step, index in node.commits if index <= kept)
        log[kept:] = added
        self._previous_log_term[position] = node.log_term
        node.log_term, node.elections, node.commits = report.term, [], []


def _observe_send(node: _Node, action: SendAction) -> None:
    """Note the term and vote that a message reveals. A pre-vote is for a term that is yet to come."""
    report, body = node.report, action.body
    if body.get("term") != report.term or body.get("preVote"):
        return
    node.sent_term = max(node.sent_term, report.term)
    is_request = body["type"] == "RequestVote" and report.role == "candidate"
    is_grant = body.get("voteGranted") is True and action.target == report.voted_for
    if is_request or is_grant:
        node.sent_votes.add(report.term)

"""The line between a failure and a warning.

A departure from Figure 2 that changes only a node's own bookkeeping is a warning, because other
checks report any harm that follows. Every finding that is not listed here is a failure.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from typing import Any

from raftviz.engine.core.events import CheckResult, Event
from raftviz.engine.interface import event_data as ev
from raftviz.i18n.narration import Sentence, sentence
from raftviz.lab.stages.advice import advice
from raftviz.lab.stages.failure import Finding, finding
from raftviz.lab.stages.steps import CANDIDATE, NodeStep, Observer
from raftviz.protocols.raft.checks.node_invariants import ONE_VOTE_PER_TERM

WARNINGS = {
    "broken.believes": ("lab.match", "warning.match.disk"),
    "broken.commit.fell": ("lab.commit_lowered", "warning.commit_lowered"),
    "broken.commit.past": ("lab.commit_past", "warning.commit_past"),
    "stage.match": ("lab.match", "warning.match"),
    "stage.step_down": ("lab.step_down", "warning.step_down"),
    "stage.timer_reset.denied": ("lab.timer_reset", "stage.timer_reset.denied"),
    "stage.timer_reset.stale": ("lab.timer_reset", "stage.timer_reset.stale"),
    "stage.vote.kept": ("lab.kept_vote", "warning.kept_vote"),
    "warning.candidate": ("lab.candidate", "warning.candidate"),
    "warning.next_index": ("lab.next_index", "warning.next_index"),
}
"""The check and the catalog key of the warning for each finding that is never harm in itself."""

ROLE_WARNINGS = {
    ("role.follower", "role.leader"): ("lab.role", "warning.role"),
    ("role.leader", "role.candidate"): ("lab.leader_campaigns", "warning.leader_campaigns"),
}
"""The same for each change of role that Figure 4 lacks."""


def is_departure(event: Event) -> bool:
    """Return whether an event is the violation of a property that is never harm in itself."""
    message = event.payload.fields["message"] if isinstance(event.payload, CheckResult) else None
    return isinstance(message, Sentence) and message.key in WARNINGS


class Departures:
    """A filter for the findings of one run, which turns the harmless ones into warnings."""

    def __init__(self, observer: Observer) -> None:
        self._observer = observer
        self._lowered_from: dict[str, int] = defaultdict(int)
        """The highest commitIndex that each node has given up."""
        self._campaigns: set[tuple[str, int]] = set()
        self._wins: set[tuple[str, int]] = set()
        self._unused: dict[tuple[str, int], set[str]] = defaultdict(set)
        """The names that were in a node's votedFor in a term without being a vote."""
        self._named: dict[tuple[str, int], dict[str, None]] = {}
        """All names that were in a node's votedFor in a term, if there were several."""
        self._not_pre_votes: set[tuple[str, int]] = set()
        """The terms in which a node's unused vote for itself is a leftover, or was lost in a crash."""
        self._late_grants: set[int] = set()
        """The last events of the steps that voted for the sender of a message from an earlier term."""
        self._last_use = 0
        self._stale_suffixes: set[tuple[str, int, int]] = set()
        """The node, index and term of the first entry kept after each conflicting snapshot."""
        self._unsorted: list[NodeStep] = []
        """The steps whose findings have not been sorted yet."""

    def observe(self, step: NodeStep) -> None:
        """Record whether a step uses the node's votedFor as a vote, or keeps a stale suffix."""
        node, term, vote = step.node, step.after.term, step.after.vote
        key = (node, term)
        self._unsorted.append(step)
        if step.input.kind == ev.RESTARTED:
            self._named.pop(key, None)  # A vote may not have left the node before the crash.
            self._forget_unsaved_campaigns(step)
        if _keeps_stale_suffix(step):
            base = step.after.snapshot
            self._stale_suffixes.add((node, base + 1, step.after.log[base]))
        if _votes_on_earlier_request(step):
            self._late_grants.add(step.seq)
        if step.wins_election:
            self._wins.add(key)
        if step.starts_election or step.wins_election:
            self._campaigns.add(key)
            self._use(key, node, step.seq)
        elif vote and _grants_request(step):
            self._use(key, vote, step.seq)
        elif vote and vote == step.before.vote and term > step.before.term:
            if step.input.kind != ev.RESTARTED:
                self._unused[key].add(vote)
                self._not_pre_votes.add(key)
        elif vote == node and key not in self._campaigns:
            self._unused[key].add(node)

    def _forget_unsaved_campaigns(self, step: NodeStep) -> None:
        """Void a restarted node's votes for itself that it neither saved nor won with."""
        state = step.after
        for key in self._campaigns - self._wins:
            node, term = key
            if node == step.node and (
                term > state.term or (term, None) == (state.term, state.vote)
            ):
                self._campaigns.remove(key)
                self._unused[key].add(node)
                self._not_pre_votes.add(key)

    def _use(self, key: tuple[str, int], candidate: str, seq: int) -> None:
        if candidate in self._unused.get(key, ()):
            self._unused[key].remove(candidate)
            self._last_use = seq

    def sort(self, findings: Iterable[Finding]) -> tuple[list[Finding], list[Finding]]:
        """Return the failures and the warnings among the findings of the steps observed last."""
        failures: list[Finding] = []
        warnings: list[Finding] = []
        for found in sorted(findings, key=lambda each: each.seq):
            verdict = self._reconsider(found)
            if verdict is not None:
                (warnings if verdict.is_warning else failures).append(verdict)
        for key in self._named:
            failures += self._second_vote(key, self._last_use)
        self._unsorted.clear()
        return failures, warnings

    def _warning(self, check: str, key: str, found: Finding, facts: Mapping[str, Any]) -> Finding:
        """Return a finding as a warning, with advice for its step unless it already has some."""
        steps = (step for step in self._unsorted if step.input.seq <= found.seq <= step.seq)
        facts = {"advice": advice(check.removeprefix("lab."), next(steps, None)), **facts}
        return replace(finding(check, key, found.seq, **facts), is_warning=True)

    def _reconsider(self, found: Finding) -> Finding | None:
        """Return a finding as a failure or as a warning, or None if an earlier warning covers it."""
        key = found.key
        if key is None or found.is_warning:
            return found
        facts = found.facts
        if key == "broken.commit.fell":
            node = facts["node"]
            self._lowered_from[node] = max(self._lowered_from[node], facts["index"])
        if key == "broken.apply.early" and facts["index"] <= self._lowered_from[facts["node"]]:
            return None  # The node took the entry while its commitIndex still covered it.
        if key == "broken.snapshot.kept":
            return self._reconsider_entry(found, facts["index"] + 1, facts["older"])
        if key in ("broken.matching", "broken.matching.own"):
            return self._reconsider_entry(found, facts["index"], facts["term"])
        if key == "broken.vote":
            return self._reconsider_vote(found, facts)
        if key == "stage.saved.vote" and self._has_saved_itself(facts["other"], facts["term"]):
            facts = {**facts, "node": facts["other"]}
            return self._warning("lab.unused_vote", "warning.unused_vote", found, facts)
        if key == "stage.vote.stale" and found.seq in self._late_grants:
            return self._warning("lab.late_request", "warning.late_request", found, facts)
        if key == "broken.role":
            warning = ROLE_WARNINGS.get((facts["role"].key, facts["into"].key))
            return self._warning(*warning, found, facts) if warning else found
        return self._warning(*WARNINGS[key], found, facts) if key in WARNINGS else found

    def _reconsider_entry(self, found: Finding, index: int, term: int) -> Finding:
        """Return an entry that violates Log Matching as a warning if it starts a stale suffix."""
        node = found.facts["node"]
        if (node, index, term) not in self._stale_suffixes:
            return found
        facts = {"node": node, "index": index - 1}
        return self._warning("lab.stale_suffix", "warning.stale_suffix", found, facts)

    def _has_saved_itself(self, voter: str, term: int) -> bool:
        """Return whether a voter's disk names the voter itself, which rules out another vote too."""
        disk = self._observer.state(voter).disk
        is_own = (disk["term"], disk["votedFor"]) == (term, voter)
        return is_own and voter in self._unused[voter, term]

    def _reconsider_vote(self, found: Finding, facts: Mapping[str, Any]) -> Finding | None:
        """Return a second name in votedFor as a failure only if two of the names are votes."""
        node, names = facts["node"], (facts["first"], facts["other"])
        key = (node, facts["term"])
        self._named.setdefault(key, {}).update(dict.fromkeys(names))
        for failure in self._second_vote(key, found.seq):
            del self._named[key]
            return failure
        if node in names and node in self._unused[key] and key not in self._not_pre_votes:
            return self._warning("lab.unused_vote", "warning.unused_vote", found, facts)
        return None

    def _second_vote(self, key: tuple[str, int], seq: int) -> Iterator[Finding]:
        node, term = key
        votes = [name for name in self._named[key] if name not in self._unused[key]]
        if len(votes) > 1:
            text = sentence("broken.vote", node=node, other=votes[1], term=term, first=votes[0])
            yield Finding(ONE_VOTE_PER_TERM.name, text, seq)


def _keeps_stale_suffix(step: NodeStep) -> bool:
    """Return whether a node installs a snapshot over a conflicting entry, and keeps all later ones.

    Its last index and term are unchanged, so it votes as before until the leader overwrites them.
    """
    base, before, after = step.after.snapshot, step.before.log, step.after.log
    if not step.before.snapshot < base < len(before):
        return False
    return before[base - 1] != after[base - 1] and before[base:] == after[base:]


def _votes_on_earlier_request(step: NodeStep) -> bool:
    """Return whether votedFor names the sender of the step's message, which is from an earlier term."""
    if step.input.kind != ev.MESSAGE_DELIVERED or step.input.data["from"] != step.after.vote:
        return False
    # A message without a step was sent as the cluster started, so in the first term at most.
    sent_in = step.origin.after.term if step.origin else 1
    return sent_in < step.after.term


def _grants_request(step: NodeStep) -> bool:
    """Return whether a step may grant the vote request of the candidate that votedFor names."""
    sender, state = step.origin, step.after
    if sender is None or step.denied_vote or step.input.data["reply"]:
        return False
    return (sender.node, sender.after.role, sender.after.term) == (
        state.vote,
        CANDIDATE,
        state.term,
    )

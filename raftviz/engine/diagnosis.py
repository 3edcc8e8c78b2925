"""Diagnosis of what a cluster is waiting for, and of which commands would unblock it.

The protocol inspects a `Situation`, a global snapshot of the cluster, and proposes reasons and
fixes. Each fix is tried on a copy of the cluster, so only fixes that work are suggested.

Steps are atomic, and a node reaches its final state before the step's first event is emitted. For
an event inside a step, the snapshot therefore combines the visible state after that event with the
internal state at the end of the step. A node that is blocked on its disk is also inside a step.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace
from typing import Protocol

from raftviz.engine.actions import ACTIONS, settle
from raftviz.engine.core.cluster import Cluster
from raftviz.engine.core.commands import validate
from raftviz.engine.core.network import PERFECT, Link
from raftviz.errors import CommandError, LimitError
from raftviz.protocols.base import NodeId
from raftviz.protocols.command_types import Command
from raftviz.protocols.connections import revive_command
from raftviz.protocols.waits import (
    CommandSequence,
    CommittedEntry,
    LastRequest,
    Reason,
    Situation,
    Topic,
    Verdict,
    Wait,
    phrase,
)


class CommitLookup(Protocol):
    """A lookup, by log index, of every entry that has ever been committed."""

    @property
    def last(self) -> int:
        """The highest index that has been committed."""
        ...

    def __call__(self, index: int) -> tuple[int, NodeId, int] | None:
        """Look up the committed log entry at `index`, or return None if it is uncommitted.

        The result is (entry term, first node to commit it, that node's term).
        """
        ...

    def is_copy(self, index: int, term: int) -> bool:
        """Return whether the entry with this index and term is the one committed at `index`."""
        ...


def situation(cluster: Cluster, known: CommitLookup, then: Cluster | None = None) -> Situation:
    """Build a global snapshot of a cluster that is between steps.

    If `then` is given, it is a copy taken during the last step, and the snapshot describes that
    moment.
    """
    seen = cluster if then is None else then

    def committed(index: int) -> CommittedEntry | None:
        found = known(index)
        return None if found is None else CommittedEntry(*found)

    flights = [
        flight
        for flight in cluster.flights.values()
        if flight.target in seen.nodes and flight.source in seen.nodes
    ]
    return Situation(
        states={
            node_id: shown
            if node_id in seen.blocked or cluster.shown[node_id] is not shown
            else cluster.nodes[node_id].state
            for node_id, shown in seen.shown.items()
        },
        node_rules=seen.node_rules,
        stalled=_impaired_nodes(seen),
        cuts=[key for key in seen.network.pairs() if not _can_deliver(seen.network.link(key))],
        in_flight=flights,
        now_us=seen.now_us,
        due_us={key: timer.due_us for key, timer in seen.timers.items() if isinstance(key, tuple)},
        manual_timers=cluster.manual,
        clients={name: _last_request(seen, name) for name in seen.clients},
        committed=committed,
        last_committed=known.last,
        voided=seen.voided,
        disks=dict(cluster.disks),
        blocked=tuple(seen.blocked),
        queued=[flight for flight in flights if flight.id in seen.held[flight.target]],
        final_states={node_id: cluster.nodes[node_id].state for node_id in seen.shown},
        is_committed_copy=known.is_copy,
    )


def _can_deliver(link: Link) -> bool:
    """Return whether a link can deliver any messages."""
    return not link.cut and link.loss < 1


def _impaired_nodes(cluster: Cluster) -> dict[NodeId, list[str]]:
    """Map each impaired node to its reasons: "down", "paused" or "disk"."""
    reasons = (("down", cluster.crashed), ("paused", cluster.paused), ("disk", cluster.stalled))
    found = {
        node_id: [why for why, table in reasons if table[node_id]] for node_id in cluster.node_ids
    }
    return {node_id: why for node_id, why in found.items() if why}


def _last_request(cluster: Cluster, name: str) -> LastRequest:
    client = cluster.clients[name]
    location = "there"
    if client.retry_key in cluster.scheduler:
        location = "away"
    elif client.arrival_key in cluster.held.get(client.to, ()):
        location = "door"
    request = client.request
    outcome = "gave_up" if client.why == "gave_up" else client.outcome
    to = client.next_to if location == "away" and client.next_to else client.to
    return LastRequest(name, request.serial, to, request.operation, outcome, location)


MAX_TRIAL_EVENTS = 5_000
"""Maximum number of events in one trial."""

MAX_MINIMIZED_LENGTH = 8
"""Maximum length of a fix that is minimized by trying it without each command."""

AUTOMATIC_COMMANDS = ("heartbeat", "timeout", "timer", "advance")
"""Commands whose effect also occurs on its own when timers are automatic."""


@dataclass(frozen=True, slots=True)
class WaitAnswer:
    """The diagnosis of one blocked operation: its topic, its cause and a fix.

    `passes` means that the wait resolves without intervention. Otherwise, `helps` lists commands
    that resolve it when run in order, letting messages settle after each; it is empty if no fix is
    known. `main` means that it also explains why the cluster as a whole makes no progress.
    `verdict` is the fate of every entry in the topic's range, or None for other topics.
    """

    about: Topic
    reason: Reason
    passes: bool
    helps: CommandSequence
    main: bool
    verdict: Verdict | None = None


def diagnose(
    cluster: Cluster, known: CommitLookup, then: Cluster | None = None
) -> Iterator[WaitAnswer]:
    """Yield a diagnosis for everything that is blocked in a cluster.

    If `then` is given, it is a copy of the cluster taken during the last step, and that moment is
    diagnosed.
    """
    yield from _diagnose(cluster, situation(cluster, known, then), _Trials(cluster, known))


def _diagnose(cluster: Cluster, now: Situation, trials: _Trials) -> Iterator[WaitAnswer]:
    for wait in cluster.rules.waits(now):
        fix = trials.find_fix(wait)
        passes = fix == () or (fix is not None and not now.manual_timers and _is_automatic(fix))
        helps = () if fix is None or passes else fix
        reason = wait.reason
        if caveat := _caveat(wait.about, now.voided, cluster.has_bugs):
            reason = replace(reason, said=(*reason.said, phrase(caveat)))
        yield WaitAnswer(wait.about, reason, passes, helps, wait.main, _verdict(wait, now))
    yield from _diagnose_faults(now, f"{cluster.protocol.phrase_prefix}waits")


def _caveat(about: Topic, voided: tuple[str, ...], has_bugs: bool) -> str | None:
    """Return the key of the phrase that says why the usual guarantees do not cover a topic."""
    if has_bugs and about[0] != "entry":
        return "waits.mistaken"
    return f"waits.voided.{voided[0]}" if voided and about[0] in ("entry", "client") else None


def _verdict(wait: Wait, now: Situation) -> Verdict | None:
    if wait.about[0] != "entry":
        return None
    return "open" if now.voided or wait.verdict is None else wait.verdict


def _is_automatic(fix: CommandSequence) -> bool:
    return all(name in AUTOMATIC_COMMANDS for command in fix for name in command)


def _diagnose_faults(now: Situation, stem: str) -> Iterator[WaitAnswer]:
    """Yield diagnoses for impaired nodes and cut links. `stem` is the protocol's catalog prefix."""
    for node, reasons in now.stalled.items():
        phrases = tuple(phrase(f"{stem}.{why}", node=node) for why in reasons)
        helps = tuple(revive_command(node, why) for why in reasons)
        yield WaitAnswer(("node", node), Reason(phrases), False, helps, True)
    for source, target in now.cuts:
        cut = phrase(f"{stem}.cut", **{"from": source, "to": target})
        heal: Command = {"heal": {"from": source, "to": target}}
        yield WaitAnswer(("link", source, target), Reason((cut,)), False, (heal,), False)


_NO_COMMANDS = repr(())
"""The cache key of the empty command sequence."""


class _Trials:
    """Trial runs of candidate fixes on copies of a cluster.

    Results are cached by command prefix. The cache of `before`, the trials for an earlier moment,
    is reused if both clusters settle to the same state.
    """

    def __init__(
        self, cluster: Cluster, known: CommitLookup, before: _Trials | None = None
    ) -> None:
        self._known = known
        self._tried: dict[str, tuple[Cluster, Situation] | None] = {}
        first = _trial_copy(cluster)
        # Ignore random loss, because a fix must not depend on luck.
        first.network.links = {
            key: link if link.cut or link.loss >= 1 else PERFECT
            for key, link in first.network.links.items()
        }
        self._tried[_NO_COMMANDS] = self._settled(first)
        if before is not None and self._settles_like(before):
            self._tried = before._tried

    def _settles_like(self, other: _Trials) -> bool:
        """Return whether both clusters reach the same state once all in-flight messages have arrived."""
        ends = [each._tried[_NO_COMMANDS] for each in (self, other)]
        if None in ends:
            return False
        (one, now), (two, then) = (end for end in ends if end is not None)
        return (
            (one.now_us, one.steps, one.next_message) == (two.now_us, two.steps, two.next_message)
            and one.network.links == two.network.links
            and (now.states, now.stalled, now.clients) == (then.states, then.stalled, then.clients)
        )

    def find_fix(self, wait: Wait) -> CommandSequence | None:
        """Return the first suggested command sequence that unblocks `wait`, or None if none does.

        The sequence is minimized, and is empty if delivering the in-flight messages is enough.
        """
        for fix in ((), *wait.reason.ways):
            for length in range(len(fix) + 1):
                after = self._after(fix[:length])
                if after is None:
                    break
                if wait.over(after[1]):
                    return self._minimize(wait, fix[:length])
        return None

    def _minimize(self, wait: Wait, fix: CommandSequence) -> CommandSequence:
        """Return the command sequence `fix` without the commands that the cluster rejects.

        A short sequence also loses the commands that are not needed to unblock `wait`.
        """
        fix = self._accepted(fix)
        if len(fix) > MAX_MINIMIZED_LENGTH:
            return fix
        for position in reversed(range(len(fix) - 1)):
            shorter = fix[:position] + fix[position + 1 :]
            after = self._after(shorter)
            if after is not None and wait.over(after[1]):
                fix = shorter
        return self._accepted(fix)

    def _accepted(self, fix: CommandSequence) -> CommandSequence:
        """Return the commands in `fix` that the cluster accepts when they are run in order."""
        return tuple(
            command
            for position, command in enumerate(fix)
            if self._after(fix[: position + 1]) is not self._after(fix[:position])
        )

    def _after(self, fix: CommandSequence) -> tuple[Cluster, Situation] | None:
        """Run the commands in `fix` on a copy of the cluster, and return (copy, its `Situation`).

        Messages are delivered after each one. Rejected commands are skipped, because they may no
        longer be needed. Return None if the event limit is exceeded.
        """
        key = repr(fix)
        if key not in self._tried:
            before = self._after(fix[:-1])
            self._tried[key] = before and self._try(before, fix[-1])
        return self._tried[key]

    def _try(
        self, before: tuple[Cluster, Situation], command: Command
    ) -> tuple[Cluster, Situation] | None:
        cluster = _trial_copy(before[0])
        checked = validate(command)
        try:
            ACTIONS[checked.name](cluster, checked.argument, 1)
        except LimitError:
            return None
        except CommandError:
            return before
        return self._settled(cluster)

    def _settled(self, cluster: Cluster) -> tuple[Cluster, Situation] | None:
        try:
            settle(cluster, True, 1)
        except LimitError:
            return None
        return cluster, situation(cluster, self._known)


def _trial_copy(cluster: Cluster) -> Cluster:
    """Return a copy of the cluster with an event limit, for a trial run."""
    copy = cluster.copy()
    copy.limit_at = copy.last_seq + MAX_TRIAL_EVENTS
    return copy


class IncrementalDiagnosis:
    """Incremental diagnosis of consecutive moments in a run, reusing unchanged results."""

    def __init__(self) -> None:
        self._trials: _Trials | None = None
        self._position: tuple[Cluster, int] | None = None
        self._now: Situation | None = None
        self._found: tuple[WaitAnswer, ...] = ()

    def at(
        self, cluster: Cluster, known: CommitLookup, then: Cluster | None = None
    ) -> tuple[WaitAnswer, ...]:
        """Return the diagnoses of everything that is blocked in `cluster`.

        If they are unchanged since the previous call, return the same object.
        """
        position = (cluster, cluster.last_seq)
        moved = self._trials is None or position != self._position
        if moved:
            self._trials, self._position = _Trials(cluster, known, self._trials), position
        assert self._trials is not None
        now = situation(cluster, known, then)
        if moved or self._now is None or not _is_same(now, self._now):
            found = tuple(_diagnose(cluster, now, self._trials))
            self._now = now
            if found != self._found:
                self._found = found
        return self._found


def _is_same(now: Situation, before: Situation) -> bool:
    """Return whether two `Situation` snapshots of a cluster are equal, ignoring `committed`.

    Any change to that lookup of committed entries also shows in the node states.
    """
    return replace(now, committed=before.committed) == before

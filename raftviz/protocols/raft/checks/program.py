"""The check suite for a program that reports its own state (see `raftviz.simulation.programs`).

It has Raft's rules, but runs each one only after the program has reported what the rule reads. A
few rules are relaxed where the built-in Raft is only one of several correct implementations.
"""

from collections.abc import Collection, Mapping
from typing import Any, Protocol

from raftviz.checks.common.base import Violation
from raftviz.checks.common.prefixes import EMPTY
from raftviz.checks.common.rule import (
    COMMIT_INDEX,
    MATCH_INDEX,
    RecorderTable,
    Rule,
    RuleTable,
    rules_for,
    violation_of,
)
from raftviz.checks.common.suite import CheckSuite
from raftviz.checks.linearizability import LINEARIZABILITY
from raftviz.engine.core.events import Event, InFlightMessage, on
from raftviz.engine.interface import event_data as ev
from raftviz.protocols.raft.checks import durability, figure3, node_invariants
from raftviz.protocols.raft.checks.history import Durable, History
from raftviz.protocols.raft.checks.recorders import RECORDERS, message_sent, record_saved_vote
from raftviz.protocols.raft.checks.suite import PROPERTIES

NEEDS: Mapping[str, tuple[str, ...]] = {
    figure3.ELECTION_SAFETY.name: (),
    node_invariants.TERMS_NEVER_DECREASE.name: (),
    node_invariants.ONE_VOTE_PER_TERM.name: (),
    node_invariants.ROLE_TRANSITIONS.name: (),
    figure3.LEADER_APPEND_ONLY.name: ("log",),
    figure3.LOG_MATCHING.name: ("log",),
    figure3.LEADER_COMPLETENESS.name: ("log", "commitIndex"),
    figure3.COMMITTED_ENTRIES_STAY.name: ("log", "commitIndex"),
    node_invariants.COMMIT_WITHIN_LOG.name: ("log", "commitIndex"),
    figure3.STATE_MACHINE_SAFETY.name: ("apply",),
    durability.PERSISTED_BEFORE_ANSWERED.name: ("save", "message"),
    durability.COMMIT_BY_QUORUM.name: ("log", "commitIndex", "save"),
    durability.LEADER_KNOWS.name: ("log", "matchIndex"),
    LINEARIZABILITY.name: ("reply",),
}
"""The parts that a program must report for a property to be checked. Unlisted ones never are."""


def not_checked(reported: Collection[str]) -> tuple[str, ...]:
    """Return the names of the properties that cannot be checked from what a program has reported."""
    return tuple(
        prop.name
        for prop in (*PROPERTIES, LINEARIZABILITY)
        if prop.name not in NEEDS or not all(each in reported for each in NEEDS[prop.name])
    )


def _has_reported(history: History, *parts: str) -> bool:
    return history.reported.issuperset(parts)


def _if_checked(rule: Rule[History, Any]) -> Rule[History, Any]:
    """Wrap a rule so that it reports nothing while its property is not checked."""

    def checked(history: History, event: Event, data: Any) -> Violation | None:
        found = rule(history, event, data)
        return found if found and _has_reported(history, *NEEDS[found.property]) else None

    return checked


class ProgramMessage(durability.RaftMessage, Protocol):
    """A program's message. If it is `opaque`, nothing is known about its meaning."""

    opaque: bool
    is_moot: bool
    """Whether it grants a vote to the leader that the node already follows, which needs no save."""


def _sent(history: History, event: Event, flight: InFlightMessage) -> Violation | None:
    message: ProgramMessage = flight.message  # type: ignore[assignment]
    node = history.node(flight.source)
    if message.opaque or message.TYPE == "PreVote" or message.term < node.durable.term:
        return None
    if message.is_moot and message.term == node.durable.term:
        return None
    message_sent(node, message)
    if not _has_reported(history, "save") or durability.is_plainly_durable(node, message):
        return None
    is_term_saved = message.term == node.durable.term
    if is_term_saved and message.TYPE == "AppendEntries" and not _has_reported(history, "log"):
        return None
    if is_term_saved and message.TYPE == "InstallSnapshot":
        return None  # A node may reply first and install later, because the entries are committed.
    is_vote_request = message.TYPE == "RequestVote" and not message.REPLY
    if is_term_saved and is_vote_request and message.term < node.term:
        return None  # A retry from an abandoned election depends on no vote.
    return durability.persists_before_sending(history, event, flight, message)


def roles_follow_figure_4(history: History, event: Event, data: ev.RoleChanged) -> Violation | None:
    """Check a role change, including that of a leader that enters another term as the leader."""
    if data["from"] == data["to"] == "leader":
        since = history.node_of(event).role_seq
        prop = node_invariants.ROLE_TRANSITIONS
        return violation_of(prop, event, since, "broken.role.kept", term=data["term"])
    return node_invariants.roles_follow_figure_4(history, event, data)


def terms_survive_crashes(
    history: History, event: Event, data: ev.Crashed | ev.NoData
) -> Violation | None:
    """Check that a crash loses no term, unless the program does not save at all."""
    if not _has_reported(history, "save"):
        return None
    return node_invariants.terms_survive_crashes(history, event, data)


def applied_in_order(history: History, event: Event, data: ev.Applied) -> Violation | None:
    """Check the order of applied entries, allowing for those that a node may skip."""
    if "skipped" in data and data["index"] <= history.node_of(event).commit_index:
        return None
    return node_invariants.applied_in_order(history, event, data)


def leader_commits_what_a_quorum_has(
    history: History, event: Event, data: ev.IndexChanged
) -> Violation | None:
    """Check a leader's commit, unless the entry was committed before or every node has it (§5.4.2)."""
    leader, index = history.node_of(event), data["to"]
    if not leader.is_leader or not history.last_committed < index <= leader.last_index:
        return None
    prefix = history.prefix(leader, index)
    if all(history.is_durable(node, index, prefix) for node in history.nodes.values()):
        return None
    return durability.leader_commits_what_a_quorum_has(history, event, {**data, "why": "majority"})


def follower_has_what_leader_believes(
    history: History, event: Event, data: ev.IndexChanged
) -> Violation | None:
    """Check a matchIndex against the follower's disk, or its memory if the program does not save."""
    leader, peer = history.node_of(event), history.node(str(data["peer"]))
    index = data["to"]
    if leader.base and index <= leader.base:
        return None  # The follower may have acknowledged a snapshot that it installs later.
    if (
        not _has_reported(history, "save")
        and index <= min(leader.last_index, peer.last_index)
        and history.prefix(leader, index) == history.prefix(peer, index)
    ):
        return None
    return durability.follower_has_what_leader_believes(history, event, data)


def snapshot_has_the_term_of_its_entry(
    history: History, event: Event, data: ev.SnapshotTaken
) -> Violation | None:
    """Check that a node's own snapshot has the term of the last entry that it covers."""
    node, index = history.node_of(event), data["index"]
    if not node.base < index <= node.last_index:
        return None
    term = history.prefixes.term(history.prefix(node, index))
    if term == data["term"]:
        return None
    facts = {"index": index, "term": data["term"], "older": term}
    since = node.appended_at(index)
    return violation_of(figure3.LOG_MATCHING, event, since, "broken.snapshot.term", **facts)


def entries_follow_the_snapshot(
    history: History, event: Event, data: ev.LogAppended
) -> Violation | None:
    """Check that a node keeps no entry after a snapshot that is older than the snapshot's last."""
    node = history.node_of(event)
    if data["index"] != node.base + 1 or data["term"] >= history.prefixes.term(node.base_prefix):
        return None
    term = history.prefixes.term(node.base_prefix)
    facts = {"index": node.base, "term": term, "older": data["term"]}
    # An entry that arrives after the snapshot is not the fault of the handler for InstallSnapshot.
    key = "broken.snapshot.kept" if node.base_seq >= event.step else "broken.snapshot.appended"
    return violation_of(figure3.LOG_MATCHING, event, node.base_seq, key, **facts)


def snapshots_only_advance(
    history: History, event: Event, data: ev.SnapshotInstalled
) -> Violation | None:
    """Check that a node does not replace its snapshot with an older one."""
    node = history.node_of(event)
    if data["index"] >= node.base:
        return None
    prop, indexes = figure3.COMMITTED_ENTRIES_STAY, {"index": data["index"], "last": node.base}
    return violation_of(prop, event, node.base_seq, "broken.snapshot.older", **indexes)


def snapshot_is_of_what_is_committed(
    history: History, event: Event, data: ev.SnapshotInstalled
) -> Violation | None:
    """Check an installed snapshot against the committed entries, if the program reports them."""
    if not _has_reported(history, "log", "commitIndex"):
        return None
    return figure3.snapshot_is_of_what_is_committed(history, event, data)


def state_machine_only_advances(
    history: History, event: Event, data: ev.SnapshotApplied
) -> Violation | None:
    """Check that a snapshot neither rolls a state machine back nor takes it past the last commit."""
    node, index = history.node_of(event), data["index"]
    if index < node.last_applied:
        key = "broken.snapshot.lost" if data["restored"] else "broken.snapshot.back"
        last = node.last_applied
    elif index > history.last_committed:
        key, last = "broken.snapshot.far", history.last_committed
    else:
        return None
    prop = node_invariants.COMMIT_WITHIN_LOG
    return violation_of(prop, event, node.applied_seq, key, index=index, last=last)


def _snapshot_taken(history: History, event: Event, data: ev.SnapshotTaken) -> None:
    """Record a node's own snapshot, which may cover entries that it skipped."""
    RECORDERS[ev.SNAPSHOT_TAKEN](history, event, data)
    node = history.node_of(event)
    node.last_applied = max(node.last_applied, data["index"])


def _snapshot_installed(history: History, event: Event, data: ev.SnapshotInstalled) -> None:
    """Record a received snapshot in the log only. A program may apply it later."""
    node = history.node_of(event)
    applied = node.last_applied, node.applied_seq
    RECORDERS[ev.SNAPSHOT_INSTALLED](history, event, data)
    node.last_applied, node.applied_seq = applied


def _snapshot_applied(history: History, event: Event, data: ev.SnapshotApplied) -> None:
    node = history.node_of(event)
    node.last_applied, node.applied_seq, node.diverged = data["index"], event.seq, False


def _first_reported(history: History, event: Event, data: ev.FirstReported) -> None:
    history.reported = history.reported.union(data["what"])


def _persisted(history: History, event: Event, data: ev.Persisted) -> None:
    """Record a save. A program's disk can differ from its memory anywhere, so it has its own log."""
    node, prefixes = history.node_of(event), history.prefixes
    prefix, base = node.durable.prefix, data["snapshotIndex"]
    if "snapshotTerm" in data:
        prefix = history.snapshot_prefix(base, data["snapshotTerm"]) if base else EMPTY
    if "logFrom" in data:
        prefix = prefixes.at(prefix, data["logFrom"] - 1)
        for entry in data["entries"]:
            prefix = prefixes.extend(prefix, history.key_of(entry), entry, event.seq)
    node.durable = Durable(
        event.seq, data["term"], data["votedFor"], data["lastIndex"], prefix, base
    )
    safe = min(data["lastIndex"], node.last_index)
    prefix = prefixes.at(prefix, safe)
    while safe > 0 and prefix != history.prefix(node, safe):
        prefix, safe = prefixes.parent(prefix), safe - 1
    node.safe = safe
    record_saved_vote(history, event, node)


_RULES: RuleTable[History] = {
    **{
        subject: (*figure3.RULES.get(subject, ()), *node_invariants.RULES.get(subject, ()))
        for subject in (ev.TERM_CHANGED, ev.VOTED, ev.LOG_TRUNCATED, ev.PERSISTED)
    },
    **dict(
        [
            rules_for(
                ev.LOG_APPENDED,
                entries_follow_the_snapshot,
                *figure3.RULES[ev.LOG_APPENDED],
                *node_invariants.RULES[ev.LOG_APPENDED],
            ),
            rules_for(ev.ROLE_CHANGED, *figure3.RULES[ev.ROLE_CHANGED], roles_follow_figure_4),
            rules_for(
                COMMIT_INDEX,
                figure3.later_leaders_have_what_is_committed,
                node_invariants.commit_index_grows_within_log,
                leader_commits_what_a_quorum_has,
            ),
            rules_for(MATCH_INDEX, follower_has_what_leader_believes),
            rules_for(ev.APPLIED, figure3.state_machines_agree, applied_in_order),
            rules_for(
                ev.SNAPSHOT_INSTALLED,
                snapshots_only_advance,
                snapshot_is_of_what_is_committed,
                figure3.committed_entries_stay,
            ),
            rules_for(ev.SNAPSHOT_TAKEN, snapshot_has_the_term_of_its_entry),
            rules_for(ev.SNAPSHOT_APPLIED, state_machine_only_advances),
            rules_for(ev.CRASHED, terms_survive_crashes),
            rules_for(ev.RESTARTED, terms_survive_crashes),
        ]
    ),
}

_RECORDERS: RecorderTable[History] = {
    **RECORDERS,
    **dict(
        [
            on(ev.FIRST_REPORTED, _first_reported),
            on(ev.PERSISTED, _persisted),
            on(ev.SNAPSHOT_TAKEN, _snapshot_taken),
            on(ev.SNAPSHOT_INSTALLED, _snapshot_installed),
            on(ev.SNAPSHOT_APPLIED, _snapshot_applied),
        ]
    ),
}

PROGRAM = CheckSuite(
    promises=PROPERTIES,
    goals=(),
    steps={
        subject: (tuple(map(_if_checked, _RULES.get(subject, ()))), _RECORDERS.get(subject))
        for subject in {**_RULES, **_RECORDERS}
    },
    pursued={},
    sent=_sent,
    history=History,
)

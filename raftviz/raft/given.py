"""Parser for the initial node states in a lesson's `given` section.

Each node's state must be one that Raft can reach, judged on that node alone. An inconsistent state
is rejected with an error that names the field.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from raftviz.errors import ClusterError, CommandError, Part, meant, shown
from raftviz.protocols.base import NodeId
from raftviz.raft.log import NOTHING, Log, Snapshot
from raftviz.raft.state import (
    CandidateState,
    LeaderState,
    NodeState,
    PersistentState,
    VolatileState,
)
from raftviz.raft.types import Configuration, LogEntry, Noop, Role, Set, Value, execute
from raftviz.raft.wire import NAME, STATE_MACHINE, parse_entry
from raftviz.validation import check, choice, fields, list_of, map_of, of_type, whole

_INDEXES = map_of(whole(0), "{node: index}")
_LOG = of_type("array", words=Part("given.log"))
GIVEN = fields(
    {},
    {
        "state": choice(*(role.value for role in Role)),
        "term": whole(0),
        "votedFor": {},
        "log": _LOG,
        "commitIndex": whole(0),
        "lastApplied": whole(0),
        "nextIndex": _INDEXES,
        "matchIndex": _INDEXES,
        "leader": {},
        "members": list_of(NAME, 1, 100),
        "snapshot": fields({"index": whole(1), "term": whole(1)}, {"stateMachine": STATE_MACHINE}),
    },
    words=Part("given.state"),
)
"""Schema for a node's initial state. Node names and log bounds are validated separately."""

SET_TEXT = re.compile(r"^\(set, ([^=]+)=(.*)\)$")


def parse_log(value: Sequence[Any], where: str, snapshot: Snapshot = NOTHING) -> Log:
    """Parse the log of a lesson's initial state, or raise ClusterError.

    The entries follow `snapshot`. The accepted forms are `[{term, set: {k: v}}, …]`, `["(set,
    k=v)", …]` and bare terms such as `[1, 1, 4]`, which become no-op entries.
    """
    log = Log(snapshot=snapshot)
    for position, item in enumerate(value):
        place = f"{where}[{position}]"
        entry = _entry(item, log, place)
        if entry.term < max(log.last_term, 1):
            raise ClusterError(
                kind="given.falls",
                where=place,
                term=str(entry.term),
                last=str(log.last_term),
            )
        log = log.append(entry)
    return log


def _entry(item: Any, log: Log, where: str) -> LogEntry:
    """Parse the next entry of `log` from a mapping, a "(set, k=v)" string or a bare term."""
    index = log.last_index + 1
    if isinstance(item, str):
        match = SET_TEXT.match(item)
        if match is None:
            raise ClusterError(kind="given.set", where=where, value=shown(item))
        return LogEntry(log.last_term or 1, index, Set(match[1], match[2]))
    if isinstance(item, Mapping):
        try:
            entry = parse_entry({"index": index, **_with_command(item)}, where)
        except CommandError as error:
            raise ClusterError.of(error, error.where) from error
        if entry.index != index:
            raise ClusterError(
                kind="given.index", where=where, index=str(entry.index), place=str(index)
            )
        return entry
    return LogEntry(check(item, _TERM, where, ClusterError), index, Noop())


_TERM = whole(0, words=Part("given.entry"))


def _with_command(item: Mapping[str, Any]) -> dict[str, Any]:
    if any(name in item for name in ("set", "delete", "cas", "configuration", "noop")):
        return dict(item)
    return {**item, "noop": True}


class _Reader:
    """Validating reader for the fields of one node's initial state."""

    def __init__(
        self, node_id: NodeId, given: Mapping[str, Any], members: Sequence[NodeId]
    ) -> None:
        self.where = f"given.{node_id}"
        self.given: Mapping[str, Any] = check(given, GIVEN, self.where, ClusterError)
        self.members = members

    def between(self, name: str, usual: int, low: int, high: int) -> int:
        """Return the integer field `name` (default `usual`), checked against `low`..`high`."""
        return self._within(self.given.get(name, usual), name, low, high)

    def _within(self, value: int, place: str, low: int, high: int) -> int:
        found: int = check(value, whole(low, high), f"{self.where}.{place}", ClusterError)
        return found

    def node(self, name: str) -> NodeId | None:
        """Return the node that the field `name` gives by name or number, or None if absent."""
        value = self.given.get(name)
        if value is None or value in self.members:
            return value
        if type(value) is int and 1 <= value <= len(self.members):
            return self.members[value - 1]
        raise ClusterError(
            kind="node",
            where=f"{self.where}.{name}",
            id=shown(value),
            **meant(value, self.members),
        )

    def configuration(self) -> Configuration | None:
        """Return the configuration that precedes the node's log, or None if no members are given."""
        value = self.given.get("members")
        if value is None:
            return None
        for position, member in enumerate(value):
            if member not in self.members or member in value[:position]:
                raise ClusterError(
                    kind="given.twice" if member in self.members else "given.stranger",
                    where=f"{self.where}.members",
                    node=shown(member),
                    **meant(member, self.members),
                )
        return Configuration(tuple(value))

    def snapshot(self) -> Snapshot:
        """Return the log's initial snapshot, built from the `members` and `snapshot` fields."""
        configuration, value = self.configuration(), self.given.get("snapshot")
        if value is not None:
            pairs = dict(value.get("stateMachine", {}))
            return Snapshot(value["index"], value["term"], configuration, pairs)
        return Snapshot(configuration=configuration) if configuration else NOTHING

    def indexes(
        self, name: str, peers: Sequence[NodeId], usual: int, low: int, high: int
    ) -> dict[NodeId, int]:
        """Return the field `name` as a bounds-checked index for each peer, defaulting to `usual`."""
        value = self.given.get(name, {})
        for peer, index in value.items():
            if peer not in peers:
                raise ClusterError(
                    kind="given.peer",
                    where=f"{self.where}.{name}",
                    node=shown(peer),
                    **meant(peer, peers),
                )
            self._within(index, f"{name}.{peer}", low, high)
        return {peer: value.get(peer, usual) for peer in peers}


def given_state(node_id: NodeId, given: Mapping[str, Any], members: Sequence[NodeId]) -> NodeState:
    """Build a node's state from a lesson's `given` section, with initial values for omitted fields.

    Raises ClusterError if the fields are inconsistent.
    """
    read = _Reader(node_id, given, members)
    snapshot = read.snapshot()
    log = parse_log(given.get("log", []), f"{read.where}.log", snapshot)
    configuration = log.configuration or Configuration(tuple(members))
    peers = [voter for voter in configuration.voters if voter != node_id]
    least = snapshot.last_included_index
    role = Role(given.get("state", "follower"))
    campaigns = role in (Role.CANDIDATE, Role.LEADER)
    term = given.get("term", max(log.last_term, 1 if campaigns else 0))
    if term < log.last_term or (campaigns and term < 1):
        raise ClusterError(
            kind="given.term.log" if term < log.last_term else "given.term.role",
            where=f"{read.where}.term",
            term=str(term),
            last=str(log.last_term),
            least=str(max(log.last_term, 1)),
            role=Part(f"role.{role.value}"),
        )
    voted_for = read.node("votedFor") if "votedFor" in given else node_id if campaigns else None
    if campaigns and voted_for != node_id:
        raise ClusterError(
            kind="given.vote",
            where=f"{read.where}.votedFor",
            node=node_id,
            role=Part(f"role.{role.value}"),
        )
    commit_index = read.between("commitIndex", least, least, log.last_index)
    applied = read.between("lastApplied", commit_index, least, commit_index)
    state_machine: Mapping[str, Value] = snapshot.state_machine
    for entry in log.since(least + 1, applied - least) if applied > least else ():
        state_machine, _, _ = execute(entry.command, state_machine)
    leader = read.node("leader")
    state = NodeState(
        role=role,
        persistent=PersistentState(term, voted_for, log),
        volatile=VolatileState(commit_index, applied, state_machine, leader),
    )
    if role in (Role.PRECANDIDATE, Role.CANDIDATE):
        state = replace(state, candidate=CandidateState(votes_granted=(node_id,)))
    if role is Role.LEADER:
        match_index = read.indexes("matchIndex", peers, 0, 0, log.last_index)
        next_index = read.indexes("nextIndex", peers, log.last_index + 1, 1, log.last_index + 1)
        for peer in peers:
            if next_index[peer] <= match_index[peer]:
                raise ClusterError(
                    kind="given.next",
                    where=f"{read.where}.nextIndex.{peer}",
                    next=str(next_index[peer]),
                    match=str(match_index[peer]),
                    least=str(match_index[peer] + 1),
                )
        state = replace(
            state,
            volatile=replace(state.volatile, leader_id=node_id),
            leader=LeaderState(next_index, match_index, acked_round=dict.fromkeys(peers, 0)),
        )
    elif "nextIndex" in given or "matchIndex" in given:
        raise ClusterError(
            kind="given.progress",
            where=read.where,
            role=Part(f"role.{role.value}"),
        )
    return state

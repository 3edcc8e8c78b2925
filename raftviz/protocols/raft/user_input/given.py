"""Parser for the initial node states in a lesson's `given` section.

Each node's state, considered in isolation, must be reachable in Raft. An inconsistent state is
rejected with an error that names the field.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from raftviz.engine.interface.base import Given, NodeId
from raftviz.engine.interface.given import NodeReader, as_cluster_errors, guess_terms, with_defaults
from raftviz.engine.interface.notation import SET_TEXT
from raftviz.engine.interface.wire import NAME, STATE_MACHINE
from raftviz.errors import ClusterError, Part, format_user_value, suggestion_params
from raftviz.protocols.raft.algorithm.log import EMPTY_SNAPSHOT, Log, Snapshot
from raftviz.protocols.raft.algorithm.state import (
    CandidateState,
    LeaderState,
    NodeState,
    PersistentState,
    VolatileState,
)
from raftviz.protocols.raft.algorithm.types import (
    Configuration,
    LogEntry,
    Noop,
    Role,
    Set,
    Value,
    execute,
)
from raftviz.protocols.raft.user_input.wire import parse_entry
from raftviz.utils.validation import check, choice, fields, integer, list_of, map_of, of_type
from raftviz.utils.yielding import yield_between

_INDEXES = map_of(integer(0), "{node: index}")
_LOG = of_type("array", expected=Part("given.log"))
GIVEN_SCHEMA = fields(
    {},
    {
        "state": choice(*(role.value for role in Role)),
        "term": integer(0),
        "votedFor": {},
        "log": _LOG,
        "commitIndex": integer(0),
        "lastApplied": integer(0),
        "nextIndex": _INDEXES,
        "matchIndex": _INDEXES,
        "leader": {},
        "members": list_of(NAME, 1, 100),
        "snapshot": fields(
            {"index": integer(1), "term": integer(1)}, {"stateMachine": STATE_MACHINE}
        ),
    },
    expected=Part("given.state"),
)
"""Schema for a node's initial state. Node names and log bounds are validated separately."""


def parse_log(value: Sequence[object], where: str, snapshot: Snapshot = EMPTY_SNAPSHOT) -> Log:
    """Parse the log of a lesson's initial state, or raise ClusterError.

    The entries follow `snapshot`. The accepted forms are `[{term, set: {k: v}}, …]`, `["(set,
    k=v)", …]` and bare terms such as `[1, 1, 4]`, which run as no-ops. An entry without a term has that
    of the one before it.
    """
    log = Log(snapshot=snapshot)
    for position, item in enumerate(yield_between(value)):
        path = f"{where}[{position}]"
        entry = _parse_log_item(item, log, path)
        if entry.term < max(log.last_term, 1):
            raise ClusterError(
                kind="given.falls",
                where=path,
                term=str(entry.term),
                last=str(log.last_term),
            )
        log = log.append(entry)
    return log


def _parse_log_item(item: object, log: Log, where: str) -> LogEntry:
    """Parse the next entry of `log` from a mapping, a "(set, k=v)" string or a bare term."""
    index = log.last_index + 1
    if isinstance(item, str):
        match = SET_TEXT.match(item)
        if match is None:
            raise ClusterError(kind="given.set", where=where, value=format_user_value(item))
        return LogEntry(log.last_term or 1, index, Set(match[1], match[2]))
    if isinstance(item, Mapping):
        defaults = {"index": index, "term": log.last_term or 1}
        with as_cluster_errors():
            entry = parse_entry({**defaults, **_with_command(item)}, where)
        if entry.index != index:
            raise ClusterError(
                kind="given.index", where=where, index=str(entry.index), place=str(index)
            )
        return entry
    return LogEntry(check(item, _TERM, where, ClusterError), index, Noop())


_TERM = integer(0, expected=Part("given.entry"))


def _with_command(item: Mapping[str, object]) -> dict[str, object]:
    if any(name in item for name in ("set", "delete", "cas", "configuration", "noop")):
        return dict(item)
    return {**item, "noop": True}


class _Reader(NodeReader):
    """Validating reader for the fields of one Raft node's initial state."""

    def configuration(self) -> Configuration | None:
        """Return the configuration in the lesson's `members` field, or None if it is absent.

        This is the configuration in effect before the first log entry.
        """
        value = self.given.get("members")
        if value is None:
            return None
        for position, member in enumerate(value):
            if member not in self.members or member in value[:position]:
                raise ClusterError(
                    kind="given.twice" if member in self.members else "given.stranger",
                    where=f"{self.where}.members",
                    node=format_user_value(member),
                    **suggestion_params(member, self.members),
                )
        return Configuration(tuple(value))

    def snapshot(self) -> Snapshot:
        """Build a node's initial snapshot from the lesson's `members` and `snapshot` fields."""
        configuration, value = self.configuration(), self.given.get("snapshot")
        if value is not None:
            pairs = dict(value.get("stateMachine", {}))
            return Snapshot(value["index"], value["term"], configuration, pairs)
        return Snapshot(configuration=configuration) if configuration else EMPTY_SNAPSHOT

    def indexes(
        self, name: str, peers: Sequence[NodeId], default: int, low: int, high: int
    ) -> dict[NodeId, int]:
        """Return each peer's log index from the lesson field `name`, or `default` if unlisted.

        Raises ClusterError for an unknown peer or an index outside `low` to `high`.
        """
        value = self.given.get(name, {})
        for peer, index in value.items():
            if peer not in peers:
                raise ClusterError(
                    kind="given.peer",
                    where=f"{self.where}.{name}",
                    node=format_user_value(peer),
                    **suggestion_params(peer, peers),
                )
            self._check_range(index, f"{name}.{peer}", low, high)
        return {peer: value.get(peer, default) for peer in peers}


def parse_given_state(
    node_id: NodeId,
    given: Mapping[str, Any],
    members: Sequence[NodeId],
    learners: Sequence[NodeId] = (),
) -> NodeState:
    """Build a node's state from a lesson's `given` section, with initial values for omitted fields.

    Raises ClusterError if the fields are inconsistent.
    """
    reader = _Reader(node_id, given, members, GIVEN_SCHEMA)
    snapshot = reader.snapshot()
    log = parse_log(given.get("log", []), f"{reader.where}.log", snapshot)
    configuration = log.configuration or Configuration(tuple(members))
    peers = [each for each in dict.fromkeys((*configuration.voters, *learners)) if each != node_id]
    snapshot_index = snapshot.last_included_index
    role = Role(given.get("state", "follower"))
    has_campaigned = role in (Role.CANDIDATE, Role.LEADER)
    term = given.get("term", max(log.last_term, 1 if has_campaigned else 0))
    if term < log.last_term or (has_campaigned and term < 1):
        raise ClusterError(
            kind="given.term.log" if term < log.last_term else "given.term.role",
            where=f"{reader.where}.term",
            term=str(term),
            last=str(log.last_term),
            least=str(max(log.last_term, 1)),
            role=Part(f"role.{role.value}"),
        )
    voted_for = (
        reader.node("votedFor") if "votedFor" in given else node_id if has_campaigned else None
    )
    if has_campaigned and voted_for != node_id:
        raise ClusterError(
            kind="given.vote",
            where=f"{reader.where}.votedFor",
            node=node_id,
            role=Part(f"role.{role.value}"),
        )
    commit_index = reader.bounded_int("commitIndex", snapshot_index, snapshot_index, log.last_index)
    applied = reader.bounded_int("lastApplied", commit_index, snapshot_index, commit_index)
    state_machine: Mapping[str, Value] = snapshot.state_machine
    for entry in (
        log.entries_from(snapshot_index + 1, applied - snapshot_index)
        if applied > snapshot_index
        else ()
    ):
        state_machine, _, _ = execute(entry.command, state_machine)
    leader = reader.node("leader")
    state = NodeState(
        role=role,
        persistent=PersistentState(term, voted_for, log),
        volatile=VolatileState(commit_index, applied, state_machine, leader),
    )
    if role in (Role.PRECANDIDATE, Role.CANDIDATE):
        state = replace(state, candidate=CandidateState(votes_granted=(node_id,)))
    if role is Role.LEADER:
        match_index = reader.indexes("matchIndex", peers, 0, 0, log.last_index)
        next_index = reader.indexes("nextIndex", peers, log.last_index + 1, 1, log.last_index + 1)
        for peer in peers:
            if next_index[peer] <= match_index[peer]:
                raise ClusterError(
                    kind="given.next",
                    where=f"{reader.where}.nextIndex.{peer}",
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
            where=reader.where,
            role=Part(f"role.{role.value}"),
        )
    return state


def completions(given: Given, members: Sequence[NodeId]) -> Iterator[Given]:
    """Yield ways to fill in the terms that `given` omits, the most natural first."""
    disks = [parse_given_state(node, each, members).persistent for node, each in given.items()]
    highest, later = guess_terms(
        (disk.log.last_term for disk in disks), (disk.current_term for disk in disks)
    )
    # A node's vote or leader may refer to the latest term that is stated.
    for term in dict.fromkeys((highest, later, later - 1)):
        yield with_defaults(given, "term", dict.fromkeys(members, term))

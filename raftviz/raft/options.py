"""Raft options, each with the section that describes it. The defaults match Figure 2 of the paper."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, fields, replace
from typing import Any

from raftviz.errors import OptionError, Part, format_user_value, suggestion_params
from raftviz.protocols import bugs as bugs_option
from raftviz.protocols import cluster_options
from raftviz.protocols.base import NodeId
from raftviz.protocols.description import NodeTimeouts, Timing
from raftviz.raft import rulebook
from raftviz.raft.bugs import BUGS, FIXED_BUGS, FIXED_IN_0_2

READ_MODES = ("linearizable", "lease", "local", "follower")
MEMBERSHIPS = ("single", "joint")
NUMBER_OPTIONS = {
    "max_entries_per_append": ("entries", 1000),
    "snapshot_threshold": ("entries", 10_000),
    "max_inflight": ("requests", 1000),
}
SHARED = {
    "client_sessions": "the state machines would diverge",
    "read_mode": "leases depend on every node following the same rules",
    "membership": "each new leader could handle membership changes differently",
}
"""Options that must be the same on all nodes, with the reason for each."""
COMPATIBLE_WITH_RULES = (
    "noop_on_election",
    "conflict_hints",
    "client_sessions",
    "max_entries_per_append",
    "empty_heartbeats",
    "election_timeouts",
    rulebook.OPTION,
)
"""Options that leave the decisions of Figure 2 to its rules. The others must keep their defaults."""
_CHOICES = {"read_mode": READ_MODES, "membership": MEMBERSHIPS}


@dataclass(frozen=True, slots=True)
class Options:
    """Options that select variants of the algorithm.

    leader_stickiness: a node that has heard from a leader within the minimum election timeout
        neither adopts a RequestVote's term nor votes (dissertation §4.2.3).
    pre_vote: a node checks that it could win before it starts an election (§9.6).
    check_quorum: a leader steps down after an election timeout without replies from a
        majority (§6.2).
    noop_on_election: a new leader appends a no-op entry (Raft §8).
    conflict_hints: a follower that rejects AppendEntries reports the first index of the
        conflicting term (Raft §5.3).
    client_sessions: a client's command is executed once, however often it is sent (§6.3).
    read_mode: the default way to serve a read: after a round of heartbeats (linearizable, §6.4),
        under a lease (§6.4.1), immediately from the local state machine (local), or at any node
        that has applied the leader's read index (follower, §6.4).
    membership: nodes are added and removed one at a time (single, §4.1), or in any number by
        joint consensus (joint, §4.3).
    max_entries_per_append: the maximum number of entries per AppendEntries; None for no limit.
    snapshot_threshold: a node compacts its log after applying this many entries since its last
        snapshot (§5.1); None to compact only on request.
    max_inflight: the maximum number of unacknowledged AppendEntries per follower (§10.2.2);
        None disables pipelining, so that each request resends all unacknowledged entries.
    bugs: names of the injected bugs (see `raft.bugs`).
    learners: the nodes that replicate the log but never vote or campaign.
    election_quorum: the number of votes that win an election; None for a majority.
    commit_quorum: the number of replicas that commit an entry; None for a majority.
    election_timeouts: the nodes that have their own election timeout.
    rules: the rules of Figure 2 that are replaced by expressions (see `raft.rulebook`).
    empty_heartbeats: a heartbeat carries no entries, and any that the follower lacks are sent
        after its reply (Fig. 2, Leaders 1 and 3).
    """

    leader_stickiness: bool = False
    pre_vote: bool = False
    check_quorum: bool = False
    noop_on_election: bool = False
    conflict_hints: bool = False
    client_sessions: bool = False
    read_mode: str = "linearizable"
    membership: str = "single"
    max_entries_per_append: int | None = None
    snapshot_threshold: int | None = None
    max_inflight: int | None = None
    bugs: tuple[str, ...] = ()
    learners: tuple[NodeId, ...] = ()
    election_quorum: int | None = None
    commit_quorum: int | None = None
    election_timeouts: NodeTimeouts = ()
    rules: rulebook.RuleTexts = ()
    empty_heartbeats: bool = False

    @classmethod
    def parse(cls, options: Mapping[str, object]) -> Options:
        """Parse options from wire format. Raise OptionError for an invalid name or value."""
        return cls().updated(options)

    def updated(self, options: Mapping[str, object]) -> Options:
        """Return a copy of the Raft options with the values in `options` changed.

        Raises OptionError if they are invalid or conflict.
        """
        changes = {name: _validate_option(name, value) for name, value in options.items()}
        changed = replace(self, **changes)
        if changed.rules:
            changed._require_figure_2()
        if changed.read_mode == "lease":
            for name in ("check_quorum", "leader_stickiness"):
                if not getattr(changed, name):
                    raise OptionError(
                        kind="lease",
                        where="options.read_mode" if "read_mode" in options else f"options.{name}",
                        name=name,
                    )
        return changed

    def _require_figure_2(self) -> None:
        """Raise OptionError if an option conflicts with changed rules."""
        later = set(FIXED_BUGS).difference(FIXED_IN_0_2)  # Saved runs with rules can have these.
        own = replace(self, bugs=tuple(bug for bug in self.bugs if bug not in later))
        for each in fields(self):
            if each.name not in COMPATIBLE_WITH_RULES and getattr(own, each.name) != each.default:
                raise OptionError(kind="rule.option", where=f"options.{each.name}", name=each.name)

    def updated_for_node(self, options: Mapping[str, object]) -> Options:
        """Return a copy of the Raft options with one node's overrides, `options`, applied.

        Raises OptionError if an option is invalid or must be the same on all nodes.
        """
        for name in options:
            if name in SHARED:
                reason = Part(f"option.shared.{name}")
                raise OptionError(
                    kind="option.shared",
                    where=f"options.{name}",
                    name=name,
                    reason=reason,
                )
        return self.updated(options)

    @property
    def tracks_leader_contact(self) -> bool:
        """Whether nodes track recent contact with a leader, as stickiness and PreVote require."""
        return self.leader_stickiness or self.pre_vote

    @property
    def uses_lease(self) -> bool:
        """Whether leaders maintain a lease."""
        return self.read_mode == "lease"

    def view(self) -> dict[str, Any]:
        """Return the options and their values in wire format."""
        values = {each.name: getattr(self, each.name) for each in fields(self)}
        if not self.empty_heartbeats:  # The events of runs that predate it must not change.
            del values["empty_heartbeats"]
        return cluster_options.to_wire(values, "raft")


def _validate_option(name: str, value: object) -> Any:
    """Return one option's value as `Options` stores it. Raise OptionError if it is invalid."""
    known = [field.name for field in fields(Options)]
    if name not in known:
        raise OptionError(
            kind="option",
            where="options",
            name=format_user_value(name),
            **suggestion_params(name, known),
        )
    where = f"options.{name}"
    if name in NUMBER_OPTIONS:
        unit, maximum = NUMBER_OPTIONS[name]
        if value is not None and (type(value) is not int or not 1 <= value <= maximum):
            raise OptionError(
                kind="value.count",
                where=where,
                name=name,
                value=format_user_value(value),
                unit=Part(f"unit.{unit}"),
                most=maximum,
                upto=str(maximum),
            )
    elif name in _CHOICES:
        if value not in _CHOICES[name]:
            raise OptionError(
                kind="value.choice",
                where=where,
                name=name,
                value=format_user_value(value),
                known=list(_CHOICES[name]),
            )
    elif name == bugs_option.OPTION:
        return bugs_option.parse(value, BUGS)
    elif name == rulebook.OPTION:
        return rulebook.parse(value)
    elif name in cluster_options.DEFAULTS:
        return cluster_options.parse(name, value, "raft")
    elif type(value) is not bool:
        raise OptionError(
            kind="value.flag",
            where=where,
            name=name,
            value=format_user_value(value),
        )
    return value


__all__ = ["MEMBERSHIPS", "READ_MODES", "SHARED", "Options", "Timing"]

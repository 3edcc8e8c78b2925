"""Protocol metadata for Raft (see `protocols.description`)."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import fields
from typing import Any

from raftviz.protocols.base import NodeId
from raftviz.protocols.description import (
    COMMON_MOMENTS,
    Description,
    Moment,
    Purpose,
    Role,
    RoleKind,
)
from raftviz.raft import bugs, types, wire
from raftviz.raft.node import ORDERS
from raftviz.raft.options import READ_MODES, Options, Timing
from raftviz.raft.protocol import RaftRules
from raftviz.raft.view import DISK


def _rules(
    members: tuple[NodeId, ...],
    ordinals: Mapping[NodeId, int | str],
    options: Mapping[str, Any] | Options,
    timing: Timing,
) -> RaftRules:
    parsed = options if isinstance(options, Options) else Options.parse(options)
    return RaftRules(members, ordinals, parsed, timing)


RAFT = Description(
    name="raft",
    roles=(
        Role(types.Role.FOLLOWER.value, RoleKind.LISTENING),
        Role(
            types.Role.PRECANDIDATE.value,
            RoleKind.ASKING,
            only_with="pre_vote",
            tentative=True,
            counts="votesGranted",
        ),
        Role(types.Role.CANDIDATE.value, RoleKind.ASKING, counts="votesGranted"),
        Role(types.Role.LEADER.value, RoleKind.LEADING),
    ),
    messages={
        "RequestVote": Purpose.ASKS,
        "AppendEntries": Purpose.TELLS,
        "PreVote": Purpose.SOUNDS_OUT,
        "TimeoutNow": Purpose.HANDS_OVER,
        "InstallSnapshot": Purpose.REPAIRS,
    },
    answers=wire.ANSWERED,
    timers=RaftRules.actor_timers,
    orders=tuple(ORDERS),
    read_modes=READ_MODES,
    log_matching=True,
    heartbeat="AppendEntries",
    options=tuple(option.name for option in fields(Options)),
    offered=(
        "pre_vote",
        "check_quorum",
        "leader_stickiness",
        "noop_on_election",
        "conflict_hints",
        "client_sessions",
    ),
    fields=RaftRules.fields,
    disk=DISK,
    mistakes=bugs.BUGS,
    corrected=bugs.CORRECTED,
    explains=True,
    moments=(Moment.ROLE, Moment.VOTE, Moment.TERM, *COMMON_MOMENTS),
    judged_by="raft",
    rules=_rules,
)

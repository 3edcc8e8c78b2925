"""Protocol metadata for Paxos and Multi-Paxos (see `protocols.description`)."""

from __future__ import annotations

from dataclasses import replace

from raftviz.paxos import multi, view
from raftviz.paxos.protocol import MultiPaxosRules, PaxosRules
from raftviz.paxos.state import Role as PaxosRole
from raftviz.protocols.description import (
    COMMON_MOMENTS,
    Description,
    Moment,
    Purpose,
    Role,
    RoleKind,
)
from raftviz.protocols.server import ELECTION, HEARTBEAT

MESSAGES = {"Prepare": Purpose.ASKS, "Accept": Purpose.TELLS, "Learn": Purpose.REPAIRS}
READ_MODES = ("linearizable", "local")

PAXOS = Description(
    name=PaxosRules.NAME,
    roles=(
        Role(PaxosRole.ACCEPTOR.value, RoleKind.LISTENING),
        Role(PaxosRole.PREPARING.value, RoleKind.ASKING, counts="promises"),
        Role(PaxosRole.PROPOSING.value, RoleKind.ASKING, counts="acceptances"),
    ),
    messages=MESSAGES,
    answers=tuple(MESSAGES),
    timers=(ELECTION, HEARTBEAT),
    orders=(),
    read_modes=READ_MODES,
    options=PaxosRules.OPTIONS,
    owned_terms=True,
    one_decision=True,
    offered=(),
    fields=view.FIELDS,
    disk=view.DISK,
    mistakes=PaxosRules.MISTAKES,
    corrected=(),
    explains=True,
    moments=(Moment.BALLOT, *COMMON_MOMENTS),
    phrases="paxos.",
    judged_by="paxos",
    rules=PaxosRules.of,
)
"""Single-decree Paxos."""

MULTIPAXOS = replace(
    PAXOS,
    name=MultiPaxosRules.NAME,
    roles=(
        Role(PaxosRole.FOLLOWER.value, RoleKind.LISTENING),
        Role(PaxosRole.PREPARING.value, RoleKind.ASKING, counts="promises"),
        Role(PaxosRole.LEADER.value, RoleKind.LEADING),
    ),
    answers=("Prepare", "Accept"),
    orders=tuple(multi.ORDERS),
    heartbeat="Accept",
    one_decision=False,
    moments=(Moment.ROLE, Moment.BALLOT, *COMMON_MOMENTS),
    options=MultiPaxosRules.OPTIONS,
    mistakes=MultiPaxosRules.MISTAKES,
    rules=MultiPaxosRules.of,
)
"""Multi-Paxos: a log of decisions with a leader."""

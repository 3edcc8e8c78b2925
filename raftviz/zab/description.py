"""Protocol metadata for ZAB (see `protocols.description`)."""

from __future__ import annotations

from raftviz.protocols.description import (
    COMMON_MOMENTS,
    Description,
    Moment,
    Purpose,
    Role,
    RoleKind,
)
from raftviz.protocols.server import ELECTION, HEARTBEAT
from raftviz.zab import view
from raftviz.zab.core import CHECK_QUORUM
from raftviz.zab.node import ORDERS
from raftviz.zab.protocol import ZabRules
from raftviz.zab.state import Role as ZabRole

ZAB = Description(
    name=ZabRules.NAME,
    roles=(
        Role(ZabRole.LOOKING.value, RoleKind.ASKING, counts="votes"),
        Role(ZabRole.FOLLOWER.value, RoleKind.LISTENING),
        Role(ZabRole.LEADER.value, RoleKind.LEADING),
    ),
    messages={
        "Notification": Purpose.ASKS,
        "FollowerInfo": Purpose.ASKS,
        "LeaderInfo": Purpose.ASKS,
        "NewLeader": Purpose.REPAIRS,
        "UpToDate": Purpose.TELLS,
        "Proposal": Purpose.TELLS,
        "Commit": Purpose.TELLS,
        "Ping": Purpose.TELLS,
    },
    answers=("LeaderInfo", "NewLeader", "Proposal", "Ping"),
    timers=(ELECTION, HEARTBEAT, CHECK_QUORUM),
    orders=tuple(ORDERS),
    read_modes=("linearizable", "local"),
    options=ZabRules.OPTIONS,
    fields=view.FIELDS,
    disk=view.DISK,
    mistakes=ZabRules.MISTAKES,
    corrected=(),
    explains=True,
    moments=(Moment.ROLE, *COMMON_MOMENTS),
    shared_rounds=True,
    heartbeat="Ping",
    phrases="zab.",
    judged_by="zab",
    rules=ZabRules.of,
)
"""ZooKeeper Atomic Broadcast."""

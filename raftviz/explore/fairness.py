"""What a schedule may ask of Raft: nothing that it does not promise to endure.

Schedules are drawn within these bounds, and shrinking must stay within them: else what falls in the
end would fall without any mistake, too.
"""

from __future__ import annotations

from collections.abc import Sequence

from raftviz.explore import initial_states
from raftviz.explore.schedule import Schedule

REPEATS = ("retry", "client")
"""Without sessions a repeated command may rightly be executed twice (dissertation §6.3)."""

BEFORE_TIME = ("timeout", "heartbeat", "timer")
"""A timer that a command fires may fire before its time, and leases trust in time (§6.4.1)."""

NEVER = ("inject", "wipe", "restore", "force_new_cluster")
"""Forged messages, a cluster forced without a majority, and disks that are lost or set back (Raft §5.1:
the model is one of crashes, not of lies)."""


def is_fair(schedule: Schedule, faults: Sequence[str] = ()) -> bool:
    """Whether Raft without a mistake keeps all its promises in such a schedule, but for what comes of
    the `faults` that are asked for.
    """
    cluster = schedule.cluster
    options = cluster["options"]
    names = [name for command in schedule.commands for name in command]
    if any(name in names for name in NEVER if name not in faults):
        return False
    if not options.get("client_sessions") and any(name in names for name in REPEATS):
        return False
    if options.get("read_mode") == "lease" and (
        cluster["timers"] == "manual" or any(name in names for name in BEFORE_TIME)
    ):
        return False
    given = cluster.get("given")
    return not given or initial_states.is_possible(given, cluster["nodes"])

"""How many events of a room are in memory. A room is never used up: old events make way, to the disk."""

from __future__ import annotations

from raftviz.server.core.errors import Code, Refusal
from raftviz.server.core.limits import ServerQuota
from raftviz.server.room.branches import Branch, Branches


class RoomQuota:
    """Counts the events of one room with those of all rooms in `server_quota`."""

    def __init__(self, server_quota: ServerQuota, branches: Branches) -> None:
        self.events = 0
        self._server_quota = server_quota
        self._branches = branches

    def collect(self, branch: Branch) -> None:
        """Encode what has happened on a branch, and count it."""
        branch.collect()
        new, branch.counted = branch.own - branch.counted, branch.own
        self.events += new
        self._server_quota.kept += new

    def forget(self, branch: Branch) -> None:
        """Count the events of a branch no longer that is gone."""
        self.events -= branch.counted
        self._server_quota.kept -= branch.counted
        branch.counted = 0
        for each in self._branches:  # those that left it have a longer past of their own now
            self.collect(each)

    def give_back(self) -> None:
        """Count the room's events no longer: it is over."""
        self._server_quota.kept -= self.events
        self.events = 0

    @property
    def left(self) -> int:
        """How many more events there is memory for."""
        return self._server_quota.left

    def need(self) -> None:
        """See to it that there is memory for one more event. Raises Refusal."""
        if self.left <= 0:
            raise Refusal(Code.LIMIT, kind="full.server")

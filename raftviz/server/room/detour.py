"""Detours, on which a class visits another cluster and then returns.

The first detour suspends the room's session, whether or not it is a lesson. Detours do not nest: a
second one replaces the first.

Detours are numbered. The `detour` and `return` requests carry that number, so a repeated or late
request does nothing.
"""

from dataclasses import dataclass

from raftviz.server.room.start import RoomStart
from raftviz.server.wire.requests import Detour
from raftviz.utils.immutable import Immutable


class StartDetour(Immutable):
    """Request to start a detour. `start` is the cluster that the server built from `request`."""

    request: Detour
    start: RoomStart


@dataclass(frozen=True, slots=True, eq=False)
class SuspendedSession:
    """The session that resumes after a detour. Its branches count against the room's quota."""

    start: RoomStart
    wrong: tuple[int, ...]
    """If the session is a challenge, the indexes of the decisions that were answered incorrectly."""

"""Readiness check: the server is not ready while starting, shutting down, or unable to persist
rooms.
"""

from __future__ import annotations

from raftviz.server.core.errors import Code, Refusal
from raftviz.server.manager.registry import Rooms


class Readiness:
    """The server's readiness state, initially not ready. If `to_be_kept` is set, room storage is
    required.
    """

    def __init__(self, rooms: Rooms) -> None:
        self._rooms = rooms
        self._why: str | None = "ready.starting"
        self.to_be_kept = False

    def begin(self) -> None:
        """Mark the server as started."""
        self._why = None

    def end(self) -> None:
        """Mark the server as shutting down."""
        self._why = "ready.ending"

    def check(self) -> None:
        """Raise RequestError with the reason if the server is not ready."""
        if self._why is not None:
            raise Refusal(Code.BUSY, kind=self._why)
        if self._rooms.disk is not None:
            self._rooms.disk.check()
        elif self.to_be_kept:
            raise Refusal(Code.BUSY, kind="ready.memory")

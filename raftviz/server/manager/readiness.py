"""Whether new people can be sent to this server: not while it starts or ends, nor where it cannot write."""

from __future__ import annotations

from raftviz.server.core.errors import Code, Refusal
from raftviz.server.manager.registry import Rooms


class Readiness:
    """Starts as not ready. Where rooms are `to_be_kept`, there has to be a disk for them."""

    def __init__(self, rooms: Rooms) -> None:
        self._rooms = rooms
        self._why: str | None = "ready.starting"
        self.to_be_kept = False

    def begin(self) -> None:
        """From now on the server answers."""
        self._why = None

    def end(self) -> None:
        """From now on it finishes what was begun."""
        self._why = "ready.ending"

    def check(self) -> None:
        """Raise an Error that says why the server is not ready, if it is not."""
        if self._why is not None:
            raise Refusal(Code.BUSY, kind=self._why)
        if self._rooms.disk is not None:
            self._rooms.disk.check()
        elif self.to_be_kept:
            raise Refusal(Code.BUSY, kind="ready.memory")

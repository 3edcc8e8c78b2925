"""Rooms in the memory of another process: what is raised, and what the socket needs of the other processes.

It is carried out in `shared/`, which needs Redis. So nothing here imports that.
"""

from __future__ import annotations

from typing import Any, Protocol

from raftviz.server.core.errors import Code, Refusal
from raftviz.server.sockets.client import ConnectedClient


class ElsewhereError(Refusal):
    """Another `process` of the server has the `room`, as far as both are known."""

    def __init__(self, process: str = "", room: str = "") -> None:
        super().__init__(Code.BUSY, kind="room.moved")
        self.process = process
        self.room = room


class UnansweredError(Refusal):
    """No answer comes, as another process or what rooms are kept in is away: what was asked may have been done."""

    def __init__(self) -> None:
        super().__init__(Code.BUSY, kind="room.unsure")


class OtherProcesses(Protocol):
    """The other processes of a server that has several."""

    def answer(
        self, client: ConnectedClient, name: str, arguments: tuple[Any, ...]
    ) -> dict[str, Any]:
        """Answer a client of ours, wherever its room is. Raises Refusal."""

    def leave(self, sid: str) -> None:
        """A client of ours is no longer in the room of another process, if it was."""

    def moved(self, room_id: str) -> None:
        """Another process has one of our rooms now: whoever is in it enters anew."""

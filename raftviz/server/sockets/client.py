"""What the server knows of a browser that is connected."""

from __future__ import annotations

import hashlib
from dataclasses import dataclass
from typing import Any, Protocol

from raftviz.server.core.auth import new_token, token_hash
from raftviz.server.core.rate_limit import TokenBucket
from raftviz.server.http.visitors import Visitor


@dataclass(slots=True, eq=False)
class ConnectedClient:
    """A connection: where it comes from, what it may still send, and what the log says of it."""

    sid: str
    """The id under which Socket.IO knows it."""
    connection: str
    """The id under which Engine.IO knows it."""
    address: str
    visitor: Visitor
    allowance: TokenBucket
    acts: TokenBucket
    """What it may do in a class whose teacher lets it act."""
    packs: bool = False
    """Whether it reads packed answers."""
    unpacks: bool = False
    """Whether it reads packed frames."""
    left_out: float = -1e9
    """When it last got no frame, as it had not read those before."""
    told_until: float = 0.0
    """Until when messages that come too fast are refused without another line in the log."""

    shown: str | None = None
    """The hash of the token that it shows, where that is all that is known of it here."""
    fresh: str = ""
    """The hash of a token that another process has made for it, to be used where it is given one."""

    def join(self, server: Any, room_id: str) -> None:
        """Let it hear what Socket.IO's `server` tells a room, and no other."""
        for old in server.rooms(self.sid):
            if old not in (self.sid, room_id):
                server.leave_room(self.sid, old)
        server.enter_room(self.sid, room_id)

    def new_key(self) -> tuple[str | None, str]:
        """Return a key for it to hand on, with its hash; without the key where that was made elsewhere."""
        if self.fresh:
            return None, self.fresh
        key = new_token()
        return key, token_hash(key)

    @property
    def name(self) -> str:
        """What others may know it by; its connection's id would let them speak in its place."""
        return hashlib.sha256(self.connection.encode()).hexdigest()[:12]

    def in_room(self, room_id: str) -> str:
        """Return a number for whose browser it is, which means nothing in any other room."""
        whose = self.visitor.browser or self.connection
        return hashlib.sha256(f"{room_id} {whose}".encode()).hexdigest()[:20]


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

"""Relaying of compressed frames to other processes through Socket.IO's Redis manager.

The stock manager would send uncompressed text to every client, including those that have stopped
reading.
"""

from __future__ import annotations

from base64 import b64decode, b64encode
from collections.abc import Callable
from typing import Any

import socketio

FRAME = "raftviz:frame"
ECHO = "raftviz:echo"


class SharedFrames(socketio.RedisManager):  # type: ignore[misc]
    """Socket.IO manager for a multi-process server.

    It passes each incoming frame and its room id to `on_frame`.
    """

    on_frame: Callable[[str, bytes], None]
    receiving = True
    """Whether messages from other processes are known to arrive."""

    def send_frame(self, room_id: str, packed: bytes) -> None:
        """Publish a compressed frame to the other processes."""
        self._send(FRAME, room_id, b64encode(packed).decode("ascii"), self.host_id)

    def send_echo(self) -> None:
        """Publish an echo to this process, to confirm that the subscription works after an outage."""
        self._send(ECHO, self.host_id, "", "")

    def _send(self, event: str, room: str, data: str, sender: str) -> None:
        self._publish(
            {"method": "emit", "event": event, "room": room, "data": data, "host_id": sender}
        )

    def _handle_emit(self, message: dict[str, Any]) -> None:
        if message["event"] == FRAME:
            self.on_frame(message["room"], b64decode(message["data"]))
        elif message["event"] == ECHO:
            self.receiving = self.receiving or message["room"] == self.host_id
        else:
            super()._handle_emit(message)

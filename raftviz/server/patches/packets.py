"""Packets of Socket.IO from anyone: only those that our protocol has, and no stack trace for the others."""

from __future__ import annotations

import logging
from collections.abc import Callable
from typing import Any

from socketio.packet import BINARY_ACK, BINARY_EVENT, EVENT, Packet

from raftviz.errors import Error
from raftviz.server.core.errors import told
from raftviz.server.core.logs import one_line, why
from raftviz.server.wire.serialize import Json

_log = logging.getLogger("raftviz.wire")


class WirePacket(Packet):  # type: ignore[misc]
    """A Socket.IO packet without binary attachments, encoded by our JSON.

    Binary packets are no part of our protocol, and could ask us to wait for a billion attachments.
    """

    uses_binary_events = False
    json = Json

    def decode(self, encoded_packet: str) -> int:
        """Read a packet; raise ValueError for one that we do not speak."""
        count: int = super().decode(encoded_packet)
        if count or self.packet_type in (BINARY_EVENT, BINARY_ACK):
            raise ValueError("binary packets are not spoken here")
        if self.packet_type == EVENT and not (
            isinstance(self.data, list) and self.data and isinstance(self.data[0], str)
        ):
            raise ValueError("an event is a list that begins with its name")
        return count


def guard_packets(server: Any) -> None:
    """Close the connection from which a packet comes that cannot be read, with a word why.

    Socket.IO would write a stack trace for each into the log, and leave the client without an answer.
    """
    server.eio.handlers["message"] = _guarded(server, server.eio.handlers["message"])


def _guarded(server: Any, handle: Callable[[str, Any], Any]) -> Callable[[str, Any], Any]:
    def guarded(connection: str, data: Any) -> Any:
        try:
            return handle(connection, data)
        except Exception as error:
            _log.warning("a malformed packet closed its connection: %s", why(error))
            client = server.manager.sid_from_eio_sid(connection, "/")
            if client is not None:
                notice = Error(kind="packet", why=one_line(error, 100))
                server.emit("notice", {"level": "error", **told(notice)}, to=client)
            sock = server.eio.sockets.get(connection)
            if sock is not None:
                sock.close(wait=False, reason=server.eio.reason.SERVER_DISCONNECT)
            return None

    return guarded

"""Websockets of eventlet, within bounds whatever anyone sends over them."""

from __future__ import annotations

import logging
import re
import socket
import sys
from collections.abc import Callable
from typing import Any

from raftviz.server.core.limits import Limits
from raftviz.server.core.logs import Silence, why

OVERSIZE = "oversize"
"""The message that stands in for one that was too long; its value is the number of bytes."""

PROBE_SECONDS = 2.0
"""How long a websocket that is to take the place of polling may be silent."""

_HEAD_BYTES = 64
UNSENT_BYTES = 16 * 1024
"""How much the system may hold of what is still to be sent to a client."""

_EVENT = re.compile(rb"42(\d{0,15})\[")

_log = logging.getLogger("raftviz.wire")


def guard_websockets(server: Any, limits: Limits) -> None:
    """Let a Socket.IO server take websockets of the class below; other web servers bring their own."""
    engine = server.eio
    transport = engine._async.get("websocket")
    if hasattr(transport, "_negotiate_permessage_deflate"):
        engine._async = {**engine._async, "websocket": guarded_websocket(transport, limits)}


def guarded_websocket(base: Any, limits: Limits) -> Any:
    """Return the websocket class of the server's engine with bounds on what comes in."""
    failed = sys.modules[base.__mro__[1].__module__].FailedConnectionError

    class Guarded(base):  # type: ignore[misc]
        def __init__(self, handler: Any, server: Any) -> None:
            connection = handler.__self__  # Engine.IO's, of which the handler is a method

            def guarded(ws: Any) -> None:
                ws.Message = bounded(ws.Message, limits, failed)
                ws.max_frame_length = limits.discarded_bytes
                ws._apply_mask = unmask
                # It would name the address of a person whose connection cannot be closed.
                ws.log = Silence()
                # A frame and the answer after it are two small writes: neither may wait for the other.
                ws.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                # What a slow client has not read waits with us, where it can be left out, and not in the system.
                if hasattr(socket, "TCP_NOTSENT_LOWAT"):
                    ws.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NOTSENT_LOWAT, UNSENT_BYTES)
                if connection.connected:
                    ws.wait = _first_soon(ws)
                try:
                    handler(ws)
                except Exception as error:
                    # Without this, a frame that is no packet would be a stack trace in the log.
                    _log.warning("a malformed frame closed its connection: %s", why(error))
                    ws.close(close_data=(1002, "this is not an Engine.IO packet"))
                    connection.close(wait=False, abort=True, reason=server.reason.TRANSPORT_ERROR)

            super().__init__(guarded, server)

        def _negotiate_permessage_deflate(self, extensions: Any) -> None:
            """Offer no compression: it would be done anew for every client, which costs more time than it
            saves, and a small message could unpack into a huge one.
            """
            return

    return Guarded


def _first_soon(ws: Any) -> Callable[[], Any]:
    """Return the first `wait` of a websocket that is to take the place of polling: None where nothing comes soon.

    Engine.IO sends a client nothing while it changes over. Where a proxy lets the websocket open and nothing
    through, the change is called off so, or it would last for ever.
    """

    def wait() -> Any:
        del ws.wait
        usual = ws.socket.gettimeout()
        ws.socket.settimeout(PROBE_SECONDS)
        try:
            return ws.wait()
        except TimeoutError:
            return None
        finally:
            ws.socket.settimeout(usual)

    return wait


def bounded(base: Any, limits: Limits, failed: Any) -> Any:
    """Return the class of incoming messages with a bound on what one may hold.

    Eventlet bounds each frame, but not a message of many. One that is too long is read and thrown away, never
    kept, and its sender is answered with an error as if it had sent a small one; far beyond that the connection
    is closed with code 1009.
    """

    class Bounded(base):  # type: ignore[misc]
        def __init__(self, *args: Any, **options: Any) -> None:
            super().__init__(*args, **options)
            self.size = 0
            self.head = b""

        def push(self, data: bytes, final: bool = False) -> None:
            self.size += len(data)
            self.head = (self.head + data[:_HEAD_BYTES])[:_HEAD_BYTES]
            if self.size <= limits.message_bytes:
                super().push(data, final=final)
                return
            self.data.clear()
            self.finished = final
            if self.size > limits.discarded_bytes:
                _log.warning("a message of over %d bytes closed its connection", self.size)
                raise failed(1009, f"a message holds at most {limits.message_bytes} bytes")

        def getvalue(self) -> Any:
            if self.size <= limits.message_bytes:
                try:
                    return super().getvalue()
                except UnicodeDecodeError:
                    _log.warning("a frame that is not UTF-8 closed its connection")
                    raise failed(1007, "text must be UTF-8") from None
            event = _EVENT.match(self.head)
            if event is None:
                _log.warning("a frame of %d bytes closed its connection", self.size)
                raise failed(1009, f"a message holds at most {limits.message_bytes} bytes")
            return f'42{event[1].decode()}["{OVERSIZE}",{self.size}]'

    return Bounded


def unmask(data: bytes, mask: Any, length: int | None = None, offset: int = 0) -> bytes:
    """Undo (or do) a websocket's masking by one exclusive-or of two long numbers.

    Eventlet's own goes byte by byte, and would halt all rooms while a long message comes in.
    """
    size = len(data) if length is None else length
    start = offset % 4
    key = bytes((*mask[start:], *mask[:start]))
    pad = (key * (size // 4 + 1))[:size]
    return (int.from_bytes(data[:size], "big") ^ int.from_bytes(pad, "big")).to_bytes(size, "big")

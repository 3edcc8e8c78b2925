"""A local TCP proxy that imitates network faults."""

from __future__ import annotations

import socket
import threading
from contextlib import suppress
from dataclasses import dataclass, field

from tests.server.process import DEADLINE


@dataclass
class _Link:
    """A proxied connection. `sent` is the start of what the client has sent."""

    client: socket.socket
    server: socket.socket
    target: int
    sent: bytes = b""
    silent: bool = False
    unanswered: bool = False
    """Whether any traffic was dropped."""
    closed: threading.Event = field(default_factory=threading.Event)


class TcpProxy:
    """Proxy from a free port to the local port `target`, which applies to new connections."""

    def __init__(self, target: int) -> None:
        self.target = target
        self.cut_at: bytes | None = None
        """Close the next connection whose client sends these bytes, without delivering them."""
        self.refusing: bytes | None = None
        """Like `cut_at`, but for every such connection."""
        self._links: list[_Link] = []
        self._listener = socket.create_server(("127.0.0.1", 0))
        self.port = self._listener.getsockname()[1]
        threading.Thread(target=self._accept, daemon=True).start()

    def silence(self, containing: bytes = b"") -> None:
        """Drop all further traffic of the open connections whose first bytes include `containing`."""
        for link in self._links:
            link.silent |= containing in link.sent

    def cut(self, containing: bytes) -> None:
        """Close the open connections whose first bytes include `containing`."""
        for link in self._links:
            if containing in link.sent:
                _close(link.client, link.server)

    def wait_until_abandoned(self) -> None:
        """Wait until the client has given up each broken subscription and unanswered command.

        A connection is broken if it is silent or leads to a former target. The client notices each
        one separately, and it looks healthy in between.
        """
        for link in self._links:
            if b"SUBSCRIBE" in link.sent and (link.silent or link.target != self.target):
                assert link.closed.wait(DEADLINE), "a broken subscription is still open"
        for link in self._links:
            if link.unanswered:
                assert link.closed.wait(DEADLINE), "a command is still waiting for its reply"

    def close(self) -> None:
        """Close the listener and all connections."""
        _close(self._listener)
        for link in self._links:
            _close(link.client, link.server)

    def _accept(self) -> None:
        with suppress(OSError):
            while True:
                client, _ = self._listener.accept()
                target = self.target
                link = _Link(client, socket.create_connection(("127.0.0.1", target)), target)
                self._links.append(link)
                for ends in ((client, link.server), (link.server, client)):
                    threading.Thread(target=self._copy, args=(link, *ends), daemon=True).start()

    def _copy(self, link: _Link, source: socket.socket, sink: socket.socket) -> None:
        with suppress(OSError):
            while data := source.recv(65_536):
                if source is link.client:
                    link.sent = (link.sent + data)[:1_000]
                    if self.cut_at and self.cut_at in data:
                        self.cut_at = None
                        break
                    if (refused := self.refusing) and refused in data:
                        break
                if not link.silent:
                    sink.sendall(data)
                else:
                    link.unanswered = True
        if source is link.client:
            link.closed.set()
        if not link.silent:
            _close(source, sink)


def _close(*sockets: socket.socket) -> None:
    for each in sockets:
        with suppress(OSError):
            each.shutdown(socket.SHUT_RDWR)
        each.close()

"""The listening socket: port selection, this machine's IP addresses, and the connection limit.

The web server exits, taking all rooms with it, if `accept` fails because file descriptors are
exhausted or a waiting browser has disconnected. `BoundedListener` survives those errors. At the
limit, it closes idle keep-alive connections to make room for new ones.
"""

from __future__ import annotations

import errno
import logging
import os
import re
import socket
import sys
from collections.abc import Callable, Iterable
from contextlib import suppress
from dataclasses import dataclass
from ipaddress import IPv6Address, ip_address
from pathlib import Path
from typing import Any

import ifaddr

from raftviz.errors import Error, shown
from raftviz.server.core.settings import HOST
from raftviz.server.patches import tell_when_answered

PORTS_TRIED = 50
BACKLOG = 128


def listen(host: str, wanted: int) -> socket.socket:
    """Return a socket listening on port `wanted` or the next free port after it. Port 0 picks any
    free port.

    The port is bound immediately: checking first and binding later would race with another server
    starting up. Raises Error if `host` is not an address of this machine or no port is free.
    """
    for port in range(wanted, min(wanted + PORTS_TRIED, 65_536)):
        try:
            family, _, _, _, place = socket.getaddrinfo(host, port, type=socket.SOCK_STREAM)[0]
            listener = socket.socket(family, socket.SOCK_STREAM)
            try:
                if os.name == "posix":
                    listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
                if host == "::":  # Some systems disable IPv4 on this address by default.
                    with suppress(OSError):
                        listener.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_V6ONLY, 0)
                listener.bind(place)
                listener.listen(BACKLOG)
            except OSError:
                listener.close()
                raise
            return listener
        except (socket.gaierror, UnicodeError):
            raise Error(
                kind="setting.host", where="RAFTVIZ_HOST", host=shown(host), usual=HOST
            ) from None
        except OSError as error:
            if error.errno == errno.EADDRNOTAVAIL:
                raise Error(
                    kind="setting.host.other", where="RAFTVIZ_HOST", host=shown(host), usual=HOST
                ) from None
            if error.errno not in (errno.EADDRINUSE, errno.EACCES):
                raise
    last = min(wanted + PORTS_TRIED, 65_536) - 1
    raise Error(kind="ports.taken", where="RAFTVIZ_PORT", first=str(wanted), last=str(last))


EVERYWHERE = ("0.0.0.0", "::")
"""Wildcard hosts, which listen on every interface."""

_IN_A_CONTAINER = (Path("/.dockerenv"), Path("/run/.containerenv"))

_VIRTUAL = re.compile(
    r"docker|\bbr-|veth|virbr|vmnet|vbox|virtualbox|vmware|vethernet|\bwsl|hyper-v"
    r"|\butun|\btun|\btap|\bwg|\bzt|tailscale|podman|cni|flannel",
    re.IGNORECASE,
)
"""Names of virtual machine, container and tunnel interfaces, which a class on the local network
cannot reach.
"""


def addresses(
    host: str, adapters: Iterable[Any] | None = None, contained: bool | None = None
) -> list[str]:
    """Return the IP addresses at which a server listening on `host` is reachable, most likely
    first.

    A specific `host` is returned as is. For a wildcard, the addresses come from `adapters`, by
    default this machine's. The loopback address is returned if there is no network, or if
    `contained` says that the server is in a container whose only address is unreachable from
    outside.
    """
    if host not in EVERYWHERE:
        return [host]
    found: list[tuple[bool, bool, str]] = []
    for adapter in ifaddr.get_adapters() if adapters is None else adapters:
        virtual = _VIRTUAL.search(f"{adapter.name} {adapter.nice_name}") is not None
        for each in adapter.ips:
            address = ip_address(each.ip if isinstance(each.ip, str) else each.ip[0])
            newer = isinstance(address, IPv6Address)
            if (
                not address.is_loopback
                and not address.is_link_local
                and (host == "::" or not newer)
            ):
                found.append((virtual, newer, str(address)))
    found.sort(key=lambda each: each[:2])
    if contained is None:
        contained = any(mark.exists() for mark in _IN_A_CONTAINER)
    if not found or (contained and len({newer for _, newer, _ in found}) == len(found)):
        return ["127.0.0.1" if host == "0.0.0.0" else "::1"]
    return [address for _, _, address in found]


def url(address: str, port: int) -> str:
    """Return the HTTP URL for an IP address and port."""
    return f"http://[{address}]:{port}" if ":" in address else f"http://{address}:{port}"


WANTED_HANDLES = 8192
"""Target file descriptor limit: enough for all clients, and within what macOS allows."""

CONNECTIONS = 3 / 4
"""Fraction of file descriptors for connections. The rest are for serving files and rejecting
connections.
"""

CLIENTS = 2 / 3
"""Fraction of connections for long-lived room clients. The rest are for page loads."""

REFUSED_AT_ONCE = 8

SELECT_HANDLES = 512
"""Maximum number of sockets that `select` supports on Windows."""

SETTLED_SECONDS = 1.0
"""A connection that has been idle this long may be closed to make room."""

PAUSE_SECONDS = 0.1
TOLD_SECONDS = 60.0

_LISTENER_GONE = (errno.EBADF, errno.EINVAL, errno.ENOTSOCK)
_NO_HANDLE = (errno.EMFILE, errno.ENFILE, errno.ENOBUFS, errno.ENOMEM)

_log = logging.getLogger("raftviz.http")


def handles() -> int:
    """Raise the process's open-file limit as far as is useful, and return the limit."""
    if sys.platform == "win32":
        return SELECT_HANDLES
    import resource

    soft, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    for wanted in (WANTED_HANDLES, WANTED_HANDLES // 2, WANTED_HANDLES // 4):
        if soft != resource.RLIM_INFINITY and soft < wanted:
            most = wanted if hard == resource.RLIM_INFINITY else min(wanted, hard)
            with suppress(OSError, ValueError):  # macOS has a lower limit than it reports.
                resource.setrlimit(resource.RLIMIT_NOFILE, (most, hard))
                return most
    return WANTED_HANDLES if soft == resource.RLIM_INFINITY else min(soft, WANTED_HANDLES)


@dataclass(slots=True, eq=False)
class _Connection:
    """An open connection. `idle` is the time it became idle, or None during a request."""

    client: Any
    idle: float | None


class BoundedListener:
    """Listening socket wrapper whose `accept` limits open connections and survives transient
    errors.

    `most` is the connection limit, and `full` is the text of the 503 response when all connections
    are busy. `start` spawns a background task.
    """

    def __init__(
        self,
        listener: socket.socket,
        most: int,
        full: str,
        clock: Callable[[], float],
        sleep: Callable[[float], None],
        start: Callable[..., Any],
    ) -> None:
        self._listener = listener
        self._most = most
        self._full = _answer(full)
        self._clock = clock
        self._sleep = sleep
        self._start = start
        self._connections: dict[tuple[str, str], _Connection] = {}
        self._refusing = 0
        self._told_until = 0.0

    def __getattr__(self, name: str) -> Any:
        """Delegate all other attributes to the wrapped socket."""
        return getattr(self._listener, name)

    def accept(self) -> tuple[socket.socket, Any]:
        """Return the next connection that fits within the limit, and its peer address."""
        while True:
            try:
                client, address = self._listener.accept()
            except OSError as error:
                if error.errno in _LISTENER_GONE:
                    raise
                if error.errno in _NO_HANDLE:
                    self._tell("no file handle is left for a new connection")
                    self._forget_closed()
                    self._end_idle(0.0)
                if error.errno != errno.ECONNABORTED:
                    self._sleep(PAUSE_SECONDS)
                continue
            if self._make_place():
                self._connections[str(address[0]), str(address[1])] = _Connection(
                    client, self._clock()
                )
                return client, address
            self._tell(f"refused a connection: {self._most} are in use")
            self._refuse(client)

    def watched(self, app: Callable[..., Iterable[bytes]]) -> Callable[..., Iterable[bytes]]:
        """Wrap a WSGI application so that the listener can track which connections are busy."""

        def watched(environ: dict[str, Any], start_response: Any) -> Iterable[bytes]:
            connection = self._connections.get((environ["REMOTE_ADDR"], environ["REMOTE_PORT"]))
            if connection is not None:
                connection.idle = None
                tell_when_answered(environ, self._answered, connection)
            return app(environ, start_response)

        return watched

    def _answered(self, _environ: dict[str, Any], connection: _Connection) -> None:
        connection.idle = self._clock()

    def _make_place(self) -> bool:
        """Wait until the connection count is below the limit. Return False if every connection is
        busy.
        """
        while len(self._connections) >= self._most:
            self._forget_closed()
            if len(self._connections) < self._most or self._end_idle(SETTLED_SECONDS):
                break
            if all(each.idle is None for each in self._connections.values()):
                return False
            self._sleep(PAUSE_SECONDS)
        return True

    def _forget_closed(self) -> None:
        for key in [key for key, each in self._connections.items() if each.client.fileno() == -1]:
            del self._connections[key]

    def _end_idle(self, seconds: float) -> bool:
        """Close a few of the connections that have been idle longest, for at least `seconds`.
        Return whether any were.
        """
        before = self._clock() - seconds
        idle = sorted(
            (each.idle, key)
            for key, each in self._connections.items()
            if each.idle is not None and each.idle <= before
        )
        for _, key in idle[: 1 + self._most // 20]:
            with suppress(OSError):  # The connection's task sees EOF and closes the socket.
                self._connections.pop(key).client.shutdown(socket.SHUT_RDWR)
        return bool(idle)

    def _refuse(self, client: Any) -> None:
        if self._refusing >= REFUSED_AT_ONCE:
            client.close()
            return
        self._refusing += 1
        self._start(self._say_full, client)

    def _say_full(self, client: Any) -> None:
        """Send a 503 response and close the connection. Read the request first, or the browser
        ignores the response.
        """
        try:
            client.settimeout(SETTLED_SECONDS)
            with suppress(OSError):
                client.recv(65_536)
                client.sendall(self._full)
                client.shutdown(socket.SHUT_WR)
                client.recv(65_536)
        finally:
            client.close()
            self._refusing -= 1

    def _tell(self, words: str) -> None:
        """Log a warning once per burst, instead of once per connection."""
        now = self._clock()
        if now >= self._told_until:
            _log.warning("%s", words)
        self._told_until = now + TOLD_SECONDS


def _answer(words: str) -> bytes:
    body = words.encode()
    head = (
        "HTTP/1.1 503 Service Unavailable\r\nContent-Type: text/plain; charset=utf-8\r\n"
        f"Content-Length: {len(body)}\r\nRetry-After: 10\r\nConnection: close\r\n\r\n"
    )
    return head.encode() + body

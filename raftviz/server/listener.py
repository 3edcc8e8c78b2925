"""The socket at which the server listens: at the port that is wanted, or the next one that is free.

Under which addresses others in the network find this machine: read from its interfaces, without asking anybody.

Taking connections: as many as there are file handles for, and no end whatever goes wrong with one.

The web server stops, and all rooms with it, when a connection cannot be taken: because the system is out of
file handles, or because a browser went away while it waited. So it takes them from a `BoundedListener`, which goes on.
Browsers keep connections open that they may need again; where there is no handle left for a new one, those
make place.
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
    """Return a socket that listens at `wanted`, or at the next port after it that is free; for 0 at any.

    From then on the port is ours alone: to look first and listen later would give one port to two servers
    that start together. Raises Error when `host` is no address of this machine, or no port is free.
    """
    for port in range(wanted, min(wanted + PORTS_TRIED, 65_536)):
        try:
            family, _, _, _, place = socket.getaddrinfo(host, port, type=socket.SOCK_STREAM)[0]
            listener = socket.socket(family, socket.SOCK_STREAM)
            try:
                if os.name == "posix":
                    listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
                if host == "::":  # On some systems that would leave out IPv4.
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
"""Hosts that stand for every address of this machine."""

_IN_A_CONTAINER = (Path("/.dockerenv"), Path("/run/.containerenv"))

_VIRTUAL = re.compile(
    r"docker|\bbr-|veth|virbr|vmnet|vbox|virtualbox|vmware|vethernet|\bwsl|hyper-v"
    r"|\butun|\btun|\btap|\bwg|\bzt|tailscale|podman|cni|flannel",
    re.IGNORECASE,
)
"""Names of interfaces that lead to machines within this one, or through a tunnel: nobody in the room is there."""


def addresses(
    host: str, adapters: Iterable[Any] | None = None, contained: bool | None = None
) -> list[str]:
    """Return where a server that listens at `host` is found, the likeliest first; `host` itself where that is
    one address, and this very machine where there is no network.

    `adapters` are this machine's. A container that is `contained` in a network of its own has one address,
    which leads nowhere from outside; its port is found at the machine around it.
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
    """Return an address as browsers write it."""
    return f"http://[{address}]:{port}" if ":" in address else f"http://{address}:{port}"


WANTED_HANDLES = 8192
"""More than all clients need, and no more than macOS lets a process have."""

CONNECTIONS = 3 / 4
"""The share of all handles for connections; the rest is for files that are sent, and for refusing more."""

CLIENTS = 2 / 3
"""The share of all connections for rooms, which keep theirs; the rest is for opening pages."""

REFUSED_AT_ONCE = 8

SELECT_HANDLES = 512
"""What Python can wait for at once on Windows."""

SETTLED_SECONDS = 1.0
"""A connection on which nothing was asked for so long is not about to be used."""

PAUSE_SECONDS = 0.1
TOLD_SECONDS = 60.0

_LISTENER_GONE = (errno.EBADF, errno.EINVAL, errno.ENOTSOCK)
_NO_HANDLE = (errno.EMFILE, errno.ENFILE, errno.ENOBUFS, errno.ENOMEM)

_log = logging.getLogger("raftviz.http")


def handles() -> int:
    """Return how many files this process may have open, after raising that as far as is useful."""
    if sys.platform == "win32":
        return SELECT_HANDLES
    import resource

    soft, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    for wanted in (WANTED_HANDLES, WANTED_HANDLES // 2, WANTED_HANDLES // 4):
        if soft != resource.RLIM_INFINITY and soft < wanted:
            most = wanted if hard == resource.RLIM_INFINITY else min(wanted, hard)
            with suppress(OSError, ValueError):  # macOS has a bound that it does not tell.
                resource.setrlimit(resource.RLIMIT_NOFILE, (most, hard))
                return most
    return WANTED_HANDLES if soft == resource.RLIM_INFINITY else min(soft, WANTED_HANDLES)


@dataclass(slots=True, eq=False)
class _Connection:
    """An open connection: since when nothing is asked on it; None while something is."""

    client: Any
    idle: float | None


class BoundedListener:
    """A listening socket for the web server: `accept` bounds connections and survives what fails.

    `most` is how many may be open; `full` is what a browser reads where all of them are in use. `clock`,
    `sleep` and `start` (of a task) are the server's.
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
        """All else is the listener's."""
        return getattr(self._listener, name)

    def accept(self) -> tuple[socket.socket, Any]:
        """Return the next connection that there is place for, and where it comes from."""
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
        """Return the application such that the listener knows which connections are in use."""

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
        """Wait until fewer than `most` connections are open; False where all of them are in use."""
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
        """End the connections on which nothing was asked for longest, a few at once, if that is so long."""
        before = self._clock() - seconds
        idle = sorted(
            (each.idle, key)
            for key, each in self._connections.items()
            if each.idle is not None and each.idle <= before
        )
        for _, key in idle[: 1 + self._most // 20]:
            with suppress(OSError):  # Its task sees the end, and closes it.
                self._connections.pop(key).client.shutdown(socket.SHUT_RDWR)
        return bool(idle)

    def _refuse(self, client: Any) -> None:
        if self._refusing >= REFUSED_AT_ONCE:
            client.close()
            return
        self._refusing += 1
        self._start(self._say_full, client)

    def _say_full(self, client: Any) -> None:
        """Read what a browser asks, as it would not read the answer otherwise, and answer."""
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
        """Write a line into the log, but not one for each connection."""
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

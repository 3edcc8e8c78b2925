"""The socket at which the server listens: at the port that is wanted, or the next one that is free."""

from __future__ import annotations

import errno
import os
import socket
from contextlib import suppress

from raftviz.errors import Error, shown
from raftviz.server.core.settings import HOST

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

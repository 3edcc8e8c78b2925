"""Graceful shutdown: finish queued requests, notify the clients and close the storage."""

from __future__ import annotations

import logging
import os
import signal
import socket
import sys
import time
from contextlib import suppress
from types import FrameType

from raftviz.errors import Error
from raftviz.server.manager.readiness import Readiness
from raftviz.server.manager.registry import RoomRegistry
from raftviz.server.wire.broadcasts import SocketServer, notice

DRAIN_SECONDS = 5.0
NOTICE_SECONDS = 0.1
"""Time allowed for the shutdown notice to be sent."""

_log = logging.getLogger("raftviz.rooms")


def shut_down_on_signal(socketio: SocketServer, rooms: RoomRegistry, readiness: Readiness) -> None:
    """Wait for SIGINT or SIGTERM, then shut down gracefully. A second signal exits immediately."""
    wake_reader, wake_writer = socket.socketpair()
    signals: list[int] = []

    def on_signal(number: int, _frame: FrameType | None) -> None:
        """Wake the shutdown task.

        A signal handler can interrupt any code, so it must do no more than that.
        """
        if signals:
            os._exit(1)
        signals.append(number)
        wake_writer.send(b".")

    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, on_signal)
    wake_reader.recv(1)
    readiness.mark_stopping()
    deadline = time.monotonic() + DRAIN_SECONDS
    while rooms.busy and time.monotonic() < deadline:
        socketio.sleep(0.01)
    if len(rooms):
        kind = "ending.kept" if rooms.disk else "ending"
        socketio.emit("notice", notice("info", Error(kind=kind)), ignore_queue=True)
        socketio.sleep(NOTICE_SECONDS)
    if rooms.disk:
        if len(rooms):
            where = (
                "are left to the other processes" if rooms.shared else "are kept for the next start"
            )
            _log.info("%d rooms %s", len(rooms), where)
        rooms.disk.close()
    if sys.stdout.isatty():
        with suppress(OSError):  # The terminal may have closed.
            sys.stdout.write("\n")  # after the ^C
            sys.stdout.flush()
    os._exit(0)

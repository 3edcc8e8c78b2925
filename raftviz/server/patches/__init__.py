"""Patches to the internals of eventlet, python-engineio and python-socketio.

These libraries trust network input more than a public server can. Each patch explains why it is
needed. `pyproject.toml` allows only the minor versions that the patches were tested with, and
`tests/server/test_patches.py` lists the patches to review when library code changes.

eventlet's own monkey patching is in the top-level `app.py`, because it must precede all other
imports. `core/startup.py` also hides packages from python-socketio, and
`storage/redis_connections.py` overrides a private method of redis-py.
"""

from raftviz.server.patches.connections import (
    call_after_response,
    connection_of,
    end_connection,
    has_client_left,
    send_bytes,
    unread_packets,
)
from raftviz.server.patches.inbox import queue_packets
from raftviz.server.patches.packets import WirePacket, guard_packets
from raftviz.server.patches.shared_frames import SharedFrames
from raftviz.server.patches.websockets import OVERSIZE, guard_websockets

__all__ = [
    "OVERSIZE",
    "SharedFrames",
    "WirePacket",
    "call_after_response",
    "connection_of",
    "end_connection",
    "guard_packets",
    "guard_websockets",
    "has_client_left",
    "queue_packets",
    "send_bytes",
    "unread_packets",
]

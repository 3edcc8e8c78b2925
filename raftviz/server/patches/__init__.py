"""All that relies on how eventlet, python-engineio and python-socketio are made inside, and nothing else does.

They trust what comes over the wire more than a server can that is open to anyone. Each patch says why it is
needed. They were read as `requirements.txt` names them: eventlet 0.41.3, python-engineio 4.15.1 and
python-socketio 5.18.1. `tests/server/test_patches.py` names the patches to look at again when one of their parts
has changed.

One more is in `app.py`, as it has to come before all imports: eventlet's own patch of the standard library.
"""

from raftviz.server.patches.connections import (
    connection_of,
    end_connection,
    guard_closed_sessions,
    send_bytes,
    tell_when_answered,
    unread_packets,
)
from raftviz.server.patches.packets import WirePacket, guard_packets
from raftviz.server.patches.shared_frames import SharedFrames
from raftviz.server.patches.websockets import OVERSIZE, guard_websockets

__all__ = [
    "OVERSIZE",
    "SharedFrames",
    "WirePacket",
    "connection_of",
    "end_connection",
    "guard_closed_sessions",
    "guard_packets",
    "guard_websockets",
    "send_bytes",
    "tell_when_answered",
    "unread_packets",
]

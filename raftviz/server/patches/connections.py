"""What the server has to know of a connection, and do to it, that the libraries offer nobody."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from typing import Any
from urllib.parse import parse_qs

from engineio.packet import MESSAGE, Packet


def connection_of(server: Any, client: str) -> str:
    """Return the id under which Engine.IO knows a client of the Socket.IO server."""
    return str(server.manager.eio_sid_from_sid(client, "/"))


def unread_packets(server: Any, connections: Mapping[str, str]) -> dict[str, int]:
    """Return how many packets each client has not read yet, of those that are still there; `connections` has the
    connection of each.

    Engine.IO keeps them all, so one client that does not read would fill the memory.
    """
    sockets = server.eio.sockets
    return {
        client: sockets[connection].queue.qsize()
        for client, connection in connections.items()
        if connection in sockets
    }


def send_bytes(server: Any, connections: Iterable[str], data: bytes) -> None:
    """Send the same bytes to many connections, as one message of a websocket each.

    Socket.IO would announce them in a message of their own, which doubles the work for a class of hundreds.
    """
    for connection in connections:
        if connection in server.eio.sockets:
            # Never share a binary packet. It caches its first encoding, but a WebSocket needs raw
            # bytes and long polling needs base64.
            server.eio.send_packet(connection, Packet(MESSAGE, data))


def guard_closed_sessions(server: Any) -> None:
    """Respond with 400 to a request for a closed session, as for an unknown one.

    Engine.IO removes closed sessions lazily and raises `KeyError` on a POST to one it still holds.
    """
    engine = server.eio
    handle = engine.handle_request

    def handle_request(environ: dict[str, Any], start_response: Callable[..., Any]) -> Any:
        for sid in parse_qs(environ.get("QUERY_STRING", "")).get("sid", ()):
            if sid in engine.sockets and engine.sockets[sid].closed:
                del engine.sockets[sid]
        return handle(environ, start_response)

    engine.handle_request = handle_request


def end_connection(server: Any, connection: str) -> None:
    """End a client's connection without waiting for it to read what is queued, as `disconnect` would."""
    sock = server.eio.sockets.get(connection)
    if sock is not None:
        sock.close(wait=False, abort=True, reason=server.eio.reason.SERVER_DISCONNECT)


def tell_when_answered(environ: dict[str, Any], told: Callable[..., object], about: object) -> None:
    """Call `told(environ, about)` once the request of a WSGI environment has been answered in full.

    The application ends before its answer is sent, so it cannot see that by itself.
    """
    environ["eventlet.posthooks"].append((told, (about,), {}))

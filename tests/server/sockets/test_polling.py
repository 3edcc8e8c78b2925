"""HTTP long polling, which pages use after a lost connection and behind some proxies."""

import base64
import json
from contextlib import closing
from typing import Any

import pytest
import requests

from raftviz.server.core.limits import Limits
from tests.server.process import DEADLINE, RUN_APP, RawSocket, Server

pytestmark = pytest.mark.slow

CLOSE, PING, PONG, CONNECT = "1", "2", "3", "40"
SEPARATOR = "\x1e"
MAX_PACKETS = int(Limits().messages_burst) + Limits().queued_messages

SHORT_PENALTIES = f"""
from raftviz.server.sockets import dispatch
dispatch.MAX_PENALTY_SECONDS = 0.001
{RUN_APP}
"""
"""Script for a server that hardly delays the messages that exceed the rate limit."""


class PollingClient:
    """An Engine.IO client that sends an HTTP request only when the test asks for one."""

    def __init__(self, server: Server) -> None:
        self._url = f"{server.url}/socket.io/?EIO=4&transport=polling"
        handshake = requests.get(self._url, timeout=DEADLINE)
        self._url += f"&sid={json.loads(handshake.text[1:])['sid']}"
        self.post(CONNECT).raise_for_status()

    def post(self, packet: str | bytes) -> requests.Response:
        """Send one packet."""
        return requests.post(self._url, data=packet, timeout=DEADLINE)

    def receive(self, prefix: str) -> str:
        """Poll until a packet starts with `prefix`, and return the rest of that packet."""
        while True:
            response = requests.get(self._url, timeout=DEADLINE)
            response.raise_for_status()
            packets = response.text.split(SEPARATOR)
            if PING in packets:
                self.post(PONG)
            for packet in packets:
                if packet.startswith(prefix):
                    return packet.removeprefix(prefix)


def request(name: str, **payload: Any) -> str:
    """Encode a Socket.IO event that asks for acknowledgment 1."""
    return "421" + json.dumps([name, payload])


def receive(client: RawSocket, prefix: str | bytes) -> Any:
    """Return the next WebSocket message that has the type of `prefix` and starts with it."""
    while True:
        message: Any = client.socket.recv()
        if message == PING:
            client.socket.send(PONG)
        elif type(message) is type(prefix) and message.startswith(prefix):
            return message.removeprefix(prefix)


def test_polling_client_gets_a_frame_already_sent_over_a_websocket(server: Server) -> None:
    with closing(RawSocket(server)) as presenter:
        presenter.socket.send(request("open", protocol=1, sandbox={"nodes": 3}, packed=True))
        (opened,) = json.loads(receive(presenter, "431"))
        viewer = PollingClient(server)
        viewer.post(request("open", protocol=1, room=opened["room"], packed=True))
        viewer.receive("431")

        presenter.socket.send(request("do", command={"crash": "node1"}))
        frame = receive(presenter, b"")

        assert base64.b64decode(viewer.receive("b")) == frame
        viewer.post(CLOSE)


def test_post_to_a_closed_session_is_a_bad_request(server: Server) -> None:
    client = PollingClient(server)
    assert client.post(CLOSE).status_code == 200
    assert client.post(PONG).status_code == 400


def burst(count: int) -> str:
    """Encode `count` requests as one payload, with acknowledgments numbered from 1."""
    return SEPARATOR.join(f'42{number}["pause",{{}}]' for number in range(1, count + 1))


def test_largest_request_is_answered_to_its_last_message() -> None:
    server = Server(port=0, script=SHORT_PENALTIES)
    try:
        client = PollingClient(server)
        assert client.post(burst(MAX_PACKETS)).status_code == 200
        client.receive(f"43{MAX_PACKETS}[")
    finally:
        server.stop()
    assert not any("Traceback" in line for line in server.lines())


def test_too_many_packets_are_logged_once(server: Server) -> None:
    client, before = PollingClient(server), len(server.lines())
    client.post(SEPARATOR.join(["42[]"] * 1000))
    server.wait_for_line("Too many packets", after=before)
    assert len(server.lines()[before:]) == 1
    other = PollingClient(server)
    other.post(request("open", protocol=1, sandbox={"nodes": 3}))
    assert json.loads(other.receive("431"))[0]["ok"]
    other.post(CLOSE)


@pytest.mark.parametrize(
    "body",
    [burst(MAX_PACKETS + 1), b"\xff", "x", "9"],
    ids=["too many", "not UTF-8", "not a packet", "unknown type"],
)
def test_bad_request_gets_an_error_and_closes_the_connection(
    server: Server, body: str | bytes
) -> None:
    client = PollingClient(server)
    assert client.post(body).status_code == 400
    assert client.post(PONG).status_code == 400

"""A client that joins a room of another process is not removed by an earlier departure or lapse."""

import pytest

from tests.server.process import RUN_APP, Client, Server
from tests.server.redis_helpers import RedisServer

pytestmark = pytest.mark.integration

CHECK_DURING_EACH_REQUEST = f"""
from raftviz.server.sockets.relay import Relay
forward = Relay._forward

def forward_then_report(self, *arguments):
    response = forward(self, *arguments)
    self._report_departures(set())
    return response

Relay._forward = forward_then_report
{RUN_APP}
"""
"""Script for a server that reports departures just before each forwarded request returns."""

HOLD_DEPARTURES_UNTIL_A_JOIN = f"""
import threading
from raftviz.server.sockets.relay import Relay
from raftviz.server.sockets.rpc import RpcEndpoint
enter, notify, joining = Relay._enter_remote, RpcEndpoint.notify, threading.Event()

def announce_and_enter(*arguments):
    joining.set()
    return enter(*arguments)

def notify_late(*arguments):
    joining.clear()
    print("departures held")
    joining.wait()
    notify(*arguments)
    print("departures sent")

Relay._enter_remote, RpcEndpoint.notify = announce_and_enter, notify_late
{RUN_APP}
"""
"""Script for a server whose report of departures is still being sent when the next client joins."""

CHECK_AFTER_THE_FIRST_ATTEMPT = f"""
from raftviz.server.sockets.relay import Relay
try_locally, attempts = Relay._try_locally, []

def count_and_try(*arguments):
    attempts.append(arguments)
    return try_locally(*arguments)

def after_a_check(method):
    def check_and_call(self, *arguments):
        if attempts:
            self._check_peers(False)
        return method(self, *arguments)
    return check_and_call

Relay._watch = lambda self: None
Relay._try_locally, Relay.handle = after_a_check(count_and_try), after_a_check(Relay.handle)
{RUN_APP}
"""
"""Script for a server whose first liveness check comes after a client's first attempt to join."""


@pytest.fixture(scope="module")
def store(tmp_path_factory):
    running = RedisServer(tmp_path_factory.mktemp("redis"))
    yield running
    running.stop()


@pytest.fixture
def connect(store, request):
    def start_server_and_client(script=RUN_APP):
        server = Server(port=0, script=script, RAFTVIZ_REDIS_URL=store.url, RAFTVIZ_LEASE="60")
        request.addfinalizer(server.stop)
        client = Client(server)
        request.addfinalizer(client.close)
        return server, client

    return start_server_and_client


@pytest.fixture
def room(connect):
    _, owner = connect()
    opened = owner.open(sandbox={"nodes": 3})
    return {"room": opened["room"], "token": opened["token"]}


def test_queued_departure_does_not_remove_a_client_that_is_rejoining(connect, room):
    _, client = connect(CHECK_DURING_EACH_REQUEST)
    client.open(**room)
    client.open(**room)
    client.request_ok("do", {"command": {"crash": "node1"}})


def test_rejoining_does_not_overtake_a_departure_that_is_being_sent(connect, room):
    server, client = connect(HOLD_DEPARTURES_UNTIL_A_JOIN)
    client.open(**room)
    client.open(sandbox={"nodes": 3})
    server.wait_for_line("departures held")
    client.open(**room)
    server.wait_for_line("departures sent")
    client.request_ok("do", {"command": {"crash": "node1"}})


def test_client_that_joins_before_the_first_liveness_check_stays_connected(connect, room):
    _, client = connect(CHECK_AFTER_THE_FIRST_ATTEMPT)
    client.open(**room)
    client.request_ok("do", {"command": {"crash": "node1"}})
    assert client.connected

"""Clients that may have missed a frame are resynchronized, and /readyz reports the outage."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import ExitStack, closing
from dataclasses import dataclass
from pathlib import Path

import pytest

from raftviz.server.storage.redis import RedisClient
from raftviz.server.storage.redis_errors import UNREACHABLE, Failure
from tests.campaigns import slow
from tests.server.process import DEADLINE, Client, Server
from tests.server.redis_helpers import FREQUENT_ECHOES, Page, RedisServer, readiness
from tests.server.tcp_proxy import TcpProxy

pytestmark = pytest.mark.integration

WRITE = {"command": {"write": {"key": "k", "value": 1, "to": "node2"}}}
FRAME_SUBSCRIPTION = b"SUBSCRIBE\r\n$7\r\nraftviz\r\n"
LONG_LEASE = "60"
"""Leases do not expire during these tests, so their expiry cannot be what heals a room."""


@dataclass
class Deployment:
    """Two processes, each of which reaches Redis through its own proxy."""

    redis: RedisServer
    proxies: list[TcpProxy]
    servers: list[Server]


@pytest.fixture(scope="module")
def deployment(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Deployment]:
    with ExitStack() as stack:
        redis = RedisServer(tmp_path_factory.mktemp("redis"))
        stack.callback(redis.stop)
        running = Deployment(redis, [], [])
        for port in (5760, 5770):
            proxy = TcpProxy(redis.port)
            stack.callback(proxy.close)
            url = f"redis://localhost:{proxy.port}/0"
            server = Server(
                script=FREQUENT_ECHOES, port=port, RAFTVIZ_REDIS_URL=url, RAFTVIZ_LEASE=LONG_LEASE
            )
            stack.callback(server.stop)
            running.proxies.append(proxy)
            running.servers.append(server)
        yield running


class Lecture:
    """A room with its teacher at the first process and a student at the second."""

    def __init__(self, deployment: Deployment) -> None:
        self._proxies = deployment.proxies
        self._servers = servers = deployment.servers
        maker = Client(servers[0])
        room = maker.open(sandbox={"nodes": 3})
        self.teacher = Page(servers[0], room["room"], room["token"])
        self.student = Page(servers[1], room["room"])
        maker.close()

    def assert_student_catches_up(self) -> None:
        """Assert that the student is disconnected, then has every event and receives new ones."""
        first = self.student.client
        assert first and self.teacher.client
        first.wait_for(lambda: not first.connected, "the disconnect")
        for proxy, server in zip(self._proxies, self._servers):
            proxy.wait_until_abandoned()
            wait_until_ready(server)
        self.teacher.enter(self._servers[0])
        self.student.enter(self._servers[1])
        self.teacher.client.request_ok("do", WRITE)
        everything = self.teacher.client.request_ok("resync", {"branch": "main", "have": 0})
        while self.student.collect_events(whole=False) != everything["events"]:
            client, seen = self.student.client, len(self.student.events)
            assert client
            client.wait_for(
                lambda client=client, seen=seen: (
                    not client.connected or len(self.student.collect_events(whole=False)) > seen
                ),
                "the new events",
            )
            if not client.connected:  # Both processes may have noticed the outage.
                self.student.enter(self._servers[1])


@pytest.fixture
def lecture(deployment: Deployment) -> Iterator[Lecture]:
    running = Lecture(deployment)
    yield running
    running.teacher.close()
    running.student.close()


def wait_until_ready(server: Server) -> None:
    seen = len(server.lines())
    while readiness(server):
        server.wait_for_line("available again", max(seen - 1, 0))
        seen = len(server.lines())


def test_frame_that_could_not_be_published(deployment: Deployment, lecture: Lecture) -> None:
    deployment.proxies[0].cut_at = b"raftviz:frame"
    assert lecture.teacher.client
    lecture.teacher.client.request_ok("do", WRITE)
    lecture.assert_student_catches_up()


def test_frame_subscription_cut_by_redis(deployment: Deployment, lecture: Lecture) -> None:
    deployment.proxies[1].cut(FRAME_SUBSCRIPTION)
    lecture.assert_student_catches_up()


@pytest.mark.parametrize("which", [FRAME_SUBSCRIPTION, slow(b"SUBSCRIBE")])
def test_process_with_a_silently_dead_subscription_is_not_ready(
    which: bytes, deployment: Deployment, lecture: Lecture
) -> None:
    proxy, server = deployment.proxies[1], deployment.servers[1]
    seen = len(server.lines())
    # Commands must keep working, even on new connections, or they would report an outage too.
    proxy.refusing = which
    try:
        proxy.silence(which)
        assert lecture.teacher.client
        lecture.teacher.client.request_ok("do", WRITE)
        server.wait_for_line("no echo arrived", seen)
        assert readiness(server) == "rooms.away"
    finally:
        proxy.refusing = None
    lecture.assert_student_catches_up()


@pytest.mark.slow
def test_all_connections_die_silently(deployment: Deployment, lecture: Lecture) -> None:
    seen = [len(server.lines()) for server in deployment.servers]
    for proxy in deployment.proxies:
        proxy.silence()
    for server, start in zip(deployment.servers, seen):
        server.wait_for_line("cannot reach Redis", start)
    lecture.assert_student_catches_up()


def test_idle_connections_are_replaced_when_a_subscription_fails(deployment: Deployment) -> None:
    with closing(TcpProxy(deployment.redis.port)) as proxy:
        client = RedisClient(f"redis://127.0.0.1:{proxy.port}/0", lease=60)
        assert client.execute("PING")
        proxy.silence()
        client.report_subscription("raftviz", Failure(UNREACHABLE))
        assert client.execute("PING")


@pytest.mark.slow
def test_join_is_retried_if_the_owner_missed_it(deployment: Deployment, lecture: Lecture) -> None:
    deployment.proxies[0].silence(b"SUBSCRIBE\r\n$27\r\nraftviz:to:")
    late = Client(deployment.servers[1])
    response = late.start_request("open", {"protocol": 1, **lecture.student.open_params})
    assert response()["ok"]
    late.close()


@pytest.mark.slow
def test_failover_is_followed_while_the_old_primary_stays_up(
    deployment: Deployment, lecture: Lecture, tmp_path: Path
) -> None:
    old, new = deployment.redis, RedisServer(tmp_path)
    try:
        old.client.config_set("repl-diskless-sync-delay", 0)
        new.client.replicaof("127.0.0.1", old.port)
        old.client.set("replicated", 1)
        assert old.client.wait(1, round(DEADLINE * 1000)) == 1
        new.client.replicaof("NO", "ONE")
        for proxy in deployment.proxies:
            proxy.target = new.port
        old.client.replicaof("127.0.0.1", new.port)
        lecture.assert_student_catches_up()
        assert new.client.pubsub_numsub("raftviz") == [(b"raftviz", 2)]
    finally:
        old.client.replicaof("NO", "ONE")
        for proxy in deployment.proxies:
            proxy.target = old.port
        new.stop()

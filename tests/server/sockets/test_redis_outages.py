"""Clients that may have missed a frame are resynchronized, and /readyz reports the outage.

Each test has its own processes, which run a liveness check only when the test asks for one.
"""

import signal
from collections.abc import Iterator
from contextlib import ExitStack, closing
from pathlib import Path

import pytest

from raftviz.i18n.errors import format_error
from raftviz.server.storage.redis_errors import UNREACHABLE, Failure
from tests.campaigns import swept
from tests.server.process import DEADLINE, Client
from tests.server.redis_helpers import (
    ControlledServer,
    Page,
    RedisServer,
    assert_caught_up,
    open_client,
    readiness,
    settle,
)
from tests.server.tcp_proxy import TcpProxy

pytestmark = pytest.mark.integration

WRITE = {"command": {"write": {"key": "k", "value": 1, "to": "node2"}}}
FRAME_SUBSCRIPTION = b"SUBSCRIBE\r\n$7\r\nraftviz\r\n"
EVERY_COMMAND = b"\r\n"


class Lecture:
    """A room with its teacher at the process that owns it, and a student at a peer.

    Each process reaches Redis through its own proxy.
    """

    def __init__(self, redis: RedisServer, stack: ExitStack) -> None:
        self.proxies = [stack.enter_context(closing(TcpProxy(redis.port))) for _ in range(2)]
        self.servers: list[ControlledServer] = []
        for proxy in self.proxies:
            server = ControlledServer(f"redis://localhost:{proxy.port}/0")
            stack.callback(server.stop, signal.SIGKILL)  # A shutdown would wait for a dead Redis.
            server.hold_checks()
            self.servers.append(server)
        self.owner, self.peer = self.servers
        self.owner_proxy, self.peer_proxy = self.proxies
        settle(*self.servers)
        with closing(Client(self.owner)) as maker:
            room = maker.open(sandbox={"nodes": 3, "seed": 5})
            self.teacher = Page(self.owner, room["room"], room["token"])
            stack.callback(self.teacher.close)
        self.student = Page(self.peer, room["room"])
        stack.callback(self.student.close)

    def assert_student_catches_up(self) -> None:
        """Assert that the student is disconnected, then has every event and receives new ones."""
        self.student.wait_for_disconnect()
        assert [readiness(server) for server in self.servers] == ["", ""]
        self.student.enter(self.peer)
        settle(*self.servers)  # No later check may disconnect the student again.
        self.teacher.client.request_ok("do", WRITE)
        assert_caught_up(self.teacher, self.student)


@pytest.fixture
def redis(tmp_path_factory: pytest.TempPathFactory) -> Iterator[RedisServer]:
    running = RedisServer(tmp_path_factory.mktemp("redis"))
    yield running
    running.stop()


@pytest.fixture
def lecture(redis: RedisServer) -> Iterator[Lecture]:
    with ExitStack() as stack:
        yield Lecture(redis, stack)


def wait_for_outage_notice(page: Page, kind: str, lasts: bool) -> None:
    def arrived() -> bool:
        notices = page.client.received("notice")
        return (kind, lasts) in [(notice["kind"], notice.get("lasts")) for notice in notices]

    page.client.wait_for(arrived, kind)


def test_frame_that_could_not_be_published(lecture: Lecture) -> None:
    lecture.owner_proxy.cut_at = b"raftviz:frame"
    lecture.teacher.client.request_ok("do", WRITE)
    lecture.owner.wait_for_line("cannot reach Redis")
    settle(lecture.owner)
    lecture.assert_student_catches_up()


def test_frame_subscription_cut_by_redis(lecture: Lecture) -> None:
    lecture.peer_proxy.cut(FRAME_SUBSCRIPTION)
    settle(lecture.peer)
    lecture.assert_student_catches_up()


@pytest.mark.parametrize("first", ["owner", "peer"])
def test_client_is_disconnected_after_possibly_missing_a_broadcast(
    first: str, lecture: Lecture, redis: RedisServer
) -> None:
    redis.client.client_kill_filter(_type="pubsub")
    for server in lecture.servers:
        server.flush()
    if first == "owner":
        lecture.owner.check()
        lecture.student.wait_for_disconnect()
    lecture.peer.check()
    lecture.assert_student_catches_up()


def test_client_that_has_rejoined_is_disconnected_when_the_owner_notices_a_loss(
    lecture: Lecture,
) -> None:
    for proxy, server in ((lecture.peer_proxy, lecture.peer), (lecture.owner_proxy, lecture.owner)):
        proxy.cut(b"SUBSCRIBE")
        settle(server)
        lecture.assert_student_catches_up()


@pytest.mark.parametrize("which", [FRAME_SUBSCRIPTION, swept(b"SUBSCRIBE")])
def test_process_with_a_silently_dead_subscription_is_not_ready(
    which: bytes, lecture: Lecture
) -> None:
    # Commands must keep working, even on new connections, or they would report an outage too.
    lecture.peer_proxy.refusing = which
    lecture.peer_proxy.silence(which)
    lecture.teacher.client.request_ok("do", WRITE)
    lecture.peer.wait_for_line("no echo arrived")
    assert readiness(lecture.peer) == "rooms.away"
    lecture.peer_proxy.refusing = None
    settle(lecture.peer)
    lecture.assert_student_catches_up()


def test_all_connections_die_silently(lecture: Lecture) -> None:
    for proxy in lecture.proxies:
        proxy.silence()
    for server in lecture.servers:
        server.wait_for_line("cannot reach Redis")
    settle(*lecture.servers)
    lecture.assert_student_catches_up()


def test_idle_connections_are_replaced_when_a_subscription_fails(redis: RedisServer) -> None:
    with closing(TcpProxy(redis.port)) as proxy:
        client = open_client(f"redis://127.0.0.1:{proxy.port}/0")
        assert client.execute("PING")
        proxy.silence()
        client.report_subscription("raftviz", Failure(UNREACHABLE))
        assert client.execute("PING")


def test_join_is_retried_if_the_owner_missed_it(lecture: Lecture) -> None:
    lecture.owner_proxy.silence_at = b'"name":"open"'
    with closing(Client(lecture.peer)) as late:
        late.open(**lecture.student.open_params)
    lecture.owner_proxy.wait_until_silenced()


def test_failover_is_followed_while_the_old_primary_stays_up(
    lecture: Lecture, redis: RedisServer, tmp_path: Path
) -> None:
    old, new = redis, RedisServer(tmp_path)
    try:
        old.client.config_set("repl-diskless-sync-delay", 0)
        new.client.replicaof("127.0.0.1", old.port)
        old.client.set("replicated", 1)
        assert old.client.wait(1, round(DEADLINE * 1000)) == 1
        new.client.replicaof("NO", "ONE")
        for proxy in lecture.proxies:
            proxy.target = new.port
        old.client.replicaof("127.0.0.1", new.port)
        for server in lecture.servers:
            server.check()  # The old primary refuses to renew the lease.
        settle(*lecture.servers)
        lecture.assert_student_catches_up()
        assert new.client.pubsub_numsub("raftviz") == [(b"raftviz", 2)]
    finally:
        new.stop()


@pytest.mark.parametrize(
    ("long", "first"),
    [(False, "owner"), swept(True, "owner"), swept(True, "peer")],
)
def test_room_rejects_commands_during_a_redis_outage_and_recovers(
    long: bool, first: str, lecture: Lecture, redis: RedisServer
) -> None:
    teacher, student = lecture.teacher, lecture.student
    teacher.client.request_ok("play", {"rate": 1})
    acknowledged = [teacher.client.request_ok("do", WRITE)]
    student.wait_for_frames(2)
    redis.stop()
    for server, page in zip(lecture.servers, (teacher, student)):
        server.check()
        wait_for_outage_notice(page, "rooms.away", lasts=True)
        assert page.client.error("do", WRITE)["kind"] in ("rooms.away", "room.moved")
    if long:
        redis.expire_leases()
    lecture.owner_proxy.refusing = EVERY_COMMAND
    redis.start()

    if first == "peer":
        settle(lecture.peer)
        student.wait_for_disconnect()
        student.enter(lecture.peer)
        lecture.peer.wait_for_line("took over the room")
        lecture.owner_proxy.refusing = None
        settle(*lecture.servers)
        teacher.wait_for_disconnect()
        teacher.enter(lecture.owner)
    else:
        lecture.owner_proxy.refusing = None
        settle(*lecture.servers)
        wait_for_outage_notice(teacher, "rooms.again", lasts=False)
        student.wait_for_disconnect()
        student.enter(lecture.peer)

    student.wait_for_frames(3)
    acknowledged.append(teacher.client.request_ok("do", WRITE))
    teacher.client.request_ok("pause")
    events = assert_caught_up(teacher, student)
    assert all(events[each["first"] - 1]["kind"] == "command" for each in acknowledged)


def test_pending_requests_get_an_error_when_redis_goes_down(
    lecture: Lecture, redis: RedisServer
) -> None:
    with closing(Client(lecture.peer)) as colleague:
        colleague.open(**lecture.teacher.open_params)
        answers = []
        for client, proxy, marker in (
            (lecture.teacher.client, lecture.owner_proxy, b"raftviz:log:"),
            (colleague, lecture.peer_proxy, b'"name":"do"'),
        ):
            proxy.silence_at = marker
            answers.append(client.start_request("do", WRITE))
            proxy.wait_until_silenced()
        redis.stop()
        assert [answer()["error"]["kind"] for answer in answers] == ["room.unsure", "rooms.away"]


def test_action_that_finds_redis_full_says_so_and_is_saved_later(
    lecture: Lecture, redis: RedisServer
) -> None:
    redis.client.config_set("maxmemory", 1)
    error = lecture.teacher.client.error("do", WRITE)
    assert error["kind"] == "room.unsure.why"
    assert format_error("redis.full", {}, "en") in error["message"]
    redis.client.config_set("maxmemory", 0)
    lecture.teacher.wait_for_frames(1)


def test_pending_relayed_request_fails_when_redis_goes_down(
    lecture: Lecture, redis: RedisServer
) -> None:
    lecture.owner_proxy.refusing = b"SUBSCRIBE"  # A new subscription would fail the request too.
    lecture.owner_proxy.silence_at = b"resync"
    answer = lecture.student.client.start_request("resync", {"branch": "main", "have": 0})
    lecture.owner_proxy.wait_until_silenced()
    lecture.peer.flush()
    redis.stop()
    lecture.peer.check()
    assert answer()["error"]["kind"] == "room.unsure"

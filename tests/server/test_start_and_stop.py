"""Starting and stopping the server process."""

import errno
import os
import signal
import socket
import subprocess
import sys
from pathlib import Path

import pytest
import requests

from raftviz.errors import Error
from raftviz.server import listener as listening
from raftviz.server.room.classroom import CODE_DIGITS
from tests.errors import is_error
from tests.server.network_helpers import token_url
from tests.server.process import DEADLINE, ROOT, RUN_APP, Client, Server

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGTERM])
def test_server_prints_its_address_and_link_and_exits_cleanly(number: int) -> None:
    server = Server(["app.py"], 5160)
    client = Client(server)
    client.open(sandbox={"nodes": 3})
    client.request_ok("play", {"rate": 1})
    link = token_url(server)
    assert server.lines() == [
        f"raftviz is running at http://127.0.0.1:{server.port} (press Ctrl-C to stop)",
        f"raftviz: to sign in as the teacher, use this private link: {link}",
    ]
    assert server.stop(number) == 0
    (last,) = [line for line in server.lines()[2:] if line]
    assert last.endswith("1 room saved for the next start")
    client.wait_for(lambda: not client.connected, "the end")
    client.close()


def start_after(setup: str, **environment: str) -> Server:
    """Start the server in an interpreter that first runs the statements in `setup`."""
    return Server(["-c", f"import signal\n{setup}\n{RUN_APP}"], port=0, **environment)


def test_closing_the_terminal_leaves_one_complete_file(tmp_path: Path) -> None:
    server = start_after("signal.signal(signal.SIGHUP, signal.SIG_DFL)", RAFTVIZ_DATA=str(tmp_path))
    client = Client(server)
    client.open(sandbox={"nodes": 3})
    server.process.send_signal(signal.SIGHUP)
    client.wait_for(lambda: client.received("notice") or not client.connected, "the notice")
    assert server.stop(signal.SIGHUP) == 0, "a second hangup does not abort the shutdown"
    client.close()
    files = {path.name for path in tmp_path.iterdir()}
    assert files == {f"rooms-{server.port}.sqlite3", "port", "teacher-key"}


def test_server_under_nohup_ignores_a_closed_terminal() -> None:
    server = start_after("signal.signal(signal.SIGHUP, signal.SIG_IGN)")
    server.process.send_signal(signal.SIGHUP)
    client = Client(server)
    client.open(sandbox={"nodes": 3})
    client.close()
    assert server.stop() == 0


SIGNAL_FROM_ANOTHER_THREAD = """
import _thread, sys
from eventlet.hubs.hub import BaseHub

idle = _thread.allocate_lock()
idle.acquire()
_thread.start_new_thread(lambda: idle.acquire() and signal.raise_signal(signal.SIGINT), ())

def sleep_forever(_hub):
    if callable(signal.getsignal(signal.SIGTERM)) and idle.locked():  # The server has started.
        idle.release()
    return 3600

def ignore_distant_timers(hub, next_timer=BaseHub.sleep_until):
    due = next_timer(hub)  # The garbage collection timer would end the wait in the signal's place.
    return due if due is not None and due - hub.clock() < 10 else None

BaseHub.default_sleep = sleep_forever
BaseHub.sleep_until = ignore_distant_timers
sys.setswitchinterval(3600)  # The thread runs only once the event loop is waiting.
"""


def test_signal_that_does_not_interrupt_select_stops_the_server() -> None:
    # As on Windows, another thread receives the signal, while the idle event loop sleeps on.
    server = start_after(SIGNAL_FROM_ANOTHER_THREAD)
    try:
        assert server.process.wait(DEADLINE) == 0
    finally:
        server.stop(signal.SIGKILL)


def test_server_exits_cleanly_with_stdout_closed() -> None:
    process = subprocess.Popen(
        [sys.executable, "app.py"],
        cwd=ROOT,
        env={**os.environ, "RAFTVIZ_PORT": "5162", "RAFTVIZ_OPEN": "no"},
        stdout=subprocess.PIPE,
    )
    assert process.stdout is not None
    assert process.stdout.readline().startswith(b"raftviz")
    process.stdout.close()
    try:
        process.send_signal(signal.SIGTERM)
        assert process.wait(DEADLINE) == 0
    finally:
        process.kill()


def free_port(wanted: int) -> int:
    with listening.listen("127.0.0.1", wanted) as listener:
        return int(listener.getsockname()[1])


def test_port_is_bound_exclusively() -> None:
    with listening.listen("127.0.0.1", 5180) as first:
        port = first.getsockname()[1]
        with listening.listen("127.0.0.1", port) as second:
            assert second.getsockname()[1] > port
        with socket.socket() as sharing:
            sharing.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEPORT, 1)
            with pytest.raises(OSError, match="in use"):
                sharing.bind(("127.0.0.1", port))


def test_busy_port_is_reported_and_the_next_one_used() -> None:
    with socket.socket() as taken:
        port = free_port(5165)
        taken.bind(("127.0.0.1", port))
        taken.listen()
        server = Server(port=port)
        server.stop()
        assert server.port > port
        assert (
            server.lines()[0]
            == f"raftviz: port {port} is not available; using {server.port} instead"
        )
        assert server.lines()[1].startswith("raftviz is running at ")


def test_strict_port_is_used_only_if_it_is_free() -> None:
    with listening.listen("127.0.0.1", 0, strict=True) as taken:
        port = taken.getsockname()[1]
        with pytest.raises(Error, check=is_error("ports.strict", port=str(port))):
            listening.listen("127.0.0.1", port, strict=True)


def test_server_exits_if_its_given_port_is_busy() -> None:
    with socket.socket() as taken:
        taken.bind(("127.0.0.1", 0))  # If it listened, the server would wait for it to answer.
        port = str(taken.getsockname()[1])
        ended = subprocess.run(
            [sys.executable, "app.py", "--port", port],
            cwd=ROOT,
            env={"RAFTVIZ_OPEN": "no", "RAFTVIZ_DATA": "none"},
            capture_output=True,
            text=True,
            timeout=DEADLINE,
            check=False,
        )
    assert (ended.returncode, ended.stdout) == (2, "")
    (line,) = ended.stderr.splitlines()
    assert port in line
    assert "RAFTVIZ_PORT" not in line


def test_two_servers_do_not_share_a_port() -> None:
    first = Server(port=5170)
    try:
        second = Server(port=first.port)
        second.stop()
        assert second.port != first.port
    finally:
        first.stop()


def test_serve_command_starts_the_server() -> None:
    port = free_port(5175)
    server = Server(["-m", "raftviz", "serve", "--port", str(port)], port=1)
    assert server.port == port
    client = Client(server)
    client.open(lesson="election")
    client.close()
    assert server.stop(signal.SIGINT) == 0


@pytest.mark.parametrize(
    ("name", "value", "expected_words"),
    [
        ("RAFTVIZ_PORT", "high", ["RAFTVIZ_PORT", "'high'", "0 to 65535"]),
        ("RAFTVIZ_HOST", "192.0.2.1", ["192.0.2.1", "127.0.0.1"]),
    ],
)
def test_invalid_setting_exits_with_one_error_line(
    name: str, value: str, expected_words: list[str]
) -> None:
    ended = subprocess.run(
        [sys.executable, "app.py"],
        cwd=ROOT,
        env={"PATH": "", "RAFTVIZ_OPEN": "no", name: value},
        capture_output=True,
        text=True,
        timeout=DEADLINE,
        check=False,
    )
    assert ended.returncode == 2
    assert ended.stdout == ""
    (line,) = ended.stderr.splitlines()
    assert all(word in line for word in expected_words)


@pytest.mark.parametrize(("data", "status"), [("file", 503), ("folder", 404), ("none", 404)])
def test_unknown_room_is_gone_unless_the_storage_failed_to_open(
    tmp_path: Path, request: pytest.FixtureRequest, data: str, status: int
) -> None:
    def get(path: str) -> int:
        return requests.get(server.url + path, timeout=DEADLINE).status_code

    (tmp_path / "file").touch()
    server = Server(port=0, RAFTVIZ_DATA=data if data == "none" else str(tmp_path / data))
    request.addfinalizer(server.stop)
    client = Client(server)
    request.addfinalizer(client.close)
    for path in ("/api/rooms/earlier.json", "/room/earlier", "/join?code=" + "1" * CODE_DIGITS):
        assert get(path) == status, path
    error = client.error("open", {"protocol": 1, "room": "earlier"})
    assert error["code"] == "gone"
    assert (error["kind"] == "room.unavailable") == (status == 503)

    room = client.open(sandbox={"nodes": 3})["room"]
    assert get(f"/api/rooms/{room}.json") == 200
    if status == 503:  # The client may record the notice after the response.
        client.wait_for(lambda: client.received("notice"), "the notice")
    notices = [payload["kind"] for payload in client.received("notice")]
    assert ("room.unsaved" in notices) == (status == 503)


def test_classes_are_not_reported_gone_while_a_corrupt_file_awaits_recovery(
    tmp_path: Path, request: pytest.FixtureRequest
) -> None:
    server = Server(port=0, RAFTVIZ_DATA=str(tmp_path))
    request.addfinalizer(server.stop)
    (database,) = tmp_path.glob("*.sqlite3")
    url = f"{server.url}/api/rooms/earlier.json"
    assert requests.get(url, timeout=DEADLINE).status_code == 404
    database.with_name(f"{database.name}.damaged-1").touch()
    assert requests.get(url, timeout=DEADLINE).status_code == 503


def test_listen_fails_when_all_ports_are_busy(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(listening, "PORTS_TRIED", 1)
    with socket.socket() as taken:
        taken.bind(("127.0.0.1", 0))
        taken.listen()
        port = taken.getsockname()[1]
        with pytest.raises(Error, match=f"all ports from {port} to {port} are in use"):
            listening.listen("127.0.0.1", port)


def test_denied_port_is_not_reported_as_busy(monkeypatch: pytest.MonkeyPatch) -> None:
    def deny(_socket: socket.socket, _address: object) -> None:
        raise OSError(errno.EACCES, "Permission denied")

    monkeypatch.setattr(socket.socket, "bind", deny)  # Root may bind any port.
    with pytest.raises(Error, check=is_error("ports.denied")):
        listening.listen("127.0.0.1", 80)


def test_invalid_lesson_is_rejected_before_the_server_starts(tmp_path) -> None:
    file = tmp_path / "mine.yaml"
    file.write_text("{id: mine, title: My lesson, summary: s, stops: []}", encoding="utf-8")
    for name, expected in ((str(file), "unknown key `stops`"), ("nowhere.yaml", "file not found")):
        run = subprocess.run(
            [sys.executable, "-m", "raftviz", "serve", "--lesson", name],
            cwd=ROOT,
            capture_output=True,
            text=True,
            timeout=60,
            check=False,
        )
        assert run.returncode == 2 and expected in run.stderr
        assert "Traceback" not in run.stderr

"""`raftviz lab open`, as a real server with real child processes."""

import http.client
import json
import os
import socket
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

from raftviz.cli import main
from raftviz.errors import Error
from raftviz.i18n.console import console_text
from raftviz.lab.confinement import can_confine
from raftviz.server.core.settings import Settings
from tests.lab_tests.samples import NODE
from tests.server.process import DEADLINE, ROOT, Client, Server

HANGS = "import socket, time; socket.create_connection({address}); time.sleep(600)"
"""A node that connects to the test when it starts, and then never answers."""


def open_lab(folder: Path, *options: str, **environment: str) -> Server:
    """Write a correct node to my_raft.py in `folder`, and start a server that watches it."""
    (folder / "my_raft.py").write_text(NODE)
    command = ["-m", "raftviz", "lab", "open", *options, "--watch", "my_raft.py", "my_raft.py"]
    return Server(command, folder=folder, PYTHONPATH=str(ROOT), **environment)


@pytest.fixture(scope="module")
def folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return tmp_path_factory.mktemp("lab")


@pytest.fixture(scope="module")
def server(folder: Path) -> Iterator[Server]:
    # A second loopback address stands in for the network, which no test may open.
    server = open_lab(
        folder, "--timeout", "off", RAFTVIZ_HOST="127.0.0.2", RAFTVIZ_DATA=str(folder / "data")
    )
    yield server
    server.stop()


def get(server: Server, path: str, **headers: str) -> http.client.HTTPResponse:
    connection = http.client.HTTPConnection("127.0.0.1", server.port)
    connection.request("GET", path, headers={"Connection": "close", **headers})
    with connection.getresponse() as response:
        return response


def test_settings_cannot_expose_the_program() -> None:
    settings = Settings.for_program(
        {
            "RAFTVIZ_HOST": "0.0.0.0",
            "RAFTVIZ_NETWORK_BUTTON": "yes",
            "RAFTVIZ_REDIS_URL": "redis://localhost",
            "RAFTVIZ_PORT": "5001",
        }
    )
    assert (settings.host, settings.port) == ("127.0.0.1", 5001)
    assert (settings.data, settings.redis, settings.offers_network_access) == (None, "", False)
    assert settings.teacher_key == ""


@pytest.mark.parametrize(
    ("option", "message"),
    [(["--watch", "missing.py"], "is not a file"), (["--nodes", "12"], "12")],
)
def test_usage_error(option: list[str], message: str, capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["lab", "open", *option, "--", "no-such-program"]) == 2
    assert message in capsys.readouterr().err


@pytest.mark.slow
def test_server_is_local_and_stores_nothing(server: Server, folder: Path) -> None:
    assert server.url.startswith("http://127.0.0.1:")
    assert get(server, "/?seed=2").getheader("Location") == "/sandbox?seed=2"
    assert get(server, "/sandbox", Host="raftviz.example").status == 403
    assert not (folder / "data").exists()


@pytest.mark.slow
def test_taken_port_does_not_lead_to_another_program(server: Server, folder: Path) -> None:
    command = ["-m", "raftviz", "lab", "open", "--port", str(server.port), "my_raft.py"]
    second = subprocess.run(
        [sys.executable, *command],
        cwd=folder,
        env={
            **os.environ,
            "PYTHONPATH": str(ROOT),
            "RAFTVIZ_STRICT_PORT": "",
            "RAFTVIZ_OPEN": "no",
        },
        capture_output=True,
        text=True,
        timeout=DEADLINE,
        check=False,
    )
    assert second.returncode == 2 and server.url not in second.stderr
    assert str(Error(kind="ports.program", port=str(server.port))) in second.stderr


@pytest.mark.slow
def test_sandbox_runs_the_program_and_survives_one_that_hangs(server: Server, folder: Path) -> None:
    client = Client(server)
    assert client.error("open", {"protocol": 1, "sandbox": {"program": "other.py"}})
    assert "program" not in client.open(sandbox={"protocol": "raft"})["session"]
    assert client.open(sandbox={})["session"]["program"]["name"] == "my_raft.py"
    client.request_ok("do", {"command": {"timeout": "node1"}})
    assert client.request_ok("why", {"branch": "main", "seq": 1})["waits"] == []
    assert client.error("record", {"branch": "main"})["kind"] == "lab.page.record"
    variant = {"branch": "main", "rules": "protocol:zab"}
    assert client.error("variant", variant)["kind"] == "lab.page.variant"
    assert client.error("detour", {"number": 1, "sandbox": {}})["kind"] == "lecture.fixed"
    assert client.error("goto", {"lesson": "election"})["kind"] == "lecture.fixed"

    with socket.create_server(("127.0.0.1", 0)) as listener:
        listener.settimeout(DEADLINE)
        (folder / "my_raft.py").write_text(HANGS.format(address=listener.getsockname()))
        listener.accept()[0].close()
    assert get(server, "/healthz").status == 200

    (folder / "my_raft.py").write_text(NODE.replace("timed out", "edited"))
    client.wait_for(
        lambda: "lab.page.reloaded" in [each["kind"] for each in client.received("notice")]
    )
    assert "edited" in json.dumps(client.request_ok("save", {})["session"])
    client.close()


@pytest.mark.slow
@pytest.mark.parametrize("options", [[], ["--unconfined"]])
def test_program_is_confined_after_a_save_unless_asked(options: list[str], tmp_path: Path) -> None:
    """The program is in the home folder, where only its own file is allowed, and a save replaces that."""
    (tmp_path / "grades.csv").write_text("made-up-secret")
    peek = "import os; os.system('cat grades.csv >&2; echo planted > new.txt')"
    (tmp_path / "draft").write_text(f"{peek}\n{NODE}")
    server = open_lab(tmp_path, *options, HOME=str(tmp_path))
    try:
        client = Client(server)
        client.open(sandbox={})
        (tmp_path / "draft").replace(tmp_path / "my_raft.py")
        client.wait_for(
            lambda: "lab.page.reloaded" in [each["kind"] for each in client.received("notice")]
        )
        session = json.dumps(client.request_ok("save", {})["session"])
        client.close()
    finally:
        server.stop()
    is_confined = can_confine() and not options
    assert ["made-up-secret" in session, (tmp_path / "new.txt").exists()] == [not is_confined] * 2
    if can_confine():
        key = "lab.confined.home" if is_confined else "lab.unconfined.option"
        assert console_text(key, "en") in server.lines()

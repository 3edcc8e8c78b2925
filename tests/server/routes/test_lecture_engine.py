"""Who may start a server's build of the engine, and what a page hears of it."""

import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import flask
import pytest
from flask.testing import FlaskClient

from raftviz.server.core import disk_cache
from raftviz.server.core.limits import Limits
from raftviz.server.http import engine_build, teacher_key, visitors
from raftviz.server.http.offline_engine import CACHE_ENTRY
from raftviz.server.routes import lecture_engine

KEY = "open sesame"
TEACHER = {"Authorization": f"Bearer {KEY}"}
STATUS, DOWNLOAD = "/api/lecture/engine", "/api/lecture/engine.txt"

# A builder that runs the code which the test sends to it.
BUILDER = "import os, sys; os.chdir(sys.argv[1]); exec(sys.stdin.read())"
SUCCEED = f"open('{engine_build.ENGINE_FILE}', 'w').write('built')"


@pytest.fixture(autouse=True)
def builds(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[list[subprocess.Popen]]:
    """Yield the builders that the server has started. Its cache is empty."""
    started, popen = [], subprocess.Popen

    def start(command: list[str], **_: object) -> subprocess.Popen:
        started.append(popen(command, stdin=subprocess.PIPE))
        return started[-1]

    monkeypatch.setattr(disk_cache, "user_cache_path", lambda *_, **__: tmp_path)
    monkeypatch.setattr(engine_build, "engine_key", lambda: b"this version")
    monkeypatch.setattr(engine_build, "BUILDER", (sys.executable, "-S", "-c", BUILDER))
    monkeypatch.setattr(subprocess, "Popen", start)
    yield started
    assert all(each.returncode is not None for each in started)


def serve(offers_engine: bool = True) -> FlaskClient:
    app = flask.Flask(__name__)
    app.register_blueprint(lecture_engine.blueprint(offers_engine))
    teacher_key.install(app, teacher_key.TeacherKey(KEY, Limits()))
    visitors.install(app)
    return app.test_client()


def poll(client: FlaskClient, query: str = "") -> Any:
    return client.post(f"{STATUS}{query}", headers=TEACHER).json


def test_visitor_starts_no_build_but_gets_a_cached_engine(builds: list[subprocess.Popen]) -> None:
    client = serve()
    disk_cache.write(CACHE_ENTRY, b"stale", b"another version")
    assert client.post(f"{STATUS}?retry=1").json["problem"]["kind"] == "lecture.engine.teacher"
    assert client.get(DOWNLOAD).status_code == 404
    disk_cache.write(CACHE_ENTRY, b"cached", b"this version")
    assert client.post(STATUS).json["ready"]
    assert client.get(DOWNLOAD).text == "cached"
    assert builds == []


def test_teachers_share_one_build_which_needs_no_cache(builds: list[subprocess.Popen]) -> None:
    client = serve()
    assert builds == []
    assert [poll(client, "?retry=1")["step"] for _ in range(3)] == ["download"] * 3
    (build,) = builds
    build.communicate(SUCCEED.encode())
    assert poll(client)["ready"]
    assert client.get(DOWNLOAD).text == "built"


def test_failure_is_reported_until_the_next_download(builds: list[subprocess.Popen]) -> None:
    client = serve()
    poll(client, "?retry=1")
    builds[0].communicate(b"sys.exit(3)")
    kinds = [poll(client)["problem"]["kind"] for _ in range(2)]
    assert kinds == ["lecture.engine.interrupted"] * 2 and len(builds) == 1
    assert "step" in poll(client, "?retry=1")
    report = (
        f"""open('{engine_build.PROBLEM_FILE}', 'w').write('{{"kind": "its own"}}'); sys.exit(1)"""
    )
    builds[1].communicate(report.encode())
    assert poll(client)["problem"] == {"kind": "its own"}


def test_server_without_the_engine_ignores_the_cache(builds: list[subprocess.Popen]) -> None:
    disk_cache.write(CACHE_ENTRY, b"cached", b"this version")
    client = serve(offers_engine=False)
    assert poll(client, "?retry=1") == {"ok": True, "ready": False}
    assert client.get(DOWNLOAD).status_code == 404
    assert builds == []

"""When `export` builds the engine, and what it does if it cannot."""

import socket
from pathlib import Path

import pytest

from raftviz import Error
from raftviz.cli import main
from raftviz.server.core import disk_cache
from raftviz.simulation import Simulation
from raftviz.simulation.session import Session, dumps
from raftviz.site import lecture_engine, runtime

ENGINE = '<template data-engine-part="QQ=="></template>\n'
LESSON = "{id: one, title: One, summary: One step., cluster: {nodes: 1}, steps: [{say: Look.}]}"

pytestmark = pytest.mark.slow


@pytest.fixture(autouse=True)
def _empty_cache(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("RAFTVIZ_ENGINE", "yes")
    monkeypatch.setattr(disk_cache, "user_cache_path", lambda *_, **__: tmp_path / "cache")
    Path("one.yaml").write_text(LESSON)


def export(*arguments: str) -> str:
    assert main(["export", *arguments, "-o", "out.html", "--force"]) == 0
    return Path("out.html").read_text("utf-8")


def test_engine_ends_the_file_and_is_built_once(monkeypatch: pytest.MonkeyPatch) -> None:
    engines = iter([ENGINE, "a second build"])
    monkeypatch.setattr(lecture_engine, "_build", lambda *_: next(engines))
    for _ in range(2):
        assert export("one.yaml").rpartition("</html>")[2].lstrip().startswith(ENGINE)


def test_recordings_start_no_build(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(lecture_engine, "_build", lambda *_: pytest.fail("a build started"))
    Path("run.json").write_text(dumps(Session.of(Simulation(1))))
    for arguments in (["one.yaml", "--no-engine"], ["run.json"]):
        assert "data-engine-part=" not in export(*arguments)
    assert main(["run", "one.yaml", "--format", "html"]) == 0


def test_failed_build_leaves_a_recording_and_says_why(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    cause = Error(kind="engine.tool.missing", program="node")

    def fail(*_: object) -> str:
        raise cause

    monkeypatch.setattr(lecture_engine, "_build", fail)
    assert export("one.yaml") == export("one.yaml", "--no-engine")
    warning = lecture_engine.explain_missing_engine(cause)
    assert warning.kind == "lecture.engine.tools" and cause.message in warning.message
    assert str(warning) in capsys.readouterr().err


@pytest.mark.integration
def test_build_gives_up_on_a_registry_that_never_responds(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(runtime, "PROBE_SECONDS", 0.5)
    with socket.create_server(("127.0.0.1", 0)) as silent:
        monkeypatch.setenv("npm_config_registry", f"http://127.0.0.1:{silent.getsockname()[1]}/")
        with pytest.raises(Error) as failure:
            lecture_engine.lecture_engine()
    assert failure.value.kind == "engine.download.silent"
    assert lecture_engine.explain_missing_engine(failure.value).kind == "lecture.engine.network"

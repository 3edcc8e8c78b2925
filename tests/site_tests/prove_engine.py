"""The engine's folder: its size and determinism, and how it starts in a browser.

Run this after you change the site's engine, or the modules that it imports. It needs Chromium and
Node.
"""

import functools
import gzip
import json
import shutil
import sys
import threading
from collections.abc import Iterator
from contextlib import suppress
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import Browser
from run_pyodide import evaluate

from bench.webassembly import event_rates
from raftviz.course import lessons
from raftviz.server.core import disk_cache
from raftviz.server.core.paths import WEB
from raftviz.server.single_user import Host
from raftviz.site.bundles import http_bundle
from raftviz.site.bytecode import compile_modules
from raftviz.site.engine import write_engine
from raftviz.site.runtime import pyodide_files

SHORT_CASE = "test_a_bad_download_fails_the_start[room.bin-missing]"


WORKER = """
import { boot } from './boot.js';
const progress = [];
boot(new URL('engine/', location), { onProgress: (fraction) => progress.push(fraction) })
  .then((pyodide) => ({ version: pyodide.pyimport('raftviz').VERSION, progress }), (error) => ({ error: `${error}` }))
  .then(postMessage);
"""
START_WORKER = """() => new Promise((resolve) => {
  new Worker('worker.js', { type: 'module' }).onmessage = ({ data }) => resolve(data);
})"""


@pytest.fixture(scope="module")
def engine(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("site") / "engine"
    write_engine(folder)
    return folder


def contents(folder: Path) -> dict[str, bytes]:
    return {file.name: file.read_bytes() for file in folder.iterdir()}


def test_the_download_stays_within_its_budget(engine: Path) -> None:
    index = json.loads((engine / "engine.json").read_bytes())
    files = [(engine / name).read_bytes() for name in (*index["files"], index["http"])]
    assert sum(len(gzip.compress(content, 6)) for content in files) <= 12_300_000


def test_a_build_from_a_partial_cache_gives_the_same_bytes(
    engine: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """What the compiler has seen before must not affect a module's bytecode."""
    read = disk_cache.read
    missing = ("archives/", "bytecode/0", "bytecode/7", "bytecode/a", "bytecode/f")
    monkeypatch.setattr(
        disk_cache,
        "read",
        lambda name, *key: None if name.startswith(missing) else read(name, *key),
    )
    monkeypatch.setattr(disk_cache, "write", lambda *_: None)
    write_engine(tmp_path)
    assert [
        name for name, each in contents(tmp_path).items() if each != (engine / name).read_bytes()
    ] == []


def test_bytecode_of_equal_sets_does_not_depend_on_earlier_modules(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    pyodide = pyodide_files(None)
    monkeypatch.setattr(disk_cache, "read", lambda *_: None)
    monkeypatch.setattr(disk_cache, "write", lambda *_: None)
    path = "werkzeug/datastructures/headers.py"  # It has two equal sets with "CONTENT_LENGTH".
    module = {path: http_bundle()[path]}
    after_another = compile_modules({"earlier.py": b"CONTENT_LENGTH = 0"} | module, pyodide)
    assert after_another[path] == compile_modules(module, pyodide)[path]


def modules_imported_from_source() -> list[str]:
    host = Host(lambda _: None, "{}")
    assert json.loads(host.handle("open", '{"protocol": 1, "lesson": "partition"}'))["ok"]
    for part in ("draft", "wrapper"):
        path = f"/api/lecture/{part}"
        response = host.http("POST", path, "application/yaml", lessons.starter_lesson())
        assert json.loads(response)["status"] == 200
    specs = [getattr(module, "__spec__", None) for module in list(sys.modules.values())]
    return [spec.name for spec in specs if spec and str(spec.origin).endswith(".py")]


def test_all_that_the_engine_imports_is_precompiled(engine: Path) -> None:
    imports = "import sys; from raftviz import lessons; from raftviz.server.single_user import Host"
    call = "modules_imported_from_source()"
    assert evaluate(engine, call, imports, modules_imported_from_source, http=True) == []


def test_benchmark_workload_runs_in_the_engine(engine: Path) -> None:
    assert min(event_rates(engine, repeats=1)) > 0


class PoorServer(SimpleHTTPRequestHandler):
    """Serves files with no known type but HTML and `.js`, and breaks off a file that has a `.cut` twin."""

    def guess_type(self, path: Any) -> str:
        types = {".js": "text/javascript", ".html": "text/html"}
        return types.get(Path(path).suffix, "text/plain")

    def copyfile(self, source: Any, outputfile: Any) -> None:
        is_cut = Path(f"{source.name}.cut").exists()
        with suppress(ConnectionError):  # A failed start abandons the other downloads.
            outputfile.write(source.read(100_000 if is_cut else -1))

    def log_message(self, *_: Any) -> None:
        pass


@pytest.fixture
def served(engine: Path, tmp_path: Path) -> Iterator[str]:
    """Serve a copy of the engine in `tmp_path`, and return the URL of an empty page beside it."""
    shutil.copytree(engine, tmp_path / "engine")
    shutil.copy(WEB / "static/js/site/boot.js", tmp_path)
    shutil.copytree(WEB / "static/js/lib", tmp_path / "lib")
    (tmp_path / "worker.js").write_text(WORKER)
    (tmp_path / "index.html").write_text("<!doctype html>")
    handler = functools.partial(PoorServer, directory=tmp_path)
    with ThreadingHTTPServer(("127.0.0.1", 0), handler) as server:
        threading.Thread(target=server.serve_forever).start()
        yield f"http://127.0.0.1:{server.server_port}/"
        server.shutdown()


def boot_in(browser: Browser, url: str) -> Any:
    with browser.new_page() as page:
        page.goto(url)
        return page.evaluate(START_WORKER)


def test_it_starts_from_a_server_that_does_not_know_webassembly(
    browser: Browser, served: str
) -> None:
    progress = boot_in(browser, served)["progress"]
    assert progress == sorted(progress) and progress[-1] == 1


@pytest.mark.timeout(60)
@pytest.mark.parametrize("fault", ["missing", "cut", "invalid"])
@pytest.mark.parametrize("name", ["pyodide.asm.wasm", "python_stdlib.zip", "room.bin"])
def test_a_bad_download_fails_the_start(
    browser: Browser, served: str, tmp_path: Path, name: str, fault: str
) -> None:
    file = tmp_path / "engine" / name
    if fault == "missing":
        file.unlink()
    elif fault == "cut":
        Path(f"{file}.cut").touch()
    else:
        file.write_text("<!doctype html>")
    assert "error" in boot_in(browser, served)

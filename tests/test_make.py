"""The Makefile's targets for a contributor's loop: focused tests, generated files and watching."""

import os
import re
import shutil
import signal
import socket
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from urllib.request import ProxyHandler, build_opener

import pytest

from tests.conventions.files import ROOT
from tests.server.process import Server

pytestmark = pytest.mark.integration

JS_TESTS = """
import { test } from '../suite.js';
test('short NAME', () => {});
test.slow('slow NAME', () => {});
"""

CATALOGS = [
    "static/words/en.json",
    "raftviz/i18n/errors/zh.json",
    "raftviz/protocols/raft/i18n/narration/en.json",
]

IDLE_SERVER = """
import os, signal
print("raftviz is running at http://127.0.0.1:0 open=" + os.environ["RAFTVIZ_OPEN"])
signal.pause()
"""


def plan(*arguments: str) -> str:
    """Return the commands that `make` would run, whatever variables an outer `make` has set."""
    command = ["make", "--dry-run", *arguments]
    environment = {"PATH": os.environ["PATH"]}
    return subprocess.check_output(
        command, cwd=ROOT, env=environment, stderr=subprocess.PIPE, text=True
    )


def copy_files(checkout: Path, *names: str) -> None:
    for name in names:
        (checkout / name).parent.mkdir(parents=True, exist_ok=True)
        (shutil.copytree if (ROOT / name).is_dir() else shutil.copy)(ROOT / name, checkout / name)


@pytest.fixture
def js_checkout(tmp_path: Path) -> Path:
    """Return a checkout with the real JavaScript runner and two tiny folders of tests."""
    copy_files(
        tmp_path, "package.json", "scripts/test_js.sh", "tests/js/run.js", "tests/js/suite.js"
    )
    installer = tmp_path / "scripts/node_modules.sh"
    installer.write_text("#!/bin/sh\n")
    installer.chmod(0o755)
    (tmp_path / "tests/js/english.js").write_text("export function useEnglish() {}\n")
    (tmp_path / "tests/js/happy_dom.js").write_text("export function closeWindows() {}\n")
    for name in ("store", "store_x"):
        (tmp_path / "tests/js" / name).mkdir()
        (tmp_path / "tests/js" / name / "a.test.js").write_text(JS_TESTS.replace("NAME", name))
    return tmp_path


def run_js(checkout: Path, *paths: str) -> subprocess.CompletedProcess[str]:
    command = [checkout / "scripts/test_js.sh", "default", *paths]
    return subprocess.run(command, capture_output=True, text=True, check=False)


@pytest.mark.parametrize(
    ("paths", "expected"),
    [
        ([], ["short store", "short store_x"]),
        (["tests/js/store"], ["short store"]),
        (["./tests/js/store/", "tests/js/store"], ["short store"]),
        (["tests/js/store/a.test.js"], ["short store", "slow store"]),
    ],
)
def test_paths_select_javascript_tests(
    js_checkout: Path, paths: list[str], expected: list[str]
) -> None:
    assert run_js(js_checkout, *paths).returncode == 0
    [record] = (js_checkout / "build").iterdir()
    names = [" ".join(line.split()[1:3]) for line in record.read_text("utf-8").splitlines()]
    assert [name for name in names if name.startswith(("short", "slow"))] == expected


def test_path_without_javascript_tests_is_an_error(js_checkout: Path) -> None:
    done = run_js(js_checkout, "tests/js/store", "tests/js/sto")
    assert done.returncode == 2
    assert "matches tests/js/sto." in done.stderr


@pytest.fixture
def old_machine(tmp_path: Path) -> Path:
    """Return a checkout whose `bin` folder has the shell's tools, and no Python."""
    copy_files(tmp_path, "scripts/environment.sh", "requirements/run.txt")
    (tmp_path / "bin").mkdir()
    for name in ("cat", "chmod", "cksum", "dirname", "grep", "mkdir", "rm"):
        (tmp_path / "bin" / name).symlink_to(str(shutil.which(name)))
    return tmp_path


def install_uv(checkout: Path, last_command: str) -> None:
    """Add a stand-in for uv, which records its arguments and starts to make an environment."""
    uv = checkout / "bin/uv"
    uv.write_text(f'#!/bin/sh\necho "$@" > uv-arguments; mkdir -p .venv/bin; {last_command}\n')
    uv.chmod(0o755)


def set_up(checkout: Path, **variables: str) -> subprocess.CompletedProcess[str]:
    command = [checkout / "scripts/environment.sh", "run"]
    environment = {"PATH": str(checkout / "bin"), **variables}
    return subprocess.run(command, env=environment, capture_output=True, text=True, check=False)


def test_uv_supplies_a_missing_python(old_machine: Path) -> None:
    install_uv(old_machine, "echo '#!/bin/sh' > .venv/bin/python; chmod +x .venv/bin/python")
    assert set_up(old_machine).returncode == 0
    assert "--seed --python 3.15 .venv" in (old_machine / "uv-arguments").read_text()
    assert (old_machine / ".venv/.installed").exists()


def test_first_run_shows_what_pip_installs(old_machine: Path) -> None:
    python = old_machine / ".venv/bin/python"
    python.parent.mkdir(parents=True)
    python.write_text('#!/bin/sh\ncase "$*" in *" -q"*) ;; *pip*) echo Collecting flask ;; esac\n')
    python.chmod(0o755)
    assert "Collecting flask" in set_up(old_machine).stdout
    assert set_up(old_machine).stdout == ""


def test_failure_of_uv_leaves_no_environment(old_machine: Path) -> None:
    install_uv(old_machine, "exit 2")
    assert set_up(old_machine).returncode == 1
    assert not (old_machine / ".venv").exists()


def test_uv_does_not_replace_a_chosen_python(old_machine: Path) -> None:
    install_uv(old_machine, "exit 0")
    assert "python3.11" in set_up(old_machine, PYTHON="python3.11").stderr
    assert not (old_machine / "uv-arguments").exists()


def test_machine_without_python_or_uv_is_told_how_to_get_one(old_machine: Path) -> None:
    done = set_up(old_machine)
    assert done.returncode == 1 and "docs/install.md" in done.stderr


def test_python_tests_need_no_node() -> None:
    commands = plan("test-py", "ARGS=tests/paxos")
    assert "pytest -n 0 tests/paxos " in commands
    assert "node_modules" not in commands
    assert "test_js" not in commands


@pytest.mark.parametrize(
    ("typed", "suggested"),
    [
        ("test-py tests/paxos", 'make test-py ARGS="tests/paxos"'),
        ("test-js tests/js/store", 'make test-js ARGS="tests/js/store"'),
        ("proof ARGS=tests/raft tests/zab", 'make proof ARGS="tests/raft tests/zab"'),
        ("run 8000", "make help"),
        ("tests", "make help"),
    ],
)
def test_stray_word_stops_make_before_any_command(typed: str, suggested: str) -> None:
    with pytest.raises(subprocess.CalledProcessError) as refused:
        plan(*typed.split())
    assert refused.value.stdout == ""
    assert f"`{suggested}`" in refused.value.stderr


def test_every_rule_is_accepted_as_a_target() -> None:
    rules = re.findall(r"^([a-z][\w/-]*):", (ROOT / "Makefile").read_text("utf-8"), re.M)
    assert "pytest" in plan(*rules)


def test_generate_runs_each_generator_before_those_that_read_its_output() -> None:
    scripts = [Path(word).stem for word in plan("generate").split() if word.endswith(("py", "mjs"))]
    assert scripts == ["write_outlines", "write_references", "make_wire", "build", "prerender"]


def test_watch_serves_edits_and_leaves_nothing_behind(tmp_path: Path) -> None:
    checkout, temporary = tmp_path / "checkout", tmp_path / "temporary"
    temporary.mkdir()
    copy_files(checkout, "package.json", "scripts/build.mjs", "scripts/watch.mjs", "static")
    copy_files(checkout, *CATALOGS)
    (checkout / "node_modules").symlink_to(ROOT / "node_modules")
    for page in (checkout / "static/js/pages").glob("*.js"):
        page.write_text("")  # Empty pages build quickly.
    built = sorted((checkout / "static/dist").iterdir())
    command = ["scripts/watch.mjs", sys.executable, str(ROOT / "app.py")]
    server = Server(command, program="node", folder=checkout, TMPDIR=str(temporary))

    def edit(code: str, outcome: str) -> None:
        save(server, checkout / "static/js/pages/opening.js", code, outcome)

    def page() -> str:
        with build_opener(ProxyHandler({})).open(f"{server.url}/lesson/election") as response:
            return response.read().decode()

    try:
        edit("alert('first edit');", "Built")
        assert "first edit" in page()
        edit("alert(", "build failed")
        assert "first edit" in page()
        edit("alert('second edit');", "Built")
        assert "second edit" in page()
    finally:
        code = server.stop(signal.SIGINT)
    assert code == 0
    with pytest.raises(ConnectionRefusedError):
        socket.create_connection(("127.0.0.1", server.port))
    assert sorted((checkout / "static/dist").iterdir()) == built
    assert not list(temporary.glob("raftviz-watch-*"))


@pytest.fixture
def watcher(tmp_path: Path) -> Iterator[Server]:
    """Run the real watcher in `tmp_path`, with a bundler and a server that do nothing."""
    copy_files(tmp_path, "scripts/watch.mjs", *CATALOGS)
    (tmp_path / "scripts/build.mjs").write_text("export function update() {}\n")
    for name in ("js", "css", "cursors", "vendor"):
        (tmp_path / "static" / name).mkdir()
    command = ["scripts/watch.mjs", sys.executable, "-c", IDLE_SERVER]
    server = Server(command, program="node", folder=tmp_path, RAFTVIZ_OPEN="yes")
    yield server
    server.stop()


def save(watcher: Server, file: Path, text: str, outcome: str) -> None:
    """Replace a file in one step, and wait until the watcher or its server prints `outcome`."""
    printed = len(watcher.lines())
    draft = file.with_suffix(".draft")
    draft.write_text(text)
    draft.replace(file)
    watcher.wait_for_line(outcome, after=printed)


def starts(watcher: Server) -> list[str]:
    """Return whether the server was to open a browser, for each time that it started."""
    return re.findall(r"open=(\w+)", "\n".join(watcher.lines()))


@pytest.mark.parametrize("catalog", CATALOGS)
def test_changed_catalog_restarts_the_server_without_opening_another_tab(
    watcher: Server, tmp_path: Path, catalog: str
) -> None:
    save(watcher, tmp_path / catalog, "{}", "is running")
    save(watcher, tmp_path / "static/js/page.js", "", "Built")
    assert starts(watcher) == ["yes", "no"]


def test_server_keeps_running_until_an_invalid_catalog_is_fixed(
    watcher: Server, tmp_path: Path
) -> None:
    save(watcher, tmp_path / CATALOGS[0], "{", CATALOGS[0])
    save(watcher, tmp_path / "static/js/page.js", "", "Built")
    assert starts(watcher) == ["yes"]
    save(watcher, tmp_path / CATALOGS[0], "{}", "is running")


@pytest.mark.parametrize(("arguments", "port"), [([], ""), (["PORT=5001"], "5001")])
def test_run_passes_only_a_port_that_was_given(arguments: list[str], port: str) -> None:
    assert f"RAFTVIZ_PORT={port} " in plan("run", *arguments)


def test_run_gets_node_but_no_npm_packages(tmp_path: Path) -> None:
    assert "node_modules.sh --only-node" in plan("run")
    copy_files(tmp_path, "scripts/node_modules.sh")
    subprocess.run([tmp_path / "scripts/node_modules.sh", "--only-node"], check=True)
    assert not (tmp_path / "node_modules").exists()

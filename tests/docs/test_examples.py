"""Runs every example in the documentation, using an empty folder for each page."""

import contextlib
import doctest
import json
import os
import re
import shlex
import signal
import subprocess
import sys
from collections.abc import Callable, Iterator
from functools import cache
from html.parser import HTMLParser
from pathlib import Path
from urllib.request import Request, urlopen

import pytest
import yaml

from raftviz import Simulation
from raftviz.cli import main
from raftviz.course import lessons
from raftviz.simulation.variants import RULE_SETS
from tests.campaigns import swept
from tests.conventions.files import ROOT
from tests.docs.example_setup import ASKED, HEAD, SETUP_COMMANDS, WRITTEN
from tests.docs.pages import MANUAL, Example, command_examples, examples, table_urls
from tests.server.process import Server

TESTED_SEPARATELY = {
    "pip install": "tests/browser/test_installed.py",
    "uv tool": "tests/site_tests/prove_install.py",
    "uv venv": "tests/browser/test_installed.py",
    ". ~/raftviz-env/bin/activate": "tests/browser/test_installed.py",
    "pip download": "tests/site_tests/test_runtime.py",
    "npm pack": "tests/site_tests/test_runtime.py",
    "make": "Makefile",
    "raftviz lab test": "tests/lab_tests/test_manual.py",
    "raftviz lab grade download": "tests/lab_tests/test_manual.py",
    "raftviz lab explore": "tests/lab_tests/test_manual.py",
    "raftviz site": "tests/site_tests/conftest.py",
    "UV_PYTHON_INSTALL_DIR": "tests/browser/test_installed.py",
    "uv pip install": "tests/browser/test_installed.py",
    "cp deploy/raftviz.service": "tests/conventions/test_deploy.py",
    "systemctl": "tests/conventions/test_deploy.py",
    "mkdir -p ~/raftviz-redis": "tests/server/sockets/test_shared_rooms.py",
    "redis-server": "tests/server/sockets/test_shared_rooms.py",
    "RAFTVIZ_REDIS_URL": "tests/server/sockets/test_shared_rooms.py",
}
"""Slow or system-changing commands, mapped to the file that covers them. `make` gets a dry run."""

EXIT_CODES = {"raftviz explore": 1}
"""Commands that are expected to exit with a nonzero code: `explore` exits 1 on a finding."""

LONG_PAGES = {"command-line.md", "lab.md", "lessons.md", "operations.md", "teaching.md"}
"""Pages whose examples run searches or start servers."""


@pytest.mark.parametrize(
    "page",
    [swept(page) if page.name in LONG_PAGES else page for page in MANUAL],
    ids=lambda page: page.name,
)
def test_page_examples_run_as_documented(
    page: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    # Workers start slower than the search runs.
    monkeypatch.setattr("raftviz.cli.explore.available_cores", lambda: 1)
    for line in SETUP_COMMANDS:
        if line not in page.read_text("utf-8"):
            assert run(line)[0] == 0
    Path("submissions", "ann").mkdir(parents=True)  # For `raftviz grade`.
    names: dict[str, object] = {}
    for example in examples(page):
        if re.match(r"# \w+\.py\n", example.text):
            write_file(example)
        elif example.language == "python":
            run_python(example, names)
        else:
            RUNNERS[example.language](example)


def assert_files_exist(names: list[str]) -> None:
    """Assert that an example wrote the files that it says it writes."""
    for name in names:
        assert Path(name).is_file(), name


# Shell.


def run_shell(example: Example) -> None:
    for line in example.text.splitlines():
        if shlex.split(line, comments=True):
            code, captured = run(line)
            wanted = next((code for name, code in EXIT_CODES.items() if line.startswith(name)), 0)
            assert code == wanted, f"{example}: {line}\n{captured}"
            assert_files_exist(re.findall(r"writes (\S+\.\w+)", line))


def run_console(example: Example) -> None:
    """Run each `$` command and compare its output. A line `...` matches any lines."""
    for part in re.split(r"^\$ ", example.text, flags=re.MULTILINE)[1:]:
        line, _, wanted = part.partition("\n")
        _, captured = run(line)
        same = doctest.OutputChecker().check_output(wanted, captured, doctest.ELLIPSIS)
        assert same, f"{example}: {line} prints\n{captured}"


def run(line: str) -> tuple[int, str]:
    """Run a shell command line and return its exit code and output."""
    # Running the tests must not open a server to the network.
    argv = shlex.split(line.replace("0.0.0.0", "127.0.0.1"), comments=True)
    target = argv[argv.index(">") + 1] if ">" in argv else None
    settings = dict(word.split("=", 1) for word in argv if re.match(r"[A-Z_]+=", word))
    argv = [word for word in argv if word not in (">", target)]
    while "=" in argv[0]:
        argv.pop(0)
    for begin, file in TESTED_SEPARATELY.items():
        if line.startswith(begin) or argv[0] == begin:
            assert (ROOT / file).is_file()
            return dry_run(argv, settings) if begin == "make" else (0, "")
    if argv[0] == "python":
        return run_client(argv[1])
    assert argv[0] == "raftviz", f"no runner for the example {line}"
    if argv[1:2] in ([], ["serve"]) or "--watch" in argv:
        return start_and_interrupt(argv[1:], settings)
    output = Path(target or "printed.txt")
    with output.open("w+", encoding="utf-8") as stream:
        with contextlib.redirect_stdout(stream), contextlib.redirect_stderr(stream):
            code = main(argv[1:])
        stream.seek(0)
        captured = stream.read()
    if target is None:
        output.unlink()
    return code, captured


def run_client(script: str) -> tuple[int, str]:
    """Run a Python script with a real server's address, and return its exit code and output."""
    command = [sys.executable, script, server().url]
    done = subprocess.run(command, capture_output=True, text=True, timeout=60, check=False)
    return done.returncode, done.stdout + done.stderr


def dry_run(argv: list[str], settings: dict[str, str]) -> tuple[int, str]:
    """Run `make --dry-run` and return its exit code and output."""
    done = subprocess.run(
        [*argv, "--dry-run", "--directory", str(ROOT)],
        env={**os.environ, **settings},
        capture_output=True,
        text=True,
        check=False,
    )
    return done.returncode, done.stdout + done.stderr


def start_and_interrupt(arguments: list[str], settings: dict[str, str]) -> tuple[int, str]:
    """Start a long-running command, wait until it is ready, and interrupt it as Ctrl-C does."""
    here = {"RAFTVIZ_OPEN": "no", "PYTHONPATH": str(ROOT), "PYTHONUNBUFFERED": "1"}
    with subprocess.Popen(
        [sys.executable, "-m", "raftviz", *arguments],
        env={**os.environ, **settings, **here},
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
    ) as process:
        assert process.stdout is not None
        captured = ""
        while line := process.stdout.readline():
            captured += line
            if line.startswith(("raftviz is running at http://", "ok ")):
                process.send_signal(signal.SIGINT)
                process.stdout.read()
                return 0 if process.wait() in (0, 130) else 1, captured
    return 1, captured


# Cluster commands.

ANSWERED = [*ASKED, {"deliver": {"type": "RequestVote", "to": "node2"}}]
BEFORE: dict[str, list[dict[str, object]]] = {
    "timeout": [], "propose": [], "deliver": ASKED, "drop": ANSWERED, "duplicate": ASKED, "delay": ASKED, "step": ASKED,
    "restart": [{"crash": "node1"}], "restore": [{"backup": "node1"}], "resume": [{"pause": {"disk": "node1"}}],
}  # fmt: skip
"""Setup commands for each command's example. The default is `WRITTEN`."""
OPTIONS: dict[str, dict[str, object]] = {
    "timer": {"leader_stickiness": True},
    "read": {"read_mode": "lease", "check_quorum": True, "leader_stickiness": True},
    "reconfigure": {"membership": "joint"},
}
"""Options that each command's example needs."""
OTHER_PROTOCOLS = {"propose": "paxos", "sync": "zab"}
SHOWN = command_examples(ROOT / "docs")


@pytest.mark.parametrize(("name", "example"), SHOWN, ids=[name for name, _ in SHOWN])
def test_command_example_runs(name: str, example: str) -> None:
    simulation = Simulation(
        nodes=3, protocol=OTHER_PROTOCOLS.get(name, "raft"), options=OPTIONS.get(name, {})
    )
    for command in BEFORE.get(name, WRITTEN):
        simulation.do(command)
    assert simulation.do(yaml.safe_load(example))[0].kind == "command"


# Lessons.


def run_yaml(example: Example) -> None:
    """Check a lesson, translation or fragment. A first line `# NAME.yaml` gives the file name."""
    name = example.text.partition("\n")[0].removeprefix("# ")
    if name.endswith(".yaml"):
        Path(name).write_text(example.text, "utf-8")
        assert main(["check", name]) == 0, example
        return
    part = yaml.safe_load(example.text)
    whole = {**HEAD, **({"steps": part} if isinstance(part, list) else part)}
    run = lessons.run(lessons.loads(json.dumps(whole), str(example)))
    assert run.ok, run.failures


# Input files.


def write_file(example: Example) -> None:
    """Write a file for later examples to read. A first line `# NAME` gives the file name."""
    name, _, text = example.text.removeprefix("# ").partition("\n")
    Path(name).write_text(text, "utf-8")


# Python.


def run_python(example: Example, names: dict[str, object]) -> None:
    """Run a doctest or script. The examples on a page share the namespace `names`."""
    if ">>>" not in example.text:
        exec(compile(example.text, str(example), "exec"), names)
        return
    page = str(example.page)
    test = doctest.DocTestParser().get_doctest(example.text, names, page, page, example.line)
    captured: list[str] = []
    doctest.DocTestRunner(verbose=False).run(test, out=captured.append, clear_globs=False)
    names.update(test.globs)
    assert captured == [], "".join(captured)
    assert_files_exist(re.findall(r'save_svg\("([^"]+)"', example.text))


# Pages and proxies.


class UrlCollector(HTMLParser):
    """Collects the `src` and `href` values in an HTML fragment."""

    def __init__(self, text: str) -> None:
        super().__init__()
        self.found: list[str] = []
        self.feed(text)

    def handle_starttag(self, _tag: str, attributes: list[tuple[str, str | None]]) -> None:
        self.found += [value for name, value in attributes if name in ("src", "href") and value]


def run_html(example: Example) -> None:
    found = UrlCollector(example.text).found
    assert found, example
    for address in found:
        fetch(address.removeprefix("https://raft.example"), {})


def run_nginx(example: Example) -> None:
    """Request a page and a socket handshake with the headers that the example's nginx would send."""
    values = {"$http_host": "raft.example:8080", "$proxy_add_x_forwarded_for": "203.0.113.9"}
    values["$scheme"] = "http"
    lines = dict(re.findall(r'proxy_set_header (\S+) "?([^";]+)"?;', example.text))
    assert (lines.pop("Upgrade"), lines.pop("Connection")) == ("$http_upgrade", "upgrade")
    headers = {name: values.get(value, value) for name, value in lines.items()}
    assert 'href="/lesson/partition"' in fetch("/", headers)
    prefixed = fetch("/raft/", headers | {"X-Forwarded-Prefix": "/raft"})
    assert 'href="/raft/lesson/partition"' in prefixed
    origin = {"Origin": "http://raft.example:8080"}
    assert '"sid"' in fetch("/socket.io/?EIO=4&transport=polling", headers | origin)


def fetch(path: str, headers: dict[str, str]) -> str:
    """Return the body of a successful request to a server that is configured for a proxy."""
    with urlopen(Request(server().url + path, headers=headers), timeout=60) as answer:
        text: str = answer.read().decode()
    return text


@pytest.mark.parametrize(
    ("name", "minimum"), [("embedding.md", 30), ("options.md", 2), ("teaching.md", 1)]
)
def test_every_url_in_a_table_can_be_opened(name: str, minimum: int) -> None:
    addresses = table_urls(ROOT / "docs" / name)
    assert len(addresses) >= minimum
    for address in addresses:
        fetch(address, {})


def test_options_page_lists_every_rule_set() -> None:
    captured = (ROOT / "docs" / "options.md").read_text("utf-8")
    assert [name for name in RULE_SETS if f"`{name}`" not in captured] == []


@cache
def server() -> Server:
    return Server(port=5190, RAFTVIZ_PROXIES="127.0.0.1")


@pytest.fixture(scope="module", autouse=True)
def _no_server_is_left() -> Iterator[None]:
    yield
    if server.cache_info().currsize:
        server().stop()


def check_js(example: Example) -> None:
    """Assert that the example is the card's new field, which tests/js/stage/card/cards.test.js runs."""
    assert example.page.name == "extending.md" and "textField(" in example.text, (
        f"no test runs {example}"
    )


RUNNERS: dict[str, Callable[[Example], None]] = {
    "sh": run_shell,
    "console": run_console,
    "yaml": run_yaml,
    "text": write_file,
    "html": run_html,
    "js": check_js,
    "nginx": run_nginx,
}

"""Fork server processes from one that has imported `app`, because imports take most of a start.

The parent runs this file as a script, and answers one JSON request per line.
"""

import atexit
import importlib
import json
import os
import signal
import subprocess
import sys
import tempfile
import threading
import time
from contextlib import suppress
from functools import cache
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]
POLL_SECONDS = 0.005

_lock = threading.Lock()


class ForkedProcess:
    """A process that runs the Python `script`, with the part of `Popen`'s interface that tests use."""

    def __init__(self, script: str, environment: dict[str, str]) -> None:
        self.returncode: int | None = None
        with tempfile.TemporaryDirectory() as folder:
            output = Path(folder, "output")
            os.mkfifo(output)
            self.pid: int = _ask(script=script, environment=environment, output=str(output))
            self.stdout = output.open(encoding="utf-8")

    def poll(self) -> int | None:
        if self.returncode is None:
            self.returncode = _ask(poll=self.pid)
        return self.returncode

    def wait(self, timeout: float) -> int:
        deadline = time.monotonic() + timeout
        while (code := self.poll()) is None:
            if time.monotonic() > deadline:
                raise subprocess.TimeoutExpired("the server", timeout)
            time.sleep(POLL_SECONDS)
        return code

    def send_signal(self, number: int) -> None:
        if self.poll() is None:
            os.kill(self.pid, number)

    def kill(self) -> None:
        self.send_signal(signal.SIGKILL)


@cache
def _parent() -> subprocess.Popen[str]:
    parent = subprocess.Popen(
        [sys.executable, "-u", "-m", __name__],
        cwd=ROOT,
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
        text=True,
    )
    atexit.register(parent.communicate)
    return parent


def _ask(**request: Any) -> Any:
    with _lock:
        parent = _parent()
        assert parent.stdin and parent.stdout and parent.stderr
        print(json.dumps(request), file=parent.stdin, flush=True)
        answer = parent.stdout.readline()
    assert answer, f"the parent of the servers has ended:\n{parent.stderr.read()}"
    return json.loads(answer)


def _answer_requests() -> dict[str, Any]:
    """Answer requests until the tests end. Return only in a new process, with its request."""
    from eventlet import hubs, patcher

    # The green `os` would run the event loop in the parent.
    native = patcher.original("os")
    running = set()
    for line in sys.stdin:
        request: dict[str, Any] = json.loads(line)
        if "poll" in request:
            ended, status = native.waitpid(request["poll"], os.WNOHANG)
            running.discard(ended)
            print(json.dumps(os.waitstatus_to_exitcode(status) if ended else None))
        elif pid := os.fork():
            running.add(pid)
            print(pid)
        else:
            # Replace the inherited event loop. Servers that share its epoll instance wake each
            # other's sockets, and every wakeup restarts a socket's timeout.
            hubs.use_hub()
            output = native.open(request["output"], os.O_WRONLY)
            for source, target in (
                (native.open(os.devnull, os.O_RDONLY), 0),
                (output, 1),
                (output, 2),
            ):
                os.dup2(source, target)
            return request
    for pid in running:
        os.kill(pid, signal.SIGKILL)
    sys.exit()


def _preload() -> None:
    """Import the modules that a server imports only while it starts."""
    from raftviz.server.app import DEFERRED_MODULES

    for name in DEFERRED_MODULES:
        importlib.import_module(name)
    with suppress(ImportError):  # The default suite runs without the redis package.
        importlib.import_module("raftviz.server.sockets.relay")


if __name__ == "__main__":
    import app  # noqa: F401

    _preload()
    started = _answer_requests()
    os.environ.clear()
    os.environ.update(started["environment"])
    exec(started["script"], {"__name__": "__main__"})

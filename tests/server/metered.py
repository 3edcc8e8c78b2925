"""An in-process server whose clock counts work, so that tests of time slicing are deterministic."""

import itertools
import json
import math
import sys
import warnings
import zlib
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import wraps
from typing import Any

import greenlet
import pytest
from engineio.socket import Socket
from werkzeug.test import EnvironBuilder

from raftviz.server import create_app
from raftviz.server.core.jobs import SLICE_SECONDS
from tests.server.own_records import TEACHER

CALLS_PER_SLICE = 15_000
"""The number of Python calls that stands for one time slice."""

BYTES_PER_CALL = 30
"""The number of bytes that JSON or zlib processes in about the time of one Python call."""


@contextmanager
def _monitoring_calls(on_call: Callable[..., None]) -> Iterator[None]:
    """Call `on_call` whenever a Python function starts or resumes in the `with` block.

    With `sys.settrace`, Python 3.15 crashes on an exception in a greenlet that was already waiting.
    """
    monitoring = sys.monitoring
    tool, events = monitoring.PROFILER_ID, monitoring.events
    monitoring.use_tool_id(tool, "work meter")
    try:
        for event in events.PY_START, events.PY_RESUME:
            monitoring.register_callback(tool, event, on_call)
        monitoring.set_events(tool, events.PY_START | events.PY_RESUME)
        yield
    finally:
        monitoring.free_tool_id(tool)


class WorkMeter:
    """Counter of work, in Python calls. `longest` is the most that was done without a task switch."""

    def __init__(self) -> None:
        self.work = 0
        self.longest = 0
        self._switched_at = 0

    def clock(self) -> float:
        """Return the work done so far, in seconds."""
        return self.work / CALLS_PER_SLICE * SLICE_SECONDS

    @contextmanager
    def counting(self) -> Iterator[None]:
        """Count the work of all tasks in the `with` block."""
        self.longest, self._switched_at = 0, self.work
        switch_tracer = greenlet.settrace(self._on_switch)
        with pytest.MonkeyPatch.context() as patch:
            for module, name in (json, "dumps"), (json, "loads"), (zlib, "compress"):
                patch.setattr(module, name, self._by_size(getattr(module, name)))
            try:
                with _monitoring_calls(self._on_call):
                    yield
            finally:
                greenlet.settrace(switch_tracer)
                self._on_switch()

    def _on_call(self, _code: object, _offset: int) -> None:
        self.work += 1

    def _on_switch(self, *_: object) -> None:
        self.longest = max(self.longest, self.work - self._switched_at)
        self._switched_at = self.work

    def _by_size(self, function: Callable[..., Any]) -> Callable[..., Any]:
        @wraps(function)
        def counted(value: Any, *arguments: Any, **options: Any) -> Any:
            result = function(value, *arguments, **options)
            sizes = [len(each) for each in (value, result) if isinstance(each, str | bytes)]
            self.work += max(sizes) // BYTES_PER_CALL
            return result

        return counted


class MeteredServer:
    """The real application and event loop, without a network. `options` go to `create_app`."""

    def __init__(self, **options: Any) -> None:
        with warnings.catch_warnings():
            warnings.filterwarnings("ignore", message=r"\s*Eventlet is deprecated")
            self.app: Any = create_app(**options)
        self.meter = WorkMeter()
        self.app.scheduler.clock = self.app.scheduler.cpu_clock = self.meter.clock
        self.app.scheduler.on_start = lambda: None  # The stall probe would outlive the test.
        self.io = self.app.extensions["socketio"].server
        self.rooms = self.app.extensions["rooms"]
        self.io.eio.ping_timeout = math.inf  # The clients send no pongs.
        self._tasks: list[Any] = []
        self._spawn = self.io.eio.start_background_task
        self.io.eio.start_background_task = self._start_task

    def _start_task(self, *task: object) -> None:
        self._tasks.append(self._spawn(*task))

    def close(self) -> None:
        """End the server's tasks, which would otherwise continue in later tests, and close its storage."""
        while self._tasks:
            self._tasks.pop().g.kill()
        if self.rooms.disk is not None:
            self.rooms.disk.close()

    def run_until(self, done: Callable[[], object]) -> None:
        """Run the event loop until `done()`."""
        while not done():
            self.io.sleep(0)


class MeteredClient:
    """A connection that exchanges Socket.IO packets with a `MeteredServer`."""

    def __init__(self, server: MeteredServer, browser: str = "a") -> None:
        self._server = server
        self._engine = server.io.eio
        self._id = self._engine.generate_id()
        self._socket = self._engine.sockets[self._id] = Socket(self._engine, self._id)
        self._numbers = itertools.count(1)
        self.packets: list[str | bytes] = []
        environ = EnvironBuilder(
            headers={"Cookie": f"visitor={browser * 16}", **TEACHER}
        ).get_environ()
        self._engine.handlers["connect"](self._id, {**environ, "flask.app": server.app})
        self.deliver("0")

    def send(self, name: str, payload: object) -> int:
        """Send a message without waiting, and return its number. A string is sent as raw JSON."""
        number = next(self._numbers)
        text = payload if isinstance(payload, str) else json.dumps(payload)
        packet = f'2{number}["{name}",{text}]'
        self._server.io.start_background_task(self.deliver, packet)
        return number

    def deliver(self, packet: str) -> None:
        """Pass a packet to the server, and return when it would read the socket again."""
        self._engine.handlers["message"](self._id, packet)

    def wait(self, prefix: str) -> str:
        """Run the server until it has sent a packet that starts with `prefix`, and return that."""
        self._server.run_until(lambda: self.received(prefix))
        return self.received(prefix)[0]

    def received(self, prefix: str) -> list[str]:
        """Return the text packets so far that start with `prefix`."""
        while not self._socket.queue.empty():
            self.packets.append(self._socket.queue.get().data)
        return [each for each in self.packets if isinstance(each, str) and each.startswith(prefix)]

    def response(self, number: int) -> dict[str, Any]:
        """Wait for the response to a message."""
        response: dict[str, Any] = json.loads(self.wait(f"3{number}[").removeprefix(f"3{number}"))[
            0
        ]
        return response

    def request(self, name: str, payload: object) -> dict[str, Any]:
        """Send a message and return the response."""
        return self.response(self.send(name, payload))

    def progress(self) -> dict[str, Any]:
        """Wait for the first progress report."""
        report: dict[str, Any] = json.loads(self.wait('2["progress"')[1:])[1]
        return report

    def leave(self) -> None:
        """Close the connection."""
        self._socket.close(wait=False, abort=True)

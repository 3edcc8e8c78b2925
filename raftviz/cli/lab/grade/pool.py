"""Running each submission's test in its own process, which may crash or be stopped alone."""

import gc
import multiprocessing
import os
import signal
import sys
import time
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from multiprocessing.connection import Connection, wait
from multiprocessing.process import BaseProcess
from typing import Self

from raftviz.cli.lab.grade.worker import Outcome, Task, run_task, ungraded
from raftviz.errors import Error
from raftviz.lab.lifetime import exit_with_parent

_PRELOADED = [__name__, "raftviz.server.export"]
"""The modules that are imported once for all workers, which saves each about a second."""


@dataclass(frozen=True, slots=True)
class _Worker:
    task: Task
    process: BaseProcess
    deadline: float


class Pool:
    """The tests that are running. As a context manager, it ends them all on exit."""

    def __init__(self) -> None:
        self._workers: dict[Connection, _Worker] = {}
        if sys.platform == "win32":
            self._context = multiprocessing.get_context("spawn")
        else:
            self._context = multiprocessing.get_context("forkserver")
            self._context.set_forkserver_preload(_PRELOADED)

    def __len__(self) -> int:
        return len(self._workers)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        for connection in list(self._workers):
            self._end(connection)

    def start(self, task: Task) -> None:
        """Start testing a submission."""
        reader, writer = self._context.Pipe(duplex=False)
        process = self._context.Process(target=_work, args=(task, dict(os.environ), writer))
        with writer:
            process.start()
        self._workers[reader] = _Worker(task, process, time.monotonic() + task.arguments.time_limit)

    def collect(self, timeout: float) -> list[tuple[Task, Outcome]]:
        """Return the tests that end within `timeout` seconds, or that have timed out."""
        ready, now = wait(list(self._workers), timeout), time.monotonic()
        ended = []
        for connection, worker in list(self._workers.items()):
            task = worker.task
            if connection in ready:
                try:
                    outcome = connection.recv()
                except EOFError, OSError:
                    outcome = _stopped(task, Error(kind="lab.grade.crashed"))
            elif now > worker.deadline:
                seconds = task.arguments.time_limit
                outcome = _stopped(task, Error(kind="lab.grade.slow", seconds=seconds))
            else:
                continue
            self._end(connection)
            ended.append((task, outcome))
        return ended

    def _end(self, connection: Connection) -> None:
        process = self._workers.pop(connection).process
        if sys.platform != "win32" and process.pid:
            with suppress(OSError):  # The group includes a compiler or a trial run.
                os.killpg(process.pid, signal.SIGKILL)
        process.kill()
        process.join()
        connection.close()


def _stopped(task: Task, error: Error) -> Outcome:
    return replace(ungraded(task.arguments, error), may_depend_on_load=True)


def _work(task: Task, environment: Mapping[str, str], results: Connection) -> None:
    if sys.platform != "win32":
        os.setpgrp()
    signal.signal(signal.SIGINT, signal.SIG_IGN)  # The parent ends the workers.
    exit_with_parent()
    gc.freeze()
    os.environ.clear()  # The fork server may be older than the parent's settings.
    os.environ.update(environment)
    try:
        outcome = run_task(task)
    except Exception as error:  # One submission must never cost the rest of the class their grades.
        outcome = _stopped(task, Error(kind="grade.internal", name=type(error).__name__))
    results.send(outcome)

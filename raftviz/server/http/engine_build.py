"""A server's build of the lecture files' engine, which runs in a child process.

The build keeps a processor busy for many seconds, and would stall every room in this process.
"""

import json
import subprocess
import sys
import tempfile
from functools import cached_property
from pathlib import Path
from typing import NotRequired, TypedDict

import raftviz
from raftviz.errors import Error
from raftviz.server.core.errors import SerializedError, serialize_error
from raftviz.server.http.offline_engine import engine_key, read_engine

BUILDER = (sys.executable, "-m", "raftviz.site.lecture_engine")
"""The command that builds the engine. It reports to the folder that is its argument."""

STEP_FILE, ENGINE_FILE, PROBLEM_FILE = "step.txt", "engine.txt", "problem.json"


class EngineStatus(TypedDict):
    """Whether the engine is ready, or else the `step` of its build, or the `problem` with it."""

    ready: bool
    step: NotRequired[str]
    problem: NotRequired[SerializedError]


class EngineBuild:
    """The engine that a server offers, and at most one running build of it."""

    def __init__(self) -> None:
        self.engine: str | None = None
        self._child: _Child | None = None
        self._problem: SerializedError | None = None

    @cached_property
    def _key(self) -> bytes:
        return engine_key()

    def find(self) -> str | None:
        """Return the engine if this or another process has built it."""
        self.engine = self.engine or read_engine(self._key)
        return self.engine

    def poll(self, *, may_start: bool, retries: bool) -> EngineStatus:
        """Return the engine's status, and start a build if one is needed and `may_start` is set.

        After a failure, another build starts only if `retries` is set too.
        """
        is_found = self._child is None and self.find() is not None
        # Nothing below yields, so two requests cannot both start a build.
        self._collect()
        if is_found or self.engine:
            return {"ready": True}
        if self._child is None and not may_start:
            return {
                "ready": False,
                "problem": serialize_error(Error(kind="lecture.engine.teacher")),
            }
        if self._child is None and (retries or not self._problem):
            self._start()
        if self._child:
            return {"ready": False, "step": self._child.read(STEP_FILE) or "download"}
        assert self._problem
        return {"ready": False, "problem": self._problem}

    def _start(self) -> None:
        try:
            self._child = _Child()
        except OSError as error:
            self._problem = _interrupted(str(error))

    def _collect(self) -> None:
        """Take the result of a build that has ended."""
        child = self._child
        if child is None or (code := child.process.poll()) is None:
            return
        self._child = None
        with child.folder:
            if code == 0:
                # The cache may be read-only, so the engine comes from the child's folder.
                self.engine = child.read(ENGINE_FILE)
            if not self.engine:
                reported = child.read(PROBLEM_FILE)
                self._problem = json.loads(reported) if reported else _interrupted(str(code))


class _Child:
    """A running builder, and the temporary folder to which it reports."""

    def __init__(self) -> None:
        self.folder = tempfile.TemporaryDirectory(prefix="raftviz-engine-")
        self.process = subprocess.Popen(
            [*BUILDER, self.folder.name],
            cwd=Path(raftviz.__file__).parents[1],  # A checkout need not be installed.
            stdin=subprocess.DEVNULL,
        )

    def read(self, name: str) -> str:
        path = Path(self.folder.name, name)
        return path.read_text("utf-8") if path.exists() else ""


def _interrupted(why: str) -> SerializedError:
    return serialize_error(Error(kind="lecture.engine.interrupted", why=why))

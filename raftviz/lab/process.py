"""A program that runs as child processes, one for each node."""

import functools
import json
import os
from collections import Counter
from collections.abc import Callable, Sequence
from typing import Any

from raftviz.errors import Error
from raftviz.lab.child import Child
from raftviz.lab.command import resolve_command
from raftviz.lab.confinement import UNCONFINED, Access
from raftviz.lab.confinement_advice import (
    OUTSIDE_GO_MODULE,
    confinement_advice,
    folder_label,
    is_outside_go_module,
)
from raftviz.lab.environment import inherited_variables
from raftviz.lab.go_exit import explain_exit
from raftviz.lab.needed_paths import needed_paths, program_folders
from raftviz.simulation.programs import Program, ProgramFault, Response
from raftviz.simulation.programs.wire import unchecked_reason


class ProcessProgram(Program):
    """The program that `command` starts. Raises Error if there is no such executable.

    `timeout` is the time limit for an answer in seconds, or None for no limit. `first_timeout`
    applies to the first answer of a process instead. A pickled copy starts its own processes.
    With `max_starts`, a process is replaced once it has had that many `start` inputs.
    With `is_mit`, an exit is reported as the panic or deadlock that caused it.
    `access` says which variables and files the processes get.
    """

    def __init__(
        self,
        command: Sequence[str],
        timeout: float | None = 5,
        first_timeout: float | None = 30,
        *,
        max_starts: int | None = None,
        is_mit: bool = False,
        access: Access = UNCONFINED,
    ) -> None:
        self.command = resolve_command(command)
        super().__init__(" ".join(map(os.path.basename, command)))
        self.timeout, self.first_timeout = timeout, first_timeout
        self._max_starts, self.is_mit = max_starts, is_mit
        self._starts: Counter[str] = Counter()
        self._given, self._access = tuple(command), access
        self._variables = inherited_variables(access.variables)
        self._paths = needed_paths(command, self._variables) if access.is_confined else None
        self._folders: list[str] = []
        if self._paths and not is_mit:  # An MIT solution runs from the cache, not from its folder.
            self._folders = list(map(folder_label, program_folders(command, self._paths)))
        if is_outside_go_module(self.command):
            self.advice = ((OUTSIDE_GO_MODULE, {}),)
        elif self._paths:
            self.advice = confinement_advice(self.command[0], self._paths, self._folders)
        self._children: dict[str, Child] = {}
        self._spare: Child | None = None
        self._identity = os.urandom(8).hex()

    def require_startable(self) -> None:
        """Start a process for the first node, and raise Error if the system cannot execute it."""
        try:
            self._spare = self._start_child()
        except OSError as error:
            name, why = self._given[0], error.strerror
            if folders := self._folders:
                raise Error(
                    kind="program.start.folders", where=name, why=why, folders=folders
                ) from None
            raise self._access.start_error(name, error) from None

    def _start_child(self) -> Child:
        return Child(self.command, self._variables, self._paths)

    def exchange(self, node: str, line: str) -> Response:
        """Send an input to a node's process, and return its response. Raise ProgramFault."""
        try:
            response = self._exchange(node, line)
        except ProgramFault as fault:
            if self.is_mit and fault.reason == "exit":
                raise explain_exit(fault) from None
            raise
        if unchecked_reason(response.line):  # The process may be stuck, or about to exit.
            self._children[node].close()
        return response

    def _exchange(self, node: str, line: str) -> Response:
        child = self._children.get(node)
        if self._max_starts and '"in":"start"' in line and json.loads(line)["in"] == "start":
            if child is not None and self._starts[node] % self._max_starts == 0:
                child.close()
            self._starts[node] += 1
        if child is not None and not child.closed:
            try:
                return child.exchange(line, self.timeout)
            except ProgramFault as fault:
                # A line left over from an earlier run is not the fault of the run that starts here.
                if fault.reason != "unasked" or json.loads(line)["in"] != "start":
                    raise
        child, self._spare = self._spare, None
        try:
            child = self._children[node] = child or self._start_child()
        except OSError as error:
            raise ProgramFault("unstartable", error.strerror or "") from None
        return child.exchange(line, self.first_timeout)

    def interrupt(self) -> None:
        """Kill all processes without the lock, so that another task's exchange ends as an exit."""
        for child in list(self._children.values()):
            child.interrupt()

    def close(self) -> None:
        """Kill all processes. A later input starts a new one."""
        children = [self._spare, *self._children.values()]
        self._spare, self._children = None, {}
        for child in filter(None, children):
            child.close()

    def to_json(self) -> dict[str, Any]:
        """Return what another interpreter in the same directory needs to create this program."""
        return {
            "command": list(self._given),
            "timeout": self.timeout,
            "first_timeout": self.first_timeout,
            "max_starts": self._max_starts,
            "is_mit": self.is_mit,
            "access": self._access,
        }

    @classmethod
    def from_json(cls, value: dict[str, Any]) -> ProcessProgram:
        """Create a program from the result of `to_json`, which must come from a trusted source."""
        return cls(**{**value, "access": Access.from_json(value["access"])})

    def __reduce__(self) -> tuple[Callable[[str, str], ProcessProgram], tuple[str, str]]:
        return _unpickle, (self._identity, json.dumps(self.to_json()))


@functools.lru_cache(maxsize=1)
def _unpickle(_identity: str, arguments: str) -> ProcessProgram:
    """Return a worker's copy of a program. All its tasks share the copy, and so its processes."""
    return ProcessProgram.from_json(json.loads(arguments))

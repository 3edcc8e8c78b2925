"""The interface to a program, and an implementation that runs Python objects in this process."""

import json
import threading
import traceback
from abc import ABC, abstractmethod
from collections.abc import Callable, Mapping
from typing import Any, NamedTuple, Self

from raftviz.engine.interface.base import NodeId
from raftviz.simulation.programs.faults import ProgramFault
from raftviz.simulation.programs.wire import Json, encode


class Response(NamedTuple):
    """A node's answer as an unparsed line, with what the node logged since its previous answer."""

    line: str
    output: str = ""


class Program(ABC):
    """A Raft implementation with one process per node. `name` is only for the terminal.

    `positions` maps each node to the last input that its process received from a `Tree`. It is
    stored here, under `lock`, so that several trees can share the processes.
    """

    def __init__(self, name: str) -> None:
        self.name = name
        self.advice: tuple[tuple[str, Mapping[str, object]], ...] = ()
        """The key and values of each console text that may explain why the program exited."""
        self.positions: dict[NodeId, object] = {}
        self.lock = threading.RLock()

    @abstractmethod
    def exchange(self, node: NodeId, line: str) -> Response:
        """Send one input to a node's process, starting it if necessary, and return its answer.

        Raise ProgramFault if there is no answer. The node's next input is then `start`.
        """

    @abstractmethod
    def close(self) -> None:
        """End all processes. A later input starts new ones."""

    def ask(self, node: NodeId, line: str) -> Response:
        """Exchange a line with a node, without disturbing the simulations that use this program."""
        with self.lock:
            self.positions.pop(node, None)
            return self.exchange(node, line)

    def interrupt(self) -> None:  # noqa: B027 (optional)
        """Make an exchange that another task is waiting for end with a fault. Call `reset` next."""

    def reset(self) -> None:
        """End all processes, so that simulations continue in new ones."""
        with self.lock:
            self.positions.clear()
            self.close()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.reset()

    def __getstate__(self) -> dict[str, Any]:
        return {**vars(self), "positions": {}, "lock": None}

    def __setstate__(self, state: dict[str, Any]) -> None:
        vars(self).update(state, lock=threading.RLock())


Handler = Callable[[Json], Json | str | Response]
"""A node as a function from an input to its answer."""


class InProcessProgram(Program):
    """A program whose nodes are Python callables. `make_node` takes the place of starting a process."""

    def __init__(self, make_node: Callable[[], Handler], name: str = "program") -> None:
        super().__init__(name)
        self._make_node = make_node
        self._nodes: dict[NodeId, Handler] = {}

    def exchange(self, node: NodeId, line: str) -> Response:
        """Call a node with the parsed input. An exception counts as the exit of its process."""
        handler = self._nodes.pop(node, None) or self._make_node()
        try:
            answer = handler(json.loads(line))
            if not isinstance(answer, Response):
                answer = Response(answer if isinstance(answer, str) else encode(answer))
        except ProgramFault:
            raise
        except Exception as error:
            raise ProgramFault("exit", "1", traceback.format_exc(limit=-3)) from error
        self._nodes[node] = handler
        return answer

    def close(self) -> None:
        """Discard all nodes."""
        self._nodes.clear()

"""Effects, and the face of a node.

An *input* is a call of a node (`receive`, `timer`, `request`, `start`). Its answer is a list of
*effects*, performed by the simulation strictly in order: a `Persist` before a `Send` has reached
the disk before the message leaves.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, ClassVar, Protocol

from raftviz.utils.immutable import immutable

NodeId = str
Value = str | int | float | bool
Change = tuple[tuple[str | int, ...], Any, Any]
"""A change of visible state: (path, old, new)."""


class Message(Protocol):
    """A protocol's message, immutable. `TYPE` is its name in the paper, `REPLY` tells an answer."""

    TYPE: ClassVar[str]
    REPLY: ClassVar[bool]

    @property
    def term(self) -> int:
        """The sender's term."""
        ...

    def fields(self) -> dict[str, Any]:
        """All its fields but the term, in the wire's names."""
        ...


@immutable
class Send:
    """Send `message` to `target` over the network."""

    target: NodeId
    message: Message


@immutable
class SetTimer:
    """Arm (or arm anew) the timer `name` for a time drawn from `low_us`..`high_us`.

    A passive timer only marks that time has passed ("a leader was heard of recently"); it makes
    nothing happen by itself and so runs out by virtual time even where timers are manual.
    """

    name: str
    low_us: int
    high_us: int
    passive: bool = False
    awaited: bool = False
    """Of a passive timer: something happens when it runs out, so a cluster has not settled before."""


@immutable
class CancelTimer:
    """Disarm the timer `name`."""

    name: str


@immutable
class Persist:
    """Write `durable` to the disk, whole, before anything that follows."""

    durable: Any


@immutable
class Note:
    """Something visible happened in the node. `state` is the node's state after it.

    `kind` and `data` become an event's kind and data (wire names).
    """

    kind: str
    data: Mapping[str, Any]
    state: Any


@immutable
class Reply:
    """Answer a client: outcome "ok", "failed" (it did not happen) or "unknown" (it may have)."""

    client: str
    serial: int
    outcome: str
    value: Value | None = None
    why: str | None = None
    hint: NodeId | None = None
    index: int | None = None
    """For a read: how many entries the state machine had applied that it was answered from."""


Effect = Send | SetTimer | CancelTimer | Persist | Note | Reply


@immutable
class ClientRequest:
    """A client's request: `operation` as a command's body, e.g. {"op": "set", "key": …}."""

    client: str
    serial: int
    operation: Mapping[str, Any]


class Node(Protocol):
    """A sans-IO state machine. `state` is immutable and replaced whole."""

    id: NodeId
    state: Any

    def start(self) -> list[Effect]:
        """What it does when its process starts: arm its timers."""
        ...

    def receive(self, source: NodeId, message: Any) -> list[Effect]:
        """A message from `source` arrives."""
        ...

    def timer(self, name: str) -> list[Effect]:
        """A timer that it had armed fires."""
        ...

    def request(self, request: ClientRequest) -> list[Effect]:
        """A client asks."""
        ...

    def order(self, name: str, argument: Any) -> list[Effect]:
        """An administrator asks, e.g. for a transfer of leadership. Raises CommandError."""
        ...

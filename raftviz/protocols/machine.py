"""The state machine that every protocol keeps alike: keys and values, and the commands that change them."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from raftviz.protocols.base import Value
from raftviz.utils.immutable import immutable


@immutable
class Set:
    """Set a key."""

    key: str
    value: Value

    def view(self) -> dict[str, Any]:
        """The command in wire names."""
        return {"set": {self.key: self.value}}


@immutable
class Delete:
    """Remove a key; no matter if it was there."""

    key: str

    def view(self) -> dict[str, Any]:
        """The command in wire names."""
        return {"delete": self.key}


@immutable
class Cas:
    """Compare and set: set `key` to `value` if it holds `expected` (None: if it is absent)."""

    key: str
    expected: Value | None
    value: Value

    def view(self) -> dict[str, Any]:
        """The command in wire names."""
        return {"cas": {"key": self.key, "expected": self.expected, "value": self.value}}


@immutable
class Noop:
    """A blank entry, which changes nothing (Raft §8)."""

    def view(self) -> dict[str, Any]:
        """The command in wire names."""
        return {"noop": True}


def command_of(operation: Mapping[str, Any]) -> Set | Delete | Cas:
    """A client's write as a command."""
    match operation["op"]:
        case "set":
            return Set(operation["key"], operation["value"])
        case "delete":
            return Delete(operation["key"])
        case "cas":
            return Cas(operation["key"], operation["expected"], operation["value"])
    raise ValueError(operation["op"])


@immutable
class ClientSession:
    """What a client's latest command came to, kept with the state machine (dissertation §6.3)."""

    serial: int
    done: bool
    value: Value | None


def same_value(left: Value | None, right: Value | None) -> bool:
    """Equality that keeps true apart from 1, and 1 from 1.0, as the clients' values are."""
    return type(left) is type(right) and left == right


def execute(
    command: object, state_machine: Mapping[str, Value]
) -> tuple[Mapping[str, Value], bool, Value | None]:
    """Apply a command: (new state machine, whether it took effect, value to answer). What is none of the
    commands above, such as a change of members, changes nothing.
    """
    if isinstance(command, Set):
        return {**state_machine, command.key: command.value}, True, command.value
    if isinstance(command, Delete):
        rest = {key: value for key, value in state_machine.items() if key != command.key}
        return rest, True, state_machine.get(command.key)
    if isinstance(command, Cas):
        found = state_machine.get(command.key)
        if same_value(found, command.expected):
            return {**state_machine, command.key: command.value}, True, command.value
        return state_machine, False, found
    return state_machine, True, None

"""The small words of the algorithm: roles, entries, and what a log entry may say."""

from __future__ import annotations

from enum import Enum
from typing import Any

from raftviz.protocols.base import NodeId, Value
from raftviz.protocols.machine import (
    Cas,
    ClientSession,
    Delete,
    Noop,
    Set,
    execute,
    same_value,
)
from raftviz.raft.quorum import Configuration, Index
from raftviz.utils.immutable import immutable

Term = int


class Role(Enum):
    """A server's state (Raft §5.1, Fig. 4)."""

    FOLLOWER = "follower"
    PRECANDIDATE = "precandidate"
    """Asks whether an election could be won before it starts one (dissertation §9.6)."""
    CANDIDATE = "candidate"
    LEADER = "leader"


@immutable
class Configure:
    """A change of members; a server obeys it from the moment it is in its log (dissertation §4.1)."""

    configuration: Configuration

    def view(self) -> dict[str, Any]:
        """The command in wire names."""
        return {"configuration": self.configuration.view()}


LogCommand = Set | Delete | Cas | Noop | Configure


@immutable
class LogEntry:
    """One entry of a log: created by the leader of `term` at `index`.

    Under `client_sessions` a client's command says whose it is and which of its commands, so that
    every server can tell a repetition (dissertation §6.3).
    """

    term: Term
    index: Index
    command: LogCommand
    client: str | None = None
    serial: int = 0

    def view(self) -> dict[str, Any]:
        """The entry in wire names: {"index", "term", "set": {key: value}} and the like."""
        view = {"index": self.index, "term": self.term, **self.command.view()}
        return (
            view if self.client is None else {**view, "client": self.client, "serial": self.serial}
        )


__all__ = [
    "Cas",
    "ClientSession",
    "Configuration",
    "Configure",
    "Delete",
    "Index",
    "LogCommand",
    "LogEntry",
    "NodeId",
    "Noop",
    "Role",
    "Set",
    "Term",
    "Value",
    "execute",
    "same_value",
]

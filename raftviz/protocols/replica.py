"""A state machine to which a server applies what is committed, in order and each client's command once."""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Mapping, Sized
from dataclasses import field, replace
from typing import Any, ClassVar, Final, Protocol, TypeVar

from raftviz.protocols.base import Change, NodeId, Value
from raftviz.protocols.bugs import OPTION
from raftviz.protocols.description import Timing
from raftviz.protocols.fields import Holds
from raftviz.protocols.machine import ClientSession, execute, same_value
from raftviz.protocols.options import Options
from raftviz.protocols.server import Server
from raftviz.protocols.table import Path, Row
from raftviz.utils.immutable import immutable

Index = int

MAJORITY_MINUS_ONE: Final = "majority-minus-one"
"""A deliberate mistake: one server less than a majority is taken for one."""


@immutable
class Applied:
    """What is committed and applied. It is lost in a crash, and found out again."""

    commit_index: Index = 0
    last_applied: Index = 0
    state_machine: Mapping[str, Value] = field(default_factory=dict)
    sessions: Mapping[str, ClientSession] = field(default_factory=dict)
    leader_id: NodeId | None = None


def _changed_values(path: Path, old: Any, new: Any) -> list[Change]:
    """The keys of a state machine whose values differ."""
    was, now = old.volatile.state_machine, new.volatile.state_machine
    if was is now:
        return []
    keys = (*was, *(key for key in now if key not in was))
    return [
        ((*path, key), was.get(key), now.get(key))
        for key in keys
        if not same_value(was.get(key), now.get(key))
    ]


ROWS = (
    Row(
        "commitIndex",
        Holds.NUMBER,
        "volatile",
        lambda state: state.volatile.commit_index,
        line="committed",
    ),
    Row("lastApplied", Holds.NUMBER, "volatile", lambda state: state.volatile.last_applied),
    Row(
        "stateMachine",
        Holds.VALUES,
        "volatile",
        lambda state: dict(state.volatile.state_machine),
        _changed_values,
        line="committed",
    ),
    Row(
        "sessions",
        Holds.SERIALS,
        "volatile",
        lambda state: {client: each.serial for client, each in state.volatile.sessions.items()},
    ),
    Row("leader", Holds.NODE, "volatile", lambda state: state.volatile.leader_id),
)
"""What is visible of that."""


class Entry(Protocol):
    """A committed command, whose it is, and which of its client's commands."""

    @property
    def index(self) -> Index:
        """Its place in the log."""
        ...

    @property
    def command(self) -> object:
        """What is to be applied."""
        ...

    @property
    def client(self) -> str | None:
        """Whose command it is, where clients have sessions."""
        ...

    @property
    def serial(self) -> int:
        """Which of the client's commands."""
        ...

    def view(self) -> dict[str, Any]:
        """The entry in wire names."""
        ...


class State(Protocol):
    """A server's state, with a part that holds what is applied."""

    __dataclass_fields__: ClassVar[dict[str, Any]]

    @property
    def persistent(self) -> Any:
        """What a crash spares."""
        ...

    @property
    def volatile(self) -> Applied:
        """What is committed and applied."""
        ...

    @property
    def waiting(self) -> tuple[Any, ...]:
        """Clients without an answer: `client`, `serial`, the `index` of the entry, and the `key` of who reads."""
        ...


S = TypeVar("S", bound=State)


class Replica(Server[S], ABC):
    """A server that applies a log, one of `members` of which a majority decides."""

    __slots__ = ("members", "options")

    def __init__(
        self,
        node_id: NodeId,
        members: tuple[NodeId, ...],
        options: Options,
        timing: Timing,
        state: S,
    ) -> None:
        super().__init__(node_id, state, timing, options.bugs)
        self.members = members
        self.options = options

    def note(self, kind: str, data: Mapping[str, Any], state: S) -> None:
        """Move to `state`, and tell why. Who makes mistakes on purpose says so, as a reason may not hold then."""
        if self.bugs:
            idle = MAJORITY_MINUS_ONE if self.needed == self.majority else ""  # alone
            data = {**data, OPTION: [bug for bug in self.bugs if bug != idle]}
        super().note(kind, data, state)

    @property
    def peers(self) -> tuple[NodeId, ...]:
        """All other servers."""
        return tuple(member for member in self.members if member != self.id)

    @property
    def majority(self) -> int:
        """How many servers are a majority."""
        return len(self.members) // 2 + 1

    @property
    def needed(self) -> int:
        """How many servers it takes for a majority."""
        return max(1, self.majority - (MAJORITY_MINUS_ONE in self.bugs))

    def is_majority(self, servers: Sized) -> bool:
        """Whether these are more than half of all servers."""
        return len(servers) >= self.needed

    @abstractmethod
    def entry(self, index: Index) -> Entry | None:
        """What the log has at `index`."""

    def answer_clients(self, entry: Any, result: ClientSession) -> None:
        """An entry has been applied: tell who waits for it. While a server leads, nobody else's can be at its index."""
        for each in self.state.waiting:
            if each.index == entry.index:
                rest = tuple(other for other in self.state.waiting if other is not each)
                self.state = replace(self.state, waiting=rest)
                if each.key is None:
                    self.answer_result(each.client, each.serial, result)
                else:
                    self.answer_read(each.client, each.serial, each.key, "log")

    def know_leader(self, leader_id: NodeId | None) -> None:
        """Remember who leads."""
        volatile = self.state.volatile
        if volatile.leader_id != leader_id:
            volatile = replace(volatile, leader_id=leader_id)
            self.note("leader_known", {"leader": leader_id}, replace(self.state, volatile=volatile))

    def set_commit_index(self, index: Index, why: str) -> None:
        """All up to `index` is known to be committed: apply it in order."""
        self.persist()  # what is committed here is durable here
        volatile = self.state.volatile
        data = {"what": "commitIndex", "peer": None, "from": volatile.commit_index, "to": index}
        state = replace(self.state, volatile=replace(volatile, commit_index=index))
        self.note("index_changed", {**data, "why": why}, state)
        while self.state.volatile.last_applied < index:
            self._apply(self.state.volatile.last_applied + 1)

    def _apply(self, index: Index) -> None:
        """Apply an entry. One that its client's session has seen before is not executed again."""
        entry = self.entry(index)
        assert entry is not None
        volatile = self.state.volatile
        sessions = volatile.sessions
        known = sessions.get(entry.client) if entry.client is not None else None
        if known is not None and self.is_repeated(entry, known):
            result, state_machine = known, volatile.state_machine
            outcome: dict[str, Any] = {"result": result.value, "duplicate": True}
        else:
            state_machine, done, value = execute(entry.command, volatile.state_machine)
            result = ClientSession(entry.serial, done, value)
            outcome = {"result": value}
            if entry.client is not None:
                sessions = {**sessions, entry.client: result}
        applied = Applied(volatile.commit_index, index, state_machine, sessions, volatile.leader_id)
        data = {"index": index, "entry": entry.view(), **outcome}
        self.note("applied", data, replace(self.state, volatile=applied))
        self.answer_clients(entry, result)

    def is_repeated(self, entry: Entry, known: ClientSession) -> bool:
        """Whether a client's command has been executed before."""
        return known.serial >= entry.serial

    def install(self, source: NodeId, term: int, applied: Applied, kept: int, state: S) -> None:
        """Take over a snapshot, which covers all up to `applied.last_applied`, and is of `term` there; so much of
        the log is `kept` after it. `state` has it on disk.
        """
        index = applied.last_applied
        machine = dict(applied.state_machine)
        self.note(
            "snapshot_installed",
            {"index": index, "term": term, "from": source, "kept": kept, "stateMachine": machine},
            replace(state, volatile=replace(applied, leader_id=state.volatile.leader_id)),
        )

    def answer_read(self, client: str, serial: int, key: str, why: str) -> None:
        """Answer from what is applied here."""
        volatile = self.state.volatile
        value = volatile.state_machine.get(key)
        self.reply(client, serial, "ok", value, why=why, index=volatile.last_applied)

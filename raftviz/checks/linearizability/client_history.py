"""The client history of a run: requests and replies, paired into operations.

An operation starts with a client's request and ends with its first reply. A resend with the same
client and serial number is another attempt at the same operation (Raft §8; dissertation §6.3), so a
duplicate execution does not get an operation of its own.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace
from typing import NamedTuple

from raftviz.engine.core.events import Event
from raftviz.engine.interface import event_data as ev
from raftviz.engine.interface.event_data import same_value
from raftviz.utils.immutable import Immutable

Value = ev.Value


OK, MISMATCH, OPEN, FAILED = "ok", "mismatch", "open", "failed"
"""Operation outcomes: succeeded, compare-and-set found another value, unknown (may still take
effect), and did not take effect.
"""

GIVEN_CLIENT = ""
"""The placeholder client for entries in the initial logs. No real client has this name."""


class Instant(NamedTuple):
    """A point in a run: an event number and its virtual time in microseconds."""

    seq: int
    time: int


class Held(NamedTuple):
    """The value of a key, or None if it is absent. Avoid `==`, which treats True as 1."""

    value: Value | None


class Answer(NamedTuple):
    """A reply to an operation. `outcome` is OK or MISMATCH, and `value` is the returned value."""

    at: Instant
    node: str | None
    outcome: str
    value: Value | None


@dataclass(frozen=True, slots=True)
class Operation:
    """A client operation: its request and its result.

    `op` is "set", "delete", "cas" or "read". `value` and `expected` (None means absent) are its
    arguments, and `mode` is the read mode. It started at `invoked`. While it is OPEN, `returned` is
    None; after that, `node` has replied with `result` at `returned`. `attempts` counts the sends
    that did not fail. `again` is a later reply that differs from the first, which means that a
    write was executed twice.
    """

    client: str
    serial: int
    op: str
    key: str
    value: Value | None
    expected: Value | None
    mode: str | None
    invoked: Instant
    returned: Instant | None = None
    outcome: str = OPEN
    result: Value | None = None
    node: str | None = None
    attempts: int = 1
    again: Answer | None = None

    @property
    def reads(self) -> bool:
        """Whether the operation is a read."""
        return self.op == "read"

    @property
    def is_local_read(self) -> bool:
        """Whether the operation is a local read, which may return stale data."""
        return self.op == "read" and self.mode == "local"

    @property
    def contradicts_itself(self) -> bool:
        """Whether this is a compare-and-set that failed even though it found the expected value."""
        return self.outcome == MISMATCH and same_value(self.result, self.expected)

    @property
    def found(self) -> Held | None:
        """The value that the key must have had before this client operation, or None for any."""
        if self.outcome == MISMATCH or (self.outcome == OK and self.op in ("read", "delete")):
            return Held(self.result)
        return Held(self.expected) if self.op == "cas" else None

    @property
    def left(self) -> Held | None:
        """The value of the key after the operation takes effect, or None if unchanged."""
        if self.outcome == MISMATCH or self.op == "read":
            return None
        return Held(None) if self.op == "delete" else Held(self.value)


class _Sent(Immutable):
    """The outstanding attempts of a client request.

    `position` is the operation's position in the history. `waiting` holds (node, time) for each
    attempt without a definite reply. The node is None once a reply has reported an unknown outcome,
    because that attempt can never be resolved.
    """

    position: int
    waiting: tuple[tuple[str | None, Instant], ...]

    def answered_by(self, node: str | None) -> _Sent:
        """Return a copy of this client request's outstanding attempts without the latest to `node`.

        Earlier attempts to that node stay outstanding, which is the conservative choice.
        """
        return self._resolved(node, ())

    def lost_at(self, node: str | None) -> _Sent:
        """Return a copy of a request's attempts, with the latest to `node` marked unanswerable."""
        return self._resolved(node, (None,))

    def _resolved(self, node: str | None, left: tuple[None, ...]) -> _Sent:
        for position in range(len(self.waiting) - 1, -1, -1):
            asked, at = self.waiting[position]
            if asked == node:
                doubt = tuple((unknown, at) for unknown in left)
                waiting = (*self.waiting[:position], *doubt, *self.waiting[position + 1 :])
                return replace(self, waiting=waiting)
        return self


class ClientHistory:
    """The client operations of a run, built by passing every event to `observe` in order."""

    __slots__ = ("_current", "_given", "_operations", "_sent")

    def __init__(self) -> None:
        self._operations: list[Operation] = []
        self._sent: dict[tuple[str, int], _Sent | None] = {}
        """The attempts of each request, or None for a sync, which neither reads nor writes."""
        self._current: dict[str, int] = {}
        self._given = _InitialState()

    @classmethod
    def of(cls, events: Iterable[Event]) -> ClientHistory:
        """Build the client history from all events of a run."""
        history = cls()
        for event in events:
            history.observe(event)
        return history

    def observe(self, event: Event) -> None:
        """Update the history with the next event.

        Raise ValueError for a reply to a request that was never sent.
        """
        if event.kind == "client_request":
            self._request(event, event.data_as(ev.CLIENT_REQUEST))
        elif event.kind == "client_reply":
            self._reply(event, event.data_as(ev.CLIENT_REPLY))
        elif event.cause == 1 and _is_given(event):
            self._given.observe(event)

    def copy(self) -> ClientHistory:
        """Return an independent copy of the history."""
        twin = ClientHistory()
        twin._operations = self._operations.copy()
        twin._sent = self._sent.copy()
        twin._current = self._current.copy()
        twin._given = self._given.copy()
        return twin

    @property
    def operations(self) -> list[Operation]:
        """The operations that took effect or may have, in order of first request."""
        return [operation for operation in self._operations if operation.outcome != FAILED]

    @property
    def failed(self) -> list[Operation]:
        """The operations that definitely did not take effect, in order of first request."""
        return [operation for operation in self._operations if operation.outcome == FAILED]

    @property
    def initial(self) -> Mapping[str, Value]:
        """The contents of the key-value store at the start of the run."""
        return self._given.initial()

    @property
    def given(self) -> list[Operation]:
        """Uncommitted writes in the initial logs, which may take effect at any time or never."""
        return self._given.pending()

    def _request(self, event: Event, data: ev.ClientRequest) -> None:
        client, serial = data["client"], data["serial"]
        now = Instant(event.seq, event.time)
        attempt = (event.node, now)
        self._current[client] = serial
        if data["request"]["op"] == "sync":
            self._sent[client, serial] = None
            return
        sent = self._sent.get((client, serial))
        if sent is None:
            self._begin(data, now, (attempt,))
            return
        operation = self._operations[sent.position]
        waiting = (*sent.waiting, attempt)
        if operation.reads and operation.outcome == OK:
            # Reads have no side effects, so a repeated read is a new operation. Its reply may come
            # from an earlier attempt that is still outstanding.
            at = min(at for node, at in waiting if node is not None)
            self._begin(data, at, waiting)
            return
        if operation.outcome == FAILED:
            # No attempt has taken effect, so the operation starts now.
            operation = replace(
                operation, invoked=now, returned=None, outcome=OPEN, node=None, attempts=0
            )
        self._operations[sent.position] = replace(operation, attempts=operation.attempts + 1)
        self._sent[client, serial] = replace(sent, waiting=waiting)

    def _begin(
        self, data: ev.ClientRequest, at: Instant, waiting: tuple[tuple[str | None, Instant], ...]
    ) -> None:
        request = data["request"]
        operation = Operation(
            data["client"],
            data["serial"],
            request["op"],
            request["key"],
            request.get("value"),
            request.get("expected"),
            request.get("mode"),
            at,
        )
        self._sent[operation.client, operation.serial] = _Sent(len(self._operations), waiting)
        self._operations.append(operation)

    def _reply(self, event: Event, data: ev.ClientReply) -> None:
        client, serial = data["client"], data["serial"]
        if (client, serial) not in self._sent:
            raise ValueError(f"{client} received a reply to request {serial}, which it never sent")
        sent = self._sent[client, serial]
        if sent is None or self._current[client] != serial:
            return  # The request is a sync, or the client has abandoned it.
        now = Instant(event.seq, event.time)
        operation = self._operations[sent.position]
        outcome = data["outcome"]
        if outcome == "failed" and data["why"] == "cas_mismatch":
            outcome = MISMATCH
        if outcome in (OK, MISMATCH):
            sent = sent.answered_by(event.node)
            answer = Answer(now, event.node, outcome, data["value"])
            self._operations[sent.position] = _with_answer(operation, answer)
        elif outcome == "failed":
            before, sent = sent, sent.answered_by(event.node)
            if sent is not before and operation.outcome == OPEN:
                operation = replace(operation, attempts=operation.attempts - 1)
                if not sent.waiting:
                    operation = replace(operation, returned=now, outcome=FAILED, node=event.node)
                self._operations[sent.position] = operation
        else:
            sent = sent.lost_at(event.node)
        self._sent[client, serial] = sent


def _with_answer(operation: Operation, answer: Answer) -> Operation:
    if operation.outcome in (OPEN, FAILED):
        return replace(
            operation,
            returned=answer.at,
            outcome=answer.outcome,
            result=answer.value,
            node=answer.node,
        )
    has_result = operation.op in ("delete", "cas")  # A set returns nothing, and reads may differ.
    alike = operation.outcome == answer.outcome and same_value(operation.result, answer.value)
    if alike or not has_result or operation.again is not None:
        return operation
    return replace(operation, again=answer)


def _is_given(event: Event) -> bool:
    """Return whether `event` sets up part of a node's initial log or state machine."""
    data = (
        event.data_if(ev.LOG_APPENDED)
        or event.data_if(ev.ACCEPTED)
        or event.data_if(ev.INDEX_CHANGED)
        or event.data_if(ev.SNAPSHOT_TAKEN)
    )
    return data is not None and data["why"] == "given"


class _InitialState:
    """The initial state machines and logs of a run's nodes."""

    __slots__ = ("_applied", "_entries", "_machines")

    def __init__(self) -> None:
        self._applied: dict[str, int] = {}
        self._machines: dict[str, dict[str, Value]] = {}
        self._entries: dict[tuple[int, int], tuple[Instant, ev.Entry]] = {}

    def copy(self) -> _InitialState:
        twin = _InitialState()
        twin._applied = self._applied.copy()
        twin._machines = {node: machine.copy() for node, machine in self._machines.items()}
        twin._entries = self._entries.copy()
        return twin

    def observe(self, event: Event) -> None:
        if appended := event.data_if(ev.LOG_APPENDED) or event.data_if(ev.ACCEPTED):
            entry = appended["entry"]
            at = Instant(event.seq, event.time)
            self._entries.setdefault((entry["index"], entry["term"]), (at, entry))
        node = str(event.node)
        machine = self._machines.setdefault(node, {})
        for path, _, new in event.changes:
            if path[:2] != ("nodes", node):
                continue
            if path[2:] == ("lastApplied",):
                self._applied[node] = new
            elif path[2:] == ("stateMachine",):
                self._machines[node] = machine = dict(new)
            elif path[2:3] == ("stateMachine",):
                machine[str(path[3])] = new

    def initial(self) -> Mapping[str, Value]:
        """Return the state machine of the node that has applied the most entries."""
        if not self._applied:
            return {}
        furthest = max(self._applied, key=lambda node: self._applied[node])
        return dict(self._machines[furthest])

    def pending(self) -> list[Operation]:
        """Return the writes in the initial logs that no node has applied, in their original order."""
        applied = max(self._applied.values(), default=0)
        return [
            operation
            for (index, _), (at, entry) in self._entries.items()
            if index > applied and (operation := _operation_of(entry, at)) is not None
        ]


def _operation_of(entry: ev.Entry, at: Instant) -> Operation | None:
    """Convert a log entry to a client operation with no reply, or None if it writes no key."""
    serial = entry["index"]
    if "set" in entry:
        ((key, value),) = entry["set"].items()
        return Operation(GIVEN_CLIENT, serial, "set", key, value, None, None, at)
    if "delete" in entry:
        return Operation(GIVEN_CLIENT, serial, "delete", entry["delete"], None, None, None, at)
    if "cas" in entry:
        cas = entry["cas"]
        key, value, expected = cas["key"], cas["value"], cas["expected"]
        return Operation(GIVEN_CLIENT, serial, "cas", key, value, expected, None, at)
    return None

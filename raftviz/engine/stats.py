"""Statistics of a run: messages, round trips, elections and log repairs.

Roles and messages are classified through the protocol's description, so that different protocols
can be compared.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import NotRequired

from raftviz.engine.core.events import Event
from raftviz.engine.interface import event_data as ev
from raftviz.engine.interface.base import NodeId
from raftviz.engine.interface.description import Description, Purpose, RoleKind
from raftviz.utils.immutable import Immutable

WRITES = ("log_appended", "log_truncated", "accepted", "proposed", "learned")
"""Event kinds that add or remove log entries."""
TAKEN_OVER = ("reported", "gap")
"""Reasons for a leader to propose something other than a new command."""

Cost = tuple[int, float]
"""The cost of a request: (messages, round trips)."""


class _Slot(ev.Entry):
    """A slot in a node's visible log. In Paxos, it may be empty."""

    gap: NotRequired[bool]


class Counts(Immutable):
    """Statistics of a run up to some event. A field is None if it does not apply.

    `until_answer` and `round_trips` describe the most recently completed request: the number of
    messages sent while it was pending, and the round trips on the causal path to its reply. A new
    request resets both to None. If no client is waiting and no request has completed since,
    `failure` is the last request's outcome: "failed" or "unknown".

    `elections` counts the terms, ballots or voting rounds in which an election started, whether or
    not it was contested or won. `repaired` counts the log positions that the latest leader had to
    fill, overwrite or resend, in any node's log.
    """

    messages: int = 0
    until_answer: int | None = None
    round_trips: float | None = None
    elections: int | None = None
    won: int | None = None
    repaired: int | None = None
    failure: str | None = None


def count(events: Iterable[Event], protocol: Description) -> Counts:
    """Compute the statistics of a run from its events."""
    counter = Counter(protocol)
    for event in events:
        counter.observe(event)
    return counter.counts()


@dataclass(slots=True)
class _Request:
    """A client's latest request: its event, its operation and the message count when it was sent."""

    seq: int
    operation: ev.Operation
    messages: int
    before: Cost | None = None
    """The cost of the previous request, if it had the same operation."""
    answer: Cost | None = None


@dataclass(slots=True)
class Counter:
    """An accumulator of run statistics. Pass every event to `observe`, in order from the start."""

    protocol: Description
    messages: int = 0
    requests: dict[str, _Request] = field(default_factory=dict)
    """Each client's latest request."""
    answer: Cost | None = None
    waiting: set[str] = field(default_factory=set)
    """Clients that are waiting for a reply."""
    failure: str | None = None
    elections: set[int] = field(default_factory=set)
    """The term of each election. Voting rounds restart at 1 after a crash, so they are identified
    by their first event instead.
    """
    looking: dict[NodeId, int] = field(default_factory=dict)
    """Nodes that are currently looking for a leader, and their voting rounds."""
    won: int = 0
    repaired: set[int] = field(default_factory=set)
    old_until: int = 0
    """The last log index that predates the latest leader's election."""
    gathered: dict[NodeId, dict[int, bool]] = field(default_factory=dict)
    """Log indices that each node wrote while it was a candidate, and whether each replaced an entry."""
    last: dict[NodeId, int] = field(default_factory=dict)
    """The last index of each node's log."""
    causes: dict[int, tuple[int | None, bool]] = field(default_factory=dict)
    """Each event's cause, and whether the event is a sent message."""

    def counts(self) -> Counts:
        """Return the statistics for the events observed so far."""
        until_answer, round_trips = self.answer or (None, None)
        campaigns = any(role.kind is RoleKind.CAMPAIGNING for role in self.protocol.roles)
        if not (self.protocol.has_leader and campaigns):
            return Counts(self.messages, until_answer, round_trips, failure=self.failure)
        repaired = len(self.repaired) if self.won else None
        elections = len(self.elections)
        return Counts(
            self.messages,
            until_answer,
            round_trips,
            elections,
            self.won,
            repaired,
            self.failure,
        )

    def observe(self, event: Event) -> None:
        """Update the run's statistics, such as message and election counts, with the next event."""
        kind, sent = event.kind, event.kind == "message_sent"
        self.causes[event.seq] = event.cause, sent
        if kind in ("role_changed", "crashed") and event.node is not None:
            self.looking.pop(event.node, None)
        if sent:
            self.messages += 1
            self._observe_message(event.data_as(ev.MESSAGE_SENT))
        elif kind == "client_request":
            self._observe_request(event)
        elif kind in ("client_reply", "client_gave_up"):
            self._observe_completion(event)
            self._observe_reply(event)
        elif kind == "role_changed" and event.node is not None:
            self._observe_role(event.node, event.data_as(ev.ROLE_CHANGED))
        elif kind == "vote_changed":
            self._observe_vote(event)
        elif not kind.startswith(("message_", "timer_")):
            self._observe_logs(event)

    def _observe_message(self, message: ev.Message) -> None:
        """Count an election when the first request for votes in a term is sent."""
        asks = (
            self.protocol.messages.get(message["type"]) is Purpose.CAMPAIGN and not message["reply"]
        )
        if asks and not self.protocol.shared_rounds:
            self.elections.add(message["term"])

    def _observe_vote(self, event: Event) -> None:
        """Count an election when a node votes for itself in a round that no other node is in."""
        assert event.node is not None
        vote = event.data_as(ev.VOTE_CHANGED)
        round_ = vote["round"]
        self.looking.pop(event.node, None)
        if vote["why"] == "own" and round_ not in self.looking.values():
            self.elections.add(event.seq)
        self.looking[event.node] = round_

    def _observe_request(self, event: Event) -> None:
        """Record a client request. A retry before any reply is measured from the first attempt."""
        data = event.data_as(ev.CLIENT_REQUEST)
        client, operation = data["client"], data["request"]
        earlier = self.requests.get(client)
        before = earlier.answer if earlier and earlier.operation == operation else None
        if earlier is None or earlier.operation != operation or before:
            self.requests[client] = _Request(event.seq, operation, self.messages, before)
        self.answer = self.failure = None
        self.waiting.add(client)

    def _observe_completion(self, event: Event) -> None:
        """Record that a client has stopped waiting, unless it is autonomous and will retry."""
        for path, _, client in event.changes:
            if path[0] == "clients":
                self.waiting.discard(client["id"])
                if self.answer is None and not self.waiting:
                    self.failure = client["outcome"]

    def _observe_reply(self, event: Event) -> None:
        reply = event.data_if(ev.CLIENT_REPLY)
        if reply is None or not (reply["outcome"] == "ok" or reply["why"] == "cas_mismatch"):
            return
        request = self.requests.get(reply["client"])
        if request is None or request.operation != reply["request"]:
            return  # The client has moved on to another request.
        hops, seq = 0, event.cause
        while seq is not None and seq > request.seq:
            seq, sent = self.causes[seq]
            hops += sent
        if hops or request.before is None:
            request.answer = self.messages - request.messages, hops / 2
        else:  # The reply was cached, so reuse the original cost.
            request.answer = request.before
        self.answer = request.answer
        self.failure = None

    def _observe_role(self, node: NodeId, change: ev.RoleChanged) -> None:
        kind = self.protocol.role(change["to"]).kind
        gathered = self.gathered.pop(node, {})
        if kind is RoleKind.CAMPAIGNING:
            self.gathered[node] = {}
        elif kind is RoleKind.LEADING:
            if not self.protocol.shared_rounds:
                self.elections.add(change["term"])  # A single node sends no vote requests.
            self.won += 1
            self.repaired = set(gathered)
            self.old_until = self.last.get(node, 0)
        else:  # A new leader may have updated this log before the node became its follower.
            old = (index for index, other in gathered.items() if other or index <= self.old_until)
            self.repaired.update(old)

    def _observe_logs(self, event: Event) -> None:
        """Update the log repair statistics and each node's last log index from an event."""
        node = event.node
        if node is None:
            return
        if snapshot := event.data_if(ev.SNAPSHOT_INSTALLED):
            covered = snapshot["index"]
            self._repair(node, range(self.last.get(node, 0) + 1, covered + 1))
            self.last[node] = covered + snapshot["kept"]
        elif event.kind in WRITES:
            accepted = event.data_if(ev.ACCEPTED) or event.data_if(ev.PROPOSED)
            if accepted and accepted["why"] in TAKEN_OVER:
                self.old_until = max(self.old_until, accepted["index"])
            for path, old, new in event.changes:
                if path[2:3] == ("log",):
                    self._observe_entry(node, old, new)
        elif (crash := event.data_if(ev.CRASHED)) and crash.get("wiped"):
            self.last[node] = 0

    def _observe_entry(self, node: NodeId, old: _Slot | None, new: _Slot | None) -> None:
        """Record a change to one index of a node's log, and count it as a log repair if it is one.

        Gaps count as empty.
        """
        slot = new or old
        assert slot is not None
        index = slot["index"]
        self.last[node] = index if new else index - 1
        if new and "gap" in new:
            return
        replaced = old is not None and "gap" not in old and _command(old) != _command(new or {})
        if replaced or index <= self.old_until or node in self.gathered:
            self._repair(node, [index], replaced)

    def _repair(self, node: NodeId, indices: Iterable[int], replaced: bool = False) -> None:
        if node not in self.gathered:
            self.repaired.update(indices)
            return
        gathered = self.gathered[node]
        gathered.update((index, replaced or gathered.get(index, False)) for index in indices)


def _command(entry: Mapping[str, object]) -> dict[str, object]:
    """Return a log entry without its term, which can change while the command stays the same."""
    return {name: value for name, value in entry.items() if name != "term"}

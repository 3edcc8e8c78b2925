"""What a run comes to in numbers: messages, round trips, elections, and what a new leader had to repair.

What a role does and what a message is for is asked of the protocol's description, so that runs of different
protocols can be set side by side.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any

from raftviz.engine.core.events import Event
from raftviz.protocols.base import NodeId
from raftviz.protocols.description import Description, Purpose, RoleKind

WRITES = ("log_appended", "log_truncated", "accepted", "learned")
"""Events by which a node's log gets or loses entries."""
TAKEN_OVER = ("reported", "gap")
"""Why a leader proposes something that is no new command."""

Entry = Mapping[str, Any]
Answer = tuple[int, float]
"""What it took: messages, and round trips."""


@dataclass(frozen=True, slots=True)
class Counts:
    """What there was up to some event; None where there is nothing to count.

    `until_answer` and `round_trips` are those of the request that was carried out last, from the moment when it was
    made: all messages sent meanwhile, and the way that led to the answer. They are None from a new request until
    the next answer. Where nobody waits and nothing was carried out since, `failure` says how the last request ended:
    "failed" or "unknown". An election is a term, a ballot or a round of votes in which somebody began to seek a
    leader, also alone or in vain.
    `repaired` is how many places of the log the newest leader has had to fill, to write over or to send once more,
    in its own log and in those of others.
    """

    messages: int = 0
    until_answer: int | None = None
    round_trips: float | None = None
    elections: int | None = None
    won: int | None = None
    repaired: int | None = None
    failure: str | None = None


def count(events: Iterable[Event], protocol: Description) -> Counts:
    """What there was after the last of these events."""
    counter = Counter(protocol)
    for event in events:
        counter.observe(event)
    return counter.counts()


@dataclass(slots=True)
class _Request:
    """The last request of a client: its event, what it wants, and how many messages had been sent before."""

    seq: int
    wish: Mapping[str, Any]
    messages: int
    before: Answer | None = None
    """What its answer took when the client asked for the same before."""
    answer: Answer | None = None


@dataclass(slots=True)
class Counter:
    """Counts a run as it goes: `observe` takes its events from the start on, one after the other."""

    protocol: Description
    messages: int = 0
    requests: dict[str, _Request] = field(default_factory=dict)
    """The last one of each client."""
    answer: Answer | None = None
    waiting: set[str] = field(default_factory=set)
    """Clients that wait for an answer."""
    failure: str | None = None
    elections: set[int] = field(default_factory=set)
    """Their terms. Rounds begin with 1 again after a crash, so there it is the event with which each began."""
    looking: dict[NodeId, int] = field(default_factory=dict)
    """Who looks for a leader at the moment, and in which round."""
    won: int = 0
    repaired: set[int] = field(default_factory=set)
    old_until: int = 0
    """Up to here the log is older than the newest leader's leadership."""
    gathered: dict[NodeId, dict[int, bool]] = field(default_factory=dict)
    """Places of its own log that a node has written while it asks for the leadership, and whether something else
    was there."""
    last: dict[NodeId, int] = field(default_factory=dict)
    """The last place of each log."""
    causes: dict[int, tuple[int | None, bool]] = field(default_factory=dict)
    """The cause of each event, and whether it is a message that was sent."""

    def counts(self) -> Counts:
        """What there was so far."""
        until_answer, round_trips = self.answer or (None, None)
        if not self.protocol.has_leader:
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
        """Take the next event."""
        kind, sent = event.kind, event.kind == "message_sent"
        self.causes[event.seq] = event.cause, sent
        if kind in ("role_changed", "crashed") and event.node is not None:
            self.looking.pop(event.node, None)
        if sent:
            self.messages += 1
            self._see_asking(event.data)
        elif kind == "client_request":
            self._see_request(event)
        elif kind in ("client_reply", "client_gave_up"):
            self._see_end(event)
            self._see_answer(event)
        elif kind == "role_changed" and event.node is not None:
            self._see_role(event.node, event.data)
        elif kind == "vote_changed":
            self._see_vote(event)
        elif not kind.startswith(("message_", "timer_")):
            self._see_logs(event)

    def _see_asking(self, message: Mapping[str, Any]) -> None:
        """An election begins when a node is the first to ask in a term."""
        asks = self.protocol.messages[message["type"]] is Purpose.ASKS and not message["reply"]
        if asks and not self.protocol.shared_rounds:
            self.elections.add(message["term"])

    def _see_vote(self, event: Event) -> None:
        """Whoever begins to look votes for itself. Several may begin with the same round before they hear of it."""
        assert event.node is not None
        round_ = event.data["round"]
        self.looking.pop(event.node, None)
        if event.data["why"] == "own" and round_ not in self.looking.values():
            self.elections.add(event.seq)
        self.looking[event.node] = round_

    def _see_request(self, event: Event) -> None:
        """Whoever asks again before there is an answer has been waiting since the first time."""
        client, wish = event.data["client"], event.data["request"]
        earlier = self.requests.get(client)
        before = earlier.answer if earlier and earlier.wish == wish else None
        if earlier is None or earlier.wish != wish or before:
            self.requests[client] = _Request(event.seq, wish, self.messages, before)
        self.answer = self.failure = None
        self.waiting.add(client)

    def _see_end(self, event: Event) -> None:
        """A client that acts by itself goes on after a refusal; all others wait no longer."""
        for path, _, client in event.changes:
            if path[0] == "clients":
                self.waiting.discard(client["id"])
                if self.answer is None and not self.waiting:
                    self.failure = client["outcome"]

    def _see_answer(self, event: Event) -> None:
        request = self.requests.get(event.data["client"])
        if request is None or not (
            event.data["outcome"] == "ok" or event.data.get("why") == "cas_mismatch"
        ):
            return
        ways, seq = 0, event.cause
        while seq is not None and seq > request.seq:
            seq, sent = self.causes[seq]
            ways += sent
        if ways or request.before is None:
            request.answer = self.messages - request.messages, ways / 2
        else:  # it is known from the first time
            request.answer = request.before
        self.answer = request.answer
        self.failure = None

    def _see_role(self, node: NodeId, change: Mapping[str, Any]) -> None:
        kind = self.protocol.role(change["to"]).kind
        gathered = self.gathered.pop(node, {})
        if kind is RoleKind.ASKING:
            self.gathered[node] = {}
        elif kind is RoleKind.LEADING:
            if not self.protocol.shared_rounds:
                self.elections.add(change["term"])  # who is alone asks nobody
            self.won += 1
            self.repaired = set(gathered)
            self.old_until = self.last.get(node, 0)
        else:  # a new leader may have brought it up to date before it was its follower
            old = (place for place, other in gathered.items() if other or place <= self.old_until)
            self.repaired.update(old)

    def _see_logs(self, event: Event) -> None:
        """Keep where logs end, and see which of their places are repaired."""
        node = event.node
        if node is None:
            return
        if event.kind == "snapshot_installed":
            covered = event.data["index"]
            self._repair(node, range(self.last.get(node, 0) + 1, covered + 1))
            self.last[node] = covered + event.data["kept"]
        elif event.kind in WRITES:
            if event.data.get("why") in TAKEN_OVER:
                self.old_until = max(self.old_until, event.data["index"])
            for path, old, new in event.changes:
                if path[2:3] == ("log",):
                    self._see_place(node, old, new)
        elif event.data.get("wiped"):
            self.last[node] = 0

    def _see_place(self, node: NodeId, old: Entry | None, new: Entry | None) -> None:
        """An entry takes the place of another one, or of nothing; a gap is nothing."""
        place = (new or old or {})["index"]
        self.last[node] = place if new else place - 1
        if new and "gap" in new:
            return
        replaced = old is not None and "gap" not in old and _command(old) != _command(new or {})
        if replaced or place <= self.old_until or node in self.gathered:
            self._repair(node, [place], replaced)

    def _repair(self, node: NodeId, places: Iterable[int], replaced: bool = False) -> None:
        if node not in self.gathered:
            self.repaired.update(places)
            return
        gathered = self.gathered[node]
        gathered.update((place, replaced or gathered.get(place, False)) for place in places)


def _command(entry: Entry) -> Entry:
    """An entry without its term, which may change while the command stays."""
    return {name: value for name, value in entry.items() if name != "term"}

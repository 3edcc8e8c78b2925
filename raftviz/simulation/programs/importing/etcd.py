"""The reader for etcd's logs, which show terms, roles, votes and the messages of elections."""

import heapq
import math
from bisect import bisect_left, bisect_right
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise
from typing import NamedTuple

from raftviz.engine.core.settings import NAME
from raftviz.engine.interface.base import NodeId
from raftviz.simulation.programs import wire
from raftviz.simulation.programs.importing import etcd_lines
from raftviz.simulation.programs.importing.records import (
    Histories,
    Origin,
    Record,
    Warnings,
    check_limits,
    group_by_node,
)
from raftviz.simulation.programs.importing.trace import TraceError
from raftviz.simulation.programs.wire import Json

MAX_FLIGHT_US = 2_000_000
"""How far apart a send and a receipt may be if the receiver does not log the message's term."""

MAX_SHUTDOWN_US = 10_000_000
"""How long a member may keep logging after its shutdown begins, while it hands over leadership."""

_STATE_SENTENCES = ("became", "requested", "replied", "followed", "deserted")
"""The sentences that show more of a member's state than its term."""

_LEADER_SIGNS = ("heard", "prompted", "transferred")
"""The sentences that show who led a term, but not since when."""

_Link = tuple[str, str, bool, bool]
"""A message's sender and receiver, and whether it is a pre-vote and a reply."""


class Leader(NamedTuple):
    """The leader of a term, with the line that shows it. `time` is that of its election, or empty."""

    term: int
    node: NodeId
    time: str
    origin: Origin


def read(files: Mapping[str, str], warnings: Warnings) -> tuple[Histories, list[Leader]]:
    """Return the records and the leaders in `files`. Raise TraceError for a bad record."""
    log = etcd_lines.scan(files, warnings)
    sentences = group_by_node(log.sentences)
    for record in log.sentences:
        if record.value.get("peer"):
            sentences.setdefault(record.value["peer"], [])
            check_limits(record.origin, 0, sentences)
    senders = (record.value["leader"] for record in log.sentences if "leader" in record.value)
    names = _node_names([*dict.fromkeys([*sentences, *senders])], log.names)
    sends = _Sends(log.sentences)
    histories = {
        names[member]: list(
            _Member(member, names, sends).records(
                lines, log.connections.get(member, ()), log.stops.get(member, ())
            )
        )
        for member, lines in sentences.items()
    }
    implied = sorted(sends.implied_records(names), key=_time)
    for node, history in histories.items():
        own = (record for record in implied if record.node == node)
        histories[node] = list(heapq.merge(history, own, key=_time))
    return histories, _leaders(log.sentences, names)


def _leaders(sentences: Sequence[Record], names: Mapping[str, NodeId]) -> list[Leader]:
    """Return the leaders by term.

    A leader's own line counts first, then a follower's, and then any other sign of its leadership.
    """
    leaders: dict[tuple[int, NodeId], Leader] = {}
    lines = sorted(sentences, key=lambda each: (each.kind != "became", each.time_us))
    for line in lines:
        if line.kind == "followed" or line.value.get("role") == "leader":
            term, node = int(line.value["term"]), names[line.value.get("peer", line.node)]
            leaders.setdefault((term, node), Leader(term, node, line.value["time"], line.origin))
    for line in lines:
        if line.kind in _LEADER_SIGNS:
            term, node = int(line.value["term"]), names[line.value.get("leader", line.node)]
            leaders.setdefault((term, node), Leader(term, node, "", line.origin))
    # A leader that lacks a quorum logs its term only in the next line, as it becomes a follower.
    for line, following in pairwise(sentences):
        if line.value.get("resigned") and (following.node, following.kind) == (line.node, "became"):
            term, node = int(following.value["term"]), names[line.node]
            leaders.setdefault((term, node), Leader(term, node, "", line.origin))
    return sorted(leaders.values())


def _node_names(members: Sequence[str], published: Mapping[str, str]) -> dict[str, NodeId]:
    """Name the members as etcd does, or else after their ids. A shared name gets a suffix."""
    for width in (6, 16):
        names = {member: f"id-{member[:width]}" for member in members}
        if len(set(names.values())) == len(members):
            break
    own = {
        **names,
        **{each: published[each] for each in members if NAME.fullmatch(published.get(each, ""))},
    }
    uses = Counter(own.values())
    for member, name in own.items():
        if uses[name] > 1:
            suffixed = name + names[member].removeprefix("id")
            own[member] = suffixed if NAME.fullmatch(suffixed) else names[member]
    return own if len(set(own.values())) == len(members) else names


class _Sends:
    """The lines that sent a message. etcd's messages have no ids, so receipts are matched to them."""

    def __init__(self, sentences: Sequence[Record]) -> None:
        self._by_link: dict[_Link, list[Record]] = {}
        self._by_term: dict[tuple[_Link, str], list[Record]] = {}
        self._received: set[object] = set()
        self._unlogged: list[tuple[Record, Record]] = []
        for record in sorted(sentences, key=_time):
            if record.kind in ("requested", "replied"):
                line = record.value
                link = (record.node, line["peer"], bool(line["pre"]), record.kind == "replied")
                self._by_link.setdefault(link, []).append(record)
                self._by_term.setdefault((link, line["term"]), []).append(record)

    def claim(self, receipt: Record) -> Record | None:
        """Return the closest send that fits a receipt, unless an earlier line has received it."""
        line = receipt.value
        link = (line["peer"], receipt.node, bool(line["pre"]), bool(line.get("reply")))
        has_term = "term" in line and not line["pre"]  # Pre-votes repeat within a term.
        sends = self._by_term.get((link, line["term"])) if has_term else self._by_link.get(link)
        if not sends:
            return None
        after = bisect_left(sends, receipt.time_us, key=_time)
        send = min(
            sends[max(0, after - 1) : after + 1],
            key=lambda each: abs(each.time_us - receipt.time_us),
        )
        is_far = not has_term and abs(send.time_us - receipt.time_us) > MAX_FLIGHT_US
        if is_far or send.origin in self._received:
            return None
        self._received.add(send.origin)
        return send

    def imply(self, request: Record, reply: Record) -> None:
        """Note that a reply to `request` was received, although no line sends it."""
        self._unlogged.append((request, reply))

    def implied_records(self, names: Mapping[str, NodeId]) -> Iterator[Record]:
        """Yield what a member must have done to answer a request, where its log is missing."""
        for request, reply in self._unlogged:
            fields, time_us = reply.value, (request.time_us + reply.time_us) / 2
            origin, voter = reply.origin, names[fields["peer"]]
            if request.origin not in self._received:
                yield Record(origin, time_us, voter, "received", key=request.origin)
            if reply.kind == "counted":
                verdict = "rejected" if fields["rejection"] else "cast"
                line = Record(origin, time_us, voter, "replied", {**fields, "verdict": verdict})
                action = {"send": names[reply.node], "body": wire.encode(_body(line, request))}
                yield Record(origin, time_us, voter, "sent", action, origin)


def _time(record: Record) -> float:
    return record.time_us


def _follower(term: int) -> Json:
    return {"role": "follower", "term": term, "votedFor": None, "leader": None}


class _Member:
    """A converter from one member's sentences to records."""

    def __init__(self, member: str, names: Mapping[str, NodeId], sends: _Sends) -> None:
        self._name = names[member]
        self._names = names
        self._sends = sends
        self._state = _follower(0)
        self._requests: dict[tuple[str, str | None, str], Record] = {}
        """The latest unanswered request, by receiver, pre-vote and term."""

    def records(
        self, lines: Sequence[Record], connections: Sequence[Record], stops: Sequence[Record]
    ) -> Iterator[Record]:
        """Convert the member's sentences, adding its shutdowns and the crashes that others noticed."""
        connections, stops = sorted(connections, key=_time), sorted(stops, key=_time)
        started_us = lines[0].time_us if lines else 0
        for position, line in enumerate(lines):
            # A starting member logs its term, and only then that it has started.
            is_start = any(each.kind == "started" for each in lines[position + 1 : position + 2])
            # Only a restart lowers the term, even if its own line is missing.
            has_fallen = line.kind == "became" and int(line.value["term"]) < self._state["term"]
            if has_fallen and not is_start and line.time_us < lines[position - 1].time_us:
                where, other = str(line.origin), str(lines[position - 1].origin)
                raise TraceError(kind="trace.backward", where=where, node=self._name, other=other)
            is_restart = (is_start and position > 0) or has_fallen
            if is_restart:
                start = lines[position + 1] if is_start else line
                if int(start.value["term"]) == 0 and self._state["term"] > 1:
                    raise TraceError(kind="trace.wiped", where=str(line.origin), node=self._name)
                last_us = lines[position - 1].time_us
                crash = _end(connections, stops, started_us, last_us, line.time_us)
                started_us = line.time_us
                yield self._record(crash or line, "crashed")
                yield self._record(line, "restarted")
                self._state = {**self._state, "role": "follower", "leader": None}
                self._requests.clear()
            yield from self._convert(line, is_restart)
        if lines and (crash := _end(connections, stops, started_us, lines[-1].time_us, math.inf)):
            yield self._record(crash, "crashed")

    def _record(self, line: Record, kind: str, value: object = None, key: object = None) -> Record:
        return Record(line.origin, line.time_us, self._name, kind, value, key)

    def _convert(self, line: Record, is_restart: bool) -> Iterator[Record]:
        fields, send = line.value, None
        # An excerpt may lack the line in which the member entered its term.
        term = etcd_lines.own_term(line)
        if line.kind not in _STATE_SENTENCES and term > self._state["term"]:
            self._state = _follower(term)
            yield self._record(line, "state", self._state)
        if line.kind in ("replied", "ignored", "counted", "compared"):
            send = self._sends.claim(line)
            if send:
                yield self._record(line, "received", key=send.origin)
        if line.kind == "requested":
            self._requests[_election_link(line)] = line
        elif fields.get("reply"):
            request = self._requests.pop(_election_link(line), None)
            if request and not send:
                self._sends.imply(request, line)
                if line.kind == "counted":
                    yield self._record(line, "received", key=line.origin)
        yield self._record(line, "say", fields["text"])
        state = self._state_after(line)
        if state != self._state or is_restart:
            self._state = state
            yield self._record(line, "state", state)
        if line.kind in ("requested", "replied"):
            action = {"send": self._names[fields["peer"]], "body": wire.encode(_body(line, send))}
            yield self._record(line, "sent", action, line.origin)

    def _state_after(self, line: Record) -> Json:
        if line.kind not in _STATE_SENTENCES:
            return self._state
        fields, state = line.value, self._state.copy()
        term, peer = int(fields["term"]), self._names.get(fields.get("peer"))
        if term != state["term"]:
            state = _follower(term)
        if line.kind in ("became", "requested"):
            requester = "precandidate" if fields.get("pre") else "candidate"
            role = state["role"] = fields.get("role", requester).replace("-", "")
            state["leader"] = self._name if role == "leader" else None
            if role in ("candidate", "leader"):
                state["votedFor"] = self._name
        elif line.kind != "replied":
            state["leader"] = peer
        elif fields["verdict"] != "rejected" and not fields["pre"]:
            state["votedFor"] = peer
        return state


def _election_link(line: Record) -> tuple[str, str | None, str]:
    """Return what a candidate's lines about one request and its reply have in common."""
    return line.value["peer"], line.value["pre"], line.value["term"]


def _body(line: Record, request: Record | None) -> Json:
    """Return the message that a line sent. A pre-vote and its grant carry the candidate's next term."""
    fields = line.value
    term, is_pre_vote = int(fields["term"]), bool(fields["pre"])
    if line.kind == "requested":
        last = {"lastLogIndex": int(fields["index"]), "lastLogTerm": int(fields["log_term"])}
        body = {"type": "RequestVote", "term": term + is_pre_vote, **last}
    else:
        is_granted = fields["verdict"] != "rejected"
        if is_pre_vote and is_granted:
            term = int((request or line).value["term"]) + 1
        body = {"type": "RequestVoteReply", "term": term, "voteGranted": is_granted}
    return {**body, "preVote": True} if is_pre_vote else body


def _end(
    connections: Sequence[Record],
    stops: Sequence[Record],
    started_us: float,
    last_us: float,
    before_us: float,
) -> Record | None:
    """Return the first sign that a process has ended. A member may be removed long after a crash."""
    signs = _stop(stops, started_us, last_us, before_us), _crash(connections, last_us, before_us)
    return min((sign for sign in signs if sign), key=_time, default=None)


def _stop(
    stops: Sequence[Record], started_us: float, last_us: float, before_us: float
) -> Record | None:
    """Return the shutdown or removal that ended a process, dated no earlier than its last sentence."""
    position = bisect_right(stops, max(started_us, last_us - MAX_SHUTDOWN_US), key=_time)
    if position == len(stops) or stops[position].time_us > before_us:
        return None
    stop = stops[position]
    return Record(stop.origin, max(stop.time_us, last_us), stop.node, stop.kind)


def _crash(connections: Sequence[Record], after_us: float, before_us: float) -> Record | None:
    """Return the line in which another member found this one's process gone for good.

    A killed process logs nothing, so this is the only sign of a crash before the restart.
    """
    crash = None
    start, end = (bisect_left(connections, time, key=_time) for time in (after_us, before_us))
    for record in connections[start:end]:
        crash = None if record.value else crash or record
    return crash

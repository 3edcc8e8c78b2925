"""The reader for etcd's logs, which show terms, roles, votes and the messages of elections."""

from __future__ import annotations

import math
from bisect import bisect_left
from collections.abc import Iterator, Mapping, Sequence

from raftviz.engine.core.settings import NAME
from raftviz.lab.traces import etcd_lines
from raftviz.lab.traces.records import Histories, Record, check_limits, group_by_node
from raftviz.lab.traces.trace import TraceError
from raftviz.lab.wire import Json
from raftviz.protocols.base import NodeId

MAX_FLIGHT_US = 2_000_000
"""How far apart a send and a receipt may be if the receiver does not log the message's term."""

_Link = tuple[str, str, bool, bool]
"""A message's sender and receiver, and whether it is a pre-vote and a reply."""


def read(files: Mapping[str, str]) -> Histories:
    """Return the records in `files`, which maps names to texts. Raise TraceError for a bad one."""
    log = etcd_lines.scan(files)
    sentences = group_by_node(log.sentences)
    for record in log.sentences:
        if record.value.get("peer"):
            sentences.setdefault(record.value["peer"], [])
            check_limits(record.origin, 0, sentences)
    names = _node_names(list(sentences), log.names)
    sends = _Sends(log.sentences)
    return {
        names[member]: list(
            _Member(member, names, sends).records(lines, log.connections.get(member, ()))
        )
        for member, lines in sentences.items()
    }


def _node_names(members: Sequence[str], published: Mapping[str, str]) -> dict[str, NodeId]:
    """Name the members as etcd does, or else after their ids."""
    for width in (6, 16):
        names = {member: f"id-{member[:width]}" for member in members}
        if len(set(names.values())) == len(members):
            break
    own = {
        **names,
        **{each: published[each] for each in members if NAME.fullmatch(published.get(each, ""))},
    }
    return own if len(set(own.values())) == len(members) else names


class _Sends:
    """The lines that sent a message. etcd's messages have no ids, so receipts are matched to them."""

    def __init__(self, sentences: Sequence[Record]) -> None:
        self._by_link: dict[_Link, list[Record]] = {}
        self._by_term: dict[tuple[_Link, str], list[Record]] = {}
        self._received: set[object] = set()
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


def _time(record: Record) -> float:
    return record.time_us


class _Member:
    """A converter from one member's sentences to records."""

    def __init__(self, member: str, names: Mapping[str, NodeId], sends: _Sends) -> None:
        self._name = names[member]
        self._names = names
        self._sends = sends
        self._state: Json = {"role": "follower", "term": 0, "votedFor": None, "leader": None}

    def records(self, lines: Sequence[Record], connections: Sequence[Record]) -> Iterator[Record]:
        """Convert the member's sentences, adding the crashes that the other members noticed."""
        connections = sorted(connections, key=_time)
        for position, line in enumerate(lines):
            # A starting member logs its term, and only then that it has started.
            is_start = any(each.kind == "started" for each in lines[position + 1 : position + 2])
            if is_start and position:
                if int(lines[position + 1].value["term"]) == 0 and self._state["term"] > 1:
                    raise TraceError(kind="trace.wiped", where=str(line.origin), node=self._name)
                crash = _crash(connections, lines[position - 1].time_us, line.time_us)
                yield self._record(crash or line, "crashed")
                yield self._record(line, "restarted")
                self._state = {**self._state, "role": "follower", "leader": None}
            yield from self._convert(line)
        if lines and (crash := _crash(connections, lines[-1].time_us, math.inf)):
            yield self._record(crash, "crashed")

    def _record(self, line: Record, kind: str, value: object = None, key: object = None) -> Record:
        return Record(line.origin, line.time_us, self._name, kind, value, key)

    def _convert(self, line: Record) -> Iterator[Record]:
        fields, send = line.value, None
        if line.kind in ("replied", "ignored", "counted", "compared"):
            send = self._sends.claim(line)
            if send:
                yield self._record(line, "received", key=send.origin)
        yield self._record(line, "say", fields["text"])
        state = self._state_after(line)
        if state != self._state:
            self._state = state
            yield self._record(line, "state", state)
        if line.kind in ("requested", "replied"):
            action = {"send": self._names[fields["peer"]], "body": _body(line, send)}
            yield self._record(line, "sent", action, line.origin)

    def _state_after(self, line: Record) -> Json:
        if line.kind not in ("became", "replied", "followed", "deserted"):
            return self._state
        fields, state = line.value, self._state.copy()
        term, peer = int(fields["term"]), self._names.get(fields.get("peer"))
        if term != state["term"]:
            state = {"role": "follower", "term": term, "votedFor": None, "leader": None}
        if line.kind == "became":
            role = state["role"] = fields["role"].replace("-", "")
            state["leader"] = self._name if role == "leader" else None
            if role in ("candidate", "leader"):
                state["votedFor"] = self._name
        elif line.kind != "replied":
            state["leader"] = peer
        elif fields["verdict"] == "cast" and not fields["pre"]:
            state["votedFor"] = peer
        return state


def _body(line: Record, request: Record | None) -> Json:
    """Return the message that a line sent. A pre-vote and its grant carry the candidate's next term."""
    fields = line.value
    term, is_pre_vote = int(fields["term"]), bool(fields["pre"])
    if line.kind == "requested":
        last = {"lastLogIndex": int(fields["index"]), "lastLogTerm": int(fields["log_term"])}
        body = {"type": "RequestVote", "term": term + is_pre_vote, **last}
    else:
        is_granted = fields["verdict"] == "cast"
        if is_pre_vote and is_granted:
            term = int((request or line).value["term"]) + 1
        body = {"type": "RequestVoteReply", "term": term, "voteGranted": is_granted}
    return {**body, "preVote": True} if is_pre_vote else body


def _crash(connections: Sequence[Record], after_us: float, before_us: float) -> Record | None:
    """Return the line in which another member found this one's process gone for good.

    A killed process logs nothing, so this is the only sign of a crash before the restart.
    """
    crash = None
    start, end = (bisect_left(connections, time, key=_time) for time in (after_us, before_us))
    for record in connections[start:end]:
        crash = None if record.value else crash or record
    return crash

"""Recognition of the lines in etcd's logs that concern elections.

The sentences of etcd's Raft library are the same in its text and JSON logs, and each starts with
the member's id. So they are found in the raw line, whatever a log collector has put around it.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, field

from raftviz.lab.traces.records import Origin, Record, check_limits, lines_matching
from raftviz.lab.traces.timestamps import UNITS, Timestamp, last_timestamp
from raftviz.lab.traces.trace import TraceError

_ID = r"\b[0-9a-f]{1,16}\b"
_PEER = rf"(?P<peer>{_ID})"
_TERM = r"(?P<term>\d{1,15})\b"
_LOG = r"\[logterm: (?P<log_term>\d{1,15}), index: (?P<index>\d{1,15})[^]]{0,40}\]"
_VOTE = r"Msg(?P<pre>Pre)?Vote"

_SENTENCES = {
    kind: re.compile(pattern, re.ASCII)
    for kind, pattern in {
        "started": rf"\[peers: \[[^]]*\], term: {_TERM}",
        "became": rf"became (?P<role>follower|pre-candidate|candidate|leader) at term {_TERM}",
        "requested": rf"{_LOG} sent {_VOTE} request to {_PEER} at term {_TERM}",
        "replied": rf"{_LOG} (?P<verdict>cast|rejected) {_VOTE} (?:for|from) {_PEER} \[[^]]*\] at term {_TERM}",
        "ignored": rf"{_LOG} ignored {_VOTE} from {_PEER}",
        "counted": rf"received {_VOTE}(?P<reply>Resp) (?:rejection )?from {_PEER} at term {_TERM}",
        "compared": rf"\[term: \d+\] (?:received|ignored) a {_VOTE}(?P<reply>Resp)? message "
                    rf"with \w+ term from {_PEER} \[term: {_TERM}",
        "followed": rf"(?:elected leader|changed leader from {_ID} to) {_PEER} at term {_TERM}",
        "deserted": rf"lost leader {_ID} at term {_TERM}",
        "remarked": r"is starting a new election|stepped down to follower|(?:\[quorum:\d+\] )?has received \d+ Msg|"
                    r"\[term:? \d+\] (?:received|starts to transfer)",
    }.items()
}  # fmt: skip
"""The sentences that follow a member's id, by the kind of record that they become."""

_ROLE_CHANGE = re.compile(r" became [a-z-]+ at term \d")
_CANDIDATE = re.compile(
    r"became |new election| leader|starting (?:local )?member|stepped down|newRaft | Msg"
    r"| TCP |failed to (?:read|dial)|published"
)
"""Matches the lines that are worth a closer look."""
_SUBJECT = re.compile(
    rf"(?:newRaft )?({_ID}) (?=\[|became|received|elected|changed|lost|is |stepped|has )"
)
_DISCONNECTED = re.compile(
    rf"(?:failed to (?:read|dial) |lost TCP.{{0,200}}remote-peer-id\W+)({_ID})"
    r".{0,200}(?:EOF|connection refused|connection reset)"
)
_CONNECTED = re.compile(rf"established .{{0,200}}(?:with peer |remote-peer-id\W+)({_ID})")
_PUBLISHED = re.compile(r"\{Name:([^\s.]+)")
_LOCAL_ID = re.compile(rf"local-member-id\W+({_ID})")
_CLUSTER_ID = re.compile(
    rf"starting (?:local )?member.{{0,80}}(?:in cluster |cluster-id\W+)({_ID})"
)
_UNIX_TIME = re.compile(r'"ts\\?":(\d{10}\.\d+)')
_MAX_LINE = 2000


@dataclass(slots=True)
class EtcdLog:
    """The relevant content of a cluster's logs. Members are known by their hexadecimal ids.

    The `value` of each of the `sentences` has its pattern's groups and its `text`. `connections`
    lists when the others connected to each member (True) or found its process gone (False).
    """

    sentences: list[Record] = field(default_factory=list)
    names: dict[str, str] = field(default_factory=dict)
    connections: dict[str, list[Record]] = field(default_factory=dict)


def scan(files: Mapping[str, str]) -> EtcdLog:
    """Collect the relevant lines of `files`. Raise TraceError if they are not from one cluster."""
    log = EtcdLog()
    if not any(map(_ROLE_CHANGE.search, files.values())):
        return log
    members: dict[str, None] = {}
    clusters: dict[str, Origin] = {}
    for file, text in files.items():
        time_us, first, name = 0.0, len(log.sentences), None
        for origin, whole_line in lines_matching(_CANDIDATE, file, text):
            line = whole_line[:_MAX_LINE]
            found = _sentence(line)
            # Docker's JSON log has its own timestamp after the line's escaped newline.
            stamp = _timestamp(line, found[1].start() if found else len(line.partition("\\n")[0]))
            # etcd 3.4 gives Raft's lines whole seconds, and an earlier line may know better.
            if stamp and (stamp.is_precise or not 0 <= time_us - stamp.us < UNITS["s"]):
                time_us = stamp.us
            if found:
                kind, subject, sentence = found
                said = re.split(r'\\?"|\\n|\x1b', line[subject.start() :])[0].rstrip()
                value = {**sentence.groupdict(), "text": f"{stamp.text} {said}" if stamp else said}
                log.sentences.append(Record(origin, time_us, subject[1], kind, value))
                members[subject[1]] = None
                check_limits(origin, len(log.sentences), members)
            elif peer := _CONNECTED.search(line) or _DISCONNECTED.search(line):
                record = Record(origin, time_us, peer[1], "connection", peer.re is _CONNECTED)
                log.connections.setdefault(peer[1], []).append(record)
            elif published := _PUBLISHED.search(line):
                name = published[1]
                if local := _LOCAL_ID.search(line):
                    log.names[local[1]] = name
            elif cluster := _CLUSTER_ID.search(line):
                clusters.setdefault(cluster[1], origin)
        in_file = {record.node for record in log.sentences[first:]}
        if name and len(in_file) == 1:  # The text log does not say who published the name.
            log.names.setdefault(in_file.pop(), name)
    if len(clusters) > 1:
        one, other = list(clusters.values())[:2]
        raise TraceError(kind="trace.clusters", where=str(other), other=str(one))
    return log


def _sentence(line: str) -> tuple[str, re.Match[str], re.Match[str]] | None:
    """Return the kind of Raft's sentence in a line, with the matches for its subject and the rest."""
    for subject in _SUBJECT.finditer(line):
        for kind, pattern in _SENTENCES.items():
            if sentence := pattern.match(line, subject.end()):
                return kind, subject, sentence
    return None


def _timestamp(line: str, end: int) -> Timestamp | None:
    """Return the timestamp that is closest before `end`, which is etcd's own if it wrote one."""
    if unix := _UNIX_TIME.search(line):
        return Timestamp(float(unix[1]) * UNITS["s"], unix[1], True)
    return last_timestamp(line[:end]) or last_timestamp(line[end:])

"""Recognition of the lines in etcd's logs that concern elections.

The sentences of etcd's Raft library are the same in its text and JSON logs, and each starts with
the member's id. So they are found in the raw line, whatever a log collector has put around it.
"""

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import groupby, islice

from raftviz.simulation.programs.importing.journal_dates import JournalDates
from raftviz.simulation.programs.importing.records import (
    Origin,
    Record,
    Warnings,
    check_direction,
    check_limits,
    line_end,
    lines_matching,
)
from raftviz.simulation.programs.importing.timestamps import UNITS, Timestamp, find_timestamps
from raftviz.simulation.programs.importing.trace import TraceError

_ID = r"\b[0-9a-f]{1,16}\b"
_PEER = rf"(?P<peer>{_ID})"
_TERM = r"(?P<term>\d{1,15})\b"
_LOG = r"\[logterm: (?P<log_term>\d{1,15}), index: (?P<index>\d{1,15})[^]]{0,40}\]"
_VOTE = r"(?:Msg(?P<pre>Pre)?Vote|vote)"
"""A vote's message. Logs from 2016 and earlier have "vote" instead, and "voted for" for a grant."""
_LEADER = rf"(?P<leader>{_ID})"
_FROM_LEADER = r"Msg(?:App|Heartbeat|Snap|TimeoutNow|ReadIndexResp)"
"""The messages that only a leader sends."""

_SENTENCES = {
    kind: re.compile(pattern, re.ASCII)
    for kind, pattern in {
        "started": rf"\[peers: \[[^]]*\], term: {_TERM}",
        "became": rf"became (?P<role>follower|pre-candidate|candidate|leader) at term {_TERM}",
        "requested": rf"{_LOG} sent {_VOTE} request to {_PEER} at term {_TERM}",
        "replied": rf"{_LOG} (?P<verdict>cast|voted|rejected) (?:{_VOTE} )?(?:for|from) {_PEER} "
                   r"\[[^]]*\] at term (?P<term>[0-9a-f]{1,15})\b",
        "ignored": rf"{_LOG} ignored {_VOTE} from {_PEER}",
        "counted": r"received (?P<reply>Msg(?P<pre>Pre)?VoteResp|vote) (?P<rejection>rejection )?"
                   rf"from {_PEER} at term {_TERM}",
        "compared": rf"\[term: \d+\] (?:received|ignored) a {_VOTE}(?P<reply>Resp)? message "
                    rf"with \w+ term from {_PEER} \[term: {_TERM}",
        "followed": rf"(?:elected leader|changed leader from {_ID} to) {_PEER} at term {_TERM}",
        "deserted": rf"lost leader {_ID} at term {_TERM}",
        "heard": rf"\[term: \d+\] (?:received|ignored) a {_FROM_LEADER} message "
                 rf"with \w+ term from {_LEADER} \[term: {_TERM}\]",
        "prompted": rf"\[term {_TERM}(?: state \w+)?\] (?:received|ignored) MsgTimeoutNow from {_LEADER}",
        "transferred": rf"\[term {_TERM}\] starts to transfer leadership",
        "remarked": r"is starting a new election|(?P<resigned>stepped down to follower)|"
                    r"(?:\[quorum:\d+\] )?has received \d+ Msg|"
                    r"\[term:? \d+\] (?:received|starts to transfer)",
    }.items()
}  # fmt: skip
"""The sentences that follow a member's id, by the kind of record that they become."""

_OWN_TERM = re.compile(rf"(?:{_ID} \[term:?|, term:| at term) {_TERM}", re.ASCII)
_ROLE_CHANGE = re.compile(r"became\s[a-z-]+\sat\sterm\s\d")
_CANDIDATE = re.compile(
    r"became |new election| leader|starting (?:local )?member|stepped down|newRaft | Msg"
    r"| TCP |failed to (?:read|dial)|published|at term|shutting down|removed member"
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
_STOPPING = re.compile(r"received (?:\w+ signal,|signal;) shutting down")
_REMOVED = re.compile(rf"removed member(?: |\W.{{0,200}}removed-remote-peer-id\W+)({_ID})")
_PUBLISHED = re.compile(r"\{Name:([^\s.]+)")
_LOCAL_ID = re.compile(rf"local-member-id\W+({_ID})")
_CLUSTER_ID = re.compile(
    rf"starting (?:local )?member.{{0,80}}(?:in cluster |cluster-id\W+)({_ID})"
)
_UNIX_TIME = re.compile(r'"ts\\?":(\d{10}\.\d+)')
_RESEMBLANCE = re.compile(
    r" became (?:fol|pre|can|lea)| (?:sent|cast|rejected|received) Msg(?:Pre)?V|newRaft "
    r"| \[logterm(?!.*MsgApp)"
)
"""Matches a line that has at least a part of one of the sentences."""
_OTHER_SUBJECT = re.compile(r"[g-z][\w-]{0,40} became ")
"""Matches a sentence of another program, because a member's id is hexadecimal."""
_INDENTED_FIELD = re.compile(r'\s+"\w+": *"')
_UNUSUAL_SPACE = re.compile("[\xa0\u1680\u2000-\u200a\u202f\u205f\u3000]")
_ZERO_WIDTH_SPACE = re.compile("[\u200b\u2060\ufeff]")
_ORDERED = ("became", "followed")
"""The sentences whose order shows whether a log runs backward."""
_MAX_LINE = 2000
_MAX_PARTS = 8
"""The number of lines over which a wrapped line is recognized."""
_ZONE_US = 900e6
"""Time zones differ by multiples of 15 minutes."""


@dataclass(slots=True)
class EtcdLog:
    """The relevant content of a cluster's logs. Members are known by their hexadecimal ids.

    The `value` of each of the `sentences` has its pattern's groups, its `text` and its `time` as
    written. `connections` lists when the others connected to each member (True) or found its process
    gone (False). `stops` lists when each member began to shut down, or was removed.
    """

    sentences: list[Record] = field(default_factory=list)
    names: dict[str, str] = field(default_factory=dict)
    connections: dict[str, list[Record]] = field(default_factory=dict)
    stops: dict[str, list[Record]] = field(default_factory=dict)


def scan(files: Mapping[str, str], warnings: Warnings) -> EtcdLog:
    """Collect the relevant lines of `files`. Raise TraceError if they are not from one cluster."""
    log = EtcdLog()
    files = {file: _normalize_spaces(text) for file, text in files.items()}
    if not any(map(_ROLE_CHANGE.search, files.values())):
        return log
    members: dict[str, None] = {}
    clusters: dict[str, Origin] = {}
    dates = JournalDates()
    year_us = _first_time(files, dates)
    by_file: dict[str, list[Record]] = {file: [] for file in files}
    for file, text in files.items():
        clock, own = _Clock(file, text, year_us, dates), by_file[file]
        terms: dict[str, int] = {}
        for origin, whole_line, start in lines_matching(_CANDIDATE, file, text):
            line = whole_line[:_MAX_LINE]
            _check_layout(origin, text, start, whole_line)
            found = _sentence(line)
            stamps = _timestamps(line, found[1].start() if found else None)
            stamps = dates.complete(origin, line, stamps)
            time_us = clock.read(stamps)
            if found:
                kind, subject, sentence = found
                said = re.split(r'\\?"|\\n|\x1b', line[subject.start() :])[0].rstrip()
                time = stamps[-1].text if stamps else ""
                value = {**sentence.groupdict(), "time": time, "text": f"{time} {said}".lstrip()}
                if kind == "replied":
                    value["term"] = str(_term_of_reply(value, terms.get(subject[1], 0)))
                elif kind in ("started", "became", "requested"):
                    terms[subject[1]] = int(value["term"])
                log.sentences.append(Record(origin, time_us, subject[1], kind, value))
                own.append(log.sentences[-1])
                members[subject[1]] = None
                check_limits(origin, len(log.sentences), members)
            elif peer := _CONNECTED.search(line) or _DISCONNECTED.search(line):
                record = Record(origin, time_us, peer[1], "connection", peer.re is _CONNECTED)
                log.connections.setdefault(peer[1], []).append(record)
            elif _STOPPING.search(line):
                own.append(Record(origin, time_us, "", "stop"))
            elif gone := _REMOVED.search(line):
                log.stops.setdefault(gone[1], []).append(Record(origin, time_us, gone[1], "stop"))
            elif published := _PUBLISHED.search(line):
                if local := _LOCAL_ID.search(line):
                    log.names[local[1]] = published[1]
                else:
                    own.append(Record(origin, time_us, "", "name", published[1]))
            elif cluster := _CLUSTER_ID.search(line):
                clusters.setdefault(cluster[1], origin)
            elif _RESEMBLANCE.search(line) or _ROLE_CHANGE.search(whole_line):
                warnings.skip_unreadable("trace.fragment", origin, not _OTHER_SUBJECT.search(line))
    removed = set(log.stops)
    for own in by_file.values():
        _attribute(own, removed, log)
    if len(clusters) > 1:
        one, other = list(clusters.values())[:2]
        raise TraceError(kind="trace.clusters", where=str(other), other=str(one))
    check_direction((each for each in log.sentences if each.kind in _ORDERED), _rank)
    return log


def own_term(sentence: Record) -> int:
    """Return the term that a sentence gives for its writer, which comes before a peer's, or 0."""
    match = _OWN_TERM.search(sentence.value["text"])
    return int(match["term"]) if match else 0


def _term_of_reply(reply: Mapping[str, str], known_term: int) -> int:
    """Return the term of a reply to a vote request, from a member that has reached `known_term`.

    Until November 2015, a candidate logged a rejection with its term in hexadecimal, so term 20
    appears as 14, and term 26 as 1a.
    """
    term = int(reply["term"], 10 if reply["term"].isdigit() else 16)
    return max(term, known_term) if reply["verdict"] == "rejected" else term


def _check_layout(origin: Origin, text: str, start: int, line: str) -> None:
    """Raise TraceError unless the line at offset `start` holds at most one record, and all of it."""
    # A collector may repeat the message in another field, so only different sentences count.
    facts = {(subject[1], sentence[0]) for _, subject, sentence in _sentences(line)}
    if len(facts) > 1 or _INDENTED_FIELD.match(line):
        raise TraceError(kind="trace.layout", where=str(origin))
    if _is_wrapped(text, start):
        raise TraceError(kind="trace.wrapped", where=str(origin))


def _normalize_spaces(text: str) -> str:
    """Restore the plain spaces of a log that was copied from a web page or a chat."""
    if text.isascii():
        return text
    return _UNUSUAL_SPACE.sub(" ", _ZERO_WIDTH_SPACE.sub("", text))


def _attribute(records: Sequence[Record], removed: Collection[str], log: EtcdLog) -> None:
    """Add a file's shutdowns and names to `log`, although these lines have no member's id.

    That is safe if the file is from one member, or from a removed member and then its replacement.
    """
    writers = [member for member, _ in groupby(each.node for each in records if each.node)]
    if not writers or any(member not in removed for member in writers[:-1]):
        return
    member = writers[0]
    for record in records:
        member = record.node or member
        if record.kind == "stop":
            log.stops.setdefault(member, []).append(record)
        elif record.kind == "name":
            log.names.setdefault(member, record.value)


def _rank(sentence: Record) -> tuple[float, ...]:
    """Return a sentence's place in time or, within one second, in the course of an election."""
    is_won = sentence.value.get("role") == "leader"
    return sentence.time_us, int(sentence.value["term"]), sentence.kind == "followed", is_won


def _sentence(line: str) -> tuple[str, re.Match[str], re.Match[str]] | None:
    """Return the kind of Raft's sentence in a line, with the matches for its subject and the rest."""
    return next(_sentences(line), None)


def _sentences(line: str) -> Iterator[tuple[str, re.Match[str], re.Match[str]]]:
    for subject in _SUBJECT.finditer(line):
        for kind, pattern in _SENTENCES.items():
            if sentence := pattern.match(line, subject.end()):
                yield kind, subject, sentence
                break


def _is_wrapped(text: str, start: int) -> bool:
    """Return whether the line at `start` is part of one that says more when it is joined again.

    The first part has the timestamp, and the others have none.
    """
    for _ in range(_MAX_PARTS):
        parts = [text[start : line_end(text, start)][:_MAX_LINE]]
        if _timestamps(parts[0]):
            break
        if start == 0:
            return False
        start = text.rfind("\n", 0, start - 1) + 1
    else:
        return False
    while len(parts) < _MAX_PARTS and (start := line_end(text, start) + 1) < len(text):
        part = text[start : line_end(text, start)][:_MAX_LINE]
        if _timestamps(part):
            break
        parts.append(part)
    if len(parts) == 1:
        return False
    apart = [None, *map(_meaning, parts)]
    return any(_meaning(space.join(parts)[:_MAX_LINE]) not in apart for space in ("", " "))


def _meaning(line: str) -> object:
    """Return the facts that are read from a line, or None."""
    if found := _sentence(line):
        return found[1][1], found[2].groups()
    peer = _CONNECTED.search(line) or _DISCONNECTED.search(line)
    return peer and peer[1]


def _timestamps(line: str, end: int | None = None) -> list[Timestamp]:
    """Return the timestamps before `end`: a log collector's, and then etcd's own if it wrote one."""
    if unix := _UNIX_TIME.search(line):
        return [Timestamp(float(unix[1]) * UNITS["s"], unix[1], True)]
    if end is None:  # Docker's JSON log has its own timestamp after the line's escaped newline.
        end = len(line.partition("\\n")[0])
    return find_timestamps(line[:end]) or find_timestamps(line[end:])[-1:]


def _stamped_lines(file: str, text: str, dates: JournalDates) -> Iterator[list[Timestamp]]:
    """Yield the timestamps of the first few role changes, which stand for those of the file."""
    for origin, line, _ in islice(lines_matching(_ROLE_CHANGE, file, text), 10):
        if stamps := _timestamps(line[:_MAX_LINE]):
            yield dates.complete(origin, line, stamps)


def _first_time(files: Mapping[str, str], dates: JournalDates) -> float:
    """Return a time of the run, with its year if any file gives one."""
    stamps = [
        each[-1] for file, text in files.items() for each in _stamped_lines(file, text, dates)
    ]
    return max(stamps, key=lambda stamp: stamp.has_year).us if stamps else 0


class _Clock:
    """The time of each line of a file, by etcd's own clock.

    Under systemd, some lines have only the journal's timestamp, which may lack the year and be in
    another zone. The lines that have both show how to convert it.
    """

    def __init__(self, file: str, text: str, time_us: float, dates: JournalDates) -> None:
        self._reference_us, self._time_us, self._shift_us = time_us, 0.0, 0.0
        for stamps in islice(_stamped_lines(file, text, dates), 1):
            self._convert(stamps)

    def read(self, stamps: Sequence[Timestamp]) -> float:
        """Return the time of the next line. Without timestamps, it is that of the previous one."""
        if stamps:
            time_us = self._convert(stamps)
            # etcd 3.4 gives Raft's lines whole seconds, and an earlier line may know better.
            if stamps[-1].is_precise or not 0 <= self._time_us - time_us < UNITS["s"]:
                self._time_us = time_us
        return self._time_us

    def _convert(self, stamps: Sequence[Timestamp]) -> float:
        time_us = self._reference_us = stamps[-1].near(self._reference_us)
        if len(stamps) == 1:
            return time_us + self._shift_us
        self._shift_us = round((time_us - stamps[0].near(time_us)) / _ZONE_US) * _ZONE_US
        return time_us

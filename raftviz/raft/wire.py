"""Parser for wire-format Raft messages, used to inject handwritten messages into a node."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any

from raftviz.errors import CommandError, Part, meant, shown
from raftviz.raft.log import Snapshot
from raftviz.raft.messages import (
    AppendEntries,
    AppendEntriesReply,
    InstallSnapshot,
    InstallSnapshotReply,
    PreVote,
    PreVoteReply,
    RaftMessage,
    RequestVote,
    RequestVoteReply,
    TimeoutNow,
)
from raftviz.raft.types import (
    Cas,
    ClientSession,
    Configuration,
    Configure,
    Delete,
    LogCommand,
    LogEntry,
    Noop,
    Set,
    Value,
)
from raftviz.validation import (
    Schema,
    any_fields,
    check,
    fields,
    flag,
    list_of,
    map_of,
    of_type,
    whole,
)

TYPES = ("RequestVote", "AppendEntries", "PreVote", "TimeoutNow", "InstallSnapshot")

COUNT = whole(0)
NAME = of_type("string")
VALUE = of_type("string", "number", "boolean")
STATE_MACHINE = map_of(VALUE, Part("wire.store"))
_NAMES = list_of(NAME, 0, 100)
_CONFIGURATION = fields({}, {"members": _NAMES, "old": _NAMES})
_DOES: dict[str, Schema] = {
    "set": any_fields("{key: value}", most=1),
    "delete": NAME,
    "cas": fields({"key": NAME, "value": VALUE}, {"expected": VALUE}),
    "configuration": _CONFIGURATION,
    "noop": flag(),
}
ENTRY = fields(
    {"index": COUNT, "term": COUNT},
    {**_DOES, "client": NAME, "serial": COUNT},
    words=Part("wire.entry"),
)
_SESSION = fields({"serial": COUNT}, {"done": flag(), "value": VALUE})

_Fields = Mapping[str, Any]


def parse_entry(value: Any, where: str) -> LogEntry:
    """Parse a log entry from wire format. Raises CommandError if it is invalid.

    An entry has "index", "term" and one of "set", "delete", "cas", "configuration" or "noop". With
    client sessions it also has "client" and "serial".
    """
    entry = check(_known(value), ENTRY, where)
    does = next((name for name in _DOES if name in entry), None)
    if does is None:
        raise CommandError(kind="wire.does", where=where)
    return LogEntry(
        entry["term"],
        entry["index"],
        _command(does, entry[does], where),
        entry.get("client"),
        entry.get("serial", 0),
    )


def _command(does: str, told: Any, where: str) -> LogCommand:
    match does:
        case "set":
            ((key, value),) = told.items()
            return Set(str(key), value)
        case "delete":
            return Delete(told)
        case "cas":
            return Cas(told["key"], told.get("expected"), told["value"])
        case "configuration":
            return Configure(parse_configuration(told, f"{where}.configuration"))
    return Noop()


def parse_configuration(value: Any, where: str) -> Configuration:
    """Parse a configuration from {"members": […], "old": […]}, where "old" is for joint consensus."""
    told = check(_known(value), _CONFIGURATION, where)
    halves = tuple(told.get("members", ())), tuple(told.get("old", ()))
    for half in halves:
        for position, member in enumerate(half):
            if member in half[:position]:
                raise CommandError(kind="wire.member", where=where, node=shown(member))
    return Configuration(*halves)


def parse_state_machine(value: Any, where: str) -> dict[str, Value]:
    """Parse the key-value store of a snapshot. Raises CommandError if it is invalid."""
    return {str(key): item for key, item in check(value, STATE_MACHINE, where).items()}


def _known(value: Any) -> Any:
    """Return a mapping without its null fields, also within "cas". Other values pass through."""
    if not isinstance(value, dict):
        return value
    return {
        name: _known(item) if name == "cas" else item
        for name, item in value.items()
        if item is not None
    }


# Builders and schemas for each message type. Omitted fields default to their values in an empty
# cluster.


def _append_entries(told: _Fields, source: str) -> RaftMessage:
    previous = told.get("prevLogIndex", 0)
    entries = tuple(
        parse_entry(value, f"inject.entries[{position}]")
        for position, value in enumerate(told.get("entries", ()))
    )
    for position, entry in enumerate(entries):
        if entry.index != previous + 1 + position:
            raise CommandError(
                kind="wire.gap",
                where=f"inject.entries[{position}]",
                index=str(entry.index),
                last=str(previous + position),
                first=str(previous + 1),
            )
    return AppendEntries(
        told["term"],
        told.get("leaderId", source),
        previous,
        told.get("prevLogTerm", 0),
        entries,
        told.get("leaderCommit", 0),
        told.get("round", 0),
    )


def _append_reply(told: _Fields, _: str) -> RaftMessage:
    return AppendEntriesReply(
        told["term"],
        told["success"],
        told.get("matchIndex", 0),
        told.get("requestTerm", told["term"]),
        told.get("prevLogIndex", 0),
        told.get("round", 0),
        told.get("conflictIndex"),
        told.get("conflictTerm"),
        told.get("reason", ""),
    )


def _install_snapshot(told: _Fields, source: str) -> RaftMessage:
    configuration = told.get("configuration")
    snapshot = Snapshot(
        told["lastIncludedIndex"],
        told["lastIncludedTerm"],
        parse_configuration(configuration, "inject.configuration") if configuration else None,
        parse_state_machine(told.get("stateMachine", {}), "inject.stateMachine"),
        {
            str(client): _session(session, f"inject.sessions.{client}")
            for client, session in told.get("sessions", {}).items()
        },
    )
    return InstallSnapshot(
        told["term"], told.get("leaderId", source), snapshot, told.get("round", 0)
    )


def _session(value: Any, where: str) -> ClientSession:
    told = check(_known(value), _SESSION, where)
    return ClientSession(told["serial"], told.get("done", True), told.get("value"))


@dataclass(frozen=True, slots=True)
class _Form:
    """The required and optional fields of one message type, and the function that builds it."""

    required: dict[str, Schema]
    optional: dict[str, Schema]
    build: Callable[[_Fields, str], RaftMessage]


_ANY = of_type("object")
_ASKS = {"candidateId": NAME, "lastLogIndex": COUNT, "lastLogTerm": COUNT}

_FORMS = {
    ("RequestVote", False): _Form(
        {},
        {**_ASKS, "leadershipTransfer": flag()},
        lambda told, source: RequestVote(
            *_asked(told, source), told.get("leadershipTransfer", False)
        ),
    ),
    ("RequestVote", True): _Form(
        {"voteGranted": flag()},
        {"reason": NAME},
        lambda told, _: RequestVoteReply(
            told["term"], told["voteGranted"], told.get("reason", "")
        ),
    ),
    ("PreVote", False): _Form({}, _ASKS, lambda told, source: PreVote(*_asked(told, source))),
    ("PreVote", True): _Form(
        {"voteGranted": flag()},
        {"reason": NAME},
        lambda told, _: PreVoteReply(told["term"], told["voteGranted"], told.get("reason", "")),
    ),
    ("AppendEntries", False): _Form(
        {},
        {
            "leaderId": NAME, "prevLogIndex": COUNT, "prevLogTerm": COUNT, "entries": of_type("array"),
            "leaderCommit": COUNT, "round": COUNT,
        },
        _append_entries,
    ),
    ("AppendEntries", True): _Form(
        {"success": flag()},
        {
            "matchIndex": COUNT, "requestTerm": COUNT, "prevLogIndex": COUNT, "round": COUNT,
            "conflictIndex": COUNT, "conflictTerm": COUNT, "reason": NAME,
        },
        _append_reply,
    ),
    ("TimeoutNow", False): _Form(
        {},
        {"leaderId": NAME},
        lambda told, source: TimeoutNow(told["term"], told.get("leaderId", source)),
    ),
    ("InstallSnapshot", False): _Form(
        {"lastIncludedIndex": COUNT, "lastIncludedTerm": COUNT},
        {
            "leaderId": NAME, "round": COUNT, "configuration": _ANY, "stateMachine": _ANY, "sessions": _ANY,
        },
        _install_snapshot,
    ),
    ("InstallSnapshot", True): _Form(
        {"lastIncludedIndex": COUNT},
        {"requestTerm": COUNT, "round": COUNT},
        lambda told, _: InstallSnapshotReply(
            told["term"],
            told["lastIncludedIndex"],
            told.get("requestTerm", told["term"]),
            told.get("round", 0),
        ),
    ),
}  # fmt: skip

ANSWERED = tuple(kind for kind in TYPES if (kind, True) in _FORMS)
"""The message types that have a reply."""


def _asked(told: _Fields, source: str) -> tuple[int, str, int, int]:
    """Return the (term, candidate, last log index, last log term) of a RequestVote or PreVote."""
    return (
        told["term"],
        told.get("candidateId", source),
        told.get("lastLogIndex", 0),
        told.get("lastLogTerm", 0),
    )


#: Fields on every message: its type, and delivery metadata that the receiver ignores.
_ENVELOPE: dict[str, Schema] = {
    "type": NAME, "reply": flag(), "id": {}, "from": {}, "to": {}, "sent": {}, "arrives": {}, "lost": {},
}  # fmt: skip

MESSAGES: dict[tuple[str, bool], Schema] = {
    kind: fields({"term": COUNT, **form.required}, {**form.optional, **_ENVELOPE})
    for kind, form in _FORMS.items()
}
"""The schema of each message, keyed by (type, whether it is a reply)."""

_KIND = any_fields("{type, …}", {"type": NAME, "reply": flag()}) | {"required": ["type"]}


def parse_message(message: Mapping[str, Any]) -> RaftMessage:
    """Parse a Raft message from wire format, or raise a CommandError that names the bad field."""
    told = check(_known(dict(message)), _KIND, "inject")
    kind, reply = told["type"], told.get("reply", False)
    if kind not in TYPES:
        raise CommandError(
            kind="wire.type", where="inject.type", type=shown(kind), **meant(kind, TYPES)
        )
    if (kind, reply) not in _FORMS:
        raise CommandError(kind="wire.reply", where="inject.reply", type=kind)
    told = check(told, MESSAGES[kind, reply], "inject")
    return _FORMS[kind, reply].build(told, message["from"])

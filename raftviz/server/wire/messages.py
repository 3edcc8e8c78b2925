"""The socket messages that a browser may send: request types, schemas and parsing.

A client message is untrusted JSON. `parse` turns it into one of the request types below, or raises
RequestError with the problem and a hint. Commands are validated later by
`raftviz.engine.core.commands` and by the simulation.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any, Literal

from raftviz.engine.core.commands import COMMANDS
from raftviz.errors import Part, format_user_value, suggestion_params
from raftviz.server.core.errors import ErrorCode, RequestError
from raftviz.server.core.limits import Limits
from raftviz.validation import (
    Problem,
    Schema,
    any_fields,
    choice,
    exactly,
    expected_text,
    fields,
    find_problem,
    flag,
    integer,
    list_of,
    long_text,
    number,
    text,
)

PROTOCOL = 1
"""Wire protocol version. A browser with a different version is asked to reload."""

MIN_RATE, MAX_RATE = 0.01, 10.0
"""Playback rate limits, in virtual seconds per real second."""

MAX_DRAFT_CHARACTERS = 60_000
"""Maximum length of a draft lesson, in characters."""


@dataclass(frozen=True, slots=True)
class HistoryPoint:
    """A position in a room's history: event `seq` of `branch`, where 0 precedes the first event."""

    branch: str
    seq: int


@dataclass(frozen=True, slots=True)
class Open:
    """Request to join a room, or to create one from a lesson, sandbox, saved session or draft."""

    room: str | None
    token: str | None
    lesson: str | None
    sandbox: dict[str, Any] | None
    have: HistoryPoint | None
    packed: bool = False
    frames: bool = False
    session: dict[str, Any] | None = None
    deflated: str | None = None
    """A long saved session, as base64-encoded, zlib-compressed JSON."""
    draft: str | None = None


@dataclass(frozen=True, slots=True)
class Do:
    """Request to run a command, at the end of the active branch or at an earlier point."""

    command: dict[str, Any]
    at: HistoryPoint | None


@dataclass(frozen=True, slots=True)
class Play:
    """Request to play at `rate`, or at the previous rate if it is None.

    `beside` means that a side-by-side run still has pending work, so time advances even if this run
    is idle.
    """

    rate: float | None
    beside: bool = False


@dataclass(frozen=True, slots=True)
class Pause:
    """Request to pause playback."""


@dataclass(frozen=True, slots=True)
class Fork:
    """Request to fork a new branch from a point in history and activate it."""

    at: HistoryPoint


@dataclass(frozen=True, slots=True)
class SwitchBranch:
    """Request to activate another branch. `have` is the last event of that branch that the client
    has.
    """

    id: str
    have: int


@dataclass(frozen=True, slots=True)
class Resync:
    """Request for a branch's events after event `have`."""

    branch: str
    have: int


@dataclass(frozen=True, slots=True)
class Earlier:
    """Request for one page of a branch's events before event `before`."""

    branch: str
    before: int


@dataclass(frozen=True, slots=True)
class Save:
    """Request for the whole session in the saved-file format. `moment` is the position at which it
    will open.
    """

    moment: HistoryPoint | None


@dataclass(frozen=True, slots=True)
class Record:
    """Request to export a branch as a lesson in the given language."""

    branch: str
    title: str
    lang: str


@dataclass(frozen=True, slots=True)
class Rename:
    """Request to rename a branch."""

    branch: str
    name: str


@dataclass(frozen=True, slots=True)
class Compare:
    """Request for a branch's run under another rule set or protocol.

    The client already has the variant's first `have` events, which cover the branch's first `upto`
    events.
    """

    branch: str
    rules: str
    have: int = 0
    upto: int = 0


@dataclass(frozen=True, slots=True)
class Why:
    """Request to explain everything that is waiting on a branch after event `seq`."""

    branch: str
    seq: int


@dataclass(frozen=True, slots=True)
class Notes:
    """Request for the presenter notes of the room's lesson, translated where possible."""

    language: str


@dataclass(frozen=True, slots=True)
class Drop:
    """Request to remove a branch."""

    branch: str


@dataclass(frozen=True, slots=True)
class Copy:
    """Request to create a new room for the client, continuing from a point in this room's history."""

    at: HistoryPoint


@dataclass(frozen=True, slots=True)
class Teach:
    """Request to enable or disable the room's join code. The server fills in `code`."""

    on: bool
    code: str | None = None


@dataclass(frozen=True, slots=True)
class Show:
    """Request to broadcast the teacher's position."""

    place: dict[str, Any]


@dataclass(frozen=True, slots=True)
class Allow:
    """Request to set the commands that students may run. An empty tuple revokes them all."""

    commands: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Ask:
    """Request to open a poll question."""

    asked: dict[str, Any]


@dataclass(frozen=True, slots=True)
class Reply:
    """A vote in a poll. The server fills in `who`, so that each voter has one vote."""

    question: int
    choice: int
    who: str = ""


@dataclass(frozen=True, slots=True)
class Close:
    """Request to close a poll question and reveal its results."""

    question: int


@dataclass(frozen=True, slots=True)
class Results:
    """Request for all poll results as CSV. `headings` are the column headings."""

    headings: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Invite:
    """Request for a helper key, which lets another device control the room. The server fills in the
    key and its hash.
    """

    key: str | None = None
    hashed: str = ""


@dataclass(frozen=True, slots=True)
class Dismiss:
    """Request to revoke all helper keys."""


@dataclass(frozen=True, slots=True)
class Delete:
    """Request to close the room and delete it from storage."""


Request = (
    Open
    | Do
    | Play
    | Pause
    | Fork
    | SwitchBranch
    | Resync
    | Earlier
    | Save
    | Record
    | Rename
    | Compare
    | Why
    | Notes
    | Drop
    | Copy
    | Teach
    | Show
    | Allow
    | Ask
    | Reply
    | Close
    | Results
    | Invite
    | Dismiss
    | Delete
)
ClassRequest = Teach | Show | Allow | Ask | Reply | Close | Invite | Dismiss
"""Requests that change a room's classroom state."""
ControlRequest = Do | Play | Pause | Fork | SwitchBranch | Rename | Drop | ClassRequest
"""Requests that change a room and therefore go through its queue."""


_BRANCH = text(Part("message.branch"))
_SEQ = integer(0, expected=Part("message.seq"))
_HAVE = integer(0, expected=Part("message.have"))
_POINT = fields({"branch": _BRANCH, "seq": _SEQ}, expected=Part("message.point"))
_COMMAND = any_fields(Part("message.command"), max_fields=1)
_LANGUAGE = text(Part("message.language"), 40)
_NUMBER = integer(0, expected=Part("message.number"))
_QUESTION = fields(
    {
        "text": text(Part("message.question"), 500),
        "choices": list_of(text(Part("message.choice"), 300), 2, 12),
    },
    {"right": _NUMBER, "step": _NUMBER, "kind": choice("ask", "predict", "nodes")},
)


def _anything(description: str) -> Schema:
    return any_fields(description, min_fields=0, max_fields=100_000)


@dataclass(frozen=True, slots=True)
class MessageKind:
    """Definition of a client message: its schema, request constructor, required role and rate-limit
    cost.
    """

    schema: Schema
    request: Callable[[Mapping[str, Any]], Request]
    required_role: Literal["anyone", "presenter", "owner"]
    """Required role. Helpers may send "presenter" messages, but not "owner" messages."""
    cost: float


_OPEN = fields(
    {"protocol": exactly(PROTOCOL)},
    {
        "room": text(Part("message.room")),
        "token": text(Part("message.token")),
        "lesson": text(Part("shape.lesson")),
        "sandbox": _anything(Part("message.sandbox")),
        "have": _POINT,
        "packed": flag(),
        "frames": flag(),
        "session": _anything(Part("message.session")),
        "deflated": long_text(Part("message.session"), Limits().message_bytes),
        "draft": long_text(Part("message.draft"), MAX_DRAFT_CHARACTERS),
    },
)


def _open(data: Mapping[str, Any]) -> Open:
    sources = ("lesson", "sandbox", "session", "deflated", "draft")
    if "room" not in data and sum(name in data for name in sources) != 1:
        raise RequestError(ErrorCode.BAD_REQUEST, kind="message.open", where="open")
    return Open(
        room=data.get("room"),
        token=data.get("token"),
        lesson=data.get("lesson"),
        sandbox=data.get("sandbox"),
        have=_point(data.get("have")),
        packed=data.get("packed", False),
        frames=data.get("frames", False),
        session=data.get("session"),
        deflated=data.get("deflated"),
        draft=data.get("draft"),
    )


def _point(data: Mapping[str, Any] | None) -> HistoryPoint | None:
    return None if data is None else HistoryPoint(**data)


MESSAGE_KINDS: dict[str, MessageKind] = {
    "open": MessageKind(_OPEN, _open, "anyone", 4.0),
    "do": MessageKind(
        fields({"command": _COMMAND}, {"at": _POINT}),
        lambda data: Do(data["command"], _point(data.get("at"))),
        "presenter",
        1.0,
    ),
    "play": MessageKind(
        fields({}, {"rate": number(MIN_RATE, MAX_RATE, "message.rate"), "beside": flag()}),
        lambda data: Play(
            float(data["rate"]) if "rate" in data else None, data.get("beside", False)
        ),
        "presenter",
        1.0,
    ),
    "pause": MessageKind(fields({}), lambda _: Pause(), "presenter", 1.0),
    "fork": MessageKind(
        fields({"at": _POINT}), lambda data: Fork(HistoryPoint(**data["at"])), "presenter", 2.0
    ),
    "branch": MessageKind(
        fields({"id": _BRANCH}, {"have": _HAVE}),
        lambda data: SwitchBranch(data["id"], data.get("have", 0)),
        "presenter",
        2.0,
    ),
    "resync": MessageKind(
        fields({"branch": _BRANCH, "have": _HAVE}), lambda data: Resync(**data), "anyone", 2.0
    ),
    "earlier": MessageKind(
        fields({"branch": _BRANCH, "before": _HAVE}), lambda data: Earlier(**data), "anyone", 4.0
    ),
    "save": MessageKind(
        fields({}, {"moment": _POINT}),
        lambda data: Save(_point(data.get("moment"))),
        "anyone",
        3.0,
    ),
    "record": MessageKind(
        fields(
            {"branch": _BRANCH},
            {"title": text(Part("message.title", most=120), 120), "lang": _LANGUAGE},
        ),
        lambda data: Record(data["branch"], data.get("title", ""), data.get("lang", "en")),
        "anyone",
        10.0,
    ),
    "notes": MessageKind(fields({"language": _LANGUAGE}), lambda data: Notes(**data), "owner", 2.0),
    "rename": MessageKind(
        fields({"branch": _BRANCH, "name": text(Part("message.name", most=60), 60)}),
        lambda data: Rename(**data),
        "presenter",
        1.0,
    ),
    "drop": MessageKind(fields({"branch": _BRANCH}), lambda data: Drop(**data), "presenter", 2.0),
    "copy": MessageKind(
        fields({"at": _POINT}), lambda data: Copy(HistoryPoint(**data["at"])), "anyone", 4.0
    ),
    "teach": MessageKind(fields({"on": flag()}), lambda data: Teach(**data), "presenter", 2.0),
    "show": MessageKind(
        fields({"place": any_fields(Part("message.place"), min_fields=0, max_fields=40)}),
        lambda data: Show(**data),
        "presenter",
        0.5,
    ),
    "allow": MessageKind(
        fields({"acts": list_of(choice(*COMMANDS), 0, len(COMMANDS))}),
        lambda data: Allow(tuple(data["acts"])),
        "presenter",
        1.0,
    ),
    "ask": MessageKind(
        fields({"question": _QUESTION}), lambda data: Ask(data["question"]), "presenter", 2.0
    ),
    "reply": MessageKind(
        fields({"question": _NUMBER, "choice": _NUMBER}),
        lambda data: Reply(**data),
        "anyone",
        2.0,
    ),
    "close": MessageKind(
        fields({"question": _NUMBER}), lambda data: Close(**data), "presenter", 1.0
    ),
    "results": MessageKind(
        fields({"heads": list_of(text(Part("message.head"), 60), 5, 5)}),
        lambda data: Results(tuple(data["heads"])),
        "presenter",
        2.0,
    ),
    "invite": MessageKind(fields({}), lambda _: Invite(), "owner", 2.0),
    "dismiss": MessageKind(fields({}), lambda _: Dismiss(), "owner", 2.0),
    "delete": MessageKind(fields({}), lambda _: Delete(), "owner", 2.0),
    "variant": MessageKind(
        fields(
            {"branch": _BRANCH, "rules": text(Part("message.rules"), 40)},
            {"have": _HAVE, "upto": _HAVE},
        ),
        lambda data: Compare(**data),
        "anyone",
        4.0,
    ),
    "why": MessageKind(
        fields({"branch": _BRANCH, "seq": _SEQ}), lambda data: Why(**data), "anyone", 4.0
    ),
}


def parse(name: str, arguments: tuple[Any, ...]) -> Request:
    """Validate the message `name` and its arguments, and return the request object. Raises
    RequestError.
    """
    kind = MESSAGE_KINDS.get(name)
    if kind is None:
        raise RequestError(
            ErrorCode.BAD_REQUEST,
            kind="message",
            name=format_user_value(name),
            **suggestion_params(name, MESSAGE_KINDS),
        )
    if len(arguments) > 1:
        raise RequestError(
            ErrorCode.BAD_REQUEST, kind="message.values", where=name, count=len(arguments)
        )
    data = arguments[0] if arguments and arguments[0] is not None else {}
    return kind.request(validate_fields(name, data, kind.schema))


def validate_fields(name: str, data: Any, schema: Schema) -> dict[str, Any]:
    """Validate a message's fields against a schema, and return them without null values.

    Raises RequestError for the first invalid field.
    """
    if not isinstance(data, dict):
        kind = Part(f"message.{_type_name(data)}")
        raise RequestError(ErrorCode.BAD_REQUEST, kind="message.shape", where=name, what=kind)
    present = {field: value for field, value in data.items() if value is not None}
    problem = find_problem(present, schema)
    if problem is None:
        return present
    raise _validation_error(name, present, schema, problem)


def _validation_error(
    name: str, data: dict[str, Any], schema: Schema, problem: Problem
) -> RequestError:
    """Return the error for a validation problem, attributed to the message's top-level field."""
    field = problem.params["key"] if problem.kind == "missing" else str(problem.path[0])
    known = schema["properties"]
    if field not in known:
        return RequestError(
            ErrorCode.BAD_REQUEST,
            kind="message.field",
            where=name,
            name=format_user_value(field),
            **suggestion_params(field, known),
        )
    where, value = f"{name}.{field}", data.get(field)
    # the wire version, not the consensus protocol
    if field == "protocol" and "const" in known[field]:
        ours = str(PROTOCOL)
        return RequestError(
            ErrorCode.BAD_REQUEST,
            kind="version",
            where=where,
            theirs=format_user_value(value),
            ours=ours,
        )
    kind = "message.value" if field in data else "message.missing"
    return RequestError(
        ErrorCode.BAD_REQUEST,
        kind=kind,
        where=where,
        value=format_user_value(value),
        wanted=expected_text(known[field]),
    )


def _type_name(value: Any) -> str:
    """Return the catalog name for a value's type, for use in an error message."""
    names = {bool: "flag", int: "number", float: "number", str: "text", list: "list"}
    return names.get(type(value), "binary")

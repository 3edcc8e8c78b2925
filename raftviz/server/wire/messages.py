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
from raftviz.errors import Part, meant, shown
from raftviz.server.core.errors import Code, Refusal
from raftviz.server.core.limits import Limits
from raftviz.validation import (
    Problem,
    Schema,
    any_fields,
    choice,
    exactly,
    fields,
    find_problem,
    flag,
    list_of,
    long_text,
    number,
    text,
    wanted,
    whole,
)

PROTOCOL = 1
"""Wire protocol version. A browser with a different version is asked to reload."""

SLOWEST, FASTEST = 0.01, 10.0
"""Playback rate limits, in virtual seconds per real second."""

LONGEST_DRAFT = 60_000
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

    acts: tuple[str, ...]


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
    """Request for all poll results as CSV. `heads` are the column headings."""

    heads: tuple[str, ...]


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
Teaching = Teach | Show | Allow | Ask | Reply | Close | Invite | Dismiss
"""Requests that change a room's classroom state."""
Steering = Do | Play | Pause | Fork | SwitchBranch | Rename | Drop | Teaching
"""Requests that change a room and therefore go through its queue."""


_BRANCH = text(Part("message.branch"))
_SEQ = whole(0, words=Part("message.seq"))
_HAVE = whole(0, words=Part("message.have"))
_POINT = fields({"branch": _BRANCH, "seq": _SEQ}, words=Part("message.point"))
_COMMAND = any_fields(Part("message.command"), most=1)
_LANGUAGE = text(Part("message.language"), 40)
_NUMBER = whole(0, words=Part("message.number"))
_ASKED = fields(
    {
        "text": text(Part("message.question"), 500),
        "choices": list_of(text(Part("message.choice"), 300), 2, 12),
    },
    {"right": _NUMBER, "step": _NUMBER, "kind": choice("ask", "predict", "nodes")},
)


def _anything(words: str) -> Schema:
    return any_fields(words, least=0, most=100_000)


@dataclass(frozen=True, slots=True)
class MessageKind:
    """Definition of a client message: its schema, request constructor, required role and rate-limit
    cost.
    """

    shape: Schema
    request: Callable[[Mapping[str, Any]], Request]
    who: Literal["anyone", "presenter", "owner"]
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
        "draft": long_text(Part("message.draft"), LONGEST_DRAFT),
    },
)


def _open(given: Mapping[str, Any]) -> Open:
    made_of = ("lesson", "sandbox", "session", "deflated", "draft")
    if "room" not in given and sum(name in given for name in made_of) != 1:
        raise Refusal(Code.BAD_REQUEST, kind="message.open", where="open")
    return Open(
        room=given.get("room"),
        token=given.get("token"),
        lesson=given.get("lesson"),
        sandbox=given.get("sandbox"),
        have=_point(given.get("have")),
        packed=given.get("packed", False),
        frames=given.get("frames", False),
        session=given.get("session"),
        deflated=given.get("deflated"),
        draft=given.get("draft"),
    )


def _point(given: Mapping[str, Any] | None) -> HistoryPoint | None:
    return None if given is None else HistoryPoint(**given)


CATALOGUE: dict[str, MessageKind] = {
    "open": MessageKind(_OPEN, _open, "anyone", 4.0),
    "do": MessageKind(
        fields({"command": _COMMAND}, {"at": _POINT}),
        lambda given: Do(given["command"], _point(given.get("at"))),
        "presenter",
        1.0,
    ),
    "play": MessageKind(
        fields({}, {"rate": number(SLOWEST, FASTEST, "message.rate"), "beside": flag()}),
        lambda given: Play(
            float(given["rate"]) if "rate" in given else None, given.get("beside", False)
        ),
        "presenter",
        1.0,
    ),
    "pause": MessageKind(fields({}), lambda _: Pause(), "presenter", 1.0),
    "fork": MessageKind(
        fields({"at": _POINT}), lambda given: Fork(HistoryPoint(**given["at"])), "presenter", 2.0
    ),
    "branch": MessageKind(
        fields({"id": _BRANCH}, {"have": _HAVE}),
        lambda given: SwitchBranch(given["id"], given.get("have", 0)),
        "presenter",
        2.0,
    ),
    "resync": MessageKind(
        fields({"branch": _BRANCH, "have": _HAVE}), lambda given: Resync(**given), "anyone", 2.0
    ),
    "earlier": MessageKind(
        fields({"branch": _BRANCH, "before": _HAVE}), lambda given: Earlier(**given), "anyone", 4.0
    ),
    "save": MessageKind(
        fields({}, {"moment": _POINT}),
        lambda given: Save(_point(given.get("moment"))),
        "anyone",
        3.0,
    ),
    "record": MessageKind(
        fields(
            {"branch": _BRANCH},
            {"title": text(Part("message.title", most=120), 120), "lang": _LANGUAGE},
        ),
        lambda given: Record(given["branch"], given.get("title", ""), given.get("lang", "en")),
        "anyone",
        10.0,
    ),
    "notes": MessageKind(
        fields({"language": _LANGUAGE}), lambda given: Notes(**given), "owner", 2.0
    ),
    "rename": MessageKind(
        fields({"branch": _BRANCH, "name": text(Part("message.name", most=60), 60)}),
        lambda given: Rename(**given),
        "presenter",
        1.0,
    ),
    "drop": MessageKind(fields({"branch": _BRANCH}), lambda given: Drop(**given), "presenter", 2.0),
    "copy": MessageKind(
        fields({"at": _POINT}), lambda given: Copy(HistoryPoint(**given["at"])), "anyone", 4.0
    ),
    "teach": MessageKind(fields({"on": flag()}), lambda given: Teach(**given), "presenter", 2.0),
    "show": MessageKind(
        fields({"place": any_fields(Part("message.place"), least=0, most=40)}),
        lambda given: Show(**given),
        "presenter",
        0.5,
    ),
    "allow": MessageKind(
        fields({"acts": list_of(choice(*COMMANDS), 0, len(COMMANDS))}),
        lambda given: Allow(tuple(given["acts"])),
        "presenter",
        1.0,
    ),
    "ask": MessageKind(
        fields({"question": _ASKED}), lambda given: Ask(given["question"]), "presenter", 2.0
    ),
    "reply": MessageKind(
        fields({"question": _NUMBER, "choice": _NUMBER}),
        lambda given: Reply(**given),
        "anyone",
        2.0,
    ),
    "close": MessageKind(
        fields({"question": _NUMBER}), lambda given: Close(**given), "presenter", 1.0
    ),
    "results": MessageKind(
        fields({"heads": list_of(text(Part("message.head"), 60), 5, 5)}),
        lambda given: Results(tuple(given["heads"])),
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
        lambda given: Compare(**given),
        "anyone",
        4.0,
    ),
    "why": MessageKind(
        fields({"branch": _BRANCH, "seq": _SEQ}), lambda given: Why(**given), "anyone", 4.0
    ),
}


def parse(name: str, arguments: tuple[Any, ...]) -> Request:
    """Validate the message `name` and its arguments, and return the request object. Raises
    RequestError.
    """
    kind = CATALOGUE.get(name)
    if kind is None:
        raise Refusal(Code.BAD_REQUEST, kind="message", name=shown(name), **meant(name, CATALOGUE))
    if len(arguments) > 1:
        raise Refusal(Code.BAD_REQUEST, kind="message.values", where=name, count=len(arguments))
    given = arguments[0] if arguments and arguments[0] is not None else {}
    return kind.request(read(name, given, kind.shape))


def read(name: str, given: Any, shape: Schema) -> dict[str, Any]:
    """Validate a message's fields against a schema, and return them without null values.

    Raises RequestError for the first invalid field.
    """
    if not isinstance(given, dict):
        kind = Part(f"message.{_type(given)}")
        raise Refusal(Code.BAD_REQUEST, kind="message.shape", where=name, what=kind)
    fields_given = {field: value for field, value in given.items() if value is not None}
    problem = find_problem(fields_given, shape)
    if problem is None:
        return fields_given
    raise _wrong(name, fields_given, shape, problem)


def _wrong(name: str, given: dict[str, Any], shape: Schema, problem: Problem) -> Refusal:
    """Return the error for a validation problem, attributed to the message's top-level field."""
    field = problem.facts["key"] if problem.kind == "missing" else str(problem.path[0])
    known = shape["properties"]
    if field not in known:
        return Refusal(
            Code.BAD_REQUEST,
            kind="message.field",
            where=name,
            name=shown(field),
            **meant(field, known),
        )
    where, value = f"{name}.{field}", given.get(field)
    # the wire version, not the consensus protocol
    if field == "protocol" and "const" in known[field]:
        ours = str(PROTOCOL)
        return Refusal(
            Code.BAD_REQUEST, kind="version", where=where, theirs=shown(value), ours=ours
        )
    kind = "message.value" if field in given else "message.missing"
    return Refusal(
        Code.BAD_REQUEST, kind=kind, where=where, value=shown(value), wanted=wanted(known[field])
    )


def _type(value: Any) -> str:
    """Return the catalog name for a value's type, for use in an error message."""
    names = {bool: "flag", int: "number", float: "number", str: "text", list: "list"}
    return names.get(type(value), "binary")

"""The catalogue of messages between browser and server, and what makes one well formed.

A message of a client is an untrusted JSON value. `parse` turns it into one of the request types
below or raises a Refusal that names what was wrong and what would be right. Whether a command makes
sense is for `raftviz.engine.core.commands` to say, and whether it can be carried out, for the simulation.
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
"""The version of the wire. A browser with another one is told to reload its page."""

SLOWEST, FASTEST = 0.01, 10.0
"""Bounds of the rate of playing: virtual seconds in a real second."""

LONGEST_DRAFT = 60_000
"""Characters of a lesson that comes over the wire."""


@dataclass(frozen=True, slots=True)
class HistoryPoint:
    """A place in a room's history: event `seq` of `branch`; 0 is before everything."""

    branch: str
    seq: int


@dataclass(frozen=True, slots=True)
class Open:
    """Enter a room, or make a new one from a lesson, a sandbox, a saved session, or a lesson's text."""

    room: str | None
    token: str | None
    lesson: str | None
    sandbox: dict[str, Any] | None
    have: HistoryPoint | None
    packed: bool = False
    frames: bool = False
    session: dict[str, Any] | None = None
    deflated: str | None = None
    """A saved session as a page sends a long one: JSON, deflated (zlib), in base64."""
    draft: str | None = None


@dataclass(frozen=True, slots=True)
class Do:
    """Carry out a command, now or as if at an earlier point."""

    command: dict[str, Any]
    at: HistoryPoint | None


@dataclass(frozen=True, slots=True)
class Play:
    """Let virtual time pass at `rate`; without one, at the rate of before.

    `beside` says that another run is shown beside this one and has something left to happen: time then passes even
    where nothing can happen here.
    """

    rate: float | None
    beside: bool = False


@dataclass(frozen=True, slots=True)
class Pause:
    """Stop playing."""


@dataclass(frozen=True, slots=True)
class Fork:
    """Make a branch that goes on from a point, and make it the active one."""

    at: HistoryPoint


@dataclass(frozen=True, slots=True)
class SwitchBranch:
    """Make another branch the active one. `have` is the last event of it that the client holds."""

    id: str
    have: int


@dataclass(frozen=True, slots=True)
class Resync:
    """Send what is missing of a branch after event `have`."""

    branch: str
    have: int


@dataclass(frozen=True, slots=True)
class Earlier:
    """Send what came on a branch before event `before`."""

    branch: str
    before: int


@dataclass(frozen=True, slots=True)
class Save:
    """Tell the whole session as a file holds it; `moment` is the place to open it at."""

    moment: HistoryPoint | None


@dataclass(frozen=True, slots=True)
class Record:
    """Tell a branch's run as a lesson, in a language."""

    branch: str
    title: str
    lang: str


@dataclass(frozen=True, slots=True)
class Rename:
    """Give a branch another name."""

    branch: str
    name: str


@dataclass(frozen=True, slots=True)
class Compare:
    """Tell a branch's run as it goes under the rules of that name.

    Whoever asks holds the first `have` events of that, and knows it for the first `upto` events of the branch.
    """

    branch: str
    rules: str
    have: int = 0
    upto: int = 0


@dataclass(frozen=True, slots=True)
class Why:
    """Tell all that waited on a branch after an event, and for what."""

    branch: str
    seq: int


@dataclass(frozen=True, slots=True)
class Notes:
    """Tell the presenter's notes of the room's lesson, in a language where it can be."""

    language: str


@dataclass(frozen=True, slots=True)
class Drop:
    """Remove a branch."""

    branch: str


@dataclass(frozen=True, slots=True)
class Copy:
    """Make a room of one's own that goes on from a point of this one."""

    at: HistoryPoint


@dataclass(frozen=True, slots=True)
class Teach:
    """Give the room a code by which a class finds it, or take the code back. The server fills in `code`."""

    on: bool
    code: str | None = None


@dataclass(frozen=True, slots=True)
class Show:
    """Tell everybody where the teacher is."""

    place: dict[str, Any]


@dataclass(frozen=True, slots=True)
class Allow:
    """Let the class do the commands of these names; none takes them back."""

    acts: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Ask:
    """Put a question to the class."""

    asked: dict[str, Any]


@dataclass(frozen=True, slots=True)
class Reply:
    """Answer the question. `who` is filled in by the server: one person has one answer."""

    question: int
    choice: int
    who: str = ""


@dataclass(frozen=True, slots=True)
class Close:
    """Take no more answers to a question, and show them to everybody."""

    question: int


@dataclass(frozen=True, slots=True)
class Results:
    """Tell all answers as the text of a table; `heads` name its columns."""

    heads: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Invite:
    """Make a key with which another device may steer. The server puts in the key, and its hash."""

    key: str | None = None
    hashed: str = ""


@dataclass(frozen=True, slots=True)
class Dismiss:
    """Take back all keys with which others steer."""


@dataclass(frozen=True, slots=True)
class Delete:
    """End the room, and keep nothing of it."""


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
"""What changes the class of a room."""
Steering = Do | Play | Pause | Fork | SwitchBranch | Rename | Drop | Teaching
"""What changes a room, and so waits for its turn."""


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
    """One message of a client: its shape, what becomes of its fields, who may send it, and what it costs of
    the sender's allowance.
    """

    shape: Schema
    request: Callable[[Mapping[str, Any]], Request]
    who: Literal["anyone", "presenter", "owner"]
    """A helper may send what a presenter may, but not what is the owner's."""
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
    """Read the message `name` with the arguments that came with it. Raises Refusal."""
    kind = CATALOGUE.get(name)
    if kind is None:
        raise Refusal(Code.BAD_REQUEST, kind="message", name=shown(name), **meant(name, CATALOGUE))
    if len(arguments) > 1:
        raise Refusal(Code.BAD_REQUEST, kind="message.values", where=name, count=len(arguments))
    given = arguments[0] if arguments and arguments[0] is not None else {}
    return kind.request(read(name, given, kind.shape))


def read(name: str, given: Any, shape: Schema) -> dict[str, Any]:
    """The fields of a message, of which `null` is left out. Raises Refusal, which names the first that is wrong."""
    if not isinstance(given, dict):
        kind = Part(f"message.{_type(given)}")
        raise Refusal(Code.BAD_REQUEST, kind="message.shape", where=name, what=kind)
    fields_given = {field: value for field, value in given.items() if value is not None}
    problem = find_problem(fields_given, shape)
    if problem is None:
        return fields_given
    raise _wrong(name, fields_given, shape, problem)


def _wrong(name: str, given: dict[str, Any], shape: Schema, problem: Problem) -> Refusal:
    """The error for a message, said of its field as a whole."""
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
    if field == "protocol" and "const" in known[field]:  # of messages, not of a cluster
        ours = str(PROTOCOL)
        return Refusal(
            Code.BAD_REQUEST, kind="version", where=where, theirs=shown(value), ours=ours
        )
    kind = "message.value" if field in given else "message.missing"
    return Refusal(
        Code.BAD_REQUEST, kind=kind, where=where, value=shown(value), wanted=wanted(known[field])
    )


def _type(value: Any) -> str:
    """The name of a value's type, as people call it."""
    names = {bool: "flag", int: "number", float: "number", str: "text", list: "list"}
    return names.get(type(value), "binary")

"""The requests that a browser may send, as the handlers receive them after validation."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Literal, NotRequired, TypedDict

from raftviz.protocols.command_types import Command
from raftviz.utils.immutable import immutable


class Position(TypedDict, total=False):
    """The teacher's position. The server relays it unvalidated, with any other fields it has."""

    branch: object
    seq: object
    by: str
    """Public id of the client that sent it."""


class PollDefinition(TypedDict):
    """A poll question as the teacher sends it.

    `right` is the index of the correct choice, and `why` explains it.
    """

    text: str
    choices: list[str]
    right: NotRequired[int]
    why: NotRequired[str]
    step: NotRequired[int]
    kind: NotRequired[Literal["ask", "predict", "nodes"]]


@immutable
class HistoryPoint:
    """A position in a room's history: event `seq` of `branch`, where 0 precedes the first event."""

    branch: str
    seq: int


@immutable
class Open:
    """Request to join a room, or to create one from a lesson, sandbox, saved session or draft."""

    room: str | None
    token: str | None
    lesson: str | None
    sandbox: dict[str, object] | None
    have: HistoryPoint | None
    packed: bool = False
    frames: bool = False
    session: dict[str, object] | None = None
    deflated: str | None = None
    """A long saved session, as base64-encoded, zlib-compressed JSON."""
    draft: str | None = None
    challenge: str | None = None
    solution: str | None = None
    """A solution to play in the new room's challenge, as a link carries it."""


@immutable
class Do:
    """Request to run a command, at the end of the active branch or at an earlier point.

    The room validates the command before it runs it.
    """

    command: Command
    at: HistoryPoint | None
    by_student: bool = False


@immutable
class Play:
    """Request to play at `rate`, or at the previous rate if it is None.

    `beside` means that a side-by-side run still has pending work, so time advances even if this run
    is idle.
    """

    rate: float | None
    beside: bool = False


@immutable
class Pause:
    """Request to pause playback."""


@immutable
class Fork:
    """Request to fork a new branch from a point in history and activate it."""

    at: HistoryPoint


@immutable
class SwitchBranch:
    """Request to activate another branch.

    `have` is the last event of that branch that the client has.
    """

    id: str
    have: int = 0


@immutable
class Resync:
    """Request for a branch's events after event `have`."""

    branch: str
    have: int


@immutable
class Earlier:
    """Request for one page of a branch's events before event `before`."""

    branch: str
    before: int


@immutable
class Save:
    """Request for the whole session in the saved-file format.

    `moment` is the position at which it will open.
    """

    moment: HistoryPoint | None


@immutable
class Record:
    """Request to export a branch as a lesson in the given language."""

    branch: str
    title: str = ""
    lang: str = "en"


@immutable
class Rename:
    """Request to rename a branch."""

    branch: str
    name: str


@immutable
class Compare:
    """Request for a branch's run under another rule set or protocol.

    The client already has the variant's first `have` events, which cover the branch's first `upto`
    events.
    """

    branch: str
    rules: str
    have: int = 0
    upto: int = 0


@immutable
class Why:
    """Request for a diagnosis of everything that is blocked on a branch after event `seq`."""

    branch: str
    seq: int


@immutable
class Answer:
    """An answer to the question in a 0-based lesson step, which requests the correct answer."""

    step: int
    choice: int | None = None
    language: str = "en"


@immutable
class Goals:
    """Request for the progress of the room's challenge after event `seq` of a branch."""

    branch: str
    seq: int
    language: str = "en"


@immutable
class Decide:
    """An answer to the 0-based `decision` of the room's challenge."""

    decision: int
    answer: bool
    language: str = "en"


@immutable
class Notes:
    """Request for the presenter notes of the room's lesson, translated where possible."""

    language: str


@immutable
class Drop:
    """Request to remove a branch."""

    branch: str


@immutable
class Copy:
    """Request to create a new room for the client, continuing from a point in this room's history."""

    at: HistoryPoint


@immutable
class Teach:
    """Request to enable or disable the room's join code. The server fills in `code`."""

    on: bool
    code: str | None = None


@immutable
class Show:
    """Request to broadcast the teacher's position."""

    place: Position


@immutable
class Allow:
    """Request to set the commands that students may run. An empty tuple revokes them all."""

    commands: tuple[str, ...]


@immutable
class Ask:
    """Request to open a poll question."""

    question: PollDefinition


@immutable
class Reply:
    """A vote in a poll. The server fills in `voter`, so that each voter has one vote."""

    question: int
    choice: int
    voter: str = ""


@immutable
class Close:
    """Request to close a poll question and reveal its results."""

    question: int


@immutable
class AskAgain:
    """Request to open another round of a poll question without revealing its results."""

    question: int


@immutable
class Assign:
    """Request to set a challenge for the class. The server fills in `title`."""

    challenge: str
    language: str = "en"
    title: str = ""


@immutable
class Unassign:
    """Request to end the class's challenge."""

    assignment: int


@immutable
class Submit:
    """A solution to the class's challenge. The server replays it, and fills in `voter` and `moves`."""

    assignment: int
    solution: Mapping[str, object]
    voter: str = ""
    moves: int = 0


@immutable
class Solutions:
    """Request for the list of the shortest solutions to the class's challenge."""

    assignment: int


@immutable
class Replay:
    """Request to show a listed solution on the projector, or none."""

    assignment: int
    solution: int | None = None


@immutable
class Report:
    """Request for the results of the class's questions and challenges."""


@immutable
class Results:
    """Request for the class's results as CSV. `headings` are the column headings."""

    headings: tuple[str, ...]


@immutable
class Invite:
    """Request for a helper key, which lets another device control the room.

    The server fills in the key and its hash.
    """

    key: str | None = None
    hashed: str = ""


@immutable
class Dismiss:
    """Request to revoke all helper keys."""


@immutable
class Pair:
    """Request for a single-use code that pairs a remote. The server fills in all fields."""

    key: str | None = None
    hashed: str = ""
    date: float = 0.0
    teacher_access: bool = False


@immutable
class Redeem:
    """Request to exchange a pairing code for a remote's key. The server fills in all fields.

    The client presents the code as its token when it opens the room, so that only `code_hash`
    passes between server processes.
    """

    key: str | None = None
    hashed: str = ""
    date: float = 0.0
    code_hash: str = ""


@immutable
class Unpair:
    """Request to revoke all remotes and any unused pairing code."""


@immutable
class Delete:
    """Request to close the room and delete it from storage."""


@immutable
class Cancel:
    """Request to cancel the client's running request: any, or the one that `job` identifies."""

    job: int | None = None


AssignmentRequest = Assign | Unassign | Submit | Replay
PairingRequest = Pair | Redeem | Unpair
Request = (
    Open
    | Cancel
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
    | Answer
    | Goals
    | Decide
    | Drop
    | Copy
    | Teach
    | Show
    | Allow
    | Ask
    | Reply
    | Close
    | AskAgain
    | AssignmentRequest
    | Solutions
    | Report
    | Results
    | PairingRequest
    | Invite
    | Dismiss
    | Delete
)
ClassRequest = (
    Teach
    | Show
    | Allow
    | Ask
    | AskAgain
    | Reply
    | Close
    | Invite
    | Dismiss
    | AssignmentRequest
    | PairingRequest
)
"""Requests that change a room's classroom state."""
ControlRequest = Do | Decide | Play | Pause | Fork | SwitchBranch | Rename | Drop | ClassRequest
"""Requests that change a room and therefore go through its queue."""

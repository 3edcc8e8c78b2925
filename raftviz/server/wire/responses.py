"""The responses to a browser's requests. Virtual times are in microseconds."""

import base64
from collections.abc import Mapping
from typing import Literal, NotRequired, TypedDict

from raftviz.engine.interface import event_data as ev
from raftviz.server.core.errors import ErrorResponse, SerializedError
from raftviz.server.wire.broadcasts import (
    BranchInfo,
    ClassState,
    LogUpdate,
    OwnResults,
    PlaybackState,
    SituationRange,
    SituationUpdate,
)
from raftviz.server.wire.challenges import ChallengeInfo, ChallengeKey
from raftviz.server.wire.lessons import LessonInfo, Outcome, StepNotes, StepQuestion
from raftviz.server.wire.requests import PlannedLesson, PollDefinition, Position
from raftviz.server.wire.serialize import (
    Encoded,
    Json,
    RecapMoment,
    Say,
    deflate,
    encode_long_lists,
)
from raftviz.simulation.session.schema import Diagnosis, SavedCluster, SessionDocument

MIN_PACK_CHARACTERS = 8 * 1024
"""Responses are compressed if their events have at least this many characters."""

_FAST_PACK_CHARACTERS = 1024 * 1024
"""Above this many characters, compression favors speed over size."""


class SafetyProperty(TypedDict):
    """A checked property, with its statement and its source in the literature."""

    name: str
    text: str
    source: str


class Replayed(TypedDict):
    """The ids of the branches whose replay differs from the saved session."""

    differs: list[str]


class ProgramInfo(TypedDict):
    """The source of a run that does not use a built-in protocol.

    Only a live program has a `name`. `unsupported` lists the commands that the run refuses, and
    `needSaves` those that it refuses until the program has saved.
    """

    name: str
    source: Literal["live", "recording", "trace"]
    unsupported: list[str]
    needSaves: list[str]


class SessionInfo(TypedDict):
    """The description of a room's session: everything but the events."""

    kind: Literal["lesson", "sandbox"]
    title: str
    nodes: list[str]
    seed: int
    timers: str
    timing: dict[str, int | list[int]]
    options: Mapping[str, object]
    cluster: SavedCluster
    """The initial configuration, in the saved-session format."""
    properties: list[SafetyProperty]
    lesson: NotRequired[LessonInfo]
    challenge: NotRequired[ChallengeInfo]
    challengeKey: NotRequired[ChallengeKey]
    """Stored with the room, and removed by `public_session` before a client sees it."""
    draft: NotRequired[bool]
    lacksNotes: NotRequired[bool]
    """Present if the lesson has no presenter notes, as when it is published."""
    revision: NotRequired[str]
    """A digest of the source, if a class has switched to a draft or to a corrected file."""
    fileDigest: NotRequired[str]
    """A digest of the source, if the lesson is served from a file. Absent before format 10."""
    outdated: NotRequired[bool]
    """Whether the library's lesson has changed since, so that its texts no longer match."""
    detour: NotRequired[int]
    """The detour's number, if this session is a detour."""
    program: NotRequired[ProgramInfo]
    diagnosis: NotRequired[Diagnosis]
    replayed: NotRequired[Replayed]
    warning: NotRequired[dict[str, str]]
    """Why the initial state is unreachable, or the rules are earlier ones, in each language."""


def public_session(session: SessionInfo) -> SessionInfo:
    """Return a session description without the rules and answers of its challenge."""
    if "challengeKey" not in session:
        return session
    public = session.copy()
    del public["challengeKey"]
    return public


class Snapshot(TypedDict):
    """The state of the cluster after event `seq`, and a recap of the story up to that event."""

    view: Mapping[str, object]
    seq: int
    moments: list[RecapMoment]
    committed: ev.Position


CatchUp = TypedDict("CatchUp", {"from": int, "snapshot": NotRequired[Snapshot], "events": Encoded})
"""Events that start at number `from`, with the state before them if some were skipped."""

_WithClass = TypedDict("_WithClass", {"class": ClassState})


class Ok(TypedDict):
    """The response to a successful request. Subclasses add its result."""

    ok: Literal[True]


Response = Ok | ErrorResponse


class Identity(TypedDict, total=False):
    """A client's identity: the room's `token` if the client owns it, and its public id."""

    token: str
    self: str
    own: OwnResults
    """The votes and solutions of a viewer's browser."""


class Welcome(Ok, _WithClass, CatchUp, Identity):
    """The response to `open`."""

    room: str
    role: str
    helper: bool
    remote: bool
    place: Position | None
    session: SessionInfo
    branches: list[BranchInfo]
    branch: str
    now: int
    playing: PlaybackState
    situation: SituationUpdate | None
    routine: list[str]


class ResyncResponse(Ok, CatchUp):
    """The response to `resync` and `branch`."""

    branch: str
    now: int
    playing: PlaybackState
    log: LogUpdate
    slow: bool
    situation: SituationUpdate | None


class EventPage(TypedDict):
    """A page of events, with the state before them unless they start at event 1."""

    snapshot: Snapshot | None
    events: Encoded


class EarlierResponse(Ok, EventPage):
    """The response to `earlier`."""


class BranchResponse(Ok):
    """The response to `do` (with `first` and `last`), `fork` (`last`), `rename` (`name`), `drop` and `restore`."""

    branch: str
    first: NotRequired[int]
    last: NotRequired[int]
    name: NotRequired[str]


class PlaybackResponse(Ok):
    """The response to `play` and `pause`."""

    playing: PlaybackState


class SaveResponse(Ok):
    """The response to `save`: the session in the saved-file format."""

    session: Mapping[str, object]


class RecordResponse(Ok):
    """The response to `record`: a lesson's id and source text."""

    id: str
    lesson: str


class NotesResponse(Ok):
    """The response to `notes`."""

    steps: list[StepNotes]


class AnswerResponse(Ok):
    """The response to `answer`: the complete question and, for a prediction, its outcome."""

    question: StepQuestion
    outcome: NotRequired[Outcome]


class CopyResponse(Ok):
    """The response to `copy`. If `token` is None, the process that relays the response fills it in."""

    room: str
    token: str | None


class ListedSolution(TypedDict):
    """A solution that the teacher can replay."""

    number: int
    moves: int


class MoveResponse(Ok):
    """The response to `next`, `goto`, `detour` and `return`."""

    movedTo: NotRequired[int]
    """The 0-based step to which a correction has moved the class, if it could not keep its place."""


class ClassResponse(Ok, total=False):
    """The response to a classroom request.

    It has `code` for `teach`; `key` for `invite`, `redeem` and `pair`, which adds its lifetime in
    `seconds`; the question's id for `ask`; the assignment's id for `assign`; the student's fewest
    `moves` for `submit`; `solutions` for `solutions`; and the CSV `table` for `results`.
    If `key` is None, the process that relays the response fills it in.
    """

    code: str | None
    key: str | None
    question: int
    table: str
    seconds: int
    assignment: int
    moves: int
    solutions: list[ListedSolution]


PressResponse = TypedDict(
    "PressResponse", {"ok": Literal[True], "applied": bool, "class": ClassState}
)
"""The response to `press`. A press that is repeated or out of date is not applied."""


class QuestionReport(PollDefinition):
    """A question with the number of votes for each choice in each round."""

    number: int
    rounds: list[list[int]]


class LectureQuestionReport(QuestionReport):
    """A question of a lecture, with the lesson during which it was asked."""

    lesson: PlannedLesson


class WrongAnswer(TypedDict):
    """A wrong choice in the first round of question `number`, and its number of votes."""

    number: int
    choice: int
    count: int


class ChallengeReport(TypedDict):
    """The results of a challenge. `moves` pairs each move count with its number of solvers."""

    challenge: str
    title: str
    solved: int
    moves: list[tuple[int, int]]


class RunSummary(TypedDict):
    """A kept run's details in the report. `at` is when it was kept, in milliseconds since 1970."""

    kind: Literal["experiment", "detour", "sandbox", "solution"]
    title: str
    at: int
    branches: NotRequired[list[str]]
    """The names that the teacher gave to branches."""
    moves: NotRequired[int]
    lesson: NotRequired[str]
    """The id of a library lesson. Like `nodes` and `protocol`, it is for translating the title."""
    nodes: NotRequired[int]
    protocol: NotRequired[str]


class ListedRun(RunSummary):
    """A kept run in the report."""

    number: int


class ReportResponse(Ok):
    """The response to `report`. `wrong` lists the most common wrong answers.

    Times are in milliseconds since 1970. Earlier versions recorded neither them nor the title.
    """

    title: str
    started: int | None
    ended: int | None
    runs: list[ListedRun]
    tooManyRuns: bool
    lessons: list[PlannedLesson]
    questions: list[QuestionReport]
    wrong: list[WrongAnswer]
    challenges: list[ChallengeReport]


StatsChanges = Mapping[str, list[tuple[int, float | str | None]]]
"""For each statistic of a run, its changes as (event number, new value) pairs."""


class VariantStats(TypedDict):
    """The statistics of the original run (`here`) and of the variant (`there`)."""

    here: StatsChanges
    there: StatsChanges


class SkippedCommand(TypedDict):
    """The command at event `seq` of the original run, which the variant could not execute."""

    seq: int
    command: Mapping[str, object]
    reason: str
    error: SerializedError
    now: int


class VariantResponse(Ok):
    """The response to `variant`. It covers the original run up to event `upto` and time `until`."""

    branch: str
    rules: str
    upto: int
    until: int
    now: int
    quiet: bool
    skipped: list[SkippedCommand]
    added: list[int]
    parts: list[tuple[int, Mapping[str, str]]]
    counts: VariantStats
    events: Encoded


class QuorumCount(TypedDict):
    """The size of a quorum, and the status of each node that counts toward it."""

    needed: int
    members: Mapping[str, object]


class Wait(TypedDict, total=False):
    """An explanation of why `about` is waiting. `helps` lists commands that end the wait."""

    about: list[str | int]
    say: Say
    verdict: Literal["committed", "lost", "open"]
    sources: list[str]
    ends: Say
    helps: list[Mapping[str, object]]
    counts: list[QuorumCount]
    terms: list[int]
    main: bool


class WhyResponse(Ok):
    """The response to `why`. Only a `brief` one has `situations`, whose range includes `seq`."""

    branch: str
    seq: int
    waits: list[Wait]
    situations: NotRequired[SituationRange]


class StoryLine(TypedDict):
    """One outcome in a failure's run, with the event that shows it."""

    event: int
    say: Say
    decision: NotRequired[int]
    """If the line describes a changed rule's decision, the number of that `rule_used` event."""


class Failure(TypedDict):
    """A run that fails under changed rules, in `steps` commands on `nodes` nodes.

    `difference` is the event of the first decision that differs from Raft's, and `event` that of
    the failure, which `harm` describes. `rules` names the changed rules that the failure needs.
    """

    harm: Say
    nodes: int
    steps: int
    difference: int | None
    event: int
    session: SessionDocument
    rules: list[str]
    story: list[StoryLine]
    headline: Say


class FindFailureResponse(Ok):
    """The response to `find_failure`. While it is waiting or searching, the client asks again."""

    state: Literal["waiting", "searching", "unsafe", "stall", "none"]
    runs: int
    ahead: NotRequired[int]
    """The number of searches that go before a waiting one."""
    provisional: NotRequired[Literal["none"]]
    """Present while a search that has used half of its budget has found no failure."""
    failure: NotRequired[Failure]
    notes: NotRequired[list[Say]]
    """Caveats and hints to show beside the verdict, if it has any."""
    rewrites: NotRequired[dict[str, str]]
    """Replacement expressions that the notes suggest, keyed by rule name."""


class PackedResponse(Ok):
    """Another response, or a kept run's file, as base64-encoded, zlib-compressed JSON."""

    packed: str


def pack(response: Response) -> Response:
    """Compress a response that has many events, and return any other unchanged.

    WebSocket compression is disabled because it would let clients send decompression bombs.
    """
    events = response.get("events")
    if not isinstance(events, Encoded) or sum(map(len, events.items)) < MIN_PACK_CHARACTERS:
        return response
    return PackedResponse(ok=True, packed=compress_message(response))


def compress_message(message: Mapping[str, object]) -> str:
    """Return a message as base64-encoded, zlib-compressed JSON."""
    text = Json.dumps(encode_long_lists(message), separators=(",", ":")).encode()
    packed = deflate(text, 1 if len(text) > _FAST_PACK_CHARACTERS else 6)
    return base64.b64encode(packed).decode("ascii")

"""Resource limits per command, client, room, browser, IP address and server."""

from collections.abc import Mapping

from raftviz.errors import Part
from raftviz.server.core.errors import ErrorCode, RequestError
from raftviz.utils.immutable import Immutable


class Limits(Immutable):
    """All configurable limits of the server. Sizes are in bytes and times in seconds.

    Work time is CPU time.
    """

    # Per client message. The largest is a saved session, which is deflated if it is long.
    message_bytes: int = 512 * 1024
    discarded_bytes: int = 32 * 1024 * 1024
    text_characters: int = 4096
    command_depth: int = 8
    command_parts: int = 400
    message_depth: int = 40

    # Per HTTP request.
    body_bytes: int = 64 * 1024

    # Per client.
    messages_per_second: float = 20.0
    messages_burst: float = 60.0
    queued_messages: int = 200  # behind a running request, before the socket is no longer read
    packets_unread: int = 10  # less than a second of frames
    slow_seconds: float = 5.0  # how long a client that fell behind gets shorter resyncs
    unread_seconds: float = 20.0

    # Per room.
    queued_commands: int = 64
    viewers: int = 600
    branches: int = 24
    session_events: int = 10_000_000  # in a saved session: six hours at real-time speed
    session_bytes: int = 8_000_000  # saved session, after inflating
    events_without_snapshot: int = 20_000
    events_after_snapshot: int = 10_000
    events_when_slow: int = 500
    events_per_page: int = 50_000  # per request for earlier history
    response_bytes: int = 32_000_000  # of the events in one response; earlier ones are left out
    virtual_ms_per_command: int = 10_000
    steps_per_command: int = 5_000
    events_per_command: int = 30_000
    messages_in_flight: int = 5_000  # playback stops here: each keyframe copies them all
    command_messages_in_flight: int = 10_000  # a command that passes time is canceled above this
    name_characters: int = 60
    replay_seconds: float = 600.0  # work time to replay a saved session
    load_seconds: float = 600.0  # work time to load a persisted room
    class_commands_per_second: float = 4.0  # commands from all students together
    class_commands_burst: float = 12.0
    student_commands_per_second: float = 0.5  # commands from one student
    student_commands_burst: float = 3.0
    helpers: int = 20  # co-presenter keys
    remotes: int = 10  # paired devices
    pairing_seconds: int = 300  # before an unused pairing code expires
    questions: int = 500
    assignments: int = 50  # challenges set for a class
    solvers: int = 2_000  # per assignment
    listed_solutions: int = 20  # kept for the teacher to replay
    solution_bytes: int = 16_000
    solution_replay_bytes: int = 16_000_000  # of the events that a page gets for a solution link
    position_bytes: int = 2_000
    codes_per_second: float = 0.1  # wrong join codes per browser
    codes_burst: float = 10.0
    address_codes_per_second: float = 0.05  # per IP address, which a lecture hall may share
    address_codes_burst: float = 300.0
    variant_events: int = 20_000
    variant_seconds: float = 10.0  # work time to run a variant
    variant_events_followed: int = 100_000  # for a variant that a client follows live
    search_seconds: float = 60.0  # work time to search for a failure under changed rules

    page_events: int = 100_000  # of a run that is downloaded as an offline page
    page_seconds: float = 30.0  # work time to make that page

    draft_events: int = 20_000
    draft_seconds: float = 5.0  # work time to run a draft lesson
    cached_drafts: int = 32  # for rooms, and as many for the editor and embedded lessons
    cached_draft_bytes: int = 16_000_000  # of their serialized events, likewise
    concurrent_drafts: int = 2
    drafts_wait_seconds: float = 40.0  # time in the queue; proxies time out after a minute
    drafts_per_second: float = 2.0  # per browser
    drafts_burst: float = 60.0
    address_drafts_per_second: float = 20.0  # per IP address, which a school may share
    address_drafts_burst: float = 600.0

    # The server's copies of the teacher's own lessons and lectures.
    own_records: int = 2_000
    own_record_bytes: int = 200_000  # as uploaded, in JSON
    restorable_versions: int = 5_000
    restorable_days: int = 30

    # Long requests that run at the same time.
    long_job_seconds: float = 0.5  # work time from which a request counts as long
    long_jobs_per_browser: int = 3
    long_jobs_per_address: int = 12
    long_jobs: int = 24

    # Per server.
    rooms: int = 1_000
    rooms_per_browser: int = 50
    rooms_per_address: int = 800  # a lecture hall may share one IP address
    total_events: int = 12_000_000
    clients: int = 1_000
    cached_variant_events: int = 400_000  # total events in cached variants
    concurrent_variants: int = 4
    concurrent_searches: int = 2  # the others wait
    cached_searches: int = 200  # running, waiting or finished
    retention_days: float = 30.0  # how long a room is stored after its last visit
    vacant_seconds: float = 30 * 60.0  # before an empty room is closed
    eviction_grace_seconds: float = 60.0  # before an empty room may be evicted
    inactive_seconds: float = 6 * 3600.0  # before a room without requests is closed


class ServerQuota:
    """Server-wide budget for the number of events that all rooms hold in memory."""

    __slots__ = ("limit", "used")

    def __init__(self, limit: int) -> None:
        self.limit = limit
        self.used = 0

    @property
    def remaining(self) -> int:
        """The number of additional events that fit in the budget."""
        return self.limit - self.used


def check_command_size(command: object, limits: Limits) -> None:
    """Raise RequestError if a command's strings, numbers, nesting or part count exceed the limits.

    This only bounds what is stored and broadcast. The simulation validates the command's meaning.
    """
    parts = 0
    stack: list[tuple[object, str, int]] = [(command, "command", 0)]
    while stack:
        value, where, depth = stack.pop()
        parts += 1
        if parts > limits.command_parts:
            raise RequestError(
                ErrorCode.LIMIT,
                kind="command.parts",
                where="command",
                most=str(limits.command_parts),
            )
        if depth > limits.command_depth:
            raise RequestError(
                ErrorCode.LIMIT,
                kind="command.deep",
                where="command",
                most=str(limits.command_depth),
            )
        if isinstance(value, str) and len(value) > limits.text_characters:
            raise RequestError(
                ErrorCode.LIMIT,
                kind="command.text",
                where=where,
                characters=len(value),
                most=limits.text_characters,
            )
        if isinstance(value, int) and abs(value) > 2**53:
            raise RequestError(
                ErrorCode.LIMIT,
                kind="command.number",
                where=where,
            )
        if isinstance(value, dict):
            for key, part in value.items():
                stack.append((key, f"a name in {where}", depth + 1))
                stack.append((part, f"{where}.{key[:40]}", depth + 1))
        elif isinstance(value, list):
            stack.extend((part, f"{where}[{i}]", depth + 1) for i, part in enumerate(value))


def check_command_span(command: Mapping[str, object], limits: Limits) -> None:
    """Raise RequestError if a command would advance the simulation by too much virtual time or too many steps."""
    name, argument = next(iter(command.items()))
    if name == "advance":
        _check_maximum(argument, limits.virtual_ms_per_command, "advance", _MILLISECONDS)
    elif name == "step":
        _check_maximum(argument, limits.steps_per_command, "step", _STEPS)
    elif name == "run_until" and isinstance(argument, dict):
        _check_maximum(
            argument.get("within"),
            limits.virtual_ms_per_command,
            "run_until.within",
            _MILLISECONDS,
        )


_MILLISECONDS = Part("unit.virtual")
_STEPS = Part("unit.occurrences")


def _check_maximum(value: object, maximum: int, where: str, unit: Part) -> None:
    if isinstance(value, int | float) and not isinstance(value, bool) and value > maximum:
        raise RequestError(
            ErrorCode.LIMIT,
            kind="command.span",
            where=where,
            value=f"{value:,}",
            what=unit,
            most=maximum,
        )

"""A room's initial state, and the session description sent to the browser."""

import hashlib
import json
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Literal

from raftviz.checks import CHECK_SUITES
from raftviz.engine.core.clock import from_ms
from raftviz.server.core.errors import serialize_error
from raftviz.server.core.limits import Limits
from raftviz.server.room.branches import Branch
from raftviz.server.room.lecture import DRAFT_PREFIX
from raftviz.server.room.polls import step_poll
from raftviz.server.room.programs import program_info, require_writable
from raftviz.server.wire.lessons import WireStep
from raftviz.server.wire.responses import SessionInfo
from raftviz.simulation import Simulation
from raftviz.simulation.session import cluster


@dataclass(frozen=True, slots=True)
class RoomStart:
    """The initial state of a room: its session description and first branch.

    A restored session also has its other branches and the id of the active one.
    """

    session: SessionInfo
    branch: Branch
    others: tuple[Branch, ...] = ()
    active: str | None = None

    def __post_init__(self) -> None:
        """Add the run's warning here, because a description from storage may predate it."""
        for warning in self.branch.simulation.start_warnings:
            said = serialize_error(warning, with_location=False)["said"]
            object.__setattr__(self, "session", {**self.session, "warning": said})

    @property
    def branches(self) -> tuple[Branch, ...]:
        """All branches, parents first."""
        return self.branch, *self.others


def library_lesson_id(session: SessionInfo) -> str | None:
    """Return the id of the library lesson that a session shows, or None for a sandbox or a draft."""
    is_draft: bool = session.get("draft", False)
    return session["lesson"]["id"] if "lesson" in session and not is_draft else None


def lecture_id(session: SessionInfo) -> str:
    """Return the id under which a lecture lists a session. It is empty if there is no lesson."""
    if "lesson" not in session:
        return ""
    return library_lesson_id(session) or DRAFT_PREFIX + session["lesson"]["id"]


def steps_digest(steps: Sequence[WireStep]) -> str:
    """Hash where a lesson's steps end and what they ask, however they are worded.

    Stored classes and `RELEASED_DIGESTS` hold the result, so it must not change.
    """
    return short_digest([(each["end"], question_shape(each)) for each in steps])


def question_shape(step: WireStep) -> tuple[object, ...] | None:
    """Return the structure of a step's question without its wording, or None if it has no question."""
    poll, prediction = step_poll(step["index"], step), step["predict"]
    if poll is None:
        return None
    predicted = prediction and (prediction["field"], prediction["after"])
    return poll["kind"], len(poll["choices"]), poll.get("right"), predicted


def short_digest(value: object) -> str:
    """Hash a JSON value."""
    return hashlib.sha256(json.dumps(value, sort_keys=True).encode()).hexdigest()[:16]


def edition_id(session: SessionInfo) -> str:
    """Return the library id of the edition that a session shows, which may be an earlier one."""
    return session["lesson"].get("edition", session["lesson"]["id"])


def copy_of(session: SessionInfo, branch: Branch, seq: int, limits: Limits) -> RoomStart:
    """Return the initial state for a new room that continues from event `seq` of another room's branch."""
    require_writable(branch.simulation)
    simulation = branch.simulation.fork(at=seq)
    simulation.max_events = limits.events_per_command
    encoded, moments = branch.encoded.until(seq), branch.moments.until(seq)
    own = Branch("main", "Main", simulation, encoded=encoded, moments=moments)
    return RoomStart(describe_session("sandbox", session["title"], simulation), own)


def describe_session(
    kind: Literal["lesson", "sandbox"], title: str, simulation: Simulation
) -> SessionInfo:
    """Return the session description for the browser."""
    suite = CHECK_SUITES[simulation.description.check_suite]
    properties = [each for each in suite.promises if each.name not in simulation.without_fixes]
    program = program_info(simulation)
    description: SessionInfo = {
        "kind": kind,
        "title": title,
        "nodes": list(simulation.node_ids),
        "seed": simulation.seed,
        "timers": simulation.timers,
        "timing": {name: _microseconds(value) for name, value in simulation.timing.items()},
        "options": dict(simulation.options),
        "cluster": cluster(simulation),
        "properties": [
            {"name": each.name, "text": each.text, "source": each.source} for each in properties
        ],
    }
    return description if program is None else {**description, "program": program}


def _microseconds(milliseconds: float | list[float]) -> int | list[int]:
    """Convert a time, or a range of times, from milliseconds to microseconds."""
    if isinstance(milliseconds, list):
        return [from_ms(value) for value in milliseconds]
    return from_ms(milliseconds)

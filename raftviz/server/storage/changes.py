"""Change tracking: the difference between a room and its last saved state, as rows for `sqlite.py`."""

import json
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from typing import Literal, NotRequired, TypedDict

from raftviz.engine.journal import CommandLogItem
from raftviz.server.room.assignments import Assignment, AssignmentState
from raftviz.server.room.branches import Branch
from raftviz.server.room.detour import SuspendedSession
from raftviz.server.room.kept_runs import KeptRun
from raftviz.server.room.polls import Question
from raftviz.server.room.room import Room
from raftviz.server.wire.requests import PollDefinition, Position
from raftviz.server.wire.responses import SessionInfo

Row = (
    tuple[Literal["begins"], str, bytes, bytes | None]
    | tuple[Literal["room.begins"], str, str]
    | tuple[Literal["new"], str, str, str, str, float]
    | tuple[Literal["room"], str | None, str, int, str, str, str]
    | tuple[Literal["kept"], str, float]
    | tuple[Literal["drafts"], str, str]
    | tuple[Literal["run"], str, int, str, str]
    | tuple[Literal["run.gone"], str, int]
    | tuple[Literal["waiting"], str, str, str | None, str | None, str]
    | tuple[Literal["waiting.gone"], str]
    | tuple[Literal["branch"], str, str, int, str, str | None, int | None, int]
    | tuple[Literal["branch.gone"], str, str]
    | tuple[Literal["done"], str, str, int, str]
    | tuple[Literal["done.until"], str, str, int]
    | tuple[Literal["question", "assignment"], str, int, str]
    | tuple[Literal["answer", "solver"], str, int, str, int]
)
"""The name of a statement in `sqlite.ROWS`, followed by its parameters."""


class SavedPlayback(TypedDict, total=False):
    """The JSON in a room's `playing` column."""

    on: bool
    rate: float
    wrong: list[int]
    """The decisions in the room's challenge that got a wrong answer."""


class SavedQuestion(TypedDict):
    """The JSON in a question's `asked` column."""

    asked: PollDefinition
    open: bool
    round: NotRequired[int]
    follows: NotRequired[int | None]


@dataclass(slots=True)
class SavedState:
    """Summary of a room's last saved state, used to write only the changes."""

    session: SessionInfo | None = None
    suspended: SuspendedSession | None = None
    drafts: Mapping[str, object] = field(default_factory=dict)
    runs: Mapping[int, KeptRun] = field(default_factory=dict)
    room: tuple[object, ...] = ()
    position: Position | None = None
    branches: Mapping[str, tuple[object, ...]] = field(default_factory=dict)
    entries: dict[str, int] = field(default_factory=dict)
    """Length of each branch's saved command log."""
    questions: dict[int, tuple[bool, PollDefinition, int]] = field(default_factory=dict)
    assignments: dict[int, AssignmentState] = field(default_factory=dict)


NOTES_KEY = "notes"
"""The key of the shown draft's presenter notes in the row `drafts`. All other keys have a prefix."""


def branch_prefix(session: SessionInfo) -> str:
    """Return the prefix of the ids under which a session's branches are stored.

    Only a detour has one, so the logs and snapshots of the suspended branches stay where they are.
    """
    return f"{session['detour']}:" if "detour" in session else ""


def stored_branches(room: Room) -> dict[str, Branch]:
    """Return all of a room's branches, including the suspended ones, by their ids in storage."""
    prefix = branch_prefix(room.session)
    suspended = {branch.id: branch for branch in room.suspended_branches}
    return suspended | {prefix + branch.id: branch for branch in room.branches}


def serialize_initial_state(session: SessionInfo, first: Branch) -> tuple[str, str | None]:
    """Serialize an initial state as JSON: the session description and, for a lesson, its command log."""
    log = json.dumps(first.simulation.command_log) if first.lesson else None
    return json.dumps(session, separators=(",", ":")), log


class Changes:
    """A room's unsaved changes. Writing the same rows twice is harmless."""

    def __init__(self, room: Room, saved: SavedState) -> None:
        self._room = room
        self._saved = saved
        self.new_lesson = saved.session is not None and saved.session is not room.session
        """Whether the room has a new initial state, which the store must write with the rows."""
        classroom = room.classroom
        self._room_state = (
            room.active.id,
            room.branches.fork_count,
            room.playback.on or room.resumes,
            room.playback.rate,
            room.attempt.wrong if room.attempt else None,
            classroom.version,
            classroom.is_kept,
        )
        branches = stored_branches(room)
        notes = next(iter(branches.values())).notes
        self._drafts = {**classroom.lecture.drafts, **({NOTES_KEY: notes} if notes else {})}
        self._branches = {
            key: (
                branch.last,
                branch.simulation.now_us,
                branch.name,
                branch.parent,
                branch.at,
            )
            for key, branch in branches.items()
        }
        self._changed = [key for key in branches if saved.branches.get(key) != self._branches[key]]
        self._removed = [name for name in saved.branches if name not in self._branches]
        self._moved = saved.position != classroom.position
        self.any = bool(
            self._changed or self._removed or self._moved or saved.room != self._room_state
        )
        self.user_initiated = bool(self._removed) or saved.room != self._room_state
        self._entries: dict[str, int] = {}
        self._logs: list[tuple[str, int, list[CommandLogItem]]] = []
        for key in self._changed:
            self._diff_log(key, branches[key])

    def _diff_log(self, key: str, branch: Branch) -> None:
        """Collect a branch's new command log entries, plus the last saved one, whose duration may have grown."""
        if branch.lesson:
            return
        before = self._saved.branches.get(key)
        now = self._branches[key]
        entries = self._saved.entries.get(key, 0) if before and before[3:] == now[3:] else 0
        position = max(0, entries - 1)
        done = branch.commands_after(position)
        self._logs.append((key, position, done))
        self._entries[key] = position + len(done)
        self.user_initiated |= self._entries[key] != entries

    def rows(self) -> Iterator[Row]:
        """Yield the changed rows in the order in which they must be written."""
        room, classroom = self._room, self._room.classroom
        if room.suspended is not self._saved.suspended:
            yield self._suspended()
        if self._drafts != self._saved.drafts:
            yield "drafts", room.id, json.dumps(self._drafts)
        if classroom.runs.by_number is not self._saved.runs:
            yield from self._runs()
        for name in self._removed:
            yield "branch.gone", room.id, name
        positions = {key: position for position, key in enumerate(self._branches)}
        for key in self._changed:
            events, _, name, parent, at = self._branches[key]
            yield "branch", room.id, key, positions[key], name, parent, at, events
        for name, position, done in self._logs:
            yield "done.until", room.id, name, position + len(done)
            for number, each in enumerate(done, position):
                yield "done", room.id, name, number, json.dumps(each, separators=(",", ":"))
        if self._moved or self._saved.room != self._room_state:
            active, fork_count, on, rate, wrong, *_ = self._room_state
            class_state = classroom.saved_state()
            code = class_state.pop("code")
            playback = SavedPlayback(on=on, rate=rate)
            if wrong is not None:
                playback["wrong"] = list(wrong)
            playing = json.dumps(playback)
            yield "room", code, active, fork_count, playing, json.dumps(class_state), room.id
        for question in classroom.questions:
            yield from self._question(question)
        for assignment in classroom.assignments:
            yield from self._assignment(assignment)

    def _suspended(self) -> Row:
        """Return the write that stores or clears the suspended session, whose table is `waiting`."""
        room = self._room
        if room.suspended is None:
            return "waiting.gone", room.id
        start = room.suspended.start
        session, log = serialize_initial_state(start.session, start.branch)
        return "waiting", room.id, session, log, start.active, json.dumps(room.suspended.wrong)

    def _runs(self) -> Iterator[Row]:
        room_id, runs, saved = self._room.id, self._room.classroom.runs.by_number, self._saved.runs
        for number in sorted(saved.keys() - runs.keys()):
            yield "run.gone", room_id, number
        for number in sorted(runs.keys() - saved.keys()):
            yield "run", room_id, number, json.dumps(runs[number].summary), runs[number].deflated

    def _question(self, question: Question) -> Iterator[Row]:
        known = self._saved.questions.get(question.id)
        if known == (question.open, question.definition, question.changes):
            return
        if known is None or known[:2] != (question.open, question.definition):
            saved = SavedQuestion(
                asked=question.definition,
                open=question.open,
                round=question.round,
                follows=question.follows,
            )
            yield "question", self._room.id, question.id, json.dumps(saved)
        for voter in question.votes if known is None else question.unsaved_voters:
            yield "answer", self._room.id, question.id, voter, question.votes[voter]

    def _assignment(self, assignment: Assignment) -> Iterator[Row]:
        known = self._saved.assignments.get(assignment.id)
        if known is not assignment.state:
            yield "assignment", self._room.id, assignment.id, json.dumps(assignment.state)
        for voter in assignment.solvers if known is None else assignment.unsaved_solvers:
            yield "solver", self._room.id, assignment.id, voter, assignment.solvers[voter]

    def mark_saved(self) -> None:
        """Mark the changes as saved."""
        saved = self._saved
        saved.session = self._room.session
        saved.suspended = self._room.suspended
        saved.drafts = self._drafts
        saved.runs = self._room.classroom.runs.by_number
        saved.room = self._room_state
        saved.position = self._room.classroom.position
        saved.branches = self._branches
        saved.entries |= self._entries
        for question in self._room.classroom.questions:
            saved.questions[question.id] = question.open, question.definition, question.changes
            question.unsaved_voters.clear()
        for assignment in self._room.classroom.assignments:
            saved.assignments[assignment.id] = assignment.state
            assignment.unsaved_solvers.clear()

"""Change tracking: the difference between a room and its last saved state, as rows for `sqlite.py`."""

from __future__ import annotations

import json
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

from raftviz.server.room.branches import Branch
from raftviz.server.room.polls import Question
from raftviz.server.room.room import Room

Row = tuple[Any, ...]
"""The name of a statement in `sqlite.ROWS`, followed by its parameters."""


@dataclass(slots=True)
class Written:
    """Summary of a room's last saved state, used to write only the changes."""

    room: tuple[Any, ...] = ()
    place: dict[str, Any] | None = None
    branches: dict[str, tuple[Any, ...]] = field(default_factory=dict)
    entries: dict[str, int] = field(default_factory=dict)
    """Length of each branch's saved command log."""
    questions: dict[int, tuple[bool, int]] = field(default_factory=dict)


class Changes:
    """A room's unsaved changes. Writing the same rows twice is harmless."""

    def __init__(self, room: Room, written: Written) -> None:
        self._room = room
        self._written = written
        classroom = room.classroom
        self._told = (
            room.active.id,
            room.branches.made,
            room.playback.on or room.resumes,
            room.playback.rate,
            classroom.version,
        )
        self._branches = {
            branch.id: (
                branch.last,
                branch.simulation.now_us,
                branch.name,
                branch.parent,
                branch.at,
            )
            for branch in room.branches
        }
        self._changed = [
            branch
            for branch in room.branches
            if written.branches.get(branch.id) != self._branches[branch.id]
        ]
        self._gone = [name for name in written.branches if name not in self._branches]
        self._moved = written.place != classroom.place
        self.any = bool(self._changed or self._gone or self._moved or written.room != self._told)
        self.by_people = bool(self._gone) or written.room != self._told
        self._entries: dict[str, int] = {}
        self._logs: list[tuple[str, int, list[dict[str, Any]]]] = []
        for branch in self._changed:
            self._look_at(branch)

    def _look_at(self, branch: Branch) -> None:
        """Collect a branch's new command log entries, plus the last saved one, whose duration may
        have grown.
        """
        if branch.lesson:
            return
        before = self._written.branches.get(branch.id)
        now = self._branches[branch.id]
        entries = self._written.entries.get(branch.id, 0) if before and before[3:] == now[3:] else 0
        place = max(0, entries - 1)
        done = branch.done_after(place)
        self._logs.append((branch.id, place, done))
        self._entries[branch.id] = place + len(done)
        self.by_people |= self._entries[branch.id] != entries

    def rows(self) -> Iterator[Row]:
        """Yield the changed rows in the order in which they must be written."""
        room, classroom = self._room, self._room.classroom
        for name in self._gone:
            yield "branch.gone", room.id, name
        places = {branch.id: place for place, branch in enumerate(room.branches)}
        for branch in self._changed:
            events, _, name, parent, at = self._branches[branch.id]
            yield "branch", room.id, branch.id, places[branch.id], name, parent, at, events
        for name, place, done in self._logs:
            yield "done.until", room.id, name, place + len(done)
            for number, each in enumerate(done, place):
                yield "done", room.id, name, number, json.dumps(each, separators=(",", ":"))
        if self._moved or self._written.room != self._told:
            active, made, on, rate, _ = self._told
            kept = classroom.kept()
            code = kept.pop("code")
            playing = json.dumps({"on": on, "rate": rate})
            yield "room", code, active, made, playing, json.dumps(kept), room.id
        for question in classroom.questions:
            yield from self._question(question)

    def _question(self, question: Question) -> Iterator[Row]:
        known = self._written.questions.get(question.id)
        if known == (question.open, question.changes):
            return
        if known is None or known[0] != question.open:
            asked = json.dumps({"asked": question.asked, "open": question.open})
            yield "question", self._room.id, question.id, asked
        for who in question.fresh:
            yield "answer", self._room.id, question.id, who, question.votes[who]

    def done(self) -> None:
        """Mark the changes as saved."""
        written = self._written
        written.room = self._told
        written.place = self._room.classroom.place
        written.branches = self._branches
        written.entries |= self._entries
        for question in self._room.classroom.questions:
            written.questions[question.id] = question.open, question.changes
            question.fresh.clear()

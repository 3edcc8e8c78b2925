"""The branches of a room: simulations that share a past, each with its events as the wire tells them.

A lesson is run whole when its room opens, so that Back and Next need no server. Whoever acts anywhere but
at the end of a branch of their own gets a new branch; a lesson's own branch never changes. A branch that
is left before anything happened on it is removed.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import partial
from typing import Any

from raftviz.engine.core.events import Event
from raftviz.server.core.errors import Code, Refusal
from raftviz.server.core.limits import Limits
from raftviz.server.room.event_store import IN_MEMORY, EventTexts
from raftviz.server.wire.serialize import Encoded, encode_event
from raftviz.session import Line, Moment, Session, save
from raftviz.simulation import Simulation

_GIVEN_NAME = re.compile(r"What if (\d+)")
"""What a branch is called that nobody named."""

TOLD_ENTRIES = 2_000
"""A longer command log is not told with each branch. Pages keep only shorter runs by themselves."""

REMEMBERED = 5_000
"""How many events of a branch stay in memory as objects: those that whoever tells of a new one looks back at."""


def _texts(simulation: Simulation, first: int, end: int) -> list[str]:
    """Return the events from place `first` up to `end` as JSON."""
    events = simulation.events

    def lookup(seq: int) -> Event:
        return events[seq - 1]

    return [encode_event(event, lookup) for event in events[first:end]]


@dataclass(slots=True, eq=False)
class Branch:
    """One line of history. `encoded[i]` is event i+1 as JSON; those up to `sent` are with the clients.

    `inherited` is the command log as it stood when it left its parent, and `log` what followed there, as
    far as the clients know; `did` says what was done on it first, as the wire says it, once something was.
    """

    id: str
    name: str
    simulation: Simulation
    parent: str | None = None
    at: int | None = None
    lesson: bool = False
    shared: bool = True
    encoded: EventTexts = field(default_factory=EventTexts)
    sent: int = 0
    inherited: Sequence[Mapping[str, Any]] = ()
    log: list[dict[str, Any]] = field(default_factory=list)
    did: Any = None
    did_at: int = 0
    """The event by which it was done."""
    counted: int = 0
    """How many events of its own its room has counted."""
    forked: int | None = field(init=False)
    """The virtual time at which it left its parent, in µs."""

    def __post_init__(self) -> None:
        self.forked = self.simulation.events[self.at - 1].time if self.at else None
        if not self.encoded.whole:
            self.encoded.write = partial(_texts, self.simulation)

    @property
    def named(self) -> bool:
        """Whether it stays until somebody removes it: it is the first, or a person gave it a name."""
        return self.parent is None or _GIVEN_NAME.fullmatch(self.name) is None

    @property
    def untouched(self) -> bool:
        """Whether nothing has happened on it since it left its parent."""
        return self.parent is not None and self.last == self.at

    @property
    def last(self) -> int:
        """The number of its last event."""
        return len(self.encoded)

    @property
    def own(self) -> int:
        """How many events in memory are its own: not its parent's, and not a lesson's that rooms share."""
        return 0 if self.lesson and self.shared else min(self.last - (self.at or 0), IN_MEMORY)

    def rejoin(self, parent: Branch) -> None:
        """Leave the parent of one's parent, as that one is gone."""
        if parent.did is not None and parent.did_at <= (self.at or 0):
            self.did, self.did_at = parent.did, parent.did_at
        told = len(self.log) + len(self.inherited) - len(parent.inherited)
        self.parent, self.at, self.forked = parent.parent, parent.at, parent.forked
        self.inherited = parent.inherited
        self.log = self.done_after(0)[:told]

    def release(self) -> None:
        """It is gone: so is the memory that it took."""
        if not (self.lesson and self.shared):
            self.simulation.release()

    def collect(self, later: int = 0) -> None:
        """Encode what has happened since the last time. The first `later` events are encoded when somebody asks."""
        events = self.simulation.events
        have = len(self.encoded)
        if have < later:
            self.encoded.write = partial(_texts, self.simulation)
            self.encoded.leave_out(min(later, len(events)))
            if self.did is None:
                self._see_what_was_done(events[have : len(self.encoded)])
        if len(events) >= later:
            first = len(self.encoded)
            for text in _texts(self.simulation, first, len(events)):
                self.encoded.append(text)
            if self.did is None:
                self._see_what_was_done(events[first:])
        self.simulation.forget(keeping=REMEMBERED)

    def _see_what_was_done(self, events: Sequence[Event]) -> None:
        """Find the first command among events that come next."""
        for event in events:
            if event.kind == "command" and event.seq > (self.at or 1):
                (text,) = _texts(self.simulation, event.seq - 1, event.seq)
                self.did, self.did_at = json.loads(text).get("say"), event.seq
                return

    def tell(self) -> dict[str, Any]:
        """Take into `log` what was done since the last time; return it as a frame tells it.

        The entry before is told once more, as time that was passing may have gone on.
        """
        at = max(0, len(self.log) - 1)
        done = self.done_after(at)
        self.log[at:] = done
        return {"at": at, "done": done}

    def done_after(self, at: int) -> list[dict[str, Any]]:
        """What was done on it, without the first `at` entries."""
        begun = len(self.inherited)
        if begun and self.simulation.log_after(begun - 1, 1)[0] != self.inherited[-1]:
            begun -= 1
        return self.simulation.log_after(begun + at)

    def since(self, have: int, limits: Limits, slow: bool = False) -> dict[str, Any]:
        """Return what a client lacks that holds the events up to `have`, as far as frames have been sent.

        That is all events after it, or, where these are too many, a state of later on and what came then.
        The next frame begins right after it.
        """
        have = have if have <= self.sent else 0
        few = limits.events_when_slow if slow else limits.events_after_snapshot
        if self.sent - have <= (few if slow else limits.events_sent_whole):
            return {"from": have + 1, "events": Encoded(self.encoded[have : self.sent])}
        seq = self.sent - few
        return {
            "from": seq + 1,
            "snapshot": {"view": self.simulation.view_at(seq), "seq": seq},
            "events": Encoded(self.encoded[seq : self.sent]),
        }

    def places_before(self, seq: int, limits: Limits) -> tuple[int, int]:
        """Return from where to where a page gets events at once that asks for those before event `seq`."""
        last = min(seq - 1, self.sent)
        return max(0, last - limits.events_earlier), last

    def before(self, seq: int, limits: Limits) -> dict[str, Any]:
        """Return the events before event `seq`, as many as a page gets at once, and the state before them."""
        first, last = self.places_before(seq, limits)
        view = {"view": self.simulation.view_at(first), "seq": first} if first else None
        return {"snapshot": view, "events": Encoded(self.encoded[first:last])}

    def line(self) -> Line:
        """Return it as a saved session tells it."""
        return Line(self.id, self.name, self.simulation, self.parent, self.at, self.inherited)

    def to_json(self) -> dict[str, Any]:
        """Describe it to the browser. `last` is the last event that has been sent, `forked` the virtual
        time of event `at` in µs, `log` what was done on it up to `last`; None where that is long.
        """
        return {
            "id": self.id,
            "name": self.name,
            "parent": self.parent,
            "at": self.at,
            "last": self.sent,
            "now": self.simulation.now_us,
            "lesson": self.lesson,
            "forked": self.forked,
            "did": self.did,
            "log": list(self.log) if len(self.log) <= TOLD_ENTRIES else None,
        }


class Branches:
    """All branches of a room, oldest first, and which of them is active: the first if none is named."""

    def __init__(
        self,
        first: Branch,
        limits: Limits,
        others: Sequence[Branch] = (),
        active: str | None = None,
        made: int = 0,
    ) -> None:
        self._limits = limits
        self._all = {branch.id: branch for branch in (first, *others)}
        self.made = max(made, len(others))
        """How many were made beside the first, those that are gone included: no id is given twice."""
        self.active = first if active is None else self._all[active]

    def __iter__(self) -> Iterator[Branch]:
        return iter(self._all.values())

    def get(self, branch_id: str) -> Branch:
        """Return a branch by its id. Raises Refusal."""
        branch = self._all.get(branch_id)
        if branch is None:
            raise Refusal(
                Code.BAD_REQUEST,
                kind="branch.room",
                where="branch",
                id=branch_id[:40],
                known=list(self._all),
            )
        return branch

    def fork(self, parent: Branch, at: int) -> Branch:
        """Make a branch that leaves `parent` after event `at`. It joins the others with `add`.

        Where that event is a past that the parent shares with its own parent, it leaves that one.
        """
        while parent.parent is not None and parent.at is not None and at <= parent.at:
            parent = self._all[parent.parent]
        named = [each for each in self if each.named]
        if len(named) >= self._limits.branches:
            raise Refusal(
                Code.LIMIT,
                kind="branches",
                where="branch",
                most=str(self._limits.branches),
            )
        simulation = parent.simulation.fork(at=at)
        simulation.max_events = self._limits.events_at_once
        return Branch(
            id=f"b{self.made + 1}",
            name=f"What if {self._next_number()}",
            simulation=simulation,
            parent=parent.id,
            at=at,
            encoded=parent.encoded.until(at),
            sent=at,
            inherited=simulation.command_log,
        )

    def _next_number(self) -> int:
        """The number for the name of another branch: no two have the same."""
        given = [_GIVEN_NAME.fullmatch(each.name) for each in self if not each.untouched]
        return max((int(name[1]) for name in given if name), default=0) + 1

    def least_wanted(self) -> Branch | None:
        """Return the branch that has to make way: the oldest without a name of its own. None where none has to."""
        if sum(not each.untouched for each in self) <= self._limits.branches:
            return None
        return next((each for each in self if not each.named and each is not self.active), None)

    def remove(self, branch: Branch) -> list[Branch]:
        """Take out a branch that has a parent. Those that left it have left its parent instead, and what was done
        on it until then is theirs; they are returned.
        """
        del self._all[branch.id]
        children = [each for each in self if each.parent == branch.id]
        for child in children:
            child.rejoin(branch)
        return children

    def add(self, branch: Branch) -> None:
        """Keep a branch that `fork` made."""
        self.made += 1
        self._all[branch.id] = branch

    def activate(self, branch: Branch) -> Branch | None:
        """Make a branch the active one. One that is left untouched is no branch: it goes, and is returned."""
        left, self.active = self.active, branch
        if left is branch or not left.untouched:
            return None
        return self._all.pop(left.id)

    def saved(self, told: dict[str, Any], moment: Moment) -> dict[str, Any]:
        """Return the session that the browser is told of as a file holds it."""
        lesson = told.get("lesson")
        lines = tuple(branch.line() for branch in self)
        return save(Session(lines, told["title"], lesson and lesson["id"], moment))

    def rename(self, branch_id: str, name: str) -> Branch:
        """Give a branch another name: one line of readable text. Raises Refusal."""
        branch = self.get(branch_id)
        shown = readable(name, self._limits)
        if not shown:
            raise Refusal(
                Code.BAD_REQUEST,
                kind="branch.name",
                where="rename.name",
                most=str(self._limits.name_characters),
            )
        branch.name = shown
        return branch


def readable(name: str, limits: Limits) -> str:
    """Return a name as one line of readable text, no longer than names may be; it may be empty."""
    line = " ".join("".join(c if c.isprintable() else " " for c in name).split())
    return line[: limits.name_characters]

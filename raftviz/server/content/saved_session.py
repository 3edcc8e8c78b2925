"""Restoring a room from a saved session by replaying it, within the room limits."""

from __future__ import annotations

from collections.abc import Callable, Generator, Mapping
from typing import Any

from raftviz.server.content.library import ServedLessons
from raftviz.server.content.sandbox import sandbox_title
from raftviz.server.core.errors import Code, Refusal
from raftviz.server.core.limits import Limits, check_command_size
from raftviz.server.room.branches import Branch, readable
from raftviz.server.room.start import RoomStart, describe
from raftviz.session import Line, Session, replay


def start_saved(
    value: dict[str, Any], served: ServedLessons, limits: Limits, spare: int
) -> Generator[None, None, RoomStart]:
    """Replay a saved session, yielding regularly, and return the initial room state.

    `spare` is the number of events that the server still has memory for. Raises RequestError if the
    session exceeds the room limits, and raftviz.Error if it cannot be replayed.
    """

    def check(command: dict[str, Any], where: str) -> None:
        try:
            check_command_size(command, limits)
        except Refusal as refusal:
            raise Refusal.of(refusal, where, code=refusal.code) from None

    branches = value.get("branches")
    if isinstance(branches, list) and len(branches) > limits.branches:
        raise Refusal(
            Code.LIMIT,
            kind="session.branches",
            where="session.branches",
            branches=str(len(branches)),
            most=str(limits.branches),
        )
    made: dict[str, Branch] = {}
    most = limits.events_saved if spare > 0 else 0
    count = 0
    work = replay(value, check, limits.events_at_once, follow=collecting(made, limits))
    while True:
        try:
            count += next(work)
        except StopIteration as done:
            return _begin_saved(done.value, made, served)
        if count > most:
            raise Refusal(
                Code.LIMIT,
                kind="session.events",
                where="session",
                most=most,
            )
        yield


def collecting(
    made: dict[str, Branch], limits: Limits, later: Mapping[str, int] | None = None
) -> Callable[[Line], None]:
    """Return a replay callback that builds a branch in `made` for each line of a session.

    `later` maps a branch id to the number of leading events to encode lazily.
    """

    def follow(line: Line) -> None:
        if line.id not in made:
            made[line.id] = _branch_of(line, made, limits)
        made[line.id].collect(
            (later or {}).get(line.id, 0)
        )  # Encoding all events at once would block the server.

    return follow


def _begin_saved(session: Session, made: dict[str, Branch], served: ServedLessons) -> RoomStart:
    """Return the initial room state for a replayed session."""
    first, *rest = session.lines
    ids = {line.id: f"b{number}" if number else "main" for number, line in enumerate(session.lines)}
    lesson = _lesson_of(session, served)
    if lesson is not None:
        told, branch = dict(lesson.session), lesson.branch
    else:
        count = len(first.simulation.node_ids)
        title = session.title or sandbox_title(count, first.simulation.protocol, "en")
        told = describe("sandbox", title, first.simulation)
        branch = made[first.id]
    told["replayed"] = {"differs": [ids[each] for each in session.differs]}
    for each in made.values():
        each.id, each.parent = ids[each.id], each.parent and ids[each.parent]
    others = tuple(made[line.id] for line in rest)
    active = ids[session.moment.branch] if session.moment else "main"
    return RoomStart(told, branch, others, active)


def _lesson_of(session: Session, served: ServedLessons) -> RoomStart | None:
    """Return the initial room state of the session's lesson, or None unless this server reproduces
    the saved run.
    """
    if session.lesson is None or session.lesson not in [card["id"] for card in served.cards()]:
        return None
    return served.start_as_saved(session.lesson, session.lines[0].simulation)


def _branch_of(line: Line, made: dict[str, Branch], limits: Limits) -> Branch:
    """Create the branch for a session line. Its parent must already be in `made`."""
    name = readable(line.name, limits)
    if line.parent is None or line.at is None:
        return Branch(line.id, name or "Main", line.simulation)
    return Branch(
        line.id,
        name or f"b{len(made)}",
        line.simulation,
        parent=line.parent,
        at=line.at,
        encoded=made[line.parent].encoded.until(line.at),
        inherited=line.inherited,
    )

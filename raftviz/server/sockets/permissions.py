"""Permission and rate-limit checks for commands sent by viewers."""

from __future__ import annotations

from raftviz.server.core.errors import Code, Refusal
from raftviz.server.room.room import Room
from raftviz.server.sockets.client import ConnectedClient
from raftviz.server.wire.messages import Do, HistoryPoint, Request


def as_one_of_the_class(
    request: Request, name: str, room: Room, client: ConnectedClient, now: float
) -> Do:
    """Authorize a student's command and return it, retargeted to the teacher's position.

    Raises RequestError if the command is not allowed, the teacher is away, or a rate limit is
    exceeded.
    """
    classroom = room.classroom
    if not isinstance(request, Do) or not classroom.acts:
        raise Refusal(Code.FORBIDDEN, kind="watching", where=name)
    if not set(request.command) <= set(classroom.acts):
        raise Refusal(
            Code.FORBIDDEN, kind="class.acts", where="do.command", known=list(classroom.acts)
        )
    if classroom.away:
        raise Refusal(Code.FORBIDDEN, kind="class.away", where=name)
    if client.acts.wait(now):
        raise Refusal(Code.LIMIT, kind="class.fast.own")
    if classroom.allowance.wait(now):
        raise Refusal(Code.LIMIT, kind="class.fast")
    client.acts.take(now)
    classroom.allowance.take(now)
    return Do(request.command, _where_the_teacher_is(room))


def _where_the_teacher_is(room: Room) -> HistoryPoint | None:
    """Return the teacher's position in the lesson, or None (the end of the branch) outside a
    lesson.
    """
    place = room.classroom.place or {}
    seq = place.get("seq")
    if not room.active.lesson or place.get("branch") != room.active.id or type(seq) is not int:
        return None
    return HistoryPoint(room.active.id, min(max(seq, 1), room.active.last))

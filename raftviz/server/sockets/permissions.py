"""What somebody who watches may do: what the teacher lets the class do, and no faster than all can follow."""

from __future__ import annotations

from raftviz.server.core.errors import Code, Refusal
from raftviz.server.room.room import Room
from raftviz.server.sockets.client import ConnectedClient
from raftviz.server.wire.messages import Do, HistoryPoint, Request


def as_one_of_the_class(
    request: Request, name: str, room: Room, client: ConnectedClient, now: float
) -> Do:
    """Return the command of somebody in the class, to be carried out where the teacher is. Raises Refusal."""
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
    """Return the step of a lesson at which the teacher is; elsewhere the class acts on what comes last."""
    place = room.classroom.place or {}
    seq = place.get("seq")
    if not room.active.lesson or place.get("branch") != room.active.id or type(seq) is not int:
        return None
    return HistoryPoint(room.active.id, min(max(seq, 1), room.active.last))

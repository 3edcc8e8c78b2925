"""What teachers and classes ask for, carried out on a room's classroom."""

from __future__ import annotations

from typing import Any

from raftviz.server.core.errors import Code, Refusal
from raftviz.server.core.limits import Limits
from raftviz.server.room.classroom import Classroom
from raftviz.server.room.outbox import RoomMessages
from raftviz.server.wire.messages import (
    Allow,
    Ask,
    Close,
    Dismiss,
    Invite,
    Reply,
    Show,
    Teach,
    Teaching,
)
from raftviz.server.wire.serialize import written_bytes


def carry_out(
    request: Teaching, classroom: Classroom, messages: RoomMessages, limits: Limits, active: str
) -> dict[str, Any]:
    """Carry out a request and return its answer; `active` is the branch that is shown. Raises Refusal."""
    answer: dict[str, Any] = {"ok": True}
    if isinstance(request, Teach):
        classroom.teach(request.code)
        answer["code"] = request.code
    elif isinstance(request, Show):
        if written_bytes(request.place) > limits.place_bytes:
            raise Refusal(Code.LIMIT, kind="place.long", where="show.place")
        if request.place.get("branch", active) == active:  # Else everybody has left there by now.
            classroom.place = request.place
            messages.place(request.place)
    elif isinstance(request, Allow):
        classroom.allow(request.acts)
    elif isinstance(request, Ask):
        right = request.asked.get("right", 0)
        if right >= len(request.asked["choices"]):
            raise Refusal(Code.BAD_REQUEST, kind="question.right", where="ask.question.right")
        answer["question"] = classroom.ask(request.asked).id
    elif isinstance(request, Reply):
        classroom.vote(request.question, request.who, request.choice)
    elif isinstance(request, Close):
        answer["question"] = classroom.close(request.question).to_json(results=True)
    elif isinstance(request, Invite):
        classroom.invite(request.hashed)
        answer["key"] = request.key
    elif isinstance(request, Dismiss):
        classroom.dismiss()
    return answer

"""Triggers for classroom errors; see error_cases.py."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any
from unittest.mock import MagicMock

from raftviz.errors import Error
from raftviz.server.core.limits import Limits
from raftviz.server.core.rate_limit import TokenBucket
from raftviz.server.sockets.permissions import authorize_student_command
from raftviz.server.wire.requests import (
    Allow,
    Ask,
    Close,
    ControlRequest,
    Do,
    Drop,
    Invite,
    Reply,
    Request,
    Show,
)
from tests.server import room_helpers

WHO = {"text": "who leads?", "choices": ["node1", "node2"]}


def asked(*requests: ControlRequest, limits: Limits | None = None) -> Callable[[], Error]:
    """Return a case in which a room rejects the last of `requests`."""

    def cause() -> Error:
        steered = room_helpers.sandbox(limits)
        result: Any = None
        for request in requests:
            result = steered.ask(request)
        assert isinstance(result, Error), result
        return result

    return cause


def in_class(request: Request, away: bool = False, often: int = 1) -> Callable[[], Error]:
    """Return a case in which a student who may only cut links has `request` rejected."""

    def cause() -> Error:
        room = room_helpers.sandbox().room
        room.classroom.allow(("cut",))
        room.classroom.away = away
        client = MagicMock(acts=TokenBucket(0.1, 1.0))
        try:
            for _ in range(often):
                authorize_student_command(request, "do", room, client, 0.0)
        except Error as error:
            return error
        raise AssertionError("it was allowed")

    return cause


CUT = Do({"cut": ["node1", "node2"]}, None)

CAUSES: dict[str, Callable[[], Error]] = {
    "an answer to no question": asked(Reply(1, 0, "me")),
    "an answer too late": asked(Ask(WHO), Close(1), Reply(1, 0, "me")),
    "an answer that is no choice": asked(Ask(WHO), Reply(1, 2, "me")),
    "the end of no question": asked(Close(3)),
    "a right answer that is no choice": asked(Ask({**WHO, "right": 2})),
    "a question too many": asked(Ask(WHO), Ask(WHO), limits=Limits(questions=1)),
    "a helper too many": asked(Invite(), limits=Limits(helpers=0)),
    "a place that says too much": asked(Show({"tab": "x" * 3000})),
    "the end of the first branch": asked(Drop("main")),
    "an act that the class may not do": in_class(Do({"crash": "node1"}, None)),
    "an act while the teacher is away": in_class(CUT, away=True),
    "an act too soon after another": in_class(CUT, often=2),
    "another request of a student": in_class(Allow(())),
}

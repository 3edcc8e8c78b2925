"""Run rooms for `room_page.js`, without a server. Each request and response is a line of JSON."""

from __future__ import annotations

import json
import sys

from raftviz import lessons
from raftviz.errors import Error
from raftviz.server.content.library import LessonLibrary
from raftviz.server.core.auth import ClientRole
from raftviz.server.room.diagnosis import DiagnosisCache
from raftviz.server.wire.requests import Do, HistoryPoint, SwitchBranch
from raftviz.server.wire.serialize import Json
from tests.server.room_helpers import RoomHarness, lesson, sandbox


def respond(harness: RoomHarness, request: Do | SwitchBranch) -> dict[str, object]:
    """Run a request, and return its result or error with the messages that it caused."""
    harness.messages.clear()
    result = harness.request(request)
    error = str(result) if isinstance(result, Error) else None
    return {
        "branches": harness.sent("branch"),
        "frames": harness.sent("frame"),
        "result": None if error else result,
        "error": error,
    }


def main() -> None:
    """Open a room or run a command in the latest one, until the input ends."""
    response: object
    library = LessonLibrary()
    for line in sys.stdin:
        match json.loads(line):
            case "lessons":
                response = [each.id for each in lessons.library()]
            case {"lesson": name, "outcome": step}:
                response = library.outcome(name, step)
            case {"lesson": name}:
                harness = lesson(library, name)
                response = harness.room.welcome(ClientRole.PRESENTER, None)
            case {"sandbox": config}:
                harness = sandbox(**config)
                response = harness.room.welcome(ClientRole.PRESENTER, None)
            case {"command": command, "at": at}:
                response = respond(harness, Do(command, HistoryPoint(at["branch"], at["seq"])))
            case {"command": command}:
                response = respond(harness, Do(command))
            case {"branch": branch, "seq": seq, "brief": brief}:
                diagnoses = DiagnosisCache(lambda: 0, lambda _: None)
                response = diagnoses.explain(harness.room.branches.get(branch), seq, brief)
            case {"branch": branch, "have": have}:
                response = respond(harness, SwitchBranch(branch, have))
        print(Json.dumps(response), flush=True)


if __name__ == "__main__":
    main()

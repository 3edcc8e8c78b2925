"""Run rooms for `room_page.js`, without a server. Each request and response is a line of JSON."""

import gc
import json
import sys
from typing import Any

from msgspec.structs import replace

from raftviz import Simulation
from raftviz.course import lessons
from raftviz.course.bug_runs.runs import BugRun, load_runs
from raftviz.course.lessons.record import recorded
from raftviz.course.manual import Manual
from raftviz.errors import Error
from raftviz.server.content.library import LessonLibrary
from raftviz.server.content.search import answer_documents, manual_document, search_documents
from raftviz.server.core.auth import ClientRole
from raftviz.server.core.limits import Limits
from raftviz.server.core.paths import WEB
from raftviz.server.room.branches import Branch
from raftviz.server.room.diagnosis import DiagnosisCache
from raftviz.server.room.start import describe_session
from raftviz.server.wire.messages import parse
from raftviz.server.wire.requests import (
    ControlRequest,
    Do,
    HistoryPoint,
    Reply,
    Show,
    SwitchBranch,
    Teach,
)
from raftviz.server.wire.serialize import Json
from tests.explanations.lecture_runs import lecture_room
from tests.js.playback.server import Server
from tests.lessons import slide_lessons
from tests.lessons.shorthand_examples import EXAMPLES
from tests.paxos.pseudocode_runs import record_ballots
from tests.pseudocode_runs import record_faults, record_script
from tests.server.room_helpers import RoomHarness, lesson, make_harness, sandbox


def respond(harness: RoomHarness, request: ControlRequest) -> dict[str, object]:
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


def respond_to_page(harness: RoomHarness, name: str, body: object, page: str) -> dict[str, object]:
    """Run a socket message from a class's page, and return its result with the broadcasts."""
    request = parse(name, (body,))
    if isinstance(request, Show):
        request = replace(request, place={**request.place, "by": page})
    elif isinstance(request, Reply):
        request = replace(request, voter=page)
    elif isinstance(request, Teach):
        request = replace(request, code="1234567")
    elif isinstance(request, Do):
        request = replace(request, by_student=page.startswith("viewer"))
    response = respond(harness, request)
    harness.update(after=1)  # Votes are broadcast after a delay.
    pushes = [(each.name, each.payload, each.for_controllers) for each in harness.messages]
    return {"result": response["result"], "error": response["error"], "pushes": pushes}


def describe_bug_run(run: BugRun) -> dict[str, object]:
    """Return a bug's stops, with the welcome of a room that holds its run."""
    played = run.play()
    session = describe_session("sandbox", run.bug, played.simulation)
    harness = make_harness(Branch("main", "Main", played.simulation), session, Limits())
    welcome = harness.room.welcome(ClientRole.PRESENTER, None)
    return {"name": run.bug, "stops": played.stops, "cause": played.cause, "welcome": welcome}


def recorded_lesson(settings: dict[str, Any], commands: list[dict[str, Any]]) -> RoomHarness:
    """Return a room with the lesson that is recorded from a sandbox's commands."""
    simulation = Simulation(**settings, timers="auto")
    for command in commands:
        simulation.do(command)
    draft = lessons.loads(recorded(simulation, "recorded", stops="moments"), "recorded.yaml")
    return lesson(LessonLibrary([draft]), draft.id)


def main() -> None:
    """Open a room or run a command in the latest one, until the input ends."""
    response: object
    library = LessonLibrary()
    # Simulations allocate many objects but few cycles, so most garbage collections would be wasted.
    gc.freeze()
    gc.set_threshold(500_000)
    for line in sys.stdin:
        match json.loads(line):
            case {"documents": "course"}:
                response = search_documents(library, "en")
            case {"documents": "answers"}:
                response = answer_documents(library, "en")
            case {"documents": "manual"}:
                response = [manual_document(passage) for passage in Manual(WEB).passages()]
            case {"raftFaults": settings}:
                response = record_faults(**settings)
            case {"paxosFaults": settings}:
                response = record_ballots(**settings)
            case {"recordScript": settings}:
                response = record_script(**settings)
            case {"bugs": protocol}:
                response = [describe_bug_run(run) for run in load_runs(protocol).values()]
            case {"server": limits}:
                server, response = Server(library, Limits(**limits)), None
            case {"now": now, "messages": messages}:
                response = server.exchange(now, messages)
            case {"summarize": moments}:
                response = [server.summarize(branch, seq) for branch, seq in moments]
            case {"inspect": [branch, seq]}:
                response = server.inspect(branch, seq)
            case {"shorthand": name}:
                example = lessons.load(EXAMPLES[name])
                harness = lesson(LessonLibrary([example]), example.id)
                response = harness.room.welcome(ClientRole.PRESENTER, None)
            case {"recorded": commands, "cluster": settings}:
                harness = recorded_lesson(settings, commands)
                response = harness.room.welcome(ClientRole.PRESENTER, None)
            case {"lesson": name, "outcome": step}:
                response = library.outcome(name, step)
            case {"lesson": {"slides": name}}:
                talk = lessons.loads(getattr(slide_lessons, name), "talk.yaml")
                harness = lesson(LessonLibrary([talk]), talk.id)
                response = harness.room.welcome(ClientRole.PRESENTER, None)
            case {"lesson": name}:
                harness = lesson(library, name)
                response = harness.room.welcome(ClientRole.PRESENTER, None)
            case {"sandbox": config}:
                harness = sandbox(**config)
                response = harness.room.welcome(ClientRole.PRESENTER, None)
            case {"lectureRun": run}:
                harness = lecture_room(**run)
                response = harness.room.welcome(ClientRole.PRESENTER, None)
            case {"join": role}:
                response = harness.room.welcome(ClientRole(role), None)
            case {"send": name, "body": body, "page": page}:
                response = respond_to_page(harness, name, body, page)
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

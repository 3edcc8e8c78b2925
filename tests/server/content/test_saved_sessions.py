"""Saving and reopening sessions on the server, and the embeddable page."""

import json
from collections.abc import Callable
from pathlib import Path
from typing import Any
from unittest.mock import MagicMock, patch

import pytest
import requests

from raftviz.course import lessons
from raftviz.course.lessons.record import recorded
from raftviz.server.content.library import LessonLibrary
from raftviz.server.content.saved_session import start_saved
from raftviz.server.core.auth import ClientRole
from raftviz.server.core.errors import ErrorCode, RequestError
from raftviz.server.core.jobs import SLICE_SECONDS
from raftviz.server.core.limits import Limits, ServerQuota
from raftviz.server.manager.loader import RoomLoader
from raftviz.server.manager.registry import RoomRegistry
from raftviz.server.room.room import Room
from raftviz.server.room.worker import RoomTasks
from raftviz.server.sockets.handlers import Handlers
from raftviz.server.wire.broadcasts import Transport
from raftviz.server.wire.messages import parse
from raftviz.server.wire.requests import Fork, HistoryPoint, Pause, Play, Save
from raftviz.server.wire.serialize import encode_event
from raftviz.simulation import PROTOCOLS, Simulation, session
from tests.errors import is_error
from tests.server.process import DEADLINE, Client, Server
from tests.server.room_helpers import RoomHarness, lesson, sandbox, wire

Join = Callable[..., Client]


@pytest.fixture(scope="module")
def served() -> LessonLibrary:
    return LessonLibrary()


def replay_saved(
    file: dict[str, Any], served: LessonLibrary, limits: Limits | None = None, spare: int = 10**9
) -> Any:
    """Replay a saved session as the server does, without pausing between time slices."""
    work = start_saved(file, served, limits or Limits(), spare)
    while True:
        try:
            next(work)
        except StopIteration as done:
            return done.value


def test_saved_lesson_with_a_branch_reopens_as_that_lesson(
    served: LessonLibrary,
) -> None:
    first = lesson(served, "partition")
    middle = first.room.active.last // 2
    first.do({"crash": "node1"}, "main", middle)
    first.do({"crash": "node2"})
    answer = first.room.save(None)
    start = replay_saved(json.loads(json.dumps(answer["session"])), served)
    assert start.session["lesson"]["steps"] == first.room.session["lesson"]["steps"]
    assert start.session["replayed"] == {"differs": []}
    assert start.branch.lesson
    assert start.active == "b1"
    (branch,) = start.others
    assert (branch.id, branch.name, branch.parent, branch.at) == ("b1", "What if 1", "main", middle)
    branch.collect()
    assert branch.encoded == first.room.active.encoded


@pytest.mark.slow
def test_lesson_saved_by_an_earlier_version_reopens_as_that_lesson(
    served: LessonLibrary, root: Path
) -> None:
    """The session continues under the legacy rules, and can be saved and opened again."""
    text = (root / "tests/fixtures/sessions/format-1/lesson.json").read_text("utf-8")
    file, steps = json.loads(text), lesson(served, "partition").room.session["lesson"]["steps"]
    for last in (file["branches"][1]["events"], None):
        start = replay_saved(file, served)
        assert start.session["lesson"]["steps"] == steps
        assert start.session["replayed"] == {"differs": []}
        assert [start.branch.id, *(branch.id for branch in start.others)] == ["main", "b1"]
        own = start.others[0].simulation
        assert last is None or len(own.events) == last
        own.do({"timeout": "node2"})
        lines = [branch.to_saved() for branch in (start.branch, *start.others)]
        file = json.loads(
            json.dumps(session.save(session.Session(tuple(lines), lesson="partition")))
        )


@pytest.mark.slow
@pytest.mark.parametrize("name", ["figure-8", "check-quorum"])
def test_lesson_is_recognized_under_legacy_rules(served: LessonLibrary, name: str) -> None:
    """One lesson toggles bugs in its steps; the other runs differently under the current rules."""
    now = served.start(name).branch.simulation
    then = session.save(session.Session.of(now, lesson=name))
    del then["cluster"]["corrected"]
    assert replay_saved(then, served).session["lesson"]["id"] == name


@pytest.mark.slow
@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_saved_run_reopens_with_its_protocol(served: LessonLibrary, protocol: str) -> None:
    simulation = Simulation(protocol=protocol, timers="auto")
    for command in ({"advance": 1000}, {"write": {"key": "a", "value": 1}}, {"advance": 1000}):
        simulation.do(command)
    start = replay_saved(session.save(session.Session.of(simulation)), served)
    assert start.session["cluster"]["protocol"] == protocol
    assert start.branch.simulation.events == simulation.events
    assert simulation.state("node2")["stateMachine"] == {"a": 1}


def test_broadcasts_contain_everything_in_a_saved_session(served: LessonLibrary) -> None:
    """The page builds its own copy of the session from broadcasts, so they must stay complete."""
    for harness in (lesson(served, "election"), sandbox()):
        harness.do({"advance": 400})
        _assert_broadcasts_match_saved(harness, harness.room.active.id)


def _assert_broadcasts_match_saved(harness: RoomHarness, branch: str) -> None:
    held = {
        each["id"]: each for each in harness.room.welcome(ClientRole.PRESENTER, None)["branches"]
    }
    harness.messages.clear()

    def apply_messages() -> None:
        for message in harness.messages:
            part = message.payload.get("log")
            if message.name == "branch":
                held[message.payload["branch"]["id"]] = message.payload["branch"]
                held.pop(message.payload.get("gone"), None)
            elif part is not None:
                held[message.payload["branch"]]["log"][part["at"] :] = part["done"]
        harness.messages.clear()

    def check() -> None:
        harness.update(after=1.0)
        apply_messages()
        saved = harness.room.save(None)["session"]
        assert saved["cluster"] == harness.room.session["cluster"]
        for branch in saved["branches"]:
            assert held[branch["id"]]["log"] == branch["log"], branch["id"]
            resynced = harness.room.resync(harness.room.branches.get(branch["id"]), 0)["log"]
            assert resynced == {"at": 0, "done": branch["log"]}

    check()
    harness.do({"crash": "node1"}, branch, harness.room.active.last // 2)
    check()
    harness.request(Play(0.1))
    for _ in range(3):
        harness.update(after=0.5)
        check()
    harness.do({"restart": "node1"})
    check()
    harness.request(Pause())
    harness.request(Fork(HistoryPoint(harness.room.active.id, harness.room.active.last - 3)))
    check()
    harness.request(Play(0.1))
    harness.update(after=0.5)
    check()
    harness.request(Pause())
    harness.request(Fork(HistoryPoint(harness.room.active.id, harness.room.active.last)))
    harness.request(Play(0.1))
    harness.update(after=0.5)
    check()
    assert len(held) == len(list(harness.room.branches)) >= 3


def test_commands_in_a_reopened_room_are_saved(served: LessonLibrary) -> None:
    first = lesson(served, "election")
    first.do({"crash": "node1"}, "main", 20)
    start = replay_saved(first.room.save(None)["session"], served)
    room = Room(
        "room",
        "token",
        start.session,
        start.branch,
        limits=Limits(),
        stopwatch=lambda: 0.0,
        server_quota=ServerQuota(10**9),
        others=start.others,
        active=start.active,
    )
    second = RoomHarness(room)
    second.do({"restart": "node1"})
    second.do({"crash": "node2"}, "main", 10)
    assert room.active.id == "b2"
    again = session.load(room.save(None)["session"])
    assert again.differs == ()
    assert [order["command"] for order in again.lines[1].own_log()] == [
        {"crash": "node1"},
        {"restart": "node1"},
    ]


def test_session_that_does_not_match_its_lesson_opens_as_a_sandbox(served: LessonLibrary) -> None:
    file = session.save(session.Session.of(lessons.run(lessons.find("election")).simulation))
    start = replay_saved({**file, "lesson": "partition", "title": "<b>"}, served)
    assert (start.session["kind"], start.session["title"]) == ("sandbox", "<b>")
    assert not start.branch.lesson


def test_session_over_the_room_limits_is_rejected(served: LessonLibrary) -> None:
    sim = Simulation(nodes=5, seed=1, timers="auto")
    sim.run_to(2_000_000)
    file = session.save(session.Session.of(sim))
    for limits, spare, limit in ((Limits(session_events=500), 10**9, 500), (Limits(), 0, 0)):
        with pytest.raises(RequestError, match=f"limit of {limit} events") as rejected:
            replay_saved(file, served, limits, spare)
        assert rejected.value.code is ErrorCode.LIMIT
    branch = {**file["branches"][0], "parent": "main", "at": 1}
    many = [file["branches"][0], *({**branch, "id": f"b{n}"} for n in range(30))]
    with pytest.raises(RequestError, check=is_error("session.branches", branches="31")):
        replay_saved({**file, "branches": many}, served)
    long = {"command": {"write": {"key": "k", "value": "x" * 5_000}}}
    file["branches"][0]["log"] = [long]
    with pytest.raises(session.SessionError) as wrong:
        replay_saved(file, served)
    assert "session.branches[0].log[0]" in str(wrong.value)


def test_saving_a_future_moment_is_rejected(served: LessonLibrary) -> None:
    room = lesson(served, "election").room
    request = parse("save", ({"moment": {"branch": "main", "seq": 10**6}},))
    assert isinstance(request, Save)
    with pytest.raises(RequestError, check=is_error("later")):
        room.save(request.moment)


# Over the socket


@pytest.mark.slow
def test_viewer_can_save_a_session_and_open_it_in_a_new_room(join: Join) -> None:
    presenter, viewer = join(), join()
    opened = presenter.open(sandbox={"nodes": 3, "seed": 5})
    presenter.request_ok("do", {"command": {"run_until": {"leader": True, "within": 5000}}})
    presenter.request_ok("do", {"command": {"write": {"key": "k", "value": "<v>"}}})
    viewer.open(room=opened["room"])
    file = viewer.request_ok("save", {"moment": {"branch": "main", "seq": 12}})["session"]
    assert file["moment"] == {"branch": "main", "event": 12}
    fresh = join().open(session=file)
    assert fresh["role"] == "presenter"
    assert fresh["room"] != opened["room"]
    assert fresh["session"]["replayed"] == {"differs": []}
    simulation = session.load(file).lines[0].simulation
    assert fresh["events"] == wire(simulation)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("file", "where", "hint"),
    [
        ({}, "session.format", "raftviz-session"),
        ({"format": "raftviz-session", "version": 9}, "session.version", "version 1 to 3"),
        ({"format": "raftviz-session", "version": 1}, "session", "give"),
    ],
)
def test_invalid_session_file_is_rejected(join: Join, file: Any, where: str, hint: str) -> None:
    error = join().error("open", {"protocol": 1, "session": file})
    assert error["where"] == where
    assert hint in error["remedy"]


def make_handlers(
    served: LessonLibrary, limits: Limits, tick: float
) -> tuple[Handlers, list[float]]:
    """Return socket handlers without a network, and the list that records their sleeps.

    The clock advances by `tick` seconds on each read.
    """
    turns: list[float] = []
    now = 0.0

    def clock() -> float:
        nonlocal now
        now += tick
        return now

    socketio = MagicMock(spec_set=Transport, sleep=turns.append)
    return Handlers(
        socketio,
        RoomRegistry(limits, clock),
        served,
        limits,
        clock,
        MagicMock(spec_set=RoomTasks),
        MagicMock(spec_set=RoomLoader),
        lambda: None,
    ), turns


def test_long_replay_yields_to_other_tasks_and_times_out(served: LessonLibrary) -> None:
    sim = Simulation(nodes=5, seed=1, timers="auto")
    sim.run_to(3_000_000)
    file = session.save(session.Session.of(sim))
    answers, turns = make_handlers(served, Limits(), SLICE_SECONDS * 0.6)
    start = answers.start_saved(file)
    assert len(start.branch.simulation.events) == len(sim.events)
    assert len(turns) >= 5
    assert set(turns) == {0}
    answers, turns = make_handlers(served, Limits(replay_seconds=0.1), SLICE_SECONDS * 1.1)
    with pytest.raises(RequestError, check=is_error("session.slow", seconds="0.1")) as rejected:
        answers.start_saved(file)
    assert rejected.value.code is ErrorCode.LIMIT
    assert len(turns) >= 5


# Embedding


def get_page(server: Server, path: str) -> requests.Response:
    return requests.get(server.url + path, headers={"Accept": "text/html"}, timeout=DEADLINE)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("path", "status"),
    [
        ("/embed?lesson=partition&step=3", 200),
        ("/embed?lesson=partition&event=40&lang=zh&theme=dark&autoplay=1", 200),
        ("/embed?lesson=nowhere", 404),
        ("/embed?published=1", 200),
        ("/embed", 404),
        ("/embed?lesson=partition&step=x", 400),
        ("/embed?lesson=partition&theme=blue", 400),
        ("/embed?lesson=partition&autoplay=perhaps", 400),
    ],
)
def test_embed_page_can_be_framed(server: Server, path: str, status: int) -> None:
    answer = get_page(server, path)
    assert answer.status_code == status
    policy = answer.headers["Content-Security-Policy"]
    assert "frame-ancestors" not in policy, "even * would exclude pages opened from disk"
    assert "script-src 'self';" in policy
    assert "X-Frame-Options" not in answer.headers
    assert answer.headers["Cross-Origin-Resource-Policy"] == "cross-origin"
    assert "Set-Cookie" not in answer.headers
    assert "-raftviz-embed." in answer.text


@pytest.mark.slow
@pytest.mark.parametrize(
    "path",
    [
        "/",
        "/lesson/partition",
        "/sandbox",
        "/run",
        "/published",
        "/embedded",
        "/embed/",
        "/healthz",
    ],
)
def test_other_pages_cannot_be_framed_by_other_sites(server: Server, path: str) -> None:
    headers = get_page(server, path).headers
    assert "frame-ancestors 'self'" in headers["Content-Security-Policy"]
    assert headers["X-Frame-Options"] == "SAMEORIGIN"
    assert headers["Cross-Origin-Resource-Policy"] == "same-origin"


@pytest.mark.slow
def test_lesson_run_endpoint_is_complete_and_cacheable(server: Server, join: Join) -> None:
    address = "/api/lessons/partition/run.json"
    response = get_page(server, address)
    room = join().open(lesson="partition")
    assert response.json() == {"session": room["session"], "events": room["events"]}
    again = requests.get(
        server.url + address, headers={"If-None-Match": response.headers["ETag"]}, timeout=DEADLINE
    )
    assert again.status_code == 304
    assert get_page(server, "/api/lessons/nowhere/run.json").status_code == 404


def test_pages_pass_on_the_requested_event_and_branch(server: Server) -> None:
    room = get_page(server, "/lesson/partition?step=3&event=40").text
    assert 'data-event="40"' in room
    assert get_page(server, "/lesson/partition?event=two").status_code == 400
    assert 'data-branch="&lt;b&gt;"' in get_page(server, "/run?branch=<b>").text


@pytest.mark.slow
def test_opening_serializes_only_the_events_that_the_client_gets(
    served: LessonLibrary, monkeypatch: pytest.MonkeyPatch
) -> None:
    main = Simulation(nodes=5, timers="auto")
    main.run_to(9_000_000)
    fork = main.fork(at=1_100)
    lines = (
        session.SavedBranch("main", "Main", main),
        session.SavedBranch("b1", "Fork", fork, "main", 1_100, fork.command_log),
    )
    fork.run_to(14_000_000)
    file: Any = session.save(session.Session(lines, moment=session.Moment("b1", 1)))
    encode = MagicMock(wraps=encode_event)
    monkeypatch.setattr("raftviz.server.wire.events.encode_event", encode)
    limits = Limits(events_without_snapshot=5_000, events_after_snapshot=500)
    start = replay_saved(file, served, limits)
    (active,) = start.others
    assert (start.branch.last, active.last) == (len(main.event_log), len(fork.event_log))
    assert encode.call_count < 3_500 < 5_000 < active.last, "whole blocks of 1,000 are serialized"
    encode.reset_mock()
    active.sent = active.last
    assert len(active.since(0, limits)["events"]) == 500
    assert encode.call_count <= 1_000, "the recap serializes nothing"
    assert len(active.moments.block_ends) <= 4, "it tells those around the election and the last"
    encode.reset_mock()
    with patch.object(Simulation, "teller", autospec=True) as teller:
        active.since(0, limits)
    assert not encode.called and not teller.called
    for branch, run in ((start.branch, main), (active, fork)):
        assert json.loads(branch.encoded[2_500]) == wire(run)[2_500]


@pytest.mark.slow
@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_run_exported_as_a_lesson_meets_its_own_expectations(protocol: str) -> None:
    simulation = Simulation(3, protocol=protocol, timers="auto")
    write = {"write": {"key": "a", "value": 1}}
    for command in ({"advance": 400}, write, {"advance": 50}, {"crash": "node1"}, {"advance": 400}):
        simulation.do(command)
    assert lessons.run(lessons.loads(recorded(simulation, "run"), "run.yaml")).ok


@pytest.mark.slow
def test_run_from_before_a_check_keeps_its_lesson(join) -> None:
    text = (
        "id: wipe\ntitle: Wipe\nsummary: A lost disk.\ncluster: {protocol: 2pc}\n"
        "steps: [do: [write: {key: x, value: 1}, settle: true, wipe: node2, settle: true]]"
    )
    lesson = lessons.loads(text, "a.yaml")
    earlier = Simulation(protocol="2pc", without_fixes=["Durability"])
    for command in lesson.steps[0].do:
        earlier.do(command)
    assert LessonLibrary([lesson]).start_as_saved("wipe", earlier)
    saved = session.save(session.Session.of(earlier))
    assert join().open(session=saved, draft=text)["session"]["lesson"]["id"] == "wipe"

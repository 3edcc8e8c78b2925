"""Rooms without a socket or real clock: commands, frames, playback, limits and reconnecting."""

from __future__ import annotations

import itertools
from typing import Any

import pytest

from raftviz.errors import CommandError, Error
from raftviz.server.content.library import LessonLibrary
from raftviz.server.content.sandbox import start_sandbox
from raftviz.server.core.auth import ClientRole
from raftviz.server.core.errors import ErrorCode, RequestError
from raftviz.server.core.limits import Limits
from raftviz.server.room import player
from raftviz.server.room.room import Room
from raftviz.server.wire.requests import HistoryPoint, Pause, Play
from raftviz.simulation import Simulation
from tests.server.room_helpers import Screen, manual, room_do, sandbox, screen_of, wire
from tests.server.room_helpers import steered as around


@pytest.fixture(scope="module")
def served() -> LessonLibrary:
    return LessonLibrary()


# Commands


def test_command_gets_a_response_and_one_frame() -> None:
    steered = manual()
    screen = screen_of(steered)
    answer = steered.do({"timeout": "node1"})
    frames = steered.told("frame")
    assert len(frames) == 1
    assert (answer["first"], answer["last"]) == (frames[0]["first"], frames[0]["last"])
    assert answer["branch"] == "main"
    screen.take(steered.messages)
    assert screen.events["main"][answer["first"] - 1]["data"] == {"command": {"timeout": "node1"}}


def test_room_events_match_a_standalone_simulation() -> None:
    steered = manual()
    screen = screen_of(steered)
    simulation = Simulation(nodes=3, seed=7, timers="manual")
    for command in (
        {"timeout": "node1"},
        {"settle": True},
        {"write": {"key": "<script>", "value": "v"}},
        {"cut": {"from": "node1", "to": "node3"}},
        {"heartbeat": "node1"},
        {"advance": 30},
    ):
        steered.do(command)
        simulation.do(command)
    screen.take(steered.messages)
    assert screen.events["main"] == wire(simulation)


def test_persistence_failure_is_reported_to_every_queued_request() -> None:
    room = manual().room
    away = RequestError(ErrorCode.BUSY, kind="rooms.away")

    def keep(_room: Room) -> None:
        raise away

    seconds = itertools.count()
    # Each request uses up a time slice.
    room._persist, room._stopwatch = keep, lambda: float(next(seconds))
    results: list[Any] = []
    for number in range(3):
        room.submit(room_do(number), results.append)
    room.update(100.0)
    assert results == [away] * 3


def test_rejected_command_changes_nothing() -> None:
    steered = manual()
    before = steered.room.active.last
    error = steered.refused({"timeout": "node9"})
    assert isinstance(error, CommandError)
    assert "node9" in str(error)
    assert steered.room.active.last == before
    assert steered.messages == []


def test_full_queue_rejects_requests() -> None:
    steered = manual(Limits(queued_commands=2))
    steered.room.submit(Pause(), lambda _: None)
    steered.room.submit(Pause(), lambda _: None)
    with pytest.raises(RequestError) as refused:
        steered.room.submit(Pause(), lambda _: None)
    assert refused.value.code is ErrorCode.BUSY


def test_internal_error_is_reported_without_details(
    monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    steered = manual()

    def broken(_command: object) -> None:
        raise ZeroDivisionError("secret")

    monkeypatch.setattr(steered.room.active.simulation, "do", broken)
    error = steered.refused({"timeout": "node1"})
    assert isinstance(error, RequestError)
    assert error.code is ErrorCode.INTERNAL
    assert "secret" not in str(error)
    assert "secret" in caplog.text


@pytest.mark.parametrize(
    ("command", "where"),
    [
        ({"advance": 10**6}, "advance"),
        ({"step": 9_000}, "step"),
        ({"run_until": {"leader": True, "within": 10**6}}, "run_until.within"),
        ({"write": {"key": "k", "value": "x" * 5_000}}, "command.write.value"),
        ({"write": {"key": "k" * 5_000, "value": 1}}, "command.write.key"),
        ({"option": {"a": {"b": {"c": {"d": {"e": {"f": {"g": {"h": {"i": 1}}}}}}}}}}, "command"),
        ({"option": {str(i): i for i in range(500)}}, "command"),
        ({"write": {"key": "k", "value": 10**300}}, "command.write.value"),
    ],
)
def test_oversized_command_is_rejected(command: dict[str, Any], where: str) -> None:
    steered = manual()
    error = steered.refused(command)
    assert isinstance(error, RequestError)
    assert (error.code, error.where) == (ErrorCode.LIMIT, where)
    assert error.hint


# Playback


def test_playback_advances_virtual_time_at_its_rate() -> None:
    steered = sandbox()
    screen = screen_of(steered)
    steered.ask(Play(0.5))
    start = steered.now
    steered.play_until(lambda: steered.now - start >= 2.0)
    steered.ask(Pause())
    simulation = steered.room.active.simulation
    assert simulation.now_us == pytest.approx((steered.now - start) * 500_000, rel=0.15)
    screen.take(steered.messages)
    assert screen.events["main"] == wire(simulation)
    assert len(screen.events["main"]) > 50
    seconds = steered.now - start
    assert len(steered.told("frame")) <= seconds * 30
    stopped = simulation.now_us
    steered.update(after=1.0)
    assert simulation.now_us == stopped


def test_playback_matches_a_standalone_simulation() -> None:
    steered = sandbox()
    steered.ask(Play(3))
    steered.play_until(lambda: steered.room.active.simulation.now_us > 700_000)
    steered.do({"crash": "node1"})
    steered.play_until(lambda: steered.room.active.simulation.now_us > 1_500_000)
    played = steered.room.active.simulation
    crash = next(e for e in played.events if e.kind == "crashed")

    simulation = Simulation(nodes=3, seed=7, timers="auto")
    simulation.run_to(crash.time)
    simulation.do({"crash": "node1"})
    simulation.run_to(played.now_us)
    assert wire(simulation) == wire(played)


def test_rate_can_change_during_playback() -> None:
    steered = sandbox()
    steered.ask(Play(1))
    steered.play_until(lambda: steered.room.active.simulation.now_us > 300_000)
    steered.ask(Play(0.01))
    at = steered.room.active.simulation.now_us
    steered.update(after=1.0)
    assert 9_000 <= steered.room.active.simulation.now_us - at <= 13_000
    assert steered.told("playing")[-1] == {"on": True, "rate": 0.01}


def test_playback_does_not_catch_up_on_missed_time(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(player, "EVENTS_PER_TICK", 20)
    steered = sandbox(nodes=9)
    steered.ask(Play(10))
    steered.update(after=60.0)
    frame = steered.told("frame")[-1]
    assert len(frame["events"]) < 400
    assert steered.room.active.simulation.now_us < 5_000_000
    wait = steered.room.wait(steered.now)
    assert wait is not None
    assert 0 < wait <= 0.05
    monkeypatch.setattr(player, "EVENTS_PER_TICK", 10**6)
    at = steered.room.active.simulation.now_us
    steered.update(after=0.1)
    assert steered.room.active.simulation.now_us - at == pytest.approx(1_000_000, abs=1_000)


def test_update_stops_at_the_end_of_its_time_slice() -> None:
    ticks = iter(range(10_000))
    start = start_sandbox({"nodes": 9, "seed": 7}, Limits())
    steered = around(start.branch, start.session, Limits(), stopwatch=lambda: float(next(ticks)))
    steered.ask(Play(10))
    steered.update(after=10.0)
    assert steered.room.active.simulation.now_us <= 2 * player.SLICE_US
    answered: list[Any] = []
    for _ in range(5):
        steered.room.submit(Pause(), answered.append)
    steered.update()
    assert len(answered) == 1
    assert steered.room.wait(steered.now) == 0.0


def test_playback_stops_when_the_cluster_is_idle() -> None:
    steered = manual()
    steered.ask(Play(1))
    told = steered.told("playing")[-1]
    assert told.pop("say")[0] == "help.sentences", "why nothing is left to happen"
    assert told == {"on": False, "rate": 1.0, "why": "quiet"}
    steered.do({"timeout": "node1"})
    steered.ask(Play(1))
    assert steered.room.playback.on
    steered.play_until(lambda: not steered.room.playback.on)
    assert steered.told("playing")[-1]["why"] == "quiet"
    assert steered.room.active.simulation.state("node1")["state"] == "leader"
    assert steered.messages[-1].name == "playing"
    assert steered.messages[-2].name == "frame"


def test_idle_cluster_keeps_playing_during_a_comparison() -> None:
    steered = manual()
    simulation = steered.room.active.simulation
    steered.ask(Play(1, beside=True))
    steered.play_until(lambda: simulation.now_us > 500_000)
    assert steered.room.playback.on
    assert steered.told("frame")[-1]["now"] > 400_000
    steered.ask(Play(1))
    assert steered.told("playing")[-1]["why"] == "quiet"


def test_playback_stops_at_a_violation(monkeypatch: pytest.MonkeyPatch) -> None:
    steered = sandbox()
    steered.ask(Play(1))
    steered.play_until(lambda: steered.room.active.simulation.now_us > 100_000)
    simulation = steered.room.active.simulation
    cluster = simulation._cluster
    cause = len(simulation.events)

    def break_something() -> None:
        data = {"property": "Election Safety", "message": "two leaders", "facts": []}
        seq = cluster.emit("invariant_violated", None, cause, data)
        simulation._journal.verdicts[seq] = cluster.events[-1]

    run_to = simulation.run_to

    def run_and_break(*arguments: Any) -> Any:
        happened = run_to(*arguments)
        break_something()
        return happened

    monkeypatch.setattr(simulation, "run_to", run_and_break)
    steered.update(after=0.2)
    assert steered.told("playing")[-1]["why"] == "violation"
    assert steered.told("frame")[-1]["events"].decode()[-1]["kind"] == "invariant_violated"
    assert not steered.room.playback.on


def test_playback_stops_at_the_server_event_quota() -> None:
    steered = sandbox(spare=300)
    steered.ask(Play(10))
    steered.play_until(lambda: not steered.room.playback.on)
    assert steered.told("playing")[-1]["why"] == "limit"
    assert "as many events as it can" in steered.told("notice")[-1]["message"]
    error = steered.refused({"crash": "node1"})
    assert isinstance(error, RequestError)
    assert error.code is ErrorCode.LIMIT
    assert isinstance(steered.ask(Play(1)), Error)


def test_command_is_rejected_at_the_server_event_quota() -> None:
    steered = sandbox(spare=0)
    assert "as many events as it can" in str(steered.refused({"crash": "node1"}))


def test_empty_room_stops_playing() -> None:
    steered = sandbox()
    steered.ask(Play(1))
    steered.room.members.clear()
    steered.play_until(lambda: not steered.room.playback.on, most=400)
    assert steered.room.active.simulation.now_us < 12_000_000
    assert steered.room.wait(steered.now) is None


def test_idle_room_needs_no_update() -> None:
    steered = manual()
    assert steered.room.wait(steered.now) is None
    steered.do({"timeout": "node1"})
    assert steered.room.wait(steered.now) is None


def test_frames_are_limited_to_thirty_per_second() -> None:
    steered = manual()
    for i in range(100):
        done: list[Any] = []
        steered.room.submit(room_do(i), done.append)
        steered.update(after=0.005)
    seconds = 100 * 0.005
    assert len(steered.told("frame")) <= seconds * 30 + 3
    steered.update(after=0.1)
    screen = Screen(manual().room.welcome(ClientRole.VIEWER, None))
    screen.take(message for message in steered.messages if message.name == "frame")
    assert screen.events["main"] == wire(steered.room.active.simulation)


def test_playback_continues_on_the_fork_after_a_command_in_the_past() -> None:
    steered = sandbox()
    screen = screen_of(steered)
    steered.ask(Play(5))
    steered.play_until(lambda: steered.room.active.simulation.now_us > 2_000_000)
    steered.do({"crash": "node2"}, "main", 40)
    fork = steered.room.active.simulation
    assert steered.room.playback.on
    at = fork.now_us
    assert at < 1_900_000
    steered.update(after=0.1)
    assert 0 < fork.now_us - at <= 600_000
    screen.take(steered.messages)
    assert screen.events["b1"] == wire(fork)


# Reconnecting


def test_reconnect_sends_only_missing_events() -> None:
    steered = manual()
    steered.do({"timeout": "node1"})
    held = steered.room.active.last
    steered.do({"settle": True})
    answer = steered.room.welcome(ClientRole.PRESENTER, HistoryPoint("main", held))
    assert answer["from"] == held + 1
    assert [event["seq"] for event in answer["events"].decode()] == list(
        range(held + 1, steered.room.active.last + 1)
    )
    assert steered.room.welcome(ClientRole.VIEWER, HistoryPoint("b7", held))["from"] == 1
    assert steered.room.welcome(ClientRole.VIEWER, HistoryPoint("main", 10**6))["from"] == 1
    assert steered.room.resync("main", held)["from"] == held + 1


def test_long_history_is_sent_as_a_snapshot() -> None:
    steered = sandbox(Limits(events_without_snapshot=200, events_after_snapshot=50))
    steered.ask(Play(10))
    steered.play_until(lambda: steered.room.active.last > 400)
    steered.ask(Pause())
    answer = steered.room.welcome(ClientRole.PRESENTER, None)
    last = steered.room.active.last
    assert answer["snapshot"]["seq"] == last - 50
    assert answer["snapshot"]["view"] == steered.room.active.simulation.view_at(last - 50)
    assert answer["from"] == last - 49
    assert len(answer["events"]) == 50
    assert "snapshot" not in steered.room.welcome(
        ClientRole.PRESENTER, HistoryPoint("main", last - 150)
    )


def test_welcome_ends_where_the_next_frame_begins() -> None:
    steered = sandbox()
    steered.ask(Play(10))
    steered.play_until(lambda: steered.room.active.last > 100)
    for _ in range(3):
        steered.room.submit(room_do(1), lambda _: None)
        steered.update(after=0.001)
    screen = screen_of(steered)
    steered.messages.clear()
    steered.update(after=1.0)
    screen.take(steered.messages)
    assert screen.events["main"] == wire(steered.room.active.simulation)


def test_only_the_presenter_receives_the_token() -> None:
    steered = manual()
    assert steered.room.welcome(ClientRole.PRESENTER, None)["token"] == "token"
    assert "token" not in steered.room.welcome(ClientRole.VIEWER, None)


def test_session_includes_sandbox_options() -> None:
    steered = sandbox(options={"leader_stickiness": True}, timing={"heartbeat": 40})
    assert steered.room.session["options"]["leader_stickiness"] is True
    assert steered.room.session["timing"]["heartbeat"] == 40_000


def test_earlier_events_are_paginated() -> None:
    limits = Limits(events_without_snapshot=200, events_after_snapshot=50, events_per_page=150)
    steered = sandbox(limits)
    steered.ask(Play(10))
    steered.play_until(lambda: steered.room.active.last > 400)
    steered.ask(Pause())
    branch = steered.room.active
    first, held = branch.last - 49, []
    while first > 1:
        part = branch.before(first, limits)
        events = part["events"].decode()
        assert 0 < len(events) <= 150
        first, held = events[0]["seq"], events + held
        if first > 1:
            assert part["snapshot"]["seq"] == first - 1
            assert part["snapshot"]["view"] == branch.simulation.view_at(first - 1)
    assert [event["seq"] for event in held] == list(range(1, branch.last - 49))
    assert branch.before(1, limits)["events"].decode() == []

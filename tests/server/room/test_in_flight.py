"""Playback stops, and commands are canceled, in a room that has too many messages in flight."""

import gc
from pathlib import Path
from typing import Any

import pytest

from raftviz import Simulation
from raftviz.engine import journal
from raftviz.engine.core.events import InFlightMessage
from raftviz.engine.core.gc import pause_gc
from raftviz.server.content.library import LessonLibrary
from raftviz.server.content.saved_session import start_saved
from raftviz.server.core.limits import Limits
from raftviz.server.wire.requests import Do, Play
from raftviz.utils.generators import finish
from tests.errors import is_error
from tests.server import storage_helpers
from tests.server.room_helpers import RoomHarness, manual, sandbox

LIMITS = Limits(messages_in_flight=20, command_messages_in_flight=40)
STRICT = Limits(command_messages_in_flight=3)
SLOW_NETWORK = {"network": {"latency": [60_000, 60_000]}}


def stopped(protocol: str = "raft") -> RoomHarness:
    """Return a room that has played until it reached the limit."""
    harness = sandbox(LIMITS, protocol=protocol)
    harness.do(SLOW_NETWORK)
    harness.request(Play(1))
    harness.play_until(lambda: not harness.room.playback.on, max_ticks=500)
    return harness


@pytest.mark.parametrize("protocol", ["raft", "multi-paxos", "zab"])
def test_playback_stops_until_the_messages_are_dropped(protocol: str) -> None:
    harness = stopped(protocol)
    assert [each["kind"] for each in harness.sent("notice")] == ["flight.limit"]
    assert harness.request(Play(1)).kind == "flight.limit"
    harness.do({"network": {"latency": "usual"}})
    harness.do({"drop": "all"})
    harness.request(Play(1))
    harness.update(after=1)
    assert harness.room.playback.on


def test_saved_run_above_the_limit_opens() -> None:
    harness = stopped()
    harness.do({"advance": 200})
    room = harness.room
    saved = room.save(None)["session"]
    limits = Limits(messages_in_flight=3, command_messages_in_flight=3)
    start = finish(start_saved(saved, LessonLibrary([]), limits, limits.total_events))
    assert start.branch.last == room.active.last


def test_commands_still_run_above_the_limit_of_playback() -> None:
    harness = stopped()
    harness.do({"step": 1})
    harness.do({"advance": 100})
    assert harness.request(Play(1)).kind == "flight.limit"


@pytest.mark.parametrize(
    "command",
    [
        {"advance": 500},
        {"step": 20},
        {"settle": True},
        {"run_until": {"committed": 1}},
        {"duel": ["node2", "node3"]},
    ],
    ids=lambda command: next(iter(command)),
)
def test_command_above_the_limit_is_rolled_back(command: dict[str, Any]) -> None:
    harness, untouched = (sandbox(STRICT, nodes=5) for _ in range(2))
    for each in (harness, untouched):
        each.do({"timeout": "node1"})
    assert is_error("flight.canceled")(harness.do_rejected(command))
    for each in (harness, untouched):
        each.do({"step": 1})
    assert harness.room.save(None) == untouched.room.save(None)
    assert harness.room.active.simulation.events == untouched.room.active.simulation.events


def test_command_may_reach_the_limit_but_not_exceed_it() -> None:
    harness = sandbox(Limits(command_messages_in_flight=4))
    harness.do(SLOW_NETWORK)
    harness.do({"step": 2})
    assert len(harness.room.active.simulation.live_cluster.flights) == 4
    assert is_error("flight.canceled")(harness.do_rejected({"step": 1}))


def test_command_that_starts_above_the_limit_may_deliver_messages() -> None:
    harness = manual(STRICT)
    for node in ("node1", "node2", "node3"):
        harness.do({"timeout": node})
    harness.do({"settle": True})
    assert not harness.room.active.simulation.live_cluster.flights


def test_canceled_command_in_the_past_leaves_no_branch() -> None:
    harness = stopped()
    branch = harness.room.active
    error = harness.do_rejected({"advance": 5000}, branch.id, branch.last - 1)
    assert is_error("flight.canceled")(error)
    assert list(harness.room.branches) == [branch]


@pytest.mark.slow
@pytest.mark.parametrize("events_back", [0, 1])
def test_canceled_commands_are_freed_without_the_garbage_collector(events_back: int) -> None:
    harness = stopped()
    branch = harness.room.active

    def messages_after_canceling() -> int:
        harness.do_rejected({"advance": 5000}, branch.id, branch.last - events_back)
        return sum(type(each) is InFlightMessage for each in gc.get_objects())

    with pause_gc():
        assert messages_after_canceling() == messages_after_canceling()


def test_stored_room_above_the_limit_opens_and_keeps_no_canceled_command(tmp_path: Path) -> None:
    first = storage_helpers.StoredRooms(tmp_path / "first", LessonLibrary([]))
    room = storage_helpers.sandbox(first)
    for command in (SLOW_NETWORK, {"advance": 2000}):
        first.request(room, Do(command, None))
    before = storage_helpers.observable_state(room)

    second = first.restart_after_kill(tmp_path / "second", command_messages_in_flight=3)
    room = second.load(room.id)
    assert is_error("flight.canceled")(second.request(room, Do({"advance": 2000}, None)))

    third = second.restart_after_kill(tmp_path / "third")
    assert storage_helpers.observable_state(third.load(room.id)) == before


def test_crowded_run_keeps_fewer_copies_of_its_messages(monkeypatch) -> None:
    monkeypatch.setattr(journal, "THINNING", ((5000, 16),))
    run = Simulation(nodes=9, timers="auto")
    run.do({"network": {"latency": [60_000, 60_000]}})
    run.do({"advance": 2000})
    seq, view = len(run.events), run.view_at(len(run.events))
    run.forget(keeping=0)
    assert all(each.cluster for each in run._journal.keyframes)
    run.do({"advance": 3000})
    run.forget(keeping=0)
    assert sum(each.cluster is not None for each in run._journal.keyframes) <= 3
    assert run.view_at(seq) == view

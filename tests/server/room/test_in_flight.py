"""Playback stops in a room that has too many messages in flight."""

import pytest

from raftviz import Simulation
from raftviz.engine import journal
from raftviz.server.content.library import LessonLibrary
from raftviz.server.content.saved_session import start_saved
from raftviz.server.core.limits import Limits
from raftviz.server.wire.requests import Play
from raftviz.utils.generators import finish
from tests.server.room_helpers import RoomHarness, sandbox

LIMITS = Limits(messages_in_flight=20)


def stopped(protocol: str = "raft") -> RoomHarness:
    """Return a room that has played until it reached the limit."""
    harness = sandbox(LIMITS, protocol=protocol)
    harness.do({"network": {"latency": [60_000, 60_000]}})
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
    room = stopped().room
    saved = room.save(None)["session"]
    start = finish(start_saved(saved, LessonLibrary([]), LIMITS, LIMITS.total_events))
    assert start.branch.last == room.active.last


def test_commands_still_run_above_the_limit() -> None:
    harness = stopped()
    harness.do({"step": 1})
    harness.do({"advance": 100})
    assert harness.request(Play(1)).kind == "flight.limit"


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

"""The sentence about the situation that a room computes for the caption."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from raftviz.engine.core.cluster import Cluster
from raftviz.server.room.diagnosis import DiagnosisCache
from raftviz.server.room.situations import SituationTracker, describe_situation
from raftviz.server.wire.requests import Do, Fork, HistoryPoint, Play
from raftviz.simulation import Simulation
from tests.server.room_helpers import RoomHarness, sandbox

PROTOCOLS = ("raft", "multi-paxos", "zab")


def situations(harness: RoomHarness) -> list[dict[str, Any]]:
    return [frame["situation"] for frame in harness.sent("frame") if "situation" in frame]


def play_a_second(harness: RoomHarness) -> None:
    simulation = harness.room.active.simulation
    end_us = simulation.now_us + 1_000_000
    harness.request(Play(0.5))
    harness.play_until(lambda: simulation.now_us >= end_us)


def count_calls(monkeypatch: pytest.MonkeyPatch, owner: type, name: str) -> list[object]:
    """Return a list that grows with each call of a method."""
    calls: list[object] = []
    method = getattr(owner, name)

    def counted(*arguments: Any, **options: Any) -> Any:
        calls.append(arguments)
        return method(*arguments, **options)

    monkeypatch.setattr(owner, name, counted)
    return calls


@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_playing_room_computes_one_sentence_per_change(
    protocol: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    harness = sandbox(protocol=protocol)
    harness.do({"advance": 2000})
    harness.messages.clear()
    calls = count_calls(monkeypatch, Simulation, "situation_phrase")
    play_a_second(harness)
    assert not calls
    harness.do({"write": {"key": "x", "value": 1}})
    play_a_second(harness)
    assert len(calls) == len(situations(harness)) == 1


@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_sentence_needs_no_trials_and_is_shared_by_a_class(
    protocol: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    harness = sandbox(protocol=protocol)
    for command in ({"advance": 1000}, {"crash": "leader"}, {"advance": 1000}):
        harness.do(command)
    branch, cache = harness.room.active, DiagnosisCache(lambda: 0, lambda _: None)
    copies = count_calls(monkeypatch, Cluster, "copy")  # Every trial runs on a copy.
    calls = count_calls(monkeypatch, Simulation, "situation_phrase")
    for _ in range(3):
        (wait,) = cache.explain(branch, branch.last, brief=True)["waits"]
    assert len(calls) == 1
    assert wait["say"] == describe_situation(branch.simulation, branch.last)
    assert not copies
    assert len(cache.explain(branch, branch.last)["waits"]) > 1
    assert copies


def test_frame_that_ends_in_a_change_has_no_sentence() -> None:
    harness = sandbox()
    harness.do({"advance": 1000})
    harness.do({"crash": "leader"})
    harness.messages.clear()
    harness.do({"run_until": {"leader": True, "within": 5000}})
    assert situations(harness) == []


def test_failed_diagnosis_does_not_stop_the_room(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(Simulation, "situation_phrase", lambda *_: 1 / 0)
    harness = sandbox()
    harness.do({"advance": 1000})
    assert [each["say"] for each in situations(harness)] == [None]


@pytest.mark.parametrize("reason", ["long backlog", "no diagnosis"])
def test_tracker_skips_a_branch_that_it_cannot_describe_cheaply(reason, monkeypatch) -> None:
    harness = sandbox()
    harness.do({"advance": 1000})
    branch = replace(harness.room.active, sent=0)
    assert SituationTracker().update(branch, branch.last)
    if reason == "long backlog":
        monkeypatch.setattr("raftviz.server.room.situations.RETAINED_EVENTS", 10)
    else:
        silent = replace(branch.simulation.description, explains_waits=False)
        monkeypatch.setattr(Simulation, "description", silent)
    assert SituationTracker().update(branch, branch.last) is None


def test_change_on_one_branch_does_not_make_another_steady() -> None:
    harness, tracker = sandbox(), SituationTracker()
    harness.do({"advance": 1000})
    quiet = replace(harness.room.active, sent=harness.room.active.last - 1)
    first_change = next(each for each in quiet.simulation.events if each.kind == "role_changed")
    tracker.update(replace(quiet, sent=0), first_change.seq)
    assert tracker.update(quiet, quiet.last) is None


@pytest.mark.parametrize("gap", [Do({"advance": 9000}), Fork(HistoryPoint("main", 60))])
def test_change_is_forgotten_after_a_long_run_or_on_another_branch(
    gap: Do | Fork, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("raftviz.server.room.situations.RETAINED_EVENTS", 1000)
    harness = sandbox()
    harness.do({"advance": 1000})
    harness.do({"crash": "leader"})
    harness.messages.clear()
    assert harness.request(gap)["ok"]
    harness.do({"advance": 1500})
    assert situations(harness) == []

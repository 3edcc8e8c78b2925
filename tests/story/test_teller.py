"""A teller is only a cache: where it starts, how it reads and what happens later do not matter."""

from __future__ import annotations

import random

import pytest

from raftviz import Simulation
from raftviz.course import lessons
from raftviz.engine.core.events import Event
from raftviz.explain.story import series, teller
from raftviz.i18n.catalogs import PLACEHOLDER
from tests.lessons.cached_runs import played
from tests.narrate.buggy_runs import all_buggy_runs
from tests.narrate.program_runs import unanswered_trace
from tests.narrate.stories import STORIES, run
from tests.story.runs import PROTOCOLS, elected, partition, write


def assert_readable(sim: Simulation) -> None:
    story = sim.story()
    for moment in story:
        assert moment.about <= moment.seq
        for lang in ("en", "zh"):
            assert not PLACEHOLDER.search(moment.localize(lang)), moment
    steps = [moment.seq for moment in story]
    assert steps == sorted(set(steps))


@pytest.mark.slow
@pytest.mark.parametrize("window", [150, teller.WINDOW])
@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_any_start_and_slicing_give_the_same_moments(
    protocol: str, window: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(teller, "WINDOW", window)
    for module in (series, teller):
        monkeypatch.setattr(module, "MEMORY", min(window, series.MEMORY))
    sim = partition(protocol)
    for command in ({"isolate": "node4"}, {"advance": 4000}, {"heal": True}, {"advance": 500}):
        sim.do(command)
    # Whether its return is told depends on a restart long before.
    for name in ("crash", "restart", "pause"):
        sim.do({name: "node2" if sim.leader != "node2" else "node5"})
    paused = sim.event_log[-1].node
    for command in ({"advance": 2000}, {"resume": paused}, {"advance": 200}):
        sim.do(command)
    story, last, dice = sim.story(), len(sim.event_log), random.Random(1)
    for start in (*dice.sample(range(last), 6), *(moment.seq - 1 for moment in story[-3:])):
        reader = sim.teller(start)
        ends = [*sorted(dice.choices(range(start, last), k=40)), last]
        read = [moment for end in ends for moment in reader.read(end)]
        assert read == [moment for moment in story if moment.seq > start]


@pytest.mark.slow
@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_fork_keeps_exactly_the_moments_up_to_it(protocol: str) -> None:
    sim = partition(protocol)
    story = sim.story()
    for moment in story[3:]:
        for at in {moment.about, moment.seq - 1, moment.seq}:
            fork, shared = sim.fork(at), [each for each in story if each.seq <= at]
            assert fork.story() == shared
            fork.do({"advance": 20})
            assert [each for each in fork.story() if each.seq <= at] == shared


def test_command_that_a_fork_cuts_short_has_no_moment() -> None:
    sim = Simulation(3)
    sim.do({"timeout": "node1"})
    story = sim.story()
    delivery = sim.do({"deliver": {"type": "RequestVote"}})
    second = [event for event in delivery if event.kind == "message_delivered"][1]
    fork = sim.fork(second.seq - 1)
    assert len(fork.event_log) < len(sim.event_log)
    assert fork.story() == story != sim.story()


def test_input_at_the_instant_of_a_command_does_not_move_its_moment() -> None:
    sim = Simulation(3, timing={"latency": [5, 5]})
    for command in ({"timeout": "node1"}, {"step": 1}, {"pause": "node1"}):
        sim.do(command)
    story = sim.story()
    assert sim.run_to(sim.now_us)
    assert sim.story() == story


def test_requests_that_waited_at_a_paused_node_have_their_own_steps() -> None:
    sim = elected()
    sim.do({"pause": "leader"})
    write(sim, "x", 1, 0, client="a")
    write(sim, "y", 2, 0, client="b")
    sim.do({"resume": "leader"})
    sim.run_to(sim.now_us)
    assert [moment.kind for moment in sim.story()[-2:]] == ["append", "append"]


def test_heartbeats_are_not_serialized(monkeypatch: pytest.MonkeyPatch) -> None:
    sim = elected()
    write(sim, "x", 1)
    reader = sim.teller(len(sim.event_log))
    reader.read(len(sim.event_log))
    sim.run_to(sim.now_us + 500_000)
    monkeypatch.delattr(Event, "data")
    monkeypatch.delattr(Event, "changes")
    assert reader.read(len(sim.event_log)) == []


def test_imported_trace_is_told_without_the_protocols_reasons() -> None:
    story = unanswered_trace().story()
    assert story
    assert {moment.kind for moment in story} == {"event"}


@pytest.mark.slow
def test_every_lesson_and_sample_run_is_told_in_both_languages() -> None:
    runs = [played(name).simulation for name in lessons.ORDER]
    for sim in (*runs, *map(run, STORIES), *all_buggy_runs()):
        assert_readable(sim)

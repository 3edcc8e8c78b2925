"""A teller is only a cache: where it starts, how it reads and what happens later do not matter."""

import random

import pytest

from raftviz import Simulation
from raftviz.course import lessons
from raftviz.engine.core.events import Event
from raftviz.explain.story import series, teller
from raftviz.i18n.catalogs import PLACEHOLDER
from tests.campaigns import campaign
from tests.lessons.cached_runs import played
from tests.narrate.buggy_runs import all_buggy_runs
from tests.narrate.program_runs import unanswered_trace
from tests.narrate.stories import STORIES, run
from tests.story.runs import PROTOCOLS, after, claims, elected, partition, write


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


def revived_entry() -> Simulation:
    """Return a run in which node2 and node3 have x=1, and node2 gets y=2 after its loss."""
    sim = Simulation(7, options={"heartbeat_interval": 10}, timing={"latency": [5, 5]})
    after(sim, {"timeout": "node1"}, {"settle": True})
    sim.do({"partition": [sim.node_ids[:3], sim.node_ids[3:]]})
    write(sim, "x", 1, 30)
    write(sim, "y", 2, 0)
    after(sim, {"drop": {"to": "node3"}}, {"delay": {"messages": {"to": "node2"}, "by": 200}})
    after(sim, {"timeout": "node4"}, 30)
    for value in (3, 4):
        write(sim, "z", value, 30, to="node4", client="b")
    after(sim, {"heal": ["node4", "node1"]}, {"heartbeat": "node4"}, 150)
    return sim


def test_entry_that_replaces_a_surviving_one_is_not_told_as_missed() -> None:
    loss = next(each for each in revived_entry().story() if each.kind == "lost")
    assert "replace" in claims(loss)
    assert "received" not in claims(loss)


@pytest.mark.slow
def test_late_teller_knows_the_revival_behind_an_earlier_removal() -> None:
    sim = revived_entry()
    for node, ms in (("node2", 1150), ("node3", 2100)):
        sim.do({"heal": [node, "node4"]})
        sim.do({"link": {"from": "node4", "to": node, "latency": [ms, ms]}})
        sim.do({"clock": {"node": node, "rate": 0.1}})
    after(sim, {"option": {"timers": "auto"}}, 2150)
    story = sim.story()
    revival = next(each.seq for each in story if "revived" in claims(each))
    *_, first, second = (each.seq for each in sim.event_log if each.kind == "log_truncated")
    # Each event is within the window of the next, but the revival is long before the last.
    assert max(first - revival, second - first) < teller.WINDOW
    assert sim.event_log.journal.until(second - teller.WINDOW - series.MEMORY)[-1].seq > revival
    assert claims(story[-1])["replace"]["nodes"] == ["node2", "node3"]
    assert sim.teller(second).read(len(sim.event_log)) == story[-1:]


@pytest.mark.slow
@pytest.mark.parametrize("protocol", campaign(PROTOCOLS))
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


def test_switch_to_manual_timers_and_back_is_told_but_starting_them_is_not() -> None:
    sim = Simulation(3, 1)
    for mode in ("auto", "manual", "manual", "auto"):
        sim.do({"option": {"timers": mode}})
    assert [moment.localize("en") for moment in sim.story()] == [
        "Timers now expire only on command.",
        "Timers now expire as time passes.",
    ]

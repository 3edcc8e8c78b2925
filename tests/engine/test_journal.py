"""The journal: events record every state change, any moment can be restored, and forks are
isolated.
"""

import pickle

import pytest

from raftviz import Error, Simulation
from raftviz.engine import journal
from raftviz.engine.changes import copy_view, empty_view, put
from raftviz.errors import CommandError, LimitError
from tests.campaigns import swept
from tests.engine.runs import (
    STORM,
    UPHEAVAL,
    dump,
    fold,
    storm,
    two_leaders_of_one_term,
    upheaval,
    upheaval_cluster,
)
from tests.errors import is_error


@pytest.fixture(autouse=True)
def frequent_keyframes(monkeypatch):
    """Take keyframes often enough that tests replay from many different positions."""
    monkeypatch.setattr(journal, "KEYFRAME_EVENTS", 40)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("sim", "commands"),
    [
        pytest.param(Simulation(5, seed=3, timers="auto"), STORM, id="storm"),
        pytest.param(upheaval_cluster(), UPHEAVAL, id="upheaval"),
    ],
)
def test_applying_all_changes_reproduces_current_view(sim, commands):
    view = empty_view()
    for command in commands:
        try:
            new = sim.do(command)
        except Error:
            continue
        fold(new if view["seq"] else sim.events, view)
        assert {**view, "time": sim.now_us} == sim.view(), command


@pytest.mark.slow
@pytest.mark.parametrize("run", [storm, upheaval])
def test_undoing_all_changes_gives_empty_view(run):
    sim = run()
    view = fold(sim.events)
    for event in reversed(sim.events):
        for path, old, _ in reversed(event.changes):
            put(view, path, copy_view(old))
    assert {**view, "time": 0, "seq": 0} == empty_view()


@pytest.mark.parametrize("run", [storm, upheaval])
def test_events_are_ordered_and_caused_by_commands(run):
    sim = run()
    assert [event.seq for event in sim.events] == list(range(1, len(sim.events) + 1))
    times = [event.time for event in sim.events]
    assert times == sorted(times)
    for event in sim.events:
        if event.cause is None:
            assert event.kind == "command"
        else:
            assert 1 <= event.cause < event.seq
    roots = {1: 1}
    for event in sim.events:
        roots[event.seq] = event.seq if event.cause is None else roots[event.cause]
    assert {sim.events[root - 1].kind for root in roots.values()} == {"command"}


def test_view_at_matches_replayed_changes():
    sim = storm(upto=9)
    view = empty_view()
    for event in sim.events:
        fold([event], view)
        if event.seq % 7 == 0:
            assert sim.view_at(event.seq) == view
    assert sim.view_at(0) == empty_view()
    assert {**sim.view_at(len(sim.events)), "time": sim.now_us} == sim.view()


def test_run_to_stops_at_violation():
    sim = two_leaders_of_one_term()
    assert "Election Safety" in [event.data["property"] for event in sim.violations]
    again = Simulation(3, seed=1, options={"bugs": ["vote-twice"]})
    for order in sim.command_log[:3]:
        again.do(order["command"])
    events = again.run_to(1_000_000)
    (violation,) = (event for event in events if event.kind == "invariant_violated")
    assert violation.time == again.now_us < 1_000_000, "the run stops at the time of the violation"
    again.run_to(1_000_000)
    while again.now_us < 1_000_000:
        again.run_to(1_000_000)
    assert again.command_log[-1]["run_to"] == 1_000_000, "the run can be resumed"


class TestForget:
    """Evicted events are regenerated identically."""

    @pytest.mark.slow
    @pytest.mark.parametrize("run", [storm, upheaval, two_leaders_of_one_term])
    @pytest.mark.parametrize("retained", [0, 12])
    def test_evicted_events_remain_accessible(self, monkeypatch, run, retained):
        monkeypatch.setattr(journal, "EXTRA_KEYFRAME_EVENTS", 10)
        monkeypatch.setattr(journal, "MAX_CACHED_BLOCKS", 2)
        sim, other = run(), run()
        whole, violation_seqs = dump(sim), [event.seq for event in sim.violations]
        sim.forget(retained)
        assert any(keyframe.events is None for keyframe in sim._journal.keyframes)
        assert dump(sim) == whole
        assert [event.seq for event in sim.violations] == violation_seqs
        for seq in range(1, len(whole), len(whole) // 7):
            assert sim.events[seq - 1].to_json() == whole[seq - 1]
            assert sim.view_at(seq) == other.view_at(seq)
            assert dump(sim.fork(at=seq)) == whole[:seq]

    @pytest.mark.slow
    @pytest.mark.parametrize("run", [storm, upheaval])
    def test_events_compare_equal_and_behave_like_list_after_eviction(self, run):
        sim = run()
        events = list(sim.events)
        sim.forget()
        assert sim.events == events == run().events
        assert events[50] in sim.events and events[50] != events[51]
        assert sim.events.copy() == events
        assert events[:5] + sim.events == [*events[:5], *events]
        assert pickle.loads(pickle.dumps(sim.events)) == events

    def test_run_continues_across_repeated_evictions(self):
        sim, other = (Simulation(5, seed=3, timers="auto") for _ in range(2))
        for _ in range(20):
            sim.do({"advance": 100})
            other.do({"advance": 100})
            sim.forget()
        with pytest.raises(Error):
            sim.run_to(sim.now_us + 10_000_000, max_events=200)
        sim.forget()
        sim.do({"advance": 500})
        other.do({"advance": 500})
        assert dump(sim) == dump(other)
        assert [event.seq for event in sim.events[-5:]] == list(
            range(len(sim.events) - 4, len(sim.events) + 1)
        )


class TestFork:
    @pytest.mark.slow
    @pytest.mark.parametrize(("run", "upto", "every"), [(storm, 8, 5), (upheaval, None, 151)])
    def test_fork_at_any_event_matches_view_at(self, run, upto, every):
        sim = run(upto=upto)
        whole = dump(sim)
        for seq in range(1, len(sim.events) + 1, every):
            fork = sim.fork(at=seq)
            assert len(fork.events) == seq
            assert dump(fork) == whole[:seq]
            view = fork.view()
            assert {**view, "time": 0} == {**sim.view_at(seq), "time": 0}

    def test_fork_continues_like_original(self):
        """Forking mid-command and running to the same time produces the same events."""
        sim = Simulation(3, seed=5, timers="auto")
        sim.do({"advance": 900})
        whole = dump(sim)
        (command,) = (event.seq for event in sim.events[1:] if event.kind == "command")
        for seq in range(command, len(whole), 11):
            fork = sim.fork(at=seq)
            fork.run_to(sim.now_us)
            assert dump(fork) == whole

    @pytest.mark.parametrize("step", [23, swept(1)])
    def test_fork_survives_pickling_at_any_event(self, step):
        """A fork can be saved even if it was taken in the middle of a long command."""
        sim = Simulation(3, seed=5, timers="auto")
        sim.do({"advance": 2000})
        whole = dump(sim)
        (command,) = (event.seq for event in sim.events[1:] if event.kind == "command")
        for seq in range(command, len(sim.events), step):
            fork = sim.fork(at=seq)
            again = pickle.loads(pickle.dumps(fork))
            assert (dump(again), again.now_us) == (whole[:seq], fork.now_us), seq

    def test_fork_starts_at_time_of_its_event(self, monkeypatch):
        """This holds even after an extra keyframe within the same command."""
        monkeypatch.setattr(journal, "KEYFRAME_EVENTS", 1000)
        monkeypatch.setattr(journal, "EXTRA_KEYFRAME_EVENTS", 10)
        sim = Simulation(3, seed=5, timers="auto")
        sim.do({"advance": 300})
        for event in sim.events[-10:-1]:
            assert sim.fork(at=event.seq).now_us == event.time

    @pytest.mark.parametrize("at", [1, 2])
    def test_fork_at_start_of_long_run_matches_fresh_run(self, at):
        sim = Simulation(3, seed=5, timers="auto")
        sim.do({"advance": 900})
        assert len(sim.events) > 2 * journal.KEYFRAME_EVENTS
        fork, fresh = sim.fork(at=at), Simulation(3, seed=5, timers="auto")
        for each in (fork, fresh):
            each.run_to(500_000)
        assert dump(fork) == dump(fresh)
        assert fork.command_log == [{"run_to": 500_000}]
        assert dump(fork.fork(at=at)) == dump(fresh)[:at]

    @pytest.mark.slow
    def test_fork_at_keyframe_has_complete_command_log(self):
        sim = upheaval(upto=20)
        whole = dump(sim)
        for keyframe in sim._journal.keyframes[1:]:
            fork = sim.fork(at=keyframe.seq)
            assert dump(pickle.loads(pickle.dumps(fork))) == whole[: keyframe.seq]

    def test_fork_and_original_are_independent(self):
        sim = storm(upto=6)
        before, view = dump(sim), sim.view()
        fork = sim.fork()
        fork.do({"crash": "node4"})
        fork.do({"write": {"key": "z", "value": 9, "to": "node5"}})
        fork.do({"advance": 500})
        assert (dump(sim), sim.view()) == (before, view)
        sim.do({"advance": 500})
        assert dump(sim.fork()) == dump(sim)

    def test_fork_of_fork_matches_its_parent(self):
        sim = storm(upto=8)
        first = sim.fork(at=len(sim.events) * 2 // 3)
        first.do({"advance": 100})
        second = first.fork(at=len(first.events) - 5)
        assert dump(second) == dump(first)[: len(second.events)]
        third = second.fork()
        assert dump(third) == dump(second)
        second.do({"advance": 333})
        third.do({"advance": 333})
        assert dump(third) == dump(second)

    def test_fork_reports_same_violations_as_original(self):
        sim = two_leaders_of_one_term()
        whole = dump(sim)
        seqs = [event.seq for event in sim.violations]
        assert seqs
        for seq in range(1, len(whole) + 1):
            fork = sim.fork(at=seq)
            assert dump(fork) == whole[:seq]
            assert [event.seq for event in fork.violations] == [s for s in seqs if s <= seq]
        late = sim.fork(at=len(whole) - 3)
        late.run_to(sim.now_us)
        assert dump(late) == whole

    @pytest.mark.parametrize("at", [0, -1, 10**6, "3", 1.5, True])
    def test_fork_at_invalid_event_is_rejected(self, at):
        with pytest.raises(CommandError, match=r"event \S+ does not exist"):
            storm(upto=1).fork(at=at)


class TestAtomicity:
    @pytest.mark.parametrize(
        "command",
        [
            {"run_until": {"leader": "node1", "committed": 99, "within": 2000}},
            {"step": 10_000},
            {"crash": "node9"},
            {"deliver": {"type": "AppendEntries", "term": 77}},
            {"option": {"leader_stickiness": True, "nonsense": 1}},
            {"partition": [["node1"], ["node1", "node2"]]},
        ],
    )
    @pytest.mark.parametrize("withheld", [False, True])
    def test_failed_command_changes_nothing(self, command, withheld):
        sim = Simulation(3, seed=2, timers="auto", max_events=3000)
        sim.do({"advance": 400})
        if withheld:
            sim = sim.fork(at=next(e.seq for e in sim.events if e.kind == "term_changed"))
        twin = sim.fork()
        before, view, log = dump(sim), sim.view(), sim.command_log
        with pytest.raises(Error):
            sim.do(command)
        assert (dump(sim), sim.view(), sim.command_log) == (before, view, log)
        sim.do({"advance": 300})
        twin.do({"advance": 300})
        assert dump(sim) == dump(twin), "the failed command has no later effect"

    def test_failed_command_rolls_back_time_on_paused_node(self):
        """Inputs queue at a paused node without emitting events, and must still be rolled back."""
        sim = Simulation(1, seed=2, timers="auto")
        sim.do({"pause": "node1"})
        for wanted in ({"step": 5}, {"run_until": {"leader": True}}):
            before = sim.fork()
            with pytest.raises(Error):
                sim.do(wanted)
            assert sim.now_us == before.now_us == 0
        sim.do({"advance": 500})
        at = sim.fork().events[-1].seq
        fork = sim.fork(at=at)
        for one in (sim, fork):
            one.run_to(500_000)
            one.do({"resume": "node1"})
            one.do({"step": 1})
        assert dump(fork) == dump(sim)

    def test_events_per_command_are_limited(self):
        sim = Simulation(3, seed=2, timers="auto", max_events=500)
        with pytest.raises(LimitError, check=is_error("events.command")):
            sim.do({"advance": 60_000})
        assert len(sim.events) < 10
        with pytest.raises(LimitError):
            sim.run_to(60_000_000, max_events=200)
        assert len(sim.events) < 10 and sim.now_us == 0

    def test_run_to_emits_no_command_event_and_is_logged_once(self):
        sim = Simulation(3, seed=2, timers="auto")
        for time_us in range(33_000, 400_000, 33_000):
            assert all(event.kind != "command" for event in sim.run_to(time_us))
        assert sim.command_log == [{"run_to": 396_000}]
        assert dump(sim.fork(at=len(sim.events) - 3)) == dump(sim)[:-3]
        with pytest.raises(CommandError, check=is_error("time")):
            sim.run_to(1)

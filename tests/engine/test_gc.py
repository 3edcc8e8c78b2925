"""The engine's settings for the cyclic garbage collector."""

import gc
import weakref
from collections.abc import Iterator

import pytest

from raftviz import Simulation
from raftviz.engine.core.gc import pause_gc, reduce_gc_frequency


@pytest.fixture(autouse=True)
def restore_settings() -> Iterator[None]:
    thresholds = gc.get_threshold()
    yield
    gc.set_threshold(*thresholds)
    gc.enable()


def test_only_the_outermost_pause_enables_the_collector() -> None:
    with pause_gc():
        with pause_gc():
            pass
        assert not gc.isenabled()
    assert gc.isenabled()


def test_a_long_run_triggers_no_full_collection() -> None:
    sim = Simulation(nodes=5, timers="auto")
    sim.run_to(10_000_000)
    gc.collect()
    gc.set_threshold(700, 1, 1)
    before = [each["collections"] for each in gc.get_stats()]
    for _ in range(40):
        sim.run_to(sim.now_us + 500_000)
    young, middle, full = (each["collections"] - n for each, n in zip(gc.get_stats(), before))
    assert middle > 10 and young == full == 0


@pytest.mark.parametrize("disable", [gc.disable, lambda: gc.set_threshold(0)])
def test_a_disabled_collector_stays_idle(disable) -> None:
    gc.set_threshold(700, 10, 10)
    disable()
    before = gc.get_stats()
    Simulation(nodes=5, timers="auto").run_to(10_000_000)
    assert gc.get_stats() == before


def test_a_new_fork_leaves_collections_to_python() -> None:
    parent = Simulation(nodes=5, timers="auto")
    parent.run_to(10_000_000)
    fork = parent.fork()
    gc.set_threshold(700, 10, 10)
    youngest = gc.get_stats()[0]["collections"]
    fork.run_to(14_000_000)
    assert gc.get_stats()[0]["collections"] > youngest


def test_the_server_settings_collect_new_garbage_in_one_pass(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(gc, "freeze", lambda: None)
    monkeypatch.setattr(gc, "collect", lambda: 0)
    reduce_gc_frequency()
    gc.disable()
    abandoned = weakref.ref(Simulation())
    youngest = gc.get_stats()[0]["collections"]
    gc.enable()
    assert [[] for _ in range(50_000)]
    assert abandoned() is None
    assert gc.get_stats()[0]["collections"] == youngest


def test_a_released_simulation_is_freed_without_the_collector() -> None:
    with pause_gc():
        sim = Simulation()
        sim.do({"timeout": "node1"})
        sim.release()
        released = weakref.ref(sim)
        del sim
        assert released() is None

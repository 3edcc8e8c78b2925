"""Benchmark of the engine's message throughput and memory per event, with all events recorded."""

from __future__ import annotations

import gc
import time
import tracemalloc
from collections.abc import Iterator
from unittest.mock import patch

from bench.report import Better, Measurement
from raftviz import Simulation
from raftviz.checks import Monitor
from raftviz.engine.core import gc as engine_gc
from raftviz.protocols.command_types import Command

SECONDS = 60
WRITE_EVERY_MS = 100
TIMING = {"election_timeout": [150, 300], "heartbeat": 50, "latency": [10, 15]}
ELECT: Command = {"run_until": {"leader": True, "within": 5_000}}


def write_command(key: str, value: int) -> Command:
    """Return a command that makes the benchmark's client set `key` to `value`."""
    return {"write": {"key": key, "value": value, "client": "c1"}}


def busy_minute() -> Simulation:
    """Simulate five nodes for one virtual minute of steady writes, and return the simulation."""
    run = Simulation(nodes=5, seed=1, timers="auto", timing=TIMING)
    run.do(ELECT)
    for number in range(SECONDS * 1000 // WRITE_EVERY_MS):
        run.do(write_command(f"key{number % 10}", number))
        run.run_to(run.now_us + WRITE_EVERY_MS * 1000)
    assert not run.violations
    return run


def _seconds(repeats: int) -> float:
    """Return the lowest CPU time, in seconds, among `repeats` runs of the one-minute workload."""
    durations = []
    for _ in range(repeats):
        start_time = time.process_time()
        busy_minute()
        durations.append(time.process_time() - start_time)
    return min(durations)


def _bytes_per_event() -> float:
    gc.collect()
    tracemalloc.start()
    run = busy_minute()
    gc.collect()
    weight, _ = tracemalloc.get_traced_memory()
    tracemalloc.stop()
    return weight / len(run.events)


def measure(repeats: int = 5) -> Iterator[Measurement]:
    """Yield the engine's single-core throughput (best of `repeats` runs) and its memory per event.

    Garbage collection is configured as in the server.
    """
    engine_gc.reduce_gc_frequency()
    run = busy_minute()
    delivered = sum(event.kind == "message_delivered" for event in run.events)
    seconds = _seconds(repeats)
    with patch.object(Monitor, "observe", lambda monitor, event: ()):
        unchecked = _seconds(repeats)
    yield Measurement(
        "message throughput with the journal and checks",
        delivered / seconds,
        "/s",
        45_000,
        Better.HIGHER,
    )
    yield Measurement("… without the checks", delivered / unchecked, "/s", 60_000, Better.HIGHER)
    yield Measurement("… time spent in the checks", 100 * (1 - unchecked / seconds), "%")
    yield Measurement("… events in the run", len(run.events), "")
    yield Measurement("memory per event", _bytes_per_event(), "bytes", 600)

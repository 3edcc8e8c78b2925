"""The simulator's event rate under Pyodide, as a static site runs it."""

import sys
import time
from pathlib import Path

from bench import workloads
from bench.server import ROOT
from bench.workloads import busy_minute

sys.path.insert(0, str(ROOT / "scripts"))
from run_pyodide import evaluate


def events_per_second(repeats: int) -> float:
    """Return the best event rate of `repeats` busy minutes, in wall time: Pyodide has no CPU clock."""
    rates = []
    for _ in range(repeats):
        start = time.perf_counter()
        events = len(busy_minute().event_log)
        rates.append(events / (time.perf_counter() - start))
    return max(rates)


def event_rates(engine: Path, repeats: int = 5) -> tuple[float, float]:
    """Return the events per second in a site's `engine` folder under Node, and in this process."""
    names = ("WRITES", "WRITE_EVERY_MS", "TIMING", "ELECT")
    constants = [f"{name} = {getattr(workloads, name)!r}" for name in names]
    under_pyodide = evaluate(
        engine,
        f"events_per_second({repeats})",
        "import time; from raftviz import Simulation",
        *constants,
        workloads.write_command,
        busy_minute,
        events_per_second,
    )
    return under_pyodide, events_per_second(repeats)

"""Benchmark runner: `python -m bench [NAME ...]`, where each name is a key of `PARTS`."""

from __future__ import annotations

import os
import sys
from collections.abc import Callable, Iterator

from bench import browser, bugs, classroom, engine, growth, lab, sharing, sizing, stalls, storms
from bench.report import Growth, Measurement, growth_table, table

PARTS: dict[str, Callable[[], Iterator[Measurement | Growth]]] = {
    "growth": growth.measure,  # First, because it measures this process's memory.
    "engine": engine.measure,
    "classroom": classroom.measure,
    "sharing": sharing.measure,
    "sizing": sizing.measure,
    "stalls": stalls.measure,
    "mistakes": bugs.measure,
    "storms": storms.measure,
    "lab": lab.measure,
    "browser": browser.measure,
}


def _load_warning() -> str | None:
    """Return a warning if the machine's load is high enough to inflate timings, or else None."""
    if not hasattr(os, "getloadavg"):
        return None
    load, cores = os.getloadavg()[0], os.cpu_count() or 1
    if load < cores / 2:
        return None
    return f"The machine is busy (load {load:.1f} on {cores} cores): timings may be inflated."


def main(wanted: list[str]) -> int:
    """Run the named benchmarks (all by default), print the results, and return the exit code."""
    unknown = [name for name in wanted if name not in PARTS]
    if unknown:
        print(f"unknown benchmark {unknown[0]}; choose from {', '.join(PARTS)}", file=sys.stderr)
        return 2
    busy = _load_warning()
    found: list[Measurement | Growth] = []
    for name in wanted or PARTS:
        found += PARTS[name]()
    growths = [each for each in found if isinstance(each, Growth)]
    print(table([each.at_largest_size() if isinstance(each, Growth) else each for each in found]))
    if growths:
        print(f"\n{growth_table(growths)}")
    if busy:
        print(busy)
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))

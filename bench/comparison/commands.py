"""Comparisons of the CPU time of whole commands, including the interpreter's startup."""

import json
import tempfile
from collections.abc import Iterator
from pathlib import Path

from bench.comparison.results import Metric, Result
from bench.comparison.versions import Pair, Version
from bench.server import ROOT

# These ratios leave 35% and 60% of the CPU time that 0.15.0 takes.
EXPORT_RATIO = 2.86
LIBRARY_RATIO = 1.67

LESSON_STEPS = 50

TIMED_COMMAND = (
    "import sys, time; from raftviz.cli import main; "
    "code = main(sys.argv[1:]); print(time.process_time()); sys.exit(code)"
)


WITHOUT_ENGINE = "import os; os.environ['RAFTVIZ_ENGINE'] = 'no'; "
"""Does what `export --no-engine` does, in a way that older versions accept. `lecture` covers the engine."""


def _compare_command(pair: Pair, metric: Metric, *arguments: str) -> Iterator[Result]:
    """Compare the CPU seconds of `raftviz` with these arguments."""

    def sample(version: Version) -> list[float]:
        return [
            float(version.python("-c", WITHOUT_ENGINE + TIMED_COMMAND, *arguments).splitlines()[-1])
        ]

    return pair.compare_cpu([metric], sample, rounds=3)


def _write_lesson(folder: str) -> str:
    """Write a lesson in which five nodes elect a leader and then get one write per step."""
    writes = [{"write": f"x={number}"} for number in range(1, LESSON_STEPS)]
    lesson = {
        "id": "writes",
        "title": "Many writes",
        "summary": "The leader replicates one write in each step.",
        "cluster": {"nodes": 5},
        "steps": [{"elect": "node1"}, *writes],
    }
    file = Path(folder, "writes.yaml")
    file.write_text(json.dumps(lesson, indent=1), "utf-8")
    return str(file)


def _save_run(pair: Pair, folder: str, writes: int) -> str:
    """Let the baseline save a run of five nodes with automatic timers, so that both can open it."""
    file = str(Path(folder, "run.json"))
    pair.baseline.python(str(ROOT / "bench/workloads.py"), "save", file, str(writes))
    return file


def export(pair: Pair) -> Iterator[Result]:
    """Compare `raftviz export` of a long lesson and of a saved run."""
    with tempfile.TemporaryDirectory() as folder:
        sources = {
            f"`export` of a lesson with {LESSON_STEPS} steps": _write_lesson(folder),
            "`export` of a run with 100 writes": _save_run(pair, folder, writes=100),
        }
        for name, file in sources.items():
            metric = Metric(name, "s", min_ratio=EXPORT_RATIO)
            yield from _compare_command(pair, metric, "export", file, "-o", "-")


def list_lessons(pair: Pair) -> Iterator[Result]:
    """Compare `raftviz lessons`."""
    return _compare_command(pair, Metric("`lessons`", "s", min_ratio=LIBRARY_RATIO), "lessons")


def record(pair: Pair) -> Iterator[Result]:
    """Compare `raftviz record` of a short saved run."""
    metric = Metric("`record` of a run with 10 writes", "s", min_ratio=LIBRARY_RATIO)
    with tempfile.TemporaryDirectory() as folder:
        file = _save_run(pair, folder, writes=10)
        yield from _compare_command(pair, metric, "record", file, "-o", "-")

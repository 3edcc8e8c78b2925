"""Randomized fault tests, with many more runs than the test suite has time for."""

from __future__ import annotations

import os
import re
import subprocess
import sys
from collections.abc import Iterator

from bench.report import Better, Measurement

RUNS = 1000
STORMS = {"Paxos": "tests/paxos/test_storms.py", "ZAB": "tests/zab/test_storms.py"}


def _run_storms(file: str) -> tuple[int, int]:
    """Run the randomized fault tests in `file`, and return the passed and total counts."""
    environment = {**os.environ, "RAFTVIZ_STORMS": str(RUNS)}
    command = [sys.executable, "-m", "pytest", "-q", "-p", "no:cacheprovider", file]
    output = subprocess.run(
        command, env=environment, capture_output=True, text=True, check=False
    ).stdout
    passed, failed = (
        int(found[1]) if (found := re.search(rf"(\d+) {word}", output)) else 0
        for word in ("passed", "failed")
    )
    return passed, passed + failed


def measure() -> Iterator[Measurement]:
    """Yield the number of randomized fault runs that each protocol passes."""
    for protocol, file in STORMS.items():
        passed, total = _run_storms(file)
        yield Measurement(
            f"random runs without a violation, {protocol}", passed, "", total or RUNS, Better.HIGHER
        )

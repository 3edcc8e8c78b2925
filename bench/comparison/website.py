"""Comparison of a website's first command, in each version's engine under Node."""

from __future__ import annotations

import json
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path

from bench.comparison.results import SAME_CPU_TIME, Metric, Result
from bench.comparison.versions import Pair, Version
from raftviz.site import tools

WRITE_ENGINE = """
import pathlib, sys
from raftviz.site.engine import write_engine
write_engine(pathlib.Path(sys.argv[1]))
"""

# Makes the calls that a sandbox's page makes. Pyodide has no CPU clock, so it reads Node's.
FIRST_COMMAND = """
import json, sys
from js import process
from raftviz.server.single_user import Host

host = Host(lambda _: None, "{}")
sandbox = json.loads(host.sandbox("seed=1"))["sandbox"]
for name, message in [
    ("open", {"protocol": 1, "sandbox": sandbox}),
    ("do", {"command": {"timeout": "node1"}}),
]:
    assert json.loads(host.handle(name, json.dumps(message)))["ok"]
    host.tick()
usage = process.cpuUsage()
all_threads = main_thread = (usage.user + usage.system) / 1000
if process.platform == "linux":
    schedule = process.getBuiltinModule("fs").readFileSync("/proc/thread-self/schedstat", "utf8")
    main_thread = int(schedule.split()[0]) / 1e6
modules = [name for name in sys.modules if name.startswith("raftviz")]
json.dumps([main_thread, all_threads, len(modules)])
"""


def first_command(pair: Pair) -> Iterator[Result]:
    """Compare the CPU time from starting Node until a sandbox has run a command.

    A user waits only for the main thread. Except on Linux, its figure includes the other threads.
    """
    metrics = [
        Metric("a website's first command, without downloads", "ms", min_ratio=SAME_CPU_TIME),
        Metric("… with the threads that optimize WebAssembly", "ms"),
        Metric("… modules of raftviz imported"),
    ]
    with tempfile.TemporaryDirectory() as folder:
        engines = {each: str(Path(folder, str(n))) for n, each in enumerate(pair.versions)}
        for version, engine in engines.items():
            version.python("-c", WRITE_ENGINE, engine)

        def sample(version: Version) -> list[float]:
            script = str(version.root / "scripts/run_pyodide.mjs")
            command = [*tools.node(), script, engines[version]]
            output = subprocess.check_output(command, input=FIRST_COMMAND, text=True)
            values: list[float] = json.loads(output)
            return values

        return pair.compare_cpu(metrics, sample, rounds=7)

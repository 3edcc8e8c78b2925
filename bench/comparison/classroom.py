"""Comparison of the server's CPU time while a class watches a playing sandbox."""

from __future__ import annotations

import asyncio
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

from bench.comparison.results import Metric, Result
from bench.comparison.rooms import SANDBOX
from bench.comparison.versions import Pair, Version
from bench.crowd import connect_viewers
from bench.server import LocalServer
from raftviz.protocols.command_types import Command

VIEWERS = 25
RATES = (0.05, 0.5)
"""The sandbox's default speed, and a fast one."""
SECONDS_PER_COMMAND = 5
COMMANDS: tuple[Command, ...] = (
    {"write": {"key": "x", "value": 1}},
    {"partition": [["node1", "node2"], ["node3", "node4", "node5"]]},
    {"write": {"key": "y", "value": 2, "to": "node3"}},
    {"heal": True},
)


def _cpu_seconds(server: LocalServer) -> float:
    """Return the server's CPU time. The clock ticks in `/proc/PID/stat` are too coarse."""
    threads = Path(f"/proc/{server.process.pid}/task").glob("*/schedstat")
    return sum(int(each.read_text().split()[0]) for each in threads) / 1e9


def _play_request(version: Version, rate: float) -> dict[str, object]:
    """Return what the version's page sends. Since 0.8.0, its default speed is Narrated."""
    narrates = rate == RATES[0] and (version.root / "raftviz/story/pace.py").exists()
    return {"rate": rate, "narrated": True} if narrates else {"rate": rate}


async def _teach(server: LocalServer, play: dict[str, object]) -> float:
    """Play `COMMANDS` to a class, and return the server's CPU usage in percent of a core."""
    (teacher,) = await connect_viewers(server.url, 1, lambda _: asyncio.sleep(0))
    room = await teacher.request("open", {"protocol": 1, **SANDBOX})
    enter = {"protocol": 1, "room": room["room"], "packed": True, "frames": True}
    viewers = await connect_viewers(server.url, VIEWERS, lambda each: each.request("open", enter))
    await teacher.do({"advance": 1000})
    await teacher.request("play", play)
    start_time, spent = time.monotonic(), _cpu_seconds(server)
    for command in COMMANDS:
        await teacher.do(command)
        await asyncio.sleep(SECONDS_PER_COMMAND)
    usage = 100 * (_cpu_seconds(server) - spent) / (time.monotonic() - start_time)
    await teacher.request("pause", {})
    for each in (teacher, *viewers):
        each.writer.close()
    return usage


def playing_class(pair: Pair) -> Iterator[Result]:
    """Compare the cost of a class that watches writes, a partition and its repair."""

    def sample(version: Version) -> list[float]:
        with tempfile.TemporaryDirectory() as data:
            server = LocalServer(data, root=version.root)
            try:
                return [asyncio.run(_teach(server, _play_request(version, rate))) for rate in RATES]
            finally:
                server.stop()

    metrics = [
        Metric(
            f"server CPU for a class of {VIEWERS} at speed {rate}", "% of a core", min_ratio=1.12
        )
        for rate in RATES
    ]
    yield from pair.compare_cpu(metrics, sample, rounds=3)

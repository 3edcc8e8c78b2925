"""Benchmark of how many injected Paxos bugs the search finds within a fixed event budget."""

from __future__ import annotations

from collections.abc import Iterator

from bench.report import Better, Measurement
from raftviz.explore import SearchConfig, properties_violated_by, search
from raftviz.simulation import PROTOCOLS

EVENTS = 1_000_000
SEARCHED = ("multipaxos", "paxos")


def _finds(protocol: str, bug: str) -> bool:
    config = SearchConfig(
        options={"bugs": [bug]}, properties=properties_violated_by(bug, protocol), protocol=protocol
    )
    return search(config, EVENTS).finding is not None


def measure() -> Iterator[Measurement]:
    """Yield the number of injected bugs that the search finds for each Paxos variant."""
    for protocol in SEARCHED:
        bugs = PROTOCOLS[protocol].bugs
        found = sum(_finds(protocol, bug) for bug in bugs)
        yield Measurement(f"injected bugs found, {protocol}", found, "", len(bugs), Better.HIGHER)

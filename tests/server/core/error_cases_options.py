"""Triggers for errors in cluster-wide and per-node option changes; see error_cases.py."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from raftviz.errors import Error
from raftviz.simulation import Simulation


def changed(options: dict[str, Any]) -> Callable[[], Error]:
    """Return a case in which setting `options` on a three-node cluster fails."""

    def cause() -> Error:
        try:
            Simulation(3).do({"option": options})
        except Error as error:
            return error
        raise AssertionError("it was not refused")

    return cause


CAUSES: dict[str, Callable[[], Error]] = {
    "an unknown option": changed({"pre_vot": True}),
    "no option of a node": changed({"node": "node1"}),
    "sessions on one node": changed({"node": "node1", "client_sessions": True}),
    "leases on one node": changed({"node": "node1", "read_mode": "lease"}),
    "members by one node": changed({"node": "node1", "membership": "joint"}),
    "a lease alone": changed({"read_mode": "lease"}),
    "an unknown mistake": changed({"bugs": ["zzz"]}),
    "no list of mistakes": changed({"bugs": 1}),
    "no number of entries": changed({"snapshot_threshold": 0}),
    "no number of requests": changed({"max_inflight": "many"}),
    "no way of reading": changed({"read_mode": "slow"}),
    "neither on nor off": changed({"pre_vote": "perhaps"}),
}

"""Correctness checks for a run, based only on its events.

A `Monitor` checks safety properties after every event and records which coverage goals are reached.
`eventually` checks liveness once all faults are healed. `check_linearizability` runs the slower
linearizability check on the client history.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from raftviz.checks.common.base import Expectation, Property, Violation, property_label
from raftviz.checks.common.suite import CheckSuite
from raftviz.checks.linearizability import LINEARIZABILITY, Verdict, check_linearizability
from raftviz.checks.linearizability.client_history import ClientHistory, Operation
from raftviz.checks.liveness import eventually
from raftviz.checks.monitor import Monitor
from raftviz.checks.paxos.suite import PAXOS
from raftviz.checks.progress import PROGRESS, uncounted_majority
from raftviz.checks.raft.goals import GOALS
from raftviz.checks.raft.program import PROGRAM
from raftviz.checks.raft.suite import PROPERTIES, RAFT
from raftviz.checks.zab.suite import ZAB

CHECK_SUITES: Mapping[str, CheckSuite[Any]] = {
    "raft": RAFT,
    "paxos": PAXOS,
    "zab": ZAB,
    "program": PROGRAM,
}
"""Check suites, keyed by the `check_suite` name in a protocol's description."""

# Backward-compatible aliases.
RULE_BOOKS = CHECK_SUITES
RuleBook = CheckSuite
judge = check_linearizability

__all__ = [
    "CHECK_SUITES",
    "GOALS",
    "LINEARIZABILITY",
    "PROGRESS",
    "PROPERTIES",
    "RULE_BOOKS",
    "CheckSuite",
    "ClientHistory",
    "Expectation",
    "Monitor",
    "Operation",
    "Property",
    "RuleBook",
    "Verdict",
    "Violation",
    "check_linearizability",
    "eventually",
    "judge",
    "property_label",
    "uncounted_majority",
]

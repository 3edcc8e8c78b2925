"""What must hold of every run, checked after every event. It reads events and nothing else.

Promises that hold always are judged by a `Monitor` as a run goes on; it also notes which goals the
run comes to. What holds once all is mended is looked for by `eventually`. Whether what clients saw is
linearizable is looked for by `judge`, which takes longer.
"""

from __future__ import annotations

from collections.abc import Mapping

from raftviz.checks.common.base import Expectation, Property, Violation
from raftviz.checks.common.suite import RuleBook
from raftviz.checks.linearizability import LINEARIZABILITY, Verdict, judge
from raftviz.checks.linearizability.client_history import ClientHistory, Operation
from raftviz.checks.liveness import eventually
from raftviz.checks.monitor import Monitor
from raftviz.checks.paxos.suite import PAXOS
from raftviz.checks.progress import PROGRESS, uncounted_majority
from raftviz.checks.raft.goals import GOALS
from raftviz.checks.raft.suite import PROPERTIES, RAFT
from raftviz.checks.zab.suite import ZAB

RULE_BOOKS: Mapping[str, RuleBook] = {"raft": RAFT, "paxos": PAXOS, "zab": ZAB}
"""What judges the runs of a protocol, by the name that its description has for it."""

__all__ = [
    "GOALS",
    "LINEARIZABILITY",
    "PROGRESS",
    "PROPERTIES",
    "RULE_BOOKS",
    "ClientHistory",
    "Expectation",
    "Monitor",
    "Operation",
    "Property",
    "RuleBook",
    "Verdict",
    "Violation",
    "eventually",
    "judge",
    "uncounted_majority",
]

"""What may fall under a protocol, and which of it a deliberate mistake breaks."""

from __future__ import annotations

from collections.abc import Mapping

from raftviz.checks import LINEARIZABILITY, RULE_BOOKS, Property, liveness, progress
from raftviz.checks.raft import figure3
from raftviz.explore.recovery import promised
from raftviz.raft.bugs import ACCEPT_STALE_TERM, COMMIT_OLD_TERMS, WAIT_FOR_LOST_PROBE
from raftviz.simulation import PROTOCOLS, USUAL

_ALSO: Mapping[str, tuple[Property, ...]] = {
    COMMIT_OLD_TERMS: (figure3.LEADER_COMPLETENESS, figure3.STATE_MACHINE_SAFETY),
    ACCEPT_STALE_TERM: (figure3.LOG_MATCHING, figure3.LEADER_APPEND_ONLY),
    WAIT_FOR_LOST_PROBE: (liveness.EVERYONE_CATCHES_UP, progress.WRITES_GO_THROUGH),
}
"""Mistakes that break one or the other, as the run will have it."""


def promises_of(bug: str, protocol: str = USUAL) -> tuple[str, ...]:
    """The properties of which the mistake breaks one. Raises KeyError for one that there is not."""
    breaks, _ = PROTOCOLS[protocol].mistakes[bug]
    also = [promise.name for promise in _ALSO.get(bug, ())]
    return tuple(dict.fromkeys((breaks, *also)))


def promises(protocol: str = USUAL) -> tuple[str, ...]:
    """The properties that may fall: as events happen, or once everything is mended."""
    always = (*RULE_BOOKS[PROTOCOLS[protocol].judged_by].promises, LINEARIZABILITY)
    return (*(promise.name for promise in always), *promised(protocol))

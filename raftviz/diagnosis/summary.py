"""The situation of a cluster in brief, which the page shows as *Now*."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, field, replace
from typing import Literal

from raftviz.protocols.base import NodeId
from raftviz.protocols.waits import Wait, WaitPhrase

Prospect = Literal["commits", "electing", "blocked", "unsure"]
"""What becomes of new writes while the faults last.

- "commits": a leader can commit them.
- "electing": no leader can, but a node could collect the votes, and a timer will make it try.
- "blocked": nothing commits until the user acts.
- "unsure": it depends on luck or on timing, or the protocol's guarantees are void.
"""


@dataclass(frozen=True, slots=True)
class Summary:
    """Who can commit, and the main fault. Neither heartbeats nor failed elections change it.

    A protocol in which no leader commits with a quorum has only `said`.
    """

    said: tuple[WaitPhrase, ...]
    """The headline of the answer about the cluster, and the main fault if that does not name it."""
    outlook: Prospect = "unsure"
    leader: NodeId | None = None
    """The node that can commit."""
    side: tuple[NodeId, ...] = ()
    """The nodes that can commit or elect a leader."""
    stale: tuple[NodeId, ...] = ()
    """The running nodes that act as the leader without a quorum."""


@dataclass(frozen=True, slots=True)
class ClusterWait(Wait):
    """The wait of a whole cluster in which a leader commits with a quorum."""

    summary: Summary = field(kw_only=True)


def summarize(waits: Iterable[Wait]) -> Summary | None:
    """Return the summary of the wait about the whole cluster, if there is one."""
    wait = next((each for each in waits if each.about == ("cluster",)), None)
    if wait is None or not wait.reason.said:
        return None
    headline = wait.reason.said[0]
    if isinstance(wait, ClusterWait):
        return replace(wait.summary, said=(headline, *wait.summary.said[1:]))
    return Summary((headline,))

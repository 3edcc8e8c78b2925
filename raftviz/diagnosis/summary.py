"""The situation of a cluster in brief, which the page shows as *Now*."""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from typing import Literal

from raftviz.protocols.base import NodeId
from raftviz.protocols.rules import Rules
from raftviz.protocols.waits import Situation, Wait, WaitPhrase

Prospect = Literal["commits", "electing", "blocked", "unsure"]
"""The fate of new writes while the faults last.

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
    """The headline of the answer about the cluster, and then the main fault or obstacle.

    Any further phrases name the stopped nodes without which there is no quorum.
    """
    outlook: Prospect = "unsure"
    leader: NodeId | None = None
    """The node that leads a quorum. It is certain to commit only if `outlook` says so."""
    side: tuple[NodeId, ...] = ()
    """The nodes that can commit or elect a leader."""
    stale: tuple[NodeId, ...] = ()
    """The running nodes that act as the leader without a quorum."""


@dataclass(frozen=True, slots=True)
class ClusterWait(Wait):
    """The wait of a whole cluster in which a leader commits with a quorum."""

    summary: Summary = field(kw_only=True)


def summarize(rules: Rules, situation: Situation) -> Summary | None:
    """Return the summary of a situation, or None if the protocol says nothing about the cluster."""
    waits = rules.waits(replace(situation, headline_only=True))
    wait = next((each for each in waits if each.about == ("cluster",)), None)
    if wait is None or not wait.reason.said:
        return None
    headline = wait.reason.said[0]  # The protocol may have reworded it for its options.
    if isinstance(wait, ClusterWait):
        return replace(wait.summary, said=(headline, *wait.summary.said[1:]))
    return Summary((headline,))

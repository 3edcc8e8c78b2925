"""Diagnoses for a cluster with changed rules, to which Raft's reasoning does not apply."""

from __future__ import annotations

from dataclasses import replace

from raftviz.protocols.waits import Reason, Wait, phrase

#: The phrases that hold under any rules.
_FACTS = frozenset((
    "waits.leader", "waits.leader.none", "waits.leader.paused", "waits.leader.disk",
    "waits.leader.idle", "waits.entry", "waits.write", "waits.follower",
    "waits.follower.other", "waits.follower.none", "waits.follower.unaware",
))  # fmt: skip
_FACT_PREFIXES = (
    "waits.client.", "peer.down.", "peer.paused.", "peer.disk.", "peer.cut.", "peer.back.",
    "peer.sent.", "peer.answered.", "peer.queued.", "waits.cluster.",
)  # fmt: skip


def with_facts_only(wait: Wait) -> Wait:
    """Return a diagnosis without its tallies and predictions.

    Its fixes stay, because each is tried on a copy of the cluster before it is suggested.
    """
    facts = tuple(
        each
        for each in wait.reason.said
        if each.key in _FACTS or each.key.startswith(_FACT_PREFIXES)
    )
    if wait.about == ("cluster",) and (headline := wait.reason.said[0]) not in facts:
        facts = (phrase("waits.cluster.leads", node=headline.params["node"]), *facts)
    return replace(wait, reason=Reason(facts, wait.reason.fixes))

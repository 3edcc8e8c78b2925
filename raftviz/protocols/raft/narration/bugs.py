"""Detection of what an injected bug makes a Raft node omit, which no event records."""

from __future__ import annotations

from raftviz.engine.core.events import Event
from raftviz.engine.interface import event_data as ev
from raftviz.explain.narrate import context
from raftviz.explain.narrate.context import Lookup
from raftviz.protocols.raft.narration.lookback import injected_bugs


def forgets_vote(crash: Event, data: ev.Crashed, lookup: Lookup) -> bool:
    """Return whether a crash loses a vote that `forget-vote` kept off the disk."""
    if "votedFor" not in data.get("lost", ()) or not crash.mistaken:
        return False
    has_voted = any(path[-1] == "votedFor" and old is not None for path, old, _ in crash.changes)
    return has_voted and "forget-vote" in injected_bugs(crash, lookup)


def omits_vote(write: Event, data: ev.Disk, lookup: Lookup) -> bool:
    """Return whether `forget-vote` keeps the vote that caused a disk write out of it."""
    if data["votedFor"] is not None or write.cause is None:
        return False
    cause = lookup(write.cause)
    follows_vote = cause is not None and cause.kind == ev.VOTED
    return follows_vote and "forget-vote" in injected_bugs(write, lookup)


def skips_consistency_check(reply: Event, data: ev.Message, lookup: Lookup) -> bool:
    """Return whether a follower has acted on a request without comparing the previous entry's term."""
    if not data["prevLogIndex"] or context.changed_nothing(reply, lookup):
        return False
    return "skip-prev-log-check" in injected_bugs(reply, lookup)


def abandoned_probe(heartbeat: Event, data: ev.Message, lookup: Lookup) -> ev.Message | None:
    """Return the unanswered request that a heartbeat fails to repeat under `wait-for-lost-probe`.

    Only the first such heartbeat is recognized, and only in a run that starts with pipelining, so
    that ordinary heartbeats cost no scan.
    """
    if not context.start_of(lookup).get("options", {}).get("max_inflight"):
        return None
    probe = _previous_request(heartbeat, data["to"], lookup)
    if probe is None or not probe.get("entries"):
        return None
    if (probe["term"], probe["prevLogIndex"]) != (data["term"], data["prevLogIndex"]):
        return None
    # The empty requests that confirm a read never repeat a probe.
    if context.triggering_input(heartbeat, lookup).kind != ev.TIMER_FIRED:
        return None
    return probe if "wait-for-lost-probe" in injected_bugs(heartbeat, lookup) else None


def _previous_request(event: Event, peer: str, lookup: Lookup) -> ev.Message | None:
    """Return the last request that `event.node` sent to `peer` before `event`."""
    for earlier in context.preceding_events(event, lookup):
        sent = earlier.data_if(ev.MESSAGE_SENT) if earlier.node == event.node else None
        if sent and sent["to"] == peer and not sent["reply"]:
            return sent
    return None

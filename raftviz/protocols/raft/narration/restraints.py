"""Detection of the rules that hold a Raft node back, which no event records.

Each scan ends within a few steps in the ordinary case. An injected bug or a changed rule may
override these rules, so the callers do not ask in such a run.
"""

from __future__ import annotations

from itertools import takewhile

from raftviz.engine.core.events import Event
from raftviz.engine.interface import event_data as ev
from raftviz.explain.narrate.context import Lookup, preceding_events, triggering_input
from raftviz.protocols.raft.narration import lookback


def kept_log_end(reply: Event, match_index: int, lookup: Lookup) -> int | None:
    """Return a follower's last index, if it keeps entries beyond the request that it acknowledges.

    This is news only if entries overtook the request, or if the request is a leader's first.
    Later heartbeats return None, and do not pay for the search for the end of the log.
    """
    sent = triggering_input(reply, lookup).cause or reply.seq
    since_sent = takewhile(lambda each: each.seq > sent, preceding_events(reply, lookup))
    if not any(each.kind in _LOG_OR_LEADER and each.node == reply.node for each in since_sent):
        return None
    end = lookback.log_end(reply, lookup)
    return end[1] if end is not None and end[1] > match_index else None


_LOG_OR_LEADER = frozenset((ev.LOG_APPENDED, ev.LEADER_KNOWN))


def is_uncommitted_old_entry(event: Event, index: int, lookup: Lookup) -> bool:
    """Return whether a leader's entry at `index` is uncommitted and from an earlier term."""
    for earlier in preceding_events(event, lookup):
        if earlier.node != event.node:
            continue
        if role := earlier.data_if(ev.ROLE_CHANGED):
            return role["why"] != "given"  # A given log can have entries from the leader's term.
        if (appended := earlier.data_if(ev.LOG_APPENDED)) and appended["index"] <= index:
            return False
        if (change := earlier.data_if(ev.INDEX_CHANGED)) and change["what"] == "commitIndex":
            return False
        if (sent := earlier.data_if(ev.MESSAGE_SENT)) and sent.get("leaderCommit", 0) >= index:
            return False
    return False

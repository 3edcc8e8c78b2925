"""The reasons that a delivered ZAB message changes nothing, which no event records.

An injected bug may override these rules, so the caller does not ask in such a run.
"""

from __future__ import annotations

from raftviz.engine.core.events import Event
from raftviz.engine.interface import event_data as ev
from raftviz.explain.narrate.context import Lookup, disk_state, field_value, preceding_events
from raftviz.protocols.zab.narration.bugs import has_fixed_bug

_FROM_LEADER = ("LeaderInfo", "NewLeader", "UpToDate", "Proposal", "Commit", "Inform", "Sync")


def reason(event: Event, data: ev.Message, lookup: Lookup) -> str | None:
    """Return the key suffix that says why a message has no effect, or None if none is known."""
    if data["type"] == "Notification":
        return _vote_reason(event, data, lookup)
    if data["type"] == "FollowerInfo":
        return _offer_reason(event, data, lookup)
    if data["type"] not in _FROM_LEADER:
        return None
    if data["term"] < field_value(event, lookup, "acceptedEpoch", default=0):
        return "old_epoch"
    if _phase(event, lookup) == "election":
        return "looking"
    # Sync is the only request that a follower sends to its leader.
    if data["reply"] != (data["type"] == "Sync"):
        return _leader_reason(event, data, lookup)
    return _follower_reason(event, data, lookup)


def _phase(event: Event, lookup: Lookup) -> str | None:
    """Return the phase of `event.node`, or None if it began too far back."""
    phase: str | None = field_value(event, lookup, "phase", initial="election")
    return phase


def _own_vote(event: Event, lookup: Lookup) -> str | None:
    """Return the node that `event.node` last voted for, or None if that is too far back."""
    for earlier in preceding_events(event, lookup):
        if earlier.node == event.node and (vote := earlier.data_if(ev.VOTE_CHANGED)):
            return vote["to"]
    return None


def _is_counted(event: Event, data: ev.Message, lookup: Lookup) -> bool:
    return data["from"] in field_value(event, lookup, "votes", default=())


def _vote_reason(event: Event, data: ev.Message, lookup: Lookup) -> str | None:
    phase, vote = _phase(event, lookup), _own_vote(event, lookup)
    if phase is None:
        return None
    if phase != "election":
        return "vote.own_leader" if data["from"] == vote else "vote.decided"
    if data["state"] == "leader":
        accepted = field_value(event, lookup, "acceptedEpoch", default=0)
        return "old_epoch" if data["vote"]["epoch"] < data["term"] < accepted else None
    round_ = field_value(event, lookup, "round", default=0)
    if data["round"] < round_ or (data["round"] > round_ and data["state"] != "looking"):
        return "vote.round"
    if data["round"] > round_ or vote is None:
        return None
    if vote != data["vote"]["node"]:
        return "vote.differs"
    return "again" if _is_counted(event, data, lookup) else None


def _offer_reason(event: Event, data: ev.Message, lookup: Lookup) -> str | None:
    phase = _phase(event, lookup)
    if phase == "election" and data["round"] == field_value(event, lookup, "round"):
        is_own = _own_vote(event, lookup) == event.node
        return "offer.counted" if is_own and _is_counted(event, data, lookup) else None
    is_collecting = phase == "discovery" and not field_value(event, lookup, "votes")
    return "offer.collected" if is_collecting and _own_vote(event, lookup) == event.node else None


def _leader_reason(event: Event, data: ev.Message, lookup: Lookup) -> str | None:
    if _own_vote(event, lookup) not in (event.node, None):
        return "not_leader"
    if data["type"] == "Sync":
        return "sync" if field_value(event, lookup, "state") in ("leader", None) else "not_leader"
    phase = _phase(event, lookup)
    if data["type"] == "LeaderInfo":
        return "again" if phase == "discovery" and _is_counted(event, data, lookup) else None
    if phase == "discovery":
        return "new_attempt"
    is_known = data["type"] == "NewLeader" and _has_acknowledged(event, data, lookup)
    return "history.known" if is_known else None


def _has_acknowledged(event: Event, data: ev.Message, lookup: Lookup) -> bool:
    """Return whether an earlier reply showed that the sender has the history of this epoch."""
    for earlier in preceding_events(event, lookup):
        then = earlier.data_if(ev.MESSAGE_DELIVERED) if earlier.node == event.node else None
        if then and then["from"] == data["from"] and "matchIndex" in then:
            return then["term"] == data["term"]
    return False


def _is_joining(event: Event, lookup: Lookup) -> bool:
    """Return whether `event.node` has chosen a leader, and must synchronize before it serves."""
    is_between = _phase(event, lookup) in ("discovery", "synchronization")
    return is_between and not has_fixed_bug(event, lookup, "broadcast-before-sync")


def _is_too_early(event: Event, lookup: Lookup) -> bool:
    """Return whether `event.node` is in discovery, where no NewLeader can have synchronized it."""
    is_discovering = _phase(event, lookup) == "discovery"
    return is_discovering and not has_fixed_bug(event, lookup, "resync-on-every-ping")


def lacks_history(event: Event, data: ev.Message, lookup: Lookup) -> bool:
    """Return whether a node has acknowledged no NewLeader from a message's sender in its phase."""
    history = ("NewLeader", data["from"], data["term"])
    for earlier in preceding_events(event, lookup):
        if earlier.node != event.node:
            continue
        if earlier.kind == ev.PHASE_CHANGED:
            return True
        sent = earlier.data_if(ev.MESSAGE_SENT)
        if sent and (sent["type"], sent["to"], sent["term"]) == history:
            break
    return False


def _follower_reason(event: Event, data: ev.Message, lookup: Lookup) -> str | None:
    # An observer has no vote.
    if _own_vote(event, lookup) not in (data["from"], None):
        return "other_leader"
    epoch = field_value(event, lookup, "term", initial=0)
    if data["type"] == "LeaderInfo":
        is_repeat = field_value(event, lookup, "acceptedEpoch") == data["term"]
        return "epoch.again" if is_repeat else None
    if data["type"] == "NewLeader":
        return "history.again" if epoch == data["term"] else None
    if epoch not in (data["term"], None):
        return "unsynchronized"
    is_joining = _is_joining(event, lookup)
    if is_joining and (_is_too_early(event, lookup) or lacks_history(event, data, lookup)):
        return "unsynchronized"
    if data["type"] == "Proposal":
        return None
    is_known = data["commitIndex"] <= field_value(event, lookup, "commitIndex", default=0)
    if is_known or data["type"] == "Inform":
        return "commit.known" if is_known else None
    held = disk_state(event, lookup)
    if held and held["lastIndex"] < data["commitIndex"]:
        return "commit.awaited" if is_joining else "commit.lacking"
    return None

"""Narration of the Paxos events whose normal text an injected bug would make false."""

from __future__ import annotations

from raftviz.engine.core.events import Event
from raftviz.engine.interface import event_data as ev
from raftviz.explain.narrate.bugs import MAJORITY_MINUS_ONE, has_bug, short_quorum_suffix
from raftviz.explain.narrate.context import Lookup, preceding_events
from raftviz.explain.narrate.formatting import clip, format_entry
from raftviz.i18n.narration import Value

Params = dict[str, Value]


def role_suffix(data: ev.RoleChanged) -> str:
    """Return the narration key suffix for a proposer's role change caused by a bug, or ""."""
    if data["why"] != "promises":
        return ""
    return ".closed" if "promised" in data else short_quorum_suffix(data)


def chosen_key(data: ev.Chosen) -> str:
    """Return the narration key for a Paxos value that an injected bug may have wrongly chosen.

    Return "" if the node has no such bug.
    """
    if has_bug(data, MAJORITY_MINUS_ONE):
        return "chosen.short"
    return "chosen.forgotten" if has_bug(data, "forget-acceptance") else ""


def acceptance_key(event: Event, data: ev.Accepted, lookup: Lookup) -> tuple[str, Params]:
    """Return the catalog key and parameters for an acceptance that breaks the rules, or ("", {})."""
    if "promised" in data and has_bug(data, "accept-below-promise", "use-closed-ballot"):
        return "accepted.broken", {"promised": data["promised"]}
    if "overwrote" in data:
        return "accepted.overwrote", {"higher": data["overwrote"]}
    if "unpromised" in data:
        return "accepted.unpromised", {}
    if "owner" in data:
        return "accepted.shared", {"owner": clip(data["owner"])}
    if "movedFrom" in data:
        return "accepted.moved", {"from": data["movedFrom"]}
    if "emptySlot" in data:
        return "accepted.after_gap", {"from": data["emptySlot"]}
    if "reported" in data:
        by_copies = "most-copies-win" in data["bugs"] and data["why"] == "reported"
        return "accepted.copies" if by_copies else "accepted.own", {
            "reported": format_entry(data["reported"])
        }
    return _lost_state_key(event, data, lookup) if "bugs" in data else ("", {})


def _lost_state_key(event: Event, data: ev.Accepted, lookup: Lookup) -> tuple[str, Params]:
    """Return the narration key and parameters for a Paxos acceptance caused by a state-losing bug.

    The majority-minus-one bug is also covered. Return ("", {}) if no such bug applies.
    """
    if has_bug(data, "forget-promise") and "promised" not in data:
        promised = _forgotten_promise(event, lookup)
        if promised > data["term"]:
            return "accepted.forgotten", {"promised": promised}
    if data["why"] == "asked":
        return "", {}
    if has_bug(data, "drop-gap") and _is_vacated(event, data, lookup):
        return "accepted.vacated", {}
    forgets = has_bug(data, "forget-acceptance") and data["why"] != "reported"
    lost = _forgotten_value(event, data, lookup) if forgets else None
    if lost is not None:
        return "accepted.lost", {
            "other": clip(lost.node),
            "reported": format_entry(lost.data_as(ev.ACCEPTED)["entry"]),
        }
    return ("accepted.short", {}) if has_bug(data, MAJORITY_MINUS_ONE) else ("", {})


def _forgotten_promise(event: Event, lookup: Lookup) -> int:
    """Return the highest ballot that the event's node promised before its last crash, or 0."""
    crashed, highest = False, 0
    for earlier in preceding_events(event, lookup):
        if earlier.node == event.node:
            crashed = crashed or earlier.kind == "crashed"
            if crashed and (promise := earlier.data_if(ev.PROMISED)):
                highest = max(highest, promise["to"])
    return highest


def _is_vacated(event: Event, data: ev.Accepted, lookup: Lookup) -> bool:
    """Return whether a Paxos leader has moved the value in this event's slot to another slot."""
    for earlier in preceding_events(event, lookup):
        if earlier.node == event.node and earlier.kind == "role_changed":
            break
        moved = earlier.data_if(ev.ACCEPTED) or earlier.data_if(ev.PROPOSED)
        if moved and earlier.node == event.node and moved.get("movedFrom") == data["index"]:
            return True
    return False


def _forgotten_value(event: Event, data: ev.Accepted, lookup: Lookup) -> Event | None:
    """Return the node's unpersisted `accepted` event for this slot that a crash erased.

    Return None if there is none, or if the slot has been filled again since.
    """
    index, crashed = data["index"], False
    held: int | None = None
    for earlier in preceding_events(event, lookup):
        if earlier.node != event.node:
            continue
        stored = earlier.data_if(ev.ACCEPTED) or earlier.data_if(ev.LEARNED)
        if earlier.kind == "crashed":
            crashed, held = True, None
        elif crashed and held is None and (disk := earlier.data_if(ev.PERSISTED)):
            held = disk["lastIndex"]
        elif stored and stored["index"] == index:
            if not crashed or (held is not None and index <= held):
                return None
            if held is not None and earlier.kind == "accepted":
                return earlier
    return None


def is_reapplied(event: Event, data: ev.Applied, lookup: Lookup) -> bool:
    """Return whether the injected bug `retry-twice` made a node apply a client's command again.

    Only commands applied since the node last restarted count.
    """
    done = data["entry"]
    if not has_bug(data, "retry-twice") or "client" not in done:
        return False
    for earlier in preceding_events(event, lookup):
        if earlier.node != event.node:
            continue
        if earlier.kind == "restarted":
            break
        if applied := earlier.data_if(ev.APPLIED):
            before = applied["entry"]
            if (before.get("client"), before.get("serial")) == (done["client"], done["serial"]):
                return True
    return False

"""Narration of the ZAB events whose normal text an injected bug would make false."""

from __future__ import annotations

from typing import Any

from raftviz.engine.core.events import Event
from raftviz.engine.interface import event_data as ev
from raftviz.explain.narrate.bugs import has_bug
from raftviz.explain.narrate.context import (
    Lookup,
    is_wipe,
    preceding_events,
    start_of,
    triggering_input,
)


def ignores_client_zxid(lookup: Lookup) -> bool:
    """Return whether the run began with the bug ignore-client-zxid, as older saved runs do."""
    return "ignore-client-zxid" in start_of(lookup).get("options", {}).get("bugs", ())


def has_fixed_bug(event: Event, lookup: Lookup, name: str) -> bool:
    """Return whether `event.node` has one of the fixed bugs, which its events do not list."""
    names: Any = start_of(lookup).get("options", {}).get("bugs", ())
    for earlier in preceding_events(event, lookup):
        option = earlier.data_if(ev.OPTION_CHANGED)
        if option and option["name"] == "bugs" and earlier.node in (None, event.node):
            names = option["value"]
            break
    return name in names


def other_epoch_leader(event: Event, data: ev.RoleChanged, lookup: Lookup) -> str | None:
    """Return another node already elected for this epoch under the share-epoch bug, or None."""
    if not has_bug(data, "share-epoch"):
        return None
    for earlier in preceding_events(event, lookup):
        change = earlier.data_if(ev.ROLE_CHANGED) if earlier.node != event.node else None
        if change and change["why"] == "elected" and change["term"] == data["term"]:
            return earlier.node
    return None


def accepted_from(event: Event, data: ev.AnswerCounted, lookup: Lookup) -> str | None:
    """Return the other leader that gave the replying node this epoch (share-epoch bug), or None."""
    if not has_bug(data, "share-epoch"):
        return None
    epoch = triggering_input(event, lookup).data_as(ev.MESSAGE_DELIVERED)["term"]
    for earlier in preceding_events(event, lookup):
        accepted = earlier.data_if(ev.EPOCH_ACCEPTED) if earlier.node == data["from"] else None
        if accepted and accepted["to"] == epoch:
            by = accepted["by"]
            return None if by in (event.node, earlier.node) else by
    return None


def truncates_again(event: Event, data: ev.LogTruncated, lookup: Lookup) -> bool:
    """Return whether a log truncation is due to the injected bug `cut-again`.

    That bug makes a ZAB follower discard entries that it stored after synchronizing with the
    leader.
    """
    if not has_bug(data, "cut-again") or event.cause is None:
        return False
    message = lookup(event.cause).data_if(ev.MESSAGE_DELIVERED)
    epoch = message and message["term"]
    for earlier in preceding_events(event, lookup):
        if earlier.node != event.node:
            continue
        if is_wipe(earlier):
            return False
        if change := earlier.data_if(ev.TERM_CHANGED):
            return change["to"] == epoch and change["why"] != "before_history"
        if disk := earlier.data_if(ev.DISK_RESTORED):
            return disk["term"] == epoch
    return False

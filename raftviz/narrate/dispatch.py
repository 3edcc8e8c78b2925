"""Dispatch from an event to the function that narrates it.

There is one narrator per event kind, mostly in the sibling modules. All text lives in the catalog.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from raftviz.engine.core.events import Event
from raftviz.i18n.narration import Sentence, Value, catalog, first_known_key, sentence
from raftviz.narrate import clients, context, logs, messages, paxos, verdicts, votes, zab
from raftviz.narrate.commands import say_command
from raftviz.narrate.context import Lookup
from raftviz.narrate.formatting import clip, format_option, latency, percent, settings

Narrator = Callable[[Event, dict[str, Any], Lookup], Sentence | None]


def say(event: Event, lookup: Lookup) -> Sentence | None:
    """Return the sentence for `event`, or None for an invisible event such as setting a timer.

    `lookup` returns an earlier event by sequence number, and is called a bounded number of times.
    """
    narrator = NARRATORS.get(event.kind)
    if narrator is None:
        return sentence("other", kind=clip(event.kind), node=clip(event.node))
    prefix, overrides = PROTOCOL_OVERRIDES.get(context.protocol(lookup), ("", {}))
    phrase = overrides.get(event.kind, narrator)(event, event.data, lookup)
    if phrase is None:
        return None
    key = f"{prefix}{phrase.key}" if f"{prefix}{phrase.key}" in catalog() else phrase.key
    if event.mistaken and f"{key}.unsure" in catalog():
        key += ".unsure"
    return phrase if key == phrase.key else sentence(key, **phrase.params)


def _command(event: Event, data: dict[str, Any], lookup: Lookup) -> Sentence:
    return say_command(data["command"])


def _timer_fired(event: Event, data: dict[str, Any], lookup: Lookup) -> Sentence:
    key = first_known_key("timer_fired", data["name"], data["name"].partition("_")[0])
    if data["name"] == "leader_contact" and not context.has_heard_leader(event, lookup):
        key += ".restarted"
    return sentence(key, node=clip(event.node), name=clip(data["name"]))


# Faults.


def _crashed(event: Event, data: dict[str, Any], lookup: Lookup) -> Sentence:
    return sentence("crashed.wiped" if data.get("wiped") else "crashed", node=clip(event.node))


def _restarted(event: Event, data: dict[str, Any], lookup: Lookup) -> Sentence:
    disk = context.disk_state(event, lookup)
    if disk is None:
        return sentence("restarted.other", node=clip(event.node))
    index = disk["snapshotIndex"]
    key = "restarted.snapshot" if index else "restarted"
    return sentence(key, node=clip(event.node), index=index)


def _disk(event: Event, data: dict[str, Any], lookup: Lookup) -> Sentence:
    """Narrate a disk being backed up or restored."""
    index = data["lastIndex"]
    held = sentence("held" if index else "held.empty", term=data["term"], index=index)
    return sentence(event.kind, node=clip(event.node), held=held)


def _paused(event: Event, data: dict[str, Any], lookup: Lookup) -> Sentence:
    """Narrate a node or its disk being paused or resumed."""
    return sentence(f"{event.kind}.disk" if data.get("disk") else event.kind, node=clip(event.node))


def _clock_changed(event: Event, data: dict[str, Any], lookup: Lookup) -> Sentence:
    rate = data["rate"]
    key = "right" if rate == 1 else "fast" if rate > 1 else "slow"
    return sentence(f"clock_changed.{key}", node=clip(event.node), rate=f"{rate:g}")


def _node_added(event: Event, data: dict[str, Any], lookup: Lookup) -> Sentence:
    return sentence("node_added", node=clip(event.node))


def _link_changed(event: Event, data: dict[str, Any], lookup: Lookup) -> Sentence:
    found: dict[str, Value] = {}
    if data.get("latency"):
        found["latency"] = latency(*(us / 1000 for us in data["latency"]))
    found |= {name: percent(data[name]) for name in ("loss", "duplicate") if data.get(name)}
    key = "cut" if data["cut"] else "other" if found else "mended"
    return sentence(
        f"link_changed.{key}",
        **{"from": clip(data["from"]), "to": clip(data["to"]), "settings": settings(found)},
    )


def _option_changed(event: Event, data: dict[str, Any], lookup: Lookup) -> Sentence:
    key = "option_changed.node" if event.node else "option_changed"
    return sentence(
        key, node=clip(event.node), name=clip(data["name"]), value=format_option(data["value"])
    )


def _no_narration(event: Event, data: dict[str, Any], lookup: Lookup) -> None:
    return None


NARRATORS: dict[str, Narrator] = {
    "command": _command,
    "timer_set": _no_narration,
    "timer_cancelled": _no_narration,
    "timer_fired": _timer_fired,
    "message_sent": messages.sent,
    "message_delivered": messages.delivered,
    "message_dropped": messages.dropped,
    "message_duplicated": messages.duplicated,
    "message_delayed": messages.delayed,
    "role_changed": votes.role_changed,
    "term_changed": votes.term_changed,
    "voted": votes.voted,
    "pre_voted": votes.voted,
    "vote_counted": votes.vote_counted,
    "leader_known": votes.leader_known,
    "transfer_changed": votes.transfer_changed,
    "lease_changed": votes.lease_changed,
    "log_appended": logs.log_appended,
    "log_truncated": logs.log_truncated,
    "index_changed": logs.index_changed,
    "applied": logs.applied,
    "persisted": logs.persisted,
    "snapshot_taken": logs.snapshot_taken,
    "snapshot_installed": logs.snapshot_installed,
    "vote_changed": zab.vote_changed,
    "vote_seen": zab.vote_seen,
    "phase_changed": zab.phase_changed,
    "epoch_accepted": zab.epoch_accepted,
    "answer_counted": zab.answer_counted,
    "promised": paxos.promised,
    "promise_counted": paxos.promise_counted,
    "acceptance_counted": paxos.acceptance_counted,
    "accepted": paxos.accepted,
    "chosen": paxos.chosen,
    "learned": paxos.learned,
    "configuration_changed": logs.configuration_changed,
    "learner_changed": logs.learner_changed,
    "cluster_forced": logs.cluster_forced,
    "client_request": clients.request,
    "client_reply": clients.reply,
    "client_timed_out": clients.timed_out,
    "client_gave_up": clients.gave_up,
    "checked": verdicts.checked,
    "crashed": _crashed,
    "restarted": _restarted,
    "disk_copied": _disk,
    "disk_restored": _disk,
    "paused": _paused,
    "resumed": _paused,
    "clock_changed": _clock_changed,
    "node_added": _node_added,
    "link_changed": _link_changed,
    "option_changed": _option_changed,
    "invariant_violated": verdicts.violated,
}

PROTOCOL_OVERRIDES: Mapping[str, tuple[str, Mapping[str, Narrator]]] = {
    "paxos": ("paxos.", paxos.NARRATORS),
    "multipaxos": ("paxos.", paxos.NARRATORS),
    "zab": ("zab.", zab.NARRATORS),
}
"""Each protocol's catalog key prefix and the narrators that override Raft's. A key that exists with
the prefix replaces the Raft key of the same name.
"""

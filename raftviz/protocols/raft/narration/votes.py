"""Narration of role, term, vote, leadership transfer and lease events."""

from __future__ import annotations

from raftviz.engine.core.events import Event
from raftviz.engine.interface import event_data as ev
from raftviz.explain.narrate import context
from raftviz.explain.narrate.context import Lookup
from raftviz.explain.narrate.formatting import clip, role
from raftviz.i18n.narration import Sentence, Value, catalog, first_known_key, sentence
from raftviz.protocols.raft.narration import lookback

Params = dict[str, Value]


def role_changed(event: Event, data: ev.RoleChanged, lookup: Lookup) -> Sentence:
    """Narrate a node changing its role, with the reason."""
    why = data["why"]
    key = first_known_key("role_changed", f"{why}.{data['to']}", f"{why}.{data['from']}", why)
    if why in ("majority", "pre_vote_majority") and lookback.lacks_votes(event, lookup):
        key = f"role_changed.{why}.short"
    return sentence(
        key,
        **{
            "node": clip(event.node),
            "from": role(data["from"]),
            "to": role(data["to"]),
            "term": data["term"],
        },
    )


def term_changed(event: Event, data: ev.TermChanged, lookup: Lookup) -> Sentence:
    """Narrate a node changing its term, with the reason."""
    key = first_known_key("term_changed", data["why"])
    if key == "term_changed.higher_term" and not data.get("by"):
        key = "term_changed.other"
    params: Params = {
        "node": clip(event.node),
        "from": data["from"],
        "to": data["to"],
        "by": clip(data.get("by")),
    }
    return sentence(key, **params)


def voted(event: Event, data: ev.Voted, lookup: Lookup) -> Sentence:
    """Narrate a node granting or denying a vote or pre-vote."""
    kind, why = event.kind, data["why"]
    params: Params = {
        "node": clip(event.node),
        "for": clip(data["for"]),
        "term": data["term"],
        "why": clip(why),
    }
    if why in ("refused_leader_stickiness", "refused_leader_alive"):
        suffix, leader, ms = lookback.stickiness_reason(event, lookup)
        return sentence(f"{kind}.{why}.{suffix}", **params, leader=clip(leader), ms=ms)
    if why not in ("granted", "refused_log_behind"):
        return sentence(first_known_key(kind, why), **params)
    request = context.causing_message(event, lookup)
    if request is None or "lastLogIndex" not in request:
        return sentence(f"{kind}.granted" if why == "granted" else f"{kind}.other", **params)
    params |= {name: request[name] for name in ("lastLogIndex", "lastLogTerm")}
    key, params["other"] = _vote_key(event, data, request, lookup)
    if key == "voted.granted" and event.mistaken and event.seq > context.MAX_LOOKBACK:
        key += ".plain"  # Evidence that the normal reason is false may be too far back.
    if not request["lastLogIndex"] and f"{key}.empty" in catalog():
        key += ".empty"
    return sentence(key, **params)


def _vote_key(event: Event, data: ev.Voted, request: ev.Message, lookup: Lookup) -> tuple[str, str]:
    """Return the catalog key for a vote decided by comparing logs, and any earlier candidate.

    An injected bug shows up as an earlier vote in the same term, or as a log comparison that
    contradicts the vote.
    """
    kind, granted = event.kind, data["granted"]
    other = lookback.earlier_vote(event, data, lookup) if granted and kind == "voted" else None
    if other is not None:
        remembered = any(path[-1] == "votedFor" and old for path, old, _ in event.changes)
        return f"{kind}.granted.{'twice' if remembered else 'forgotten'}", clip(other)
    own = lookback.log_end(event, lookup)
    up_to_date = own is None or (request["lastLogTerm"], request["lastLogIndex"]) >= own
    if granted:
        suffix = "" if data.get("heeds_leader", True) else ".heedless"
        return f"{kind}.granted" + (suffix if up_to_date else ".behind"), ""
    longer = own is not None and up_to_date
    return f"{kind}.refused_log_{'longer' if longer else 'behind'}", ""


def vote_cleared(event: Event, data: ev.VoteCleared, lookup: Lookup) -> Sentence:
    """Narrate an injected bug clearing a node's vote."""
    candidate = clip(data["for"])
    return sentence("vote_cleared", node=clip(event.node), other=candidate, term=data["term"])


def vote_counted(event: Event, data: ev.VoteCounted, lookup: Lookup) -> Sentence:
    """Narrate a candidate or precandidate counting a vote reply."""
    stem = "vote_counted.pre" if data.get("pre") else "vote_counted"
    key = f"{stem}.granted" if data["granted"] else f"{stem}.refused"
    electorate = lookback.electorate(event, lookup)
    if not electorate and data["votes"] > data["needed"]:
        electorate = "joint"  # Only joint consensus needs extra votes. Its start is too far back.
    if electorate and event.mistaken:
        # With an injected bug, a crash may have erased the configuration change behind this.
        return sentence(
            "vote_counted.answer", **{"node": clip(event.node), "from": clip(data["from"])}
        )
    params: Params = {
        "node": clip(event.node),
        "from": clip(data["from"]),
        "votes": data["votes"] - (electorate == "outside"),
        "needed": data["needed"],
    }
    return sentence(f"{key}.{electorate}" if electorate else key, **params)


def transfer_changed(event: Event, data: ev.TransferChanged, lookup: Lookup) -> Sentence:
    """Narrate a leadership transfer being started or abandoned."""
    why = data["why"]
    return sentence(
        first_known_key("transfer_changed", why),
        node=clip(event.node),
        to=clip(data["to"]),
        why=clip(why),
    )


def lease_changed(event: Event, data: ev.LeaseChanged, lookup: Lookup) -> Sentence:
    """Narrate a leader acquiring or losing its lease."""
    why = data["why"]
    return sentence(first_known_key("lease_changed", why), node=clip(event.node), why=clip(why))

"""What a sentence must know beyond its event, found by looking back in the journal.

An answer that arrives says nothing of the receiver; but the request that it answers was sent by
that receiver, and tells in which term it then was. What has changed since stands between the two.
Every look back is bounded, so that telling an event costs about the same wherever it stands.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Any

from raftviz.engine.core.events import Event

Lookup = Callable[[int], Event]

#: How many events one look back may visit.
REACH = 3000


def back(event: Event, lookup: Lookup) -> Iterator[Event]:
    """The events before `event`, latest first, as far as a look back may go."""
    for seq in range(event.seq - 1, max(0, event.seq - 1 - REACH), -1):
        yield lookup(seq)


def handled(event: Event, lookup: Lookup) -> Event:
    """What the node of `event` was handling then: a message, a request, a timer or a command."""
    while event.cause is not None and event.kind not in _INPUTS:
        event = lookup(event.cause)
    return event


#: What a node reacts to. All else that concerns it comes of that.
_INPUTS = ("message_delivered", "client_request", "timer_fired", "command")


def sending(event: Event, lookup: Lookup) -> Event | None:
    """The message_sent event of the message that `event` delivers."""
    number = event.data["message"]
    cause = lookup(event.cause) if event.cause else None
    while cause is not None:
        if cause.kind == "message_sent" and cause.data["message"] == number:
            return cause
        if cause.kind == "message_duplicated" and cause.data["copy"] == number:
            number = cause.data["message"]
        cause = lookup(cause.cause) if cause.cause else None
    for earlier in back(event, lookup):
        if earlier.kind == "message_sent" and earlier.data["message"] == number:
            return earlier
    return None


def request_of(reply: Event, lookup: Lookup) -> Event | None:
    """The message_sent event of the request that a delivered reply answers."""
    sent = sending(reply, lookup)
    cause = lookup(sent.cause) if sent is not None and sent.cause else None
    while cause is not None and cause.kind not in ("message_delivered", "command"):
        cause = lookup(cause.cause) if cause.cause else None
    if cause is None or cause.kind != "message_delivered":
        return None
    request = sending(cause, lookup)
    return request if request is not None and request.node == reply.node else None


def standing(event: Event, lookup: Lookup) -> tuple[int, str]:
    """Term and role of the node to which `event` brings an answer, as it then stands.

    It was a candidate when it asked for votes, a precandidate of the term before when it asked
    whether it would get them, and a leader when it sent entries; its later changes of term and role
    are events in between.
    """
    request = request_of(event, lookup)
    term: int | None = None
    role: str | None = None
    for earlier in back(event, lookup):
        if request is not None and earlier.seq <= request.seq:
            break
        if earlier.node != event.node:
            continue
        if earlier.kind == "term_changed" and term is None:
            term = int(earlier.data["to"])
        elif earlier.kind == "role_changed" and role is None:
            role = str(earlier.data["to"])
        elif earlier.kind == "crashed" and role is None:
            role = "follower"
        if term is None and (held := _disk_since(earlier)) is not None:
            term = int(held["term"])
        if term is not None and role is not None:
            break
    if request is None:
        return (0 if term is None else term), role or "follower"
    asked_as, ahead = _ASKING.get(str(request.data["type"]), ("leader", 0))
    return (int(request.data["term"]) - ahead if term is None else term), role or asked_as


#: As what a node asks, and how far ahead of its own term the term in its request is.
_ASKING = {"RequestVote": ("candidate", 0), "PreVote": ("precandidate", 1)}


def least_election_timeout_ms(lookup: Lookup) -> str:
    """The least election timeout of the cluster, from the command that started it."""
    timing = _start(lookup).get("timing") or {}
    low = (timing.get("election_timeout") or [150])[0]
    return f"{low:g}"


#: How much slower than right a clock may be, at worst.
_SLOWEST = 10


def loyalty(event: Event, lookup: Lookup) -> tuple[str, str | None, str]:
    """Why `event.node` holds to a leader, and so refuses a vote: "follower" of one that it heard,
    "leader" itself, "restarted" and unsure whom it heard, or "other" if that is too far back.

    Also the leader's name, and within how many milliseconds that was: the least election timeout,
    or more where the node's clock is slow. A node sets a timer whenever it hears from a leader, and
    none for a message that it refuses; so the timer tells.
    """
    least = least_election_timeout_ms(lookup)
    oldest = event.time
    role: str | None = None
    for earlier in back(event, lookup):
        oldest = earlier.time
        if earlier.node != event.node:
            continue
        if earlier.kind == "role_changed" and role is None:
            role = str(earlier.data["to"])
            if role == "leader":
                return "leader", event.node, least
        if _is_contact(earlier):
            passed = f"{max(float(least), (event.time - earlier.time) // 1000 + 1):g}"
            heard = handled(earlier, lookup)
            if heard.kind == "message_delivered":
                return "follower", str(heard.data["from"]), passed
            return "restarted", None, passed
    whole = event.seq <= REACH or oldest < event.time - float(least) * 1000 * _SLOWEST
    return ("leader" if whole else "other"), None, least


def _is_contact(event: Event) -> bool:
    """Whether a node begins to hold to a leader: it has heard from one, or it restarts and may have before."""
    return event.kind == "timer_set" and event.data["name"] == "leader_contact"


def has_heard_leader(event: Event, lookup: Lookup) -> bool:
    """Whether `event.node` last held to a leader that it had heard, and not because it had restarted."""
    for earlier in back(event, lookup):
        if earlier.node == event.node and _is_contact(earlier):
            return handled(earlier, lookup).kind == "message_delivered"
    return True


def disk(event: Event, lookup: Lookup) -> dict[str, Any] | None:
    """What `event.node`'s disk holds: the data of its last write, or None if that is too far back."""
    for earlier in back(event, lookup):
        if earlier.node == event.node:
            held = earlier.data if earlier.kind == "persisted" else _disk_since(earlier)
            if held is not None:
                return held
    return _EMPTY_DISK if event.seq <= REACH else None


def _disk_since(event: Event) -> dict[str, Any] | None:
    """What a disk holds since `event`, where that has taken it or set it back."""
    if event.kind == "disk_restored":
        return event.data
    return _EMPTY_DISK if event.kind == "crashed" and event.data.get("wiped") else None


_EMPTY_DISK: dict[str, Any] = {
    "term": 0, "votedFor": None, "lastIndex": 0, "lastTerm": 0, "snapshotIndex": 0,
}  # fmt: skip


def log_end(event: Event, lookup: Lookup) -> tuple[int, int] | None:
    """Term and index of the last entry of `event.node`'s log, or None if that is too far back.

    A log that changes is on the disk before anybody hears of it, so the disk tells, or an entry
    since that a crash has not taken away.
    """
    crashed = False
    written: tuple[int, int] | None = None
    for earlier in back(event, lookup):
        if earlier.node != event.node:
            continue
        if earlier.kind == "log_appended" and not crashed:
            return earlier.data["term"], earlier.data["index"]
        if written is not None and earlier.kind in (
            "log_truncated",
            "snapshot_installed",
            "crashed",
        ):
            return written
        held = earlier.data if earlier.kind == "persisted" else _disk_since(earlier)
        if held is not None and written is None:
            written = held["lastTerm"], held["lastIndex"]
            # By a mistake, the disk may lack the last entry, which was added earlier.
            if crashed or not event.mistaken or earlier.kind != "persisted":
                return written
        crashed = crashed or earlier.kind == "crashed"
    return written or ((0, 0) if event.seq <= REACH else None)


def earlier_vote(event: Event, lookup: Lookup) -> str | None:
    """For whom else the node that votes in `event` has voted in the same term, if for anybody."""
    data = event.data
    for earlier in back(event, lookup):
        if earlier.node == event.node and earlier.kind == "voted":
            then = earlier.data
            if then["granted"] and then["term"] == data["term"] and then["for"] != data["for"]:
                return str(then["for"])
    return None


def lacks_votes(event: Event, lookup: Lookup) -> bool:
    """Whether a node that has just won has fewer votes than are needed. It has counted enough of
    them right before, or it has nobody to ask.
    """
    before = lookup(event.seq - 1) if event.seq > 1 else event
    if before.kind == "vote_counted":
        return bool(before.data["votes"] < before.data["needed"])
    return before.kind in ("message_sent", "message_duplicated")


def electorate(event: Event, lookup: Lookup) -> str:
    """Who decides about `event.node`'s candidacy: "" for members with the node among them, "joint" for
    those of two configurations, "outside" for members without the node, whose own vote does not count.
    """
    for earlier in _kept(event, lookup):
        if earlier.kind == "configuration_changed":
            if earlier.data["old"]:
                return "joint"
            return "" if event.node in earlier.data["members"] else "outside"
    return ""


def _kept(event: Event, lookup: Lookup) -> Iterator[Event]:
    """What has happened to `event.node`, latest first, as far as it still holds what came of that: a crash
    has lost what was not on the disk by then, and a disk that was set back, what came after its copy.
    """
    lost = set_back = False
    for earlier in back(event, lookup):
        if earlier.node != event.node:
            continue
        if set_back:
            set_back = earlier.kind != "disk_copied"
        elif earlier.kind == "disk_restored":
            lost = set_back = True
        elif earlier.kind == "crashed":
            if earlier.data.get("wiped"):
                return
            lost = True
        elif earlier.kind == "persisted":
            lost = False
        elif not lost:
            yield earlier


def is_alone(event: Event, lookup: Lookup) -> bool:
    """Whether `event.node` is the only member, as far as it knows."""
    for earlier in _kept(event, lookup):
        if earlier.kind == "configuration_changed":
            return earlier.data["members"] == [event.node] and not earlier.data["old"]
    return bool(_start(lookup).get("nodes") == [event.node])


def commitment(event: Event, lookup: Lookup) -> str:
    """How a leader came to commit: "" by the rules, ".joint" by two majorities, ".old" by counting
    copies of an entry of an older term, ".short" by one copy less than a majority.

    Who holds the entry has been noted since the leader appended it; so the look back ends there.
    """
    index, kinds = event.data["to"], ("index_changed", "log_appended", "message_sent")
    holders, servers = {event.node: True}, {event.node: True}
    for earlier in back(event, lookup):
        if earlier.node != event.node or earlier.kind not in kinds:
            continue
        data = earlier.data
        if earlier.kind == "message_sent":
            servers[data["to"]] = True
        elif earlier.kind == "index_changed":
            if data["what"] == "matchIndex" and data["to"] >= index:
                holders[data["peer"]] = True
        elif data["index"] == index:
            few = len(holders) <= len(servers) // 2
            return _way_of_committing(event, data, few, lookup)
    return ""


def _way_of_committing(event: Event, entry: dict[str, Any], few: bool, lookup: Lookup) -> str:
    # Where the copies look like too few, it is worth looking further back for the reason.
    if few and "majority-minus-one" in mistakes(event, lookup):
        return ".short"
    if event.cause and entry["term"] < lookup(event.cause).data.get("requestTerm", 0):
        return ".old"
    return ".joint" if _commits_jointly(event, lookup) else ""


def _commits_jointly(event: Event, lookup: Lookup) -> bool:
    """Whether two configurations are joint for a leader that commits. The joint one is not committed then, so
    it came with the first entry that commits now or after it.
    """
    for earlier in back(event, lookup):
        if earlier.node != event.node:
            continue
        if earlier.kind == "configuration_changed":
            return bool(earlier.data["old"])
        if earlier.kind == "log_appended" and earlier.data["index"] <= event.data["from"] + 1:
            break
    return False


def mistakes(event: Event, lookup: Lookup) -> list[str]:
    """The deliberate mistakes of `event.node`: by the latest change of that option for it or for all,
    or as the run began.
    """
    for earlier in back(event, lookup):
        of_it = earlier.kind == "option_changed" and earlier.node in (None, event.node)
        if of_it and earlier.data["name"] == "bugs":
            return list(earlier.data["value"])
    return list(_start(lookup).get("options", {}).get("bugs", ()))


def protocol(lookup: Lookup) -> str:
    """The protocol of the run."""
    return str(_start(lookup).get("protocol", "raft"))


def _start(lookup: Lookup) -> dict[str, Any]:
    """What the command said that started the cluster."""
    start: dict[str, Any] = lookup(1).data.get("command", {}).get("start", {})
    return start

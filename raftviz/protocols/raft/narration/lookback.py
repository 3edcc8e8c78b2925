"""Bounded scans of earlier events, for the context that Raft's sentences need."""

from __future__ import annotations

from raftviz.engine.core.events import Event, InFlightMessage, Timer
from raftviz.engine.interface import event_data as ev
from raftviz.explain.narrate.context import (
    MAX_LOOKBACK,
    Lookup,
    causing_message,
    preceding_events,
    quorum_options,
    replaced_disk_state,
    start_of,
    surviving_events,
    triggering_input,
)


def send_event_of(event: Event, lookup: Lookup) -> Event | None:
    """Return the `message_sent` event for the message that `event` delivers, or None if not found."""
    number = _message_id(event)
    cause = lookup(event.cause) if event.cause else None
    while cause is not None:
        if cause.kind == ev.MESSAGE_SENT and _message_id(cause) == number:
            return cause
        if (original := cause.data_if(ev.MESSAGE_DUPLICATED)) and original["copy"] == number:
            number = original["message"]
        cause = lookup(cause.cause) if cause.cause else None
    for earlier in preceding_events(event, lookup):
        if earlier.kind == ev.MESSAGE_SENT and _message_id(earlier) == number:
            return earlier
    return None


def _message_id(event: Event) -> int:
    """Return the id of the message that `event` sends or delivers, without serializing the message."""
    flight = event.payload
    if isinstance(flight, InFlightMessage):
        return flight.id
    return event.data_as(ev.MESSAGE_SENT)["message"]


def request_of(reply: Event, lookup: Lookup) -> Event | None:
    """Return the `message_sent` event of the request that a delivered reply answers, or None."""
    sent = send_event_of(reply, lookup)
    cause = lookup(sent.cause) if sent is not None and sent.cause else None
    while cause is not None and cause.kind not in ("message_delivered", "command"):
        cause = lookup(cause.cause) if cause.cause else None
    if cause is None or cause.kind != "message_delivered":
        return None
    request = send_event_of(cause, lookup)
    return request if request is not None and request.node == reply.node else None


def receiver_term_and_role(event: Event, lookup: Lookup) -> tuple[int, str]:
    """Return the current term and role of the node that receives the reply in `event`.

    The request gives the starting point: a candidate sends RequestVote, a precandidate sends
    PreVote for its next term, and a leader sends entries. Later changes come from the events in
    between.
    """
    request = request_of(event, lookup)
    term: int | None = None
    role: str | None = None
    since = max(request.seq if request else 0, event.seq - 1 - MAX_LOOKBACK)
    for earlier in map(lookup, range(event.seq - 1, since, -1)):
        if earlier.node != event.node or earlier.kind not in _TERM_OR_ROLE_CHANGES:
            continue
        if earlier.kind == "term_changed" and term is None:
            term = earlier.data_as(ev.TERM_CHANGED)["to"]
        elif earlier.kind == "role_changed" and role is None:
            role = earlier.data_as(ev.ROLE_CHANGED)["to"]
        elif earlier.kind == "crashed" and role is None:
            role = "follower"
        if term is None and (held := replaced_disk_state(earlier)) is not None:
            term = held["term"]
        if term is not None and role is not None:
            break
    if request is None:
        return (0 if term is None else term), role or "follower"
    sent = request.data_as(ev.MESSAGE_SENT)
    asked_as, ahead = _REQUEST_SENDERS.get(sent["type"], ("leader", 0))
    return (sent["term"] - ahead if term is None else term), role or asked_as


_TERM_OR_ROLE_CHANGES = frozenset((ev.TERM_CHANGED, ev.ROLE_CHANGED, ev.CRASHED, ev.DISK_RESTORED))


#: For each request type, the sender's role and how far the request's term is ahead of its own.
_REQUEST_SENDERS = {"RequestVote": ("candidate", 0), "PreVote": ("precandidate", 1)}


def min_election_timeout_ms(node: str | None, lookup: Lookup) -> str:
    """Return a node's initial minimum election timeout in milliseconds, formatted as a string."""
    start = start_of(lookup)
    own = start.get("options", {}).get("election_timeouts", {}).get(node)
    low = (own or (start.get("timing") or {}).get("election_timeout") or [150])[0]
    return f"{low:g}"


#: The largest factor by which a clock can run slow.
_MAX_CLOCK_SLOWDOWN = 10


def stickiness_reason(event: Event, lookup: Lookup) -> tuple[str, str | None, str]:
    """Return (reason, leader, milliseconds) for a vote denied because of leader stickiness.

    The reason is "follower" if it heard from a leader, "leader" if it is one, "restarted" if it
    cannot know, or "other" if the cause is too far back. The milliseconds bound the time since that
    contact: the minimum election timeout, or more with a slow clock. Contact is detected by the
    timer that a node sets when it hears from a leader, and not when it rejects a message.
    """
    min_timeout = min_election_timeout_ms(event.node, lookup)
    oldest = event.time
    role: str | None = None
    for earlier in preceding_events(event, lookup):
        oldest = earlier.time
        if earlier.node != event.node:
            continue
        if earlier.kind == "role_changed" and role is None:
            role = earlier.data_as(ev.ROLE_CHANGED)["to"]
            if role == "leader":
                return "leader", event.node, min_timeout
        if _is_contact(earlier):
            # The timer has the timeout that applied then, which `option` can change.
            timer = earlier.payload
            timeout_ms = timer.low_us / 1000 if isinstance(timer, Timer) else float(min_timeout)
            passed = f"{max(timeout_ms, (event.time - earlier.time) // 1000 + 1):g}"
            if heard := triggering_input(earlier, lookup).data_if(ev.MESSAGE_DELIVERED):
                return "follower", heard["from"], passed
            return "restarted", None, passed
    scanned_enough = (
        event.seq <= MAX_LOOKBACK
        or oldest < event.time - float(min_timeout) * 1000 * _MAX_CLOCK_SLOWDOWN
    )
    return ("leader" if scanned_enough else "other"), None, min_timeout


def _is_contact(event: Event) -> bool:
    """Return whether `event` sets the leader-contact timer, after a leader's message or a restart."""
    timer = event.data_if(ev.TIMER_SET)
    return timer is not None and timer["name"] == "leader_contact"


def has_heard_leader(event: Event, lookup: Lookup) -> bool:
    """Return whether a message, rather than a restart, last set the node's leader-contact timer."""
    for earlier in preceding_events(event, lookup):
        if earlier.node == event.node and _is_contact(earlier):
            return triggering_input(earlier, lookup).kind == "message_delivered"
    return True


def log_end(event: Event, lookup: Lookup) -> tuple[int, int] | None:
    """Return the term and index of `event.node`'s last entry, or None if it is too far back.

    A node persists log changes before it sends messages, so the answer comes from the last disk
    write or from a later append that no crash has erased.
    """
    crashed = False
    written: tuple[int, int] | None = None
    for earlier in preceding_events(event, lookup):
        if earlier.node != event.node:
            continue
        if not crashed and (appended := earlier.data_if(ev.LOG_APPENDED)):
            return appended["term"], appended["index"]
        if written is not None and earlier.kind in (
            "log_truncated",
            "snapshot_installed",
            "crashed",
        ):
            return written
        held = earlier.data_if(ev.PERSISTED) or replaced_disk_state(earlier)
        if held is not None and written is None:
            written = held["lastTerm"], held["lastIndex"]
            # With an injected bug, the disk may lack the last entry, which was appended earlier.
            if crashed or not event.mistaken or earlier.kind != "persisted":
                return written
        crashed = crashed or earlier.kind == "crashed"
    return written or ((0, 0) if event.seq <= MAX_LOOKBACK else None)


def earlier_vote(event: Event, data: ev.Voted, lookup: Lookup) -> str | None:
    """Return another candidate that the voting node already voted for in the same term, or None."""
    for earlier in preceding_events(event, lookup):
        then = earlier.data_if(ev.VOTED) if earlier.node == event.node else None
        if then and then["granted"] and then["term"] == data["term"] and then["for"] != data["for"]:
            return then["for"]
    return None


def lacks_votes(event: Event, lookup: Lookup) -> bool:
    """Return whether a node that just won an election had fewer votes than required.

    A legitimate win directly follows a sufficient vote count, unless the node needs no other vote.
    """
    before = lookup(event.seq - 1) if event.seq > 1 else event
    if count := before.data_if(ev.VOTE_COUNTED):
        return count["votes"] < count["needed"]
    election, _, _ = quorum_options(lookup)
    return election != 1 and before.kind in ("message_sent", "message_duplicated")


def electorate(event: Event, lookup: Lookup) -> str:
    """Classify the configuration that votes on the candidacy of `event.node`.

    Return "joint" for joint consensus, "outside" if the node is not a member and its own vote does
    not count, and "" otherwise.
    """
    for earlier in surviving_events(event, lookup):
        if configuration := earlier.data_if(ev.CONFIGURATION_CHANGED):
            if configuration["old"]:
                return "joint"
            return "" if event.node in configuration["members"] else "outside"
    return ""


def commit_suffix(event: Event, lookup: Lookup) -> str:
    """Return the narration key suffix that explains how a leader committed an entry.

    It is "" for a normal majority, ".joint" for two majorities, ".old" for counting replicas of an
    entry from an earlier term, and ".short" for one replica fewer than a majority. Earlier events
    are scanned only back to the leader's append, because all acknowledgments come later.
    """
    index = event.data_as(ev.INDEX_CHANGED)["to"]
    holders, nodes = {event.node: True}, {event.node: True}
    for earlier in preceding_events(event, lookup):
        if earlier.node != event.node:
            continue
        if sent := earlier.data_if(ev.MESSAGE_SENT):
            nodes[sent["to"]] = True
        elif change := earlier.data_if(ev.INDEX_CHANGED):
            if change["what"] == "matchIndex" and change["to"] >= index:
                holders[change["peer"]] = True
        elif (appended := earlier.data_if(ev.LOG_APPENDED)) and appended["index"] == index:
            _, commit, learners = quorum_options(lookup)
            needed = commit or len(nodes.keys() - learners) // 2 + 1
            few = len(holders.keys() - learners) < needed
            return _classify_commit(event, appended["term"], few, lookup)
    return ""


def _classify_commit(event: Event, term: int, few: bool, lookup: Lookup) -> str:
    # Scan further back for the bug only if there appear to be too few replicas.
    if few and "majority-minus-one" in injected_bugs(event, lookup):
        return ".short"
    if (reply := causing_message(event, lookup)) and term < reply.get("requestTerm", 0):
        return ".old"
    return ".joint" if _commits_jointly(event, lookup) else ""


def _commits_jointly(event: Event, lookup: Lookup) -> bool:
    """Return whether the leader is in joint consensus when it commits.

    The joint configuration is not committed yet in that case, so the scan can stop at the first
    newly committed entry.
    """
    first = event.data_as(ev.INDEX_CHANGED)["from"] + 1
    for earlier in preceding_events(event, lookup):
        if earlier.node != event.node:
            continue
        if configuration := earlier.data_if(ev.CONFIGURATION_CHANGED):
            return bool(configuration["old"])
        if (appended := earlier.data_if(ev.LOG_APPENDED)) and appended["index"] <= first:
            break
    return False


def injected_bugs(event: Event, lookup: Lookup) -> list[str]:
    """Return the names of the bugs injected into `event.node` at the time of `event`."""
    for earlier in preceding_events(event, lookup):
        option = earlier.data_if(ev.OPTION_CHANGED)
        if option and option["name"] == "bugs" and earlier.node in (None, event.node):
            assert isinstance(option["value"], list)
            return option["value"]
    return list(start_of(lookup).get("options", {}).get("bugs", ()))

"""The beats of messages that take effect after their sender has crashed or their link was cut."""

from collections.abc import Sequence
from typing import Literal

from raftviz.engine.core.events import Event, InFlightMessage
from raftviz.engine.interface import event_data as ev
from raftviz.explain.narrate.context import Lookup, preceding_events, triggering_input
from raftviz.explain.story.moment import Beat
from raftviz.explain.story.scene import Scene
from raftviz.explain.story.topics import Fact
from raftviz.i18n.narration import Sentence

_STORES = (ev.LOG_APPENDED, ev.ACCEPTED, ev.LEARNED)
_VISIBLE_EFFECTS = (*_STORES, ev.LEADER_KNOWN)
"""The events that change a node's card, although they may have no moment of their own."""


def find_fault_since_sent(arrival: Event, lookup: Lookup) -> Literal["crash", "cut"] | None:
    """Return the fault since a message was sent: its sender's crash, else a lasting cut, or None."""
    message = arrival.data_as(ev.MESSAGE_DELIVERED)
    number, sender, receiver = message["message"], message["from"], message["to"]
    has_crashed, cuts = False, []
    for event in preceding_events(arrival, lookup):
        if link := event.data_if(ev.LINK_CHANGED):
            if (link["from"], link["to"]) == (sender, receiver):
                cuts.append(link["cut"])
        elif event.node != sender:
            continue
        elif event.kind == ev.CRASHED:
            has_crashed = True
        elif event.kind == ev.MESSAGE_DUPLICATED and event.data["copy"] == number:
            number = event.data["message"]
        elif event.kind == ev.MESSAGE_SENT and event.data["message"] == number:
            if has_crashed:
                return "crash"
            return "cut" if cuts and cuts[0] else None
    return None


def find_snapshot_arrivals(step: Sequence[Event]) -> list[Event]:
    """Return a step's deliveries of Raft snapshots. One that comes too late has no other event."""
    # Reading `data` would serialize every heartbeat.
    return [
        each
        for each in step
        if each.kind == ev.MESSAGE_DELIVERED
        and isinstance(each.payload, InFlightMessage)
        and each.payload.message.TYPE == "InstallSnapshot"
    ]


def late_messages(scene: Scene) -> list[Beat]:
    """Tell that a message was sent before a fault, if its arrival has a told or visible effect."""
    if not scene.has(ev.MESSAGE_DELIVERED):
        return []
    told = {_cause(scene, scene.lookup(beat.about)) for beat in scene.found if beat.said}
    effects = (each for each in scene.step if each.kind in _VISIBLE_EFFECTS)
    # Without a story of its own, a protocol's moments tell all that matters.
    visible = {_cause(scene, each) for each in effects if scene.protocol.has_story}
    beats: list[Beat] = []
    for arrival in (each for each in scene.step if each.kind == ev.MESSAGE_DELIVERED):
        if arrival.seq not in told | visible:
            continue
        if not (fault := find_fault_since_sent(arrival, scene.lookup)):
            continue
        is_told = arrival.seq in told
        receiver, topic = arrival.data["to"], Fact((fault, arrival.data["from"]))
        beat = Beat("event", arrival.seq, (receiver,), topic=topic, is_remark=True)
        # By itself, the sentence is told only for the first of a sender's messages.
        earlier = [each for each in (*beats, *scene.earlier("event")) if each.topic == topic]
        is_known = any(each.nodes == beat.nodes for each in earlier) if is_told else bool(earlier)
        if not is_known and not _is_explained(scene, arrival.data["from"]):
            beat.said = (_tell(scene, arrival, fault, is_told),)
            if not earlier:
                beat.said += _tell_others(scene, arrival, fault)
                beat.said += _tell_holders(scene, arrival, beat.said)
        if is_told or not is_known:
            beats.append(beat)
    return beats


def _tell(scene: Scene, arrival: Event, fault: str, is_told: bool) -> Sentence:
    """Tell a late message. If no other sentence tells its effect, name the entries that it brings."""
    sender, receiver = arrival.data["from"], arrival.data["to"]
    entries = _stored_entries(scene, arrival)
    if fault == "crash" and entries and not is_told:
        names = scene.labels(entries)
        return scene.say(
            "sent_before_crash.entries", sender=sender, receiver=receiver, entries=names
        )
    return scene.say(f"sent_before_{fault}", sender=sender, receiver=receiver)


def _tell_others(scene: Scene, arrival: Event, fault: str) -> tuple[Sentence, ...]:
    """Name the recipients of a sender's other late entries, whose arrivals may go untold."""
    if not scene.protocol.has_story or not (entries := _stored_entries(scene, arrival)):
        return ()
    sender = arrival.data["from"]
    later = (each for each in scene.step if each.seq > arrival.seq)
    delivered = (each.data for each in later if each.kind == ev.MESSAGE_DELIVERED)
    messages = [*delivered, *(each for each in scene.messages if not each["lost"])]
    others = [each for each in messages if each["from"] == sender and each.get("entries")]
    if fault == "cut":
        others = [each for each in others if scene.is_cut(sender, each["to"])]
    if not (nodes := [node for node in scene.nodes if any(each["to"] == node for each in others)]):
        return ()
    are_copies = fault == "crash" and all([*each["entries"]] == entries for each in others)
    return (
        scene.say("in_flight.copies" if are_copies else "in_flight", sender=sender, nodes=nodes),
    )


def _tell_holders(scene: Scene, arrival: Event, said: tuple[Sentence, ...]) -> tuple[Sentence, ...]:
    """Complete the list of the nodes that get a crashed sender's entries, if `said` begins one."""
    if said[0].key != scene.key("sent_before_crash.entries"):
        return ()
    named = [arrival.data["from"], arrival.data["to"]]
    named += (node for each in said[1:] for node in _as_list(each.params["nodes"]))
    entries = _stored_entries(scene, arrival)
    others = (node for node in scene.nodes if node not in named)
    nodes = [node for node in others if all(scene.has_entry(node, each) for each in entries)]
    return (scene.say("arrived", nodes=nodes, entries=scene.labels(entries)),) if nodes else ()


def _stored_entries(scene: Scene, arrival: Event) -> list[ev.Entry]:
    stores = (each for each in scene.step if each.kind in _STORES)
    return [each.data["entry"] for each in stores if _cause(scene, each) == arrival.seq]


def _cause(scene: Scene, event: Event) -> int:
    return triggering_input(event, scene.lookup).seq


def _is_explained(scene: Scene, sender: str) -> bool:
    """Return whether a commit's beat already says that a node replied before its fault."""
    keys = (scene.key("replied_before_cut"), scene.key("replied_before_crash"))
    replies = (each for beat in scene.found for each in beat.said if each.key in keys)
    return any(sender in _as_list(each.params["peers"]) for each in replies)


def _as_list(value: object) -> list[object]:
    return [*value] if isinstance(value, list | tuple) else [value]

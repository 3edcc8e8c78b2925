"""The beats of nodes that receive the entries that they missed."""

from __future__ import annotations

from collections import defaultdict
from itertools import takewhile

from raftviz.engine.core.events import Event
from raftviz.engine.interface import event_data as ev
from raftviz.explain.narrate.context import preceding_events, triggering_input
from raftviz.explain.story.moment import Beat
from raftviz.explain.story.recovery import tell_synchronization
from raftviz.explain.story.scene import Scene
from raftviz.explain.story.topics import Action, Commit, Gain, Removal
from raftviz.i18n.narration import Sentence

_STORES = (ev.LOG_APPENDED, ev.ACCEPTED, ev.LEARNED)
_ABSENCES = (ev.RESTARTED, ev.RESUMED, ev.NODE_ADDED, ev.ROLE_CHANGED, ev.PHASE_CHANGED)
_REPAIRS = ("heal", "restart", "resume")


def gains(scene: Scene) -> list[Beat]:
    """Return a beat for each node that receives committed entries which it lacked."""
    arrivals: dict[str, list[Event]] = defaultdict(list)
    for event in scene.step:
        is_late = event.kind in _STORES and _is_late(scene, event)
        if is_late or event.kind == ev.SNAPSHOT_INSTALLED:
            arrivals[str(event.node)].append(event)
    beats, found = [], []
    for node, events in arrivals.items():
        missed = _missed(scene, node, events)
        beat = Beat("caught_up", events[-1].seq, (node,))
        if scene.find(ev.PROMISE_COUNTED, node):
            beat.said, missed = _tell_recovery(scene, node, missed), []
        # A gain without entries has nothing to tell, but can end a series.
        beat.topic = gain = Gain(node, tuple(each.data["entry"] for each in missed), events[0].seq)
        beats.append(beat)
        found.append(gain)
    if beats and not _is_repairing(scene):
        last = beats[-1]
        last.topic = found[-1]._replace(is_last=True)
        _tell_series(scene, last, found)
        if last.said:
            scene.told.update(each.seq for events in arrivals.values() for each in events)
    return beats


def _missed(scene: Scene, node: str, arrivals: list[Event]) -> list[Event]:
    """Return the late entries that a node has missed, except those told as a replacement."""
    stores = [each for each in arrivals if each.kind in _STORES]
    if not stores or _is_only_slow(scene, stores[0]):
        return []
    removals = (beat.topic for beat in scene.found if isinstance(beat.topic, Removal))
    replaced = {entry["index"] for each in removals if each.node == node for entry in each.entries}
    if replaced:
        # A removal names only its lost entries, but the node may have replaced others too.
        replaced |= {
            entry["index"]
            for event, entry in scene.removed
            if event.node == node and not scene.has_entry(node, entry)
        }
    return [each for each in stores if each.data["index"] not in replaced]


def _is_only_slow(scene: Scene, store: Event) -> bool:
    """Return whether a node has had no fault and lost no message since its leader took an entry."""
    message = triggering_input(store, scene.lookup).data_if(ev.MESSAGE_DELIVERED)
    if not message:
        return False
    for event in preceding_events(store, scene.lookup):
        if event.kind == ev.MESSAGE_DROPPED and event.data["to"] == store.node:
            return False
        if event.kind in _ABSENCES and event.node in (store.node, message["from"]):
            return False
        is_senders = event.kind in (*_STORES, ev.PROPOSED) and event.node == message["from"]
        if is_senders and event.data["entry"] == store.data["entry"]:
            # A given state, or an earlier leader, may have left the node without the entry.
            return event.data.get("why") not in ("given", "reported") and event.kind != ev.LEARNED
    return False


def _tell_recovery(scene: Scene, node: str, missed: list[Event]) -> tuple[Sentence, ...]:
    """Tell the chosen values that the promises bring to a new Paxos leader."""
    # The election's beat tells the other values, which the leader must propose again.
    entries = [each.data["entry"] for each in missed if each.kind == ev.LEARNED]
    if not entries:
        return ()
    return (scene.say("received.promises", nodes=[node], entries=scene.labels(entries)),)


def _is_repairing(scene: Scene) -> bool:
    """Return whether a healthy node that the leader reaches still lacks a committed entry."""
    leader = scene.followed_leader
    is_lossy = any(link["loss"] for link in scene.view["links"].values())
    if not leader or not scene.is_safe or is_lossy:
        return False
    last = scene.entry(leader, scene.nodes[leader]["commitIndex"])
    healthy = (each for each in scene.reachable_voters(leader) if not scene.is_blocked(each))
    return last is not None and any(not scene.has_entry(each, last) for each in healthy)


def _tell_series(scene: Scene, beat: Beat, found: list[Gain]) -> None:
    """Give a step's last gain a sentence that also covers all the untold gains before it."""
    untold = takewhile(lambda each: not each.is_last, scene.topics(Gain, ()))
    by_node: dict[str, dict[int, ev.Entry]] = defaultdict(dict)
    series = [gain for gain in (*untold, *found) if gain.entries]
    for gain in series:
        for entry in gain.entries:
            by_node[gain.node][entry["index"]] = entry
    if nodes := [node for node in scene.nodes if node in by_node]:
        names = [scene.labels([own[index] for index in sorted(own)]) for own in by_node.values()]
        claim = "received" if all(each == names[0] for each in names) else "received.various"
        beat.said += tell_synchronization(scene, "diff", (gain.seq for gain in series))
        beat.said += (scene.say(claim, nodes=nodes, entries=names[0]),)
        if beat.nodes[0] not in nodes:
            beat.nodes = tuple(nodes)
    tells_replacement = any(each.said and isinstance(each.topic, Removal) for each in scene.found)
    if (beat.said or tells_replacement) and _logs_match(scene):
        beat.said += (scene.say("received.all"),)


def _is_late(scene: Scene, event: Event) -> bool:
    """Return whether a node stores an entry that was committed without it."""
    node, data = str(event.node), event.data
    index, entry, since = data["index"], data["entry"], scene.step[0].seq
    if data.get("why") == "inform" or (event.kind == ev.LEARNED and node not in scene.voters(node)):
        # An observer or a learner normally gets an entry after its commit, so it has missed only
        # those that were committed before the last repair.
        repairs = (each.seq for each in scene.topics(Action, ()) if each.name in _REPAIRS)
        since = next(repairs, 1)
    if not scene.committed(since - 1).is_copy(index, entry["term"]):
        return False
    had = (old for each, old in scene.removed if each.node == node and each.seq <= event.seq)
    if any(scene.is_same(old, entry) for old in had):
        return False
    if not scene.is_safe:  # In an unsafe run, different entries may share an index and a term.
        knowing = (each for each, state in scene.nodes.items() if state["commitIndex"] >= index)
        if not any(each != node and scene.has_entry(each, entry) for each in knowing):
            return False
    if not scene.protocol.has_acceptors:
        return True
    is_new = any(path[2:3] == ("log",) for path, _, _ in event.changes)
    return is_new and _is_known_to_be_chosen(scene, index)


def _is_known_to_be_chosen(scene: Scene, index: int) -> bool:
    """Return whether any node knows that a slot is chosen. Until then, no acceptor has missed it."""
    if any(state["commitIndex"] >= index for state in scene.nodes.values()):
        return True
    return any(each.last >= index for each in scene.topics(Commit, ()))


def _logs_match(scene: Scene) -> bool:
    first, *others = sorted(scene.nodes, key=scene.snapshot_index)
    last = scene.last_index(first)
    return scene.is_safe and all(
        scene.last_index(node) == last
        and all(
            "term" in entry and scene.is_same(scene.entry(first, entry["index"]), entry)
            for entry in scene.nodes[node]["log"]
        )
        for node in (*others, first)
    )

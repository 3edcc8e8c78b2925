"""The beats of nodes that receive the entries that they missed or lost."""

from collections import defaultdict
from itertools import takewhile

from raftviz.engine.core.events import Event
from raftviz.engine.interface import event_data as ev
from raftviz.explain.narrate.context import preceding_events, triggering_input
from raftviz.explain.narrate.disks import find_earlier_copies
from raftviz.explain.story.backtracking import find_repair_end
from raftviz.explain.story.kinds import FRESH_STARTS
from raftviz.explain.story.moment import Beat
from raftviz.explain.story.recovery import tell_synchronization
from raftviz.explain.story.scene import Scene
from raftviz.explain.story.topics import Action, Commit, Gain, Removal
from raftviz.i18n.narration import Sentence

_STORES = (ev.LOG_APPENDED, ev.ACCEPTED, ev.LEARNED)
_ABSENCES = (ev.RESTARTED, ev.RESUMED, ev.NODE_ADDED, ev.ROLE_CHANGED, ev.PHASE_CHANGED)
_REPAIRS = ("heal", "restart", "resume")


def gains(scene: Scene) -> list[Beat]:
    """Return a beat for each node that receives entries which it lacked."""
    beats, found, is_repaired = [], [], False
    arrivals = _find_arrivals(scene)
    for node, events in arrivals.items():
        repair_end = find_repair_end(scene, events[0])
        is_repaired = is_repaired or 0 < repair_end <= events[-1].data["index"]
        missed = _missed(scene, node, events, bool(repair_end))
        beat = Beat("caught_up", events[-1].seq, (node,))
        if scene.find(ev.PROMISE_COUNTED, node):
            beat.said, missed = _tell_recovery(scene, node, missed), []
        # A gain without entries has nothing to tell, but can end a series.
        entries = tuple(each.data["entry"] for each in missed)
        beat.topic = gain = Gain(node, entries, events[0].seq, is_repair=bool(repair_end))
        beats.append(beat)
        found.append(gain)
    # The story tells when a leader backs up, so such a repair does not wait for another node's.
    if is_repaired or (any(not each.is_repair for each in found) and not _is_repairing(scene)):
        for beat, gain in zip(beats, found, strict=True):
            beat.topic = gain._replace(is_last=True)
        _tell_series(scene, beats[-1], found)
        if beats[-1].said:
            scene.told.update(each.seq for events in arrivals.values() for each in events)
    return beats


def _find_arrivals(scene: Scene) -> dict[str, list[Event]]:
    """Return the events in which each node installs a snapshot or stores an entry late.

    The entries that follow a late one in the same message count too, even if they are uncommitted.
    """
    arrivals: dict[str, list[Event]] = defaultdict(list)
    for event in scene.step:
        node = str(event.node)
        if event.kind == ev.SNAPSHOT_INSTALLED:
            arrivals[node].append(event)
        elif event.kind in _STORES:
            follows = node in arrivals and _follows(scene, event, arrivals[node][-1])
            if follows or _is_late(scene, event) or find_repair_end(scene, event):
                arrivals[node].append(event)
    return arrivals


def _follows(scene: Scene, store: Event, previous: Event) -> bool:
    """Return whether the message behind an earlier event also brings a node an entry that it lacked."""
    arrival = triggering_input(store, scene.lookup)
    is_same_message = arrival.seq == triggering_input(previous, scene.lookup).seq
    is_own = store.data.get("why") in ("reported", "gap")
    return is_same_message and not is_own and _is_new(scene, store)


def _missed(scene: Scene, node: str, arrivals: list[Event], is_repair: bool) -> list[Event]:
    """Return the late entries that a node has lacked, except those told as a replacement."""
    stores = [each for each in arrivals if each.kind in _STORES]
    if not stores or (not is_repair and _is_only_slow(scene, stores[0])):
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
    if not any(each.kind == ev.LEARNED for each in missed):
        return ()
    learned = scene.find(ev.LEARNED, node)
    entries = [data["entry"] for event, data in learned if _is_new(scene, event)]
    return (scene.say("received.promises", nodes=[node], entries=scene.labels(entries)),)


def _is_repairing(scene: Scene) -> bool:
    """Return whether a healthy node that the leader reaches still lacks a committed entry."""
    leader = scene.followed_leader
    is_lossy = any(link["loss"] for link in scene.view["links"].values())
    if not leader or not scene.is_safe or is_lossy:
        return False
    last = scene.entry(leader, scene.nodes[leader]["commitIndex"])
    # A node in a later term will depose the leader, instead of getting its entries.
    healthy = (
        each
        for each in scene.reachable_voters(leader)
        if not scene.is_blocked(each) and scene.nodes[each]["term"] <= scene.nodes[leader]["term"]
    )
    return last is not None and any(not scene.has_entry(each, last) for each in healthy)


def _tell_series(scene: Scene, beat: Beat, found: list[Gain]) -> None:
    """Give a step's last gain a sentence that also covers all the untold gains before it."""
    series = [gain for gain in (*_find_untold(scene, found), *found) if gain.entries]
    if nodes := [node for node in scene.nodes if any(gain.node == node for gain in series)]:
        beat.said += tell_synchronization(scene, "diff", (gain.seq for gain in series))
        beat.said += _tell_receipts(scene, nodes, series)
        beat.said += _tell_queued(scene, found[-1].node)
        if beat.nodes[0] not in nodes:
            beat.nodes = tuple(nodes)
    tells_replacement = any(each.said and isinstance(each.topic, Removal) for each in scene.found)
    if (beat.said or tells_replacement) and _logs_match(scene):
        beat.said += (scene.say("received.all"),)
    elif found[-1].is_repair and any(each.loss for each in scene.found):
        beat.said += _tell_repair(scene, found[-1].node)


def _tell_repair(scene: Scene, node: str) -> tuple[Sentence, ...]:
    """Tell that a follower's log is now the same as its leader's, if it is."""
    leader = scene.nodes[node]["leader"]
    if not leader or scene.nodes[node]["log"] != scene.nodes[leader]["log"]:
        return ()
    return (scene.say("repaired", node=node, leader=leader),)


def _tell_queued(scene: Scene, node: str) -> tuple[Sentence, ...]:
    """Tell the further entries in the queue of a node that has just resumed.

    They are uncommitted, so their arrival gets no sentence of its own.
    """
    action, now = next(scene.topics(Action, ()), None), scene.step[0].time
    if not action or action.name != "resume" or scene.lookup(action.seq).time != now:
        return ()
    queue = (each for each in scene.messages if each["to"] == node and each["arrives"] <= now)
    by_index = {entry["index"]: entry for each in queue for entry in each.get("entries", ())}
    entries = [entry for _, entry in sorted(by_index.items()) if not scene.has_entry(node, entry)]
    return (scene.say("queued", node=node, entries=scene.labels(entries)),) if entries else ()


def _find_untold(scene: Scene, found: list[Gain]) -> list[Gain]:
    """Return the earlier gains that are still untold, except those of another node's repair."""
    earlier = [*scene.topics(Gain, ())]
    untold = [each for each in takewhile(_is_open, earlier) if not each.is_repair]
    for gain in found:
        own = (each for each in earlier if each.node == gain.node)
        untold += (each for each in takewhile(_is_open, own) if each.is_repair)
    return sorted(untold, key=lambda each: each.seq)


def _is_open(gain: Gain) -> bool:
    return not gain.is_last


def _tell_receipts(scene: Scene, nodes: list[str], series: list[Gain]) -> tuple[Sentence, ...]:
    """Tell what each node has received. Nodes that are alike share a sentence."""
    recent = [*scene.topics(Gain, FRESH_STARTS)]
    previous = next((each.node for each in recent if each.is_last), None)
    groups: list[tuple[str, list[ev.Entry], list[str]]] = []
    for node in nodes:
        own = [gain for gain in series if gain.node == node]
        entries = _entries_of(node, own)
        claim = _choose_claim(scene, scene.lookup(own[0].seq), entries)
        is_alike = previous not in (None, node) and _entries_of(previous, recent) == entries
        if is_alike and claim != "received.lost":
            claim = "received.too"
        if alike := next((each for each in groups if each[:2] == (claim, entries)), None):
            alike[2].append(node)
        else:
            groups.append((claim, entries, [node]))
    return tuple(
        scene.say(claim, nodes=names, entries=scene.labels(entries))
        for claim, entries, names in groups
    )


def _entries_of(node: str | None, gains: list[Gain]) -> list[ev.Entry]:
    own = (gain for gain in gains if gain.node == node)
    by_index = {entry["index"]: entry for gain in own for entry in gain.entries}
    return [by_index[index] for index in sorted(by_index)]


def _choose_claim(scene: Scene, first: Event, entries: list[ev.Entry]) -> str:
    """Return the claim that a node had missed all the entries, or lost all, or else a neutral one."""
    copies = find_earlier_copies(first, scene.lookup, entries, scene.is_same)
    if len(copies) < len(entries) or len({*copies.values()}) > 1:
        return "received.plain"
    return "received.lost" if any(copies.values()) else "received"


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
    if not _is_new(scene, event):
        return False
    if not scene.is_safe:  # In an unsafe run, different entries may share an index and a term.
        knowing = (each for each, state in scene.nodes.items() if state["commitIndex"] >= index)
        if not any(each != node and scene.has_entry(each, entry) for each in knowing):
            return False
    return not scene.protocol.has_acceptors or _is_known_to_be_chosen(scene, index)


def _is_new(scene: Scene, store: Event) -> bool:
    """Return whether a node stores an entry that it did not have before the step."""
    had = (old for each, old in scene.removed if each.node == store.node and each.seq <= store.seq)
    if any(scene.is_same(old, store.data["entry"]) for old in had):
        return False
    return any(path[2:3] == ("log",) for path, _, _ in store.changes)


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

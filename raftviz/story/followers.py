"""The beats of followers, which learn of commits and receive the entries that they missed."""

from __future__ import annotations

from collections import defaultdict
from itertools import takewhile
from typing import NamedTuple

from raftviz.engine.core.events import Event
from raftviz.protocols import event_data as ev
from raftviz.story.moment import Beat
from raftviz.story.scene import Scene

_STORES = (ev.LOG_APPENDED, ev.ACCEPTED, ev.LEARNED)
_ADVANCES = (ev.INDEX_CHANGED, ev.SNAPSHOT_INSTALLED)
_REPAIRS = ("heal", "restart", "resume")


class Gain(NamedTuple):
    """The topic of a beat in which a node receives entries that it missed."""

    entries: tuple[ev.Entry, ...]
    is_last: bool = False
    """Whether the leader has nobody left to repair. Only the last gain of a series is told."""


def gains(scene: Scene) -> list[Beat]:
    """Return a beat for each node that receives committed entries which it lacked."""
    gained: dict[str, list[Event]] = defaultdict(list)
    for event in scene.step:
        if event.kind in _STORES and _was_missed(scene, event):
            gained[str(event.node)].append(event)
    found = []
    for node, events in gained.items():
        gain = Gain(tuple(each.data["entry"] for each in events))
        found.append(Beat("caught_up", events[-1].seq, (node,), topic=gain))
    series = found or _late_ending(scene)
    if not series or _is_repairing(scene) or _awaits_commit(scene, series[-1]):
        return found
    series[-1].topic = series[-1].topic._replace(is_last=True)
    scene.told.update(each.seq for events in gained.values() for each in events)
    _tell_series(scene, series)
    return series


def _untold_gains(scene: Scene) -> list[Beat]:
    return [*takewhile(lambda each: not each.topic.is_last, scene.earlier("caught_up", ()))]


def _late_ending(scene: Scene) -> list[Beat]:
    """Return a beat without entries if a node commits those that it received in an earlier step."""
    changes = [event for event in scene.step if event.kind in _ADVANCES]
    untold = {each.nodes[0] for each in _untold_gains(scene)} if changes else ()
    for event in changes:
        if event.node in untold and event.data.get("what", "commitIndex") == "commitIndex":
            return [Beat("caught_up", event.seq, (str(event.node),), topic=Gain(()))]
    return []


def _awaits_commit(scene: Scene, beat: Beat) -> bool:
    """Return whether a node's leader has yet to tell it that its new entries are committed."""
    (node,), leader = beat.nodes, scene.followed_leader
    if not leader or not scene.is_safe or node not in scene.peers(leader):
        return False
    last = max((entry["index"] for entry in beat.topic.entries), default=0)
    return bool(scene.nodes[node]["commitIndex"] < last <= scene.nodes[leader]["commitIndex"])


def _is_repairing(scene: Scene) -> bool:
    """Return whether a healthy node that the leader reaches still lacks a committed entry."""
    leader = scene.followed_leader
    is_lossy = any(link["loss"] for link in scene.view["links"].values())
    if not leader or not scene.is_safe or is_lossy:
        return False
    last = scene.entry(leader, scene.nodes[leader]["commitIndex"])
    peers = set(scene.peers(leader)).intersection(scene.voters(leader))
    healthy = (
        each for each in peers if not (scene.nodes[each]["paused"] or scene.nodes[each]["stalled"])
    )
    return last is not None and any(not scene.has_entry(each, last) for each in healthy)


def _tell_series(scene: Scene, found: list[Beat]) -> None:
    """Give a step's last gain a sentence that also covers all the untold gains before it."""
    untold = _untold_gains(scene)
    by_node: dict[str, dict[int, ev.Entry]] = defaultdict(dict)
    for each in (*untold, *found):
        by_node[each.nodes[0]] |= {entry["index"]: entry for entry in each.topic.entries}
    nodes = [node for node in scene.nodes if node in by_node]
    names = [scene.labels([own[index] for index in sorted(own)]) for own in by_node.values()]
    claim = "received" if all(each == names[0] for each in names) else "received.various"
    beat = found[-1]
    beat.said = (scene.say(claim, nodes=nodes, entries=names[0]),)
    beat.said += (scene.say("received.all"),) if _logs_match(scene) else ()
    # A catch-up during a burst of writes is routine: messages overtake each other without a fault.
    commit = next(scene.earlier("commit"), None)
    beat.is_fleeting = commit is not None and commit.topic.is_burst
    is_first = all(each in untold or not each.topic.entries for each in scene.earlier("caught_up"))
    beat.is_repeat = beat.is_fleeting or not is_first


def _was_missed(scene: Scene, event: Event) -> bool:
    """Return whether a node stores an entry that was committed without it."""
    node, data = str(event.node), event.data
    index, entry, since = data["index"], data["entry"], scene.step[0].seq
    if data.get("why") == "inform" or (event.kind == ev.LEARNED and node not in scene.voters(node)):
        # An observer or a learner normally gets an entry after its commit, so it has missed only
        # those that were committed before the last repair.
        repairs = (each.about for each in scene.earlier("action", ()) if each.topic in _REPAIRS)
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
    return any(each.topic.last >= index for each in scene.earlier("commit", ()))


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


def learned(scene: Scene, event: Event, index: int) -> Beat | None:
    """Tell when the last reachable follower learns of a commit."""
    node = str(event.node)
    leader = scene.nodes[node]["leader"]
    if not scene.is_faithful or leader == node or leader not in scene.leaders:
        return None
    if scene.nodes[leader]["commitIndex"] != index:
        return None
    voters = scene.voters(leader)
    followers = [n for n, s in scene.nodes.items() if n in voters or s["leader"] == leader]
    informed = [n for n in followers if n != leader and scene.nodes[n]["commitIndex"] >= index]
    awaited = set(scene.peers(leader)).intersection(followers)
    is_last = all(n in informed or scene.nodes[n]["paused"] for n in awaited)
    beat = Beat("learn", event.seq, (node,), topic=(index, is_last))
    commit = next(scene.earlier("commit", ()), None)
    if commit and commit.topic.last == index:
        earlier = scene.earlier("learn", ())
        if all(each.topic != (index, True) for each in earlier):
            return _tell_learning(scene, beat, leader, informed if is_last else [])
        if node not in awaited and any(scene.earlier("commit")):
            # The others did not wait for this follower, because its link works only one way.
            return _tell_learning(scene, beat, leader, [node])
    if scene.last_index(node) == index and not any(scene.earlier("elected")):
        _merge_rejoin(scene, node)
    return beat


def _merge_rejoin(scene: Scene, node: str) -> None:
    """Merge a node's rejoin into its catch-up, so that the moment gets the catch-up's kind."""
    own = {each.kind: each for each in scene.found if each.said and each.nodes[:1] == (node,)}
    if (gain := own.get("caught_up")) and (rejoin := own.get("rejoin")):
        gain.said, rejoin.said = (*rejoin.said, *gain.said), ()
        scene.told.add(rejoin.about)


def _tell_learning(scene: Scene, beat: Beat, leader: str, informed: list[str]) -> Beat:
    index = scene.nodes[leader]["commitIndex"]
    entry = scene.entry(leader, index) if scene.last_index(leader) == index else None
    if informed and entry and "noop" not in entry:
        claim = "learn" if len(informed) + 1 == len(scene.nodes) else "learn.some"
        beat.nodes = tuple(informed)
        beat.said = (scene.say(claim, nodes=informed, entry=scene.label(entry)),)
    return beat

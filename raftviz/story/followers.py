"""The beats of followers, which learn of commits and receive the entries that they missed."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator

from raftviz.engine.core.events import Event
from raftviz.protocols import event_data as ev
from raftviz.story.moment import Beat
from raftviz.story.scene import Scene

_STORES = (ev.LOG_APPENDED, ev.ACCEPTED, ev.LEARNED)
_REPAIRS = ("heal", "restart", "resume")


def gains(scene: Scene) -> Iterator[Beat]:
    """Yield a beat for each node that receives committed entries which it lacked."""
    gained: dict[str, list[Event]] = defaultdict(list)
    for event in scene.step:
        if event.kind in _STORES and _was_missed(scene, event):
            gained[str(event.node)].append(event)
    for node, events in gained.items():
        entries = list({each.data["index"]: each.data["entry"] for each in events}.values())
        said = [scene.say("received", node=node, entries=scene.labels(entries))]
        if _logs_match(scene):
            said.append(scene.say("received.all"))
        scene.told.update(each.seq for each in events)
        beat = Beat("caught_up", events[-1].seq, (node,), tuple(said), topic="received")
        # In a burst of writes, messages overtake each other even without a fault.
        commit = next(scene.earlier("commit"), None)
        is_first = all(each.topic != "received" for each in scene.earlier("caught_up"))
        beat.is_repeat = not is_first or (commit is not None and commit.topic.is_burst)
        yield beat


def _was_missed(scene: Scene, event: Event) -> bool:
    """Return whether a node stores an entry that was committed without it."""
    node, data = str(event.node), event.data
    index, entry, since = data["index"], data["entry"], scene.step[0].seq
    if data.get("why") == "inform" or (event.kind == ev.LEARNED and node not in scene.voters(node)):
        # This node normally gets an entry only after its commit.
        repairs = (each.about for each in scene.earlier("action", ()) if each.topic in _REPAIRS)
        since = next(repairs, 1)
    if not scene.committed(since - 1).is_copy(index, entry["term"]):
        return False
    if any(each.node == node and scene.is_same(old, entry) for each, old in scene.removed):
        return False
    if not scene.is_safe:  # Two entries may share an index and a term.
        knowing = (each for each, state in scene.nodes.items() if state["commitIndex"] >= index)
        if not any(scene.has_entry(each, entry) for each in knowing):
            return False
    if not scene.protocol.has_acceptors:
        return True
    is_new = any(path[2:3] == ("log",) for path, _, _ in event.changes)
    return is_new and _is_known_to_be_chosen(scene, index)


def _is_known_to_be_chosen(scene: Scene, index: int) -> bool:
    """Return whether a node knows of a choice. Before that, the slower acceptors miss nothing."""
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
    """Tell when the last reachable follower learns of a commit, or one completes its catch-up."""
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
        earlier = scene.earlier(("learn", "caught_up"), ())
        if all(each.topic != (index, True) for each in earlier):
            return _tell_learning(scene, beat, leader, informed if is_last else [])
        if node not in awaited and any(scene.earlier("commit")):
            return _tell_learning(scene, beat, leader, [node])  # Its link works only one way.
    if scene.last_index(node) == index and not any(scene.earlier("elected")):
        _complete_catch_up(scene, beat, leader)
    return beat


def _complete_catch_up(scene: Scene, beat: Beat, leader: str) -> None:
    """Tell that a node is up to date again, if it has just received the entries that it missed."""
    (node,), kinds = beat.nodes, ("caught_up", "learn")
    recent = (*scene.found, *scene.earlier(kinds, ()))
    gain = next((each for each in recent if each.kind in kinds and each.nodes == (node,)), None)
    if not gain or gain.topic != "received":
        return
    # A ZAB follower commits its new entries a round trip after it receives them.
    if gain in scene.found:
        beat = gain
    else:
        beat.kind, beat.is_repeat = "caught_up", True
    for other in scene.found:  # The catch-up names the moment, although its rank is lower.
        if other.kind == "rejoin" and other.nodes[0] == node:
            beat.said, other.said = (*other.said, *beat.said), ()
            scene.told.add(other.about)
    index = scene.last_index(node)
    beat.said = beat.said or (scene.say("caught_up", node=node, leader=leader, index=index),)


def _tell_learning(scene: Scene, beat: Beat, leader: str, informed: list[str]) -> Beat:
    index = scene.nodes[leader]["commitIndex"]
    entry = scene.entry(leader, index) if scene.last_index(leader) == index else None
    if informed and entry and "noop" not in entry:
        claim = "learn" if len(informed) + 1 == len(scene.nodes) else "learn.some"
        beat.nodes = tuple(informed)
        beat.said = (scene.say(claim, nodes=informed, entry=scene.label(entry)),)
    return beat

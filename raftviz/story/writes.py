"""The beats of a log entry: the leader appends and commits it, and the followers learn that."""

from __future__ import annotations

from itertools import takewhile

from raftviz.engine.core.events import Event
from raftviz.i18n.narration import Sentence
from raftviz.protocols import event_data as ev
from raftviz.story.clients import request_of
from raftviz.story.kinds import FAULTS
from raftviz.story.moment import Beat
from raftviz.story.scene import Scene


def appended(scene: Scene, event: Event, data: ev.LogAppended | ev.Accepted) -> Beat | None:
    """Tell that a leader has taken a client's write, or once that its writes overlap."""
    if data["why"] != "client":
        return None
    node, entry = str(event.node), scene.label(data["entry"])
    beat = Beat("append", event.seq, (node,))
    waiting = data["index"] - scene.nodes[node]["commitIndex"]
    if waiting <= 0:
        return beat  # The same step commits it.
    if scene.reaches_majority(node) is False:
        peers = scene.peers(node)
        claim = "append.minority" if peers else "append.alone"
        beat.said = (scene.say(claim, node=node, entry=entry, peers=peers),)
    elif waiting > 1 and _is_own_write(scene, node, data["index"] - 1):
        beat.topic = "burst"
        own = (each for each in scene.earlier("append", FAULTS) if each.nodes == beat.nodes)
        if (previous := next(own, None)) and previous.topic == beat.topic:
            scene.covered.add(scene.step[0].seq)  # Or the command would be told instead.
        else:
            beat.said = (scene.say("append.burst", node=node),)
    else:
        sent = (message.get("entries", ()) for _, message in scene.find(ev.MESSAGE_SENT, node))
        claim = "append" if any(data["entry"] in each for each in sent) else "append.plain"
        beat.said = (scene.say(claim, node=node, entry=entry),)
    return beat


def _is_own_write(scene: Scene, node: str, index: int) -> bool:
    entry = scene.entry(node, index)
    if entry is None or "noop" in entry or "configuration" in entry:
        return False
    return bool(entry["term"] == scene.nodes[node]["term"])


def index_changed(scene: Scene, event: Event, data: ev.IndexChanged) -> Beat | None:
    """Tell that a leader commits entries, or that its followers learn it."""
    if data["what"] != "commitIndex" or data["to"] <= data["from"]:
        return None
    if data["why"] in ("majority", "chosen", "new_leader", "over_gap"):
        return _commit(scene, event, data)
    return _learn(scene, event, data["to"])


def _commit(scene: Scene, event: Event, data: ev.IndexChanged) -> Beat | None:
    node, last = str(event.node), data["to"]
    compacted = {entry["index"]: entry for each, entry in scene.removed if each.node == node}
    found = (scene.entry(node, i) or compacted.get(i) for i in range(data["from"] + 1, last + 1))
    entries = [entry for entry in found if entry]
    if not entries:
        return None
    # A new leader also commits what it did not know to be committed already.
    before = scene.committed(scene.step[0].seq - 1)
    fresh = [entry for entry in entries if not before(entry["index"])]
    is_burst = _is_own_write(scene, node, last + 1)
    beat = Beat("commit", event.seq, (node,), topic=(is_burst, data["from"], last))
    beat.is_repeat = is_burst  # Only a burst's last commit holds.
    if data["why"] == "new_leader":
        if fresh:
            beat.said = (scene.say("commit.also", node=node, entries=scene.labels(fresh)),)
        return beat
    own = [entry for entry in entries if entry["term"] == entries[-1]["term"]]
    is_ok = _covers_replies(scene, node, own)
    earlier = scene.earlier("commit", ("elected", *FAULTS))
    burst = [*takewhile(lambda each: each.nodes == (node,) and each.topic[0], earlier)]
    if burst:
        # Each one is counted, because a crash could make it the last.
        count = last - burst[-1].topic[1]
        beat.said = (scene.say("commit.burst", node=node, count=count, index=last),)
        return beat
    said = [_confirmed(scene, node, own, is_ok)]
    if older := [entry for entry in fresh if entry["term"] != entries[-1]["term"]]:
        said.append(scene.say("commit.also", node=node, entries=scene.labels(older)))
    beat.said = tuple(said)
    return beat


def _covers_replies(scene: Scene, node: str, entries: list[ev.Entry]) -> bool:
    """Return whether a node replies OK to one of these writes, and leave that to the commit."""
    writes = [entry.get("set") for entry in entries]
    replies = [
        event.seq
        for event, reply in scene.find(ev.CLIENT_REPLY, node)
        if reply["outcome"] == "ok" and reply["why"] is None
        if (request := request_of(scene, event)) and request["op"] not in ("read", "sync")
        if request["op"] != "set" or {request["key"]: request["value"]} in writes
    ]
    scene.covered.update(replies)
    if len(scene.find(ev.CLIENT_REPLY, node)) == 1:  # A step tells several, to name their clients.
        scene.told.update(replies)
    return bool(replies)


def _confirmed(scene: Scene, node: str, entries: list[ev.Entry], is_ok: bool) -> Sentence:
    """Tell a commit, with the nodes that the leader has counted if that is its reason."""
    last, voters = entries[-1]["index"], scene.voters(node)
    counted = {node, *(n for n, i in scene.nodes[node].get("matchIndex", {}).items() if i >= last)}
    if scene.protocol.has_acceptors:
        chosen = {data["index"]: {*data["acceptors"]} for _, data in scene.find(ev.CHOSEN, node)}
        is_shared = all(chosen.get(entry["index"]) == chosen.get(last) for entry in entries)
        counted = chosen.get(last, set()) if is_shared else set()
    peers = [each for each in voters if each in counted and each != node]
    is_counted = (
        peers
        and node in counted
        and scene.needs_majority(node)
        and not scene.has(ev.CONFIGURATION_CHANGED)
        and any("noop" not in entry for entry in entries)
    )
    return scene.say(
        ("commit" if is_counted else "commit.plain") + (".ok" if is_ok else ""),
        node=node,
        peers=peers,
        entries=scene.labels(entries),
        count=len(peers) + 1,
        size=len(voters),
    )


def _learn(scene: Scene, event: Event, index: int) -> Beat | None:
    """Tell when the last reachable follower learns of a commit, or a later one catches up."""
    node = str(event.node)
    leader = scene.nodes[node]["leader"]
    if not scene.is_faithful or leader == node or leader not in scene.leaders:
        return None
    if scene.nodes[leader]["commitIndex"] != index:
        return None
    voters = scene.voters(leader)
    followers = [
        n for n in scene.peers(leader) if n in voters or scene.nodes[n]["leader"] == leader
    ]
    informed = [n for n in followers if scene.nodes[n]["commitIndex"] >= index]
    is_last = all(n in informed or scene.nodes[n]["paused"] for n in followers)
    beat = Beat("learn", event.seq, (node,), topic=(index, is_last))
    commit = next(scene.earlier("commit", ()), None)
    earlier = (*scene.earlier("learn", ()), *scene.earlier("caught_up", ()))
    if commit and commit.topic[2] == index and all(each.topic != (index, True) for each in earlier):
        entry = scene.entry(leader, index) if scene.last_index(leader) == index else None
        if is_last and informed and entry and "noop" not in entry:
            claim = "learn" if len(informed) + 1 == len(scene.nodes) else "learn.some"
            beat.nodes = tuple(informed)
            beat.said = (scene.say(claim, nodes=informed, entry=scene.label(entry)),)
    elif not any(scene.earlier("elected")) and not scene.has(ev.SNAPSHOT_INSTALLED):
        beat.kind = "caught_up"  # Later steps read both kinds alike.
        beat.is_repeat = any(scene.earlier("learn")) or any(scene.earlier("caught_up"))
        if scene.last_index(node) == index:  # Otherwise the index would seem to be its log's end.
            beat.said = (scene.say("caught_up", node=node, leader=leader, index=index),)
    return beat


def snapshot_taken(scene: Scene, event: Event, data: ev.SnapshotTaken) -> Beat:
    """Tell the first node that compacts its log up to an index."""
    said = scene.say("snapshot", node=str(event.node), index=data["index"])
    return scene.once(Beat("snapshot", event.seq, (str(event.node),), (said,), data["index"]))


def snapshot_installed(scene: Scene, event: Event, data: ev.SnapshotInstalled) -> Beat:
    """Tell that a node receives a snapshot in place of entries."""
    node, sender = str(event.node), data["from"]
    said = scene.say("snapshot.installed", node=node, sender=sender, index=data["index"])
    return Beat("snapshot", event.seq, (node, sender), (said,))


def configuration_changed(scene: Scene, event: Event, data: ev.ConfigurationChanged) -> Beat | None:
    """Tell that a leader begins or continues a membership change."""
    node = str(event.node)
    if scene.has(ev.CLUSTER_FORCED):
        return Beat("members", event.seq)
    is_unclear = data["old"] and not scene.is_faithful
    if data["why"] != "appended" or node not in scene.leaders or is_unclear:
        return None
    claim = "members.joint" if data["old"] else "members"
    said = scene.say(claim, node=node, nodes=data["members"])
    return Beat("members", event.seq, (node,), (said,))

"""The beats of a log entry: the leader appends and commits it, and nodes compact it."""

from __future__ import annotations

from itertools import takewhile

from raftviz.engine.core.events import Event
from raftviz.i18n.narration import Sentence
from raftviz.narrate.context import triggering_input
from raftviz.protocols import event_data as ev
from raftviz.story.clients import request_of
from raftviz.story.followers import learned
from raftviz.story.kinds import FAULTS
from raftviz.story.moment import Beat
from raftviz.story.repetition import previous_overlaps
from raftviz.story.retries import retry_outcomes
from raftviz.story.scene import MAX_NAMED_ENTRIES, Scene
from raftviz.story.topics import Append, Commit, Fact


def appended(scene: Scene, event: Event, data: ev.LogAppended | ev.Accepted) -> Beat | None:
    """Tell that a leader has taken a client's write, or once that its writes overlap."""
    if data["why"] != "client":
        return None
    node, entry = str(event.node), scene.label(data["entry"])
    asked = triggering_input(event, scene.lookup).data_if(ev.CLIENT_REQUEST)
    topic = Append(node, data["entry"], (asked["client"], asked["serial"]) if asked else None)
    beat = Beat("append", event.seq, (node,), topic=topic)
    index, committed = data["index"], scene.nodes[node]["commitIndex"]
    if index <= committed:
        return beat  # This step also commits the entry, so the commit's beat tells the write.
    pending = (each for each in (index - 1, index - 2) if each > committed)
    overlaps = len([*takewhile(lambda each: _is_own_write(scene, node, each), pending)])
    if scene.reaches_majority(node) is False:
        peers = scene.peers(node)
        claim = "append.minority" if peers else "append.alone"
        beat.said = (scene.say(claim, node=node, entry=entry, peers=peers),)
    elif overlaps:
        beat.topic = topic._replace(overlaps=overlaps)
        if overlaps > 1 and "retry" in scene.step[0].data.get("command", ()):
            return beat  # The command's narration names the retry, which a burst would hide.
        if previous_overlaps(scene, node) >= overlaps:
            # The overlap has been told. Cover the write command, or `headline` would narrate it.
            scene.covered.add(scene.step[0].seq)
        else:
            claim = "append.second" if overlaps == 1 else "append.burst"
            beat.said = (scene.say(claim, node=node, entry=entry),)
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
    return learned(scene, event, data["to"])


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
    beat = Beat("commit", event.seq, (node,), topic=Commit(node, data["from"], last, is_burst))
    retries = retry_outcomes(scene, node, entries)
    if data["why"] == "new_leader":
        if fresh:
            beat.said = (scene.say("commit.also", node=node, entries=scene.labels(fresh)), *retries)
        return beat
    own = [entry for entry in entries if entry["term"] == entries[-1]["term"]]
    is_ok = _covers_replies(scene, node, own)
    earlier = scene.topics(Commit, ("elected", *FAULTS))
    burst = [*takewhile(lambda each: each.node == node and each.is_burst, earlier)]
    if burst and (count := last - burst[-1].base) > MAX_NAMED_ENTRIES:
        # Each commit of a burst gives the total so far, because a crash could make it the last.
        claim = "commit.burst.ok" if is_ok else "commit.burst"
        said = [scene.say(claim, node=node, count=count, index=last)]
    else:
        said = [_confirmed(scene, node, own, is_ok)]
        if older := [entry for entry in fresh if entry["term"] != entries[-1]["term"]]:
            names = scene.labels(older)
            if len(older) == 1 and names == scene.labels(own):  # A retry has the same command.
                names = [scene.say("entry.old", entry=names[0], term=older[0]["term"])]
            said.append(scene.say("commit.also", node=node, entries=names))
        known = [entry for entry in entries if before(entry["index"]) and entry not in own]
        if known and scene.is_safe and not scene.protocol.has_acceptors:
            said.append(scene.say("commit.covers", entries=scene.labels(known)))
    beat.said = (*said, *retries)
    return beat


def _covers_replies(scene: Scene, node: str, entries: list[ev.Entry]) -> bool:
    """Return whether a node replies OK to one of these writes, and mark those replies covered."""
    writes = [entry.get("set") for entry in entries]
    replies = [
        event.seq
        for event, reply in scene.find(ev.CLIENT_REPLY, node)
        if reply["outcome"] == "ok" and reply["why"] is None
        if (request := request_of(scene, event)) and request["op"] not in ("read", "sync")
        if request["op"] != "set" or {request["key"]: request["value"]} in writes
    ]
    scene.covered.update(replies)
    # Leave several replies to the step's narration, which names their clients.
    if len(scene.find(ev.CLIENT_REPLY, node)) == 1:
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
    count = len(counted.intersection(voters))
    is_joint = scene.nodes[node].get("oldMembers") or scene.has(ev.CONFIGURATION_CHANGED)
    if is_joint or not count or len(voters) == 1 or all("noop" in entry for entry in entries):
        claim = "commit.plain"
    elif peers and node in counted and scene.needs_majority(node):
        claim = "commit"
    else:
        claim = "commit.counted"
    return scene.say(
        claim + (".ok" if is_ok else ""),
        node=node,
        peers=peers,
        entries=scene.labels(entries),
        count=count,
        size=len(voters),
    )


def snapshot_taken(scene: Scene, event: Event, data: ev.SnapshotTaken) -> Beat:
    """Tell the first node that compacts its log up to an index."""
    said = scene.say("snapshot", node=str(event.node), index=data["index"])
    return Beat("snapshot", event.seq, (str(event.node),), (said,), Fact(data["index"]))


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

"""The beats of a log entry: the leader appends and commits it, and nodes compact it."""

from collections import defaultdict
from collections.abc import Iterator
from itertools import takewhile

from raftviz.engine.core.events import Event
from raftviz.engine.interface import event_data as ev
from raftviz.explain.narrate.context import preceding_events, triggering_input
from raftviz.explain.story.copies import STORES
from raftviz.explain.story.followers import learned
from raftviz.explain.story.kinds import FAULTS
from raftviz.explain.story.moment import Beat
from raftviz.explain.story.recovery import tell_synchronization
from raftviz.explain.story.repetition import previous_overlaps
from raftviz.explain.story.retries import retry_outcomes, with_retry
from raftviz.explain.story.scene import MAX_NAMED_ENTRIES, Scene
from raftviz.explain.story.series import MAX_TELLINGS
from raftviz.explain.story.topics import Append, Commit, Fact, Gain, Resend
from raftviz.i18n.narration import Sentence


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
        if _may_spread(scene, node):
            claim = "append.relayed"
        beat.said = (scene.say(claim, node=node, entry=entry, peers=peers),)
    elif overlaps and not scene.other_copies(data["entry"]):
        beat.topic = topic._replace(overlaps=overlaps)
        if previous_overlaps(scene, node) >= overlaps:
            # The overlap has been told. Cover the write command, or `headline` would narrate it.
            scene.covered.add(scene.step[0].seq)
        else:
            claim = "append.second" if overlaps == 1 else "append.burst"
            beat.said = (scene.say(claim, node=node, entry=entry),)
    else:
        sent = (message.get("entries", ()) for _, message in scene.find(ev.MESSAGE_SENT, node))
        claim = "append" if any(data["entry"] in each for each in sent) else "append.plain"
        if claim == "append.plain" and scene.nodes[node]["stalled"] and event.kind != ev.PROPOSED:
            claim = "append.stalled"
        beat.said = (scene.say(claim, node=node, entry=entry),)
    beat.said = with_retry(scene, topic, beat.said)
    return beat


def _may_spread(scene: Scene, leader: str) -> bool:
    """Return whether a leader's peers have other links, over which its entries could travel on."""
    side = {leader, *scene.peers(leader)}
    return not all(side.issuperset(scene.peers(node)) for node in side)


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


def chosen(scene: Scene, event: Event, data: ev.Chosen) -> Beat | None:
    """Tell that a Multi-Paxos leader has values chosen that must wait for an earlier slot."""
    node = str(event.node)
    gap = scene.nodes[node]["commitIndex"] + 1
    waiting = [(each, own) for each, own in scene.find(ev.CHOSEN, node) if own["index"] > gap]
    entries = [entry for _, own in waiting if (entry := scene.entry(node, own["index"]))]
    if not entries or event is not waiting[0][0]:
        return None
    beat = Beat("chosen", event.seq, (node,))
    # In a burst of writes, replies overtake each other all the time.
    if len([*scene.earlier("chosen")]) < MAX_TELLINGS:
        scene.told.update(each.seq for each, _ in waiting)
        beat.said = (
            scene.say("chosen.waits", node=node, entries=scene.labels(entries), index=gap),
        )
    return beat


def _commit(scene: Scene, event: Event, data: ev.IndexChanged) -> Beat | None:
    node = str(event.node)
    is_burst = _is_own_write(scene, node, data["to"] + 1)
    aware = tuple(name for name, each in scene.nodes.items() if each["commitIndex"] >= data["to"])
    commit = Commit(node, data["from"], data["to"], is_burst, aware)
    entries = _committed_entries(scene, commit)
    if not entries:
        return None
    said = []
    if data["why"] != "new_leader":
        said = _tell_commit(scene, commit, entries)
    elif fresh := _fresh(scene, entries):
        said = [scene.say("commit.also", node=node, entries=scene.labels(fresh))]
    if said:
        said += retry_outcomes(scene, node, entries)
    return Beat("commit", event.seq, (node,), tuple(said), commit)


def _committed_entries(scene: Scene, commit: Commit) -> list[ev.Entry]:
    """Return the entries of a commit, including those that the same step compacts."""
    compacted = {entry["index"]: entry for each, entry in scene.removed if each.node == commit.node}
    indexes = range(commit.base + 1, commit.last + 1)
    found = (scene.entry(commit.node, index) or compacted.get(index) for index in indexes)
    return [entry for entry in found if entry]


def _fresh(scene: Scene, entries: list[ev.Entry]) -> list[ev.Entry]:
    """Return the entries that no earlier leader has committed."""
    before = scene.committed(scene.step[0].seq - 1)
    return [entry for entry in entries if not before(entry["index"])]


def _tell_commit(scene: Scene, commit: Commit, entries: list[ev.Entry]) -> list[Sentence]:
    node, waited = commit.node, _behind_gap(scene, commit.node, entries)
    if (count := _count_burst(scene, commit)) > MAX_NAMED_ENTRIES:
        # Each commit of a burst gives the total so far, because a crash could make it the last.
        claim = "commit.burst.ok" if _covers_replies(scene, node, entries) else "commit.burst"
        return [scene.say(claim, node=node, count=count, index=commit.last)]
    counted = [entry for entry in entries if entry not in waited]
    own = [entry for entry in counted if entry["term"] == counted[-1]["term"]]
    older = [entry for entry in counted if entry not in own]
    is_ok = _covers_replies(scene, node, own)
    said = [
        *_tell_resend(scene, node, own),
        *_confirmed(scene, node, own, is_ok),
        *_tell_older(scene, node, older, own),
    ]
    if waited:
        said.append(scene.say("chosen.released", node=node, entries=scene.labels(waited)))
    return said


def _behind_gap(scene: Scene, node: str, entries: list[ev.Entry]) -> list[ev.Entry]:
    """Return the values that a Multi-Paxos leader already knew to be chosen, but could not apply."""
    marked = {data["index"] for _, data in scene.find(ev.CHOSEN, node)}
    if entries[0]["index"] not in marked or not scene.is_faithful:
        return []
    return [entry for entry in entries if entry["index"] not in marked]


def _count_burst(scene: Scene, commit: Commit) -> int:
    """Count the entries of the burst that a commit continues, or return 0."""
    earlier = scene.topics(Commit, ("elected", *FAULTS))
    burst = [*takewhile(lambda each: each.node == commit.node and each.is_burst, earlier)]
    return commit.last - burst[-1].base if burst else 0


def _tell_older(
    scene: Scene, node: str, older: list[ev.Entry], own: list[ev.Entry]
) -> Iterator[Sentence]:
    """Tell which entries from earlier terms a leader commits along with its own."""
    if fresh := _fresh(scene, older):
        names = scene.labels(fresh)
        if len(fresh) == 1 and names == scene.labels(own):
            names = [scene.say("entry.old", entry=names[0], term=fresh[0]["term"])]
        yield scene.say("commit.also", node=node, entries=names)
    before = scene.committed(scene.step[0].seq - 1)
    known = [entry for entry in older if before(entry["index"])]
    if known and scene.is_safe and not scene.protocol.has_acceptors:
        yield scene.say("commit.covers", entries=scene.labels(known))


def _tell_resend(scene: Scene, node: str, entries: list[ev.Entry]) -> Iterator[Sentence]:
    """Tell how followers can confirm a write, although its message to them was dropped."""
    entry = entries[-1]
    if "noop" in entry or Resend(entry) in scene.topics(Resend, ()):
        return
    told = {each.node for each in scene.topics(Gain) if each.is_last and entry in each.entries}
    drops = _find_resent(scene, node, entry)
    resent = (drops.keys() & _counted(scene, node, entries)) - told
    if resent:
        is_batch = 1 < len(entries) <= MAX_NAMED_ENTRIES and all(
            resent <= _find_resent(scene, node, each).keys() for each in entries[:-1]
        )
        names = scene.labels(entries) if is_batch else scene.label(entry)
        back = [each for each in scene.nodes if each in resent and drops[each] in ("crash", "cut")]
        # If four followers return and two make the quorum, naming those would imply that only they did.
        unnamed = drops.keys() - told - {*back}
        is_partial = any(
            not scene.nodes[each]["crashed"] and not scene.is_cut(node, each)
            for each in unnamed & scene.nodes.keys()
        )
        claim = "resent.back" if back and not is_partial else "resent"
        yield scene.say(claim, node=node, entry=names, peers=back)


def _find_resent(scene: Scene, node: str, entry: ev.Entry) -> dict[str, str]:
    """Return the nodes to which a leader sent an entry again, and why the first one was dropped."""
    dropped: dict[int, str] = {}
    sent: dict[str, list[int]] = defaultdict(list)
    for event in preceding_events(scene.step[0], scene.lookup):
        if event.kind == ev.MESSAGE_DROPPED:
            dropped[event.data["message"]] = event.data["why"]
        elif event.node != node:
            continue
        elif event.kind == ev.MESSAGE_SENT and entry in event.data.get("entries", ()):
            sent[event.data["to"]].append(event.data["message"])
        elif event.kind in STORES and event.data["entry"] == entry:
            break
    firsts = {peer: min(ids) for peer, ids in sent.items() if len(ids) > 1}
    return {peer: dropped[first] for peer, first in firsts.items() if first in dropped}


def _covers_replies(scene: Scene, node: str, entries: list[ev.Entry]) -> bool:
    """Return whether a node replies OK to one of these writes, and mark those replies covered."""
    writes = [entry.get("set") for entry in entries]
    replies = [
        event.seq
        for event, reply in scene.find(ev.CLIENT_REPLY, node)
        if reply["outcome"] == "ok" and reply["why"] is None
        if (request := reply["request"])["op"] not in ("read", "sync")
        if request["op"] != "set" or {request["key"]: request["value"]} in writes
    ]
    scene.covered.update(replies)
    # Leave several replies to the step's narration, which names their clients.
    if len(scene.find(ev.CLIENT_REPLY, node)) == 1:
        scene.told.update(replies)
    return bool(replies)


def _counted(scene: Scene, node: str, entries: list[ev.Entry]) -> set[str]:
    """Return the nodes that a leader has counted for all of these entries."""
    last = entries[-1]["index"]
    if not scene.protocol.has_acceptors:
        return {node, *(n for n, i in scene.nodes[node].get("matchIndex", {}).items() if i >= last)}
    quorums = {data["index"]: {*data["acceptors"]} for _, data in scene.find(ev.CHOSEN, node)}
    is_shared = all(quorums.get(entry["index"]) == quorums.get(last) for entry in entries)
    return quorums.get(last, set()) if is_shared else set()


def _confirmed(scene: Scene, node: str, entries: list[ev.Entry], is_ok: bool) -> Iterator[Sentence]:
    """Tell a commit, with the nodes that the leader has counted if that is its reason."""
    counted, voters = _counted(scene, node, entries), scene.voters(node)
    peers = [each for each in voters if each in counted and each != node]
    count = len(counted.intersection(voters))
    is_joint = scene.nodes[node].get("oldMembers") or scene.has(ev.CONFIGURATION_CHANGED)
    if is_joint or not count or len(voters) == 1 or all("noop" in entry for entry in entries):
        claim = "commit.plain"
    elif peers and node in counted and scene.needs_majority(node):
        claim = "commit"
    else:
        claim = "commit.counted"
    yield scene.say(
        claim + (".ok" if is_ok else ""),
        node=node,
        peers=peers,
        entries=scene.labels(entries),
        count=count,
        size=len(voters),
    )
    if down := [each for each in peers if scene.nodes[each]["crashed"]]:
        yield scene.say("replied_before_crash", peers=down)
    if cut_off := [each for each in peers if scene.is_cut(each, node) and each not in down]:
        yield scene.say("replied_before_cut", peers=cut_off)


def snapshot_taken(scene: Scene, event: Event, data: ev.SnapshotTaken) -> Beat:
    """Tell the first node that compacts its log up to an index."""
    said = scene.say("snapshot", node=str(event.node), index=data["index"])
    return Beat("snapshot", event.seq, (str(event.node),), (said,), Fact(data["index"]))


def snapshot_installed(scene: Scene, event: Event, data: ev.SnapshotInstalled) -> Beat:
    """Tell that a node receives a snapshot in place of entries."""
    node, sender = str(event.node), data["from"]
    said = scene.say("snapshot.installed", node=node, sender=sender, index=data["index"])
    cause = tell_synchronization(scene, "snap", [event.seq])
    return Beat("snapshot", event.seq, (node, sender), (*cause, said))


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

"""The entries that an earlier leader leaves behind, and that stay dashed in the picture."""

from __future__ import annotations

from raftviz.engine.core.events import Event
from raftviz.engine.interface import event_data as ev
from raftviz.engine.interface.description import LEADER
from raftviz.explain.story.moment import Beat
from raftviz.explain.story.scene import Scene
from raftviz.explain.story.topics import Fact
from raftviz.i18n.narration import Sentence


def inherited(scene: Scene, node: str, term: int) -> list[Sentence]:
    """Tell which entries a new leader takes over without knowing them to be committed."""
    said, gaps = [], []
    if scene.protocol.has_acceptors:
        proposals = (*scene.find(ev.ACCEPTED, node), *scene.find(ev.PROPOSED, node))
        left = [data["entry"] for _, data in proposals if data["why"] == "reported"]
        gaps = [data["index"] for _, data in proposals if data["why"] == "gap"]
    else:
        left = [entry for entry in scene.uncommitted(node) if entry["term"] < term]
        said += _unknown_commits(scene, node, term)
    if left:
        claim = "inherited" if scene.is_faithful else "inherited.plain"
        said.append(scene.say(claim, entries=scene.labels(left), term=term))
    if gaps:
        said.append(scene.say("gaps", count=len(gaps)))
    return said


def _unknown_commits(scene: Scene, node: str, term: int) -> list[Sentence]:
    """Tell that a new leader has entries whose commit it never heard of, or has forgotten."""
    state, committed = scene.nodes[node], scene.committed(scene.step[-1].seq)
    dashed = scene.entries_after(node, state["commitIndex"])
    if any(entry["term"] == term for entry in dashed):
        return []  # Its no-op is about to commit them.
    entries = [entry for entry in dashed if committed(entry["index"])]
    if not entries:
        return []
    claim = "inherited.safe" if scene.has_guarantees else "inherited.unaware"
    return [scene.say(claim, entries=scene.labels(entries))]


def stranded(scene: Scene) -> Beat | None:
    """Tell that a node which meets a new leader keeps entries beyond the end of the leader's log."""
    # ZAB deletes such entries when it synchronizes.
    if scene.protocol.shared_rounds:
        return None
    for event in filter(_meets_leader, scene.step):
        if not scene.leaders or not scene.is_safe:
            return None
        node, leader = str(event.node), scene.leaders[0]
        entries = scene.entries_after(node, scene.last_index(leader))
        is_current = scene.nodes[leader]["term"] >= scene.nodes[node]["term"]
        if not entries or not is_current or scene.is_cut(leader, node):
            continue
        first = entries[0]
        holders = [each for each in scene.nodes if all(scene.has_entry(each, e) for e in entries)]
        if set(holders).intersection(scene.leaders, scene.peers(leader)):
            continue  # The old leader's step-down will tell it.
        if _will_truncate(scene, node, leader):
            continue
        said = _tell_stranded(scene, holders, entries)
        return Beat("event", event.seq, (node,), tuple(said), Fact(first))
    return None


def _tell_stranded(scene: Scene, holders: list[str], entries: list[ev.Entry]) -> list[Sentence]:
    """Tell how long entries stay. Raft deletes a whole tail, but each Paxos slot has its own fate."""
    is_per_slot = scene.protocol.has_acceptors and len(entries) > 1
    claim = "stranded.slots" if is_per_slot else "stranded"
    names = scene.labels(entries)
    said = [scene.say(claim, nodes=holders, entries=names, index=entries[0]["index"])]
    if scene.protocol.has_acceptors and _can_be_chosen(scene, holders, entries):
        said.append(scene.say("choosable", entries=names))
    return said


def _can_be_chosen(scene: Scene, holders: list[str], entries: list[ev.Entry]) -> bool:
    """Return whether an acceptor could report these values, and no higher ballot has a rival one."""
    acceptors = scene.voters(holders[0])
    for entry in entries:
        others = filter(None, (scene.entry(node, entry["index"]) for node in scene.nodes))
        if any(each["term"] > entry["term"] for each in others):
            return False
    return any(node in acceptors for node in holders) and scene.has_guarantees


def _meets_leader(event: Event) -> bool:
    if change := event.data_if(ev.ROLE_CHANGED):
        return change["from"] == LEADER
    known = event.data_if(ev.LEADER_KNOWN)
    return known is not None and known["leader"] is not None


def _will_truncate(scene: Scene, node: str, leader: str) -> bool:
    """Return whether a Raft log conflicts with the leader's. Paxos replaces only single slots."""
    index = scene.last_index(leader)
    own = scene.entry(node, index)
    return bool(own and not scene.protocol.has_acceptors and not scene.has_entry(leader, own))

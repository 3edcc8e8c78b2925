"""The beat of entries that leave a log, and are lost once no node or message has them."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from raftviz.engine.core.events import Event
from raftviz.i18n.narration import Value
from raftviz.protocols import event_data as ev
from raftviz.story.moment import Beat
from raftviz.story.scene import Scene
from raftviz.utils.yielding import yield_point

_DISK_FAULTS = (ev.CRASHED, ev.DISK_RESTORED)


def losses(scene: Scene) -> Iterator[Beat]:
    """Yield a beat for each node that no longer has entries which it had before the step."""
    gone: dict[str, tuple[Event, dict[int, ev.Entry]]] = {}
    for event, entry in scene.removed:
        yield_point()
        node = str(event.node)
        if event.kind != ev.SNAPSHOT_TAKEN and not scene.has_entry(node, entry):
            gone.setdefault(node, (event, {}))[1].setdefault(entry["index"], entry)
    told: list[ev.Entry] = []
    for event, by_index in gone.values():
        entries = [by_index[index] for index in sorted(by_index)]
        unheld = [entry for entry in entries if not _holders(scene, entry)]
        lost = [entry for entry in unheld if _is_lost(scene, entry)]
        if carried := [entry for entry in unheld if entry not in lost]:
            yield Beat("carried", event.seq, topic=carried)
        if lost and lost == told:
            continue
        told = lost or told
        if event.kind in _DISK_FAULTS:
            entries = unheld
        if entries:
            yield _loss(scene, event, lost or entries, bool(lost), [*gone])
    for node in gone:
        scene.covered.update(event.seq for event, _ in scene.find(ev.LOG_TRUNCATED, node))
    yield from _losses_with_messages(scene)


def _losses_with_messages(scene: Scene) -> Iterator[Beat]:
    """Yield a beat if a message had the last copy of some entries, and no node has stored them."""
    carried = [entry for beat in scene.earlier("carried", ()) for entry in beat.topic]
    lost: list[ev.Entry] = []
    for event, entry in ended_entries(scene.step) if carried else ():
        told = (*lost, *(each for _, each in scene.removed))
        if any(scene.is_same(each, entry) for each in told):
            continue
        if any(scene.is_same(each, entry) for each in carried) and _is_lost(scene, entry):
            lost.append(entry)
            last = event
    if lost:
        names = _names(scene, lost)
        beat = Beat(
            "lost", last.seq, (last.data["from"],), (scene.say("uncarried", entries=names),)
        )
        yield _with_verdict(scene, beat, lost, names)


def ended_entries(step: Sequence[Event]) -> list[tuple[Event, ev.Entry]]:
    """Return the entries in the messages that a step delivers or drops."""
    ends = (event for event in step if event.kind in (ev.MESSAGE_DELIVERED, ev.MESSAGE_DROPPED))
    return [(event, entry) for event in ends for entry in event.data.get("entries", ())]


def _holders(scene: Scene, entry: ev.Entry) -> list[str]:
    return [node for node in scene.nodes if scene.has_entry(node, entry)]


def _is_lost(scene: Scene, entry: ev.Entry) -> bool:
    """Return whether no log, snapshot or pending message has an entry."""
    if _holders(scene, entry):
        return False
    is_committed = scene.committed(scene.step[-1].seq).is_copy(entry["index"], entry["term"])
    for message in scene.messages:
        snapshot = message.get("snapshot") or {"index": message.get("lastIncludedIndex", 0)}
        if is_committed and snapshot["index"] >= entry["index"]:
            return False
        if any(scene.is_same(each, entry) for each in message.get("entries", ())):
            return False
    return True


def _loss(
    scene: Scene, event: Event, entries: list[ev.Entry], is_lost: bool, losers: list[str]
) -> Beat:
    node, first = str(event.node), entries[0]
    topic = first["index"], first["term"]
    holders = _holders(scene, first)
    beat = Beat("lost" if is_lost else "replaced", event.seq, (node,), topic=topic)
    if scene.is_faithful and scene.leaders and set(holders) & set(scene.peers(scene.leaders[0])):
        return beat  # The removal is told once, when the leader's last follower drops the entry.
    new = None if event.kind in _DISK_FAULTS else scene.entry(node, first["index"])
    others = {each.nodes[0] for each in scene.earlier("replaced") if each.topic == topic}
    nodes = [
        each
        for each in scene.nodes
        if each == node
        or (
            (each in others or each in losers)
            and scene.entry(each, first["index"]) == new
            and not any(scene.has_entry(each, entry) for entry in entries)
            and len(entries) == 1
        )
    ]
    names = _names(scene, entries)
    if new:
        found = (scene.entry(node, entry["index"]) for entry in entries)
        instead = [entry for entry in found if entry]
        act = scene.say("replace", nodes=nodes, entries=names, entry=scene.labels(instead))
        stores = (*scene.find(ev.LOG_APPENDED, node), *scene.find(ev.ACCEPTED, node))
        scene.told.update(each.seq for each, data in stores if data["entry"] in instead)
    else:
        act = scene.say(
            "delete" if event.kind == ev.LOG_TRUNCATED else "drop", nodes=nodes, entries=names
        )
    if not is_lost:
        kept = scene.say("kept" if holders else "carried", nodes=holders, entry=scene.label(first))
        beat.said = (act, kept)
        return beat
    beat.nodes, beat.said = tuple(nodes), (act,)
    return _with_verdict(scene, beat, entries, names)


def _with_verdict(scene: Scene, beat: Beat, entries: list[ev.Entry], names: list[Value]) -> Beat:
    """Add to a beat that some entries are lost, and whether they had been committed."""
    committed = scene.committed(scene.step[-1].seq)
    copies = [committed.is_copy(entry["index"], entry["term"]) for entry in entries]
    claim = "lost" if scene.is_safe and not any(copies) else "lost.plain"
    if all(copies) and scene.is_faithful:  # With a bug, two values can share an index and a term.
        claim = "lost.committed"
    number = "" if len(entries) == 1 else ".several"
    if any("noop" in entry or "configuration" in entry for entry in entries):
        # A no-op or a configuration has no label that can be a sentence's subject, so name the
        # entry by its index, or count the entries.
        subject = "entry.count" if number else "entry.at"
        first = entries[0]
        if not number and scene.label(first) != scene.say("entry.noop") and "noop" in first:
            subject = "entry.of"  # The initial state gave only this entry's term.
        names = [scene.say(subject, count=len(entries), index=first["index"], term=first["term"])]
    beat.said += (scene.say(claim + number, entries=names),)
    beat.loss = scene.say("loss" + number, entries=names)
    return beat


def _names(scene: Scene, entries: list[ev.Entry]) -> list[Value]:
    """Name entries by their commands, unless a log has the same command again, as after a retry."""
    first, names = entries[0]["index"], scene.labels(entries)
    for node in scene.nodes:
        for index in range(first, scene.last_index(node) + 1):
            other = scene.entry(node, index)
            if not other or scene.label(other) not in names:
                continue
            if not any(scene.is_same(other, entry) for entry in entries):
                claim = "entry.count" if len(entries) > 1 else "entry.old"
                term = entries[0]["term"]
                return [scene.say(claim, count=len(entries), entry=names[0], term=term)]
    return names

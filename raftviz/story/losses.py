"""The beat of entries that leave a log, and are lost once no node has them."""

from __future__ import annotations

from collections.abc import Iterator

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
        if event.kind != ev.SNAPSHOT_TAKEN and not _has(scene, node, entry):
            gone.setdefault(node, (event, {}))[1].setdefault(entry["index"], entry)
    told: list[ev.Entry] = []
    for event, by_index in gone.values():
        entries = [by_index[index] for index in sorted(by_index)]
        lost = [e for e in entries if not any(_has(scene, node, e) for node in scene.nodes)]
        if lost and lost == told:
            continue
        told = lost or told
        if lost or event.kind not in _DISK_FAULTS:
            yield _loss(scene, event, lost or entries, bool(lost), [*gone])
    for node in gone:
        scene.covered.update(event.seq for event, _ in scene.find(ev.LOG_TRUNCATED, node))


def _has(scene: Scene, node: str, entry: ev.Entry) -> bool:
    """Return whether a node has an entry in its log or its snapshot."""
    index = entry["index"]
    if index > scene.snapshot_index(node):
        return _is_same(scene, scene.entry(node, index), entry)
    if not scene.is_safe:  # Snapshots may differ. If it is unknown what one has, claim no loss.
        return _is_same(scene, scene.snapshot_entries[node].get(index, entry), entry)
    committed = scene.committed(scene.step[-1].seq)
    return not committed(index) or committed.is_copy(index, entry["term"])


def _is_same(scene: Scene, own: ev.Entry | None, entry: ev.Entry) -> bool:
    if own and scene.protocol.has_acceptors:  # A value stays the same in a higher ballot.
        return {**own, "term": 0} == {**entry, "term": 0}
    return own == entry


def _loss(
    scene: Scene, event: Event, entries: list[ev.Entry], is_lost: bool, losers: list[str]
) -> Beat:
    node, first = str(event.node), entries[0]
    topic = first["index"], first["term"]
    holders = [each for each in scene.nodes if _has(scene, each, first)]
    beat = Beat("lost" if is_lost else "replaced", event.seq, (node,), topic=topic)
    if scene.is_faithful and scene.leaders and set(holders) & set(scene.peers(scene.leaders[0])):
        return beat  # The last of the leader's followers tells it for all of them.
    new = None if event.kind in _DISK_FAULTS else scene.entry(node, first["index"])
    others = {each.nodes[0] for each in scene.earlier("replaced") if each.topic == topic}
    nodes = [
        each
        for each in scene.nodes
        if each == node
        or (
            (each in others or each in losers)
            and scene.entry(each, first["index"]) == new
            and not any(_has(scene, each, entry) for entry in entries)
            and len(entries) == 1
        )
    ]
    names = _names(scene, entries)
    if new:
        act = scene.say("replace", nodes=nodes, entries=names, entry=scene.label(new))
    else:
        act = scene.say(
            "delete" if event.kind == ev.LOG_TRUNCATED else "drop", nodes=nodes, entries=names
        )
    if not is_lost:
        kept = scene.say("kept", nodes=holders, entry=scene.label(first))
        beat.said = (act, kept)
        return beat
    committed = scene.committed(scene.step[-1].seq)
    copies = [committed.is_copy(entry["index"], entry["term"]) for entry in entries]
    claim = "lost" if scene.is_safe and not any(copies) else "lost.plain"
    if all(copies) and scene.is_faithful:  # With a bug, two values can share an index and a term.
        claim = "lost.committed"
    number = "" if len(entries) == 1 else ".several"
    if any("noop" in entry or "configuration" in entry for entry in entries):
        # Their names cannot start a sentence.
        subject = "entry.count" if number else "entry.at"
        names = [scene.say(subject, count=len(entries), index=first["index"])]
    beat.nodes = tuple(nodes)
    beat.said = (act, scene.say(claim + number, entries=names))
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
            if not any(_is_same(scene, other, entry) for entry in entries):
                claim = "entry.count" if len(entries) > 1 else "entry.old"
                term = entries[0]["term"]
                return [scene.say(claim, count=len(entries), entry=names[0], term=term)]
    return names

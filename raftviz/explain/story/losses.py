"""The beat of entries that leave a log, and are lost once nothing can commit them."""

from collections.abc import Iterator, Sequence

from raftviz.engine.core.events import Event
from raftviz.engine.interface import event_data as ev
from raftviz.explain.story.moment import Beat
from raftviz.explain.story.recovery import tell_synchronization
from raftviz.explain.story.retries import is_spare, tell_discarded
from raftviz.explain.story.scene import Scene
from raftviz.explain.story.topics import Carried, Removal, Revival
from raftviz.i18n.narration import Sentence, Value
from raftviz.utils.yielding import yield_point

_DISK_FAULTS = (ev.CRASHED, ev.DISK_RESTORED)
_MESSAGE_ENDS = (ev.MESSAGE_DELIVERED, ev.MESSAGE_DROPPED)

_Gone = dict[str, tuple[Event, dict[int, ev.Entry]]]
"""Each node's first removal in a step, and the entries that it no longer has, by index."""


def losses(scene: Scene) -> Iterator[Beat]:
    """Yield a beat for each node that no longer has entries which it had before the step."""
    if gone := _find_gone(scene):
        yield from _removals(scene, gone)
    for node in gone:
        scene.covered.update(event.seq for event, _ in scene.find(ev.LOG_TRUNCATED, node))
    yield from _delayed_losses(scene)
    yield from _revivals(scene)


def _find_gone(scene: Scene) -> _Gone:
    gone: _Gone = {}
    for event, entry in scene.removed:
        yield_point()
        node = str(event.node)
        if event.kind != ev.SNAPSHOT_TAKEN and not scene.has_entry(node, entry):
            gone.setdefault(node, (event, {}))[1].setdefault(entry["index"], entry)
    return gone


def _removals(scene: Scene, gone: _Gone) -> Iterator[Beat]:
    """Yield each node's removal, and remember the entries that only a message still has."""
    revived = [entry for each in scene.topics(Revival, ()) for entry in each.entries]
    told: list[ev.Entry] = []
    for event, by_index in gone.values():
        entries = [by_index[index] for index in sorted(by_index)]
        unheld = [entry for entry in entries if not scene.holders(entry)]
        lost = [entry for entry in unheld if _is_lost(scene, entry)]
        if carried := [entry for entry in unheld if entry not in lost]:
            yield Beat("carried", event.seq, topic=Carried(carried))
        lost = [entry for entry in lost if not scene.is_among(entry, revived)]
        if lost and lost == told:
            # One command has repaired several nodes, and the first beat names them all.
            yield Beat("replaced", event.seq, topic=Removal(str(event.node), entries))
            continue
        told = lost or told
        if event.kind in _DISK_FAULTS:
            entries = unheld
        if entries:
            yield _loss(scene, event, lost or entries, bool(lost), [*gone])


def _delayed_losses(scene: Scene) -> Iterator[Beat]:
    """Yield a beat if the step settles the fate of entries that only a message still had."""
    removed = [entry for _, entry in scene.removed]
    lost: list[ev.Entry] = []
    for entry in (entry for each in scene.topics(Carried, ()) for entry in each.entries):
        if scene.is_among(entry, (*lost, *removed)):
            continue
        if (event := _find_ending(scene, entry)) and _is_lost(scene, entry):
            lost.append(entry)
            last = event
    if lost:
        node = last.data["from"] if last.kind in _MESSAGE_ENDS else last.node
        beat = Beat("lost", last.seq, (node,) if node else ())
        yield _with_verdict(scene, beat, lost, losers=[])


def _find_ending(scene: Scene, entry: ev.Entry) -> Event | None:
    """Return the event with which the step ends a message with an entry, or supersedes the entry."""
    if _is_superseded(scene, entry, scene.step[0].seq - 1):
        return None
    for event, ended in reversed(ended_entries(scene.step)):
        if scene.is_same(ended, entry):
            return event
    # If no message has it anymore, the loss was told when the last one ended.
    if _is_superseded(scene, entry, scene.step[-1].seq) and _is_carried(scene, entry):
        return next(each for each in scene.step if _is_superseded(scene, entry, each.seq))
    return None


def _revivals(scene: Scene) -> Iterator[Beat]:
    """Yield a beat if a late message brings lost entries to a node that is out of date."""
    stores = (each for each in scene.step if each.kind in (ev.LOG_APPENDED, ev.ACCEPTED))
    before = scene.step[0].seq - 1
    revived = [
        each
        for each in stores
        if _is_superseded(scene, each.data["entry"], before)
        and each.node not in scene.leaders
        and scene.holders(each.data["entry"]) == [each.node]
        and not scene.is_among(each.data["entry"], [entry for _, entry in scene.removed])
    ]
    if revived:
        node, entries = str(revived[0].node), [each.data["entry"] for each in revived]
        said = scene.say("revived", node=node, entries=scene.labels(entries))
        yield Beat("event", revived[0].seq, (node,), (said,), Revival(entries))


def ended_entries(step: Sequence[Event]) -> list[tuple[Event, ev.Entry]]:
    """Return the entries in the messages that a step delivers or drops."""
    ends = (event for event in step if event.kind in _MESSAGE_ENDS)
    return [(event, entry) for event in ends for entry in event.data.get("entries", ())]


def _is_lost(scene: Scene, entry: ev.Entry) -> bool:
    """Return whether no node has an entry, and no message could still get it committed."""
    if scene.holders(entry):
        return False
    return _is_superseded(scene, entry, scene.step[-1].seq) or not _is_carried(scene, entry)


def _is_superseded(scene: Scene, entry: ev.Entry, seq: int) -> bool:
    """Return whether another entry is committed for good at an entry's index, as of an event."""
    committed, index = scene.committed(seq), entry["index"]
    has_other = committed(index) is not None and not committed.is_copy(index, entry["term"])
    return has_other and scene.has_guarantees


def _is_carried(scene: Scene, entry: ev.Entry) -> bool:
    """Return whether a pending message has an entry, possibly in a snapshot."""
    is_committed = scene.committed(scene.step[-1].seq).is_copy(entry["index"], entry["term"])
    for message in scene.messages:
        snapshot = message.get("snapshot") or {"index": message.get("lastIncludedIndex", 0)}
        if is_committed and snapshot["index"] >= entry["index"]:
            return True
        if scene.is_among(entry, message.get("entries", ())):
            return True
    return False


def _loss(
    scene: Scene, event: Event, entries: list[ev.Entry], is_lost: bool, losers: list[str]
) -> Beat:
    node, first = str(event.node), entries[0]
    topic = Removal(node, entries)
    holders = scene.holders(first)
    beat = Beat("lost" if is_lost else "replaced", event.seq, (node,), topic=topic)
    if scene.is_faithful and scene.leaders and set(holders) & set(scene.peers(scene.leaders[0])):
        return beat  # The removal is told once, when the leader's last follower drops the entry.
    new = None if event.kind in _DISK_FAULTS else scene.entry(node, first["index"])
    nodes = _fellow_losers(scene, topic, losers)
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
    cause = tell_synchronization(scene, "trunc", _latest_removals(scene, nodes))
    if not is_lost:
        kept = scene.say("kept", nodes=holders, entry=scene.label(first))
        beat.said = (*cause, act, kept) if holders else (*cause, act)
        return beat
    beat.nodes, beat.said = tuple(nodes), (*cause, act)
    return _with_verdict(scene, beat, entries, nodes)


def _latest_removals(scene: Scene, nodes: list[str]) -> list[int]:
    """Return the event in which each of some nodes last had entries removed."""
    latest = {node: event.seq for node, (event, _) in _find_gone(scene).items()}
    for beat in scene.earlier(("lost", "replaced")):
        if isinstance(beat.topic, Removal):
            latest.setdefault(beat.topic.node, beat.about)
    return [seq for node, seq in latest.items() if node in nodes]


def _fellow_losers(scene: Scene, removal: Removal, losers: list[str]) -> list[str]:
    """Return the nodes that have lost the same entries, and have the same ones in their place."""

    def replacements(node: str) -> list[ev.Entry | None]:
        return [scene.entry(node, entry["index"]) for entry in removal.entries]

    candidates = set(losers)
    for beat in scene.earlier(("lost", "replaced")):
        if isinstance(beat.topic, Removal) and removal.entries[-1] in beat.topic.entries:
            if beat.said:
                break  # That beat has named its own node, and those before it.
            candidates.add(beat.topic.node)
    return [
        node
        for node in scene.nodes
        if node in candidates
        and replacements(node) == replacements(removal.node)
        and not any(scene.has_entry(node, entry) for entry in removal.entries)
    ]


def _with_verdict(scene: Scene, beat: Beat, entries: list[ev.Entry], losers: list[str]) -> Beat:
    """Add to a beat which writes are lost, and which survive as another attempt.

    `losers` are the nodes that had the entries last. There are none if only a message had them.
    """
    spare = [entry for entry in entries if is_spare(scene, entry)]
    if lost := [entry for entry in entries if entry not in spare]:
        beat.loss, verdict = _tell_loss(scene, lost, losers)
        if (spare or not beat.said) and "entries" not in verdict.params:
            beat.said += (beat.loss,)  # "The lost entries" needs something to refer to.
        beat.said += (verdict,)
    else:
        beat.kind = "replaced"
    beat.said += tuple(tell_discarded(scene, spare))
    return beat


def _tell_loss(
    scene: Scene, entries: list[ev.Entry], losers: list[str]
) -> tuple[Sentence, Sentence]:
    """Tell whose entries are lost, and whether they had been committed."""
    committed = scene.committed(scene.step[-1].seq)
    copies = [committed.is_copy(entry["index"], entry["term"]) for entry in entries]
    claim = "lost" if scene.is_safe and not any(copies) else "lost.plain"
    if all(copies) and scene.is_faithful:  # With a bug, two values can share an index and a term.
        claim = "lost.committed"
    number = "" if len(entries) == 1 else ".several"
    names = _subjects(scene, entries)
    loss = scene.say(("loss.on" if losers else "loss") + number, entries=names, nodes=losers)
    return loss, scene.say(claim + number, entries=names)


def _subjects(scene: Scene, entries: list[ev.Entry]) -> list[Value]:
    """Name entries at the start of a sentence."""
    if all(isinstance(scene.label(entry), str) for entry in entries):
        return _names(scene, entries)
    # The label of a no-op, a configuration or a retry cannot start a sentence, so name the entry
    # by its index, or count the entries.
    if len(entries) > 1:
        return [scene.say("entry.count", count=len(entries))]
    (entry,) = entries
    is_bare = "noop" in entry and scene.label(entry) != scene.say("entry.noop")
    claim = "entry.of" if is_bare else "entry.at"
    return [scene.say(claim, index=entry["index"], term=entry["term"])]


def _names(scene: Scene, entries: list[ev.Entry]) -> list[Value]:
    """Name entries by their commands, unless a log has the same command again."""
    first, names = entries[0]["index"], scene.labels(entries)
    for node in scene.nodes:
        for index in range(first, scene.last_index(node) + 1):
            other = scene.entry(node, index)
            if not other or scene.label(other) not in names:
                continue
            if not scene.is_among(other, entries):
                claim = "entry.count" if len(entries) > 1 else "entry.old"
                term = entries[0]["term"]
                return [scene.say(claim, count=len(entries), entry=names[0], term=term)]
    return names

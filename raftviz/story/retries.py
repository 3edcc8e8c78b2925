"""The sentences that say whether a client's retry has run its command twice."""

from __future__ import annotations

from collections.abc import Sequence

from raftviz.i18n.narration import Sentence
from raftviz.protocols import event_data as ev
from raftviz.story.clients import requests_of
from raftviz.story.moment import Beat
from raftviz.story.scene import Scene


def retry_outcomes(scene: Scene, node: str, entries: Sequence[ev.Entry]) -> list[Sentence]:
    """Tell how often each retried command has run, among the entries that a leader commits."""
    applied = {data["index"]: (event, data) for event, data in scene.find(ev.APPLIED, node)}
    appends = list(scene.earlier("append", ()))
    appends += (beat for beat in scene.found if beat.kind == "append")
    retried = {
        beat.topic for beat in (*scene.earlier("retry", ()), *scene.found) if beat.kind == "retry"
    }
    said = []
    for entry in entries:
        if entry["index"] not in applied:
            continue
        event, data = applied[entry["index"]]
        if data.get("duplicate"):
            # A session also skips a request that a later one of its client has overtaken.
            if len([*requests_of(scene, (entry["client"], entry["serial"]))]) > 1:
                scene.told.add(event.seq)
                said.append(scene.say("duplicate", node=node, entry=scene.label(entry)))
        elif retried and (outcome := _count_runs(scene, node, entry, appends, retried)):
            said.append(outcome)
    return said


def _count_runs(
    scene: Scene, node: str, entry: ev.Entry, appends: list[Beat], retried: set[object]
) -> Sentence | None:
    own = next((each for each in appends if scene.is_same(each.topic.entry, entry)), None)
    if not own or own.topic.request not in retried:
        return None
    copies = (each.topic.entry for each in appends if each.topic.request == own.topic.request)
    held = {copy["index"] for copy in copies if scene.has_entry(node, copy)}
    if min(held, default=entry["index"]) < entry["index"]:
        return scene.say("duplicate.ran", entry=scene.label(entry))
    first = min(event.seq for event in requests_of(scene, own.topic.request))
    # A later copy is told when it commits. An attempt that is no longer remembered may have run.
    if len(held) == 1 and scene.remembers(first):
        return scene.say("duplicate.none", entry=scene.label(entry))
    return None

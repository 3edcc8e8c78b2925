"""Narration of the membership change or transfer that a leader leaves unfinished."""

from __future__ import annotations

from collections.abc import Iterator

from raftviz.engine.core.events import Event
from raftviz.engine.interface import event_data as ev
from raftviz.explain.narrate import context
from raftviz.explain.narrate.context import Lookup
from raftviz.explain.narrate.formatting import clip, format_names
from raftviz.i18n.narration import Sentence, chained, sentence


def with_unfinished_work(phrase: Sentence, event: Event, lookup: Lookup) -> Sentence:
    """Return `phrase`, followed by what becomes of a leader's work if `event` ends its leadership."""
    if event.kind not in (ev.ROLE_CHANGED, ev.CRASHED):
        return phrase
    outcomes = list(_outcomes(event, lookup))
    if not outcomes:
        return phrase
    return sentence(
        f"{event.kind}.unfinished", event=phrase, outcome=chained("help.sentences", outcomes)
    )


def _outcomes(event: Event, lookup: Lookup) -> Iterator[Sentence]:
    before = {path[2]: old for path, old, _ in event.changes if len(path) == 3}
    if before.get("state") != "leader":
        return
    if learners := before.get("learners"):
        yield sentence("unfinished.catch_up", learners=format_names(learners))
    # Forced recovery commits the node's whole log, including any configuration.
    elif not _is_forced(event) and (index := _uncommitted_change(event, lookup)):
        disk = context.disk_state(event, lookup) if event.kind == ev.CRASHED else None
        unwritten = disk is not None and disk["lastIndex"] < index
        yield sentence("unfinished.unwritten" if unwritten else "unfinished.change", index=index)
    if target := before.get("transferTo"):
        yield sentence("unfinished.transfer", node=clip(event.node), to=clip(target))


def _is_forced(event: Event) -> bool:
    change = event.data_if(ev.ROLE_CHANGED)
    return change is not None and change["why"] == "forced"


def _uncommitted_change(event: Event, lookup: Lookup) -> int | None:
    """Return the index of the node's latest configuration if it has not seen that committed."""
    index: int | None = None
    committed = 0
    for earlier in context.surviving_events(event, lookup):
        if index is None and (configuration := earlier.data_if(ev.CONFIGURATION_CHANGED)):
            index = configuration["index"]
        elif (change := earlier.data_if(ev.INDEX_CHANGED)) and change["what"] == "commitIndex":
            committed = max(committed, change["to"])
        elif snapshot := earlier.data_if(ev.SNAPSHOT_INSTALLED) or earlier.data_if(
            ev.SNAPSHOT_TAKEN
        ):
            committed = max(committed, snapshot["index"])
        if index is not None and index <= committed:
            return None
    return index

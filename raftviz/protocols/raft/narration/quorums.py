"""Narration of Raft runs with quorum sizes or learners, where a quorum is not a plain majority."""

from __future__ import annotations

from raftviz.engine.core.events import Event
from raftviz.explain.narrate import context
from raftviz.explain.narrate.context import Lookup
from raftviz.i18n.narration import Sentence, catalog, sentence


def with_quorums(phrase: Sentence, event: Event, lookup: Lookup) -> Sentence:
    """Return the variant of `phrase` that fits the run's quorum sizes and learners, if it has one.

    A `.learner` variant is for the events of a learner. A `.quorum` variant has the placeholder
    `election` or `commit` in place of "a majority".
    """
    election, commit, learners = context.quorum_options(lookup)
    if not (election or commit or learners):
        return phrase
    if event.node in learners and f"{phrase.key}.learner" in catalog():
        return sentence(f"{phrase.key}.learner", **phrase.params)
    if f"{phrase.key}.quorum" not in catalog():
        return phrase
    return sentence(
        f"{phrase.key}.quorum",
        **phrase.params,
        election=_quorum_name("election", election),
        commit=_quorum_name("commit", commit),
    )


def _quorum_name(kind: str, size: int | None) -> Sentence:
    return sentence(f"quorum.{kind}", size=size) if size else sentence("quorum.voters")

"""The chain of causes from an event back to a command."""

from __future__ import annotations

from raftviz.engine.core.events import Event
from raftviz.i18n.narration import Sentence
from raftviz.narrate.context import Lookup
from raftviz.narrate.dispatch import describe_event

#: Maximum length of a chain, far above that of any run that a user could follow.
MAX_CHAIN_LENGTH = 500


def why(event: Event, lookup: Lookup) -> list[tuple[Event, Sentence]]:
    """Return (event, sentence) pairs for the chain of causes from `event` back to a command.

    Events without a sentence, such as setting a timer, are skipped.
    """
    chain: list[tuple[Event, Sentence]] = []
    link: Event | None = event
    while link is not None and len(chain) < MAX_CHAIN_LENGTH:
        sentence = describe_event(link, lookup)
        if sentence is not None:
            chain.append((link, sentence))
        link = lookup(link.cause) if link.cause is not None else None
    return chain

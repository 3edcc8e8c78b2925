"""The titles and captions of recorded steps."""

import re
from collections.abc import Iterator, Mapping
from typing import Any

from raftviz.engine.core.events import Event
from raftviz.engine.interface import event_data as ev
from raftviz.engine.interface.command_types import Command
from raftviz.engine.interface.description import Description
from raftviz.explain.narrate.commands import describe_command_on
from raftviz.explain.story import StoryMoment
from raftviz.explain.story.kinds import KINDS, ORDINARY
from raftviz.explain.story.scene import PREFIX
from raftviz.explain.story.series import is_summary
from raftviz.i18n.narration import Sentence, catalog, sentence, text
from raftviz.simulation import Simulation

MAX_TITLE_LENGTH = 120
_MAX_SHORT_TITLE_LENGTH = 70


def importance(moment: StoryMoment) -> tuple[bool, ...]:
    """Return a sort key that ranks violations highest, then lost entries, then outcomes."""
    is_major = moment.is_outcome and KINDS[moment.kind].rank < ORDINARY
    return moment.kind == "violation", moment.loss is not None, is_major, moment.is_outcome


def describe_action(simulation: Simulation, command: Command, lang: str) -> str:
    """Describe a command that `simulation` is about to run."""
    view = simulation.view
    phrase = describe_command_on(command, lambda number: view()["messages"].get(str(number)))
    return text(phrase, lang)


def sets_up(command: Mapping[str, Any], action: Mapping[str, Any]) -> bool:
    """Return whether `command` only configures the client that then sends the request `action`.

    Without a leader, one press of *Write* sends such a pair, which a lesson shows as one step.
    """
    ((name, argument),) = action.items()
    if "client" not in command or name == "client" or not isinstance(argument, Mapping):
        return False
    return bool(command["client"].get("client") == argument.get("client"))


def as_title(title: str) -> str:
    """Capitalize a sentence, remove its final period and shorten it to the length of a title."""
    first = title.partition(" ")[0]
    capitalized = title if re.search(r"\d", first) else title[:1].upper() + title[1:]
    title = capitalized.removesuffix(".").removesuffix("。")
    if len(title) <= MAX_TITLE_LENGTH:
        return title
    # The last word may be cut, so the ellipsis replaces it.
    kept = title[: MAX_TITLE_LENGTH - 1]
    return re.sub(r"[ ,:]*\w*$", "", kept, flags=re.ASCII) + "…"


def short_title(description: str) -> str:
    """Return a text as a title, or "" unless it is one short sentence that abbreviates nothing."""
    title = description.removesuffix(".").removesuffix("。")
    is_plain = not any(mark in title for mark in (". ", "。", "…"))
    return title if is_plain and len(title) <= _MAX_SHORT_TITLE_LENGTH else ""


def moment_title(moment: StoryMoment, about: Event, protocol: Description, lang: str) -> str:
    """Return a short title for a moment, which claims no more than the moment's text."""
    titles = (short_title(text(each, lang)) for each in _titles(moment, about, protocol))
    return next(filter(None, titles))


def _titles(moment: StoryMoment, about: Event, protocol: Description) -> Iterator[Sentence]:
    """Yield the possible titles of a moment, the most specific first."""
    sentences = list(_sentences(moment.ranked or moment.sentence))
    node = next(iter(moment.nodes), "")
    if moment.kind != "violation":
        if moment.loss:
            yield moment.loss
        for each in sentences:
            if key := catalog()[each.key].get("title"):
                yield sentence(key, **each.params)
        if moment.kind == "campaign" and is_summary(sentences[0].key):
            yield sentence("lesson.moment.series", node=node)
    for prefix in (
        ("lesson.paxos", "lesson.moment") if protocol.has_acceptors else ("lesson.moment",)
    ):
        if (key := f"{prefix}.{moment.kind}") in catalog():
            yield sentence(key, node=node)
    if reply := about.data_if(ev.CLIENT_REPLY):
        yield sentence(f"lesson.reply.{reply['outcome']}")
    yield sentences[0]
    if node:
        yield sentence("lesson.moment.node", node=node)
    yield sentence("lesson.title.acts")


def _sentences(joined: object) -> Iterator[Sentence]:
    """Yield the sentences that a moment's text joins."""
    assert isinstance(joined, Sentence)
    if joined.key == f"{PREFIX}and":
        for part in joined.params.values():
            yield from _sentences(part)
    else:
        yield joined

"""A moment's text, split into the sentences that a reader sees, and the table of their checks."""

import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cache
from typing import Any

from raftviz.explain.story import StoryMoment
from raftviz.i18n.narration import Sentence, chained, sentence
from tests.story.oracle_facts import Entry, Step, write_label

PREFIX = "story.moment."
SUFFIXES = {"multipaxos": ".paxos", "zab": ".zab"}
PHRASES = {
    "and",
    *(f"entry.{each}" for each in ("bare", "original", "retry", "copies", "last")),
    *(f"entry.{each}" for each in ("noop", "members", "joint", "count", "old", "at", "of")),
}
"""The keys that only join sentences or name entries."""

Check = Callable[["Clause"], Iterator[tuple[object, str]]]
"""A check yields each condition that a sentence asserts, with what is true if that fails."""
CHECKS: dict[str, list[Check]] = {}


def checks(*names: str) -> Callable[[Check], Check]:
    """Register a check for the sentences with these short names, in every protocol's wording."""

    def register(check: Check) -> Check:
        for name in names:
            CHECKS.setdefault(name, []).append(check)
        return check

    return register


@cache
def short_name(key: str) -> str:
    """Return a moment's catalog key without the prefix and the protocol, or "" for another key."""
    return re.sub(r"\.(paxos|zab)$", "", key[len(PREFIX) :]) if key.startswith(PREFIX) else ""


@dataclass
class Clause:
    """One sentence of a moment. Its parameters are attributes, and `previous` precedes it."""

    sentence: Sentence
    step: Step
    previous: list[Clause]

    @property
    def name(self) -> str:
        return short_name(self.sentence.key)

    @property
    def nodes_named(self) -> list[str]:
        values = [each for value in self.sentence.params.values() for each in listed(value)]
        return [each for each in values if isinstance(each, str) and each.startswith("node")]

    def __getattr__(self, name: str) -> Any:
        try:
            return self.sentence.params[name]
        except KeyError:
            raise AttributeError(name) from None

    def recall(self, *names: str) -> Any:
        """Return what a pronoun refers to: the latest parameter with one of these names."""
        for clause in (self, *reversed(self.previous)):
            for name in names:
                if name in clause.sentence.params:
                    return clause.sentence.params[name]
        return None


def split(sentence: Sentence, step: Step) -> list[Clause]:
    """Return the sentences of a moment's text, in order."""
    found: list[Clause] = []
    for each in _leaves(sentence):
        found.append(Clause(each, step, found.copy()))
    return found


def _leaves(sentence: Sentence) -> list[Sentence]:
    if short_name(sentence.key) != "and":
        return [sentence]
    return [*_leaves(sentence.params["a"]), *_leaves(sentence.params["b"])]


def falsified(value):
    """Yield each copy of a sentence or parameter in which one number, node or write is wrong."""
    if isinstance(value, Sentence):
        for name, param in value.params.items():
            for wrong in falsified(param) if short_name(value.key) else ():
                yield replace(value, params={**value.params, name: wrong})
    elif isinstance(value, int):
        yield value + 1
    elif isinstance(value, str):
        yield "x=9" if "=" in value else "node9"
    else:
        for wrong in falsified(value[0]):
            yield [wrong, *value[1:]]


def reworded(moments: Sequence[StoryMoment], stem: str, instead: str | None) -> list[StoryMoment]:
    """Return a story without the claims that start with `stem`, or with another in their place."""
    story = []
    for moment in moments:
        kept = []
        for each in _leaves(moment.sentence):
            if not short_name(each.key).startswith(stem):
                kept.append(each)
            elif instead:
                kept.append(sentence(PREFIX + instead, **each.params))
        if kept:
            story.append(replace(moment, sentence=chained(f"{PREFIX}and", kept)))
    return story


def listed(value: Any) -> list[Any]:
    return list(value) if isinstance(value, list | tuple) else [value]


def named(value: Any, pool: Sequence[Entry]) -> list[Entry]:
    """Return the entries of `pool` that a parameter names, or none if it names anything else.

    "3 entries" must count the whole pool.
    """
    rest, found = list(pool), []
    for phrase in listed(value):
        if isinstance(phrase, Sentence) and short_name(phrase.key) == "entry.count":
            return rest if phrase.params["count"] == len(rest) else []
        fits = [each for each in rest if _is_named(phrase, each)]
        if isinstance(phrase, Sentence) and short_name(phrase.key) == "entry.copies":
            return fits if phrase.params["count"] == len(fits) else []
        is_original = isinstance(phrase, Sentence) and short_name(phrase.key) == "entry.original"
        entry = next(iter(fits if is_original else reversed(fits)), None)
        if entry is None:
            return []
        rest.remove(entry)
        found.append(entry)
    return found


def _is_named(phrase: Any, entry: Entry) -> bool:
    if not isinstance(phrase, Sentence):
        return "set" in entry and phrase == write_label(entry)
    name, configuration = short_name(phrase.key), entry.get("configuration")
    if name in ("entry.original", "entry.retry", "entry.copies", "entry.last"):
        return _is_named(phrase.params["entry"], entry)
    if name == "entry.old":
        return phrase.params["term"] == entry["term"] and _is_named(phrase.params["entry"], entry)
    if name == "entry.of":
        return all(entry[field] == value for field, value in phrase.params.items())
    if name == "entry.at":
        return phrase.params["index"] == entry["index"]
    if name == "entry.bare":
        index, term = phrase.params["index"], phrase.params.get("term", entry["term"])
        return "noop" in entry and (index, term) == (entry["index"], entry["term"])
    if configuration:
        return name == ("entry.joint" if configuration["old"] else "entry.members")
    return name == "entry.noop" and "noop" in entry

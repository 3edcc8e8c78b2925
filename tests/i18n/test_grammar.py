"""English messages read correctly whatever number or property name is filled in."""

import re
from collections.abc import Iterator
from typing import Any

import pytest

from raftviz.i18n.catalogs import PLACEHOLDER, Catalog, render
from raftviz.i18n.errors import format_template
from raftviz.i18n.narration import sentence, text
from tests.conventions.files import ROOT, assert_no_violations

FOLDERS = ("raftviz/i18n/narration", "raftviz/i18n/errors", "raftviz/i18n/console", "static/words")

#: Placeholders that hold a name or an ordinal, so that a following "votes" or "promises" is a verb.
NAMES = {
    "node",
    "to",
    "from",
    "by",
    "client",
    "leader",
    "other",
    "peer",
    "program",
    "sender",
    "type",
    "level",
    "learner",
    "round",
}

#: Keys that are used only for properties whose names are nouns, such as Log Matching.
NOUN_PROPERTIES = {"invariant_violated", "invariant_violated.clients"}


def strings(key: str, entry: Any) -> Iterator[tuple[str, str]]:
    if isinstance(entry, str):
        yield key, entry
    elif isinstance(entry, dict):
        for part, each in entry.items():
            # In an entry with plural forms, the form already agrees with {count}.
            has_form = part in ("one", "other")
            yield from strings(key, each.replace("{count}", "N") if has_form else each)


TEXTS = [
    pair
    for folder in FOLDERS
    for key, entry in Catalog(ROOT / folder).load("en").items()
    for pair in strings(key, entry)
]


def test_noun_after_a_number_agrees_with_it() -> None:
    """A plural is a word that some entry inflects, or any word in -s after {count}."""
    plurals = {word for _, each in TEXTS for word in re.findall(r"\|([\w-]+s|people)\}", each)}
    # A range, as in "1 to {most} nodes", takes the plural.
    # After "and", as in "term {term} and steps down", the number counts nothing.
    counted = re.compile(
        r"(?<!1 to )(?<!\} to )\{(\w+)\} (?!and )(?=([a-z-]+)(?![\w/])(?: ([a-z-]+))?)"
    )
    assert_no_violations(
        [
            f"{key}: write {{{name}|SINGULAR|{word}}} in place of {word}"
            for key, each in TEXTS
            if ".many" not in key or "{count}" not in each
            for name, *words in counted.findall(each)
            for word in words
            if name not in NAMES
            and (word in plurals or (name == "count" and re.fullmatch(r"[a-z-]{3,}s", word)))
        ]
    )


def test_inflected_word_refers_to_a_value_in_its_text() -> None:
    """A caption's `number` counts the entries behind "it" or "them". Without it, `sentence` raises."""
    assert_no_violations(
        [
            f"{key}: {match[0]} has no {{{match[1]}}}"
            for key, each in TEXTS
            for match in PLACEHOLDER.finditer(each)
            if f"{{{match[1]}}}" not in each
            and not (key.startswith("lesson.caption.") and match[1] == "number")
        ]
    )


def test_property_name_inside_a_sentence_is_quoted() -> None:
    """Many names are sentences themselves, such as "matchIndex is accurate"."""
    bare = re.compile(r"\w \{(property|breaks)\}|\{(property|breaks)\} \w")
    assert_no_violations(
        [
            f"{key}: put the property's name in “quotes”"
            for key, each in TEXTS
            if bare.search(each) and key not in NOUN_PROPERTIES
        ]
    )


@pytest.mark.parametrize("value", [1, "1", ["A"], ("A",)])
def test_one_selects_the_singular(value: object) -> None:
    assert render("{n|vote|votes}", str, {"n": value}) == "vote"


@pytest.mark.parametrize("value", [0, 2, 11, "1.5", [], ["A", "B"]])
def test_other_values_select_the_plural(value: object) -> None:
    assert render("{n|vote|votes}", str, {"n": value}) == "votes"


def test_each_word_agrees_with_its_own_number() -> None:
    template = "{a} {a|node|nodes}, {b} {b|event|events}"
    assert format_template(template, {"a": 1, "b": 1001}, "en") == "1 node, 1,001 events"


def test_narration_inflects_words() -> None:
    assert "1 node " in text(sentence("command.start", count=1, nodes=["A"]))

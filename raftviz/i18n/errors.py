"""Error messages, translated from `errors/<language>.json`.

Each error kind has a `text` that states the problem and usually a `remedy`, a hint on how to fix
it. Message fragments have only a `text`. An entry with plural forms selects one by the `count`
parameter.
"""

from __future__ import annotations

import functools
import importlib.resources
import json
import re
from collections.abc import Mapping
from typing import Any, Protocol, TypedDict, runtime_checkable

USUAL = "en"

NOTHING = "file.nothing"
"""Catalog key for an omitted value, which is reported as missing rather than invalid."""

_ENDS = (".", "?", "!", "…", "。", "？", "！")
_WORD = re.compile(r"[a-z]+\b")
_PLACE = re.compile(r"\{(\w+)\}")


class ErrorTexts(TypedDict, total=False):
    """An entry in the error catalog."""

    text: str | dict[str, str]
    remedy: str


@runtime_checkable
class Sayable(Protocol):
    """A placeholder value that can translate itself."""

    def said(self, lang: str) -> str:
        """Return the value translated into `lang`."""
        ...


@functools.cache
def error_texts(lang: str = USUAL) -> Mapping[str, ErrorTexts]:
    """Load the error catalog for `lang`, keyed by error kind."""
    file = importlib.resources.files("raftviz.i18n") / "errors" / f"{lang}.json"
    loaded: dict[str, ErrorTexts] = json.loads(file.read_text("utf-8"))
    return loaded


def what_was_wrong(kind: str, facts: Mapping[str, Any], lang: str = USUAL) -> str:
    """Format the message for an error kind in `lang`. Raise KeyError if the kind is unknown."""
    text = error_texts(lang)[kind]["text"]
    if getattr(facts.get("value"), "kind", None) == NOTHING and str(text).startswith("{value}"):
        text = error_texts(lang)["value.missing"]["text"]
    if isinstance(text, dict):
        text = text.get("one", text["other"]) if facts["count"] == 1 else text["other"]
    return filled(text, facts, lang)


def what_is_right(kind: str, facts: Mapping[str, Any], lang: str = USUAL) -> str | None:
    """Format the hint for an error, or return None if it has none.

    The hint is the closest valid name, else the list of valid names, else the catalog's `remedy`.
    """
    texts = error_texts(lang)
    general = "near" if facts.get("near") else "known" if facts.get("known") else None
    if general:
        return what_was_wrong(general, facts, lang)
    remedy = texts[kind].get("remedy")
    if remedy is None or any(facts[place] in ("", []) for place in _PLACE.findall(remedy)):
        return None  # The hint would have an empty placeholder.
    return filled(remedy, facts, lang)


def sentence_of(where: str | None, message: str, remedy: str | None, lang: str = USUAL) -> str:
    """Join an error's location, message and hint into one sentence."""
    if remedy:
        message = what_was_wrong("sentence.remedy", {"message": message, "remedy": remedy}, lang)
    if where:
        message = what_was_wrong("sentence.where", {"where": where, "message": message}, lang)
    return message


def standing_alone(kind: str, said: str, lang: str = USUAL) -> str:
    """Capitalize and punctuate an error message so that it reads as a full sentence.

    Only English is capitalized, and not if it starts with an identifier such as node1 or nextIndex.
    """
    if kind not in error_texts():
        return said  # Custom messages are left unchanged.
    text = error_texts()[kind]["text"]
    begins = _WORD.match(text if isinstance(text, str) else text["other"])
    if begins and lang == USUAL:
        said = said[:1].upper() + said[1:]
    return said if said.endswith(_ENDS) else what_was_wrong("sentence", {"text": said}, lang)


def filled(text: str, facts: Mapping[str, Any], lang: str) -> str:
    """Replace each {placeholder} in `text` with its formatted value from `facts`."""
    return _PLACE.sub(lambda place: _shown(facts[place[1]], lang), text)


def _shown(fact: Any, lang: str) -> str:
    """Format a placeholder value: translate fragments, group digits and join lists with commas."""
    if isinstance(fact, Sayable):
        return fact.said(lang)
    if isinstance(fact, int) and not isinstance(fact, bool):
        return f"{fact:,}"
    if isinstance(fact, list | tuple):
        comma = str(error_texts(lang)["sentence.comma"]["text"])
        return comma.join(_shown(each, lang) for each in fact)
    return str(fact)

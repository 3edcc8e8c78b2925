"""What raftviz says where it cannot do what it was asked: data in errors/<language>.json.

Each kind of error has a `text`, what was wrong, and mostly a `remedy`, what would be right; parts of
other texts have a `text` alone. Where a text counts it has a form for each plural, by the fact `count`.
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
"""The value that somebody left out: of it, no text says that it does not fit."""

_ENDS = (".", "?", "!", "…", "。", "？", "！")
_WORD = re.compile(r"[a-z]+\b")
_PLACE = re.compile(r"\{(\w+)\}")


class ErrorTexts(TypedDict, total=False):
    """One entry of the catalogue."""

    text: str | dict[str, str]
    remedy: str


@runtime_checkable
class Sayable(Protocol):
    """A fact that each language has its own words for."""

    def said(self, lang: str) -> str:
        """The fact in a language."""
        ...


@functools.cache
def error_texts(lang: str = USUAL) -> Mapping[str, ErrorTexts]:
    """All errors of a language, by their kinds."""
    file = importlib.resources.files("raftviz.i18n") / "errors" / f"{lang}.json"
    loaded: dict[str, ErrorTexts] = json.loads(file.read_text("utf-8"))
    return loaded


def what_was_wrong(kind: str, facts: Mapping[str, Any], lang: str = USUAL) -> str:
    """What was wrong, in a language. Raises KeyError for a kind that the catalogue lacks."""
    text = error_texts(lang)[kind]["text"]
    if getattr(facts.get("value"), "kind", None) == NOTHING and str(text).startswith("{value}"):
        text = error_texts(lang)["value.missing"]["text"]
    if isinstance(text, dict):
        text = text.get("one", text["other"]) if facts["count"] == 1 else text["other"]
    return filled(text, facts, lang)


def what_is_right(kind: str, facts: Mapping[str, Any], lang: str = USUAL) -> str | None:
    """What would be right instead: the name that a misspelt one is near to, those that there are, or
    the remedy of the kind, if it has one.
    """
    texts = error_texts(lang)
    general = "near" if facts.get("near") else "known" if facts.get("known") else None
    if general:
        return what_was_wrong(general, facts, lang)
    remedy = texts[kind].get("remedy")
    if remedy is None or any(facts[place] in ("", []) for place in _PLACE.findall(remedy)):
        return None  # there is nothing to say, or to choose from
    return filled(remedy, facts, lang)


def sentence_of(where: str | None, message: str, remedy: str | None, lang: str = USUAL) -> str:
    """Where, what was wrong, and what would be right, in one sentence."""
    if remedy:
        message = what_was_wrong("sentence.remedy", {"message": message, "remedy": remedy}, lang)
    if where:
        message = what_was_wrong("sentence.where", {"where": where, "message": message}, lang)
    return message


def standing_alone(kind: str, said: str, lang: str = USUAL) -> str:
    """What was said of a kind of error, as a sentence of its own. One that begins with a name, such as that of a
    node or nextIndex, keeps its first letter, and Chinese has no capitals.
    """
    if kind not in error_texts():
        return said  # as somebody wrote it
    text = error_texts()[kind]["text"]
    begins = _WORD.match(text if isinstance(text, str) else text["other"])
    if begins and lang == USUAL:
        said = said[:1].upper() + said[1:]
    return said if said.endswith(_ENDS) else what_was_wrong("sentence", {"text": said}, lang)


def filled(text: str, facts: Mapping[str, Any], lang: str) -> str:
    """A text with its facts in their places."""
    return _PLACE.sub(lambda place: _shown(facts[place[1]], lang), text)


def _shown(fact: Any, lang: str) -> str:
    """A fact within a sentence: a count with its thousands apart, a list as a list, a text as it is."""
    if isinstance(fact, Sayable):
        return fact.said(lang)
    if isinstance(fact, int) and not isinstance(fact, bool):
        return f"{fact:,}"
    if isinstance(fact, list | tuple):
        comma = str(error_texts(lang)["sentence.comma"]["text"])
        return comma.join(_shown(each, lang) for each in fact)
    return str(fact)

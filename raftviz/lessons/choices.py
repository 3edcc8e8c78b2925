"""The choices of a prediction as a person says them: a vote for "3" is one for node3, and null is nobody.

A lesson's file keeps the notation of the document, with which the answer is compared. Terms, roles and
indexes are words already.
"""

from __future__ import annotations

import re
from collections.abc import Sequence

from raftviz.lessons import template
from raftviz.lessons.schema_parts import node_words
from raftviz.protocols.fields import Holds

_ENTRY = re.compile(
    r"\((?:set|cas), (?P<set>.*?)\)(?=, [(–…]|$)"
    r"|\((?P<kind>delete|members), (?P<of>.*?)\)(?=, [(–…]|$)"
    r"|(?P<blank>\(no-op\))|(?P<gap>–)(?=, |$)"
)
_IN_BRACKETS = (Holds.SNAPSHOT, Holds.INDEXES, Holds.HOLDERS, Holds.VALUES, Holds.SERIALS)


def held_by(field: str, protocol: str) -> Holds | None:
    """What sort of value a field has that a prediction names (node.field, or node.field.part)."""
    name, _, part = field.partition(".")[2].partition(".")
    return node_words(protocol).holds.get(part if name == "disk" else name)


def in_words(choices: Sequence[str], field: str, protocol: str, lang: str) -> tuple[str, ...]:
    """The choices for a field in words of a language, in their order; what an author said in words stays.
    Where two would be called the same, all stay as they are written.
    """
    holds = held_by(field, protocol)
    has_part = field.count(".") > 1 and ".disk." not in field
    found = tuple(_said(choice, field, holds, has_part, lang) for choice in choices)
    return found if len(set(found)) == len(set(choices)) else tuple(choices)


def _said(choice: str, field: str, holds: Holds | None, has_part: bool, lang: str) -> str:
    if choice == template.something_else():
        return template.something_else(lang)
    if field == "leader":
        return template.choice("nobody", lang) if choice == "none" else choice
    if holds in (Holds.NODE, Holds.VOTE, Holds.NODES):
        if choice in ("null", "[]"):
            return template.choice("nobody", lang)
        if holds is Holds.VOTE and choice.isdecimal():
            return f"node{choice}"
        return _bare(choice) if holds is Holds.NODES else choice
    if holds is Holds.FLAG:
        return template.choice(choice, lang) if choice in ("true", "false") else choice
    if holds is Holds.LOG or holds in _IN_BRACKETS:
        if choice in ("null", "[]", "{}"):
            return template.choice("nothing", lang)
        if holds is Holds.LOG and choice != _bare(choice):
            return _ENTRY.sub(lambda entry: _entry(entry, lang), _bare(choice))
        return choice if has_part else _bare(choice)
    return choice


def _bare(choice: str) -> str:
    """A list or a mapping without its brackets."""
    return choice[1:-1] if choice[:1] + choice[-1:] in ("[]", "{}") else choice


def _entry(entry: re.Match[str], lang: str) -> str:
    """An entry of a log: x=1, delete x."""
    if entry["set"] is not None:
        return entry["set"]
    if entry["kind"]:
        return template.choice(entry["kind"], lang, of=entry["of"])
    return template.choice("blank" if entry["blank"] else "gap", lang)

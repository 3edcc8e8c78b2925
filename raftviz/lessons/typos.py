"""Detection of typos that change the meaning of YAML, to explain why a lesson failed to load.

Examples are punctuation from a Chinese keyboard or a word processor, and a missing space after a
colon. Each typo is reported with its line.
"""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from raftviz.errors import LessonError, Part
from raftviz.lessons.whitespace import structure

#: Look-alike characters, each with its name (`typed.…` in the catalog) and the intended YAML
#: character.
_SIGNS: dict[str, tuple[str, str]] = {
    "：": ("colon", ":"),
    "，": ("comma", ","),
    "、": ("list-comma", ","),
    "－": ("dash", "-"),
    "–": ("dash", "-"),
    "—": ("dash", "-"),
    **dict.fromkeys("•·●▪◦*", ("bullet", "-")),
    **dict.fromkeys("【［〔", ("bracket", "[")),
    **dict.fromkeys("】］〕", ("bracket", "]")),
    "｛": ("bracket", "{"),
    "｝": ("bracket", "}"),
    **dict.fromkeys("“”„«»", ("quote", '"')),
    **dict.fromkeys("（）", ("bracket", "")),
    **dict.fromkeys("‘’", ("quote", "'")),
}

#: Keys with a wrong colon or no space after it, and list items with a wrong hyphen or no space.
_KEY = re.compile(r"\s*(?:- +)*([A-Za-z][\w-]*)\s*(：|:(?![\s/]|$))")
_ITEM = re.compile(r"\s*([－–—•·●▪◦]|\*(?=\s+[\w-]+:\s))\s")
_GLUED_ITEM = re.compile(r"\s*-([A-Za-z][\w-]*):\s")
_SOUND = re.compile(r"\s*(?:- |[^\s#'\"][^:]*:(?:\s|$))")

#: Look-alike characters at the start of a value or inside [ ] or { }. Typographic quotes are a
#: problem only around YAML syntax, or when paired with an ASCII quote.
_BEGIN = r"(?:^\s*|[:-]\s+|[,\[{]\s*)"
_OPENING = re.compile(rf"{_BEGIN}([【［〔｛（](?=[\x21-\x7e]))")
_AROUND = re.compile(
    rf"{_BEGIN}([“‘„«])[^”’»]*(?::\s|\s#|[,\[\]{{}}])[^”’»]*[”’»]\s*(?:$|[,\]}}#])"
    rf"|{_BEGIN}\"[^\"]*(”)"
)
_INSIDE = re.compile(r"[\[{].*?((?<=[\x21-\x7e])[，：、](?=\s*[\x21-\x7e])|[】］〕｝])")
_TEXT = r"""(?<![^\s,\[{:])(?:"(?:\\.|[^"\\])*"|'(?:''|[^'])*')"""
_QUOTED_ONLY = re.compile(_TEXT)
_QUOTED = re.compile(rf"{_TEXT}|(?:^|\s)#.*")
_SHOWN = 40

#: Text that starts with a placeholder such as {node1.term}, or that continues after its closing
#: quote.
_BRACE = re.compile(r"^\s*(?:- +)*(?:[A-Za-z][\w-]*:\s+)?(\{[\w.-]+\}|\[[^\[\]]*\])\s*[^\s#:]")
_ENDS = re.compile(rf"""{_BEGIN}(?:(')(?:''|[^'])*'|(")(?:\\.|[^"\\])*")\s*([^\s,:#\]}}]+)""")

#: Patterns for the input quoted in an error message. Quotes and bullets count only at its ends, and
#: punctuation between two Chinese characters is ordinary text.
_WIDE = "\u3400-\u9fff"
_FULL = "：，、【】［］〔〕｛｝０-９Ａ-Ｚａ-ｚ"
_STRAY = re.compile(
    rf"(?<=['`])[“‘„«]|(?<=['`])[－–—•·●▪◦](?=\s)|(?<=['`])（|[”’»](?=['`])"
    rf"|(?<![{_WIDE}])[{_FULL}]|[{_FULL}](?![{_WIDE}])"
)
_GLUED = re.compile(r"[`'{]([A-Za-z][\w-]*):(?![\s/])")
_GLUED_KEY = re.compile(
    r"(?:unknown key|unknown command|there is no command) [`']-([A-Za-z][\w-]*)[`']"
)

#: A comment that may have been intended as text: one space precedes the #, or none follows it.
COMMENT = re.compile(r"(?<=\S) (#.*)|(?<=\S)\s+(#[^\s#].*)")


@dataclass(frozen=True, slots=True)
class Slip:
    """A detected typo: its error kind, its message parameters and its line, if known."""

    kind: str
    facts: dict[str, Any]
    line: int | None = None

    def line_in(self, text: str, first: int) -> int:
        """Return the number of the first line from `first` on with the typo, or else `first`."""
        key = self.facts.get("key")
        wanted: str = self.facts.get("sign") or (f"{key}:" if key else "")
        lines = text.split("\n")[first - 1 :] if wanted else []
        return next((first + i for i, line in enumerate(lines) if wanted in line), first)

    def error(self, file: str, line: int | None) -> LessonError:
        """Build a LessonError for the typo, using `line` if the typo has no line of its own."""
        return LessonError(kind=self.kind, file=file, line=self.line or line, **self.facts)


def in_text(text: str, first: int, last: int) -> Slip | None:
    """Return the typo behind a YAML syntax error in the 1-based lines `first` to `last`, or None."""
    lines = text.split("\n")
    read = [place for place, line in structure(lines) if line.strip() and place < last]
    around: list[int] = []
    if last - 1 in read and (slip := _unquoted(lines[last - 1], last - 1)):
        return slip
    for place in reversed(read):
        line = lines[place]
        if found := _KEY.match(line):
            return _no_space(found[1], place) if found[2] == ":" else _sign(found[2], place)
        if found := _ITEM.match(line):
            return _sign(found[1], place)
        if found := _GLUED_ITEM.match(line):
            return _no_space_before(found[1], place)
        around.append(place)
        if place < first - 1 and _SOUND.match(line):
            break  # Everything before a well-formed line has been parsed.
    for place in around:
        if place < first - 1:
            continue
        if found := _AROUND.search(lines[place]):
            return _sign(found[1] or found[2], place)
        bare = _QUOTED.sub(lambda quoted: " " * len(quoted[0]), lines[place])
        if found := _OPENING.search(bare) or _INSIDE.search(bare):
            return _sign(found[1], place)
    for place in around:
        if found := COMMENT.search(_QUOTED_ONLY.sub("", lines[place])):
            return comment(found[1] or found[2], place + 1)
    return None


def in_complaint(message: str) -> Slip | None:
    """Return the typo quoted in an error such as "unknown key `heartbeat：50`", or None."""
    if glued := _GLUED.search(message):
        return _no_space(glued[1])
    if glued := _GLUED_KEY.search(message):
        return _no_space_before(glued[1])
    sign = _STRAY.search(message)
    return _sign(sign[0]) if sign else None


def in_items(items: Iterable[object]) -> Slip | None:
    """Return a typo if an item contains a Chinese comma that merged several list items into one."""
    signs = (re.search("[，、]", item) for item in items if isinstance(item, str))
    return next((_sign(sign[0]) for sign in signs if sign), None)


def in_value(written: str, whole: bool) -> Slip | None:
    """Return a typo if an unquoted value starts or ends with an unmatched typographic quote.

    If `whole` is true, also report a value that is enclosed in typographic quotes.
    """
    opened, closed = written[:1] in ("“", "„", "«"), written[-1:] in ("”", "»")
    if opened and not re.search("[”»]", written):
        return _sign(written[0])
    if closed and ((opened and whole) or not re.search("[“„«]", written)):
        return _sign(written[-1])
    return None


def number(written: str, read: float) -> Slip:
    """Return a typo for a number that loses its spelling when parsed, such as 007."""
    return Slip("typed.number", {"text": written, "number": str(read)})


def _sign(sign: str, place: int | None = None) -> Slip:
    """Return a typo for a look-alike character on the 0-based line `place`."""
    word, right = _SIGNS.get(sign, ("character", unicodedata.normalize("NFKC", sign)))
    kind = "typed.round" if sign in "（）" else "typed.key" if right == ":" else "typed.sign"
    return Slip(kind, {"sign": sign, "name": Part(f"typed.{word}"), "right": right}, _line(place))


def _no_space(key: str, place: int | None = None) -> Slip:
    return Slip("typed.space", {"key": key}, _line(place))


def _no_space_before(key: str, place: int | None = None) -> Slip:
    return Slip("typed.item", {"key": key}, _line(place))


def _unquoted(line: str, place: int) -> Slip | None:
    """Return a typo if the text on `line` has missing quotes or quotes that close too early."""
    if found := _BRACE.match(line):
        return Slip("typed.brace", {"text": found[1]}, _line(place))
    if found := _ENDS.search(line):
        other = '"' if found[1] else "'"
        return Slip("typed.ends", {"text": found[3], "right": other}, _line(place))
    return None


def comment(text: str, line: int | None = None) -> Slip:
    """Return a typo for a YAML comment that may have been intended as text."""
    shown = text if len(text) <= _SHOWN else text[:_SHOWN] + "…"
    return Slip("typed.comment", {"text": shown}, line)


def _line(place: int | None) -> int | None:
    return None if place is None else place + 1

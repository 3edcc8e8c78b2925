"""Slips of the keyboard that YAML takes for something else: signs of a Chinese keyboard or a word
processor where YAML has its own, and a colon without its space. They are named where a lesson cannot be
read, on the line on which they stand.
"""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from raftviz.errors import LessonError, Part
from raftviz.lessons.whitespace import structure

#: What is typed in place of a sign of YAML: what it is called (`typed.…` in the catalogue), and that sign.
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

#: A key at the start of a line, and what stands where its colon and its space should; an item's hyphen.
_KEY = re.compile(r"\s*(?:- +)*([A-Za-z][\w-]*)\s*(：|:(?![\s/]|$))")
_ITEM = re.compile(r"\s*([－–—•·●▪◦]|\*(?=\s+[\w-]+:\s))\s")
_GLUED_ITEM = re.compile(r"\s*-([A-Za-z][\w-]*):\s")
_SOUND = re.compile(r"\s*(?:- |[^\s#'\"][^:]*:(?:\s|$))")

#: Signs where a value begins, and inside of [ ] or { }. Typographic quotes do harm around what means something to
#: YAML, or as the other half of one of its own.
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

#: A text that begins with a place like {node1.term}, and one that goes on after its quotes.
_BRACE = re.compile(r"^\s*(?:- +)*(?:[A-Za-z][\w-]*:\s+)?(\{[\w.-]+\}|\[[^\[\]]*\])\s*[^\s#:]")
_ENDS = re.compile(rf"""{_BEGIN}(?:(')(?:''|[^'])*'|(")(?:\\.|[^"\\])*")\s*([^\s,:#\]}}]+)""")

#: In what a complaint quotes: what holds a text together stands at its ends, and another sign between two
#: Chinese characters belongs to their text.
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

#: A comment that its author may well have meant as text: one blank before it, or none after.
COMMENT = re.compile(r"(?<=\S) (#.*)|(?<=\S)\s+(#[^\s#].*)")


@dataclass(frozen=True, slots=True)
class Slip:
    """What was typed, by its `kind` of error and the `facts` of it, and on which line it stands if that is known."""

    kind: str
    facts: dict[str, Any]
    line: int | None = None

    def line_in(self, text: str, first: int) -> int:
        """The line on which it stands, from the one on where the value begins that it is in."""
        key = self.facts.get("key")
        wanted: str = self.facts.get("sign") or (f"{key}:" if key else "")
        lines = text.split("\n")[first - 1 :] if wanted else []
        return next((first + i for i, line in enumerate(lines) if wanted in line), first)

    def error(self, file: str, line: int | None) -> LessonError:
        """What to tell whoever typed it; `line` is where the trouble was noticed."""
        return LessonError(kind=self.kind, file=file, line=self.line or line, **self.facts)


def in_text(text: str, first: int, last: int) -> Slip | None:
    """The slip that keeps a text from being YAML, where its reader gave up between two lines (from 1)."""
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
            break  # what stands before a sound line has been read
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
    """The slip in what a complaint quotes, as in "unknown key `heartbeat：50`"."""
    if glued := _GLUED.search(message):
        return _no_space(glued[1])
    if glued := _GLUED_KEY.search(message):
        return _no_space_before(glued[1])
    sign = _STRAY.search(message)
    return _sign(sign[0]) if sign else None


def in_items(items: Iterable[object]) -> Slip | None:
    """The slip that made one item of several."""
    signs = (re.search("[，、]", item) for item in items if isinstance(item, str))
    return next((_sign(sign[0]) for sign in signs if sign), None)


def in_value(written: str, whole: bool) -> Slip | None:
    """The typographic quote of an unquoted value that is parted from its other half; or, where `whole`, of
    one that stands in quotes altogether.
    """
    opened, closed = written[:1] in ("“", "„", "«"), written[-1:] in ("”", "»")
    if opened and not re.search("[”»]", written):
        return _sign(written[0])
    if closed and ((opened and whole) or not re.search("[“„«]", written)):
        return _sign(written[-1])
    return None


def number(written: str, read: float) -> Slip:
    """A number that does not keep the way in which it is written, like 007."""
    return Slip("typed.number", {"text": written, "number": str(read)})


def _sign(sign: str, place: int | None = None) -> Slip:
    """A sign that is not YAML's, on the line at `place` (from 0)."""
    word, right = _SIGNS.get(sign, ("character", unicodedata.normalize("NFKC", sign)))
    kind = "typed.round" if sign in "（）" else "typed.key" if right == ":" else "typed.sign"
    return Slip(kind, {"sign": sign, "name": Part(f"typed.{word}"), "right": right}, _line(place))


def _no_space(key: str, place: int | None = None) -> Slip:
    return Slip("typed.space", {"key": key}, _line(place))


def _no_space_before(key: str, place: int | None = None) -> Slip:
    return Slip("typed.item", {"key": key}, _line(place))


def _unquoted(line: str, place: int) -> Slip | None:
    """The text on a line that YAML takes for something else, as its quotes are missing or end too early."""
    if found := _BRACE.match(line):
        return Slip("typed.brace", {"text": found[1]}, _line(place))
    if found := _ENDS.search(line):
        other = '"' if found[1] else "'"
        return Slip("typed.ends", {"text": found[3], "right": other}, _line(place))
    return None


def comment(text: str, line: int | None = None) -> Slip:
    """A comment that may have been meant as text."""
    shown = text if len(text) <= _SHOWN else text[:_SHOWN] + "…"
    return Slip("typed.comment", {"text": shown}, line)


def _line(place: int | None) -> int | None:
    return None if place is None else place + 1

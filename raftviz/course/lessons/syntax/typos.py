"""Detection of typos that change the meaning of YAML, to explain why a lesson failed to load.

Examples are punctuation from a Chinese keyboard or a word processor, and a missing space after a
colon. Each typo is reported with its line.
"""

import re
import unicodedata
from collections.abc import Iterable
from typing import Any

from raftviz.course.lessons.syntax.whitespace import structural_lines
from raftviz.errors import LessonError, Part
from raftviz.utils.immutable import Immutable

#: Keys whose values are free text or lists of it.
TEXT_KEYS = frozenset(
    ("title", "summary", "goal", "recap", "try", "say", "question", "why", "document", "paper", "notes", "sources",
     "text", "hints", "success")
)  # fmt: skip

#: Look-alike characters, each with its name (`typed.…` in the catalog) and the intended YAML
#: character.
_LOOKALIKES: dict[str, tuple[str, str]] = {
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
_WELL_FORMED = re.compile(r"\s*(?:- |[^\s#'\"][^:]*:(?:\s|$))")

#: A key with a value on its line, and a line that is YAML or a near miss, rather than a sentence.
_KEY_WITH_VALUE = re.compile(r"(\s*(?:- +)*)(\w+): +[^\s#\[{]")
_STRUCTURE = re.compile(r"\s*(?:[-#]|\W*[a-z\d][\w-]*['\"]?\s*(?:[:：\[{|>]|$))")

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
_MAX_COMMENT_LENGTH = 40

#: Text that starts with a placeholder such as {node1.term}, or that continues after its closing
#: quote.
_BRACE = re.compile(r"^\s*(?:- +)*(?:[A-Za-z][\w-]*:\s+)?(\{[\w.-]+\}|\[[^\[\]]*\])\s*[^\s#:]")
_ENDS = re.compile(rf"""{_BEGIN}(?:(')(?:''|[^'])*'|(")(?:\\.|[^"\\])*")\s*([^\s,:#\]}}]+)""")

#: Patterns for the input quoted in an error message. Quotes and bullets count only at its ends, and
#: punctuation between two Chinese characters is ordinary text.
_WIDE = "\u3400-\u9fff"
_FULL = "：，、【】［］〔〕｛｝０-９Ａ-Ｚａ-ｚ"
_STRAY = (  # Wide character ranges compile slowly, so `re` compiles this pattern on first use.
    rf"(?<=['`])[“‘„«]|(?<=['`])[－–—•·●▪◦](?=\s)|(?<=['`])（|[”’»](?=['`])"
    rf"|(?<![{_WIDE}])[{_FULL}]|[{_FULL}](?![{_WIDE}])"
)
_GLUED = re.compile(r"[`'{]([A-Za-z][\w-]*):(?![\s/])")
_GLUED_KEY = re.compile(
    r"(?:unknown key|unknown command|there is no command) [`']-([A-Za-z][\w-]*)[`']"
)

#: A comment that may have been intended as text: one space precedes the #, or none follows it.
COMMENT = re.compile(r"(?<=\S) (#.*)|(?<=\S)\s+(#[^\s#].*)")


class Typo(Immutable):
    """A detected typo: its error kind, its message parameters and its line, if known."""

    kind: str
    params: dict[str, Any]
    line: int | None = None

    def find_line(self, text: str, first: int) -> int:
        """Return the number of the line in `text` that has this typo, searching from line `first`.

        Return `first` if there is no such line.
        """
        key = self.params.get("key")
        wanted: str = self.params.get("sign") or (f"{key}:" if key else "")
        lines = text.split("\n")[first - 1 :] if wanted else []
        return next((first + i for i, line in enumerate(lines) if wanted in line), first)

    def error(self, file: str, line: int | None) -> LessonError:
        """Build a LessonError for the typo, using `line` if the typo has no line of its own."""
        return LessonError(kind=self.kind, file=file, line=self.line or line, **self.params)


def find_in_text(text: str, first: int, last: int) -> Typo | None:
    """Return the typo behind a YAML syntax error in the 1-based lines `first` to `last`, or None."""
    lines = text.split("\n")
    read = [index for index, line in structural_lines(lines) if line.strip() and index < last]
    around: list[int] = []
    if last - 1 in read and (typo := _quoting_typo(lines[last - 1], last - 1)):
        return typo
    for index in reversed(read):
        line = lines[index]
        if found := _KEY.match(line):
            return (
                _no_space(found[1], index) if found[2] == ":" else _lookalike_typo(found[2], index)
            )
        if found := _ITEM.match(line):
            return _lookalike_typo(found[1], index)
        if found := _GLUED_ITEM.match(line):
            return _no_space_before(found[1], index)
        around.append(index)
        if index < first - 1 and _WELL_FORMED.match(line):
            break  # Everything before a well-formed line has been parsed.
    for index in around:
        if index < first - 1:
            continue
        if found := _AROUND.search(lines[index]):
            return _lookalike_typo(found[1] or found[2], index)
        bare = _QUOTED.sub(lambda quoted: " " * len(quoted[0]), lines[index])
        if found := _OPENING.search(bare) or _INSIDE.search(bare):
            return _lookalike_typo(found[1], index)
    for index in around:
        if found := COMMENT.search(_QUOTED_ONLY.sub("", lines[index])):
            return comment_typo(found[1] or found[2], index + 1)
    return None


def find_fence(text: str) -> Typo | None:
    """Detect a code fence that prose before or after it kept from being removed."""
    fences = (index for index, line in enumerate(text.split("\n")) if line.startswith("```"))
    return next((Typo("typed.fence", {}, _line(index)) for index in fences), None)


def find_unindented(text: str, last: int) -> Typo | None:
    """Detect a line of text that is not indented under its key. Return a Typo or None.

    YAML notices it on that line or the next, which is the 1-based line `last`.
    """
    lines = [each for each in structural_lines(text.split("\n")[:last]) if each[1].strip()]
    key, column = None, 0
    for index, line in lines:
        if key and len(line) - len(line.lstrip()) > column:
            continue
        if key and (index, line) in lines[-2:] and not _STRUCTURE.match(line):
            return Typo("typed.indent", {"key": key}, _line(index))
        found = _KEY_WITH_VALUE.match(line)
        key, column = (found[2], found.end(1)) if found and found[2] in TEXT_KEYS else (None, 0)
    return None


def find_in_error(message: str) -> Typo | None:
    """Detect a missing space or look-alike character in the input that an error message quotes.

    An example is "unknown key `heartbeat：50`". Return a Typo or None.
    """
    if glued := _GLUED.search(message):
        return _no_space(glued[1])
    if glued := _GLUED_KEY.search(message):
        return _no_space_before(glued[1])
    char = re.search(_STRAY, message)
    return _lookalike_typo(char[0]) if char else None


def find_in_items(items: Iterable[object]) -> Typo | None:
    """Detect a Chinese comma that merged several YAML list items. Return a Typo or None."""
    matches = (re.search("[，、]", item) for item in items if isinstance(item, str))
    return next((_lookalike_typo(char[0]) for char in matches if char), None)


def find_in_choice(choice: object) -> Typo | None:
    """Detect a colon that turned a question's choice into a mapping. Return a Typo or None."""
    if isinstance(choice, dict) and len(choice) == 1:
        return Typo("typed.choice", {"text": next(iter(choice))})
    return None


def find_in_value(written: str, whole: bool) -> Typo | None:
    """Detect an unmatched typographic quote around an unquoted YAML value. Return a Typo or None.

    If `whole` is true, also report a value that is enclosed in typographic quotes.
    """
    opened, closed = written[:1] in ("“", "„", "«"), written[-1:] in ("”", "»")
    if opened and not re.search("[”»]", written):
        return _lookalike_typo(written[0])
    if closed and ((opened and whole) or not re.search("[“„«]", written)):
        return _lookalike_typo(written[-1])
    return None


def number_typo(written: str, read: float) -> Typo:
    """Return a Typo that reports a YAML number whose spelling is lost in parsing, such as 007."""
    return Typo("typed.number", {"text": written, "number": str(read)})


def _lookalike_typo(char: str, index: int | None = None) -> Typo:
    """Return a Typo that reports `char` as a look-alike of an ASCII character.

    `index` is the 0-based line on which it appears, if known.
    """
    word, intended = _LOOKALIKES.get(char, ("character", unicodedata.normalize("NFKC", char)))
    kind = "typed.round" if char in "（）" else "typed.key" if intended == ":" else "typed.sign"
    return Typo(
        kind, {"sign": char, "name": Part(f"typed.{word}"), "right": intended}, _line(index)
    )


def _no_space(key: str, index: int | None = None) -> Typo:
    return Typo("typed.space", {"key": key}, _line(index))


def _no_space_before(key: str, index: int | None = None) -> Typo:
    return Typo("typed.item", {"key": key}, _line(index))


def _quoting_typo(line: str, index: int) -> Typo | None:
    """Detect missing or prematurely closed quotes on a YAML line. Return a Typo or None."""
    if found := _BRACE.match(line):
        return Typo("typed.brace", {"text": found[1]}, _line(index))
    if found := _ENDS.search(line):
        other = '"' if found[1] else "'"
        return Typo("typed.ends", {"text": found[3], "right": other}, _line(index))
    return None


def comment_typo(text: str, line: int | None = None) -> Typo:
    """Return a Typo that reports a YAML comment which may have been intended as text."""
    shown = text if len(text) <= _MAX_COMMENT_LENGTH else text[:_MAX_COMMENT_LENGTH] + "…"
    return Typo("typed.comment", {"text": shown}, line)


def _line(index: int | None) -> int | None:
    return None if index is None else index + 1

"""Lessons as people type them: what YAML minds and no reader can see is put right, line by line.

Tabs, the blanks of web pages and Chinese keyboards, and the fence around an example that was copied are
blanks to whoever types them; YAML refuses them, or takes them for text. Nothing else is changed, and
every line keeps its number.
"""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Iterator

from raftviz.utils.files import unfenced

#: Blanks that look like spaces, and what they are as wide as; nothing is seen of the last ones.
_BLANKS = str.maketrans(
    {"\u00a0": " ", "\u2007": " ", "\u2009": " ", "\u202f": " ", "\u3000": "  "}
    | dict.fromkeys("\u200b\u2060\ufeff", "")
)
#: Ends of lines to some readers of YAML, and to nobody who types.
_BREAKS = str.maketrans(dict.fromkeys("\x0b\x0c\x85\u2028\u2029", " "))

#: A letter and its accents, which macOS stores apart.
_ACCENTED = re.compile("[A-Za-z][\u0300-\u036f]+")
_GAP = r"[\s\u200b\u2060\ufeff]"
_INDENT = re.compile(rf"{_GAP}*")
#: What a blank may follow that is no part of a text: a key, or a sign that opens or parts a list.
_BEFORE_GAP = re.compile(
    rf"(^(?:-\ +)*[\"']?[A-Za-z][\w-]*[\"']?:|[\[{{,]{_GAP}*[A-Za-z][\w-]*:|[\[{{,]|^-)"
    rf"(?=\ *[^\S\ ]|\ *[\u200b\u2060\ufeff]){_GAP}+"
)
_BLOCK = re.compile(r"(?:^|[\s:])[|>][-+\d]*\s*(?:\s#.*)?$")
_TAB_WIDTH = "  "


def tidy(text: str) -> str:
    """The text with plain spaces where whoever typed it sees blanks. Tabs indent where spaces never do."""
    text = _ACCENTED.sub(lambda letter: unicodedata.normalize("NFC", letter[0]), text)
    lines = unfenced(text.translate(_BREAKS)).split("\n")
    indents = [line[0] for line in lines if line[:1] in (" ", "\t") and line.strip()]
    if indents and " " not in indents:
        lines = [_spaced(line) for line in lines]
    for place, line in structure(lines):
        indent = _INDENT.match(line)
        assert indent
        rest = line[indent.end() :].rstrip().replace("\t", " ")
        lines[place] = rest and indent[0].translate(_BLANKS) + _BEFORE_GAP.sub(r"\1 ", rest)
    return "\n".join(lines)


def structure(lines: list[str]) -> Iterator[tuple[int, str]]:
    """The lines that are YAML, by their places: not those of texts that begin with | or >."""
    inside: int | None = None
    for place, line in enumerate(lines):
        column = len(line) - len(line.lstrip())
        if inside is not None and (not line.strip() or column > inside):
            continue
        yield place, line
        dashes = re.match(r"\s*(?:- +)*", line)
        inside = dashes.end() if dashes and _BLOCK.search(line) else None


def _spaced(line: str) -> str:
    rest = line.lstrip("\t")
    return _TAB_WIDTH * (len(line) - len(rest)) + rest

"""Scripts without what only people read: comments, types and indentation, which are a third of ours."""

from __future__ import annotations

import re

_DOC_COMMENT = re.compile(rb"^[ \t]*/\*\*(?:[^*]|\*(?!/))*\*/[ \t]*$", re.MULTILINE)
"""A comment that has its lines for itself. No text of ours holds such lines: a test looks."""

_COMMENT = re.compile(rb"^[ \t]*//.*$", re.MULTILINE)

_INDENTATION = re.compile(rb"^[ \t]+", re.MULTILINE)

INLINE_TYPE = re.compile(r"/\*\*((?:[^*\n]|\*(?!/))*)\*/ ?")
"""A type within a line of code. No text of ours looks like one: a test looks."""

_GOES_ON = re.compile(r"^(?!.*//).*(?:[(\[]|(?<!\}),)$")
"""A line after which a break means nothing; each module still begins on a line of its own."""


def lean(script: bytes) -> bytes:
    """Return a script without indentation and without the comments that have lines for themselves; all
    other lines keep their numbers.
    """
    bare = _DOC_COMMENT.sub(lambda comment: b"\n" * comment[0].count(b"\n"), script)
    return _INDENTATION.sub(b"", _COMMENT.sub(b"", bare))


def dense(script: str) -> str:
    """Return a lean script without types and without line breaks that mean nothing: nobody needs the line
    numbers of a bundle.
    """
    lines = [line for line in INLINE_TYPE.sub("", script).splitlines() if line]
    return "".join(line if _GOES_ON.match(line) else f"{line}\n" for line in lines)

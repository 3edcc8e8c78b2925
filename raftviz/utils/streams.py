"""The encoding of standard output and standard error."""

from __future__ import annotations

import io
import os
import sys

_SAMPLE = "“§→节点"
"""Characters from raftviz's output that Western code pages lack, in part or entirely."""


def configure_output() -> None:
    """Switch to UTF-8 where the default encoding would lose text, and never fail on a character.

    PYTHONIOENCODING takes precedence.
    """
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, io.TextIOWrapper):
            switch = _needs_utf8(stream) and not os.environ.get("PYTHONIOENCODING")
            stream.reconfigure(encoding="utf-8" if switch else None, errors="replace")


def _needs_utf8(stream: io.TextIOWrapper) -> bool:
    if stream.isatty():
        # A terminal can show only its own encoding, but ASCII usually means that no locale is set.
        return stream.encoding.lower() == "ascii"
    # Windows encodes pipes and files in the system's code page. Keep one that covers Chinese,
    # because the programs on such a system expect it.
    return "?" in _SAMPLE.encode(stream.encoding, "replace").decode(stream.encoding)

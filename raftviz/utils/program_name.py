"""The name by which the command line was called: hints repeat it, so that they can be copied."""

from __future__ import annotations

import sys
from pathlib import Path


def program_name() -> str:
    """Return `raftviz` for the installed command, `python -m raftviz` otherwise."""
    return "raftviz" if Path(sys.argv[0]).stem.lower() == "raftviz" else "python -m raftviz"

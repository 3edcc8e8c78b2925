"""Which modules a script needs: what each says that it imports, at once or later."""

from __future__ import annotations

import os
import re
from pathlib import Path

_IMPORT = re.compile(
    r"""^(?:import\s*|(?:import|export)\s[^'"();]*?\bfrom\s*)['"](\.{1,2}/[^'"]+)['"]""",
    re.MULTILINE,
)

LATER = re.compile(r"""(?<![{<|.\w])import\(['"](\.{1,2}/[^'"]+\.js)['"]\)(?!\.(?!then\())""")
"""A module that is loaded when it is asked for; not the name of a type."""


def imports(static: Path, entry: str, *, later: bool = False) -> list[str]:
    """Return all modules that `js/<entry>` needs, itself first, as paths below the static folder; with
    `later` also those that it may load later.
    """
    root = static.resolve()
    found: dict[str, None] = {}
    met: set[str] = set()
    rest = [root / "js" / entry]
    while rest:
        file = rest.pop(0)
        if not file.is_file() or not file.is_relative_to(root):
            continue
        name = file.relative_to(root).as_posix()
        if name in found:
            continue
        found[name] = None
        source = file.read_text(encoding="utf-8")
        named = _IMPORT.findall(source) + (LATER.findall(source) if later else [])
        there = {os.path.normpath(file.parent / path): None for path in named}
        rest.extend(Path(path).resolve() for path in there if path not in met)
        met.update(there)
    return list(found)


def vendored_at_once(static: Path, entry: str) -> list[str]:
    """Return the vendored files that `js/<entry>` needs at once, as paths below the static folder."""
    return [name for name in imports(static, entry) if name.startswith("vendor/")]

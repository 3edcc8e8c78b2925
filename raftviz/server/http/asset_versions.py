"""The versions of vendored files: part of their addresses, so that a browser which keeps one for a year never
takes it for the next.
"""

from __future__ import annotations

import hashlib
import posixpath
import re
from pathlib import Path

_URL = re.compile(r"""url\((['"])([^'":?]+)\1\)""")
_DIGITS = 12


def state_of(path: Path) -> tuple[int, int] | None:
    """When a file was written last and how long it is; None where it is not there."""
    try:
        found = path.stat()
    except OSError:
        return None
    return found.st_mtime_ns, found.st_size


class AssetVersions:
    """What lies in `vendor` below a static folder, each known by its content."""

    def __init__(self, static: Path) -> None:
        self._static = static
        self._known: dict[str, tuple[object, str]] = {}

    def of(self, name: str) -> str:
        """Return the version of a file by its path below the static folder; "" for one that is not vendored."""
        path = self._static / name
        if not name.startswith("vendor/") or ".." in name:
            return ""
        state = state_of(path)
        if state is None or not path.is_file():
            return ""
        if name.endswith(".css"):
            return _digest(self.sheet(name).encode())
        if self._known.get(name, (None, ""))[0] != state:
            self._known[name] = state, _digest(path.read_bytes())
        return self._known[name][1]

    def named(self, name: str) -> str:
        """Return the path with its version, as an address has it."""
        version = self.of(name)
        return f"{name}?v={version}" if version else name

    def sheet(self, name: str) -> str:
        """Return a vendored style sheet that names its files with their versions."""
        folder = posixpath.dirname(name)

        def named(found: re.Match[str]) -> str:
            version = self.of(posixpath.join(folder, found[2]))
            return f'url("{found[2]}?v={version}")' if version else found[0]

        return _URL.sub(named, (self._static / name).read_text("utf-8"))


def _digest(content: bytes) -> str:
    return hashlib.sha256(content).hexdigest()[:_DIGITS]

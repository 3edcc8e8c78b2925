"""File modes that keep other accounts out, even of a data folder that they may enter."""

import stat
from contextlib import suppress
from pathlib import Path


def make_database_private(path: str | Path) -> None:
    """Create or restrict an SQLite file, before SQLite opens it. Raises OSError.

    SQLite gives a new log or journal the file's mode, but leaves that of a crash as it is.
    """
    with suppress(FileExistsError):
        Path(path).touch(mode=0o600, exist_ok=False)
    for suffix in ("", "-wal", "-journal"):
        with suppress(FileNotFoundError):
            restrict_to_owner(Path(f"{path}{suffix}"))


def restrict_to_owner(path: Path) -> None:
    """Remove all access to a file or folder except its owner's. Raises OSError."""
    mode = path.stat().st_mode
    if mode & (stat.S_IRWXG | stat.S_IRWXO):
        path.chmod(mode & stat.S_IRWXU)

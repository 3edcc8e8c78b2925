"""Downloads, bytecode, engines and practice questions that builds share, in the user's cache folder.

The cache only saves time. An entry that is damaged counts as missing, and one that cannot be
written is left out.
"""

import hashlib
import sys
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path

from platformdirs import user_cache_path

from raftviz.errors import Error
from raftviz.utils import files

_CHECKSUM_BYTES = hashlib.sha256().digest_size


def read(name: str, key: bytes = b"") -> bytes | None:
    """Return the entry `name`, or None if it is missing, damaged or written with another `key`."""
    try:
        stored = _path(name).read_bytes()
    except OSError:
        return None
    checksum, content = stored[:_CHECKSUM_BYTES], stored[_CHECKSUM_BYTES:]
    return content if _checksum(key, content) == checksum else None


def write(name: str, content: bytes, key: bytes = b"") -> None:
    """Store `content` as the entry `name`, with a checksum that reveals an interrupted write.

    `key` is a digest of the content's inputs. A new key replaces the entry, so the cache does not
    grow with each change.
    """
    path = _path(name)
    with suppress(OSError, Error):
        path.parent.mkdir(parents=True, exist_ok=True)
        files.write_all({str(path): _checksum(key, content) + content}, force=True)


@contextmanager
def lock(name: str) -> Iterator[None]:
    """Wait until no other process is building the entry `name`, and make the others wait.

    Where the cache cannot be locked, each process builds the entry for itself.
    """
    with ExitStack() as stack:
        if sys.platform != "win32":
            import fcntl

            path = _path(f"{name}.lock")
            with suppress(OSError):
                path.parent.mkdir(parents=True, exist_ok=True)
                fcntl.flock(stack.enter_context(path.open("w")), fcntl.LOCK_EX)
        yield


def _checksum(key: bytes, content: bytes) -> bytes:
    return hashlib.sha256(key + content).digest()


def _path(name: str) -> Path:
    return user_cache_path("raftviz", appauthor=False) / "site" / name

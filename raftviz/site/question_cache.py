"""The packs of practice questions that earlier builds generated, which take most of a build's time.

Packs are valid only for the code that generated them. They do not depend on any lesson.
"""

import hashlib
import importlib.metadata
import sys
from collections.abc import Iterable, Iterator, Mapping

import msgspec

from raftviz.server.core import disk_cache
from raftviz.server.core.sources import SourceFile, source_files
from raftviz.site.bundles import ROOM_LIBRARIES
from raftviz.site.questions import Batch, Packed


def generator_files() -> Iterator[SourceFile]:
    """Yield the files on which questions may depend: the whole package, except its lessons."""
    for file in source_files():
        name = file.in_checkout
        is_lesson = name.startswith("raftviz/course/lessons/") and name.endswith(".yaml")
        if name.startswith("raftviz/") and not is_lesson:
            yield file


def _generator_digest() -> bytes:
    """Return a hash of `generator_files`, and of the versions of Python and the libraries."""
    versions = [sys.version, *map(importlib.metadata.version, ("msgspec", *ROOM_LIBRARIES))]
    digest = hashlib.sha256(repr(versions).encode())
    for file in generator_files():
        digest.update(file.in_checkout.encode() + hashlib.sha256(file.path.read_bytes()).digest())
    return digest.digest()


_KEY = _generator_digest()
"""The digest of the code that this process runs, even if an upgrade replaces the files later."""


def read_packs(batches: Iterable[Batch]) -> dict[Batch, Packed]:
    """Return the packs of those `batches` that the cache has."""
    return {
        batch: msgspec.msgpack.decode(content, type=Packed)
        for batch in batches
        if (content := disk_cache.read(_entry(batch), _KEY))
    }


def write_packs(generated: Mapping[Batch, Packed]) -> None:
    """Store new packs, unless the code has changed, so that a worker may have run either version."""
    if generated and _generator_digest() == _KEY:
        for batch, packed in generated.items():
            disk_cache.write(_entry(batch), msgspec.msgpack.encode(packed), _KEY)


def _entry(batch: Batch) -> str:
    return f"questions/{batch.kind.id}-{batch.version}-{batch.size}"

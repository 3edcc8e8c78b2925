"""Lecture files that have the engine. The fixture `lecture_engine` builds it."""

import base64
import gzip
import io
import json
import os
import re
import zlib
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from unittest import mock

from raftviz.cli import main


def write_live_file(path: Path, engine: str, *arguments: str) -> Path:
    """Run `raftviz export` with `arguments`, and return the file, which ends with `engine`."""
    with mock.patch.dict(os.environ, RAFTVIZ_ENGINE="yes"):
        assert main(["export", *arguments, "-o", str(path)]) == 0
    assert engine.rstrip() in path.read_text("utf-8")
    return path


def iter_decompressed(content: bytes) -> Iterator[bytes]:
    """Yield `content`, and everything that it holds in compressed form, at any depth."""
    yield content
    for encoded in re.findall(rb'(?:>|data-engine-part=")([A-Za-z0-9+/]{100,}={0,2})[<"]', content):
        part = base64.b64decode(encoded)
        with suppress(zlib.error):  # The worker's script is not compressed.
            part = zlib.decompress(part, wbits=32 + zlib.MAX_WBITS)  # zlib or gzip
        yield from iter_decompressed(part)


def engine_bundles(engine: str) -> list[bytes]:
    """Return the gzipped bundles in an engine's markup: the runtime, and the room code."""
    _, *bundles = re.findall(r'data-engine-part="([^"]*)"', engine)
    return [base64.b64decode(each) for each in bundles]


def bundle_files(bundle: bytes) -> dict[str, bytes]:
    """Return the files of a gzipped bundle by path."""
    stream = io.BytesIO(gzip.decompress(bundle))
    return {path: stream.read(size) for path, size in json.loads(stream.readline())}

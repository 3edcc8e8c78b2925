"""Lecture files that have the engine. The fixture `lecture_engine` builds it."""

import os
from pathlib import Path
from unittest import mock

from raftviz.cli import main


def write_live_file(path: Path, engine: str, *arguments: str) -> Path:
    """Run `raftviz export` with `arguments`, and return the file, which ends with `engine`."""
    with mock.patch.dict(os.environ, RAFTVIZ_ENGINE="yes"):
        assert main(["export", *arguments, "-o", str(path)]) == 0
    assert engine.rstrip() in path.read_text("utf-8")
    return path

"""The engine's importer, which finds modules in a bundle and their data files beside it."""

import importlib
import importlib.resources
import importlib.util
import json
import marshal
import os
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

from raftviz.site.bundle_importer import add_bundle

HEADER = importlib.util.MAGIC_NUMBER + bytes(12)
BUNDLES = [
    {"bundled/__init__.pyc": "", "bundled/first.pyc": "VALUE = 1"},
    {"bundled/second.pyc": "from .first import VALUE"},
]


@pytest.fixture
def root(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Path]:
    """Add the bundles under one file name, as the engine does."""
    monkeypatch.setattr(sys, "meta_path", list(sys.meta_path))
    for sources in BUNDLES:
        content, places = b"The index\n", {}
        for path, source in sources.items():
            bytecode = HEADER + marshal.dumps(compile(source, path, "exec"))
            places[path] = [len(content), len(bytecode)]
            content += bytecode
        (tmp_path / "bundle").write_bytes(content)
        add_bundle(str(tmp_path), str(tmp_path / "bundle"), json.dumps(places))
    yield tmp_path
    for finder in sys.meta_path[: len(BUNDLES)]:
        os.close(finder._descriptor)
    for name in ("bundled", "bundled.first", "bundled.second"):
        sys.modules.pop(name, None)


def test_module_of_a_later_bundle_imports_from_an_earlier_one(root: Path) -> None:
    module = importlib.import_module("bundled.second")
    assert (module.VALUE, module.__file__) == (1, f"{root}/bundled/second.pyc")
    assert importlib.util.find_spec("bundled.missing") is None


def test_package_finds_its_data_files(root: Path) -> None:
    (root / "bundled").mkdir()
    (root / "bundled/data.txt").write_bytes(b"data")
    assert importlib.resources.read_binary("bundled", "data.txt") == b"data"
    assert sys.modules["bundled"].__loader__.get_data(f"{root}/bundled/data.txt") == b"data"

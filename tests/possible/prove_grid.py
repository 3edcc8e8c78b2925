"""A generated grid is read as it is meant, and is rejected only if no release could read it."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from bench.comparison.versions import unpack
from tests.conventions.files import ROOT
from tests.possible.typed_grids import assert_read_or_rejected, read, type_grid
from tests.prove_release import RELEASE_0_5

RELEASE_0_6 = "ee55a61a"
READER = """
import json, sys
from raftviz import Error
from raftviz.simulation.grid import format_grid, parse_grid

for text, protocol, *_ in json.load(open(sys.argv[1])):
    try:
        print(json.dumps(format_grid(parse_grid(text, protocol))))
    except Error:
        print("null")
"""


@pytest.mark.parametrize("release", [RELEASE_0_5, RELEASE_0_6])
def test_grids_that_a_release_read_correctly_read_the_same(release: str, tmp_path: Path) -> None:
    grids = [type_grid(seed) for seed in range(20_000)]
    path = tmp_path / "grids.json"
    path.write_text(json.dumps(grids), "utf-8")
    output = unpack(ROOT, release, tmp_path).python("-c", READER, str(path))
    for grid, old in zip(grids, map(json.loads, output.splitlines()), strict=True):
        assert_read_or_rejected(grid)
        if old and old == grid.read:
            assert read(grid.text, grid.protocol) == old, grid.text

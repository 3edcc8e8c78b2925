"""The sandbox's suggestions tell the whole story, whatever the seed."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]


@pytest.mark.integration
@pytest.mark.sweep
@pytest.mark.parametrize("seeds", ["5", "50"])
def test_story_ends_with_the_lost_write(seeds):
    path = os.pathsep.join([str(Path(sys.executable).parent), os.environ["PATH"]])
    subprocess.run(
        ["node", "--import", "./tests/js/english.js", "tests/js/views/story/story.test.js"],
        cwd=ROOT,
        env={**os.environ, "PATH": path, "STORY_SEEDS": seeds},
        check=True,
    )

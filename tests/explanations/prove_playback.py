"""The strip, the side labels and *Why?* stay true while sequences of a sandbox's buttons play.

Run this after you change the strip, the side labels, the *Why?* panel or the pace of playback. It needs
Node, which runs the sequences in tests/js/playback, at a constant speed and at *Narrated*.
"""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

import pytest

from tests.seeds import batches, seed_count

SHORT_CASE = "test_words_stay_true_during_playback[0..0-constant]"


ROOT = Path(__file__).parents[2]
SEQUENCES = seed_count(500)
BATCH = 100


@pytest.mark.parametrize("speed", ["constant", "narrated"])
@pytest.mark.parametrize("seeds", batches(SEQUENCES, BATCH))
def test_words_stay_true_during_playback(seeds, speed):
    script = ["--import", "./tests/js/english.js", "tests/js/playback/campaign.js"]
    path = os.pathsep.join([str(Path(sys.executable).parent), os.environ["PATH"]])
    done = subprocess.run(
        ["node", "--min-semi-space-size=64", *script, str(seeds.start), str(seeds.stop), speed],
        cwd=ROOT,
        env=os.environ | {"PATH": path},
        capture_output=True,
        encoding="utf-8",
        check=False,
    )
    print(done.stdout)
    assert done.returncode == 0, done.stdout + done.stderr

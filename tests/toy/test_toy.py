"""A protocol needs only its own folder and one line of registration."""

import subprocess
import sys

import pytest

from raftviz.simulation import PROTOCOLS
from tests.toy import FOLDER, ROOT, toy_environment


@pytest.mark.slow
def test_the_toy_protocol_works_once_it_is_registered() -> None:
    assert "toy" not in PROTOCOLS
    options = ["-q", "-n", "0", "-p", "no:cacheprovider"]
    command = [sys.executable, "-m", "pytest", *options, FOLDER / "cases.py"]
    done = subprocess.run(
        command, cwd=ROOT, env=toy_environment(), capture_output=True, text=True, check=False
    )
    assert done.returncode == 0, done.stdout + done.stderr

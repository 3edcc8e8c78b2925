"""What all tests share: where the repository is, and the browser to test with."""

from __future__ import annotations

import gc
import os
import signal
import tempfile
from pathlib import Path

import pytest
from find_browser import CHROME, FIREFOX, FLAGS, Kind, NoBrowserError, find_browser
from hypothesis import settings

ROOT = Path(__file__).resolve().parent.parent

# Servers that tests start keep their rooms here, and not with those of whoever runs the tests.
_DATA = tempfile.TemporaryDirectory(prefix="raftviz-tests-", ignore_cleanup_errors=True)
os.environ["RAFTVIZ_DATA"] = _DATA.name

# Commands speak the system's language: here it is the same for everyone.
os.environ["LC_ALL"] = "C.UTF-8"

# A shell that starts the tests in the background has Ctrl-C ignored, and so would all that the tests start and end.
signal.signal(signal.SIGINT, signal.default_int_handler)

# Runs make few cycles: to look for them as often as Python does by itself would take a fifth of the time.
gc.set_threshold(20_000, 20, 20)

# The same examples every time, and no time limit for one of them: machines differ.
settings.register_profile("raftviz", deadline=None, derandomize=True, print_blob=True)
settings.load_profile("raftviz")


DEAREST = {"browser", "explore", "trace", "docs"}
"""Folders and files whose tests take long."""


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Begin with the dearest files: the many small ones after them fill both workers to the end."""
    items.sort(key=lambda item: DEAREST.isdisjoint(item.path.parts))


@pytest.fixture(scope="session")
def root() -> Path:
    """Return the repository's folder."""
    return ROOT


def _found(kind: Kind) -> str:
    """Return the path of an installed browser; without one the test fails and says why."""
    try:
        return find_browser(kind)
    except NoBrowserError as error:
        pytest.fail(str(error), pytrace=False)


@pytest.fixture(scope="session")
def chrome() -> str:
    """Return the path of an installed Chrome, Chromium or Edge."""
    return _found(CHROME)


@pytest.fixture(scope="session")
def firefox() -> str:
    """Return the path of an installed Firefox."""
    return _found(FIREFOX)


@pytest.fixture(scope="session")
def chrome_flags() -> list[str]:
    """Return the arguments to start the browser with, to be given to Playwright's ``launch(args=...)``."""
    return list(FLAGS)

"""The one site that the tests build, and an empty cache for other builds."""

import fcntl
import os
from collections.abc import Iterator
from pathlib import Path

import pytest

from raftviz.server.core import disk_cache
from raftviz.site.build import build_site
from tests.site_tests.hosting import BASE, HostedSite, host

RENDERED_IDS = ("election", "partition", "elect-node3", "two-leaders", "grant-the-vote")
"""The lessons and challenges that get pages. prove_build.py builds all of them."""


@pytest.fixture(scope="module")
def built_site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[HostedSite]:
    """Yield the site on the module's own server. All workers share its files, so do not edit them."""
    shared = tmp_path_factory.getbasetemp()
    if "PYTEST_XDIST_WORKER" in os.environ:
        shared = shared.parent
    with host(shared / "built-site") as site:
        with (shared / "built-site.lock").open("w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            if not (site.folder / "index.html").exists():
                build_site(site.folder, base=BASE, questions=1, only=RENDERED_IDS)
        yield site


@pytest.fixture
def cache_folder(tmp_path_factory: pytest.TempPathFactory, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Give a test a cache of its own, whose folder does not exist yet."""
    folder = tmp_path_factory.mktemp("home") / "cache"
    monkeypatch.setattr(disk_cache, "user_cache_path", lambda *_, **__: folder)
    return folder

"""The one site that the tests build. Use it from a single file, or each xdist worker builds its own."""

from __future__ import annotations

from collections.abc import Iterator

import pytest

from raftviz.site.build import build_site
from tests.site_tests.hosting import BASE, HostedSite, host

RENDERED_IDS = ("election", "partition", "elect-node3", "two-leaders", "grant-the-vote")
"""The lessons and challenges that get pages. prove_build.py builds all of them."""


@pytest.fixture(scope="session")
def built_site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[HostedSite]:
    with host(tmp_path_factory.mktemp("site")) as site:
        build_site(site.folder, base=BASE, questions=1, only=RENDERED_IDS)
        yield site

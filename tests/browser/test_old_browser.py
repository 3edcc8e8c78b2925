"""The notice that a browser which is too old gets on every kind of page."""

from collections.abc import Callable
from pathlib import Path

import pytest
from playwright.sync_api import BrowserContext

from raftviz.cli import main
from tests.browser.old_browser import expect_notice, open_in_old_browser
from tests.campaigns import sweep
from tests.server.process import Server

Context = Callable[..., BrowserContext]


@pytest.mark.parametrize(
    ("path", "is_readable"),
    sweep(
        ("/lesson/partition", False),
        ("/", False),
        ("/lesson/partition?step=3&lang=zh", False),
        ("/sandbox", False),
        ("/embed?lesson=election", False),
        ("/possible?logs=S1:1,1,2;S2:1,1;S3:1", False),
        ("/docs/", True),
        ("/glossary?lang=zh", True),
        ("/nowhere", True),
    ),
)
def test_served_page_names_the_versions_that_work(
    context: Context, server: Server, path: str, is_readable: bool
) -> None:
    page = open_in_old_browser(context, server.url + path)
    expect_notice(page, "zh" if "lang=zh" in path else "en", is_readable)


def test_notice_outlasts_the_pages_own_scripts(context: Context, server: Server) -> None:
    page = open_in_old_browser(context, f"{server.url}/lesson/election")
    page.evaluate("document.body.innerHTML = '<p>The server is not responding.</p>'")
    expect_notice(page)


@pytest.mark.parametrize("feature", ["Array.prototype.toSorted", "CSS.registerProperty"])
def test_old_chrome_and_firefox_are_detected(
    context: Context, server: Server, feature: str
) -> None:
    expect_notice(open_in_old_browser(context, f"{server.url}/lesson/election", feature))


def test_exported_page_names_the_versions_that_work(context: Context, tmp_path: Path) -> None:
    file = tmp_path / "election.html"
    assert main(["export", "election", "-o", str(file)]) == 0
    expect_notice(open_in_old_browser(context, file.as_uri()), is_readable=True)

"""Fixtures for browser tests: a real server, a real browser, and pages that show a room."""

import contextlib
import re
from collections import defaultdict
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import (
    Browser,
    BrowserContext,
    ConsoleMessage,
    Page,
)

from tests.browser.bundles import fresh_bundles  # noqa: F401 (an autouse fixture)
from tests.browser.firefox import Firefox
from tests.browser.pool import PAGE_OPTIONS, REUSABLE, PooledContext, create_context
from tests.browser.proxy import Proxy
from tests.browser.room import Room
from tests.browser.webkit import WebKit
from tests.server.log_report import pytest_runtest_makereport, pytest_runtest_setup  # noqa: F401
from tests.server.process import Server

FIRST_PORT = 5220
EXPECTED_CONSOLE_ERRORS = re.compile(
    "WebSocket|was preloaded using link preload"
    "|ERR_(CONNECTION_(REFUSED|RESET)|EMPTY_RESPONSE|SOCKET_NOT_CONNECTED)"
    r"|status of 400 .*/socket\.io/\?.*&sid="
)
"""Console messages caused by a stopped server, an expired polling session or a busy machine."""


@pytest.fixture(scope="session")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Server]:
    server = Server(port=FIRST_PORT, RAFTVIZ_DATA=str(tmp_path_factory.mktemp("rooms")))
    yield server
    server.stop()


@pytest.fixture(scope="session")
def context_pool() -> defaultdict[frozenset[Any], list[PooledContext]]:
    """Return the idle reusable contexts, keyed by their options."""
    return defaultdict(list)


@pytest.fixture(scope="session")
def console_errors() -> list[str]:
    """Return the errors and warnings that the current test's pages have logged."""
    return []


@pytest.fixture(params=["firefox", "webkit"])
def window(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[Firefox | WebKit]:
    """Yield a window of each browser that Playwright does not drive."""
    is_firefox = request.param == "firefox"
    opened = Firefox(request.getfixturevalue("firefox")) if is_firefox else WebKit(tmp_path / "log")
    with contextlib.closing(opened):
        if isinstance(opened, WebKit):
            opened.start()
        yield opened


@pytest.fixture
def start_server() -> Iterator[Callable[..., Server]]:
    """Return a factory for servers that belong to one test and are stopped after it."""
    started: list[Server] = []

    def start(**options: Any) -> Server:
        started.append(Server(**options))
        return started[-1]

    yield start
    for server in started:
        server.stop()


@pytest.fixture
def context(
    browser: Browser,
    server: Server,
    context_pool: defaultdict[frozenset[Any], list[PooledContext]],
    console_errors: list[str],
    request: pytest.FixtureRequest,
    start_server: Callable[..., Server],  # Torn down later, so no page sees its server stop.
) -> Iterator[Callable[..., BrowserContext]]:
    """Yield a factory for browser contexts, and fail if any page logs an error or warning.

    The factory takes Playwright's options. `cold=True` asks for empty caches, and `may_log` is
    part of a console message that the test expects.
    """
    own: list[BrowserContext] = []
    borrowed: list[tuple[PooledContext, list[PooledContext]]] = []
    expected: list[str] = []
    failures = request.session.testsfailed

    def record(message: ConsoleMessage) -> None:
        text = f"{message.text} ({message.location['url']})"
        if message.type in ("error", "warning") and not EXPECTED_CONSOLE_ERRORS.search(text):
            console_errors.append(text)

    def create(**options: Any) -> BrowserContext:
        new = create_context(browser, **options)
        new.on("weberror", lambda error: console_errors.append(str(error.error)))
        new.on("console", record)
        return new

    def make(*, cold: bool = False, may_log: str = "", **options: Any) -> BrowserContext:
        if may_log:
            expected.append(may_log)
        if cold or not options.keys() <= REUSABLE:
            own.append(create(**options))
            return own[-1]
        page_options = {name: options.pop(name, default) for name, default in PAGE_OPTIONS.items()}
        idle = context_pool[frozenset(options.items())]
        pooled = idle.pop() if idle else PooledContext(create(**options), server.url)
        pooled.page_options = page_options
        borrowed.append((pooled, idle))
        return pooled.context

    console_errors.clear()
    yield make
    # A failed test may leave anything behind, such as a key that is held down.
    passed = request.session.testsfailed == failures
    for pooled, idle in reversed(borrowed):
        if passed and pooled.reset():
            idle.append(pooled)
        else:
            own.append(pooled.context)
    for each in own:
        each.close()
    assert [text for text in console_errors if not any(part in text for part in expected)] == []


@pytest.fixture
def open_room(context: Callable[..., BrowserContext], server: Server) -> Callable[..., Room]:
    """Return a function that opens a path in its own context and waits for the room.

    Passing an open `page` reuses it. A sandbox starts paused unless the URL has a `play` parameter.
    """

    def open_page(
        path: str, *, url: str | None = None, page: Page | None = None, **options: Any
    ) -> Room:
        room = Room(page or context(**options).new_page())
        if path.startswith("/sandbox") and "play=" not in path:
            path += ("&" if "?" in path else "?") + "play=no"
        room.page.goto((url or server.url) + path)
        room.wait_until_open()
        return room

    return open_page


@pytest.fixture
def proxy(server: Server) -> Iterator[Proxy]:
    """Yield a proxy to the server whose connections can be cut."""
    proxy = Proxy(server.port)
    yield proxy
    proxy.close()

"""Fixtures for browser tests: a real server, a real browser, and pages that show a room."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Callable, Iterator
from typing import Any

import pytest
from playwright.sync_api import (
    Browser,
    BrowserContext,
    ConsoleMessage,
    Page,
    expect,
    sync_playwright,
)

from tests.browser.bundles import fresh_bundles  # noqa: F401 (an autouse fixture)
from tests.browser.proxy import Proxy
from tests.browser.room import TIMEOUT_MS, Room
from tests.server.log_report import pytest_runtest_makereport, pytest_runtest_setup  # noqa: F401
from tests.server.process import Server

FIRST_PORT = 5220
EXPECTED_CONSOLE_ERRORS = re.compile(
    "WebSocket|was preloaded using link preload"
    "|ERR_(CONNECTION_(REFUSED|RESET)|EMPTY_RESPONSE|SOCKET_NOT_CONNECTED)"
    r"|status of 400 .*/socket\.io/\?.*&sid="
)
"""Console messages caused by a stopped server, an expired polling session or a busy machine."""

DESKTOP = {"width": 1440, "height": 900}
REUSABLE = {"reduced_motion", "has_touch", "is_mobile"}
"""Options common enough that a context created with them is kept for later tests."""

ONE_PROCESS = "--renderer-process-limit=1"
"""Runs a context's pages in one renderer process, which reuses its compiled scripts."""

NO_OPTIMIZER = "--js-flags=--max-optimized-bytecode-size=0 --no-maglev"
"""Pages in tests are too short-lived to repay the cost of V8's optimizing compilers."""

expect.set_options(timeout=TIMEOUT_MS)


@pytest.fixture(scope="session")
def server() -> Iterator[Server]:
    server = Server(port=FIRST_PORT)
    yield server
    server.stop()


@pytest.fixture(scope="session")
def browser(chrome: str, chrome_flags: list[str]) -> Iterator[Browser]:
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(
            executable_path=chrome, args=[*chrome_flags, ONE_PROCESS, NO_OPTIMIZER]
        )
        yield browser
        browser.close()


def create_context(browser: Browser, **options: Any) -> BrowserContext:
    """Create a browser context. Motion is reduced by default because animation is costly to draw."""
    new = browser.new_context(**{"viewport": DESKTOP, "reduced_motion": "reduce", **options})
    new.set_default_timeout(TIMEOUT_MS)
    return new


class PooledContext:
    """Browser context that is reused across tests, keeping its HTTP cache but no storage.

    Opening a room in it takes little more than half the work that it takes in a new context.
    """

    def __init__(self, browser: Browser, **options: Any) -> None:
        self.context = create_context(browser, **options)
        self._home = self.context.new_page()
        self._tools = self.context.new_cdp_session(self._home)

    def reset(self) -> None:
        """Close the test's pages and clear their storage."""
        for page in self.context.pages:
            if page != self._home:
                page.close()
        everything = {"origin": "*", "storageTypes": "all"}
        self._tools.send("Storage.clearDataForOrigin", everything)


@pytest.fixture(scope="session")
def context_pool() -> defaultdict[frozenset[Any], list[PooledContext]]:
    """Return the pool of idle reusable contexts, keyed by their options.

    Tests that use this fixture get pooled contexts. All others get new ones.
    """
    return defaultdict(list)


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
    request: pytest.FixtureRequest,
    start_server: Callable[..., Server],  # Torn down later, so no page sees its server stop.
) -> Iterator[Callable[..., BrowserContext]]:
    """Yield a factory for browser contexts, and fail if any page logs an error or warning."""
    made: list[BrowserContext] = []
    here: list[tuple[frozenset[Any], PooledContext]] = []
    known = "context_pool" in request.fixturenames
    context_pool = request.getfixturevalue("context_pool") if known else {}
    console_errors: list[str] = []

    def record(message: ConsoleMessage) -> None:
        text = f"{message.text} ({message.location['url']})"
        if message.type in ("error", "warning") and not EXPECTED_CONSOLE_ERRORS.search(text):
            console_errors.append(text)

    def watch(page: Page) -> None:
        page.on("pageerror", lambda error: console_errors.append(str(error)))
        page.on("console", record)

    def make(**options: Any) -> BrowserContext:
        if known and options.keys() <= REUSABLE:
            pool_key = frozenset(options.items())
            free = context_pool[pool_key]
            pooled = free.pop() if free else PooledContext(browser, **options)
            here.append((pool_key, pooled))
            new = pooled.context
        else:
            new = create_context(browser, **options)
            made.append(new)
        new.on("page", watch)
        return new

    yield make
    for each in made:
        each.close()
    for pool_key, pooled in here:
        pooled.reset()
        pooled.context.remove_listener("page", watch)
        context_pool[pool_key].append(pooled)
    assert console_errors == []


@pytest.fixture
def open_room(context: Callable[..., BrowserContext], server: Server) -> Callable[..., Room]:
    """Return a function that opens a path in its own context and waits for the room.

    Passing an open `page` reuses it, at a third of the cost. A sandbox starts paused unless the URL
    has a `play` parameter.
    """

    def open_page(
        path: str, *, url: str | None = None, page: Page | None = None, **options: Any
    ) -> Room:
        # Set on the page, these options do not need a new context with a cold cache.
        viewport = options.pop("viewport", None)
        media = {name: options.pop(name, None) for name in ("color_scheme", "reduced_motion")}
        room = Room(page or context(**options).new_page())
        if viewport:
            room.page.set_viewport_size(viewport)
        if any(media.values()):
            room.page.emulate_media(**media)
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

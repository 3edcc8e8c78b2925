"""The page in a real browser: loading, command to frame, seeking, and what playing costs."""

from __future__ import annotations

import random
import statistics
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple
from urllib.parse import urlsplit

from playwright.sync_api import Browser, Page, sync_playwright

from bench import playing
from bench.page import NOTE_FIRST_STATE, SIZE, TIME_COMMAND, grow, open_page, until
from bench.report import Figure
from bench.server import running_server
from raftviz.server.http.compression import packed
from raftviz.server.http.script_bundle import bundle
from raftviz.server.http.script_imports import imports

sys.path.insert(0, str(Path(__file__).resolve().parent.parent / "scripts"))
from find_browser import FLAGS, find_browser

LOADS = 7
LATER = "?later="
"""In the address of scripts that a page asks for once it is drawn."""
COMMANDS = 60
SESSION_EVENTS = 100_000
PLACES = 200
ROUNDS = 3

# Seeks, draws, and lets the browser lay the page out, as it would before painting it.
TIME_SEEK = """
(share) => {
  const began = performance.now();
  raftviz.seek(raftviz.end * share);
  document.body.getBoundingClientRect();
  return performance.now() - began;
}
"""


class _Load(NamedTuple):
    """One visit to a page, with nothing cached."""

    milliseconds: float
    """Until the lesson is drawn."""
    first_bytes: float
    """What had come by then."""
    all_bytes: float
    hosts: set[str]


def _load_once(browser: Browser, address: str) -> _Load:
    page = browser.new_context(viewport=SIZE).new_page()
    cdp = page.context.new_cdp_session(page)
    cdp.send("Network.enable")
    weights: list[float] = []
    late: set[str] = set()
    later: list[float] = []
    hosts: set[str] = set()

    def asked(event: dict[str, Any]) -> None:
        if LATER in event["request"]["url"]:
            late.add(event["requestId"])

    def came(event: dict[str, Any]) -> None:
        weights.append(event["encodedDataLength"])
        if event["requestId"] in late:
            later.append(event["encodedDataLength"])

    cdp.on("Network.requestWillBeSent", asked)
    cdp.on("Network.loadingFinished", came)
    cdp.on(
        "Network.webSocketFrameReceived",
        lambda event: weights.append(len(event["response"]["payloadData"])),
    )
    page.on("request", lambda request: hosts.add(urlsplit(request.url).netloc))
    page.on("websocket", lambda socket: hosts.add(urlsplit(socket.url).netloc))
    page.add_init_script(NOTE_FIRST_STATE)
    page.goto(address)
    until(page, "window.drawnAt !== undefined")
    took = page.evaluate("drawnAt")
    first = sum(weights) - sum(later)
    page.wait_for_timeout(500)
    page.context.close()
    return _Load(took, first, sum(weights), hosts)


def _loading(browser: Browser, address: str) -> Iterator[Figure]:
    loads = [_load_once(browser, f"{address}/lesson/partition") for _ in range(LOADS)]
    own = urlsplit(address).netloc
    others = {host for load in loads for host in load.hosts if host not in (own, "")}
    took = statistics.median(load.milliseconds for load in loads)
    first = statistics.median(load.first_bytes for load in loads)
    yield Figure("cold load until the lesson is drawn", took, "ms", 400)
    yield Figure("… over the wire by then", first / 1000, "KB", 200)
    yield Figure("… over the wire in all", max(load.all_bytes for load in loads) / 1000, "KB", 400)
    yield Figure("… other hosts contacted", len(others), "", 0)


def _commands(page: Page) -> Iterator[Figure]:
    grow(page, {"run_until": {"leader": True, "within": 5000}})
    took = []
    for number in range(COMMANDS):
        took.append(page.evaluate(TIME_COMMAND, {"write": {"key": "k", "value": number}}))
        page.wait_for_timeout(70)
    yield Figure("command to frame in the browser, median", statistics.median(took), "ms", 20)
    yield Figure("… slowest of 60", max(took), "ms")


def _seeking(page: Page) -> Iterator[Figure]:
    while page.evaluate("raftviz.last") < SESSION_EVENTS:
        grow(page, {"write": {"key": "k", "value": "v"}})
        before = page.evaluate("raftviz.last")
        grow(page, {"advance": 10_000})
        until(page, f"raftviz.last > {before} + 1000")
        page.wait_for_timeout(150)
    places = random.Random(1)
    shares = [places.random() for _ in range(PLACES)]
    rounds = [[page.evaluate(TIME_SEEK, share) for share in shares] for _ in range(ROUNDS)]
    single = [each for one in rounds for each in one]
    # A place is slow by itself; a single seek also where the machine did something else meanwhile.
    by_place = [statistics.median(times) for times in zip(*rounds, strict=True)]
    yield Figure("events in the session that is sought in", page.evaluate("raftviz.last"), "")
    yield Figure("seek to a random point, median", statistics.median(single), "ms", 50)
    yield Figure(
        f"… slowest of {PLACES} places, each sought {ROUNDS} times", max(by_place), "ms", 50
    )
    yield Figure(
        "… 99 of 100 single seeks within", statistics.quantiles(single, n=100)[98], "ms", 50
    )
    yield Figure(f"… slowest of {len(single)} single seeks", max(single), "ms", 50)


def _scripts(entry: str) -> int:
    """Bytes of all scripts that a page may load, now or later, compressed as they are sent: its own ones
    together, and each vendored file by itself.
    """
    static = Path(__file__).resolve().parent.parent / "static"
    vendored = [
        (static / name).read_bytes()
        for name in imports(static, entry, later=True)
        if name.startswith("vendor/")
    ]
    sent = [*(part.encode() for part in bundle(static, entry)), *vendored]
    return sum(len(packed(script, "br", kept=True)) for script in sent)


def measure() -> Iterator[Figure]:
    """Yield the figures of the page, measured in an installed browser against a server of our own."""
    yield Figure(
        "scripts of a room in all, compressed", _scripts("pages/main.js") / 1000, "KB", 200
    )
    yield Figure("… of the page for writing lessons", _scripts("pages/edit.js") / 1000, "KB")
    with running_server() as address, sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=find_browser(), args=list(FLAGS))
        yield from _loading(browser, address)
        page = open_page(browser, f"{address}/sandbox?{playing.FIVE}")
        yield from _commands(page)
        yield from _seeking(page)
        page.context.close()
        yield from playing.measure(browser, address)
        yield from playing.after_an_hour(browser, address)
        browser.close()

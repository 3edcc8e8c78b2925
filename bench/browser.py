"""Browser benchmarks: page load, command-to-frame latency, seeking, and the cost of playback."""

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
from bench.page import NOTE_FIRST_STATE, SIZE, TIME_COMMAND, open_page, run_command, wait_until
from bench.report import Measurement
from bench.server import running_server
from raftviz.server.core.paths import WEB
from raftviz.server.http.compression import compress_body

sys.path.insert(0, str(Path(__file__).resolve().parent.parent / "scripts"))
from find_browser import FLAGS, find_browser

LOADS = 7
DEFERRED = ("-lazy-", "/api/phrases/")
"""Parts of the URLs that a lesson requests only after it is drawn."""
COMMANDS = 60
SESSION_EVENTS = 100_000
POSITIONS = 200
ROUNDS = 3

# Seeks, draws, and forces the layout that the browser would do before painting.
TIME_SEEK = """
(share) => {
  const start = performance.now();
  raftviz.seek(raftviz.end * share);
  document.body.getBoundingClientRect();
  return performance.now() - start;
}
"""


class _Load(NamedTuple):
    """Measurements of one page load with an empty cache."""

    milliseconds: float
    """Time until the lesson is drawn."""
    first_bytes: float
    """Bytes received until the lesson is drawn."""
    all_bytes: float
    hosts: set[str]


def _load_once(browser: Browser, url: str) -> _Load:
    page = browser.new_context(viewport=SIZE).new_page()
    cdp = page.context.new_cdp_session(page)
    cdp.send("Network.enable")
    sizes: list[float] = []
    lazy_ids: set[str] = set()
    lazy_sizes: list[float] = []
    hosts: set[str] = set()

    def on_request(event: dict[str, Any]) -> None:
        if any(part in event["request"]["url"] for part in DEFERRED):
            lazy_ids.add(event["requestId"])

    def on_finished(event: dict[str, Any]) -> None:
        sizes.append(event["encodedDataLength"])
        if event["requestId"] in lazy_ids:
            lazy_sizes.append(event["encodedDataLength"])

    cdp.on("Network.requestWillBeSent", on_request)
    cdp.on("Network.loadingFinished", on_finished)
    cdp.on(
        "Network.webSocketFrameReceived",
        lambda event: sizes.append(len(event["response"]["payloadData"])),
    )
    page.on("request", lambda request: hosts.add(urlsplit(request.url).netloc))
    page.on("websocket", lambda socket: hosts.add(urlsplit(socket.url).netloc))
    page.add_init_script(NOTE_FIRST_STATE)
    page.goto(url)
    wait_until(page, "window.drawnAt !== undefined")
    elapsed = page.evaluate("drawnAt")
    first = sum(sizes) - sum(lazy_sizes)
    page.wait_for_timeout(500)
    page.context.close()
    return _Load(elapsed, first, sum(sizes), hosts)


def _loading(browser: Browser, url: str) -> Iterator[Measurement]:
    loads = [_load_once(browser, f"{url}/lesson/partition") for _ in range(LOADS)]
    own = urlsplit(url).netloc
    others = {host for load in loads for host in load.hosts if host not in (own, "")}
    elapsed = statistics.median(load.milliseconds for load in loads)
    first = statistics.median(load.first_bytes for load in loads)
    yield Measurement("cold load until the lesson is rendered", elapsed, "ms", 400)
    yield Measurement("… transferred before the first render", first / 1000, "KB", 200)
    yield Measurement(
        "… transferred in total", max(load.all_bytes for load in loads) / 1000, "KB", 400
    )
    yield Measurement("… third-party hosts contacted", len(others), "", 0)


def _commands(page: Page) -> Iterator[Measurement]:
    run_command(page, {"run_until": {"leader": True, "within": 5000}})
    elapsed = []
    for number in range(COMMANDS):
        elapsed.append(page.evaluate(TIME_COMMAND, {"write": {"key": "k", "value": number}}))
        page.wait_for_timeout(70)
    yield Measurement(
        "command-to-frame latency in the browser, median", statistics.median(elapsed), "ms", 20
    )
    yield Measurement("… slowest of 60", max(elapsed), "ms")


def _seeking(page: Page) -> Iterator[Measurement]:
    while page.evaluate("raftviz.last") < SESSION_EVENTS:
        run_command(page, {"write": {"key": "k", "value": "v"}})
        before = page.evaluate("raftviz.last")
        run_command(page, {"advance": 10_000})
        wait_until(page, f"raftviz.last > {before} + 1000")
        page.wait_for_timeout(150)
    rng = random.Random(1)
    shares = [rng.random() for _ in range(POSITIONS)]
    rounds = [[page.evaluate(TIME_SEEK, share) for share in shares] for _ in range(ROUNDS)]
    single = [each for one in rounds for each in one]
    # The median per position filters out seeks that were slow only because the machine was busy.
    by_position = [statistics.median(times) for times in zip(*rounds, strict=True)]
    yield Measurement("events in the seek test session", page.evaluate("raftviz.last"), "")
    yield Measurement("seek to a random position, median", statistics.median(single), "ms", 50)
    yield Measurement(
        f"… slowest of {POSITIONS} positions, {ROUNDS} seeks each", max(by_position), "ms", 50
    )
    yield Measurement(
        "… 99th percentile of single seeks", statistics.quantiles(single, n=100)[98], "ms", 50
    )
    yield Measurement(f"… slowest of {len(single)} single seeks", max(single), "ms", 50)


def _script_bytes(page: str) -> int:
    """Return the compressed size of all scripts that a page may load, including lazy chunks."""
    scripts = (WEB / "static" / "dist").glob(f"{page}-*.js")
    return sum(len(compress_body(script.read_bytes(), "br", cached=True)) for script in scripts)


def measure() -> Iterator[Measurement]:
    """Yield page size and speed measurements, taken in a browser against a temporary server."""
    yield Measurement("room page scripts, compressed", _script_bytes("main") / 1000, "KB", 200)
    yield Measurement("lesson editor scripts, compressed", _script_bytes("edit") / 1000, "KB")
    with running_server() as url, sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=find_browser(), args=list(FLAGS))
        yield from _loading(browser, url)
        page = open_page(browser, f"{url}/sandbox?{playing.FIVE}")
        yield from _commands(page)
        yield from _seeking(page)
        page.context.close()
        yield from playing.measure(browser, url)
        yield from playing.after_an_hour(browser, url)
        browser.close()

"""Browser benchmarks: downloads, command-to-frame latency, seeking, and the cost of playback."""

import math
import random
import statistics
from collections.abc import Iterator
from urllib.parse import urlsplit

from playwright.sync_api import Browser, Page

from bench import playing
from bench.page import SIZE, TIME_COMMAND, open_page, run_command, running_browser, wait_until
from bench.relay import Relay
from bench.report import Measurement
from bench.server import running_server
from raftviz.server.core.paths import WEB
from raftviz.server.http.compression import compress_body

COMMANDS = 60
SESSION_EVENTS = 100_000
POSITIONS = 200
ROUNDS = 3

# A release may raise each of these by at most 3%.
MAX_SCRIPTS_KB = 379
MAX_LESSON_KB = 674

# Seeks, draws, and forces the layout that the browser would do before painting.
TIME_SEEK = """
(share) => {
  const start = performance.now();
  raftviz.seek(raftviz.end * share);
  document.body.getBoundingClientRect();
  return performance.now() - start;
}
"""


def _downloads(browser: Browser, url: str) -> Iterator[Measurement]:
    """Measure all that a lesson downloads with an empty cache, including what it loads lazily."""
    page = browser.new_context(viewport=SIZE).new_page()
    hosts: set[str] = set()
    page.on("request", lambda request: hosts.add(urlsplit(request.url).netloc))
    page.on("websocket", lambda socket: hosts.add(urlsplit(socket.url).netloc))
    with Relay(url, round_trip_ms=0) as relay:
        page.goto(f"{relay.url}/lesson/partition")
        wait_until(page, "window.raftviz?.last > 0")
        page.wait_for_load_state("networkidle")
        page.context.close()
    others = hosts - {urlsplit(relay.url).netloc, ""}
    yield Measurement(
        "a lesson, transferred in total", relay.bytes_until(math.inf) / 1000, "KB", MAX_LESSON_KB
    )
    yield Measurement("… third-party hosts contacted", len(others), "", 0)


def _commands(page: Page) -> Iterator[Measurement]:
    run_command(page, {"run_until": {"leader": True, "within": 5000}})
    elapsed = []
    for number in range(COMMANDS):
        elapsed.append(page.evaluate(TIME_COMMAND, {"write": {"key": "k", "value": number}}))
        page.wait_for_timeout(70)
    yield Measurement(
        "command-to-frame latency in the browser, median", statistics.median(elapsed), "ms", 40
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
        f"… slowest of {POSITIONS} positions, {ROUNDS} seeks each", max(by_position), "ms", 150
    )
    yield Measurement(
        "… 99th percentile of single seeks", statistics.quantiles(single, n=100)[98], "ms", 150
    )
    yield Measurement(f"… slowest of {len(single)} single seeks", max(single), "ms", 300)


def _script_bytes(page: str) -> int:
    """Return the compressed size of the bundles that a page may load, including lazy chunks."""
    scripts = (WEB / "static/dist").glob(f"*-raftviz-{page}[-.]*js")
    return sum(len(compress_body(script.read_bytes(), "br", cached=True)) for script in scripts)


def measure() -> Iterator[Measurement]:
    """Measure the page's size and speed, in a browser against a temporary server."""
    room = _script_bytes("main")
    yield Measurement("room page scripts, compressed", room / 1000, "KB", MAX_SCRIPTS_KB)
    yield Measurement("lesson editor scripts, compressed", _script_bytes("edit") / 1000, "KB")
    with running_server() as url, running_browser() as browser:
        yield from _downloads(browser, url)
        page = open_page(browser, f"{url}/sandbox?{playing.FIVE}")
        yield from _commands(page)
        yield from _seeking(page)
        page.context.close()
        yield from playing.measure(browser, url)
        yield from playing.after_an_hour(browser, url)

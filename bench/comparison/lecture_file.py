"""Comparison of the default plan's lecture file: making it, its first picture, and a what-if."""

import tempfile
import time
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

from playwright.sync_api import Browser, Frame, Page

from bench.comparison.commands import TIMED_COMMAND
from bench.comparison.results import Metric, Result
from bench.comparison.versions import Pair, Version
from bench.page import SIZE, cpu_ms, running_browser

LESSON = "#2"
READING_SECONDS = 10

# Against 0.16.0, whose file has no engine, these ratios allow 1.5 and 1.25 times its CPU time.
EXPORT_RATIO = 0.67
PICTURE_RATIO = 0.8
MAX_MEGABYTES = 15
MAX_CRASH_MS = 1000

# Resolves to the ms from a crash of node1 until the page has its events.
TIME_CRASH = """async () => {
  const start = performance.now();
  raftviz.dispatch({ type: 'command', command: { crash: 'node1' } });
  while (!raftviz.store.journal().events.some((event) => event.data.command?.crash)) {
    if (performance.now() - start > 120000) throw new Error('the crash had no effect');
    await new Promise((resume) => setTimeout(resume, 10));
  }
  return performance.now() - start;
}"""


def lecture_file(pair: Pair) -> Iterator[Result]:
    """Compare the default plan's lecture file: its export, its size, its first picture and a what-if."""
    with tempfile.TemporaryDirectory() as folder:
        files = {each: Path(folder, f"{number}.html") for number, each in enumerate(pair.versions)}

        def export(version: Version) -> list[float]:
            arguments = ("export", "--plan", "one", "-o", str(files[version]))
            seconds = version.python("-c", TIMED_COMMAND, *arguments).splitlines()[-1]
            return [float(seconds), files[version].stat().st_size / 1e6]

        export(pair.current)  # This builds the engine.
        metrics = [
            Metric("`export --plan one`, with the engine cached", "s", min_ratio=EXPORT_RATIO),
            Metric("… the file's size", "MB", limit=MAX_MEGABYTES),
        ]
        results = list(pair.compare_cpu(metrics, export, rounds=3))
        with running_browser() as browser:
            picture = Metric("… CPU time until its first picture", "ms", min_ratio=PICTURE_RATIO)
            results += pair.compare([picture], lambda each: _time_picture(browser, files[each]), 7)
            # A baseline may have no engine, so both columns show the working tree.
            crash = _time_crash(browser, files[pair.current])
    metrics = [
        Metric(
            f"… from a crash to its events, after {READING_SECONDS} s", "ms", limit=MAX_CRASH_MS
        ),
        Metric("… the CPU time of that wait", "ms"),
        Metric("… the CPU time while the student reads", "ms"),
    ]
    yield from results
    yield from (Result(metric, value, value) for metric, value in zip(metrics, crash, strict=True))


def _open_lesson(page: Page, file: Path) -> Frame:
    """Open the lesson, and return its frame once the cluster is drawn."""
    page.goto(f"{file.as_uri()}{LESSON}", wait_until="commit")
    # `wait_for_selector` may look only every 500 ms, and Python's start would then count too.
    frame = page.wait_for_function("document.querySelector('iframe')", timeout=60_000).as_element()
    lesson = frame.content_frame() if frame else None
    assert lesson
    lesson.wait_for_function("document.querySelector('#stage [data-node]')", timeout=60_000)
    return lesson


def _time_picture(browser: Browser, file: Path) -> list[float]:
    session = browser.new_browser_cdp_session()
    with closing(browser.new_context(viewport=SIZE)) as context:
        page = context.new_page()
        before = cpu_ms(session)
        _open_lesson(page, file)
        return [cpu_ms(session) - before]


def _time_crash(browser: Browser, file: Path) -> list[float]:
    """Return the ms that a crash takes, its CPU time, and the CPU time before it."""
    session = browser.new_browser_cdp_session()
    with closing(browser.new_context(viewport=SIZE)) as context:
        lesson = _open_lesson(context.new_page(), file)
        opened = cpu_ms(session)
        time.sleep(READING_SECONDS)
        read = cpu_ms(session)
        return [lesson.evaluate(TIME_CRASH), cpu_ms(session) - read, read - opened]

"""Comparison of a website's build, its first command under Node, and its first experiment."""

import json
import subprocess
import tempfile
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing
from pathlib import Path

from playwright.sync_api import Browser, CDPSession, Page

from bench.comparison.results import SAME_CPU_TIME, SAME_ELAPSED_TIME, Metric, Result
from bench.comparison.versions import Pair, Version
from bench.page import cpu_ms, open_page, running_browser, wait_until
from bench.static_site import LESSON, PAGES, serving_folder
from raftviz.site import tools

WRITE_ENGINE = """
import pathlib, sys
from raftviz.site.engine import write_engine
write_engine(pathlib.Path(sys.argv[1]))
"""

# Makes the calls that a sandbox's page makes. Pyodide has no CPU clock, so it reads Node's.
FIRST_COMMAND = """
import json, sys
from js import process
from raftviz.server.single_user import Host

host = Host(lambda _: None, "{}")
sandbox = json.loads(host.sandbox("seed=1"))["sandbox"]
for name, message in [
    ("open", {"protocol": 1, "sandbox": sandbox}),
    ("do", {"command": {"timeout": "node1"}}),
]:
    assert json.loads(host.handle(name, json.dumps(message)))["ok"]
    host.tick()
usage = process.cpuUsage()
all_threads = main_thread = (usage.user + usage.system) / 1000
if process.platform == "linux":
    schedule = process.getBuiltinModule("fs").readFileSync("/proc/thread-self/schedstat", "utf8")
    main_thread = int(schedule.split()[0]) / 1e6
modules = [name for name in sys.modules if name.startswith("raftviz")]
json.dumps([main_thread, all_threads, len(modules)])
"""

BUILD_SITE = """
import pathlib, sys
from raftviz.site.build import build_site
build_site(pathlib.Path(sys.argv[1]), questions=1, only=sys.argv[2:])
"""

# Runs `raftviz site` with the cache folder in its first argument. The last line has its CPU time.
TIME_COMMAND = """
import os, sys
os.environ["XDG_CACHE_HOME"] = sys.argv[1]
from raftviz.cli import main
assert main(["site", *sys.argv[2:]]) == 0
print(sum(os.times()[:4]))
"""

OWN_LESSON = """
id: own
title: {title}
summary: A teacher's own lesson
cluster: {{nodes: 3}}
steps:
  - say: node1 is elected.
    do:
      - timeout: node1
      - advance: 100
"""

# Clicks Try it and Write, and resolves to the ms until the page has the write's events.
TIME_EXPERIMENT = """async (tryIt) => {
  const start = performance.now();
  const until = async (find) => {
    while (!find()) {
      if (performance.now() - start > 120000) throw new Error(`timed out waiting for ${find}`);
      await new Promise((resume) => setTimeout(resume, 10));
    }
    return find();
  };
  const { store, model } = raftviz;
  const [lesson, { seq }] = [store.active(), model()];
  tryIt.click();
  (await until(() => model().trying && document.querySelector('[data-tool=write]'))).click();
  const isWrite = (event) => event.seq > seq && event.data.command?.write;
  await until(() => store.active() !== lesson && store.journal().events.some(isWrite));
  return performance.now() - start;
}"""

IDLE_CPU_MS = 50
"""The browser is idle once it uses at most this much CPU time in a second."""
MAX_READING_SECONDS = 120


def rebuild(pair: Pair) -> Iterator[Result]:
    """Compare a website's first build, and its rebuild after a change to one lesson."""

    def sample(version: Version) -> list[float]:
        with tempfile.TemporaryDirectory() as folder:
            return [_time_build(version, Path(folder), title) for title in ("Week 1", "Week 2")]

    metrics = [
        Metric("`raftviz site --no-engine`, with an empty cache", "s", min_ratio=SAME_CPU_TIME),
        Metric("… again, after one lesson has changed", "s", min_ratio=SAME_CPU_TIME),
    ]
    return pair.compare_cpu(metrics, sample, rounds=1)


def _time_build(version: Version, folder: Path, title: str) -> float:
    """Build a site whose own lesson has `title`, and return the CPU seconds, with the workers'."""
    cache, out, lesson = folder / "cache", folder / "out", folder / "own.yaml"
    lesson.write_text(OWN_LESSON.format(title=title), "utf-8")
    options = ("--no-engine", "--lesson", str(lesson))
    output = version.python("-c", TIME_COMMAND, str(cache), str(out), *options)
    assert title in (out / "lesson/own/index.html").read_text("utf-8")
    return float(output.splitlines()[-1])


def first_command(pair: Pair) -> Iterator[Result]:
    """Compare the CPU time from starting Node until a sandbox has run a command.

    A user waits only for the main thread. Except on Linux, its figure includes the other threads.
    """
    metrics = [
        Metric("a website's first command, without downloads", "ms", min_ratio=SAME_CPU_TIME),
        Metric("… with the threads that optimize WebAssembly", "ms"),
        Metric("… modules of raftviz imported"),
    ]
    with tempfile.TemporaryDirectory() as folder:
        engines = {each: str(Path(folder, str(n))) for n, each in enumerate(pair.versions)}
        for version, engine in engines.items():
            version.python("-c", WRITE_ENGINE, engine)

        def sample(version: Version) -> list[float]:
            script = str(version.root / "scripts/run_pyodide.mjs")
            command = [*tools.node(), script, engines[version]]
            output = subprocess.check_output(command, input=FIRST_COMMAND, text=True)
            values: list[float] = json.loads(output)
            return values

        return pair.compare_cpu(metrics, sample, rounds=7)


def first_experiment(pair: Pair) -> Iterator[Result]:
    """Compare the wait for Try it and Write on a website, after reading a lesson's second step."""
    metrics = [
        Metric("a website's first experiment, after reading", "ms", min_ratio=SAME_ELAPSED_TIME),
        Metric("… the browser's CPU time during that wait", "ms"),
        Metric("… its CPU time while the student reads", "ms"),
    ]
    with tempfile.TemporaryDirectory() as folder, ExitStack() as stack:
        sites = {each: Path(folder, str(n)) for n, each in enumerate(pair.versions)}
        with ThreadPoolExecutor(2) as pool:
            list(
                pool.map(
                    lambda each: each.python("-c", BUILD_SITE, str(sites[each]), LESSON), sites
                )
            )
        urls = {each: stack.enter_context(serving_folder(sites[each])).url for each in sites}
        browser = stack.enter_context(running_browser())
        return pair.compare(metrics, lambda each: _time_experiment(browser, urls[each]), rounds=5)


def _time_experiment(browser: Browser, site: str) -> list[float]:
    """Visit the lesson with an empty cache, and return the metrics of `first_experiment`."""
    session = browser.new_browser_cdp_session()
    page = open_page(browser, site + PAGES["lesson"])
    with closing(page.context):
        opened = cpu_ms(session)
        page.get_by_role("button", name="Next step").click()
        wait_until(page, "raftviz.model().step === 1 && !raftviz.model().playing")
        _wait_until_idle(page, session)
        read = cpu_ms(session)
        wait = page.get_by_role("button", name="Try it", exact=True).evaluate(TIME_EXPERIMENT)
        return [wait, cpu_ms(session) - read, read - opened]


def _wait_until_idle(page: Page, session: CDPSession) -> None:
    for _ in range(MAX_READING_SECONDS):
        before = cpu_ms(session)
        page.wait_for_timeout(1000)
        if cpu_ms(session) - before <= IDLE_CPU_MS:
            return
    raise TimeoutError(f"the browser was still busy after {MAX_READING_SECONDS} s")

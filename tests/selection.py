"""A pytest plugin that selects a suite. The default one is short and needs only Python.

CI adds the suite `rest`, which has a fixed sample of each sweep and each proof's `SHORT_CASE`.
The suite `all` is both of these. The suite `proof` has every case of the sweeps and the proofs,
and the tests marked `proof`.
"""

import sys
from collections import Counter
from collections.abc import Generator
from functools import cache
from pathlib import Path
from typing import Any

import pytest
from find_browser import CHROME, FIREFOX, Kind, NoBrowserError, find_browser
from find_go import find_recent_go
from find_redis import REDIS

TESTS = Path(__file__).resolve().parent

NOT_COLLECTED = ("browser", "conventions", "docs", "fuzz", "test_comparison.py")
"""Entries of `tests` with nothing for the default suite. Some import packages that it lacks."""

SAMPLE_STRIDE = 7
"""CI runs every seventh case of a sweep. A prime keeps all parameters of a product varying."""

NON_DEFAULT_MARKERS = {"integration", "proof", "slow", "sweep"}

EXTERNAL_FIXTURES = {"chrome", "firefox"}

LEFT_OUT = pytest.StashKey[int]()

TOOLS = (
    (CHROME, "sudo apt-get install chromium", "brew install --cask google-chrome"),
    (FIREFOX, "sudo apt-get install firefox-esr", "brew install --cask firefox"),
    (REDIS, "sudo apt-get install redis-server", "brew install redis"),
)
"""Each tool with the commands that install it on Debian and on macOS."""

INSTALL_GO = ("conda install -c conda-forge go-nocgo", "brew install go")


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption(
        "--suite",
        choices=("default", "rest", "all", "proof"),
        help="the tests to run, of which `rest` is `all` without `default`; "
        "without this option, the default suite or the files and markers that you name",
    )


def _named_paths(config: pytest.Config) -> set[Path]:
    folder = config.invocation_params.dir
    return {(folder / each.partition("::")[0]).resolve() for each in config.args}


def selects_default(config: pytest.Config) -> bool:
    """Return whether to run the default suite. A marker or a named file asks for specific tests."""
    if suite := config.getoption("suite"):
        return suite == "default"
    named = any(path.is_file() or _is_not_collected(path) for path in _named_paths(config))
    return not (named or config.getoption("markexpr"))


def _is_proof(path: Path) -> bool:
    return path.match("prove_*.py")


@cache
def _is_not_collected(path: Path) -> bool:
    top = path.relative_to(TESTS).parts[:1] if path.is_relative_to(TESTS) else ()
    return _is_proof(path) or any(part in NOT_COLLECTED for part in top)


def _is_default(item: pytest.Item) -> bool:
    return (
        EXTERNAL_FIXTURES.isdisjoint(getattr(item, "fixturenames", ()))
        and NON_DEFAULT_MARKERS.isdisjoint(mark.name for mark in item.iter_markers())
        and not _is_not_collected(item.path)
    )


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    return (_is_not_collected(collection_path) and selects_default(config)) or None


@pytest.hookimpl(wrapper=True)
def pytest_make_collect_report(
    collector: pytest.Collector,
) -> Generator[None, pytest.CollectReport, pytest.CollectReport]:
    """Reject a proof whose `SHORT_CASE` is missing or outdated, because CI would run none of it."""
    report = yield
    if report.passed and isinstance(collector, pytest.Module) and _is_proof(collector.path):
        names = [each.name for each in report.result]
        if getattr(collector.obj, "SHORT_CASE", "") not in (*names, None):
            report.outcome = "failed"
            report.longrepr = (
                f"Set SHORT_CASE to the name of a case for CI to run, such as {names[:1]}, "
                "or to None if every case needs a tool that CI lacks."
            )
    return report


def _function(item: pytest.Item) -> str:
    return item.nodeid.partition("[")[0]


def _sample(items: list[pytest.Item]) -> list[pytest.Item]:
    """Drop the tests marked `proof`, and thin out each function's `sweep` cases after its first."""
    seen: Counter[str] = Counter()
    kept = []
    for item in items:
        function = _function(item)
        is_swept = item.get_closest_marker("sweep") and not _is_proof(item.path)
        is_sampled = not is_swept or seen[function] % SAMPLE_STRIDE == 0
        if is_sampled and not item.get_closest_marker("proof"):
            kept.append(item)
        seen[function] += 1
    return kept


def _select(config: pytest.Config, items: list[pytest.Item]) -> list[pytest.Item]:
    if selects_default(config):
        return [item for item in items if _is_default(item)]
    suite = config.getoption("suite")
    if suite == "proof":
        sweeps = {_function(item) for item in set(items) - set(_sample(items))}
        return [item for item in items if _is_proof(item.path) or _function(item) in sweeps]
    if suite:
        items = [item for item in _sample(items) if suite == "all" or not _is_default(item)]
    named = _named_paths(config)
    return [
        item
        for item in items
        if not _is_proof(item.path) or item.path in named or item.name == item.module.SHORT_CASE
    ]


@pytest.hookimpl(tryfirst=True)  # `-k` and `-m` must not shift the sample.
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    selected = _select(config, items)
    others = list(set(items) - set(selected))
    items[:] = selected
    config.hook.pytest_deselected(items=others)
    config.stash[LEFT_OUT] = len(others)
    getattr(config, "workeroutput", {})["left_out"] = len(others)


def pytest_testnodedown(node: Any) -> None:
    """Take the count from an xdist worker, because only workers collect tests."""
    if "left_out" in getattr(node, "workeroutput", {}):
        node.config.stash[LEFT_OUT] = node.workeroutput["left_out"]


def pytest_unconfigure(config: pytest.Config) -> None:
    """Say what the default suite left out, after pytest's own summary."""
    if LEFT_OUT in config.stash and selects_default(config) and not hasattr(config, "workerinput"):
        print(left_out_line(config.stash[LEFT_OUT]))


def left_out_line(count: int) -> str:
    """Return the suite's last line, with the install command of each missing tool."""
    platform = int(sys.platform == "darwin")
    missing = [f"{kind.names} (`{how[platform]}`)" for kind, *how in TOOLS if not _has(kind)]
    try:
        find_recent_go()
    except NoBrowserError:
        missing.append(f"Go 1.25 or later (`{INSTALL_GO[platform]}`)")
    marked = f"the tests that are slow or need other tools ({count:,}), and " if count else ""
    return (
        f"Left out: {marked}the tests of browsers, conventions, the manual and fuzzing. "
        "`make test-all` runs them"
        + (f", and also needs {'; '.join(missing)}." if missing else ".")
    )


def _has(kind: Kind) -> bool:
    try:
        find_browser(kind)
    except NoBrowserError:
        return False
    return True

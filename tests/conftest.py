"""Settings, hooks and fixtures shared by all tests."""

import gc
import os
import signal
import sys
import tempfile
from collections.abc import Generator, Iterator
from pathlib import Path
from typing import TYPE_CHECKING

import pytest
from find_browser import CHROME, FIREFOX, FLAGS, Kind, NoBrowserError, find_browser
from hypothesis import given, settings, strategies

from raftviz.engine.core.gc import pause_gc
from raftviz.server.core import disk_cache
from tests.cleanup import OPENED

if TYPE_CHECKING:
    from playwright.sync_api import Browser

# Failed assertions in helper modules show their values, as they do in tests.
pytest.register_assert_rewrite(
    *(f"tests.{folder.name}" for folder in Path(__file__).parent.iterdir() if folder.is_dir())
)

ROOT = Path(__file__).resolve().parent.parent

# Servers started by tests store their rooms here, not in the user's data directory.
_DATA = tempfile.TemporaryDirectory(prefix="raftviz-tests-", ignore_cleanup_errors=True)
os.environ["RAFTVIZ_DATA"] = _DATA.name
os.environ["RAFTVIZ_STRICT_PORT"] = "no"  # Tests that run at once ask for the same port.

# No lecture file gets the engine, whose build downloads a runtime, unless its test asks for it.
os.environ["RAFTVIZ_ENGINE"] = "no"

# The CLI follows the system language, so pin it.
os.environ["LC_ALL"] = "C.UTF-8"

# Node may be installed in the virtual environment (see scripts/node_modules.sh).
os.environ["PATH"] = os.pathsep.join([str(Path(sys.executable).parent), *os.get_exec_path()])

# Without cached bytecode, every worker and subprocess would compile raftviz and the tests again.
os.environ.pop("PYTHONDONTWRITEBYTECODE", None)
sys.dont_write_bytecode = False

# A shell starts background jobs with SIGINT ignored, and the tests' subprocesses would inherit that.
signal.signal(signal.SIGINT, signal.default_int_handler)

# Simulations allocate many objects but few cycles. At the default threshold, the garbage collector
# would take a fifth of the time.
gc.set_threshold(500_000)

# Use the same examples in every run, with no deadline per example because machines differ.
settings.register_profile("raftviz", deadline=None, derandomize=True, print_blob=True)
settings.load_profile("raftviz")

ONE_PROCESS = "--renderer-process-limit=1"
"""Runs a context's pages in one renderer process, which reuses its compiled scripts."""

NO_OPTIMIZER = (
    "--js-flags=--max-optimized-bytecode-size=0 --no-maglev"
    " --no-wasm-tier-up --no-wasm-dynamic-tiering"
)
"""Pages in tests are too short-lived to repay V8's optimizing compilers, even the one for WebAssembly."""

DISABLED_FEATURES = (
    # Without these two, a tab keeps its frame and compositor from one document to the next.
    "RenderDocument",
    "ProactivelySwapBrowsingInstance",
    # The flag replaces Playwright's own list, of which the tests need these.
    "AvoidUnnecessaryBeforeUnloadCheckSync",
    "HttpsUpgrades",
    "PaintHolding",
    "ThirdPartyStoragePartitioning",
)

RUN_FIRST = {"browser", "explore", "trace", "docs"}
"""Folders with long test files. Starting with them keeps all workers busy until the end."""

MAX_WORKERS = 8


def pytest_xdist_auto_num_workers() -> int:
    """Use one worker per core. More are slower, because each starts its own browser and server."""
    return min(os.process_cpu_count() or 1, MAX_WORKERS)


def _start_hypothesis() -> None:
    """Let Hypothesis register its random generator while the heap is small and not yet frozen.

    It looks for the generator's owner with `gc.get_referrers`, which scans all unfrozen objects.
    """
    given(strategies.none())(lambda _: None)()


@pytest.hookimpl(wrapper=True)
def pytest_collection() -> Generator[None, object, object]:
    """Exempt the imported modules and the collected tests from all garbage collections."""
    _start_hypothesis()
    with pause_gc():
        result = yield
        gc.freeze()
    return result


def pytest_runtest_logfinish() -> None:
    """Free a test's simulations while they are still in the CPU's cache, which is faster."""
    gc.collect(0)


def _rank(item: pytest.Item) -> int:
    """Order the long folders before the proofs, and those before all other tests.

    Several proofs need the engine, so at the start of a run they would all wait for its build.
    """
    if item.path.name.startswith("prove_"):
        return 1
    return 2 if RUN_FIRST.isdisjoint(item.nodeid.split("/")[:2]) else 0


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    items.sort(key=_rank)


@pytest.fixture(scope="module", autouse=True)
def _close_resources() -> Iterator[None]:
    with OPENED:
        yield


@pytest.fixture(scope="module", autouse=True)
def _freeze_heap() -> None:
    """Exempt the objects cached by earlier modules from later garbage collections."""
    gc.collect()
    gc.freeze()


@pytest.fixture(scope="session", autouse=True)
def cache_home() -> Iterator[Path]:
    """Keep the builds of websites out of the user's cache, and yield a subprocess's XDG_CACHE_HOME.

    The folder outlasts a run, so that the engine is downloaded and compiled only once.
    """
    home = ROOT / "build/test-cache"
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(disk_cache, "user_cache_path", lambda *_, **__: home / "raftviz")
        yield home


@pytest.fixture(scope="session")
def lecture_engine(cache_home: Path) -> str:
    """Return the engine of lecture files, and leave it in the tests' cache. Needs Node and npm."""
    from raftviz.site.lecture_engine import lecture_engine as build

    return build()


@pytest.fixture
def server_has_engine(lecture_engine: str, cache_home: Path, monkeypatch: pytest.MonkeyPatch):
    """Let the servers and commands that a test starts put the engine in lecture files."""
    monkeypatch.setenv("RAFTVIZ_ENGINE", "yes")
    monkeypatch.setenv("XDG_CACHE_HOME", str(cache_home))


@pytest.fixture(scope="session")
def root() -> Path:
    """Return the repository's folder."""
    return ROOT


def _require_browser(kind: Kind) -> str:
    """Return the path of an installed browser, or fail the test if there is none."""
    try:
        return find_browser(kind)
    except NoBrowserError as error:
        pytest.fail(str(error), pytrace=False)


@pytest.fixture(scope="session")
def chrome() -> str:
    """Return the path of an installed Chrome, Chromium or Edge."""
    return _require_browser(CHROME)


@pytest.fixture(scope="session")
def firefox() -> str:
    """Return the path of an installed Firefox."""
    return _require_browser(FIREFOX)


@pytest.fixture(scope="session")
def chrome_flags() -> list[str]:
    """Return the browser arguments for Playwright's `launch(args=...)`."""
    return list(FLAGS)


@pytest.fixture(scope="session")
def browser(chrome: str, chrome_flags: list[str]) -> Iterator[Browser]:
    """Yield the one Chrome of this process, which can run only one Playwright."""
    from playwright.sync_api import expect, sync_playwright

    from tests.browser.room import TIMEOUT_MS

    expect.set_options(timeout=TIMEOUT_MS)
    features = f"--disable-features={','.join(DISABLED_FEATURES)}"
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(
            executable_path=chrome,
            args=[*chrome_flags, ONE_PROCESS, NO_OPTIMIZER, features],
        )
        yield browser
        browser.close()

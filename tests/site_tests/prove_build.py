"""The whole site, built by the real command, and what happens when it is published again.

Run this after you change how the site is built or published. It needs Chromium and Node.
"""

import json
import os
import shutil
import subprocess
import sys
import zlib
from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page, expect

from raftviz.course.lessons import starter_lesson
from raftviz.course.lessons.chapters import CHALLENGE_ORDER
from raftviz.course.lessons.loader import ORDER
from raftviz.course.practice.catalog import KINDS, VERSION
from raftviz.site.build import QUESTIONS_PER_KIND, build_site
from raftviz.site.output import FILE_LIST
from tests.browser.bundles import fresh_bundles  # noqa: F401 (an autouse fixture)
from tests.conventions.files import ROOT
from tests.site_tests import inspection
from tests.site_tests.hosting import BASE, HostedSite, host

SHORT_CASE = "test_site_at_another_address_says_how_to_fix_it"


OWN_NOTES = ("Xylophone", "耳语备注")
TEACHER_KEY = "a-key-from-the-environment"

SMALL_BUILD = """
import sys
from pathlib import Path
from raftviz.site.build import build_site
out, lesson = map(Path, sys.argv[1:3])
build_site(out, lessons=[lesson], questions=3, only=["partition", "elect-node3", "mine"], workers=int(sys.argv[3]))
"""


def write_lesson(folder: Path) -> Path:
    folder.mkdir(exist_ok=True)
    for name, lang, note in zip(("mine.yaml", "mine.zh.yaml"), ("en", "zh"), OWN_NOTES):
        head = "id: mine\ncluster: {nodes: 3}\n" if lang == "en" else ""
        steps = f"steps:\n  - say: Hello\n    notes: {note}\n"
        (folder / name).write_text(f"{head}title: Mine\nsummary: Short\n{steps}", "utf-8")
    return folder / "mine.yaml"


def python(cache_home: Path, *arguments: str | Path, **settings: str) -> None:
    settings |= {"PYTHONPATH": str(ROOT), "XDG_CACHE_HOME": str(cache_home)}
    environment = {**os.environ, **settings}
    subprocess.run([sys.executable, *arguments], env=environment, check=True)


@pytest.fixture(scope="module")
def whole(tmp_path_factory: pytest.TempPathFactory, cache_home: Path) -> Path:
    folder = tmp_path_factory.mktemp("whole")
    options = ("--base", BASE, "--lesson", write_lesson(folder))
    command = ("-m", "raftviz", "site", folder / "out", *options)
    python(cache_home, *command, RAFTVIZ_TEACHER_KEY=TEACHER_KEY)
    return folder / "out"


def test_whole_site_has_every_lesson_challenge_and_question(whole: Path) -> None:
    pages = [f"lesson/{name}" for name in (*ORDER, "mine")]
    pages += [f"{page}/sheet" for page in pages] + [f"challenge/{name}" for name in CHALLENGE_ORDER]
    [assets] = (whole / "assets").iterdir()
    for language, folder in (("en", whole), ("zh", whole / "zh")):
        assert [page for page in pages if not (folder / page / "index.html").is_file()] == []
        for kind in KINDS:
            pack = (assets / f"api/practice/{VERSION}/{kind}/{language}.bin").read_bytes()
            assert len(json.loads(zlib.decompress(pack))) >= QUESTIONS_PER_KIND, kind


def test_whole_site_fits_the_limits_of_common_hosts(whole: Path) -> None:
    names = inspection.list_files(whole)
    assert len(names) < 1_000
    assert sum((whole / name).stat().st_size for name in names) < 113_000_000


def test_whole_site_has_no_broken_link(whole: Path) -> None:
    assert inspection.broken_links(whole, BASE) == []


def test_whole_site_has_a_policy_in_every_page(whole: Path) -> None:
    assert inspection.policy_problems(whole, BASE) == []


def test_whole_site_has_no_notes_secrets_or_local_paths(whole: Path) -> None:
    paths = (ROOT, whole.parent, Path(sys.prefix).resolve(), Path.home() / ".cache")
    private = (*OWN_NOTES, TEACHER_KEY, "http://localhost/lesson", *map(str, paths))
    assert inspection.files_containing(whole, *private) == []
    assert inspection.find_phrases(whole, inspection.note_phrases()) == {}


def test_notes_are_included_on_request(tmp_path: Path) -> None:
    out, lesson = tmp_path / "out", write_lesson(tmp_path)
    build_site(out, lessons=[lesson], notes=True, questions=1, only=["mine"])
    for note in OWN_NOTES:
        assert inspection.files_containing(out, note)
    phrases = inspection.note_phrases()
    assert len(phrases) > len(ORDER)
    assert inspection.find_phrases(out, phrases).keys() == phrases


def test_builds_are_identical_whatever_the_hash_seed_and_number_of_workers(
    tmp_path: Path, cache_home: Path
) -> None:
    def build(seed: str) -> dict[str, bytes]:
        out, own_cache = tmp_path / seed / "out", tmp_path / f"cache-{seed}"
        if cache_home.exists():  # Each build must generate its questions, but needs no download.
            shutil.copytree(cache_home, own_cache, ignore=shutil.ignore_patterns("questions"))
        command = ("-c", SMALL_BUILD, out, write_lesson(out.parent), seed)
        python(own_cache, *command, PYTHONHASHSEED=seed)
        return {name: (out / name).read_bytes() for name in inspection.list_files(out)}

    first, second = build("1"), build("2")
    assert first[FILE_LIST] == second[FILE_LIST]
    assert [name for name in first if first[name] != second[name]] == []


# In a browser.


def build_version(folder: Path, title: str) -> Path:
    lesson, out = folder / "mine.yaml", folder / "out"
    lesson.write_text(starter_lesson("mine", title), "utf-8")
    only = ["mine", "partition"]
    build_site(out, base=BASE, lessons=[lesson], engine=False, questions=3, only=only)
    return out


@pytest.fixture(scope="module")
def old(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return build_version(tmp_path_factory.mktemp("old"), "Old")


@pytest.fixture(scope="module")
def new(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return build_version(tmp_path_factory.mktemp("new"), "New")


@pytest.fixture
def site(tmp_path: Path, old: Path) -> Iterator[HostedSite]:
    with host(tmp_path) as hosted:
        shutil.copytree(old, hosted.folder)
        yield hosted


@pytest.fixture
def page(browser: Browser) -> Iterator[Page]:
    with browser.new_page() as opened:
        yield opened


def publish(version: Path, site: HostedSite) -> str:
    """Replace the hosted site, and return the path of its assets."""
    shutil.rmtree(site.folder)
    shutil.copytree(version, site.folder, copy_function=shutil.copy)
    [assets] = (version / "assets").iterdir()
    return f"{BASE}/assets/{assets.name}"


@pytest.mark.parametrize("path", ["", "lesson/partition/"])
def test_cached_page_reloads(page: Page, site: HostedSite, old: Path, new: Path, path: str) -> None:
    assets = publish(new, site)
    cached = old / path / "index.html"
    page.route(f"{site.url}/{path}", lambda route: route.fulfill(path=cached), times=1)
    page.goto(f"{site.url}/{path}", wait_until="commit")
    expect(page.locator("html")).to_have_attribute("data-assets", assets)


def test_open_page_reloads_when_a_fetch_fails(page: Page, site: HostedSite, new: Path) -> None:
    page.goto(f"{site.url}/docs/", wait_until="networkidle")
    assets = publish(new, site)
    page.evaluate("void fetch(`${document.documentElement.dataset.assets}/api/demo.json`)")
    expect(page.locator("html")).to_have_attribute("data-assets", assets)


def test_page_that_stays_outdated_reloads_only_once(page: Page, site: HostedSite) -> None:
    shutil.rmtree(site.folder / "assets")
    loads: list[str] = []
    page.on(
        "request", lambda request: request.is_navigation_request() and loads.append(request.url)
    )
    page.goto(f"{site.url}/", wait_until="commit")
    page.wait_for_load_state("networkidle")
    assert len(loads) == 2


def test_site_at_another_address_says_how_to_fix_it(
    page: Page, site: HostedSite, old: Path
) -> None:
    shutil.rmtree(site.folder)
    shutil.copytree(old, site.folder / "moved")
    for path in ("", "zh/lesson/partition/"):
        page.goto(f"{site.url}/moved/{path}", wait_until="commit")
        expect(page.locator("body")).to_contain_text(f"--base {BASE}/moved”")
    page.goto((old / "index.html").as_uri())
    expect(page.locator("body")).to_contain_text("http.server")


def test_compressed_proof_plays_without_the_engine(page: Page, site: HostedSite) -> None:
    page.goto(f"{site.url}/practice/vote/?v=2&seed=1")
    page.locator("#response label").first.click()
    page.locator("#action").click()
    page.get_by_role("button", name="Watch it happen").click()
    expect(page.locator(".watch .stage [data-node]").first).to_be_visible()
    assert site.missing == []

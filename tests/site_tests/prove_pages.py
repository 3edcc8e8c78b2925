"""The pages outside a room, in a browser, on a small site with the engine and one without.

Run this after you change a site's home, practice, teaching or editor pages. It needs Chromium and
Node.
"""

import re
import zipfile
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import urlencode

import pytest
from playwright.sync_api import Browser, Page, expect

from raftviz.course.lessons import find
from raftviz.course.practice.catalog import KINDS
from raftviz.site.build import build_site
from tests.browser.bundles import fresh_bundles  # noqa: F401 (an autouse fixture)
from tests.browser.grids import PASTE, cell
from tests.site_tests.hosting import BASE, host

SHORT_CASE = "test_prebuilt_proof_needs_no_python"


QUESTIONS = 3
MARKUP = "</textarea>\"'><blink>x</blink><img src=x onerror=alert(1)>"


@pytest.fixture(scope="module")
def folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return tmp_path_factory.mktemp("pages")


@pytest.fixture(scope="module")
def full(folder: Path) -> None:
    build_site(folder / "full", base="/full", questions=QUESTIONS, only={"partition"})


@pytest.fixture(scope="module")
def lean(folder: Path) -> None:
    build_site(
        folder / "lean",
        base="/lean",
        engine=False,
        solutions=True,
        questions=QUESTIONS,
        only={"partition"},
    )


@pytest.fixture(scope="module")
def origin(folder: Path) -> Iterator[str]:
    with host(folder) as site:
        yield site.url.removesuffix(BASE)
    assert site.missing == []


@pytest.fixture
def page(browser: Browser, origin: str) -> Iterator[Page]:
    """Yield a tab, and fail on any failed request or page error."""
    context = browser.new_context(base_url=origin, viewport={"width": 1366, "height": 768})
    failures: list[object] = []
    context.on("weberror", lambda error: failures.append(error.error.message))
    context.on("console", lambda message: message.type == "error" and failures.append(message.text))
    context.on(
        "response", lambda response: response.status >= 400 and failures.append(response.url)
    )
    yield context.new_page()
    context.close()
    assert failures == []


def answer(page: Page) -> None:
    """Give any answer to the practice question on screen."""
    page.locator(".practice:not([aria-busy]) input").first.evaluate("input => input.click()")
    page.locator("#action").click()
    expect(page.locator(".practice")).to_have_attribute("data-state", "answered")


@pytest.mark.usefixtures("lean")
def test_language_follows_the_switch_and_the_query(page: Page, origin: str) -> None:
    page.goto("/lean/?q=vote")
    page.locator(".languages a").click()
    expect(page).to_have_url(f"{origin}/lean/zh/?q=vote")
    for path, wanted in {
        "/glossary?lang=zh-CN#term": "/zh/glossary/#term",
        "/zh/docs/lab/?lang=en": "/docs/lab/",
        "/teach/?lang=constructor": "/teach/?lang=constructor",
        "/practice/vote?v=1&seed=2&lang=zh": "/zh/practice/vote/?v=1&seed=2",
        "/lesson/partition?step=3&lang=zh": "/zh/lesson/partition/?step=3",
        "/embed?lesson=partition&lang=zh": "/zh/embed/?lesson=partition",
        "/teach/": "/zh/teach/",
    }.items():
        page.goto(f"/lean{path}", wait_until="commit")
        expect(page).to_have_url(f"{origin}/lean{wanted}")


@pytest.mark.usefixtures("lean")
def test_plans_follow_the_query(page: Page) -> None:
    page.goto("/lean/teach/")
    page.locator("[name=plan]").last.check()
    plan = page.locator("[name=plan]").last.input_value()
    page.goto(page.url)
    expect(page.locator("table:visible")).to_have_attribute("data-plan", plan)
    page.goto(f"/lean/lectures/?plan={plan}")
    expect(page.locator("main > section:visible")).to_have_attribute("data-plan", plan)
    page.goto("/lean/lectures/")
    expect(page.locator("[data-solution]").first).to_be_hidden()
    page.locator("#show-solutions a").click()
    expect(page.locator("[data-solution]").first).to_be_visible()


@pytest.mark.parametrize("kind", KINDS)
@pytest.mark.usefixtures("full")
def test_practice_needs_no_python(page: Page, kind: str) -> None:
    page.goto(f"/full/practice/{kind}/")
    for _ in range(QUESTIONS + 1):
        answer(page)
        page.locator("#action").click()
    assert page.workers == []


@pytest.mark.usefixtures("lean")
def test_prebuilt_proof_needs_no_python(page: Page) -> None:
    page.goto("/lean/practice/vote/?v=1&seed=0")
    answer(page)
    page.locator(".practice-watch > button").click()
    expect(page.locator(".watch .node").first).to_be_visible()


@pytest.mark.usefixtures("lean")
def test_parts_without_an_engine_say_so(page: Page) -> None:
    for path in ("/edit/", "/possible/?history=x"):
        page.goto(f"/lean{path}")
        expect(page.locator("#unavailable")).to_be_visible()
    page.goto("/lean/practice/vote/?seed=5000")
    expect(page.locator("main")).to_contain_text("unavailable")
    page.locator("#action").click()
    answer(page)
    page.goto("/lean/")
    page.locator(".demo .node").first.click(force=True)
    expect(page.locator(".demo-caption")).to_contain_text("unavailable")


@pytest.mark.usefixtures("full")
def test_other_seed_and_its_proof_come_from_the_engine(page: Page) -> None:
    page.goto("/full/zh/practice/election/?v=1&seed=7301")
    answer(page)
    page.locator(".practice-watch > button").click()
    expect(page.locator(".watch .node").first).to_be_visible()


@pytest.mark.usefixtures("full")
def test_pasted_logs_replace_the_grid_or_one_row(page: Page) -> None:
    page.goto("/full/possible")
    cell(page, "S1, index 1").fill("1")
    page.locator("[type=submit]").click()
    expect(page.locator("#verdict")).to_be_focused()
    cell(page, "S1, index 1").evaluate(PASTE, "A: [1, 2]   B: [1, 2]   C: [1]")
    expect(page.locator("#election dt")).to_have_text(["A", "B", "C"])
    cell(page, "C, index 1").evaluate(PASTE, "1 2 2")
    expect(cell(page, "C, index 3")).to_have_value("2")
    expect(cell(page, "A, index 2")).to_have_value("2")


@pytest.mark.usefixtures("full")
def test_is_this_possible_keeps_one_engine_and_shows_links_as_text(page: Page) -> None:
    workers: list[str] = []
    page.on("worker", lambda worker: workers.append(worker.url))
    page.goto(f"/full/possible?{urlencode({'history': MARKUP})}")
    expect(page.locator("#answer")).to_have_attribute("data-status", "invalid")
    expect(page.locator("textarea")).to_have_value(MARKUP)
    expect(page.locator("blink, img")).to_have_count(0)

    page.locator("main .sheet-ways a").first.click()
    expect(page.locator("#bars > *")).to_be_visible()
    page.locator(".possible-tabs a").first.click()
    page.locator("[data-entry] input").first.fill("1")
    page.locator("[type=submit]").click()
    expect(page.locator("#verdict")).to_be_focused()
    expect(page.locator("#answer a")).to_have_attribute("href", re.compile(r"^/full/sandbox/\?"))
    page.locator("#watch").click()
    expect(page.locator(".watch .node").first).to_be_visible()
    page.go_back()
    expect(page.locator(".watch")).to_have_count(0)
    expect(page.locator("#bars > *")).to_be_visible()

    page.evaluate("query => history.pushState(null, '', query)", f"?protocol={MARKUP}")
    page.go_back()
    page.go_forward()
    expect(page.locator("#offline")).to_contain_text("blink")
    expect(page.locator("blink, img")).to_have_count(0)
    assert len(workers) == 1


@pytest.mark.usefixtures("full")
def test_question_bank_is_downloaded(page: Page) -> None:
    page.goto("/full/teach/")
    page.locator("#bank-open").click()
    page.locator("[name=kind]").first.check()
    page.locator("[name=format]").select_option("qti")
    page.locator("[name=count]").fill("2")
    page.locator("[name=seed]").fill("4711")
    with page.expect_download(timeout=60_000) as download:
        page.locator("#bank [type=submit]").click()
    assert download.value.suggested_filename.endswith(".zip")
    assert zipfile.ZipFile(download.value.path()).testzip() is None
    expect(page.locator("#bank-status")).to_contain_text("4711")


@pytest.mark.usefixtures("full")
def test_lesson_is_written_and_published(page: Page, tmp_path: Path) -> None:
    page.goto("/full/zh/edit/")
    expect(page.locator("#state")).to_have_attribute("data-state", "good")
    expect(page.frame_locator("#preview").locator(".node").first).to_be_visible()
    page.locator("#open").click()
    page.locator("#open-menu").get_by_text(find("partition").texts["zh"].title).click()
    expect(page.frame_locator("#preview").locator("#title")).to_contain_text("partition")
    expect(page.locator("#start-class")).to_have_count(0)
    page.locator("#share").click()
    page.locator("#share-menu button").first.click()
    link = page.locator("dialog input").first.input_value()
    with page.expect_download() as download:
        page.locator(".publish-file button").click()
    download.value.save_as(tmp_path / "lesson.html")
    page.goto((tmp_path / "lesson.html").as_uri())
    expect(page.frame_locator("iframe").locator(".node").first).to_be_visible()
    page.goto(link)
    expect(page.locator(".node").first).to_be_visible()


@pytest.mark.usefixtures("full")
def test_own_lecture_is_presented(page: Page) -> None:
    page.goto("/full/edit/#yaml=title:%20Mine%0Asteps:%20[{elect:%20node1}]")
    expect(page.get_by_label("Lesson title")).to_have_value("Mine")
    page.goto("/full/teach/")
    page.get_by_role("button", name="Customize").click()
    for _ in range(page.locator("#own-lecture li").count()):
        page.locator("#own-lecture [data-action=remove]").first.press("Enter")
    for lesson in ("Mine", "partition"):
        page.get_by_label("Add a lesson").select_option(lesson)
        page.get_by_role("button", name="Add", exact=True).click()
    page.locator("#present").click()
    expect(page.get_by_role("heading", name="node1 is elected")).to_be_visible(timeout=60_000)
    page.wait_for_function("() => window.raftviz?.model().lesson && !raftviz.model().playing")
    page.keyboard.press("PageDown")  # An own lecture has no closing pages.
    expect(page.locator("body")).to_have_attribute("data-lesson", "partition")


@pytest.mark.usefixtures("full")
def test_home_page_cluster_takes_a_command(page: Page) -> None:
    page.goto("/full/")
    page.locator(".demo [name=crash][aria-disabled=false]").click()
    expect(page.locator(".demo [name=heal]")).to_have_attribute("aria-disabled", "false")
    expect(page.locator(".demo-caption")).to_have_attribute("aria-live", "polite")
    expect(page.locator(".demo-caption[data-problem]")).to_have_count(0)

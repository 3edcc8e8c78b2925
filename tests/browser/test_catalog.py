"""The course on the home page: search and progress."""

import json
import re
from collections.abc import Callable

import pytest
from playwright.sync_api import BrowserContext, Page, expect

from raftviz.course import challenges, lessons
from raftviz.course.lessons.chapters import chapters
from raftviz.course.lessons.material.faq import faq
from tests.browser.room import Room
from tests.server.process import Server

Contexts = Callable[..., BrowserContext]


def store_progress(browser: BrowserContext, done: list[str], **begun: int) -> None:
    """Store progress as version 0.3.0 did: lessons that are `done`, and the step of others."""
    records = {
        name: {"step": begun.get(name, steps), "of": steps, "right": 1, "asked": 1}
        | {"done": name in done, "at": at}
        for at, name in enumerate([*done, *begun])
        for steps in [len(lessons.find(name).steps)]
    }
    written = json.dumps(json.dumps(records))
    browser.add_init_script(
        f"if (location.protocol !== 'about:') localStorage.setItem('raftviz:progress', {written})"
    )


def open_chapters(page: Page) -> list[str]:
    names: list[str] = page.eval_on_selector_all(".chapter[open]", "all => all.map(e => e.id)")
    return names


def assert_only_home_scripts(asked: list[str]) -> None:
    """Check that the requested URLs have none of a room's code."""
    scripts = [url for url in asked if re.search(r"\.js\b", url)]
    own = re.compile("-raftviz-(home|demo|site|old_browser)")
    assert [url for url in scripts if not own.search(url)] == []
    assert [url for url in asked if "socket.io" in url] == []


def test_lessons_can_be_searched(context: Contexts, server: Server) -> None:
    page = context().new_page()
    asked: list[str] = []
    page.on("request", lambda request: asked.append(request.url))
    page.goto(f"{server.url}/?lang=en")
    expect(page.locator("#lesson-what-is-consensus")).to_have_attribute("data-next", "")
    expect(page.locator("#lesson-partition")).to_be_visible()

    assert not any("minisearch" in url or "/api/search" in url for url in asked), (
        "the search library loads on the first search"
    )
    page.keyboard.press("/")
    field, found = page.get_by_role("searchbox"), page.locator("#found")
    expect(field).to_be_focused()
    field.fill("electon")
    expect(page.locator('#results [href="/lesson/election"]')).to_be_visible()
    for text, path in (
        ("possible", "/possible"),
        ("flp", "/lesson/flp"),
        ("paxos-gap", "/challenge/paxos-gap"),
    ):
        field.fill(text)
        expect(page.locator(f'#results [href="{path}"]')).to_be_visible()
    field.fill("who is the leader in chain replication?")
    expect(found.get_by_role("link")).to_have_attribute("href", "/lesson/just-a-backup")
    expect(page.locator("#results details")).to_have_count(0)
    field.fill("server reboots does it forget everything")
    nearest = page.locator("#results details", has_text="What must a node save to disk?")
    expect(nearest.get_by_role("link")).to_be_hidden()
    nearest.locator("summary").click()
    expect(nearest.get_by_role("link")).to_be_visible()
    field.fill("6.824")
    expect(found).to_contain_text("6.824")
    expect(found.get_by_role("link")).to_have_attribute("href", "/faq")
    expect(page.locator("#results li")).to_have_count(0)
    expect(page.locator(".chapter:visible")).to_have_count(0)
    page.locator("#show-all").click()
    expect(field).to_be_focused()
    expect(page.locator(".chapter:visible")).to_have_count(len(chapters()) - 1)
    assert open_chapters(page) == ["chapter-core"]
    assert_only_home_scripts(asked)


@pytest.mark.proof
def test_search_mixes_languages_and_keeps_its_level_in_another_language(
    context: Contexts, server: Server
) -> None:
    page = context().new_page()
    asked: list[str] = []
    page.on("request", lambda request: asked.append(request.url))
    page.goto(f"{server.url}/?lang=en")
    field = page.get_by_role("searchbox")
    field.fill("选举 figure 8")
    lesson_links = page.locator('#results .course-link[href^="/lesson/"]')
    expect(lesson_links.first).to_have_attribute("href", "/lesson/figure-8")

    page.goto(f"{server.url}/?level=beginner")
    everything = [*lessons.library(), *challenges.builtin().values()]
    easy = [each for each in everything if each.level == "beginner"]
    expect(page.locator("#results li")).to_have_count(len(easy))
    field.fill("split")
    expect(page.locator('#results [href="/lesson/split-vote"]')).to_be_visible()
    expect(page.locator("#lesson-what-is-consensus")).to_be_hidden()
    assert page.url.endswith("level=beginner&q=split")
    page.get_by_role("link", name="中文").click()
    expect(page).to_have_url(re.compile("level=beginner.*q=split"))
    expect(page.get_by_role("link", name="选票瓜分", exact=True).first).to_be_visible()
    expect(field).to_have_value("split")
    assert_only_home_scripts(asked)


def test_looked_up_step_leads_back_to_the_search_and_saves_no_progress(
    open_room: Callable[..., Room],
) -> None:
    room = open_room("/lesson/election?step=2&lookup=yes")
    room.expect_step(2)
    room.page.reload()
    room.expect_step(2)
    room.page.locator("#header").get_by_role("link", name="Search").click()
    expect(room.page.locator("#search-field")).to_be_focused()
    assert room.evaluate("localStorage.getItem('raftviz:progress')") is None


@pytest.mark.proof
def test_step_is_looked_up_from_a_lesson_without_changing_where_to_resume(
    context: Contexts, server: Server
) -> None:
    page = context().new_page()
    page.goto(f"{server.url}/lesson/election?lang=en&step=2")
    Room(page).expect_step(2)
    Room(page).press("Next step")  # Opening a step's link alone saves no progress.
    Room(page).expect_step(3)
    page.locator("#header").get_by_role("link", name="Search").click()
    expect(page.get_by_role("searchbox")).to_be_focused()
    page.keyboard.type("why are election timeouts random")
    nearest = page.locator("#results summary").first
    expect(nearest).to_have_text(faq("en")["questions"]["random-timeouts"]["question"])
    nearest.click()
    links = page.locator('.course-step[href^="/lesson/split-vote?step=10&"]')
    expect(links).to_have_count(2)  # The answer and the lesson both lead there.
    links.first.click()
    Room(page).expect_step(10)
    page.reload()
    Room(page).expect_step(10)
    page.goto(f"{server.url}/")
    expect(page.locator("#resume")).to_have_attribute("href", "/lesson/election?step=3")


@pytest.mark.proof
def test_slow_search_does_not_show_its_results_after_a_later_one(
    context: Contexts, server: Server
) -> None:
    page = context().new_page()
    page.goto(f"{server.url}/?lang=en&q=flp")
    first = page.locator('#results [href^="/lesson/"].course-link').first
    expect(first).to_have_attribute("href", "/lesson/flp")
    # Both texts wait for the Chinese index, which takes many tasks to build.
    page.get_by_role("searchbox").evaluate("""async (field) => {
        window.updates = 0;
        new MutationObserver((records) => (window.updates += records.length))
            .observe(document.querySelector('#results'), { childList: true });
        for (const text of ['脑裂', '选票瓜分']) {
            field.value = text;
            field.dispatchEvent(new Event('input', { bubbles: true }));
            await new Promise((resolve) => setTimeout(resolve));
        }
    }""")
    expect(first).to_have_attribute("href", "/lesson/split-vote")
    assert page.evaluate("window.updates") == 1


def test_progress_is_shown_and_can_be_cleared(context: Contexts, server: Server) -> None:
    browser = context()
    store_progress(browser, [*chapters()[0].lessons, "partition-paper"], prevote=5)
    page = browser.new_page()
    page.goto(f"{server.url}/?lang=en")
    begun, address = page.locator("#lesson-prevote"), re.compile(r"/lesson/prevote\?step=5$")
    expect(page.locator("#resume")).to_have_attribute("href", address)
    assert open_chapters(page) == ["chapter-core", "chapter-leader"]
    expect(page.locator("#course-count")).to_have_text(re.compile(r"^7\D+35"))
    expect(page.locator("#chapter-core .chapter-count")).to_have_text(re.compile(r"^7\D+7"))
    expect(page.locator("#lesson-partition-paper .mark-correct")).to_be_visible()
    expect(page.locator("#lesson-election .course-status")).to_contain_text(re.compile(r"1\D+\d"))

    reset = page.locator("#reset button")
    reset.click()
    expect(page.locator(".course-lesson[data-next]")).to_have_id("lesson-what-is-consensus")
    assert page.evaluate("localStorage.getItem('raftviz:progress')") is None
    expect(reset).to_be_focused()
    page.keyboard.press("Enter")  # Undo.
    begun.locator(".course-status a").click()
    expect(page).to_have_url(address)

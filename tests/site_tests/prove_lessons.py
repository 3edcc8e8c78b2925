"""Every lesson in both languages, with deep links, embeds and worksheets, on a site with no engine.

Run this after you change the site, or how it plays a lesson. It needs Chromium and Node.

The last tests use a site with an engine, which a lesson starts while the student reads.
"""

import json
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page, expect

from raftviz.course import lessons
from raftviz.course.lessons.chapters import ORDER
from raftviz.simulation import session
from raftviz.site.build import build_site
from tests.browser.bundles import fresh_bundles  # noqa: F401 (an autouse fixture)
from tests.browser.lesson_review import review_lesson
from tests.browser.room import POLL, Room
from tests.browser.sharing import dialog, handout_dialog, save
from tests.site_tests.hosting import BASE, HostedSite, host

SHORT_CASE = "test_why_waits_for_a_retry_while_the_lesson_goes_on"


Visit = Callable[[str], Room]

OWN = "my-lesson"
"""A teacher's lesson: a copy of one that has questions and side-by-side steps."""

FINISH = f"""async () => {{
  const {{ model }} = raftviz;
  const find = (selector) => document.querySelector(selector);
  const until = async (what, holds) => {{
    if (!(await ({POLL})(holds))) throw new Error(`no ${{what}} at step ${{model().step + 1}}`);
  }};
  const problems = new Set();
  for (const step of model().lesson.steps) {{
    await until('arrival', () => model().step === step.index && !model().playing);
    if (step.beside) await until('comparison', () => model().compare === `protocol:${{step.beside}}`);
    const question = step.ask ?? step.predict;
    if (question) {{
      const isWrong = (button) => button.textContent !== question.answer;
      const choices = () => [...document.querySelectorAll('.question [role=group] .choice')];
      await until('question', () => find('.question-text')?.textContent.endsWith(question.question) && choices()[0]);
      choices().find(isWrong).click();
      await until('feedback', () => find('.feedback[data-right=false]'));
      if (step.predict) await until('outcome', () => model().aside && !model().playing);
    }}
    problems.add(model().error).add(model().notice);
    await until('next step', () => {{
      if (model().step !== step.index || model().ended) return true;
      if (!model().playing) raftviz.dispatch({{ type: 'forward' }});
    }});
  }}
  return [...problems].filter(Boolean);
}}"""
"""JavaScript function that takes a lesson with wrong answers, and returns the banners that it saw."""

WATCH_ENGINE = """
window.engine = { workers: 0 };
const released = new Promise((resolve) => (engine.release = resolve));
window.Worker = class extends Worker {
  constructor(...parameters) {
    super(...parameters);
    engine.workers += 1;
    this.addEventListener('message', ({ data }) => {
      engine.isReady ||= 'ready' in data;
      engine.hasFailed ||= 'failed' in data;
    });
  }
  postMessage(message) {
    released.then(() => super.postMessage(message));
  }
};
new MutationObserver(() => (engine.hadPanel ||= !!document.querySelector('[data-engine]')))
  .observe(document, { childList: true, subtree: true });
"""
"""Init script that records what the engine does, and holds it back until `engine.release()`."""

LESSON_STATE = """() => {
  const { room, step, seq, last, branches, answers, error, notice } = raftviz.model();
  const stored = [{ ...localStorage }, location.href];
  return JSON.stringify([room, step, seq, last, branches, answers, error, notice, stored]);
}"""


@pytest.fixture(scope="module")
def site_url(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    folder = tmp_path_factory.mktemp("lessons")
    own = folder / f"{OWN}.yaml"
    source = lessons.find("same-partition").tree.text
    own.write_text(source.replace("id: same-partition", f"id: {OWN}"), "utf-8")
    with host(folder) as site:
        build_site(site.folder, base=BASE, lessons=[own], engine=False, questions=1)
        yield site.url


@pytest.fixture
def page(browser: Browser) -> Iterator[Page]:
    context = browser.new_context(reduced_motion="reduce", viewport={"width": 1366, "height": 768})
    yield context.new_page()
    context.close()


@pytest.fixture
def visit(page: Page, site_url: str) -> Iterator[Visit]:
    """Yield a function that opens a path in one tab, and fail on any failed request or page error."""
    failures: list[object] = []
    page.on("pageerror", lambda error: failures.append(error.message))
    page.on("console", lambda message: message.type == "error" and failures.append(message.text))
    page.on("response", lambda response: response.status >= 400 and failures.append(response.url))
    page.on("worker", lambda worker: failures.append(worker.url))
    # Leaving a page aborts its requests.
    page.on("requestfailed", lambda each: "ABORTED" in str(each.failure) or failures.append(each))

    def open_path(path: str) -> Room:
        page.goto(site_url + path)
        return Room(page)

    yield open_path
    assert failures == []


@pytest.mark.parametrize("lesson", [*ORDER, OWN])
@pytest.mark.parametrize("root", ["", "/zh"], ids=["english", "chinese"])
def test_lesson_can_be_finished(visit: Visit, root: str, lesson: str) -> None:
    room = visit(f"{root}/lesson/{lesson}/")
    room.wait_for("model.connection === 'open'")
    if lesson != OWN:
        found = lessons.find(lesson)
        assert room.model("session.title") == (found.texts["zh"] if root else found).title
    assert room.page.evaluate(FINISH) == []
    expect(room.page.locator(".lesson-onward")).to_be_visible()
    assert json.loads(room.page.evaluate("localStorage['raftviz:progress']"))[lesson]["done"]


def test_missed_questions_are_asked_again(visit: Visit, site_url: str) -> None:
    review_lesson(visit("/"), site_url)


def first_question(lesson: str) -> int:
    return next(at for at, step in enumerate(lessons.find(lesson).steps, 1) if step.predict)


def test_reload_and_language_switch_keep_the_step_and_the_answer(visit: Visit) -> None:
    step = first_question("election")
    room = visit(f"/lesson/election/?step={step}")
    room.page.locator(".question .choice").first.click()
    room.wait_for("!model.playing")
    answers = room.model("answers")
    room.page.reload()
    room.wait_for(f"model.step === {step - 1}")
    assert answers and room.model("answers") == answers
    room.press("More options")
    room.page.locator("[hreflang=zh]:visible").click()
    room.wait_for(f"document.documentElement.lang === 'zh' && model.step === {step - 1}")
    assert room.model("answers") == answers


def test_deep_links_open_their_moment(visit: Visit) -> None:
    visit("/lesson/partition?step=6").expect_step(6)
    visit("/lesson/partition/?event=40&branch=main").wait_for("model.seq === 40")
    room = visit("/lesson/partition/?step=3&lang=zh-CN")
    room.wait_for("document.documentElement.lang === 'zh' && model.step === 2")
    target = "protocol:" + next(
        step.screen.beside for step in lessons.find("same-partition").steps if step.screen.beside
    )
    visit(f"/lesson/same-partition/?compare={target}").wait_for(f"model.compare === '{target}'")


@pytest.mark.parametrize(
    "query",
    ["step=six", "step=99", "event=-1", "event=99999", "event=4&branch=b7", "compare=nothing"],
)
def test_bad_link_opens_the_lesson_with_a_message(visit: Visit, query: str) -> None:
    room = visit(f"/lesson/partition/?{query}")
    expect(room.page.locator(".banner[role=alert]")).to_be_visible()
    room.wait_for("model.lesson && model.connection === 'open'")


def test_share_offers_only_links_that_need_no_server(visit: Visit, site_url: str) -> None:
    room = visit("/lesson/partition/?step=3&screen=remote&class=abc")
    room.share()
    expect(room.page.locator("#teach-button:visible, .connection")).to_have_count(0)
    expect(room.button("Teach")).to_have_count(0)
    fields = room.page.locator("#share input:visible")
    expect(fields).to_have_count(2)
    moment, run = (each.input_value() for each in fields.all())
    assert moment == f"{site_url}/lesson/partition/?step=3&event={room.model('seq')}"
    assert run.startswith(f"{site_url}/run/#s=")


def test_exports_need_no_engine(visit: Visit, tmp_path: Path) -> None:
    room = visit("/lesson/partition/?step=3")
    room.wait_for("model.connection === 'open'")
    sheet = dialog(room)
    sheet.get_by_role("radio", name="PNG", exact=True).check()
    assert save(sheet, "PNG", tmp_path).read_bytes().startswith(b"\x89PNG")
    sheet.get_by_role("radio", name="Session", exact=True).check()
    saved = session.loads(save(sheet, "Session", tmp_path).read_text("utf-8"))
    assert saved.moment == session.Moment("main", room.model("seq"))
    sheet.get_by_role("button", name="Handout").click()
    handout = handout_dialog(room.page)
    handout.get_by_label("Include answers").check()
    expect(handout.locator("[data-mark=right]").first).to_be_visible()
    figures, on_slides = handout.locator("figure"), "not to scale"
    expect(figures.filter(has_not_text=on_slides)).to_have_count(room.model("lesson.steps.length"))
    expect(figures.last).to_contain_text(on_slides)


def test_embed_takes_its_options_and_grades_its_question(visit: Visit) -> None:
    step = first_question("election")
    page = visit(f"/embed/?lesson=election&step={step}&theme=dark&lang=zh").page
    expect(page.locator("#title")).to_have_text(lessons.find("election").texts["zh"].title)
    expect(page.locator("html")).to_have_attribute("data-theme", "dark")
    expect(page.locator("#open")).to_have_attribute(
        "href", f"{BASE}/zh/lesson/election/?step={step}"
    )
    page.locator(".choice").first.click()
    expect(page.locator(".feedback")).to_be_visible()
    visit(f"/embed/?lesson={OWN}&autoplay=1")
    expect(page.get_by_role("button", name="Pause")).to_be_visible()
    visit("/embed/?lesson=election&theme=blue")
    expect(page.locator(".embed-note")).to_contain_text("theme=blue")
    visit("/embed/?lesson=elektion")
    expect(page.get_by_role("alert")).to_contain_text("elektion")


def test_worksheet_shows_its_answers_only_when_asked(visit: Visit, site_url: str) -> None:
    page = visit("/zh/lesson/election/sheet/").page
    expect(page.locator("footer")).to_contain_text(f"{site_url}/zh/lesson/election")
    expect(page.locator(".right")).to_have_count(0)
    page.locator("#answers").click()
    expect(page.locator(".right").first).to_be_visible()
    visit("/lesson/election/sheet?answers=1&lang=zh")
    expect(page.locator("html[lang=zh] .right").first).to_be_visible()
    visit("/lesson/election/sheet/?answers=maybe")
    expect(page.get_by_role("alert")).to_be_visible()


def test_try_it_says_that_the_site_has_no_engine(visit: Visit) -> None:
    room = visit("/lesson/partition/?step=3")
    room.press("Try it")
    expect(room.page.locator(".banner[role=alert]")).to_be_visible()
    room.next_step()
    room.expect_step(4)


def test_engine_starts_unnoticed_after_a_step_and_runs_the_experiment(
    page: Page, built_site: HostedSite
) -> None:
    page.add_init_script(WATCH_ENGINE)
    page.goto(f"{built_site.url}/lesson/partition/")
    room = Room(page)
    room.wait_for("model.connection === 'open'")
    room.next_step()
    room.wait_for("engine.workers === 1 && location.search === '?step=2'")
    before = page.evaluate(LESSON_STATE)
    page.evaluate("engine.release()")
    room.wait_for("engine.isReady")
    assert page.evaluate(LESSON_STATE) == before
    room.tools()
    room.do_to_node("node2", "Crash")
    expect(room.node("node2", "crashed")).to_be_visible()
    assert page.evaluate("[engine.workers, engine.hadPanel]") == [1, False]


def test_failed_early_start_is_silent_and_is_repeated_for_an_experiment(
    page: Page, built_site: HostedSite
) -> None:
    page.add_init_script(WATCH_ENGINE)
    page.context.route("**/*.wasm", lambda route: route.abort())
    page.goto(f"{built_site.url}/lesson/partition/")
    room = Room(page)
    room.wait_for("model.connection === 'open'")
    page.evaluate("engine.release()")
    room.next_step()
    room.wait_for("engine.hasFailed")
    assert not page.evaluate("engine.hadPanel") and not room.model("error")
    page.context.unroute("**/*.wasm")
    room.tools()
    room.do_to_node("node2", "Crash")
    expect(room.node("node2", "crashed")).to_be_visible()


def test_experiment_keeps_the_click_the_position_and_the_answers(
    page: Page, built_site: HostedSite
) -> None:
    page.goto(f"{built_site.url}/lesson/partition/?step={first_question('partition')}")
    room = Room(page)
    page.locator(".question .choice").first.click()
    room.next_step()
    room.wait_until_idle()
    seq, answers = room.model("seq"), room.model("answers")
    assert answers
    room.tools()
    room.do_to_node("node2", "Crash")
    for _ in ("started", "reloaded"):
        room.wait_for("model.room")  # Until then, a reloaded page has only its last picture.
        expect(room.node("node2", "crashed")).to_be_visible()
        assert (room.model("branches[1].at"), room.model("answers")) == (seq, answers)
        page.reload()
    assert built_site.missing == []


def test_why_waits_for_a_retry_while_the_lesson_goes_on(page: Page, built_site: HostedSite) -> None:
    page.context.route("**/engine/**", lambda route: route.abort())
    page.goto(f"{built_site.url}/lesson/partition/")
    room = Room(page)
    room.wait_for("model.connection === 'open'")
    room.press("Try it")
    failure = page.locator("[data-engine=failed]")
    expect(failure).to_be_visible()
    assert page.evaluate(FINISH) == []
    room.press("Back to the last step")
    # `do_to_node` would wait for the answer, which needs the engine.
    room.settle()
    room.node("node2").click()
    room.menu().get_by_role("button", name="Why this state?").click()
    page.context.unroute("**/engine/**")
    failure.get_by_role("button").first.click()
    room.wait_for("model.waits?.problem === null")


def test_link_to_an_event_opens_the_edition_that_it_was_made_in(visit: Visit) -> None:
    visit("/lesson/election/?event=50").wait_for("model.seq === 50 && model.step === 7")
    visit("/lesson/election/?event=50&edition=2").wait_for("model.seq === 50 && model.step === 6")
    page = visit("/embed/?lesson=election&event=50").page
    expect(page.locator(".embed-count")).to_contain_text("8 of 8")

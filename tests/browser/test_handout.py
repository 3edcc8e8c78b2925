"""Handouts and printouts: what is on their pages, and who gets the answers."""

import re

import pytest
from playwright.sync_api import expect

from tests.browser.classroom import close_dialog, join, start_class
from tests.browser.editor_bar import menu_item
from tests.browser.layout import PHONE
from tests.browser.room import Room, elected
from tests.browser.sharing import dialog, handout_dialog, open_handout, printed_pages
from tests.browser.slides import SLIDE_FAULTS, assert_slides_are_readable
from tests.campaigns import sweep

PAPERS = [("16:9", 16 / 9), ("A4", 297 / 210), ("Letter", 11 / 8.5)]
"""Each paper's name and aspect ratio."""

CARD_COLUMNS = """(figure) => new Set([...figure.querySelectorAll('text')]
  .filter((each) => each.textContent === 'Follower')
  .map((each) => Math.round(each.getBoundingClientRect().x / 40))).size"""

LAYOUTS = """(slides) => slides.map((slide) => {
  const svg = slide.querySelector('figure svg');
  const { a: scale, e: x, f: y } = svg.getScreenCTM();
  return [100 * scale, x, y - slide.getBoundingClientRect().y];
})"""


def questions_of(room):
    return room.model("lesson.steps.flatMap((step) => step.ask ?? step.predict ?? [])")


@pytest.mark.parametrize("papers", sweep(PAPERS[:1], PAPERS), ids=["wide", "all"])
def test_lesson_prints_one_slide_per_step_and_answers_only_on_request(open_room, papers):
    room = open_room("/lesson/election")
    questions, steps = questions_of(room), room.model("lesson.steps.length")
    sheet = open_handout(room)
    expect(sheet.locator(".print-question > p")).to_have_text([q["question"] for q in questions])
    expect(sheet.locator("[data-mark]")).to_have_count(0)
    ends = sheet.locator(".handout-page:has(.print-question)").evaluate_all(
        "(pages) => pages.map((each) => getComputedStyle(each).breakAfter)"
    )
    assert set(ends) == {"page"}

    # The browser's print command does not wait for the figures.
    printed = room.page.evaluate("""() => {
      document.querySelector('[name=handout-format][value=slides]').click();
      dispatchEvent(new Event('beforeprint'));
      return document.querySelector('.print-sheet').dataset.format;
    }""")
    assert printed == "slides"
    sheet.get_by_label("Include answers").check()
    handout_dialog(room.page)
    right = sheet.locator("[data-mark=right]")
    expect(right).to_contain_text([each["answer"] for each in questions])
    slides = sheet.locator(".handout-page").count()
    assert slides >= 1 + steps + len(questions) + 2  # With the title, the recap and the diagram.
    for paper, aspect in papers:
        sheet.get_by_role("radio", name=paper).check()
        slides = handout_dialog(room.page).locator(".handout-page").count()
        aspects = [width / height for width, height in printed_pages(room.page)]
        assert aspects == [pytest.approx(aspect, abs=0.01)] * slides


def test_slides_are_readable_and_keep_all_text(open_room):
    assert_slides_are_readable(open_room, "election")  # `prove_lesson_layout.py` has the others.


def test_text_that_exceeds_one_slide_continues_on_the_next(open_room):
    page = open_room("/lesson/election?screen=handout").page
    sheet = handout_dialog(page)
    page.evaluate("document.styleSheets[0].insertRule('.handout-text > p { min-height: 90mm }')")
    sheet.get_by_role("radio", name="Slides").check()
    assert handout_dialog(page).evaluate(SLIDE_FAULTS) == []
    assert sheet.locator("[data-continues] figure").count() > 0


def test_deck_has_one_scale_obeys_the_card_layout_and_choices_keep_letters(open_room):
    page = open_room("/lesson/election?screen=handout").page
    sheet = handout_dialog(page)
    sheet.get_by_role("radio", name="Slides").check()
    for layout, columns in (("Ring", 2), ("Rows", 1)):
        sheet.get_by_role("radio", name=layout).check()
        slides = handout_dialog(page).locator("section[data-text]")
        first, *others = slides.evaluate_all(LAYOUTS)
        assert others == [pytest.approx(first, abs=2)] * len(others)
        assert slides.first.evaluate(CARD_COLUMNS) == columns
    expect(sheet.locator(".print-question li").first).to_have_css("list-style-type", "upper-alpha")


def test_deck_puts_its_text_where_the_cluster_is_largest(open_room):
    page = open_room("/lesson/election?screen=handout").page
    sheet = handout_dialog(page)
    # Narrow the figure of the template that wins a tie.
    page.evaluate("""document.styleSheets[0].insertRule(
      '[data-text=beside] .handout-figures { max-width: 80mm }')""")
    sheet.get_by_role("radio", name="Slides").check()
    slides = handout_dialog(page).locator("section[data-text]")
    expect(slides.first).to_have_attribute("data-text", "above")


def test_notes_have_checkboxes_and_numbers_but_no_bare_links(open_room):
    room = open_room("/lesson/partition?screen=handout")
    sheet = handout_dialog(room.page)
    choice = sheet.locator(".print-question li").first
    expect(choice).to_have_css("list-style-type", "none")
    assert choice.evaluate("(each) => getComputedStyle(each, '::before').content") != "none"
    expect(sheet.locator(".handout-text a")).to_have_count(0)
    steps = room.model("lesson.steps")
    expect(sheet.locator(".print-line")).to_have_text([x for step in steps for x in step["lines"]])
    figures = range(1, sheet.locator("figure").count() + 1)
    numbers = [re.compile(rf"\b{number}$") for number in figures]
    expect(sheet.locator("footer span")).to_have_text(numbers)
    # node2 grants this vote, while the request to node3 is still in flight.
    texts = sheet.locator("figure").nth(17).locator("text")
    granted, node2, node3 = (
        texts.filter(has_text=word).last.bounding_box()["x"]
        for word in ("granted", "node2", "node3")
    )
    assert abs(granted - node2) < abs(granted - node3)
    sheet.get_by_label("Title").fill("<b>Week 3</b>")
    expect(sheet.locator("h1")).to_have_text("<b>Week 3</b>")
    assert all(width < height for width, height in printed_pages(room.page))


def test_browser_that_ignores_the_page_size_gets_a_hint_and_lower_slides(context, server):
    page = context().new_page()
    page.add_init_script("Object.defineProperty(navigator, 'vendor', {value: 'Apple Computer'})")
    page.goto(f"{server.url}/lesson/election?screen=handout")
    handout_dialog(page).get_by_role("radio", name="Slides").check()
    handout_dialog(page).get_by_role("radio", name="A4").check()
    sheet = handout_dialog(page)
    expect(sheet.locator("fieldset .hint")).to_be_visible()
    box = sheet.locator(".handout-title").bounding_box()
    assert box["height"] / box["width"] < 0.65


def test_sandbox_handout_follows_the_checked_moments_and_the_layout_on_screen(open_room):
    room = elected(open_room, "/sandbox?nodes=6&seed=7", viewport={"width": 1024, "height": 768})
    room.do("write: {key: 'x', value: '<b>1</b>'}", "advance: 600")
    room.page.keyboard.press(
        "f"
    )  # A projector has rows for six nodes, although the model asks for a ring.
    expect(room.page.locator("#stage .stage-picture")).to_have_attribute("data-arrangement", "rows")
    expect(dialog(room).get_by_role("radio", name="Rows")).to_be_checked()
    room.page.keyboard.press("Escape")
    sheet = open_handout(room)
    figures, checked = sheet.locator("figure"), sheet.get_by_role("checkbox", checked=True)
    moments = room.model("moments.length")
    expect(checked).to_have_count(moments)
    expect(figures).to_have_count(moments + 1)
    assert figures.nth(2).evaluate(CARD_COLUMNS) == 1
    expect(figures.last).to_contain_text("x=<b>1</b>")
    checked.first.uncheck()
    expect(figures).to_have_count(moments)


def test_step_that_compares_protocols_has_both_figures(open_room):
    room = open_room("/lesson/two-phase-commit?screen=handout")
    compared = room.model("lesson.steps.filter((step) => step.beside).length")
    # The diagram of the run names its protocol too.
    expect(handout_dialog(room.page).locator("figcaption")).to_have_count(2 * compared + 1)


def test_editor_opens_the_handout_of_its_draft(context, server):
    page = context().new_page()
    page.goto(f"{server.url}/edit")
    with page.context.expect_page() as opened:
        menu_item(page, "Share", "Handout").click()
    expect(handout_dialog(opened.value).locator("figure").first).to_be_visible()


def test_handout_link_does_not_rejoin_the_class_of_its_tab(context, server):
    teacher, _ = start_class(context(), server, "/lesson/election")
    taught = teacher.model("room")
    teacher.page.goto(f"{server.url}/lesson/election?screen=handout")
    handout_dialog(teacher.page)
    assert teacher.model("room") != taught


@pytest.mark.proof
def test_answers_need_the_teacher_key_and_students_get_no_handout(context, start_server):
    server = start_server(RAFTVIZ_TEACHER_KEY="open sesame")
    visitor = Room(context().new_page())
    visitor.page.goto(f"{server.url}/lesson/election")
    visitor.wait_until_open()
    expect(open_handout(visitor).get_by_label("Include answers")).to_be_disabled()

    teachers = context()
    teachers.request.post(f"{server.url}/teacher", form={"key": "open sesame"})
    teacher, code = start_class(teachers, server, "/lesson/election")
    close_dialog(teacher)
    expect(open_handout(teacher).get_by_label("Include answers")).to_be_enabled()
    teacher.page.keyboard.press("Escape")
    teacher.page.evaluate(
        "raftviz.dispatch({type: 'lessonStep', index: 7})"
    )  # No question is ahead.
    student = join(context().new_page(), server, code)
    student.expect_step(8)
    expect(dialog(student).get_by_role("button", name="Handout")).to_be_hidden()


def test_printout_of_a_question_has_its_choices_and_its_step(open_room):
    room = open_room("/lesson/partition?step=6")
    room.expect_step(6)
    question = room.model("lesson.steps[5].predict")
    room.page.evaluate("window.print = () => {}")
    dialog(room).get_by_role("button", name="Print").click()
    sheet = room.page.locator(".print-sheet")
    expect(sheet.locator(".print-question li")).to_have_text(question["choices"])
    expect(sheet.locator("svg")).to_contain_text(re.compile(r"\b6 of \d+"))


def test_export_keeps_its_close_button_beside_the_title_on_a_phone(open_room):
    room = open_room("/lesson/partition", viewport=PHONE, has_touch=True)
    room.press("Export")
    sheet = room.page.get_by_role("dialog", name="Export")
    title = sheet.get_by_role("heading", name="Export").bounding_box()
    close = sheet.locator("header .icon.quiet").bounding_box()
    assert close["y"] < title["y"] + title["height"] and close["x"] > PHONE["width"] / 2
    expect(sheet.get_by_role("button", name="Save SVG")).to_be_in_viewport(ratio=1)

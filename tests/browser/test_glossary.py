"""Glossary terms in lessons, on the glossary page and in the home page's search."""

import re

from playwright.sync_api import expect

from raftviz.course.lessons.material.glossary import glossary

TERMS = {term["id"]: term for term in glossary("en")}


def step_url(term_id):
    return "/lesson/{lesson}?step={step}".format(**TERMS[term_id])


def word(page, term_id):
    return page.locator(f'[data-glossary="{term_id}"]')


def test_first_use_of_a_term_shows_its_definition_on_hover_and_focus(open_room):
    page = open_room(step_url("term")).page
    tooltip = page.get_by_role("tooltip")
    word(page, "term").hover()
    expect(tooltip).to_contain_text(TERMS["term"]["definition"])
    expect(tooltip).to_contain_text("Paxos: ballot")
    page.mouse.move(0, 0)
    expect(tooltip).to_be_hidden()

    word(page, "term").focus()
    expect(word(page, "term")).to_have_accessible_description(re.compile("numbered period"))
    page.keyboard.press("Escape")
    expect(tooltip).to_be_hidden()
    expect(word(page, "term")).to_be_focused()

    expect(word(page, "leader")).to_have_count(1)
    word(page, "leader").focus()
    page.evaluate("raftviz.dispatch({type: 'lessonStep', index: 1})")
    expect(word(page, "candidate")).to_have_count(1)
    expect(page.locator(".lesson-text")).to_contain_text("leader")
    expect(word(page, "leader")).to_have_count(0)
    expect(tooltip).to_be_hidden()


def test_definition_opens_on_tap_and_fits_a_phone(open_room):
    phone = {"viewport": {"width": 390, "height": 844}, "has_touch": True, "is_mobile": True}
    page = open_room(step_url("node"), **phone).page
    word(page, "node").tap()
    expect(page.get_by_role("tooltip")).to_be_in_viewport(ratio=1)
    word(page, "node").tap()
    expect(page.get_by_role("tooltip")).to_be_hidden()
    word(page, "node").tap()
    expect(page.get_by_role("tooltip")).to_be_visible()
    page.locator(".lesson-title").tap()
    expect(page.get_by_role("tooltip")).to_be_hidden()


def test_embed_has_definitions_and_misconceptions(context, server):
    page = context().new_page()
    page.goto(f"{server.url}/embed?lesson=election&lang=en")
    page.locator("strong").locator('[data-glossary="term"]').focus()
    expect(page.get_by_role("tooltip")).to_contain_text(TERMS["term"]["definition"])
    page.goto(f"{server.url}/embed?lesson=election&step=5&lang=en")
    page.get_by_text("Common misconception").click()
    expect(page.get_by_text("What really happens")).to_be_visible()


def test_search_leads_to_a_term_and_on_to_its_lesson_step(context, server):
    page = context().new_page()
    page.goto(f"{server.url}/?lang=en&q=sharding")
    lessons = page.locator('#results [href^="/lesson/"].course-link')
    expect(lessons.first).to_have_attribute("href", "/lesson/more-servers")
    page.get_by_role("searchbox").fill("Split Brain")
    results = page.get_by_role("region", name="Glossary terms")
    results.get_by_role("link", name="split brain").click()
    entry = page.locator(":target")
    expect(entry).to_contain_text(TERMS["split-brain"]["definition"])
    expect(page.locator(".glossary dt")).to_have_count(len(TERMS))
    expect(page.get_by_role("searchbox")).to_have_id("term-search")
    field = page.locator("#term-search")  # Each search by role is slow on this long page.
    for text, term in (("Split Brains", "split-brain"), ("sharding", "sharding")):
        field.fill(text)
        expect(page.locator(".glossary > :visible")).to_have_id(term)
    field.fill("zzz")
    expect(page.locator("#no-terms")).to_be_visible()
    field.fill("")
    entry.get_by_role("link").click()
    expect(word(page, "split-brain")).to_be_visible()

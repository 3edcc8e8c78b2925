"""The user's own lessons in the editor and on the Teach page, and lessons in typed links."""

from urllib.parse import quote

import pytest
from playwright.sync_api import expect

from tests.browser.editor_bar import lesson_menu_item, menu_item, store_lessons

STEPS = "steps: [{elect: node1}, {write: C1, reaches: node2}]"


def test_typed_link_is_kept_by_the_editor_and_starts_as_a_class(open_room, server):
    room = open_room(f"/published#yaml={quote(f'{{title: Week 1, {STEPS}}}')}")
    page = room.page
    expect(page.get_by_role("heading", name="node1 is elected")).to_be_visible()
    expect(page.get_by_role("button", name="Next")).to_contain_text("write C1")

    # Both links end alike, so the page must not take the second for a reload.
    page.evaluate(
        "yaml => { location.hash = `yaml=${yaml}`; }",
        quote(f"{{title: Week 2, cluster: {{nodes: 1}}, {STEPS}}}"),
    )
    expect(page.get_by_role("alertdialog")).to_contain_text("node2")
    page.get_by_role("link", name="Open in the editor").click()
    expect(page.get_by_text("Fix 1 error")).to_be_visible()
    page.goto(f"{server.url}/teach")
    page.goto(f"{server.url}/edit#yaml={quote(f'title: Week 3{chr(10)}{STEPS}')}")
    expect(page.get_by_text("All checks passed")).to_be_visible()

    menu_item(page, "Open", "My lessons").click()
    lesson_menu_item(page, "Week 3", "Delete").click()
    page.get_by_role("dialog").get_by_role("button", name="Undo").click()
    page.goto(f"{server.url}/teach")
    expect(page.get_by_role("region", name="My lessons").get_by_role("listitem")).to_have_count(2)
    page.get_by_role("button", name="Teach Week 3").click()
    expect(page.get_by_role("region", name="Your classes")).to_contain_text("Week 3")


def test_undo_and_a_paste_keep_the_other_lessons(context, server):
    page = context().new_page()
    page.goto(f"{server.url}/edit")
    title, undo = page.get_by_label("Lesson title"), page.get_by_role("button", name="Undo")
    title.fill('Why "up to date"')
    menu_item(page, "Open", "New lesson").click()
    title.fill("Friday")
    expect(undo).to_be_enabled()
    menu_item(page, "Open", "My lessons").click()
    page.get_by_role("button", name='Open Why "up to date"').click()
    expect(undo).to_be_disabled()
    title.fill("Mistake")
    undo.click()
    expect(title).to_have_value('Why "up to date"')

    page.get_by_role("radio", name="YAML").check()
    page.get_by_role("textbox", name="Lesson source (YAML)").click()
    page.keyboard.press("ControlOrMeta+A")
    page.keyboard.insert_text(f"id: pasted\ntitle: Pasted\nsummary: A.\n{STEPS}")
    expect(page.get_by_role("button", name="Restore previous draft")).to_be_visible()
    expect(undo).to_be_disabled()

    page.get_by_role("button", name="Start a class").click()
    expect(page.get_by_role("button", name="Present in a new window")).to_be_visible()
    page.goto(f"{server.url}/teach")
    rows = page.get_by_role("region", name="My lessons").locator("strong")
    expect(rows).to_have_text(["Pasted", 'Why "up to date"', "Friday"])
    expect(rows.last).to_be_in_viewport()


def test_unsaved_work_is_presented_and_not_dropped_without_asking(context, server):
    page = context().new_page()
    page.goto(f"{server.url}/edit")
    title = page.get_by_label("Lesson title")
    expect(title).to_be_visible()
    page.evaluate("() => { Storage.prototype.setItem = () => { throw new Error('full'); }; }")
    title.fill("Unsaved")
    expect(page.get_by_text("your work is not saved")).to_be_visible()
    with page.context.expect_page() as opened:
        page.get_by_role("button", name="Present").click()
    expect(opened.value.get_by_role("heading", name="Unsaved", level=2)).to_be_visible()
    expect(opened.value.locator("[data-screen=projector]")).to_be_visible()
    assert opened.value.evaluate("raftviz.model().session.title") == "Unsaved"

    asked = []
    page.on("dialog", lambda dialog: (asked.append(dialog.type), dialog.dismiss()))
    menu_item(page, "Open", "New lesson").click()
    with page.expect_event("dialog"):
        page.evaluate("location.reload()")
    assert asked == ["confirm", "beforeunload"]
    expect(title).to_have_value("Unsaved")


def test_browser_history_of_a_field_never_edits_another_lesson(context, server):
    page = context().new_page()
    page.goto(f"{server.url}/edit")
    title, summary = page.get_by_label("Lesson title"), page.get_by_label("Summary")
    for name in ("Monday", "Friday"):
        menu_item(page, "Open", "New lesson").click()
        expect(title).to_have_value("My lesson")
        summary.fill(f"On {name}")
        title.fill(name)
    menu_item(page, "Open", "My lessons").click()
    page.get_by_role("button", name="Open Monday").click()
    expect(title).to_have_value("Monday")

    # These keys must not reach the browser's own history, which all fields share.
    for keys in ["ControlOrMeta+z"] * 4 + ["ControlOrMeta+Shift+z"] * 4:
        page.get_by_role("button", name="Open", exact=True).press(keys)
        assert (title.input_value(), summary.input_value()) == ("Monday", "On Monday")
    expect(page.get_by_role("button", name="Undo")).to_be_disabled()


def test_long_list_on_the_teach_page_ends_in_a_partly_visible_row(context, server):
    page = context().new_page()
    store_lessons(page, server, [f"title: Week {week}" for week in range(10)])
    page.goto(f"{server.url}/teach")
    button = page.get_by_role("button", name="Teach Week 9")
    expect(button).to_be_in_viewport(ratio=0.3)
    expect(button).not_to_be_in_viewport(ratio=0.9)


@pytest.mark.proof
def test_tab_keeps_its_lesson_across_a_reload_and_opens_a_link(context, server):
    browser = context()
    first, second = browser.new_page(), browser.new_page()
    for page, name in ((first, "Monday"), (second, "Friday")):
        page.goto(f"{server.url}/edit?new=1")
        page.get_by_label("Lesson title").fill(name)
        expect(page.get_by_role("button", name="Undo")).to_be_enabled()
    first.reload()
    expect(first.get_by_label("Lesson title")).to_have_value("Monday")
    first.goto(f"{server.url}/edit#yaml={quote(f'title: Linked{chr(10)}{STEPS}')}")
    expect(first.get_by_label("Lesson title")).to_have_value("Linked")

    for name in ("Monday", "Friday"):
        second.goto(f"{server.url}/teach")
        lesson_menu_item(second, name, "Present").click()
        expect(second).to_have_title(f"{name} · raftviz")


def test_teach_page_presents_the_chosen_lesson(context, server):
    page = context().new_page()
    texts = [
        f"id: {day.lower()}\ntitle: {day}\nsummary: A.\n{STEPS}" for day in ("Friday", "Monday")
    ]
    store_lessons(page, server, texts)
    page.goto(f"{server.url}/teach")
    lesson_menu_item(page, "Monday", "Present").click()
    expect(page).to_have_title("Monday · raftviz")

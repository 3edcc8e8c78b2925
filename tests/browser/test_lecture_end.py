"""An own lecture's file shows no closing pages, and says when it is over."""

import re

from playwright.sync_api import expect

from tests.browser.lecture_file import LESSON
from tests.server.offline_files import lecture_file
from tests.server.publishing_helpers import browser


def test_own_lecture_file_goes_from_a_last_step_to_the_next_lesson_and_the_end(context, tmp_path):
    lessons = [
        LESSON.format(id=each.lower(), title=each, protocol="raft") for each in ("One", "Two")
    ]
    file = tmp_path / "lecture.html"
    file.write_text(lecture_file(browser(), lessons, "own=1"), "utf-8")
    page = context(offline=True).new_page()
    page.goto(f"{file.as_uri()}#1.2p")
    expect(page.locator("iframe[title='One']")).to_be_focused()
    for place in ("2.1p", "2.2p"):
        page.keyboard.press("PageDown")
        expect(page).to_have_url(re.compile(f"#{place}$"))
        expect(page.locator("iframe[title='Two']:only-of-type")).to_be_focused()
    lesson = page.frame_locator("iframe")
    page.keyboard.press("PageDown")
    expect(lesson.locator(".completion-end")).to_be_visible()
    page.keyboard.press("End")
    expect(lesson.locator(".completion-recap")).to_be_visible()

"""Reviewing the questions that were missed in practice and in a lesson."""

import json
from collections.abc import Callable

import pytest
from playwright.sync_api import BrowserContext, Page, expect

from raftviz.course.practice.catalog import KINDS
from tests.browser.layout import PHONE
from tests.browser.lesson_review import review_lesson
from tests.browser.pool import PAGE_OPTIONS
from tests.browser.room import Room
from tests.campaigns import sweep
from tests.server.process import Server


def answer_practice(page: Page, kind: str, seed: int, *, is_right: bool) -> None:
    """Wait for a question of version 1, and answer it."""
    page.wait_for_url(f"**/{kind}?v=1&seed={seed}*")
    choices = KINDS[kind].generate(seed).choices
    choice = next(each.id for each in choices if each.is_right == is_right)
    page.locator(f".practice:not([aria-busy]) [name=choice][value='{choice}']").check()
    page.locator("#action").press("Enter")
    expect(page.locator(".practice")).to_have_attribute("data-state", "answered")


def test_practice_mistakes_are_asked_in_another_tab_until_they_are_correct(
    context: Callable[..., BrowserContext], server: Server
) -> None:
    browser = context(may_log="Failed to load resource")
    page, other = browser.new_page(), browser.new_page()
    other.goto(f"{server.url}/practice")
    unknown_version = {"format": 1, "kinds": {"commit": {"missed": ["99:1"]}}}
    other.evaluate("(text) => localStorage['raftviz:practice'] = text", json.dumps(unknown_version))
    for kind in ("vote", "lost"):
        page.goto(f"{server.url}/practice/{kind}?v=1&seed=1")
        answer_practice(page, kind, 1, is_right=False)

    other.get_by_role("link", name="Review 3 mistakes").click()
    answer_practice(other, "vote", 1, is_right=False)
    other.locator("#action").press("Enter")
    other.get_by_role("button", name="Remove from the review").press("Enter")
    for kind in ("lost", "vote"):
        answer_practice(other, kind, 1, is_right=True)
        other.locator("#action").press("Enter")
    expect(other.locator("#kind-vote .kind-status")).not_to_be_empty()
    expect(other.locator("#review")).to_be_hidden()


@pytest.mark.parametrize(
    ("key", "viewport"),
    sweep(("open sesame", PHONE), ("none", PAGE_OPTIONS["viewport"])),
    ids=["withheld answers on a phone", "public answers on a laptop"],
)
def test_lesson_mistakes_are_asked_again_in_turn(
    open_room: Callable[..., Room],
    start_server: Callable[..., Server],
    key: str,
    viewport: dict[str, int],
) -> None:
    url = start_server(RAFTVIZ_TEACHER_KEY=key).url
    room = open_room("/lesson/election?review=yes", url=url, viewport=viewport)
    room.expect_step(1)  # An unfinished lesson has no review.
    review_lesson(room, url)

"""Pairing a remote, and the teacher's own questions on it."""

from __future__ import annotations

from collections.abc import Callable

import pytest
from playwright.sync_api import BrowserContext, expect

from tests.browser.classroom import PHONE, join, start_class
from tests.browser.room import Room
from tests.server.process import Server

pytestmark = pytest.mark.usefixtures("context_pool")


def test_remote_is_paired_once_asks_a_question_and_is_revoked(
    context: Callable[..., BrowserContext], server: Server
) -> None:
    teachers = context()
    teacher, code = start_class(teachers, server, "/sandbox?nodes=3&play=no")
    with teacher.page.expect_response("**/pairing") as response:
        teacher.press("Pair a phone")
    link = response.value.json()["url"]

    # The presenter's own browser keeps its token and leaves the code unused.
    window = Room(teachers.new_page())
    window.page.goto(link)
    expect(window.page.get_by_role("main", name="Teacher's remote")).to_be_visible()
    assert not window.model("classroom.helper")
    window.page.close()

    remote, other = Room(context(**PHONE).new_page()), context(**PHONE).new_page()
    remote.page.goto(link)
    expect(remote.page.get_by_role("main", name="Teacher's remote")).to_be_visible()
    remote.press("Ask")
    other.goto(link)
    expect(other.get_by_role("status")).to_contain_text("has expired or has already been used")
    student = join(other, server, code)

    form = remote.page.get_by_role("dialog", name="Ask the class")
    form.get_by_label("Question", exact=True).fill("How many make a quorum?")
    form.get_by_label("Choice 1").fill("one")
    form.get_by_label("Choice 3").fill("two")
    form.get_by_label("Correct answer").select_option(label="two")
    form.get_by_label("Explanation").fill("Two of three are a majority.")
    form.get_by_role("button", name="Ask").click()
    student.page.locator("button.class-choice").last.click()
    expect(remote.page.locator(".remote [data-mark=right] .class-count:visible")).to_have_text("1")
    remote.press("Reveal answer")
    expect(student.page.get_by_text("Two of three are a majority.")).to_be_visible()

    teacher.press("Unpair")
    expect(remote.page.get_by_text("This remote has been disconnected")).to_be_visible()
    expect(remote.button("Continue")).to_be_hidden()

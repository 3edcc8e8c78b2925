"""The client history under the stage, in a lesson and in a challenge."""

import pytest
from playwright.sync_api import expect

from tests.browser.axe import PHONE, axe_violations
from tests.browser.challenge_pane import OpenRoom, expect_solved, move, press


def test_lesson_marks_the_conflicting_operations_on_a_phone(open_room: OpenRoom) -> None:
    room = open_room("/lesson/linearizability?step=6", viewport=PHONE)
    marked = room.page.locator("#history [data-violating]")
    expect(marked).to_have_text(["✗ write x=2", "✗ read x: 1"])
    for each in marked.all():
        expect(each).to_be_in_viewport(ratio=0.95)
    assert axe_violations(room.page, "#history") == []
    room.button("Back").click()
    expect(marked).to_have_count(0)
    expect(room.page.locator("#history li")).to_have_count(4)


@pytest.mark.proof
def test_challenge_draws_the_students_reads(open_room: OpenRoom) -> None:
    room = open_room("/challenge/new-then-old")
    operations = room.page.locator("#history li")
    move(room, "node2", "Time out")
    move(room, "node3", "Read here")
    expect(operations).to_have_text(["write x=1", "write x=2 …", "read x: 1"])
    press(room, "Undo")
    move(room, "node2", "Read here")
    move(room, "node3", "Read here")
    expect(operations).to_have_text(["write x=1", "write x=2 …", "read x: 2", "read x: 1"])
    expect_solved(room, 3)

"""A class whose file is corrected, and a question that is presented without the teacher key."""

import pytest
from playwright.sync_api import expect

from tests.browser.classroom import close_dialog, dispatch, join, start_class
from tests.server.sockets.classes import ELECT, LEADER, source


@pytest.mark.proof
def test_reload_brings_a_corrected_file_to_the_class(context, start_server, tmp_path):
    file = tmp_path / "mine.yaml"
    file.write_text(source(ELECT, LEADER), "utf-8")
    server = start_server(port=0, RAFTVIZ_LESSONS=str(file), RAFTVIZ_DATA=str(tmp_path / "data"))
    teacher, code = start_class(context(), server, "/lesson/mine")
    close_dialog(teacher)
    student = join(context().new_page(), server, code)
    dispatch(teacher, type="lessonStep", index=1)
    student.page.locator("button.class-choice").first.click()
    teacher.wait_for("model.classroom.question?.answers === 1")

    reworded = {**LEADER, "ask": {**LEADER["ask"], "question": "Which node leads?"}}
    file.write_text(source(ELECT, reworded, {"title": "Homework", "slide": True}), "utf-8")
    teacher.page.reload()
    for room in (teacher, student):
        expect(room.page.locator("body[data-revision]")).to_contain_text("Which node leads?")
        room.wait_until_open()
        room.wait_for("model.step === 1 && model.lesson.steps.length === 3")
    teacher.wait_for("model.classroom.question?.answers === 1")

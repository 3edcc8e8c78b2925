"""Pairing a remote, and the teacher's own questions on it."""

import re
from collections.abc import Callable

import pytest
from playwright.sync_api import BrowserContext, WebSocketRoute, expect

from tests.browser.classroom import (
    PHONE,
    close_dialog,
    dispatch,
    join,
    pairing_link,
    press_forward,
    press_under_more,
    start_class,
)
from tests.browser.room import Room
from tests.campaigns import sweep
from tests.server.process import Server

FAILING_WEBSOCKET = """WebSocket = class extends WebSocket {
  constructor() { super(`ws://${location.host}/missing`); }
}"""
"""Fails the handshake. A socket that Playwright closes would be noticed only after a timeout."""


def test_pairing_code_scrolls_into_view_in_a_low_window(context, server) -> None:
    low = context(viewport={"width": 1366, "height": 450})
    teacher, _ = start_class(low, server, "/sandbox?nodes=3&play=no")
    teacher.button("Show pairing code").dispatch_event("click")
    expect(teacher.page.locator(".teach-pairing:not(:empty)")).to_be_in_viewport(ratio=0.95)


def test_remote_hides_the_projected_text_until_z_shows_it(context, server) -> None:
    teacher, _ = start_class(context(), server, "/lesson/partition?step=2")
    remote = Room(context(**PHONE).new_page())
    remote.page.goto(pairing_link(teacher))
    close_dialog(teacher)
    dispatch(teacher, type="project", on=True)
    words = teacher.page.locator(".lesson-text")
    expect(words).to_be_visible()
    remote.page.locator(".remote").get_by_role("button", name="More").click()
    remote.button("Picture only").click()
    expect(words).to_be_hidden()
    press_forward(remote, "Next step")
    teacher.wait_for("model.step === 2")
    expect(words).to_be_hidden()
    teacher.page.keyboard.press("z")
    expect(words).to_be_visible()
    remote.wait_for("!model.pictureOnly")


@pytest.mark.parametrize("language", sweep("zh", "en"))
def test_remote_without_the_key_reveals_a_prediction_while_a_copy_waits(
    context: Callable[..., BrowserContext], start_server: Callable[..., Server], language: str
) -> None:
    server = start_server(RAFTVIZ_TEACHER_KEY="open sesame")
    laptop = context(cold=True)
    laptop.request.post(f"{server.url}/teacher", form={"key": "open sesame"})
    teacher, code = start_class(laptop, server, "/lesson/partition?step=5")
    remote = Room(context(**PHONE).new_page())
    remote.page.goto(pairing_link(teacher).replace("#", f"?lang={language}#"))
    student = join(context(**PHONE).new_page(), server, code)
    student.overflow("Try it yourself")
    student.page.wait_for_url("**/room/*class=*")
    student.wait_until_open()

    remote.wait_for("model.step === 4")
    dispatch(remote, type="forward")
    remote.wait_for("model.classroom.question?.open")
    expect(student.page.locator("#desk")).to_have_attribute("inert", re.compile(".*"))
    dispatch(remote, type="forward")
    remote.wait_for("model.aside")
    assert remote.model("error") is None
    assert remote.model("lesson.steps[5].predict.why")
    expect(student.page.locator("#desk[inert]")).to_have_count(0)


def test_remote_is_paired_once_asks_a_question_and_is_revoked(
    context: Callable[..., BrowserContext], server: Server
) -> None:
    teachers = context()
    teacher, code = start_class(teachers, server, "/sandbox?nodes=3&play=no")
    link = pairing_link(teacher)

    # The presenter's own browser keeps its token and leaves the code unused.
    window = Room(teachers.new_page())
    window.page.goto(link)
    expect(window.page.get_by_role("main", name="Teacher's remote")).to_be_visible()
    assert not window.model("classroom.helper")
    window.page.close()

    remote, other = Room(context(**PHONE).new_page()), context(**PHONE).new_page()
    for _ in range(2):  # The paired phone may scan the used code again.
        remote.page.goto(link)
        expect(remote.page.get_by_role("main", name="Teacher's remote")).to_be_visible()
    remote.press("Ask")
    other.goto(link.partition("#")[0] + "#incomplete")
    expect(other.get_by_role("status")).to_contain_text("To use this device as a remote")
    other.goto(link)  # Only the fragment changes.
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
    press_forward(remote, "Reveal answer")
    expect(student.page.get_by_text("Two of three are a majority.")).to_be_visible()

    teacher.press("Unpair")
    expect(remote.page.get_by_text("This remote has been disconnected")).to_be_visible()
    expect(remote.button("Continue")).to_be_hidden()

    remote.page.goto(pairing_link(teacher))
    expect(remote.button("Continue")).to_be_visible()

    # A co-presenter already controls the room, but must still be paired to end the class.
    press_under_more(teacher, "Create a co-presenter link")
    invitation = teacher.page.get_by_role("textbox", name="Co-presenter link")
    expect(invitation).to_be_visible()
    helper = Room(context().new_page())
    helper.page.goto(invitation.input_value())
    helper.wait_until_open()
    helper.page.goto(pairing_link(teacher))
    expect(helper.page.get_by_role("main", name="Teacher's remote")).to_be_visible()
    teacher.wait_for("model.classroom.remotes === 2")


def test_pairing_page_says_why_it_cannot_connect(
    context: Callable[..., BrowserContext], server: Server
) -> None:
    def reject(socket: WebSocketRoute) -> None:
        socket.on_message(lambda _: socket.send('44{"message": "The server is full."}'))
        socket.send('0{"sid": "a", "upgrades": [], "pingInterval": 60000, "pingTimeout": 60000}')

    people = context()
    full, offline = people.new_page(), people.new_page()
    full.route_web_socket("**/socket.io/**", reject)
    offline.add_init_script(FAILING_WEBSOCKET)
    offline.route("**/socket.io/**", lambda route: route.abort("connectionrefused"))
    for page, message in [(full, "The server is full."), (offline, "Cannot reach this site")]:
        page.goto(f"{server.url}/remote#room.code")
        expect(page.get_by_role("status")).to_contain_text(message)

"""A class on a personal server with the default settings, which restarts during a poll."""

from collections.abc import Callable
from pathlib import Path

import pytest
from playwright.sync_api import BrowserContext, expect

from tests.browser.classroom import PHONE, dispatch, forward_button, open_projector, start_class
from tests.browser.room import Room
from tests.server.network_helpers import start_with_button, token_url

POLL_STEP = 5


def from_network(url: str) -> str:
    """Return a loopback URL with a host name that gives no teacher access."""
    return url.replace("127.0.0.1", "phone.localhost")


@pytest.mark.proof
def test_class_continues_after_a_restart_during_a_poll(
    context: Callable[..., BrowserContext], tmp_path: Path, request: pytest.FixtureRequest
) -> None:
    server = start_with_button(RAFTVIZ_DATA=str(tmp_path))
    request.addfinalizer(server.stop)
    laptop = context()
    laptop.new_page().goto(token_url(server))
    teacher, code = start_class(laptop, server, "/lesson/partition")
    teacher.press("Let students connect")
    with teacher.page.expect_response(lambda each: "/pairing?" in each.url) as response:
        teacher.press("Show pairing code")
    remote = Room(context(**PHONE).new_page())
    pairing_url = from_network(response.value.json()["url"])
    remote.page.goto(pairing_url)
    expect(forward_button(remote)).to_be_visible()
    projector = open_projector(teacher.page)
    student = Room(context(**PHONE).new_page())
    student.page.goto(from_network(f"{server.url}/join?code={code}"))
    projector.wait_for("model.classroom.people === 1")
    dispatch(projector, type="showJoin", on=False)
    dispatch(projector, type="lessonStep", index=POLL_STEP)
    student.wait_for("model.classroom.question?.open")
    expect(remote.page.get_by_role("heading", name="Your notes")).to_be_visible()
    student.page.close()

    server.stop()
    again = start_with_button(RAFTVIZ_DATA=str(tmp_path), RAFTVIZ_PORT=str(server.port))
    request.addfinalizer(again.stop)
    projector.page.reload()
    foot = projector.page.locator(".projector-foot")
    expect(foot.locator(".teach-warning")).to_be_visible()
    expect(foot).to_contain_text(code)
    expect(projector.page.get_by_text("Raise your hand")).to_have_count(0)

    teacher.press("Let students connect")
    expect(foot.locator(".projector-address")).to_contain_text("/join")
    remote.wait_for("model.connection === 'open'")
    expect(remote.page.get_by_role("heading", name="Your notes")).to_be_visible()

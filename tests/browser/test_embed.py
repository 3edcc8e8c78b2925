"""Lessons embedded in other sites."""

import re
import threading
from collections.abc import Callable, Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import Browser, BrowserContext, expect

from raftviz.course import lessons
from tests.browser.pool import create_context
from tests.browser.room import Room
from tests.conventions.files import ROOT
from tests.server.process import Server

SNIPPET = re.compile(r"<iframe .*?></iframe>", re.DOTALL)
"""Matches the embed snippet in the documentation."""


class Host:
    """Third-party site that shows a raftviz page in an iframe."""

    def __init__(self) -> None:
        host = self

        class Handler(BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                body = host.page.encode()
                self.send_response(200)
                self.send_header("Content-Type", "text/html; charset=utf-8")
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

            def log_message(self, *_arguments: Any) -> None:
                """Suppress request logging."""

        self.page = ""
        self._server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        # Closing the server takes up to one polling interval.
        threading.Thread(target=self._server.serve_forever, args=[0.01], daemon=True).start()
        self.url = f"http://127.0.0.1:{self._server.server_address[1]}/"

    def show(self, address: str) -> None:
        frame = SNIPPET.findall((ROOT / "docs" / "embedding.md").read_text("utf-8"))[0]
        for name, value in {"src": address, "width": "320", "height": "360"}.items():
            frame, found = re.subn(f'{name}="[^"]*"', f'{name}="{value}"', frame)
            assert found == 1
        self.page = f"<!doctype html><link rel=icon href=data:,><title>Host</title>{frame}"

    def close(self) -> None:
        self._server.shutdown()
        self._server.server_close()


@pytest.fixture
def host() -> Iterator[Host]:
    made = Host()
    yield made
    made.close()


def test_lesson_can_be_embedded_in_another_site(
    context: Callable[..., BrowserContext], server: Server, host: Host
) -> None:
    people = context()
    page = people.new_page()
    host.show(f"{server.url}/embed?lesson=partition&amp;step=9&amp;theme=dark")
    page.goto(host.url)
    frame = page.frame_locator("iframe")
    expect(frame.get_by_role("heading", name="A client writes")).to_be_visible()
    picture = frame.get_by_role("img", name=re.compile("node3: candidate"))
    expect(picture).to_be_visible()
    frame.get_by_role("button", name="Back").click()
    expect(frame.get_by_text("Step 8 of 22")).to_be_visible()
    frame.get_by_role("button", name="Next step").click()
    expect(frame.get_by_text("Step 9 of 22")).to_be_visible()
    link = frame.get_by_role("link", name="Open in raftviz")
    expect(link).to_have_attribute("href", "/lesson/partition?step=9")
    inside = page.frames[1]
    assert inside.evaluate("document.documentElement.dataset.theme") == "dark"
    assert inside.evaluate("document.documentElement.scrollWidth") <= 320
    assert inside.evaluate("document.documentElement.scrollHeight") <= 360
    assert people.cookies(server.url) == []

    with people.expect_page() as opened:
        link.click()
    whole = Room(opened.value)
    whole.wait_until_open()
    whole.expect_step(9)
    whole.tools()
    whole.do_to_node("node1", "Crash")  # Submits a form, which a sandboxed page could not.
    whole.wait_for("model.view.nodes.node1.crashed")


def test_embed_stays_at_its_last_step_and_returns_the_clicker(
    context: Callable[..., BrowserContext], server: Server, host: Host
) -> None:
    page = context().new_page()
    host.show(f"{server.url}/embed?lesson=partition&amp;step=22")
    page.goto(host.url)
    page.evaluate("addEventListener('keydown', ({key}) => (document.title = key))")
    frame = page.frame_locator("iframe")
    frame.get_by_text("Step 22 of 22").click()
    page.keyboard.press("PageDown")
    page.wait_for_function("document.activeElement === document.body")
    page.keyboard.press("PageDown")
    expect(page).to_have_title("PageDown")
    expect(frame.get_by_text("Step 22 of 22")).to_be_visible()
    frame.get_by_role("button", name="Summary").click()
    expect(frame.get_by_role("heading", name="Lesson done")).to_be_visible()


def test_embed_in_a_file_gets_feedback_from_a_server_that_withholds_answers(
    context: Callable[..., BrowserContext],
    start_server: Callable[..., Server],
    host: Host,
    tmp_path: Path,
) -> None:
    server = start_server(RAFTVIZ_TEACHER_KEY="a long teacher key")
    host.show(f"{server.url}/embed?lesson=what-is-consensus&amp;step=5")
    course = tmp_path / "course.html"
    course.write_text(host.page, "utf-8")
    page = context().new_page()
    page.goto(course.as_uri())
    frame = page.frame_locator("iframe")
    question = lessons.find("what-is-consensus").steps[4].ask
    assert question is not None
    frame.get_by_role("button", name=question.answer).click()
    feedback = frame.get_by_role("status").filter(has_text=question.why)
    expect(feedback).to_be_in_viewport()
    expect(frame.get_by_role("button", name="Next step")).to_be_in_viewport(ratio=1)
    frame.get_by_role("button", name="Next step").click()
    expect(feedback).to_have_count(0)
    frame.get_by_role("button", name="Back").click()
    expect(feedback).to_be_visible()


def test_embed_explains_a_sandbox_that_blocks_it(
    browser: Browser, server: Server, host: Host
) -> None:
    host.show(f"{server.url}/embed?lesson=partition")
    with browser.new_page() as page:
        notice = page.frame_locator("iframe").locator(".embed-blocked")
        page.goto(host.url)
        expect(notice).to_have_css("display", "none")
        host.page = host.page.replace("allow-same-origin ", "")
        page.goto(host.url)
        expect(notice).to_be_visible()


def test_another_site_can_show_thumbnails_but_no_other_pages(
    browser: Browser, server: Server, host: Host
) -> None:
    people = create_context(browser)
    page = people.new_page()
    rejected: list[str] = []
    page.on("console", lambda line: rejected.append(line.text))
    for path in ("/", "/lesson/partition", "/run"):
        host.show(server.url + path)
        page.goto(host.url)
        assert page.frames[1].evaluate("document.body.className") not in ("page", "room")
    assert len([line for line in rejected if "frame-ancestors" in line]) == 3

    host.page = f'<img src="{server.url}/api/lessons/partition/picture.svg?step=9">'
    page.goto(host.url)
    assert page.locator("img").evaluate("image => image.naturalWidth") > 0
    people.close()

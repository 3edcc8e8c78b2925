"""The home page: its live cluster, the way into a sandbox, and links to its sections."""

import re
from collections.abc import Callable

import pytest
from playwright.sync_api import BrowserContext, Locator, Page, expect

from raftviz.course.lessons.loader import ORDER
from tests.browser.room import POLL, Room
from tests.campaigns import sweep
from tests.server.process import Server

Contexts = Callable[..., BrowserContext]


class Home:
    """A browser page that shows the home page's cluster, and records its requests and sockets."""

    def __init__(self, page: Page, server: Server, reduced_motion: bool = True) -> None:
        self.page = page
        self.server = server
        self.urls: list[str] = []
        page.on("request", lambda request: self.urls.append(request.url))
        page.on("websocket", lambda socket: self.urls.append(socket.url))
        page.emulate_media(reduced_motion="reduce" if reduced_motion else "no-preference")
        page.goto(server.url)
        self.cluster = page.get_by_role("region", name="Live cluster")
        self.caption = self.cluster.locator(".demo-caption")
        expect(self.nodes("")).to_have_count(3)

    def button(self, name: str) -> Locator:
        return self.cluster.get_by_role("button", name=name, exact=True)

    def nodes(self, pattern: str) -> Locator:
        """Return the cards whose accessible names match `pattern` after the node's name."""
        return self.cluster.get_by_role("button", name=re.compile(rf"^node\d .*{pattern}"))

    def sockets(self) -> list[str]:
        return [url for url in self.urls if "/socket.io" in url]

    def expect_rooms(self, count: int) -> None:
        """Wait until the server has exactly `count` rooms."""
        self.page.evaluate(
            """() => {
              window.rooms = null;
              window.polling ??= setInterval(async () => {
                window.rooms = (await (await fetch('/healthz')).json()).rooms;
              }, 50);
            }"""
        )
        assert self.page.evaluate(f"({POLL})(() => window.rooms === {count})")


def test_room_exists_only_from_the_first_click_until_leaving(
    context: Contexts, start_server: Callable[..., Server]
) -> None:
    home = Home(context().new_page(), start_server(), reduced_motion=False)
    expect(home.nodes("leader term 1 .*commit 3")).to_be_visible()  # It starts at commit 2.
    home.button("Pause").click()
    home.button("Play").click()
    expect(home.button("Pause")).to_be_visible()
    home.expect_rooms(0)
    assert home.sockets() == []

    home.nodes("leader").click()
    expect(home.nodes("crashed")).to_have_count(1)
    home.expect_rooms(1)
    with home.page.expect_navigation():
        home.page.get_by_role("link", name="Glossary", exact=True).click()
    home.expect_rooms(0)


def crash_leader(home: Home) -> str:
    """Press Crash leader as the first click on the page, and return the crashed node."""
    expect(home.button("Play")).to_be_visible()  # Reduced motion starts it paused.
    expect(home.button("Heal")).to_be_disabled()
    leader = home.nodes("leader term 1 .*commit 2").get_attribute("data-node")
    assert leader is not None

    home.button("Crash leader").click()
    expect(home.nodes("crashed")).to_have_attribute("data-node", leader)
    expect(home.caption).to_contain_text("There is no leader.")
    expect(home.button("Crash leader")).to_be_focused()
    assert home.sockets() != []
    return leader


def test_first_click_crashes_the_leader_and_heal_restarts_it(
    context: Contexts, server: Server
) -> None:
    home = Home(context().new_page(), server)
    crash_leader(home)
    expect(home.button("Pause")).to_be_visible()
    home.button("Heal").click()
    expect(home.nodes("crashed")).to_have_count(0)


@pytest.mark.proof
def test_first_click_crashes_the_leader_and_the_cluster_recovers(
    context: Contexts, server: Server
) -> None:
    home = Home(context().new_page(), server)
    leader = crash_leader(home)
    expect(home.caption).to_contain_text(re.compile(rf"^(?!{leader})node\d is the leader for term"))
    home.button("Heal").click()
    expect(home.nodes("crashed")).to_have_count(0)
    home.button("Write").click()
    expect(home.nodes("commit 3")).to_have_count(3)


def test_search_url_shows_its_results(context: Contexts, server: Server) -> None:
    page = context().new_page()
    page.goto(f"{server.url}/?q=split")
    field = page.get_by_role("searchbox", name="Search lessons")
    expect(field).to_have_value("split")
    expect(field).to_be_in_viewport()
    expect(page.locator('#results [href="/lesson/split-vote"]')).to_be_visible()
    expect(page.locator("#lesson-what-is-consensus")).to_be_hidden()

    status = page.locator("#found").inner_text()
    field.fill("")
    field.fill("split")
    expect(page.locator("#found")).to_have_text(status)


def test_search_at_the_bottom_of_the_window_brings_its_results_into_view(
    context: Contexts, server: Server
) -> None:
    page = context(viewport={"width": 1366, "height": 650}).new_page()
    page.goto(server.url)
    field = page.get_by_role("searchbox")
    field.evaluate("field => field.scrollIntoView({block: 'end'})")
    field.fill("split")
    expect(page.locator("#results li").first).to_be_in_viewport()
    expect(field).to_be_in_viewport()


@pytest.mark.parametrize(
    ("fragment", "content"),
    sweep(
        ("challenges", '[data-challenge="two-down"]'),
        ("lessons", "#finder-form"),
        (f"lesson-{ORDER[-1]}", f"#lesson-{ORDER[-1]}"),
        ("chapter-trouble", "#lesson-split-vote"),
        ("saved", "#opener"),
    ),
)
def test_fragment_expands_its_section(
    context: Contexts, server: Server, fragment: str, content: str
) -> None:
    page = context().new_page()
    page.goto(f"{server.url}/#{fragment}")
    expect(page.locator("#demo .node")).to_have_count(3)  # Loading it must not shift the page.
    expect(page.locator(content)).to_be_in_viewport(ratio=1)
    expect(page.locator("#lesson-one-value")).to_be_visible(visible=fragment == "challenges")


def test_old_link_to_the_custom_setup_leads_to_the_sandbox(
    context: Contexts, server: Server
) -> None:
    page = context().new_page()
    page.goto(f"{server.url}/#sandbox", wait_until="commit")
    expect(page).to_have_url(re.compile("/sandbox"))


def test_slash_focuses_the_search_and_a_link_opens_a_running_sandbox(
    context: Contexts, server: Server
) -> None:
    page = context().new_page()
    page.goto(server.url)
    expect(page.locator("#demo .node")).to_have_count(3)
    field = page.get_by_role("searchbox", name="Search lessons")
    page.keyboard.press("/")
    expect(field).to_be_focused()

    page.emulate_media(reduced_motion="no-preference")
    page.get_by_role("link", name="Open a sandbox").click()
    room = Room(page)
    room.wait_until_open()
    expect(room.nodes()).to_have_count(5)
    room.wait_for("model.live && model.time > 0")

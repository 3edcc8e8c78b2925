"""A page's prerendered opening: it needs no other script, and attaching changes nothing."""

import base64
import re
from collections.abc import Callable
from typing import Any

import pytest
from playwright.sync_api import BrowserContext, Page, Route, WebSocketRoute, expect

from bench.page import MAX_OPENING_KB, MESSAGES_KB
from tests.browser.room import COMMANDS, Room
from tests.campaigns import sweep
from tests.server.process import Server

Context = Callable[..., BrowserContext]

PHONE = {"viewport": {"width": 375, "height": 667}, "is_mobile": True, "has_touch": True}
CARDS = "#stage [data-node]"
ASSETS = re.compile(r"-raftviz-(main|room)(?!-lazy)[^/]*$|\.json(\?v=\w+)?$")

# Counts the color values that differ by more than antialiasing explains, in two base64 images.
COUNT_CHANGES = """async (images) => {
  const [a, b] = await Promise.all(images.map(async (text) => {
    const bytes = Uint8Array.from(atob(text), (each) => each.charCodeAt(0));
    const image = await createImageBitmap(new Blob([bytes]));
    const canvas = new OffscreenCanvas(image.width, image.height).getContext('2d');
    canvas.drawImage(image, 0, 0);
    return canvas.getImageData(0, 0, image.width, image.height).data;
  }));
  return a.filter((value, i) => Math.abs(value - b[i]) > 24).length;
}"""


class Opening:
    """A page whose other assets and socket are held back until the test releases them."""

    def __init__(self, page: Page, url: str) -> None:
        self.page = page
        self._held: list[Route] | None = []
        self._sockets: list[WebSocketRoute] = []
        page.route(ASSETS, self._hold)
        if "/challenge/" not in url:
            page.route("**/*-main-lazy.js*", lambda _: None)  # It adds outlines to the picture.
        page.route_web_socket(re.compile("socket.io"), lambda each: self._sockets.extend([each]))
        page.goto(url, wait_until="commit")
        page.locator("#lesson").wait_for(state="attached")

    def _hold(self, route: Route) -> None:
        if self._held is None:
            route.continue_()
        else:
            self._held.append(route)

    def release(self) -> None:
        """Let the scripts, styles and data load."""
        held, self._held = self._held or [], None
        for route in held:
            route.continue_()

    def attach(self, *, settle: bool = True) -> None:
        """Release the assets, and wait until the page's views have replaced the opening.

        A page with a command to send does not settle before it connects, so pass `settle=False`.
        """
        self.release()
        Room(self.page).wait_for("true", settle=settle)

    def connect(self) -> None:
        """Let the socket connect, and wait for the room."""
        while not self._sockets:
            self.page.evaluate("new Promise(requestAnimationFrame)")
        self._sockets[0].connect_to_server()
        Room(self.page).wait_for("model.connection === 'open'")

    def screenshot(self) -> str:
        """Capture the page, without the controls that get their state from a room or a layout."""
        self.page.evaluate("document.fonts.ready.then(() => true)")
        self.page.evaluate(
            """() => {
              const sheet = new CSSStyleSheet();
              const late = '#scrub *, .arrange, #present-button, #teach-button, #share-button';
              sheet.replaceSync(`${late} { visibility: hidden }`);
              document.adoptedStyleSheets = [sheet];
            }"""
        )
        return base64.b64encode(self.page.screenshot()).decode()


@pytest.mark.parametrize(
    ("path", "stored", "options"),
    sweep(
        ("partition", {}, {"viewport": {"width": 1313, "height": 701}}),
        ("leader-crash?lang=zh", {"theme": "dark"}, PHONE),
        ("highest-ballot", {"projector": "on"}, {"color_scheme": "dark"}),
    ),
)
def test_attaching_changes_no_pixel(
    context: Context, server: Server, path: str, stored: dict[str, str], options: dict[str, Any]
) -> None:
    page = context(**options).new_page()
    for key, value in stored.items():
        page.add_init_script(f"localStorage.setItem('raftviz:{key}', '{value}')")
    opening = Opening(page, f"{server.url}/lesson/{path}")
    expect(page.locator(CARDS)).not_to_have_count(0)
    first = opening.screenshot()
    opening.attach()
    assert page.evaluate(COUNT_CHANGES, [first, opening.screenshot()]) == 0
    opening.connect()
    assert page.evaluate(COUNT_CHANGES, [first, opening.screenshot()]) == 0


@pytest.mark.parametrize(
    ("path", "options"),
    sweep(("sandbox?play=no", PHONE), ("sandbox?play=no", {}), ("challenge/paxos-gap?lang=zh", {})),
)
def test_attaching_a_sandbox_or_a_challenge_changes_no_pixel(
    context: Context, server: Server, path: str, options: dict[str, Any]
) -> None:
    page = context(**options).new_page()
    page.add_init_script("localStorage['raftviz:speed'] = null")  # As on a first visit.
    opening = Opening(page, f"{server.url}/{path}")
    expect(page.locator(CARDS)).not_to_have_count(0)
    first = opening.screenshot()
    opening.attach()
    assert page.evaluate(COUNT_CHANGES, [first, opening.screenshot()]) == 0


def test_sandbox_keeps_the_clicks_that_precede_its_room(context: Context, server: Server) -> None:
    room = Room(context().new_page())
    opening = Opening(room.page, f"{server.url}/sandbox")
    room.button("Partition").click()
    opening.attach(settle=False)
    room.page.locator("[data-tool=write]").click()
    opening.connect()
    room.wait_for("raftviz.store.playing().on")
    assert room.model(COMMANDS)[:3] == ["start", "partition", "client"]
    room.press("Undo")
    room.wait_for("model.branch !== 'main' && Object.keys(model.view.clients).length === 0")


def test_challenge_keeps_the_click_that_precedes_its_room(context: Context, server: Server) -> None:
    room = Room(context().new_page())
    opening = Opening(room.page, f"{server.url}/challenge/two-down")
    room.page.locator("[data-tool=write]").click()
    opening.attach(settle=False)
    opening.connect()
    expect(room.page.locator(".challenge-moves b")).to_have_text("1")
    room.wait_for(f"model.{COMMANDS}.at(-1) === 'settle'")


@pytest.mark.parametrize(
    ("path", "setting"),
    [
        # A static host sends the same page whatever the query.
        ("sandbox", "history.replaceState(null, '', '?nodes=3')"),
        ("challenge/two-down#solution=x", ""),
        (
            "sandbox",
            "history.replaceState({ opened: 1 }, '');"
            " sessionStorage.setItem('raftviz:place:sandbox::::{}:::1:', '{}')",
        ),
    ],
)
def test_usual_start_is_not_shown_in_place_of_another(
    context: Context, server: Server, path: str, setting: str
) -> None:
    page = context().new_page()
    page.add_init_script(setting)
    opening = Opening(page, f"{server.url}/{path}")
    expect(page.locator("#skeleton")).to_have_count(0)
    opening.attach()
    assert Room(page).model("nodes") == []


@pytest.mark.parametrize(
    ("lesson", "budget"),
    [("partition", MAX_OPENING_KB), ("highest-ballot", MAX_OPENING_KB + MESSAGES_KB)],
)
def test_lesson_is_drawn_within_its_download_budget(
    context: Context, server: Server, lesson: str, budget: int
) -> None:
    page = context(cold=True).new_page()
    Opening(page, f"{server.url}/lesson/{lesson}?lang=zh")
    expect(page.locator(CARDS)).not_to_have_count(0)
    page.evaluate("document.fonts.ready.then(() => true)")
    sizes = page.evaluate("performance.getEntries().map((each) => each.transferSize ?? 0)")
    assert 40_000 < sum(sizes) <= budget * 1000


def test_early_input_is_replayed_and_outlasts_the_connection(
    context: Context, server: Server
) -> None:
    page = context().new_page()
    opening = Opening(page, f"{server.url}/lesson/partition")
    step, forward = page.locator(".lesson-count"), page.get_by_role("button", name="Next step")
    forward.click()
    page.keyboard.press("Enter")
    page.keyboard.press("PageDown")
    # This click begins on the prerendered button, and ends after the scripts have arrived.
    page.mouse.down()
    with page.expect_request_finished(lambda request: request.url.endswith("run.json")):
        opening.release()
    page.wait_for_load_state("load")
    page.mouse.up()
    expect(step).to_have_text("Step 5 of 22")
    expect(forward).to_be_focused()
    opening.connect()
    assert page.evaluate("raftviz.model().step") == 4


def test_question_and_dialog_that_precede_the_room_wait_for_it(
    context: Context, server: Server
) -> None:
    page = context().new_page()
    opening = Opening(page, f"{server.url}/lesson/election?step=2")
    page.unroute("**/*-main-lazy.js*")
    opening.attach()
    assert page.evaluate("raftviz.model().lesson !== null")
    page.keyboard.press("PageDown")
    choices, export = page.locator(".choice"), page.get_by_role("dialog", name="Export")
    expect(choices).to_have_count(3)
    unshuffled = choices.first.element_handle()
    page.evaluate("raftviz.dispatch({ type: 'openExport' })")
    expect(export).to_have_count(0)
    opening.connect()
    expect(export).to_be_visible()
    assert not unshuffled.evaluate("(each) => each.isConnected")


def test_page_waits_for_its_room_at_a_question(context: Context, server: Server) -> None:
    page = context().new_page()
    Opening(page, f"{server.url}/lesson/election?step=3").attach()
    assert page.evaluate("raftviz.model().lesson === null")


def test_page_says_so_if_its_script_cannot_load(context: Context, server: Server) -> None:
    page = context(may_log="ERR_FAILED").new_page()
    page.route(re.compile(r"-main-chunk\.js"), lambda route: route.abort())
    page.goto(f"{server.url}/lesson/partition")
    expect(page.locator("#load-failed")).to_be_visible()
    expect(page.locator("#load-failed")).to_contain_text("reload")


def test_later_step_is_drawn_before_its_room_opens(context: Context, server: Server) -> None:
    page = context().new_page()
    opening = Opening(page, f"{server.url}/lesson/partition?step=3")
    expect(page.locator(".lesson-count")).to_have_count(0)
    opening.attach()
    expect(page.locator(".lesson-count")).to_have_text("Step 3 of 22")
    expect(page.locator(CARDS)).to_have_count(3)
    assert page.locator("#status .banner:not([hidden])").count() == 0


@pytest.mark.parametrize(
    ("path", "setting"),
    [
        ("lesson/partition", "localStorage.setItem('raftviz:everything', 'yes')"),
        (
            "lesson/partition",
            "sessionStorage.setItem('raftviz:place:lesson:partition::::::', '{}')",
        ),
    ],
)
def test_opening_is_dropped_if_the_page_will_look_different(
    context: Context, server: Server, path: str, setting: str
) -> None:
    page = context().new_page()
    page.add_init_script(setting)
    with page.expect_request("**/run.json"):
        Opening(page, f"{server.url}/{path}")
    expect(page.locator(f".lesson-count, {CARDS}")).to_have_count(0)


def test_lesson_opens_if_a_proxy_blocks_inline_code(context: Context, server: Server) -> None:
    def block(route: Route) -> None:
        page = route.fetch().text()
        route.fulfill(
            body=re.sub(r"<(script|style)>.*?</\1>", "", page, flags=re.DOTALL),
            content_type="text/html",
        )

    page = context().new_page()
    page.route("**/lesson/partition", block)
    page.route_web_socket(re.compile("socket.io"), lambda _: None)
    page.goto(f"{server.url}/lesson/partition", wait_until="commit")
    expect(page.locator(CARDS)).to_have_count(3)
    assert "Inter" in page.evaluate("getComputedStyle(document.body).fontFamily")

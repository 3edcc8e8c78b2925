"""General page behavior: first visit, lost connections, phones, keyboard use and printing."""

import json
import re
from collections.abc import Callable
from urllib.parse import urljoin

import pytest
from playwright.sync_api import BrowserContext, Locator, WebSocketRoute, expect

from tests.browser.proxy import Proxy
from tests.browser.room import Room, elected, follower_of
from tests.campaigns import sweep
from tests.server.process import Server

Open = Callable[..., Room]


def test_sandbox_autoplays_and_pausing_it_opens_no_dialog(
    context: Callable[..., BrowserContext], server: Server
) -> None:
    page = context().new_page()
    room = Room(page)
    page.goto(server.url + "/sandbox?nodes=3&seed=1")
    room.wait_for("model.live")
    page.evaluate("raftviz.dispatch({type: 'rate', value: 1})")
    room.wait_for("Object.values(model.view.nodes).some(({ state }) => state === 'leader')")
    expect(page.get_by_role("dialog")).to_have_count(0)
    room.press("Pause")
    room.wait_until_loaded()
    room.wait_until_idle()
    expect(page.get_by_role("dialog")).to_have_count(0)


def test_tour_highlights_its_targets_and_can_be_restarted(
    context: Callable[..., BrowserContext], server: Server
) -> None:
    page = context().new_page()
    page.goto(server.url + "/lesson/partition")
    Room(page).wait_until_open()
    page.keyboard.press("?")
    Room(page).button("Take the tour").click()  # Waits for the dialog, which loads on demand.
    tour = page.get_by_role("dialog", name="The cluster")
    expect(tour).to_be_visible()
    expect(tour.get_by_role("button", name="Next")).to_be_focused()
    around = page.locator("#stage").bounding_box()
    ring = page.locator(".tour-spot").bounding_box()
    assert around and ring
    assert abs(ring["x"] - around["x"]) < 8 and abs(ring["width"] - around["width"]) < 16
    for title in ("Playback controls", "The lesson", "Look deeper", "Share with others"):
        page.keyboard.press("Enter")
        expect(page.get_by_role("dialog", name=title)).to_be_visible()
        card = page.locator(".tour-card").bounding_box()
        assert card and card["x"] >= 0 and card["y"] + card["height"] <= 900
    page.set_viewport_size({"width": 360, "height": 640})
    page.keyboard.press("ArrowLeft")
    expect(page.get_by_role("dialog", name="Look deeper")).to_be_visible()
    inspect = page.locator(".inspect-button:visible")
    expect(inspect).to_be_in_viewport(ratio=0.95)
    button, ring = inspect.bounding_box(), page.locator(".tour-spot").bounding_box()
    assert button and ring
    assert ring["x"] <= button["x"] and ring["width"] < button["width"] + 16
    page.set_viewport_size({"width": 1440, "height": 900})
    page.keyboard.press("Escape")
    expect(page.get_by_role("dialog")).to_have_count(0)
    page.reload()
    room = Room(page)
    room.wait_until_open()
    expect(page.get_by_role("dialog")).to_have_count(0)
    room.press("Take the tour")
    expect(page.get_by_role("dialog", name="The cluster")).to_be_visible()
    page.keyboard.press("Escape")
    expect(room.button("More options")).to_be_focused()


def test_room_stays_usable_when_the_connection_drops_during_playback(
    open_room: Open, proxy: Proxy
) -> None:
    room = open_room("/sandbox?nodes=3&seed=1", url=proxy.url)
    room.speed(6)
    room.press("Play")
    expect(room.nodes("leader")).to_have_count(1)
    proxy.cut()
    expect(room.page.get_by_text("Connection lost")).to_be_visible()
    expect(room.page.get_by_text("reconnecting", exact=True)).to_be_visible()
    room.button("Share").click(trial=True)
    room.page.set_viewport_size({"width": 390, "height": 844})
    room.wait_for("document.documentElement.scrollWidth === 390")
    room.page.set_viewport_size({"width": 1440, "height": 900})
    room.press("Dismiss")
    expect(room.page.get_by_text("Connection lost")).to_be_hidden()
    room.wait_until_idle()
    room.seek(0.2)
    held = room.model("last")
    room.press("Step forward")
    room.wait_until_idle()
    room.inspect("Why?")
    # At the end of the run, Play waits for the connection, so the page does not settle.
    room.button("Play").click()
    room.wait_for(f"model.seq === {held}", settle=False)
    room.button("Why is nothing happening?").click()
    offline = room.page.get_by_text("This explanation is unavailable offline.")
    expect(offline).to_be_visible()
    proxy.heal()
    expect(room.page.get_by_text("Connection lost")).to_be_hidden()
    expect(offline).to_be_hidden()
    expect(room.page.locator(".why-answer").first).to_have_text(
        re.compile("^(node. is the|There is no) leader")
    )
    # The server pauses a room whose presenter stays away for a few seconds.
    room.page.evaluate("raftviz.dispatch({type: 'play'})")
    room.wait_for(f"model.last > {held + 20} && model.live")


def test_first_click_after_system_sleep_works(open_room: Open) -> None:
    room = elected(open_room)
    name = follower_of(room)
    room.page.evaluate("() => { const now = Date.now; Date.now = () => now() + 3_600_000; }")
    room.do_to_node(name, "Crash")
    expect(room.node(name, "crashed")).to_be_visible()
    expect(room.page.get_by_role("alert")).to_have_count(0)


def test_viewers_return_button_covers_nothing_and_stays_put(open_room: Open) -> None:
    teacher = elected(open_room)
    viewer = open_room(f"/room/{teacher.model('room')}", reduced_motion="no-preference")
    viewer.seek(0.1)
    pill = viewer.page.locator("#past .back-to-now")
    expect(pill).to_be_visible()
    for name in ("Rows", "Inspect"):
        viewer.button(name).click(trial=True)  # No invisible element covers it.
    mouse = viewer.page.mouse
    for width, height in ((390, 844), (844, 390)):
        viewer.page.set_viewport_size({"width": width, "height": height})
        pill.hover()  # Nothing covers it.
        before = pill.bounding_box()
        mouse.down()
        pill.evaluate("pill => Promise.all(pill.getAnimations().map(each => each.finished))")
        held = pill.bounding_box()
        assert before is not None and held is not None
        assert abs(held["y"] - before["y"]) < 2, "the button must not move while pressed"
        mouse.move(5, 5)
        mouse.up()
    pill.click()
    expect(pill).to_be_hidden()


@pytest.mark.proof
def test_viewer_sees_how_far_behind_it_is_and_can_jump_to_live(open_room: Open) -> None:
    teacher = elected(open_room)
    viewer = open_room(f"/room/{teacher.model('room')}", reduced_motion="no-preference")
    teacher.press("Play")
    viewer.wait_for("model.live")
    viewer.seek(0.1)
    expect(viewer.page.locator("#past")).to_contain_text("events behind")
    pill = viewer.button("Back to now")
    expect(pill).to_be_visible()
    assert viewer.model("behind") > 10
    for name in ("Rows", "Inspect"):
        viewer.button(name).click(trial=True)  # No invisible element covers it.
    mouse = viewer.page.mouse
    for width, height in ((390, 844), (844, 390)):
        viewer.page.set_viewport_size({"width": width, "height": height})
        pill.hover()  # Nothing covers it.
        before = pill.bounding_box()
        mouse.down()
        pill.evaluate("pill => Promise.all(pill.getAnimations().map(each => each.finished))")
        held = pill.bounding_box()
        assert before is not None and held is not None
        assert abs(held["y"] - before["y"]) < 2, "the button must not move while pressed"
        mouse.move(5, 5)
        mouse.up()
    pill.click()
    expect(pill).to_be_hidden()
    viewer.wait_for("model.live && model.last - model.seq < 200")


COUNT_CHANGES = """() => {
    window.drawn = [];
    const note = changes => window.drawn.push(...changes.map(({ type, target, attributeName }) =>
        `${type} ${attributeName} ${target.outerHTML.slice(0, 200)}`));
    const all = { subtree: true, childList: true, attributes: true };
    new MutationObserver(note).observe(document.querySelector('main'), all);
}"""
"""Script that records DOM changes."""


HIDE = (
    "hidden => { Object.defineProperty(document, 'hidden', { configurable: true, get: () => hidden });"
    " document.dispatchEvent(new Event('visibilitychange')); }"
)


def test_hidden_sandbox_waits_and_continues_even_after_a_reload(open_room: Open) -> None:
    room = open_room("/sandbox?nodes=3&seed=1")
    room.speed(6)
    room.press("Play")
    room.wait_for("model.live")
    for come_back in (lambda: room.page.evaluate(HIDE, arg=False), room.page.reload):
        room.page.evaluate(HIDE, arg=True)
        room.page.wait_for_function("() => !raftviz.store.playing().on")
        last = room.model("last")
        come_back()
        room.wait_for(f"model.live && model.seq > {last}")


def test_background_page_draws_nothing_and_catches_up_when_shown(open_room: Open) -> None:
    room = open_room("/sandbox?nodes=3&seed=1")
    room.speed(6)
    room.press("Play")
    room.wait_for("model.live")
    room.wait_until_loaded()
    expect(room.page.locator("#story li").first).to_be_attached()  # The list loads lazily.
    viewer = room.page.context.new_page()  # A shared room keeps playing.
    viewer.goto(urljoin(room.page.url, f"/room/{room.model('room')}"))
    viewer.wait_for_function("() => window.raftviz?.model().last > 0")
    room.page.evaluate(HIDE, arg=True)
    room.evaluate(COUNT_CHANGES)
    seq, last = room.model("seq"), room.model("last")
    # At this speed virtual time is real time. After a second away, the page skips what it missed.
    later = room.model("events.at(-1).time") + 1_200_000
    room.wait_for(f"model.last > {last + 60} && model.events.at(-1).time > {later}")
    assert room.page.evaluate("window.drawn") == []
    assert room.model("seq") == seq
    room.page.evaluate(HIDE, arg=False)
    room.wait_for("model.live && model.last - model.seq < 60")


def test_full_server_shows_an_error_and_a_retry_succeeds(
    context: Callable[..., BrowserContext], server: Server
) -> None:
    page = context().new_page()
    page.route_web_socket(re.compile("socket.io"), _full_at_first)
    page.goto(server.url + "/sandbox?nodes=3&seed=1")
    veil = page.get_by_role("alertdialog", name="Cannot start a new session right now")
    expect(veil).to_contain_text("this server is full")
    expect(veil.get_by_role("button", name="Stay here")).to_be_hidden()
    expect(page.get_by_text("server busy", exact=True)).to_be_visible()
    expect(veil.get_by_role("button", name="Retry now")).to_be_focused()
    page.keyboard.press("Enter")
    Room(page).wait_until_open()
    expect(veil).to_be_hidden()


def _full_at_first(socket: WebSocketRoute) -> None:
    """Forward all messages, but reject the first "open" as a full server would."""
    real = socket.connect_to_server()
    rejected = False

    def from_page(message: str | bytes) -> None:
        nonlocal rejected
        asked = re.match(r'42(\d+)\["open"', str(message))
        if asked and not rejected:
            rejected = True
            error = {
                "code": "limit",
                "message": "this server is full",
                "where": None,
                "remedy": None,
            }
            socket.send(f"43{asked[1]}" + json.dumps([{"ok": False, "error": error}]))
        else:
            real.send(message)

    socket.on_message(from_page)


def test_print_sheet_fits_two_pages_and_is_removed_afterward(open_room: Open) -> None:
    room = open_room("/lesson/partition?step=12", color_scheme="dark")
    room.page.evaluate("window.print = () => { window.asked = true; }")
    room.page.keyboard.press("Control+p")
    sheet = room.page.locator(".print-sheet")
    expect(sheet).to_be_attached()
    assert room.page.evaluate("window.asked")
    room.page.emulate_media(media="print")
    expect(sheet).to_be_visible()
    expect(room.page.locator("main")).to_be_hidden()
    assert sheet.locator(".print-line").all_text_contents() == room.lines()
    assert sheet.locator("svg text", has_text="node1").count() > 1
    pages = room.page.pdf(format="A4").count(b"/Type /Page\n")
    assert 1 <= pages <= 2
    room.page.evaluate("dispatchEvent(new Event('afterprint'))")
    expect(sheet).to_have_count(0)


# Finds cards that overlap, leave the stage or are in reverse order, and off-screen buttons.
MISPLACED = """() => {
  const there = (each) => each.getClientRects().length > 0;
  const edge = document.querySelector('#stage').getBoundingClientRect();
  const cards = [...document.querySelectorAll('#stage .node[data-node]')].map((node) => {
    const { left, right, top, bottom } = node.querySelector('.card-frame').getBoundingClientRect();
    return { id: node.dataset.node, left, right, top, bottom };
  });
  const out = ({ left, right, top, bottom }) => left < edge.left || right > edge.right
    || top < edge.top || bottom > edge.bottom;
  const wrong = cards.filter(out).map(({ id }) => `${id} leaves the stage`);
  cards.forEach((a, i) => cards.slice(i + 1).forEach((b) => {
    const overlap = a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
    if (overlap) wrong.push(`${a.id} overlaps ${b.id}`);
  }));
  // Rows start at the top, and a ring starts on the left.
  const side = document.querySelector('#stage [data-arrangement=rows]') ? 'top' : 'left';
  if (cards[0][side] >= cards.at(-1)[side]) wrong.push('reversed order');
  for (const each of document.querySelectorAll('.tool, .transport button, .header button, .lesson-actions > *')) {
    const { left, right, bottom } = each.getBoundingClientRect();
    const out = there(each) && (left < 0 || right > innerWidth || bottom > innerHeight);
    if (out) wrong.push(`${each.ariaLabel || each.textContent} is out of reach`);
  }
  return wrong;
}"""

SMALL = [(844, 390), (667, 375), (360, 640), (375, 667), (390, 844)]


@pytest.mark.parametrize("path", sweep("/lesson/partition?step=8", "/sandbox?nodes=5&seed=1"))
def test_cluster_layout_fits_small_phones(open_room: Open, path: str) -> None:
    width, height = SMALL[0]
    size = {"width": width, "height": height}
    room = open_room(path, viewport=size, has_touch=True, is_mobile=True)
    for width, height in SMALL:
        room.resize(width, height)
        assert room.page.evaluate(MISPLACED) == [], (width, height)
        assert room.page.evaluate("document.documentElement.scrollWidth") == width
        if "sandbox" in path:
            room.press("More")
            items = room.page.get_by_role("menu").locator("[role^=menuitem]")
            for name in ("Inject bug…", "Add a node…", "Inject a message…"):
                items.filter(has_text=re.compile(f"^{name}")).click(trial=True)
            room.page.keyboard.press("Escape")
            room.open_setup().get_by_role("button", name="New sandbox").click(trial=True)
            room.page.keyboard.press("Escape")


def test_phone_shows_all_panels_in_a_bottom_sheet(open_room: Open) -> None:
    size = {"width": 390, "height": 844}
    room = open_room("/lesson/partition?step=8", viewport=size, has_touch=True, is_mobile=True)
    page = room.page
    stage, lesson, sheet = (page.locator(each) for each in ("#stage", "#lesson", "#tabs"))

    def height(part: Locator) -> float:
        box = part.bounding_box()
        assert box
        return box["height"]

    def expect_touch_row(*controls: Locator) -> None:
        boxes = [box for each in controls if (box := each.bounding_box())]
        assert len(boxes) == len(controls)
        assert len({box["y"] for box in boxes}) == 1, "the controls share one row"
        assert all(min(box["width"], box["height"]) >= 44 for box in boxes), boxes

    expect_touch_row(*map(room.button, ("Back", "Replay", "Next step")))
    text_height = height(lesson)
    room.button("Inspect").tap()
    expect(lesson).to_be_hidden()
    half = height(sheet)
    assert 0.4 * size["height"] < half < text_height, "folded state lines leave the text more room"
    for name in ("Events", "State", "Safety", "Branches", "Why?"):
        tab = page.get_by_role("tab", name=name)
        tab.tap()
        expect(tab).to_have_attribute("aria-selected", "true")
        expect(page.get_by_role("tabpanel")).to_have_count(1)
    half = height(sheet)  # Why? takes whatever is below the stage.
    handle = page.locator(".sheet-handle")
    handle.press("ArrowDown")
    assert height(sheet) < half / 2
    handle.tap()
    assert height(sheet) == half
    box = handle.bounding_box()
    assert box
    middle = box["y"] + box["height"] / 2
    page.mouse.move(195, middle)
    page.mouse.down()
    page.mouse.move(195, middle - 240, steps=4)
    page.mouse.up()
    assert height(sheet) > half
    expect(stage).to_be_visible()
    speed = page.get_by_role("button", name=re.compile("^Speed: "))
    names = ("Previous event", "Play", "Next event", "Jump")
    expect_touch_row(speed, *map(room.button, names))
    speed.tap()
    expect(page.get_by_role("slider", name="Speed")).to_be_in_viewport()
    page.keyboard.press("Escape")
    assert room.evaluate(MISPLACED) == []
    handle.press("ArrowDown")
    for name in (
        "Previous key moment",
        "Next commit",
        "Next election",
        "Jump to the end",
        "Jump to the start",
    ):
        room.button("Jump").tap()
        room.button(name).tap()
        expect(room.button(name)).to_be_hidden()
    room.button("Close Inspect").tap()
    room.press("Next step")
    room.expect_step(2)
    assert page.evaluate("document.documentElement.scrollWidth") == 390
    room.button("More options").tap()
    language_link = page.get_by_role("link", name="中文")
    expect(language_link).to_be_in_viewport(ratio=1)
    expect_touch_row(language_link)
    page.keyboard.press("Escape")
    room.resize(844, 390)
    for part in (stage, lesson, room.button("Replay")):
        expect(part).to_be_in_viewport()
    room.press("Jump to the end")
    for part in (stage, sheet, room.button("Play")):
        expect(part).to_be_in_viewport()
    page.set_viewport_size(size)
    room.wait_for("innerWidth === 390 && document.documentElement.scrollWidth === 390")

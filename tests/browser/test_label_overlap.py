"""Labels and controls do not overlap or get clipped, for any cluster or window size."""

from __future__ import annotations

import json
from collections.abc import Callable
from typing import Any

import pytest
from playwright.sync_api import BrowserContext, Page, expect

from raftviz import session
from raftviz.simulation import Simulation
from tests.browser.room import Room
from tests.campaigns import sweep
from tests.server.process import Client, Server

pytestmark = pytest.mark.usefixtures("context_pool")

Open = Callable[..., Room]

SIZES = [(1440, 900, False), (1024, 768, False), (390, 844, False), (1600, 900, True)]
"""Width, height, and whether projector mode is on."""

CROWD = 50
"""Minimum number of in-flight messages."""

MOMENTS = (0.35, 1.0)
"""Fractions of the messages' flight time at which the stage is checked."""

# Returns each visible text on the stage with its box, excluding half of the leading.
LABELS = """() => {
  const kinds = '.node-name, .node-role, .node-term, .node-fact, .side-name, .lane-note, .client-name, .client-word, '
    + '.message-name, .message-detail, .stage-hint';
  const edge = stage.getBoundingClientRect();
  return [...document.querySelectorAll(`#stage :is(${kinds})`)].flatMap(text => {
    const { visibility, display } = getComputedStyle(text);
    const { left, right, top, bottom, width, height } = text.getBoundingClientRect();
    const said = text.textContent.trim();
    if (!said || visibility === 'hidden' || display === 'none' || width < 1) return [];
    const box = { left: left + 1, right: right - 1, top: top + height * 0.16, bottom: bottom - height * 0.16 };
    const out = left < edge.left - 1 || right > edge.right + 1 || box.top < edge.top || box.bottom > edge.bottom;
    return [{ said, kind: text.classList[0], out, ...box }];
  });
}"""


def crowded(server: Server, nodes: int) -> tuple[Client, str]:
    """Open a room with a partition, a lossy link, a client and many in-flight messages."""
    simulation = Simulation(nodes=nodes, seed=7)
    names = [f"node{i + 1}" for i in range(nodes)]
    simulation.do({"link": {"from": names[0], "to": names[1], "loss": 0.5}})
    simulation.do({"write": {"key": "colour", "value": "green", "to": names[-1]}})
    for name in names * (CROWD // (nodes * (nodes - 1)) + 1):
        simulation.do({"timeout": name})
    simulation.do({"partition": [names[: nodes // 2], names[nodes // 2 :]]})
    client = Client(server)
    saved = json.loads(session.dumps(session.Session.of(simulation)))
    return client, str(client.open(session=saved)["room"])


def overlaps(labels: list[dict[str, Any]]) -> list[str]:
    """Return a message for each pair of overlapping labels and each label outside the stage."""
    wrong = [f"{a['kind']} {a['said']!r} leaves the stage" for a in labels if a["out"]]
    for i, a in enumerate(labels):
        for b in labels[i + 1 :]:
            wide = min(a["right"], b["right"]) - max(a["left"], b["left"])
            high = min(a["bottom"], b["bottom"]) - max(a["top"], b["top"])
            if wide > 0 and high > 0:
                wrong.append(f"{a['kind']} {a['said']!r} on {b['kind']} {b['said']!r}")
    return wrong


SHORT = [(1440, 900), (1024, 768), (1280, 640), (1366, 650)]
"""Window sizes that are typical when a lesson or sandbox is shown in a lecture hall."""

# Finds clipped or overlapping controls and labels, and log rows that are out of view.
CLIPPED = """() => {
  const there = (each) => each.getClientRects().length > 0;
  const seen = (selector) => [...document.querySelectorAll(selector)].filter(there);
  const box = (each) => each.getBoundingClientRect();
  const wrong = [];
  for (const [name, selector] of [
    ['header', '.header > :not(.header-actions, .header-space), .header-actions > *'],
    ['tools', '.stage-title, .tools > *'],
    ['steps', '.lesson-actions > :not(.header-space, .lesson-progress)'],
    ['transport', '.transport :is(button, .speed, .rules)'], ['tabs', '.tab-list [role=tab]'],
  ]) {
    const row = seen(selector);
    row.forEach((each, i) => {
      const [here, card] = [box(each), box(each.closest('.card, .header'))];
      const what = `${name}: ${each.textContent}`;
      if (i && here.left < box(row[i - 1]).right - 0.5) wrong.push(`${what} wraps, or lies on what is before it`);
      if (here.right > card.right || here.bottom > card.bottom) wrong.push(`${what} leaves its card`);
    });
  }
  for (const each of seen('.branch-name, .header-title, .rules')) {
    if (each.scrollWidth > each.clientWidth + 1) wrong.push(`${each.textContent} is cut`);
  }
  const grid = box(document.querySelector('.log-scroller'));
  for (const each of seen('.log-name')) {
    if (box(each).bottom > grid.bottom + 1) wrong.push(`${each.textContent} has no room in the logs`);
  }
  seen('.spacetime-name').map(box).forEach((here, i, all) => {
    if (i && here.top < all[i - 1].bottom - here.height * 0.2) wrong.push('names of the diagram overlap');
  });
  for (const each of seen('.desk > .card')) {
    if (box(each).bottom > innerHeight) wrong.push(`${each.id || each.className} leaves the window`);
  }
  const discs = seen('#stage .node-ring').map(box);
  for (const each of seen('#stage .client-pill')) {
    const pill = box(each);
    const touches = discs.some(({ left, top, width }) => {
      const [x, y] = [left + width / 2, top + width / 2];
      const near = [Math.max(pill.left, Math.min(x, pill.right)), Math.max(pill.top, Math.min(y, pill.bottom))];
      return Math.hypot(near[0] - x, near[1] - y) < width / 2 + 2;
    });
    if (touches) wrong.push('the word of a client lies on a node');
  }
  const [words] = seen('.lesson-text, .lesson-title');
  if (box(words).bottom > box(words.parentElement).bottom) wrong.push('the narration has no room');
  return wrong;
}"""


# Returns the vertical offset in px of each log name from the center of its row.
NAME_OFFSETS = """() => {
  const middle = (each) => { const { top, bottom } = each.getBoundingClientRect(); return (top + bottom) / 2; };
  const rows = [...document.querySelectorAll('.log-row')];
  return [...document.querySelectorAll('.log-name')].map((each, i) => Math.abs(middle(each) - middle(rows[i])));
}"""


@pytest.fixture
def watcher(context: Callable[..., BrowserContext]) -> Page:
    return context().new_page()


@pytest.mark.parametrize("nodes", sweep(9, 3, 5, 7))
def test_labels_do_not_overlap(watcher: Page, server: Server, nodes: int) -> None:
    client, name = crowded(server, nodes)
    watcher.set_viewport_size({"width": 1440, "height": 900})
    watcher.goto(f"{server.url}/room/{name}")
    room = Room(watcher)
    room.wait_until_open()
    watcher.evaluate("document.fonts.ready.then(() => true)")
    end = room.model("span[1]")
    start = room.model("arrows[0].p0")
    wrong = []
    for width, height, projector in SIZES:
        watcher.evaluate(
            f"document.documentElement.toggleAttribute('data-projector', {str(projector).lower()})"
        )
        for _ in range(2):
            room.resize(width, height)
        for share in MOMENTS:
            watcher.evaluate(f"raftviz.seek({start + (end - start) * share})")
            room.wait_until_drawn()
            if share == 1.0:
                assert room.model("flights.length") >= CROWD
            labels = watcher.evaluate(LABELS)
            assert len(labels) > nodes
            if overlaps(labels):  # Ignore overlaps that last only one frame.
                room.wait_until_drawn()
                labels = watcher.evaluate(LABELS)
            wrong += [f"{width}×{height} at {share}: {each}" for each in overlaps(labels)]
    client.close()
    assert wrong == []


# Finds header and playback controls that overlap or extend beyond the window.
CROWDED = """() => ['.header', '.transport'].flatMap((line) => {
  const boxes = [...document.querySelectorAll(`${line} :is(button, a, .speed-slider, .speed-value)`)]
    .filter((each) => each.checkVisibility({ opacityProperty: true, visibilityProperty: true }))
    .map((each) => ({ name: each.getAttribute('aria-label') || each.textContent, box: each.getBoundingClientRect() }));
  const over = (one, other) => one.left < other.right - 1 && other.left < one.right - 1
    && one.top < other.bottom - 1 && other.top < one.bottom - 1;
  return boxes.flatMap(({ name, box }, i) => [
    ...(box.right > innerWidth + 1 ? [`${name} beyond the window`] : []),
    ...boxes.slice(i + 1).filter((other) => over(box, other.box)).map((other) => `${name} on ${other.name}`),
  ]);
})"""


@pytest.mark.slow
def test_controls_fit_in_projector_mode(watcher: Page, server: Server) -> None:
    watcher.goto(f"{server.url}/sandbox?nodes=5&seed=3")
    room = Room(watcher)
    room.wait_until_open()
    watcher.evaluate("document.fonts.ready.then(() => true)")
    watcher.evaluate("document.documentElement.toggleAttribute('data-projector', true)")
    wrong = []
    for width, height in ((1920, 1080), (1440, 900), (1280, 720)):
        room.resize(width, height)
        wrong += [f"{width}×{height}: {each}" for each in watcher.evaluate(CROWDED)]
    assert wrong == []


NINE_NODES = "/sandbox?nodes=9&seed=3&play=no"


@pytest.mark.parametrize(
    "path", sweep("/lesson/partition?step=9", "/lesson/two-sides?step=6", NINE_NODES)
)
def test_nothing_is_clipped_in_small_windows(open_room: Open, path: str) -> None:
    room = open_room(path)
    room.page.evaluate("document.fonts.ready.then(() => true)")
    wrong = []
    for width, height in SHORT:
        room.resize(width, height)
        wrong += [f"{width}×{height}: {each}" for each in room.page.evaluate(CLIPPED)]
    assert wrong == []


@pytest.mark.slow
def test_notice_help_and_log_names_fit_a_small_window(open_room: Open) -> None:
    room = open_room(NINE_NODES, viewport={"width": 1366, "height": 650})
    room.page.evaluate("document.fonts.ready.then(() => true)")
    room.page.keyboard.press("Control+z")
    notice = room.page.locator("#status").get_by_text("Nothing to undo.")
    notice.wait_for()
    banner, stage = notice.bounding_box(), room.page.locator("#stage").bounding_box()
    assert banner and stage and banner["y"] + banner["height"] < stage["y"]
    room.page.keyboard.press("?")
    expect(room.page.locator(".help").get_by_role("button", name="Close")).to_be_in_viewport(
        ratio=1
    )
    heights = room.page.locator(".help kbd").evaluate_all("all => all.map(e => e.offsetHeight)")
    assert len(set(heights)) == 1
    room.page.keyboard.press("Escape")
    room.resize(390, 844)
    room.page.get_by_role("tab", name="Logs").click()
    room.wait_until_drawn()
    apart = room.page.evaluate(NAME_OFFSETS)
    assert len(apart) == 9 and max(apart) <= 1


# Finds chapters whose cards leave a column empty, and card metadata longer than two lines.
SLACK = """() => [
  ...[...document.querySelectorAll('.cards')].filter((cards) => {
    const count = cards.children.length;
    const end = cards.lastElementChild.getBoundingClientRect().right;
    return [1, 2, 3, 5].includes(count) && Math.abs(end - cards.getBoundingClientRect().right) > 1;
  }).map((cards) => cards.parentElement.id),
  ...[...document.querySelectorAll('.card-facts')]
    .filter((facts) => new Set([...facts.children].map((each) => each.offsetTop)).size > 2)
    .map((facts) => facts.closest('.card').id),
]"""


def test_short_chapters_fill_their_rows(watcher: Page, server: Server) -> None:
    watcher.goto(server.url)
    for width, height in ((1440, 900), (1024, 768)):
        watcher.set_viewport_size({"width": width, "height": height})
        assert watcher.evaluate(SLACK) == []


# Returns each visible text on the stage with its rendered font size in px.
FONT_SIZES = """() => [...document.querySelectorAll('#stage :is(text, span, p)')].flatMap(text => {
  const { visibility, display, fontSize } = getComputedStyle(text);
  const { width } = text.getBoundingClientRect();
  const said = text.textContent.trim();
  if (text.children.length || !said || visibility === 'hidden' || display === 'none' || width < 2) return [];
  const drawn = text instanceof SVGElement ? text.getScreenCTM().a : 1;
  return [[text.classList[0] ?? said, parseFloat(fontSize) * drawn]];
})"""

RADIUS = "Number(document.querySelector('#stage .node-disc').getAttribute('r'))"


@pytest.mark.parametrize("nodes", [9, 3, 5])
@pytest.mark.slow
def test_stage_text_is_large_enough_in_projector_mode(
    open_room: Callable[..., Room], nodes: int
) -> None:
    height = 720
    room = open_room(
        f"/sandbox?nodes={nodes}&seed=1",
        viewport={"width": 1280, "height": height},
    )
    radius = room.page.evaluate(RADIUS)
    room.press("Projector")
    act = "command => raftviz.dispatch({ type: 'command', command })"
    for command in (
        {"clock": {"node": "node3", "rate": 2}},
        {"timeout": "node1"},
        {"settle": True},
        {"write": {"key": "x", "value": 1}},
        {"advance": 5},
    ):
        room.page.evaluate(act, command)
    room.wait_for("model.events.some(({ data }) => data.command?.advance)")
    room.wait_for("model.flights.some(({ fraction }) => fraction > 0.2)")
    room.wait_until_idle()
    seen = dict(room.page.evaluate(FONT_SIZES))
    assert {"node-name", "node-role", "node-term", "client-name", "message-name"} <= seen.keys()
    sides = [["node1", "node2"], [f"node{n}" for n in range(3, nodes + 1)]]
    room.page.evaluate(act, {"partition": sides})
    expect(room.button("Heal the partition")).to_be_visible()
    room.wait_until_idle()
    texts = room.page.evaluate(FONT_SIZES) + list(seen.items())
    assert "side-name" in dict(texts)
    assert [each for each in texts if each[1] < height * 0.025 - 0.1] == []
    assert room.page.evaluate(RADIUS) > radius

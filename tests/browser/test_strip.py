"""The layout of the strip under the cluster."""

from __future__ import annotations

from collections.abc import Callable

import pytest
from playwright.sync_api import expect

from tests.browser.room import Room

MAX_HEIGHTS = {(1366, 650): 56, (1024, 700): 110, (390, 664): 126, (844, 390): 62}
"""The height that the strip may take, px, by the size of the window."""

FAULTS = """() => {
  const find = (selector) => document.querySelector(selector);
  const box = (selector) => find(selector).getBoundingClientRect();
  const isInside = (inner, outer) =>
    inner.top >= outer.top - 1.5 && inner.bottom <= outer.bottom + 1.5 && inner.right <= outer.right + 1;
  const parts = ['.caption-last', '#suggestion > p', '#suggestion > button', '#legend'];
  const faults = parts.filter((part) => !isInside(box(part), box('.stage-foot')));
  const words = find('.caption-label + span');
  const headline = new Range();
  const end = [...words.childNodes].find((each) => each.textContent.includes('.'));
  headline.setStart(words, 0);
  headline.setEnd(end, 1);
  if (!isInside(headline.getBoundingClientRect(), box('.caption-now'))) faults.push('headline');
  if (box('.caption-last').height < 14) faults.push('last');
  if (box('.stage-foot').bottom > innerHeight) faults.push('window');
  return faults;
}"""
"""Script that lists the parts of the strip that are cut off."""


@pytest.mark.parametrize("nodes", [5, 9])
def test_strip_keeps_its_height_and_shows_its_headline(
    open_room: Callable[..., Room], nodes: int
) -> None:
    room = open_room(f"/sandbox?nodes={nodes}&seed=1")
    strip = room.page.locator(".stage-foot")
    heights: dict[tuple[int, int], float] = {}
    for commands in (
        ["advance: 1000", "write: {key: 'x', value: 1}", "advance: 100"],
        [f"split: [2, {nodes - 2}]"],
        ["advance: 1000", "write: {key: 'y', value: 2}", "advance: 100"],
    ):
        room.do(*commands)
        room.page.evaluate("raftviz.seekSeq(raftviz.last)")
        expect(room.page.locator(".caption-now")).to_be_visible()
        for size, limit in MAX_HEIGHTS.items():
            room.resize(*size)
            box = strip.bounding_box()
            assert box
            assert box["height"] == heights.setdefault(size, box["height"]) <= limit, size
            assert room.page.evaluate(FAULTS) == [], size


def test_phone_shows_the_strip_on_a_lessons_branch_and_beside_inspect(
    open_room: Callable[..., Room],
) -> None:
    room = open_room("/lesson/partition?step=5")
    room.do("crash: 'node1'")
    for panel in ("#lesson", "#tabs"):
        if panel == "#tabs":
            room.page.keyboard.press("i")
        for size in ((390, 664), (844, 390)):
            room.resize(*size)
            expect(room.page.locator(".caption-text")).to_be_in_viewport(ratio=0.99)
            room.page.locator("#caption-more").click(trial=True)
            strip, sheet = (
                room.page.locator(each).bounding_box() for each in (".stage-foot", panel)
            )
            assert strip and sheet
            upper, lower = sorted((strip, sheet), key=lambda box: box["y"])
            assert upper["y"] + upper["height"] <= lower["y"] + 1


def test_strip_leaves_a_phones_table_of_logs_room_for_an_entry(
    open_room: Callable[..., Room],
) -> None:
    room = open_room("/sandbox")
    room.resize(390, 664)
    room.do("timeout: 'node1'", "advance: 100", "write: {key: 'x', value: 1}", "advance: 100")
    room.page.keyboard.press("i")
    room.page.get_by_role("tab", name="State").click()
    for part in (".log-name", ".log-index"):
        expect(room.page.locator(f"#panel-logs {part}").first).to_be_in_viewport(ratio=0.9)

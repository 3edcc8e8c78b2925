"""The contents of the panels in the Inspect drawer are aligned and visible."""

from __future__ import annotations

from collections.abc import Callable

import pytest
from playwright.sync_api import expect

from tests.browser.room import Room
from tests.campaigns import sweep

pytestmark = pytest.mark.usefixtures("context_pool")

Open = Callable[..., Room]

SIZES = [(1440, 900), (1280, 640), (390, 844)]
"""Window sizes: desktop, short window, phone."""

CELL_TOPS = """
    [...document.querySelectorAll('.store tr')].map(row =>
        [...new Set([...row.cells].filter(cell => !cell.hidden)
            .map(cell => Math.round(cell.getBoundingClientRect().top)))].length)
"""
"""Script that counts the distinct top offsets of the cells in each key-value row."""


CARD_SCALE = "document.querySelector('#stage .node').getCTM().a"


def test_key_value_rows_align_and_projector_mode_enlarges_card_text(
    open_room: Open,
) -> None:
    room = open_room("/lesson/partition?step=12")
    room.inspect("Key-value")
    expect(room.page.get_by_role("cell").filter(has_text="–")).to_have_count(2)
    room.wait_until_drawn()
    assert room.page.evaluate(CELL_TOPS) == [1, 1]
    room.close_inspect()
    room.resize(1280, 720)
    default_scale = room.page.evaluate(CARD_SCALE)
    room.press("Projector")
    room.wait_for(f"{CARD_SCALE} > {default_scale}")
    room.inspect()
    expect(room.page.get_by_role("tab", name="Space-time")).to_be_visible()


HIDDEN_CHANGES = """
    (() => {
        const rect = element => element.getBoundingClientRect();
        const box = rect(document.querySelector('.log-scroller'));
        const left = rect(document.querySelector('.log-names')).right;
        const top = rect(document.querySelector('.log-head')).bottom;
        const inside = ({ x, y }) => x >= left && x <= box.right && y >= top - 1 && y <= box.bottom;
        const middle = ({ left, right, top, bottom }) =>
            ({ x: (left + right) / 2, y: (top + bottom) / 2 });
        return ['b', 'e', 'f'].filter(node => {
            const cells = [...document.querySelectorAll(`[data-log=${node}] .log-cell`)];
            const marked = cells.find(cell => cell.querySelector('.log-marks').textContent === '▲');
            return !marked || !inside(middle(rect(marked.querySelector('.log-marks'))));
        });
    })()
"""
"""Script that lists the nodes whose log markers moved in this step but are out of view."""


@pytest.mark.slow
def test_logs_scroll_to_what_a_step_changed(open_room: Open) -> None:
    room = open_room("/lesson/log-repair?step=7")
    hidden = {}
    for size in SIZES:
        room.resize(*size)
        room.inspect("Logs")
        room.page.keyboard.press("Shift+ArrowRight")
        logs = room.page.get_by_role("group", name="Logs by index")
        expect(logs.locator(".log-index", has_text="7")).to_be_in_viewport()
        room.wait_until_drawn()
        hidden[size] = room.page.evaluate(HIDDEN_CHANGES)
        room.page.keyboard.press("Shift+ArrowLeft")
    assert hidden == {size: [] for size in SIZES}


def test_manual_log_scroll_is_kept_until_the_next_step(open_room: Open) -> None:
    phone = {"width": 390, "height": 844}
    room = open_room("/lesson/the-client?step=12", viewport=phone)
    room.inspect("Logs")
    scroll_left = "document.querySelector('.log-scroller').scrollLeft"
    room.wait_for(f"{scroll_left} > 0")
    room.page.get_by_role("group", name="Logs by index").hover()
    room.page.mouse.wheel(-10_000, 0)
    room.wait_for(f"{scroll_left} === 0")
    seq = room.model("seq")
    room.press("Previous event")
    room.wait_for(f"model.seq < {seq}")
    room.wait_until_drawn()
    assert room.page.evaluate(scroll_left) == 0
    room.page.evaluate(f"raftviz.seekSeq({seq})")
    room.page.keyboard.press("Shift+ArrowRight")
    room.wait_for(f"model.step === 12 && {scroll_left} > 0")


COVERED = """
    [...document.querySelectorAll('.log-row.counted .log-cell.filled')].filter(cell => {
        const [text, , dots] = [...cell.children].map(each => each.getBoundingClientRect());
        const box = cell.getBoundingClientRect();
        return dots.height === 0 || dots.top + 1.5 < text.bottom || dots.bottom > box.bottom
            || dots.left < box.left || dots.right > box.right
            || cell.children[2].scrollWidth > cell.children[2].clientWidth;
    }).length
"""
"""Script that counts the leader's entries whose replica dots cover the text or overflow."""


@pytest.mark.parametrize("nodes", sweep(9, 3, 5, 7))
def test_replica_dots_do_not_cover_entries(open_room: Open, nodes: int) -> None:
    room = open_room(f"/sandbox?nodes={nodes}&seed=1")
    room.inspect("Logs")
    room.do("timeout: 'node1'", "advance: 60", "write: {key: 'key', value: 'value'}")
    expect(room.page.locator(".log-row.counted .log-cell.filled")).not_to_have_count(0)
    covered = {}
    for size in SIZES:
        room.resize(*size)
        covered[size] = room.page.evaluate(COVERED)
    assert covered == dict.fromkeys(SIZES, 0)

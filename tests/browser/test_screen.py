"""Screen layout: the controls that a lesson reveals or enlarges, and sandbox shortcuts."""

from __future__ import annotations

from collections.abc import Callable

import pytest
from playwright.sync_api import expect

from tests.browser.room import Room, elected

pytestmark = pytest.mark.usefixtures("context_pool")

Open = Callable[..., Room]
LAPTOP = {"width": 1366, "height": 768}
PHONE = {"width": 390, "height": 844}


@pytest.mark.slow
def test_first_lesson_reveals_controls_gradually(open_room: Open) -> None:
    room = open_room("/lesson/what-is-consensus")
    page = room.page
    later = [
        page.get_by_role("toolbar", name="Tools"),
        page.get_by_role("slider", name="Timeline", exact=True),
        page.get_by_role("tab", name="Logs"),
        page.locator(".fact-vote").first,
    ]
    for each in later:
        expect(each).to_be_hidden()
    expect(room.button("Next step")).to_be_visible()

    room.press("Next step")
    expect(page.get_by_role("tab", name="Logs")).to_be_visible()
    expect(page.get_by_role("tab", name="Events")).to_be_hidden()

    room.press("Show everything")
    for each in later:
        expect(each).to_be_visible()
    page.reload()
    room.wait_until_open()
    expect(later[0]).to_be_visible()
    room.press("Show less")
    expect(later[0]).to_be_hidden()

    open_room("/lesson/leader-crash", page=page)
    legend = page.locator(".log-legend")
    expect(legend).to_contain_text("committed", use_inner_text=True)
    expect(legend).not_to_contain_text("nextIndex", use_inner_text=True)


OUT_OF_SIGHT = """
    (() => {
        const box = document.querySelector('.log-scroller').getBoundingClientRect();
        return [...document.querySelectorAll('.log-cell.filled')].filter(cell => {
            const { left, right, top, bottom } = cell.getBoundingClientRect();
            return left < box.left || right > box.right + 1 || top < box.top || bottom > box.bottom + 1;
        }).length;
    })()
"""


@pytest.mark.parametrize("size", [LAPTOP, PHONE], ids=["laptop", "phone"])
def test_lesson_about_logs_shows_every_entry(open_room: Open, size: dict[str, int]) -> None:
    room = open_room("/lesson/log-repair?step=7", viewport=size)
    expect(room.page.locator(".log-cell.filled")).to_have_count(65)
    assert room.page.evaluate(OUT_OF_SIGHT) == 0
    expect(room.page.locator(".log-row.spoken")).to_have_attribute("data-log", "f")
    expect(room.page.get_by_text("L backs up one index at a time")).to_be_in_viewport(ratio=1)


def test_cluster_and_panels_can_swap_places(open_room: Open) -> None:
    room = open_room("/lesson/partition", viewport=LAPTOP)
    page = room.page
    width = "document.querySelector('#cluster').clientWidth"
    large = page.evaluate(width)
    page.keyboard.press("l")
    room.wait_for(f"{width} < {large}")
    expect(page.get_by_role("tab", name="Diagram")).to_be_visible()
    room.press("Swap the cluster view and the panels")
    room.wait_for(f"{width} === {large}")
    # A phone cannot fit both, so the cluster becomes a tab.
    page.set_viewport_size(PHONE)
    room.press("Swap the cluster view and the panels")
    page.get_by_role("tab", name="Cluster").click()
    expect(room.node("node1")).to_be_in_viewport()
    expect(room.button("Next step")).to_be_in_viewport(ratio=1)


def test_no_state_line_is_clipped(open_room: Open) -> None:
    room = open_room("/lesson/partition?step=12")
    lines = room.page.get_by_role("group", name="Node state")
    expect(lines).to_be_visible()
    for size in ((1440, 900), (1366, 768)):
        room.resize(*size)
        cut = lines.evaluate("e => e.clientHeight % parseFloat(getComputedStyle(e).lineHeight)")
        assert min(cut, 18 - cut) < 1, size


def test_faults_are_injected_and_healed_with_one_click(open_room: Open) -> None:
    room = elected(open_room, "/sandbox?nodes=5&seed=1")
    last = "Object.values(model.view.links)"
    room.press("Split 2 | 3")
    room.wait_for(f"{last}.filter(({{ cut }}) => cut).length === 12")
    room.press("Drop messages")
    room.wait_for(f"{last}.filter(({{ loss }}) => loss === 0.3).length === 20")
    room.press("Slow network")
    room.wait_for(f"{last}.every(({{ latency }}) => latency?.[0] === 50_000)")
    room.press("Slow network")
    room.wait_for(f"{last}.every(({{ latency }}) => latency === null)")
    room.press("Crash the leader")
    room.wait_for("Object.values(model.view.nodes).some(({ crashed }) => crashed)")
    room.press("Heal all")
    room.wait_for(f"{last}.length === 0")
    room.wait_for("Object.values(model.view.nodes).every(({ crashed }) => !crashed)")
    expect(room.button("Heal all")).to_be_disabled()


def test_sandbox_lists_recent_events(open_room: Open) -> None:
    room = elected(open_room, "/sandbox?nodes=3&seed=1")
    for value in range(4):
        last = room.model("last")
        write = f"{{write: {{key: 'x', value: {value}}}}}"
        for command in (write, "{advance: 60}"):
            room.page.evaluate(f"raftviz.dispatch({{type: 'command', command: {command}}})")
        room.wait_for(f"model.last > {last} + 10")
    room.wait_for("model.events.filter(({ data }) => data.command?.advance).length === 5")
    room.wait_until_idle()
    recent = room.page.get_by_role("list", name="Earlier events").get_by_role("button")
    expect(recent).to_have_count(10)
    recent.nth(6).click()
    room.wait_for("model.seq < model.last")

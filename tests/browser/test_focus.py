"""The keyboard focus survives the control that had it."""

from __future__ import annotations

from collections.abc import Callable

from playwright.sync_api import expect

from tests.browser.room import Room, elected

Open = Callable[..., Room]


def test_focus_moves_to_the_stage_when_its_button_vanishes(open_room: Open) -> None:
    room = elected(open_room)
    stage = room.page.locator("#stage")
    room.press("Partition")
    room.button("Heal the partition").press("Enter")
    expect(stage).to_be_focused()

    room.page.evaluate("raftviz.dispatch({type: 'command', command: {crash: 'node9'}})")
    room.page.get_by_role("alert").get_by_role("button").press("Enter")
    expect(stage).to_be_focused()

    room.press("Take the tour")
    room.button("Skip the tour").press("Enter")
    room.wait_for("document.activeElement.matches('#stage, #header *')")


def test_focus_stays_in_the_panel_of_a_lost_control(open_room: Open) -> None:
    panel = elected(open_room).inspect("Safety")
    for change in ("remove()", "hidden = true", "disabled = true"):
        button = panel.evaluate_handle("root => root.appendChild(document.createElement('button'))")
        button.evaluate(f"button => {{ button.focus(); button.{change}; }}")
        expect(panel).to_be_focused()


def test_stage_keeps_the_focus_when_a_comparison_opens(open_room: Open) -> None:
    page = elected(open_room).page
    page.locator("#stage").press("d")
    page.locator(".compare-choice").first.press("Enter")
    expect(page.locator("#stage-other")).to_be_visible()
    expect(page.locator("#stage")).to_be_focused()

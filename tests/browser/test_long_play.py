"""A page that is open for hours holds no more than one that has just been opened."""

from __future__ import annotations

from collections.abc import Callable
from typing import NamedTuple

import pytest

from tests.browser.room import Room

Open = Callable[..., Room]

PLAY = """
([from, to, frames]) => {
  for (let i = 0; i <= frames; i += 1) raftviz.seek(raftviz.end * (from + ((to - from) * i) / frames));
}
"""
"""Draws so many frames between two shares of a run, one after the other, without waiting for the screen."""


class Held(NamedTuple):
    """What the browser holds for a page, also where the page has long forgotten it."""

    nodes: int
    listeners: int
    animations: int


def held(room: Room) -> Held:
    """Count what is left after everything that can be forgotten is forgotten."""
    room.drawn()
    cdp = room.page.context.new_cdp_session(room.page)
    cdp.send("Performance.enable")
    kind = cdp.send("Runtime.evaluate", {"expression": "Animation.prototype"})["result"]
    cdp.send("HeapProfiler.collectGarbage")
    found = cdp.send("Runtime.queryObjects", {"prototypeObjectId": kind["objectId"]})
    count = cdp.send(
        "Runtime.callFunctionOn",
        {
            "objectId": found["objects"]["objectId"],
            "functionDeclaration": "function () { return this.length; }",
            "returnByValue": True,
        },
    )
    metrics = {
        each["name"]: each["value"] for each in cdp.send("Performance.getMetrics")["metrics"]
    }
    cdp.detach()
    return Held(
        int(metrics["Nodes"]), int(metrics["JSEventListeners"]), int(count["result"]["value"])
    )


def use(room: Room) -> None:
    """Play for a while, beside another run too, and look at a figure: each has a stage of its own."""
    room.page.evaluate(PLAY, [0.1, 0.9, 60])
    room.page.evaluate("raftviz.dispatch({ type: 'compare' })")
    room.page.locator(".compare-choice").first.click()
    room.wait_for("model.compare")
    room.page.evaluate(PLAY, [0.3, 0.4, 20])
    room.press("Leave the comparison")
    room.page.keyboard.press("s")
    room.page.locator(".takeaway-preview[src]").wait_for()
    room.page.keyboard.press("Escape")
    room.page.evaluate(PLAY, [0.5, 0.6, 20])


@pytest.mark.slow
def test_a_page_holds_no_more_the_longer_it_plays(open_room: Open) -> None:
    room = open_room("/sandbox?nodes=5&seed=1", reduced_motion="no-preference")
    room.page.evaluate("raftviz.dispatch({ type: 'command', command: { advance: 3000 } })")
    room.wait_for("model.last > 500")
    room.rest()
    use(room)
    first = held(room)
    use(room)
    again = held(room)
    assert first.animations > 0
    assert again.nodes < first.nodes + 50
    assert again.listeners < first.listeners + 10
    assert again.animations < first.animations + 10

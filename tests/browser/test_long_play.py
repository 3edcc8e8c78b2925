"""A page that stays open for a long time does not leak memory."""

from collections.abc import Callable
from typing import NamedTuple

import pytest

from tests.browser.room import Room
from tests.campaigns import sweep

Open = Callable[..., Room]

PLAY = """
([from, to, frames]) => {
  for (let i = 0; i <= frames; i += 1) raftviz.seek(raftviz.end * (from + ((to - from) * i) / frames));
}
"""
"""Script that draws `frames` frames between two fractions of a run, without waiting for paint."""


class ObjectCounts(NamedTuple):
    """Counts of live browser objects, including detached ones."""

    nodes: int
    listeners: int
    animations: int


def count_objects(room: Room) -> ObjectCounts:
    """Run the garbage collector and count the remaining objects."""
    room.settle()
    cdp = room.page.context.new_cdp_session(room.page)
    cdp.send("Performance.enable")
    kind = cdp.send("Runtime.evaluate", {"expression": "Animation.prototype"})["result"]
    # An SVG image is a document of its own, which is released only after the image is collected.
    for _ in range(2):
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
    return ObjectCounts(
        int(metrics["Nodes"]), int(metrics["JSEventListeners"]), int(count["result"]["value"])
    )


def use(room: Room, frames: int) -> None:
    """Play, compare and preview an export, each of which creates its own stage."""
    room.page.evaluate(PLAY, [0.1, 0.9, 3 * frames])
    room.page.evaluate("raftviz.dispatch({ type: 'compare' })")
    room.page.locator(".compare-choice").first.click()
    room.wait_for("model.compare")
    room.page.evaluate(PLAY, [0.3, 0.4, frames])
    room.press("Exit comparison")
    preview = "document.querySelector('.takeaway-preview')"
    old_url = room.page.evaluate(f"{preview}?.src ?? ''")
    room.page.keyboard.press("s")
    room.wait_for(f"{preview}?.src && {preview}.src !== '{old_url}' && {preview}.complete")
    room.page.keyboard.press("Escape")
    room.page.evaluate(PLAY, [0.5, 0.6, frames])


# Even the shorter case draws over 50 frames, so a leak of one node per frame exceeds the limit.
@pytest.mark.parametrize("frames", sweep(10, 20))
def test_page_does_not_leak_during_long_playback(open_room: Open, frames: int) -> None:
    room = open_room("/sandbox?nodes=5&seed=1", reduced_motion="no-preference")
    room.do("advance: 3000")
    room.wait_for("model.last > 500")
    room.wait_until_idle()
    room.inspect("Space-time")
    use(room, frames)
    first = count_objects(room)
    use(room, frames)
    again = count_objects(room)
    assert first.animations > 0
    assert again.nodes < first.nodes + 50
    assert again.listeners < first.listeners + 10
    assert again.animations < first.animations + 10

"""A run with very many messages in flight. The code that handles one is loaded lazily."""

import json

import pytest
from playwright.sync_api import expect

SLOW_NETWORK = (
    "/sandbox?nodes=9&seed=1&play=no&heartbeat=50&latency=620-660&election_timeout=3000-6000"
)


def test_canvas_draws_the_messages_only_while_there_are_many(open_room):
    room = open_room(SLOW_NETWORK)
    room.wait_until_loaded()
    canvas = room.page.locator(".message-crowd")
    room.do("run_until: {leader: true}", "advance: 1500")
    expect(canvas).to_be_visible()
    room.evaluate("raftviz.seekSeq(1)")
    expect(canvas).to_be_hidden()


@pytest.mark.proof
def test_stop_at_the_limit_of_messages_offers_to_continue(open_room):
    room = open_room("/sandbox?nodes=9&seed=1&play=no")
    timeouts = json.dumps(dict.fromkeys(room.model("nodes"), 60_000))
    room.do(
        "advance: 500",
        f"option: {{heartbeat_interval: 1, election_timeouts: {timeouts}}}",
        "advance: 50",
        "network: {latency: [60000, 60000]}",
        "advance: 650",
    )
    room.evaluate("raftviz.dispatch({type: 'play'})")
    restore = room.button("Restore timing and drop messages")
    expect(restore).to_be_visible()
    expect(room.page.locator("#status .banner:visible")).to_have_count(0)
    restore.click()
    expect(restore).to_be_hidden()
    room.wait_for("model.flights.length < 100")

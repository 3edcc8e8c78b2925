"""The story of primary-backup names each write, and tells when a store loses it."""

from __future__ import annotations

import pytest

from tests.primary_backup.runs import SETTLE, play, run, write

ISOLATE = {"isolate": "node1"}
TAKE_OVER = ({"timeout": "node2"}, SETTLE)
REUNITE = ({"heal": True}, {"heartbeat": "node2"}, SETTLE)
SYNCHRONOUS = {"option": {"synchronous": True}}


def told(sim, kind):
    moments = (each for each in sim.story() if sim.events[each.about - 1].kind == kind)
    return [each.sentence.params for each in moments]


def test_each_acknowledgment_names_its_own_write():
    sim = run(SYNCHRONOUS, write(1), {"advance": 1}, write(2, key="y"), SETTLE)
    assert [each["write"] for each in told(sim, "client_reply")] == ["x=1", "y=2"]


@pytest.mark.parametrize(
    ("keys", "expected"),
    [("y", {"values": ["y=2"]}), ("x", {"values": ["x=2"]}), ("abcd", {"count": 4})],
)
def test_only_a_copy_that_discards_values_is_told(keys, expected):
    sim = run(write(1), SETTLE, ISOLATE, *(write(2, key=key) for key in keys))
    play(sim, *TAKE_OVER, *REUNITE)
    assert told(sim, "store_copied") == [{"node": "node1", "primary": "node2", **expected}]


def test_loss_that_is_a_violation_is_told_once():
    ending = run(ISOLATE, *TAKE_OVER, write(2, "node1"), *REUNITE).story()[-1]
    assert ending.sentence.key == "invariant_violated.expected"


def test_write_whose_request_is_too_long_ago_is_not_named(monkeypatch):
    monkeypatch.setattr("raftviz.explain.narrate.context.MAX_LOOKBACK", 3)
    ending = run(SYNCHRONOUS, write(1), SETTLE).story()[-1]
    assert ending.sentence.key == "primary_backup.client_reply.write.earlier"

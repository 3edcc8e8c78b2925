"""Election timeouts that expire between two heartbeats of a running, connected leader."""

from __future__ import annotations

from typing import NamedTuple

from raftviz.engine.core.events import Event, Timer
from raftviz.i18n.narration import Sentence
from raftviz.narrate.context import triggering_input
from raftviz.protocols import event_data as ev
from raftviz.protocols.node import ELECTION, HEARTBEAT
from raftviz.story.scene import Scene


class EarlyTimeout(NamedTuple):
    """A follower's timeout before its leader's next heartbeat. Times include clock drift."""

    node: str
    leader: str
    timeout_ms: int
    interval_ms: int
    has_fast_clock: bool


def find_early_timeout(scene: Scene, event: Event) -> EarlyTimeout | None:
    """Return the timeout that starts a campaign, if it expired between two heartbeats."""
    node, fired = str(event.node), triggering_input(event, scene.lookup)
    timer = fired.payload
    if not (isinstance(timer, Timer) and timer.name == ELECTION and timer.due_us == fired.time):
        return None
    if not any(each["from"] == "follower" for _, each in scene.find(ev.ROLE_CHANGED, node)):
        return None
    heard = triggering_input(scene.lookup(timer.cause), scene.lookup)
    message = heard.data_if(ev.MESSAGE_DELIVERED)
    if not message or not _is_active_leader(scene, message["from"], node):
        return None
    heartbeat = scene.timer(message["from"], HEARTBEAT)
    if not heartbeat or heartbeat["due"] is None:
        return None
    # If the leader has sent a heartbeat since that message, it was lost or is still in flight.
    if not heartbeat["set"] <= _sent_at(heard) <= fired.time <= heartbeat["due"]:
        return None
    timeout_us, interval_us = fired.time - timer.set_us, heartbeat["due"] - heartbeat["set"]
    return EarlyTimeout(
        node,
        message["from"],
        round(timeout_us / 1000),
        round(interval_us / 1000),
        has_fast_clock=timeout_us < timer.low_us,
    )


def _is_active_leader(scene: Scene, leader: str, follower: str) -> bool:
    """Return whether a node is the latest leader, is running, and is linked to a follower."""
    state = scene.nodes[leader]
    is_running = not (state["paused"] or state["stalled"])
    return scene.leaders[:1] == [leader] and is_running and leader in scene.peers(follower)


def _sent_at(delivery: Event) -> int:
    """Return when a delivered message was sent."""
    return next(int(old["sent"]) for path, old, _ in delivery.changes if path[0] == "messages")


def explain_timeout(scene: Scene, early: EarlyTimeout) -> Sentence:
    """Tell why a follower times out although it has missed no heartbeat."""
    return scene.say(
        "heartbeats.clock" if early.has_fast_clock else "heartbeats",
        node=early.node,
        leader=early.leader,
        timeout=early.timeout_ms,
        interval=early.interval_ms,
    )


def recall_timeout(scene: Scene, early: EarlyTimeout) -> Sentence:
    """Tell an earlier timeout as the reason for a change of leader."""
    claim = "heartbeats.earlier.clock" if early.has_fast_clock else "heartbeats.earlier"
    return scene.say(claim, node=early.node, leader=early.leader, interval=early.interval_ms)

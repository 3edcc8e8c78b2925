"""Execution of the effects that a node returns, strictly in order."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from typing import Any

from raftviz.engine.core import crashes, messages, timers
from raftviz.engine.core.cluster import Blocked, Cluster
from raftviz.engine.core.replies import deliver_reply
from raftviz.protocols import event_data as ev
from raftviz.protocols.base import (
    CancelTimer,
    Effect,
    Fail,
    NodeId,
    Note,
    Persist,
    Remark,
    Reply,
    Send,
    SetTimer,
)
from raftviz.utils.yielding import yield_point

LONG_STEP = 100
"""The number of effects after which a step yields, as when it appends or applies a long log."""


def perform(cluster: Cluster, node_id: NodeId, effects: Sequence[Effect], cause: int) -> None:
    """Execute a node's effects in order, emitting an event for each.

    A state change is attributed to the input `cause`, an applied entry to its commit, and a
    message, timer or reply to the preceding state change.
    """
    _run_effects(cluster, node_id, effects, cause, cause, cause)


def unblock(cluster: Cluster, node_id: NodeId) -> None:
    """Execute the effects that were blocked on a node's stalled disk, if any."""
    waiting = cluster.blocked.pop(node_id, None)
    if waiting is not None:
        _run_effects(
            cluster, node_id, waiting.effects, waiting.cause, waiting.noted, waiting.committed
        )


def _run_effects(
    cluster: Cluster,
    node_id: NodeId,
    effects: Sequence[Effect],
    cause: int,
    noted: int,
    committed: int,
) -> None:
    for position, effect in enumerate(effects):
        if position > LONG_STEP:
            yield_point()
        kind = type(effect)
        if kind is Send:
            messages.send(cluster, node_id, effect.target, effect.message, noted)  # type: ignore[union-attr]
        elif kind is SetTimer:
            timers.arm(cluster, node_id, effect, noted)  # type: ignore[arg-type]
        elif isinstance(effect, Note):
            changes = partial(cluster.rules.changes, node_id, cluster.shown[node_id], effect.state)
            cluster.shown[node_id] = effect.state
            because = committed if effect.kind == ev.APPLIED else cause
            noted = cluster.emit(effect.kind, node_id, because, effect.data, changes)
            if effect.kind == ev.INDEX_CHANGED:
                committed = noted
        elif isinstance(effect, Persist):
            if cluster.stalled[node_id]:
                rest = tuple(effects[position:])
                cluster.blocked[node_id] = Blocked(rest, cause, noted, committed)
                return
            _persist(cluster, node_id, effect, noted)
        elif isinstance(effect, Reply):
            deliver_reply(cluster, node_id, effect, noted)
        elif isinstance(effect, CancelTimer):
            timers.disarm(cluster, node_id, effect.name, noted)
        elif isinstance(effect, Remark):
            cluster.emit(effect.kind, node_id, cause, effect.data)
        elif isinstance(effect, Fail) and crashes.fail(cluster, node_id, effect, cause):
            return


def _persist(cluster: Cluster, node_id: NodeId, effect: Persist, cause: int) -> None:
    durable = effect.durable
    old, new = cluster.disk_views[node_id], cluster.rules.disk_view(durable)
    cluster.disks[node_id] = durable
    cluster.disk_views[node_id] = new
    data: Any = new if effect.written is None else {**new, **effect.written}
    cluster.emit(ev.PERSISTED, node_id, cause, data, ((("nodes", node_id, "disk"), old, new),))

"""The hand-written `with_*` copy methods of the node state must not omit any field."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import fields
from typing import Any

import pytest

from raftviz.raft.state import LeaderState, NodeState, VolatileState

NEW: Any = object()

COPIES: list[tuple[type, Callable[[Any], Any], set[str]]] = [
    (VolatileState, lambda old: old.with_commit_index(NEW), {"commit_index"}),
    (
        VolatileState,
        lambda old: old.with_applied(NEW, NEW, NEW),
        {"last_applied", "state_machine", "sessions"},
    ),
    (VolatileState, lambda old: old.with_leader_heard(NEW), {"leader_heard"}),
    (LeaderState, lambda old: old.with_indexes(NEW, NEW), {"next_index", "match_index"}),
    (NodeState, lambda old: old.with_persistent(NEW), {"persistent"}),
    (NodeState, lambda old: old.with_volatile(NEW), {"volatile"}),
    (NodeState, lambda old: old.with_leader(NEW), {"leader"}),
]


@pytest.mark.parametrize(("made_of", "copy", "changed"), COPIES)
def test_copy_changes_only_intended_fields(
    made_of: type, copy: Callable[[Any], Any], changed: set[str]
) -> None:
    values = {field.name: object() for field in fields(made_of)}
    new = copy(made_of(**values))
    wanted = {name: NEW if name in changed else value for name, value in values.items()}
    assert {name: getattr(new, name) for name in values} == wanted

"""Waiting on more sockets than one `select` call accepts on Windows."""

from __future__ import annotations

from collections.abc import Sequence

import pytest

from raftviz.server.core.grouped_select import POLL_SECONDS, GroupedSelect, Ready

SOCKETS = list(range(1500))


class WindowsSelect:
    """A `select` with the Windows limit and a fake clock. `active` sockets are ready after 1 s."""

    def __init__(self, *active: int) -> None:
        self.active = active
        self.now = 0.0

    def __call__(
        self, readers: Sequence[int], writers: Sequence[int], errors: Sequence[int], timeout: float
    ) -> Ready:
        assert 0 < max(len(readers), len(writers), len(errors)) <= 512
        assert timeout >= 0
        self.now += timeout
        active = self.active if self.now >= 1 else ()
        return [x for x in active if x in readers], [x for x in active if x in writers], []


@pytest.mark.parametrize("timeout", [60, None])
def test_ready_sockets_in_every_group_end_the_wait(timeout: float | None) -> None:
    system = WindowsSelect(3, 600, 1499)
    ready = GroupedSelect(system, lambda: system.now).select(SOCKETS, [600], SOCKETS, timeout)
    assert ready == ([3, 600, 1499], [600], [])
    assert system.now <= 1 + POLL_SECONDS


@pytest.mark.parametrize("count", [512, 513])
@pytest.mark.parametrize("timeout", [0, 0.012])
def test_wait_ends_at_the_timeout(count: int, timeout: float) -> None:
    system = WindowsSelect()
    ready = GroupedSelect(system, lambda: system.now).select(SOCKETS[:count], [], [], timeout)
    assert (ready, system.now) == (([], [], []), pytest.approx(timeout))

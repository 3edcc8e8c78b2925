"""The number of processes that a search starts."""

import multiprocessing
import os
import sys

import pytest

from raftviz.cli.options import MAX_WORKERS, available_cores
from raftviz.explore.workers import map_in_order


@pytest.mark.parametrize(("allowed", "expected"), [(3, 3), (128, MAX_WORKERS)])
def test_default_follows_the_cores_that_the_process_may_use(monkeypatch, allowed, expected):
    monkeypatch.setattr(os, "cpu_count", lambda: 128)
    monkeypatch.setattr(os, "process_cpu_count", lambda: allowed)
    assert available_cores() == expected


@pytest.mark.parametrize(("platform", "expected"), [("win32", 61), ("linux", 64)])
def test_pool_stays_within_the_handle_limit_of_windows(monkeypatch, platform, expected):
    def report_size(workers, _initializer):
        raise LookupError(workers)

    monkeypatch.setattr(multiprocessing.get_context("spawn"), "Pool", report_size)
    with monkeypatch.context() as patch, pytest.raises(LookupError) as size:
        patch.setattr(sys, "platform", platform)
        map_in_order(list, iter(()), 64).__enter__()
    assert size.value.args == (expected,)

"""Batches of seeds for a proof, so that CI can run a short one and workers can share the rest."""

from __future__ import annotations

from itertools import pairwise
from typing import Any

import pytest


def batches(count: int, size: int) -> list[Any]:
    """Split `range(count)` at multiples of `size`, with seed 0 in a batch of its own.

    Each batch is a test case whose id gives its first and last seeds, such as "1..49".
    """
    bounds = sorted({*range(0, count, size), 1, count})
    return [
        pytest.param(range(start, stop), id=f"{start}..{stop - 1}")
        for start, stop in pairwise(bounds)
    ]

"""Parameter lists of which the default test run covers one representative case."""

from __future__ import annotations

from typing import Any

import pytest


def sweep(representative: Any, *others: Any) -> list[Any]:
    """Return cases for `parametrize`, with all but the first marked `slow`.

    A tuple holds the values of several arguments.
    """
    cases = [case if isinstance(case, tuple) else (case,) for case in others]
    return [representative, *(pytest.param(*case, marks=pytest.mark.slow) for case in cases)]

"""Ten thousand seeded classes, with restarts and with lost, late and repeated messages."""

from __future__ import annotations

import pytest

from tests.server.room.class_sequences import check_sequences


@pytest.mark.parametrize("first", range(0, 10_000, 250))
def test_random_classes_keep_their_properties(first):
    assert check_sequences(range(first, first + 250))["reply"] > 0

"""Seeded random fault injection for the test network."""

from __future__ import annotations

import os
import random

from tests.lab import Network

MORE = int(os.environ.get("RAFTVIZ_STORMS", "0"))
"""Number of runs requested by `make bench`, which overrides each test's small default."""


def seeds(few: int) -> range:
    """Return the seeds for a randomized test: `few` of them, unless RAFTVIZ_STORMS is set."""
    return range(MORE or few)


def blow(
    lab: Network, seed: int, steps: int = 400, values: int | None = None, calm: float = 0
) -> None:
    """Inject random faults while clients write, then restart all crashed nodes.

    Messages are dropped, duplicated and reordered, and nodes are partitioned and crashed. Clients
    cycle through `values` distinct values, or write a new one each time by default. `calm` is the
    probability that a step only handles an in-flight message. The run stops at the first safety
    violation.
    """
    chance = random.Random(seed)
    apart: set[int] = set()
    for step in range(steps):
        number = chance.choice(lab.numbers)
        what = chance.random()
        if lab.letters and (chance.random() < calm or what < 0.7):
            _one_letter(lab, chance, apart)
        elif what < 0.76:
            _time_passes(lab, chance, number)
        elif what < 0.8:
            if number in lab.down:
                lab.restart(number)
            elif len(lab.down) < len(lab.names) // 2:
                if chance.random() < 0.5:
                    lab.crash(number)
                else:
                    lab.writes_left[number] = chance.randint(1, 2)
        elif what < 0.83:
            apart = set(chance.sample(lab.numbers, chance.randint(0, len(lab.names) // 2)))
        elif number in lab.down:
            continue
        elif what > 0.97:
            lab.compact(number)
        else:
            value = step % values if values else step
            lab.write(number, value, client=f"client{step}")
        if lab.broken:
            break
    lab.writes_left.clear()
    for number in sorted(lab.down):
        lab.restart(number)


def _one_letter(lab: Network, chance: random.Random, apart: set[int]) -> None:
    letter = lab.letters.pop(chance.randrange(len(lab.letters)))
    cut = (letter.source in apart) != (letter.target in apart)
    if chance.random() < 0.1:
        lab.letters.append(letter)
    if not cut and chance.random() < 0.9:
        lab.hand(letter)


def _time_passes(lab: Network, chance: random.Random, number: int) -> None:
    timers = list(lab.timers[number])
    if timers:
        lab.fire(number, chance.choice(timers))

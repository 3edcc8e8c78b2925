"""The option `bugs`, which every protocol has: mistakes to make on purpose, by their names."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from raftviz.errors import OptionError, meant, named, shown

Mistakes = Mapping[str, tuple[str, str]]
"""Name: (the promise that it breaks, what is done wrong)."""

OPTION = "bugs"

HARMLESS = frozenset(
    {
        "stale-local-read",
        "retry-twice",
        "resend-on-every-answer",
        "wait-for-lost-probe",
        "never-refill",
        "refusal-hides-vote",
        "empty-log-never-joins",
    }
)
"""They spoil only what clients are told, or end all progress. What the rules say of servers still holds."""


def do_harm(names: Iterable[str]) -> bool:
    """Whether some of these mistakes may make false what the rules say of servers."""
    return not HARMLESS.issuperset(names)


def parse(value: Any, known: Mistakes, protocol: str = "") -> tuple[str, ...]:
    """The named mistakes, in the order of those that are `known`. Raises OptionError, which names the protocol if
    it is given.
    """
    where = f"options.{OPTION}"
    if not isinstance(value, Sequence) or isinstance(value, str):
        raise OptionError(kind="bugs", where=where, value=shown(value))
    for name in value:
        if not isinstance(name, str) or name not in known:
            facts = {"name": shown(name), **meant(name, known)}
            if protocol:
                facts["protocol"] = named("protocol", protocol)
            raise OptionError(kind="bug.protocol" if protocol else "bug", where=where, **facts)
    return tuple(name for name in known if name in value)

"""A fast alternative to frozen dataclasses for states, messages and events.

Only the type checker enforces immutability. Frozen dataclasses are three times as slow to create,
and a busy run creates 100,000 instances per second.
"""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import TypeVar, dataclass_transform

Class = TypeVar("Class")


@dataclass_transform(frozen_default=True, field_specifiers=(field,))
def immutable(of: type[Class]) -> type[Class]:
    """Turn a class into a hashable, slotted dataclass that type checkers treat as frozen."""
    return dataclass(slots=True, unsafe_hash=True)(of)
